//! The conditions on the sends to a topic.

use super::{Condition, MAX_PLACES, Practice, Reviewer, Words};
use crate::setting::Quantity;
use crate::system::{Api, Delay, Known, Owner, Routing, Send};

/// Returns the call or the key with which an interface sends synchronously by a key.
fn ordered_send(send: &Send) -> &'static str {
    match send.api {
        Api::Client if send.is_grpc => "producer.send(builder.setMessageGroup(key).build())",
        Api::Client => "producer.send(message, new SelectMessageQueueByHash(), key)",
        Api::Starter if send.is_grpc => "syncSendFifoMessage(destination, payload, key)",
        Api::Starter => "syncSendOrderly(destination, payload, key)",
        Api::Stream => "producer.partition-key-expression",
    }
}

/// Whether a condition may choose a safe send in place of this one.
fn has_alternative(send: &Send, all: &[&Send], is_safe: impl Fn(&Send) -> bool) -> bool {
    send.branches.is_some()
        && all.iter().any(|other| other.branches == send.branches && is_safe(other))
}

fn has_other_key(send: &Send, other: &Send) -> bool {
    send.key.differs_from(&other.key, send.at == other.at)
}

impl Reviewer<'_> {
    pub(super) fn sending(&mut self) {
        let (system, text) = (self.system, self.text);
        let sends = self.sends.clone();
        for send in &sends {
            self.keyed(send, &sends);
            self.serial(send, &sends);
        }
        self.delays(&sends);
        self.queue_counts();
        if sends.iter().any(|send| send.is_grpc && send.is_keyed()) {
            self.topic_type();
        }
        // A send whose topic is unknown may go to this one, and a placeholder may be any topic.
        let is_placeholder = system.topics[self.topic].is_placeholder;
        let topic = self.topic;
        let others = system.sends.iter().filter(|send| {
            send.topic != topic && (is_placeholder || system.topics[send.topic].is_placeholder)
        });
        let is_keyed = |send: &Send| {
            send.routing.is_certain
                && send.is_keyed()
                && send.delay.is_none()
                && sends.iter().all(|own| {
                    !own.is_keyed()
                        || own.routing.value == send.routing.value && !has_other_key(own, send)
                })
        };
        let is_serial = |send: &Send| {
            send.is_async.certain() == Some(false)
                && !send.context.may_be_reordered
                && !send.context.ignores_failure
        };
        for (condition, holds) in [
            (Condition::KeyedSends, &is_keyed as &dyn Fn(&Send) -> bool),
            (Condition::SerialSends, &is_serial),
        ] {
            let doubtful = others.clone().filter(|send| sends.is_empty() || !holds(send));
            let doubtful: Vec<&Send> =
                doubtful.filter(|_| self.group.is_some()).take(MAX_PLACES).collect();
            for send in &doubtful {
                self.unknown_destination(condition, send);
            }

            self.unread_code(condition);
            if sends.is_empty() && doubtful.is_empty() && system.unread.is_empty() {
                self.cannot_tell(condition, None, text.no_producer());
            }
        }
    }

    pub(super) fn unknown_destination(&mut self, condition: Condition, send: &Send) {
        let topic = &self.system.topics[send.topic];
        let reason = if topic.is_placeholder {
            self.text.unnamed_topic(&topic.name)
        } else {
            self.text.unknown_destination().into()
        };
        self.cannot_tell(condition, send.at, reason);
    }

    pub(super) fn unread_code(&mut self, condition: Condition) {
        for (at, reason) in self.system.unread.iter().take(MAX_PLACES) {
            self.cannot_tell(condition, Some(*at), reason);
        }
    }

    /// Adds what a change to this send's interface must allow for.
    fn with_caveat(&self, send: &Send, change: String) -> String {
        if send.api == Api::Starter && send.is_grpc {
            self.text.check_for_null(&change)
        } else {
            change
        }
    }

    fn keyed(&mut self, send: &Send, all: &[&Send]) {
        let (text, at) = (self.text, send.routing.at);
        let Some(routing) = send.routing.certain() else {
            return self.cannot_tell(Condition::KeyedSends, at, text.unknown_routing());
        };
        let queues = self.system.number(Owner::Topic(self.topic), Quantity::WriteQueues);
        // Any producer may be the one that creates the topic.
        let may_have_one = |count: Known<i64>| {
            count.value == 1 || !count.is_certain && self.system.producer_queues == Some(1)
        };
        if !send.is_keyed() && queues.is_some_and(may_have_one) {
            return self.cannot_tell(Condition::KeyedSends, at, text.one_queue());
        }
        if !send.is_keyed() && has_alternative(send, all, Send::is_keyed) {
            return self.cannot_tell(Condition::KeyedSends, at, text.conditional_send());
        }
        let first = all.iter().find(|other| other.is_keyed() && other.routing.is_certain);
        if send.is_keyed() && first.is_some_and(|first| first.routing.value != routing) {
            return self.cannot_tell(Condition::KeyedSends, at, text.different_selectors());
        }
        let mut earlier = all
            .iter()
            .take_while(|other| !std::ptr::eq(**other, send))
            .filter(|other| other.is_keyed() && other.routing.is_certain);
        if send.is_keyed() && earlier.any(|other| has_other_key(send, other)) {
            return self.cannot_tell(Condition::KeyedSends, at, text.different_keys());
        }
        let is_fixed = matches!(routing, Routing::Queue(_));
        let words = Words {
            safe: if is_fixed { text.fixed_queue() } else { text.has_key() }.into(),
            not_safe: if send.has_changing_key { text.changing_key() } else { text.has_no_key() }
                .into(),
            change: if send.is_transaction {
                text.avoid_transaction().into()
            } else if send.api == Api::Starter && send.has_keyless_selector {
                text.restore_selector().into()
            } else {
                self.with_caveat(send, text.pass_key(ordered_send(send)))
            },
        };
        self.judge(Practice::Selects(routing), at, words);
    }

    fn serial(&mut self, send: &Send, all: &[&Send]) {
        let (text, at) = (self.text, send.is_async.at);
        let Some(is_async) = send.is_async.certain() else {
            return self.cannot_tell(Condition::SerialSends, at, text.unknown_mode());
        };
        if is_async && has_alternative(send, all, |other| !other.is_async.value) {
            return self.cannot_tell(Condition::SerialSends, at, text.conditional_send());
        }
        if !is_async
            && send.context.is_scheduled
            && all.iter().any(|other| !other.context.is_scheduled)
        {
            return self.cannot_tell(Condition::SerialSends, at, text.unknown_mode());
        }
        if !is_async && send.context.ignores_failure {
            return self.cannot_tell(Condition::SerialSends, at, text.ignored_send_failure());
        }
        if !is_async && send.context.may_be_reordered {
            return self.cannot_tell(Condition::SerialSends, at, text.unordered_source());
        }
        let change = if send.api == Api::Stream {
            text.stream_sync().into()
        } else {
            self.with_caveat(send, text.wait_for_response(ordered_send(send)))
        };
        let words =
            Words { safe: text.waits().into(), not_safe: text.does_not_wait().into(), change };
        self.judge(Practice::Sends { is_async }, at, words);
    }

    /// Checks that a key stays in one queue, which is read.
    fn queue_counts(&mut self) {
        let count =
            |side| self.system.number(Owner::Topic(self.topic), side).filter(|one| one.is_certain);
        let counts = count(Quantity::ReadQueues).zip(count(Quantity::WriteQueues));
        let unread =
            counts.filter(|(read, write)| read.value < write.value).and_then(|(read, _)| read.at);

        if let Some(at) = self.system.topics[self.topic].resized.or(unread) {
            self.cannot_tell(Condition::KeyedSends, Some(at), self.text.different_queue_counts());
        }
    }

    fn delays(&mut self, sends: &[&Send]) {
        let text = self.text;
        let Some(delayed) = sends.iter().find(|send| send.delay.is_some()) else { return };
        let is_known = |send: &&&Send| send.delay != Some(Delay::Unknown);
        let is_conditional = has_alternative(delayed, sends, |other| other.delay.is_none());
        if !is_conditional && sends.iter().filter(is_known).any(|send| send.delay != delayed.delay)
        {
            let (not_safe, change) = (text.unequal_delays().into(), text.separate_delays().into());
            self.judge(
                Practice::Delays,
                delayed.at,
                Words { safe: String::new(), not_safe, change },
            );
        } else {
            self.cannot_tell(Condition::EqualDelays, delayed.at, text.all_delayed());
        }
    }

    fn topic_type(&mut self) {
        let (text, known) = (self.text, self.system.topic_type(self.topic));
        let at = known.and_then(|kind| kind.at);
        let Some(kind) = known.and_then(|kind| kind.certain()) else {
            return self.cannot_tell(Condition::TopicType, at, text.unknown_type());
        };
        let count = |side| self.system.number(Owner::Topic(self.topic), side)?.certain();
        let change = match (count(Quantity::ReadQueues), count(Quantity::WriteQueues)) {
            (Some(read), Some(write)) => text.make_fifo_with(read, write),
            _ => text.make_fifo().into(),
        };
        let words =
            Words { safe: text.type_accepts(kind), not_safe: text.type_rejects(kind), change };
        self.judge(Practice::TopicType(kind), at, words);
    }
}
