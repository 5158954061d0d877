//! Compiles broker, proxy, network, clock and offset reset statements into commands.

use lockstep_sim::protocol::command::{Command, ResetTarget};
use lockstep_sim::protocol::pop::PopCommand;

use super::commands::{Commands, StatementContext};
use super::queues::Deferred;
use crate::diagnostic::{Diagnostic, DiagnosticKind};
use crate::syntax::action::{Action, ResetScope};
use crate::syntax::names::BROKER;
use crate::syntax::slot::NameKind;
use crate::syntax::span::Name;

impl Commands<'_> {
    /// Compiles a fault injection or another infrastructure action.
    pub(super) fn fault(&mut self, s: &mut StatementContext<'_>, action: &Action) {
        match action {
            Action::Cut { a, b } => {
                let (a, b) = (self.party(s, a), self.party(s, b));
                self.push(s, 0, Command::Cut { a, b });
            }
            Action::Heal { a, b } => {
                let (a, b) = (self.party(s, a), self.party(s, b));
                self.push(s, 0, Command::Heal { a, b });
            }
            Action::DropNext { from, to, packet, count, noticed } => {
                let from = from.as_ref().map(|name| self.party(s, name));
                let to = to.as_ref().map(|name| self.party(s, name));
                let (kind, count, noticed) = (*packet, *count, *noticed);
                self.push(s, 0, Command::DropNext { from, to, kind, count, noticed });
            }
            Action::Latency { from, to, ms } => {
                let from = from.as_ref().map(|name| self.party(s, name));
                let to = to.as_ref().map(|name| self.party(s, name));
                let names_consumer =
                    [&from, &to].into_iter().flatten().any(|n| self.scope.group_of(n).is_some());
                self.push(
                    s,
                    if names_consumer { 7 } else { 5 },
                    Command::SetLatency { from, to, ms: *ms },
                );
            }
            Action::Clock { party, ahead_ms } => {
                let party = self.party(s, party);
                self.push(s, 0, Command::SetClock { party, ahead_ms: *ahead_ms });
            }
            _ => self.broker(s, action),
        }
    }

    fn broker(&mut self, s: &mut StatementContext<'_>, action: &Action) {
        match action {
            Action::DelayLevels { table } => {
                self.push(s, 0, Command::SetDelayLevels { table: table.clone() });
            }
            Action::AddBroker { name } => {
                self.push(s, 0, Command::AddBroker { name: name.value.clone() });
            }
            Action::AddSlave { name, master, lag_ms } => {
                self.master(s, master);
                let (name, master) = (name.value.clone(), master.value.clone());
                self.push(s, 0, Command::AddSlave { name, master, lag_ms: *lag_ms });
            }
            Action::StopBroker { broker, how } => {
                let broker = self.broker_name(s, broker);
                self.push(s, 0, Command::StopBroker { broker, how: *how });
            }
            Action::StartBroker { broker } => {
                let broker = self.broker_name(s, broker);
                self.push(s, 0, Command::StartBroker { broker });
            }
            Action::Disk { broker, used_percent } => {
                let broker = broker.as_ref().map(|name| self.master(s, name));
                let used_percent = *used_percent;
                self.push(s, 0, Command::SetDisk { broker, used_percent });
            }
            Action::OrderConf { topic, conf } => {
                let topic = self.needs(s, NameKind::Topic, topic);
                self.push(s, 2, Command::SetOrderConf { topic, conf: conf.clone() });
            }
            Action::Reset { scope, target, force } => self.reset(s, scope, *target, *force),
            _ => self.proxy(s, action),
        }
    }

    fn proxy(&mut self, s: &mut StatementContext<'_>, action: &Action) {
        let command = match action {
            Action::AddProxy { name } => PopCommand::AddProxy { name: name.value.clone() },
            Action::RunProxy { proxy, up } => {
                PopCommand::RunProxy { proxy: self.needs(s, NameKind::Proxy, proxy), up: *up }
            }
            Action::UseProxy { party, proxy } => PopCommand::UseProxy {
                party: self.party(s, party),
                proxy: self.needs(s, NameKind::Proxy, proxy),
            },
            Action::FailRequests { proxy, request, code } => PopCommand::FailRequests {
                proxy: self.needs(s, NameKind::Proxy, proxy),
                request: *request,
                code: *code,
            },
            _ => return,
        };
        self.push(s, 0, Command::Pop(command));
    }

    /// Returns the name of a broker that must not be a slave.
    pub(super) fn master(&self, s: &mut StatementContext<'_>, broker: &Name) -> String {
        s.problems.extend(self.scope.misused_slave(broker));
        self.needs(s, NameKind::Broker, broker)
    }

    /// Returns the broker name as commands expect it: `None` for the first broker.
    fn broker_name(&self, s: &mut StatementContext<'_>, broker: &Name) -> Option<String> {
        let name = self.needs(s, NameKind::Broker, broker);
        (name != BROKER).then_some(name)
    }

    fn reset(
        &mut self,
        s: &mut StatementContext<'_>,
        scope: &ResetScope,
        target: ResetTarget,
        force: bool,
    ) {
        let group = self.needs(s, NameKind::Group, &scope.group);
        let of_queue = scope.queue.as_ref().and_then(|q| q.topic.as_ref());
        let topic = match of_queue.or(scope.topic.as_ref()) {
            Some(topic) => self.needs(s, NameKind::Topic, topic),
            None => match self.scope.only(NameKind::Topic) {
                Ok(topic) => topic.to_owned(),
                Err(count) => {
                    let form = "in TOPIC";
                    let problem = DiagnosticKind::WhichOne { kind: NameKind::Topic, count, form };
                    return s.problems.push(Diagnostic::new(scope.group.span, problem));
                }
            },
        };
        if let (ResetTarget::Offset(_), None) = (target, &scope.queue) {
            let fix = format!("{} in q0", scope.group.value);
            let problem = Diagnostic::new(scope.group.span, DiagnosticKind::OffsetOfNoQueue);
            s.problems.push(problem.with_fix(Some(fix)));
        }
        let broker = scope.queue.as_ref().and_then(|q| q.broker.as_ref());
        let broker = broker.or(scope.broker.as_ref());
        let broker = broker.map(|name| self.master(s, name));
        let queue = scope.queue.as_ref().map(|q| q.id.value);
        let open = scope.queue.as_ref().map_or(Deferred::Nothing, |q| Deferred::ResetOf(q.id.span));
        let command = Command::ResetOffset { group, topic, broker, queue, target, force };
        self.push_deferred(s, 0, command, open);
    }
}
