//! The offsets of one queue, and what a reset of its consumer offset would do.

use std::ops::Range;

use lockstep_analysis::explain::Reason;
use lockstep_sim::base::ids::{GroupId, MessageQueue, MsgId};
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::protocol::command::{Command, ResetTarget};
use lockstep_sim::protocol::fact::Fact;

use super::Observed;
use crate::base::message::MessageState;
use crate::i18n::live::ConsequenceText;
use crate::i18n::{Locale, catalogue};

/// A reset over more offsets is described by its distance, and not by its messages.
const MAX_EXAMINED: i64 = 512;
/// The number of deleted offsets that are shown before the minimum.
const SHOWN_DELETED: i64 = 2;

catalogue! {
    OffsetText;
    plain {
        offsets = "Offsets", "位点";
        minimum = "minimum", "最小位点";
        maximum = "maximum", "最大位点";
        flag = "Consumer offset", "消费位点";
        no_offset = "No offset yet", "尚无消费位点";
        move_flag = "Move the flag to reset the offset.", "移动旗标即可重置位点。";
        at_next_fetch = "It takes effect when a consumer next fetches.", "消费者下一次拉取时生效。";
        fetched_remain = "A consumer may still process what it has already fetched.", "消费者仍可能处理已经拉取到的消息。";
        below_minimum = "The consumer offset is below the minimum, so the next fetch skips the deleted messages.", "消费位点小于最小位点，下一次拉取会跳过已删除的消息。";
        at_minimum = "The flag stops here, because the earlier messages are deleted.", "更早的消息已被删除，旗标不能再向前移。";
        no_single_reset = "This broker cannot reset one queue to an offset.", "这个 Broker 不支持把单个队列重置到指定位点。";
    }
    with {
        consumer_offset(offset: i64) = "Consumer offset {offset}", "消费位点 {offset}";
        release_to_reset(offset: i64) = "{offset}: release to reset", "{offset}：松开即重置";
        enter_to_reset(offset: i64) = "{offset}: Enter resets", "{offset}：按回车重置";
        messages(count: usize) = "{count} ‹message|messages›", "{count} 条消息";
        repeats(offset: i64, messages: &str) = "A reset to offset {offset} repeats {messages}.", "重置到位点 {offset} 会重复 {messages}。";
        skips(offset: i64, messages: &str) = "A reset to offset {offset} skips {messages}.", "重置到位点 {offset} 会跳过 {messages}。";
        skips_and_repeats(offset: i64, skipped: &str, repeated: &str) = "A reset to offset {offset} skips {skipped}, and repeats {repeated}.", "重置到位点 {offset} 会跳过 {skipped}，并重复 {repeated}。";
        changes_nothing(offset: i64) = "A reset to offset {offset} repeats no processed message, and skips none that waits.", "重置到位点 {offset} 不会重复已处理的消息，也不会跳过等待中的消息。";
        goes_back(offset: i64, count: i64) = "A reset to offset {offset} goes back by {count} ‹message|messages›.", "重置到位点 {offset} 会回退 {count} 条消息。";
        goes_forward(offset: i64, count: i64) = "A reset to offset {offset} goes forward by {count} ‹message|messages›.", "重置到位点 {offset} 会前进 {count} 条消息。";
    }
}

pub(crate) struct Offsets<'a> {
    run: &'a Observed<'a>,
    queue: MessageQueue,
    /// The consumer group whose offset the broker keeps for the queue.
    group: Option<GroupId>,
    text: OffsetText,
    pub min: i64,
    pub max: i64,
    /// The committed offset, or the target of a pending reset.
    pub consumer: Option<i64>,
}

pub(crate) struct Slot {
    pub offset: i64,
    pub content: Option<(MsgId, MessageState)>,
}

/// A reset that has not been made.
pub(crate) struct Reset {
    pub command: Command,
    /// The processed messages that it delivers again, and the waiting ones that it passes over.
    pub repeated: Vec<MsgId>,
    pub skipped: Vec<MsgId>,
    pub preview: String,
    pub note: &'static str,
}

impl<'a> Offsets<'a> {
    /// Reads a queue for the `shown` consumer group, or else for another that subscribes to its topic.
    pub(crate) fn of(
        run: &'a Observed<'a>,
        queue: MessageQueue,
        shown: Option<GroupId>,
        locale: Locale,
    ) -> Self {
        let shared = &run.world.shared;
        let has_offset = |group: &GroupId| {
            let subscriptions =
                shared.names.groups.get(group.index()).map(|one| &one.subscriptions);
            subscriptions.is_some_and(|all| all.iter().any(|one| one.topic == queue.topic))
                && !shared.names.group_broadcasts(*group)
        };
        let group = shown.into_iter().chain(run.groups()).find(has_offset);

        let broker = &run.world.brokers[queue.broker.index()];
        let (min, max) = broker.store.range(queue);
        let consumer = group.and_then(|group| broker.offsets.get(&(group, queue)).copied());
        Self { run, queue, group, text: OffsetText(locale), min, max, consumer }
    }

    fn broker(&self) -> &Broker {
        &self.run.world.brokers[self.queue.broker.index()]
    }

    pub(crate) fn has_flag(&self) -> bool {
        self.group.is_some()
    }

    /// Returns the offset at which the flag rests.
    pub(crate) fn flag(&self) -> i64 {
        self.consumer.unwrap_or(self.min)
    }

    /// Without the server-side reset, a broker ignores the queue and the offset of a request.
    fn resets_one_queue(&self) -> bool {
        self.run.world.shared.model.use_server_side_reset_offset != 0
    }

    pub(crate) fn can_reset(&self) -> bool {
        let is_served = self.broker().up && self.run.is_user_queue(self.queue);
        self.has_flag() && self.max > 0 && is_served && self.resets_one_queue()
    }

