//! Replacing a teacher's lesson with a new version, which keeps its id and its notes.

use std::rc::Rc;

use lockstep_scenario::load;

use super::participants::public_content;
use super::{Content, Item, NoteTarget, OwnLesson};
use crate::lesson::slides::Ending;

impl Content {
    /// Returns the lesson with the id under which the participants know an earlier version.
    pub(crate) fn in_place_of(&self, earlier: &Self) -> Self {
        if self.own_source() == earlier.own_source() {
            return earlier.clone();
        }
        self.with_id(public_content(earlier).result_id())
    }

    pub(super) fn with_id(&self, id: Option<String>) -> Self {
        match self {
            Self::Own(own) => Self::Own(Rc::new(OwnLesson { id, ..OwnLesson::clone(own) })),
            other => other.clone(),
        }
    }

    /// Returns the id that a lesson has kept from an earlier version.
    pub(super) fn kept_id(&self) -> Option<&str> {
        if let Self::Own(own) = self { own.id.as_deref() } else { None }
    }
}

impl Item {
    /// A note follows its step. One whose slide is gone moves to the title slide.
    pub(crate) fn replace_lesson(&mut self, lesson: Content) {
        let [old, new] = [&self.content, &lesson].map(|content| {
            let program = content.own_source().and_then(|source| load(source).ok());
            let mut steps = program.map(|program| program.steps).unwrap_or_default();
            steps.sort_by_key(|step| step.line);
            steps
        });
        let moved = |number: usize| {
            let step = old.get(number - 1)?;
            let same_text = || new.iter().position(|other| other.text == step.text);
            let index =
                new.iter().position(|other| other.at_ms == step.at_ms).or_else(same_text)?;
            Some(NoteTarget::Step(index + 1))
        };

        let targets = lesson.note_targets(Ending::ALL);
        for note in &mut self.notes {
            let target = match note.target {
                NoteTarget::Step(number) => moved(number),
                other => Some(other),
            };
            note.target = target.filter(|target| targets.contains(target)).unwrap_or(targets[0]);
        }

        if let Some(parts) = lesson.parts().filter(|_| self.ending != Ending::USUAL) {
            self.ending.fix &= parts.ending.fix;
            self.ending.takeaway &= parts.ending.takeaway;
        }
        self.content = lesson;
    }
}
