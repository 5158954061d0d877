//! The motion of a run, without positions: its decisions, and the plan of a passage.
//!
//! A [`Passage`] sets the clock, so every decision gets its time. Where the clock sets the pace,
//! [`Recent`] shows the same decisions without holding it.

mod deadlines;
mod decision;
mod highlights;
mod lines;
mod live;
mod lookahead;
mod nodes;
mod passage;
mod recent;

pub(crate) use decision::{ANSWER_ENDS, ANSWER_STARTS, Decision, Kind, Request};
pub(crate) use highlights::Interest;
pub(crate) use lines::Line;
pub(crate) use live::{Moment, Upcoming};
pub(crate) use lookahead::Lookahead;
pub(crate) use nodes::Node;
pub(crate) use passage::{Action, Motion, Passage, Playhead, TRANSITION_MS, Wait};
pub(crate) use recent::Recent;
