//! Grammar of a rolling restart.

use lockstep_sim::protocol::fact::StopKind;

use super::options::part;
use super::{Make, Section, form};
use crate::syntax::action::{Action, Restart};
use crate::syntax::captures::Captures;

pub(super) const ROLLING_RESTART: Section = Section {
    name: "rolling-restart",
    title: "Rolling restart",
    intro: "",
    forms: &[form(
        "rolling-restart of <group> {restart}",
        "Stops each running consumer of the group in turn, in the order in which they started, and starts it again as a new process.",
        "",
        "at 12s rolling-restart of billing kill, every 20s",
        Make::Action(rolling_restart),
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

fn rolling_restart(c: &Captures) -> Option<Action> {
    let how = if c.has("kill") { StopKind::Crash } else { StopKind::Clean };
    let restart = Restart { how, down_ms: c.ms("down"), every_ms: c.ms("every") };
    Some(Action::RollingRestart { group: c.name("group")?, restart })
}
