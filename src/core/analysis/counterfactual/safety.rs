//! The bounds within which explanations and diagnoses may suggest a setting. A replay alone would
//! accept a value that works only for the messages that it happens to contain.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::{Attempts, Command, GroupSetting, Label};
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand, SimpleMode};
use lockstep_sim::world::World;

use crate::status::Run;

/// The retry limit that sets a poison message aside. It still outlasts a brief failure.
pub(crate) const SET_ASIDE_RETRIES: u32 = 2;
/// The ratio of a suggested invisible duration to the time of the slowest batch.
const INVISIBLE_MARGIN: Ms = 2;

/// Returns the shortest invisible duration to suggest for the simple consumers of a group.
pub(crate) fn min_invisible_ms(run: &Run<'_>, group: GroupId) -> Ms {
    let name = &run.world.shared.group(group).name;
    let mut batch = 1;
    let mut usual_ms = 0;
    let mut longest_ms = 0;

    for (_, command) in run.journal {
        match command {
            Command::Pop(PopCommand::Start {
                group,
                kind: GrpcKind::Simple(SimpleMode::Loops { max, .. }),
                ..
            }) if group == name => batch = batch.max(*max),
            Command::SetGroup { group, setting: GroupSetting::HandleMs(_, ms) }
                if group == name =>
            {
                usual_ms = usual_ms.max(*ms)
            }
            Command::Handle(rule) if rule.group.as_ref().is_none_or(|group| group == name) => {
                let ms = rule.handle_ms.unwrap_or(0);
                if rule.label.is_some() {
                    longest_ms = longest_ms.max(ms);
                } else {
                    usual_ms = usual_ms.max(ms);
                }
            }
            _ => {}
        }
    }

    let model = &run.world.shared.model;
    let batch_ms =
        usual_ms.saturating_mul(Ms::from(batch - 1)).saturating_add(longest_ms.max(usual_ms));
    let seconds = batch_ms.saturating_mul(INVISIBLE_MARGIN).saturating_add(999) / 1_000;
    (seconds * 1_000).max(model.min_invisible_time_for_recv_ms).min(model.max_invisible_time_ms)
}

/// The messages that fail because of their content: in every attempt and on every consumer.
pub(crate) struct PoisonMessages<'a> {
    world: &'a World,
    /// The rules of each message, oldest first: their consumer group, and whether they fail it.
    rules: BTreeMap<&'a Label, Vec<(Option<&'a str>, bool)>>,
}

impl<'a> PoisonMessages<'a> {
    pub(crate) fn of(world: &'a World) -> Self {
        let mut rules: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for rule in world.shared.rules.iter() {
            let (Some(label), Some(outcome)) = (&rule.label, rule.outcome) else { continue };
            if rule.client.is_none() && rule.attempts == Attempts::All {
                let fails = !matches!(outcome, Outcome::Success | Outcome::Commit);
                rules.entry(label).or_default().push((rule.group.as_deref(), fails));
            }
        }
        Self { world, rules }
    }

    pub(crate) fn contains(&self, msg: MsgId, group: GroupId) -> bool {
        let name = &self.world.shared.group(group).name;
        let Some(rules) = self.rules.get(&self.world.shared.label(msg)) else { return false };
        let latest = rules.iter().rfind(|(of, _)| of.is_none_or(|of| of == name));
        latest.is_some_and(|(_, fails)| *fails)
    }
}
