//! The speaker notes of a slide.

use lockstep_scenario::{Program, Text};

use super::track::{Item, NoteTarget};
use crate::lesson::slides::{SlideKind, slides};

/// Returns the speaker notes of a slide: the track's, then the lesson's own.
pub(crate) fn notes<'a>(
    kind: SlideKind,
    program: &'a Program,
    item: Option<&'a Item>,
) -> Vec<&'a Text> {
    // A lesson that begins at time 0 has no title slide.
    let stands_in = kind != SlideKind::Intro && slides(program, true)[0].kind == kind;
    let intro =
        item.filter(|_| stands_in).into_iter().flat_map(|item| item.notes_for(NoteTarget::Intro));
    intro.chain(own_notes(kind, program, item)).collect()
}

fn own_notes<'a>(kind: SlideKind, program: &'a Program, item: Option<&'a Item>) -> Vec<&'a Text> {
    let of_track = |target| item.into_iter().flat_map(move |item| item.notes_for(target));
    match kind {
        SlideKind::Step(index) => {
            let step = &program.steps[index];
            // Steps are sorted by time, but notes count them in source order.
            let number = program.steps.iter().filter(|other| other.line <= step.line).count();
            of_track(NoteTarget::Step(number)).chain(&step.notes).collect()
        }
        SlideKind::Question(index) | SlideKind::Answer(index) => {
            // The nth note belongs to the nth question, and any further ones to the last.
            let count = if index + 1 == program.asks.len() { usize::MAX } else { 1 };
            let own = of_track(NoteTarget::Question).skip(index).take(count);
            own.chain(&program.asks[index].notes).collect()
        }
        SlideKind::Goals => {
            let own = program.goals.iter().flat_map(|goal| &goal.notes);
            of_track(NoteTarget::Goal).chain(own).collect()
        }
        SlideKind::Intro => {
            let own: Vec<_> = of_track(NoteTarget::Intro).collect();
            // This advice is addressed to a learner, so it only stands in for a missing note.
            let watch = Some(&program.framing.watch).filter(|t| !t.en.is_empty() && own.is_empty());
            own.into_iter().chain(watch).collect()
        }
        SlideKind::Fix => of_track(NoteTarget::Fix).collect(),
        SlideKind::Takeaway => of_track(NoteTarget::Takeaway).collect(),
        SlideKind::Outcome => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::slides::SlideKind::Step;
    use crate::teaching::track::Track;

    #[test]
    fn notes_come_from_the_track_and_the_lesson() {
        let source = "topic t FIFO 1 queue\nbeat 2s Late.\nnote Own.\nbeat 1s Early.\n";
        let marked = source.trim_end().replace('\n', "\n| ");
        let track = Track::parse(&format!("track 1\nscenario\n| {marked}\nnote 1 Track.")).unwrap();
        let program = lockstep_scenario::load(source).unwrap();
        let texts = |step| -> Vec<&str> {
            notes(Step(step), &program, track.items.first()).iter().map(|t| &*t.en).collect()
        };
        assert_eq!((texts(0), texts(1)), (vec![], vec!["Track.", "Own."]));
    }

    #[test]
    fn the_first_slide_has_the_notes_of_a_missing_title_slide() {
        let source = "topic t\nbeat 0 First.\n";
        let mut item =
            Item::new(crate::teaching::track::Content::own(source).expect("it is valid"));
        item.set_note((NoteTarget::Intro, 0), "Welcome.", crate::i18n::Locale::En);

        let program = lockstep_scenario::load(source).expect("it is valid");
        assert_eq!(notes(SlideKind::Step(0), &program, Some(&item)), [&item.notes[0].text]);
    }
}
