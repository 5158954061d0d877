//! The drawing of whatever a run shows at present: a passage, a wave of the trail, or a state at rest.

use lockstep_sim::base::ids::{Ms, TopicId};

use super::Drawing;
use crate::diagram::layout::Viewport;
use crate::diagram::outline::Outline;
use crate::diagram::scene::{Cue, Source};
use crate::i18n::Locale;
use crate::lesson::scenario::Scenario;
use crate::lesson::stops::Stop;
use crate::run::data::RunData;

/// The part of a run that is drawn, and the way to draw it.
#[derive(Clone, Copy)]
pub(crate) struct RunView<'a> {
    pub scenario: &'a Scenario,
    pub outline: &'a Outline,
    pub cue: &'a Cue,
    /// Returns the cue at an end of a passage.
    pub resting_cue: &'a dyn Fn((Stop, Ms)) -> Cue,
    pub now_ms: Ms,
    pub group: usize,
    pub topic: Option<TopicId>,
    pub viewport: Viewport,
    pub locale: Locale,
}

impl Drawing {
    /// With `last`, a passage continues from that drawing instead of its own previous motion.
    pub(crate) fn of_run(run: &RunData, view: &RunView<'_>, last: Option<&Self>) -> Self {
        let RunView { scenario, outline, cue, group, topic, viewport, locale, .. } = *view;
        let travel = run.trail().travel();
        let world = run.shown_world();
        let index = run.fed_index();
        let source = &Source {
            scenario,
            session: &run.session,
            world,
            now_ms: travel.map_or(view.now_ms, |travel| travel.wave.at_ms),
            past: run.activity.until(world.event(), run.session.facts(), &index),
            history: &run.history,
            processed: &run.processed,
            outline,
            cue,
            group,
            topic,
            legs: travel.map_or(&[], |travel| &travel.wave.legs),
            decisions: &[],
            nodes: &[],
            locale,
        };

        let drawing = if let Some(playhead) = run.playhead().filter(|at| at.motion().is_some()) {
            match last {
                Some(last) => Self::continuing(source, viewport, playhead, last),
                None => Self::in_passage(source, viewport, playhead, view.resting_cue),
            }
        } else if let Some(travel) = travel {
            Self::travelling(source, viewport, &travel.after, &run.trail().moving_legs())
        } else {
            Self::still(source, viewport)
        };
        drawing.with_decisions(source, run.recent().decisions().collect())
    }
}
