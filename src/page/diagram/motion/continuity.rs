//! The transitions that no passage plans: a node opens, a tab is chosen, or the system grows.

use std::rc::Rc;

use lockstep_sim::base::ids::{GroupId, Ms, TopicId};

use super::{Drawing, transition};
use crate::diagram::layout::{Picture, Transition};

/// The circumstances of a drawing.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct ViewConditions {
    /// The scenario's title and the width of the area. With others, the diagram cuts.
    pub title: String,
    pub width: u32,
    /// Whether motion is wanted, and the code of all layouts has arrived.
    pub can_move: bool,
    /// The height of the area, which changes when a time chart comes or goes.
    pub height: u32,
    pub choice: Choice,
    pub now_ms: Ms,
    pub is_running: bool,
}

/// The part of the system that is drawn.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Choice {
    pub group: Option<GroupId>,
    pub topic: Option<TopicId>,
    pub open: Option<Rc<str>>,
    pub expansions: usize,
}

/// Follows the drawings of one diagram.
#[derive(Default)]
pub(crate) struct Continuity {
    last: Option<(Rc<Drawing>, ViewConditions)>,
    /// The picture on the screen, if it is not that of the last drawing.
    shown: Option<Picture>,
    change: Option<Change>,
    /// Whether the run has played since the last cut. Until then, a new height is part of that cut.
    has_played: bool,
}

struct Change {
    from: Picture,
    transition: Transition,
    elapsed_ms: f64,
}

impl Continuity {
    /// Returns the picture to show for a drawing, at a position in its passage if it has one.
    pub(crate) fn picture<'a>(
        &'a mut self,
        drawing: &'a Rc<Drawing>,
        conditions: &ViewConditions,
        position_ms: f64,
    ) -> &'a Picture {
        if let Some((last, earlier)) = self.last.replace((Rc::clone(drawing), conditions.clone()))
            && last != *drawing
        {
            self.follow(&last, &earlier, drawing, conditions);
        }

        self.shown = match &self.change {
            Some(change) => Some(change.transition.at(change.elapsed_ms)),
            None if conditions.can_move => drawing.changing_picture(position_ms),
            None => None,
        };
        self.shown.as_ref().unwrap_or(&drawing.picture)
    }

    fn follow(
        &mut self,
        last: &Drawing,
        earlier: &ViewConditions,
        drawing: &Drawing,
        conditions: &ViewConditions,
    ) {
        let is_resized = earlier.height != conditions.height;
        let is_seek =
            earlier.now_ms != conditions.now_ms && !earlier.is_running && !conditions.is_running;
        let is_other = earlier.title != conditions.title || earlier.width != conditions.width;
        if is_other
            || is_seek
            || !earlier.can_move
            || is_resized && !self.has_played && !conditions.is_running
        {
            self.change = None;
            self.has_played = false;
            return;
        }
        self.has_played |= conditions.is_running;

        let is_planned =
            drawing.motion.is_some() && earlier.choice == conditions.choice && !is_resized;
        let start = if is_planned || last.picture.has_same_layout(&drawing.picture) {
            self.change.take().map(|change| (change.from, change.elapsed_ms))
        } else {
            Some((self.shown.take().unwrap_or_else(|| last.picture.clone()), 0.0))
        };
        self.change = start.and_then(|(from, elapsed_ms)| {
            Some(Change { transition: transition(&from, &drawing.picture)?, from, elapsed_ms })
        });
    }

    /// Lets real time pass.
    pub(crate) fn advance(&mut self, passed_ms: f64) {
        self.change.take_if(|change| {
            change.elapsed_ms += passed_ms;
            change.elapsed_ms >= change.transition.duration_ms
        });
    }

    /// Whether a transition needs animation frames of its own.
    pub(crate) fn is_changing(&self) -> bool {
        self.change.is_some()
    }
}
