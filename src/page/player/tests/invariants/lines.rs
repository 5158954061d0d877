//! Lines and captions name what is drawn, and last long enough: invariant 7.

use std::rc::Rc;

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::MsgId;
use lockstep_view::actions::ActionTarget;

use super::{Invariant, Violation};
use crate::diagram::layout::{Anchor, Shape};
use crate::diagram::motion::Drawing;
use crate::lesson::stops::Stop;
use crate::player::tests::film::Film;
use crate::run::motion::{Line, Passage, Playhead};

const LEAST_LINE_MS: f64 = 1_200.0;

fn line(film: &Film, playhead: &Playhead) -> Option<String> {
    let narrator = film.narrator();
    if playhead.passage.to.0 == Stop::Outcome {
        narrator.sentence(playhead, true)
    } else {
        narrator.line(playhead)
    }
}

pub(in crate::player::tests) fn short_lines(film: &Film, passage: &Rc<Passage>) -> Vec<Violation> {
    let mut lines: Vec<(Option<String>, f64)> = Vec::new();

    // Until the first line, the heading of the previous stop stays.
    for motion in passage.motions.iter().skip_while(|motion| motion.line == Line::Stays) {
        let line =
            line(film, &Playhead { passage: Rc::clone(passage), position_ms: motion.start_ms });
        match lines.last_mut() {
            Some((last, duration_ms)) if *last == line => *duration_ms += motion.duration_ms,
            _ => lines.push((line, motion.duration_ms)),
        }
    }

    let short = lines.into_iter().filter(|(_, duration_ms)| *duration_ms < LEAST_LINE_MS - 0.01);
    short
        .filter_map(|(line, _)| {
            Some((Invariant::ReadableLine, format!("{:?} is too brief", line?)))
        })
        .collect()
}

/// Checks a line in the motion in which it appears.
pub(in crate::player::tests) fn undrawn_in_line(
    film: &Film,
    playhead: &Playhead,
    drawing: &Drawing,
) -> Vec<Violation> {
    if playhead.motion().unwrap().line != Line::Begins {
        return Vec::new();
    }

    undrawn(film, &line(film, playhead).unwrap(), drawing)
}

pub(super) fn undrawn_in_caption(film: &Film, stop: Stop, drawing: &Drawing) -> Vec<Violation> {
    let Stop::Step(index) = stop else { return Vec::new() };
    undrawn(film, film.fixture.scenario.program.steps[index].text.get(Lang::En), drawing)
}

/// Returns the nodes and the messages that a text names, and that exist but are not drawn.
fn undrawn(film: &Film, text: &str, drawing: &Drawing) -> Vec<Violation> {
    let run = film.player.data();
    let shared = &run.session.world().shared;
    let picture = &drawing.picture;

    let sprites: Vec<_> = drawing.animations.iter().map(|one| one.sprites(0.5, false).0).collect();
    let items = picture.items.iter().chain(sprites.iter().flat_map(|sprite| sprite.items.iter()));
    let labels: Vec<&str> = items
        .filter_map(|item| match &item.shape {
            Shape::Token(chip) | Shape::Sending(chip) => Some(&*chip.name.label),
            Shape::Sample(text, ..) | Shape::Overflow(text) => Some(text),
            Shape::Text(.., words) => Some(&words.text),
            _ => None,
        })
        .flat_map(words)
        .collect();

    let is_missing = |word: &&str| {
        let is_message = (0..shared.messages.len() as u32)
            .any(|id| shared.label(MsgId(id)).to_string() == *word);
        let is_queue = word.strip_prefix('q').is_some_and(|id| id.parse::<u16>().is_ok());
        if let Some(id) = shared.names.client(word) {
            picture.at(&Anchor::Consumer(id)).is_none()
        } else if word.eq_ignore_ascii_case("proxy") {
            picture.find(|anchor| matches!(anchor, Anchor::Zone(ActionTarget::Proxy(_)))).is_none()
        } else {
            (is_message || is_queue) && !labels.contains(word)
        }
    };
    words(text)
        .filter(is_missing)
        .map(|word| (Invariant::ReadableLine, format!("{word} is not drawn for {text:.50}")))
        .collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !(c.is_alphanumeric() || c == '-'))
}
