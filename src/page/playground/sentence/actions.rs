//! The words for an action, and for what it has changed before any message shows it.

use lockstep_scenario::SetupKey;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::{Attempts, Command, GroupSetting, HandlerRule};
use lockstep_sim::protocol::event::PacketKind;
use lockstep_sim::protocol::fact::{BrokerStop, StopKind};
use lockstep_sim::protocol::pop::PopCommand;

use super::Writer;
use crate::base::message::is_failure;
use crate::i18n::span;
use crate::playground::board;
use crate::playground::consequence::blame::is_routine;
use crate::playground::controls::Change;

impl Writer<'_> {
    /// Says what the user did.
    pub(super) fn action(&self, command: &Command) -> String {
        let text = self.text;
        let words = self.words;
        let labels = || self.list(board::labels(command).map(ToString::to_string).collect());
        let generic = || text.action(&self.speaker.action_label(command));

        match command {
            Command::Send { .. } if !is_routine(command) => text.sent_delayed(&labels()),
            Command::Send { .. } | Command::SendTransaction { .. } => text.sent(&labels()),
            Command::SendLoad { load, .. } => text.traffic_started(load.per_second),
            Command::StopConsumer { name, how } => match how {
                StopKind::Crash => text.crashed(self.name(name)),
                StopKind::Clean => text.stopped(self.name(name)),
                StopKind::Hang => words.froze(self.name(name)),
                StopKind::Silent => words.failed_host(self.name(name)),
            },
            Command::StopBroker { broker, how } => match how {
                BrokerStop::Crash => text.crashed(self.broker(broker.as_deref())),
                BrokerStop::Clean => text.stopped(self.broker(broker.as_deref())),
                BrokerStop::PowerLoss => words.cut_power(self.broker(broker.as_deref())),
                BrokerStop::DiskLoss => words.destroyed_disk(self.broker(broker.as_deref())),
            },
            Command::StartBroker { broker } => text.started(self.broker(broker.as_deref())),
            Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }) => {
                text.started(self.name(name))
            }
            Command::Pop(PopCommand::RunProxy { proxy, up: true }) => text.started(proxy),
            Command::Pop(PopCommand::RunProxy { proxy, up: false }) => text.stopped(proxy),
            Command::ResumeConsumer { name }
            | Command::SetGroup { group: name, setting: GroupSetting::Paused(false) } => {
                words.resumed(self.name(name))
            }
            Command::SetGroup { group, setting: GroupSetting::Paused(true) } => {
                words.paused(self.name(group))
            }
            Command::CreateProducer { name, .. }
            | Command::AddBroker { name }
            | Command::CreateGroup { name, .. } => words.added(self.name(name)),
            Command::UpdateTopic { write_queues, read_queues, .. }
                if write_queues == read_queues =>
            {
                text.resized(*write_queues)
            }
            Command::UpdateTopic { .. } => text.action(&self.speaker.command(command)),
            Command::Cut { a, b } => words.partitioned(self.name(a), self.name(b)),
            Command::Heal { a, b } => words.reconnected(self.name(a), self.name(b)),
            Command::ResetOffset { group, .. } => words.reset_offset(self.name(group)),
            Command::SetLatency { from: Some(from), to: None, ms } => {
                words.set_latency(self.name(from), &span(*ms))
            }
            Command::DropNext { to: Some(to), kind: PacketKind::SendAnswer, count: 1, .. } => {
                words.drops_send_response(self.name(to))
            }
            Command::Subscribe { consumer, subscriptions } => match &subscriptions[..] {
                [only] if !only.tags.is_empty() => {
                    words.subscribed(self.name(consumer), &only.tags.join(" || "))
                }
                _ => generic(),
            },
            Command::Handle(rule) => self.rule(rule).unwrap_or_else(generic),
            _ => generic(),
        }
    }

    fn rule(&self, rule: &HandlerRule) -> Option<String> {
        let label = &rule.label.as_ref()?.to_string();
        Some(match (rule.outcome.map(is_failure), rule.attempts) {
            (Some(true), Attempts::First(1) | Attempts::Only(_)) => {
                self.words.made_fail_once(label)
            }
            (Some(true), _) => self.words.made_fail(label),
            (Some(false), _) => self.words.made_succeed(label),
            (None, _) => self.words.made_take(label, &span(rule.handle_ms?)),
        })
    }

    fn broker<'n>(&'n self, name: Option<&'n str>) -> &'n str {
        name.unwrap_or(&self.run.world.shared.names.brokers[0])
    }

    /// Says what a change at `since_ms` means for later messages.
    pub(super) fn meaning(&self, change: &Change, since_ms: Ms) -> Option<String> {
        let words = self.words;
        let run = self.run;
        let shared = &run.world.shared;
        let has_future = run.session.journal().iter().any(|(at_ms, _)| *at_ms > run.now_ms());
        let prompt =
            if self.is_caption || has_future { String::new() } else { words.nothing_sent() };

        let command = match change {
            Change::Action(command) => command,
            _ if shared.messages.is_empty() => return Some(prompt),
            Change::Retention => return Some(words.nothing_deleted()),
            Change::Setting {
                key: SetupKey::MaxReconsumeTimes | SetupKey::RetryMaxTimes, ..
            } => return Some(words.limit_unused()),
            Change::Setting { key: SetupKey::Idempotent, .. } => {
                return Some(words.idempotence_unused());
            }
            Change::Setting { key: SetupKey::Listener, .. } => {
                return Some(words.listener_unused());
            }
            _ => return None,
        };

        // A later command of the script may have undone the action.
        let mut journal = run.session.journal().iter();
        if journal.any(|(at_ms, other)| {
            (since_ms + 1..=run.now_ms()).contains(at_ms) && !is_routine(other)
        }) {
            return None;
        }

        let has_locks = run.groups().any(|group| {
            run.is_classic(group) && shared.group(group).listener == ListenerKind::Orderly
        });
        let is_master = |name: &Option<String>| {
            let id = shared.names.broker(self.broker(name.as_deref()));
            run.world.masters().any(|master| Some(master.id) == id)
        };
        Some(match command {
            Command::StopBroker { broker, .. } if is_master(broker) => {
                self.join([words.master_down(), prompt])
            }
            Command::StopBroker { .. } => words.slave_down(),
            Command::StartBroker { broker } if is_master(broker) && has_locks => {
                words.locks_forgotten()
            }
            Command::StopConsumer { how: StopKind::Hang | StopKind::Silent, .. } => {
                words.silent_member()
            }
            Command::Pop(PopCommand::Start { .. }) => words.shares_queues(),
            Command::Pop(PopCommand::RunProxy { up: false, .. }) => words.proxy_down(),
            Command::SetDisk { .. } => words.disk_checked(),
            Command::Cut { .. } => words.packets_lost(),
            Command::CreateProducer { .. } => words.producers_unordered(),
            Command::AddBroker { .. } => words.route_grows(),
            Command::SetGroup { setting: GroupSetting::Paused(true), .. } => words.pulls_paused(),
            Command::ResetOffset { .. } => words.reset_awaited(),
            _ if shared.messages.is_empty() && board::labels(command).next().is_none() => prompt,
            _ => return None,
        })
    }
}