    /// Returns the remark on a flag at rest.
    pub(crate) fn note(&self, can_move: bool) -> &'static str {
        if self.flag() < self.min {
            self.text.below_minimum()
        } else if can_move {
            self.text.move_flag()
        } else if self.has_flag() && !self.resets_one_queue() {
            self.text.no_single_reset()
        } else {
            ""
        }
    }

    /// Returns `count` offsets that include the flag. They move as little as they can from `earlier`,
    /// the first offset of the last window.
    pub(crate) fn window(&self, earlier: Option<i64>, flag: i64, count: i64) -> Range<i64> {
        let lowest = (self.min - SHOWN_DELETED).min(self.flag()).max(0);
        let highest = self.max.max(flag) + 1 - count;

        let first = earlier.unwrap_or(flag - count / 2).clamp(flag + 1 - count, flag);
        let first = first.min(highest).max(lowest);
        first..first + count
    }

    /// Returns the slots of some offsets. Their messages look as they would after `reset`.
    pub(crate) fn slots(&self, window: Range<i64>, reset: Option<&Reset>) -> Vec<Slot> {
        let deleted = self.deleted(window.start..window.end.min(self.min));
        let content = |offset| {
            if offset < self.min {
                let (_, msg) = deleted.iter().find(|(own, _)| *own == offset)?;
                return Some((*msg, MessageState::HandedOn));
            }

            let msg = self.message(offset)?;
            Some(match reset {
                Some(reset) if reset.repeated.contains(&msg) => (msg, MessageState::Duplicate),
                Some(reset) if reset.skipped.contains(&msg) => (msg, MessageState::Skipped),
                _ => (msg, self.state(msg)),
            })
        };
        window.map(|offset| Slot { offset, content: content(offset) }).collect()
    }

    fn message(&self, offset: i64) -> Option<MsgId> {
        Some(self.broker().store.at(self.queue, offset)?.msg)
    }

    /// Returns the messages that retention has deleted from some offsets.
    fn deleted(&self, offsets: Range<i64>) -> Vec<(i64, MsgId)> {
        let facts = if offsets.is_empty() { &[] } else { self.run.session.facts() };
        let deleted = facts.iter().rev().filter_map(|record| match record.fact {
            Fact::MessageDeleted { msg, queue, offset } if queue == self.queue => {
                Some((i64::from(offset), msg))
            }
            _ => None,
        });
        let later = deleted.take_while(|(offset, _)| *offset >= offsets.start);
        later.filter(|(offset, _)| *offset < offsets.end).collect()
    }

    fn is_processed(&self, msg: MsgId) -> bool {
        self.group.is_some_and(|group| self.run.first_calls(msg, group).succeeded.is_some())
    }

    fn state(&self, msg: MsgId) -> MessageState {
        match self.group.map(|group| self.run.state(msg, group)) {
            Some(Reason::Dead { .. }) => MessageState::DeadLetter,
            Some(Reason::Handled { .. }) => MessageState::HandedOn,
            Some(reason) if reason.is_over() && self.is_processed(msg) => {
                MessageState::Acknowledged
            }
            Some(reason) if reason.is_over() => MessageState::Skipped,
            _ => MessageState::Ready,
        }
    }

    /// Describes the reset to an offset; `None` if the flag rests there.
    pub(crate) fn reset(&self, offset: i64) -> Option<Reset> {
        let group = self.group.filter(|_| offset != self.flag())?;
        let names = &self.run.world.shared.names;
        let command = Command::ResetOffset {
            group: names.groups[group.index()].name.clone(),
            topic: names.topics[self.queue.topic.index()].name.clone(),
            broker: (names.master_count() > 1)
                .then(|| names.brokers[self.queue.broker.index()].clone()),
            queue: Some(self.queue.id),
            target: ResetTarget::Offset(offset),
            force: true,
        };

        let from = self.flag().max(self.min);
        let is_examined = self.max - offset.min(from) <= MAX_EXAMINED;
        let messages = |offsets: Range<i64>| {
            let examined = if is_examined { offsets } else { 0..0 };
            examined.filter_map(|at| self.message(at))
        };
        let is_waiting =
            |msg: &MsgId| !self.is_processed(*msg) && !self.run.state(*msg, group).is_over();
        let repeated: Vec<MsgId> =
            messages(offset..self.max).filter(|msg| self.is_processed(*msg)).collect();
        let skipped: Vec<MsgId> = messages(from..offset).filter(is_waiting).collect();

        let text = self.text;
        let preview = match (&skipped[..], &repeated[..]) {
            _ if !is_examined && offset < from => text.goes_back(offset, from - offset),
            _ if !is_examined => text.goes_forward(offset, offset - from),
            ([], []) => text.changes_nothing(offset),
            ([], repeated) => text.repeats(offset, &self.list(repeated)),
            (skipped, []) => text.skips(offset, &self.list(skipped)),
            (skipped, repeated) => {
                text.skips_and_repeats(offset, &self.list(skipped), &self.list(repeated))
            }
        };
        let note = if offset > from {
            text.fetched_remain()
        } else if offset == self.min && offset > 0 {
            text.at_minimum()
        } else {
            text.at_next_fetch()
        };
        Some(Reset { command, repeated, skipped, preview, note })
    }

    fn list(&self, messages: &[MsgId]) -> String {
        let text = ConsequenceText(self.text.0);
        let labels =
            Vec::from_iter(messages.iter().take(4).map(|msg| self.run.label(*msg).to_string()));
        match &labels[..] {
            [only] => only.clone(),
            [first, second] => text.pair(first, second),
            [first, second, third] => text.triple(first, second, third),
            _ => self.text.messages(messages.len()),
        }
    }
}
