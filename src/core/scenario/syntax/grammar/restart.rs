//! Grammar of a rolling restart.

use super::options::part;
use super::{form, Make, Section};
use crate::syntax::action::Action;

pub(super) const ROLLING_RESTART: Section = Section {
    name: "rolling-restart",
    title: "Rolling restart",
    intro: "",
    forms: &[form(
        "rolling-restart of <group> {restart}",
        "Stops each running consumer of the group in turn, in the order in which they started, and starts it again as a new process.",
        "",
        "at 12s rolling-restart of billing kill, every 20s",
        // The syntax tree has no node for it; see `Extension`.
        Make::Action(|c| Some(Action::Settings { group: c.name("group")?, settings: Vec::new() })),
    )],
};

pub(super) const RESTART: Section = Section {
    name: "restart",
    title: "Rolling restart options",
    intro: "",
    forms: &[
        part(
            "(graceful | kill)",
            "Whether each consumer `stops` or `crashes`.",
            "graceful",
            "kill",
        ),
        part(
            "down <duration:down>",
            "The time from a consumer's stop to its start. The start is rejected if a gRPC consumer is still shutting down.",
            "6s; 30s for a graceful restart of gRPC consumers",
            "down 10s",
        ),
        part(
            "every <duration:every>",
            "The time from one consumer's stop to the next one's.",
            "twice the down time",
            "every 30s",
        ),
    ],
};
