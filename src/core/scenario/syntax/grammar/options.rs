//! Option sets shared by several forms. Options come in any order, with or without commas.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{FromWhere, GroupSetting};
use lockstep_sim::protocol::pop::{Backoff, PopSetting, ProducerSetting};

use super::{Form, Make, Section, form};
use crate::syntax::action::Setting;
use crate::syntax::captures::{Capture, Captures, Value};
use crate::syntax::keywords::{SDKS, value_of};
use crate::syntax::span::Spanned;

pub(super) const fn part(
    f: &'static str,
    meaning: &'static str,
    default: &'static str,
    example: &'static str,
) -> Form {
    form(f, meaning, default, example, Make::Part)
}

pub(super) const QUEUE_COUNTS: Section = Section {
    name: "queue-counts",
    title: "Queue counts",
    intro: "",
    forms: &[
        part(
            "<queues:both> (queues | queue)",
            "readQueueNums and writeQueueNums.",
            "4",
            "4 queues",
        ),
        part(
            "<queues:read-queues> read (queues | queue)",
            "readQueueNums: the number of queues assigned to consumers.",
            "unchanged",
            "4 read queues",
        ),
        part(
            "<queues:write-queues> write (queues | queue)",
            "writeQueueNums: the number of queues that producers can send to.",
            "unchanged",
            "8 write queues",
        ),
    ],
};

pub(super) const GROUP: Section = Section {
    name: "group",
    title: "Consumer group settings",
    intro: "They can be changed during the run: `at 20s billing max-reconsume-times 3`.",
    forms: &[
        part(
            "handles in <durations>",
            "The processing time of one message; a listener call with a batch takes the sum. A range is sampled uniformly.",
            "0",
            "handles in 300ms..500ms",
        ),
        part(
            "max-reconsume-times <limit>",
            "maxReconsumeTimes: the number of retries before a message is moved to the dead-letter queue. -1 selects the default for the listener type.",
            "-1: no limit when orderly, 16 when concurrent",
            "max-reconsume-times 3",
        ),
        part(
            "suspend (<duration:suspend> | default)",
            "suspendCurrentQueueTimeMillis: how long a failed ordered message suspends its queue (10ms to 30s).",
            "1s",
            "suspend 2s",
        ),
        part(
            "batch <batch>",
            "consumeMessageBatchMaxSize: the maximum number of messages per listener call.",
            "1",
            "batch 10",
        ),
        part(
            "threads <threads>",
            "The thread pool size of consumers started afterwards: consumeThreadMin, or consumptionThreadCount for gRPC.",
            "20",
            "threads 4",
        ),
        part(
            "autocommit (on | off)",
            "autoCommit of ConsumeOrderlyContext.",
            "on",
            "autocommit off",
        ),
        part(
            "from (first | last | timestamp [<time:since>])",
            "consumeFromWhere: where a consumer group with no committed offset starts. `timestamp` starts at the first message stored at or after the given time.",
            "last; timestamp: 30 minutes before the consumer starts",
            "from first",
        ),
        part(
            "await-termination (<duration:await> | default)",
            "awaitTerminationMillisWhenShutdown: how long a graceful shutdown waits for running listeners.",
            "0",
            "await-termination 5s",
        ),
        part(
            "consume-message-orderly (on | off)",
            "consumeMessageOrderly, a consumer group setting on the broker: POP and gRPC consumers receive messages in order.",
            "off; on for a consumer group declared as fifo",
            "consume-message-orderly on",
        ),
        part(
            "retry-queue-nums <number:retry-queues>",
            "retryQueueNums: the number of queues in the retry topic. With 0, the broker accepts and discards messages that are sent back.",
            "1",
            "retry-queue-nums 0",
        ),
        part(
            "retry-max-times (<limit:retries> | default)",
            "retryMaxTimes: the maximum number of retries for gRPC consumers. Here -1 means `default`; use `set retryMaxTimes -1` for the effect of -1 in RocketMQ.",
            "default: 16",
            "retry-max-times 3",
        ),
        part(
            "retry-policy (customized <duration:wait> [<duration:wait>]* | exponential [initial <duration:initial-wait>] [max <duration:max-wait>] [multiplier <factor:multiplier>])",
            "groupRetryPolicy: how long gRPC consumers wait before the next attempt.",
            "customized 1s 5s 10s 30s 1m 2m ...; exponential: initial 5s, max 2h, multiplier 2",
            "retry-policy customized 1s 5s 10s",
        ),
        part(
            "accelerator (on | off)",
            "enableFifoConsumeAccelerator for gRPC push consumers started afterwards: different message groups are consumed in parallel.",
            "off",
            "accelerator on",
        ),
        // Each of these is a property, and captures its value under its keyword.
        part(
            "fails <share:fails>",
            "The share of listener calls that fail at random, as with `fails`. The seed decides which. A rule that names a message and sets its result takes precedence.",
            "0%",
            "fails 5%",
        ),
        part(
            "max-attempts <attempts:max-attempts>",
            "Spring Cloud Stream's maxAttempts (3 by default there): the listener of a 4.x consumer repeats a failed call on the same thread after 1s, 2s, 4s, 8s and then every 10s. RocketMQ sees only the last result. Each call counts as an attempt.",
            "1",
            "max-attempts 3",
        ),
        part(
            "delay-level-when-next-consume <next-level:delay-level-when-next-consume>",
            "delayLevelWhenNextConsume: the delay level of every retry of a concurrent 4.x listener. With 0, the broker starts at level 3 and adds one each time. With -1, a failed message goes straight to the dead-letter queue.",
            "0",
            "delay-level-when-next-consume -1",
        ),
    ],
};

pub(super) const PRODUCER: Section = Section {
    name: "producer",
    title: "Producer options",
    intro: "",
    forms: &[
        part("to <topic>", "The topic that the producer sends to.", "the only topic", "to orders"),
        part(
            "selects (by (message-group | hash | abs-hash | modulo | round-robin) | queue <queue-id>)",
            "How the queue is selected. `message-group`: the proxy's consistent hash of the message group (5.x). `hash`: SelectMessageQueueByHash (4.x). `abs-hash`: a custom selector using Math.abs(hash) % n. `modulo`: id % n, where id is the number in the key. `round-robin`: no selector. `queue`: a fixed queue.",
            "message-group",
            "selects by hash",
        ),
        part(
            "(sync | async)",
            "Whether a thread waits for each response before sending the next message.",
            "sync",
            "async",
        ),
        part("<senders> (threads | thread)", "The number of sender threads.", "1", "2 threads"),
        part(
            "through <proxy>",
            "The proxy that the producer connects to. A producer that does not select by `message-group` uses the proxy's remoting port.",
            "proxy; no proxy for a producer that does not select by message-group",
            "through proxy",
        ),
    ],
};

pub(super) const SDK: Section = Section {
    name: "sdk",
    title: "gRPC producer settings",
    intro: "They apply to producers that select by `message-group` and can be changed during the run.",
    forms: &[
        part(
            "sdk <sdk>",
            "The client SDK, which determines the endpoint for each message group. The proxy selects the queue.",
            "java",
            "sdk node",
        ),
        part(
            "type-check (on | off)",
            "Whether the SDK validates message types locally when the proxy's settings enable validation.",
            "on",
            "type-check off",
        ),
    ],
};

pub(super) const RULE: Section = Section {
    name: "rule",
    title: "Listener rule options",
    intro: "",
    forms: &[
        part(
            "takes <duration:takes>",
            "The processing time of the listener call.",
            "the consumer group's setting",
            "takes 2s",
        ),
        part(
            "in <group>",
            "Applies only to this consumer group.",
            "all consumer groups",
            "in billing",
        ),
        part("at <consumer>", "Applies only to this consumer.", "all consumers", "at c1"),
    ],
};

pub(super) const WHERE_RULE: Section = Section {
    name: "where-rule",
    title: "Listener rule scope",
    intro: "",
    forms: &[
        part(
            "in <group>",
            "Applies only to this consumer group.",
            "all consumer groups",
            "in billing",
        ),
        part("at <consumer>", "Applies only to this consumer.", "all consumers", "at c1"),
    ],
};

/// Returns the consumer group settings in a statement, in source order.
pub(super) fn settings(c: &Captures) -> Vec<Setting> {
    let mut settings: Vec<Setting> = Vec::new();
    let mut word = "";
    for cap in &c.list {
        let more = settings.last_mut().is_some_and(|last| refine(&mut last.value, cap));
        if more {
            continue;
        }
        if let Some(value) = setting(cap, word) {
            settings.push(Spanned { value, span: cap.span });
        }
        if cap.literal {
            word = cap.name;
        }
    }
    settings
}

/// Returns the setting for a capture that follows the keyword `word`.
fn setting(cap: &Capture, word: &str) -> Option<GroupSetting> {
    let number = match cap.value {
        Value::Number(n) | Value::Ms(n) => n,
        _ => 0,
    };
    Some(match (cap.name, &cap.value) {
        ("durations", Value::Range(from, to)) => GroupSetting::HandleMs(*from, *to),
        ("limit", _) => GroupSetting::MaxReconsumeTimes(i32::try_from(number).ok()?),
        ("suspend", Value::Ms(ms)) => GroupSetting::SuspendMs(*ms),
        ("default", _) if word == "suspend" => GroupSetting::SuspendMs(-1),
        ("default", _) if word == "retry-max-times" => {
            GroupSetting::Pop(PopSetting::RetryMaxTimes(-1))
        }
        ("default", _) => GroupSetting::AwaitTerminationMs(-1),
        ("batch", Value::Number(_)) => GroupSetting::BatchMax(u16::try_from(number).ok()?),
        ("threads", Value::Number(_)) => GroupSetting::Threads(u16::try_from(number).ok()?),
        ("retry-queues", _) => GroupSetting::RetryQueueNums(u16::try_from(number).ok()?),
        ("on" | "off", _) => switch(word, cap.name == "on")?,
        ("first", _) => GroupSetting::FromWhere(FromWhere::First),
        ("last", _) => GroupSetting::FromWhere(FromWhere::Last),
        ("timestamp", _) => GroupSetting::FromWhere(FromWhere::Timestamp(None)),
        ("await", Value::Ms(ms)) => GroupSetting::AwaitTerminationMs(*ms),
        ("retries", _) => GroupSetting::Pop(PopSetting::RetryMaxTimes(i32::try_from(number).ok()?)),
        ("customized", _) => GroupSetting::Pop(PopSetting::Backoff(Backoff::Customized([].into()))),
        ("exponential", _) => GroupSetting::Pop(PopSetting::Backoff(EXPONENTIAL)),
        _ => return None,
    })
}

/// Defaults of an EXPONENTIAL `groupRetryPolicy`.
const EXPONENTIAL: Backoff =
    Backoff::Exponential { initial_ms: 5_000, max_ms: 7_200_000, multiplier: 2 };

fn switch(word: &str, on: bool) -> Option<GroupSetting> {
    Some(match word {
        "autocommit" => GroupSetting::AutoCommit(on),
        "consume-message-orderly" => GroupSetting::Pop(PopSetting::Orderly(on)),
        "accelerator" => GroupSetting::Pop(PopSetting::Accelerator(on)),
        _ => return None,
    })
}

/// Applies a capture as a parameter of the preceding setting. Returns whether it was one.
fn refine(last: &mut GroupSetting, cap: &Capture) -> bool {
    let (GroupSetting::FromWhere(FromWhere::Timestamp(_))
    | GroupSetting::Pop(PopSetting::Backoff(_))) = last
    else {
        return false;
    };
    let (Value::Ms(number) | Value::Number(number)) = cap.value else { return false };
    match (last, cap.name) {
        (GroupSetting::FromWhere(FromWhere::Timestamp(since)), "since") => *since = Some(number),
        (GroupSetting::Pop(PopSetting::Backoff(Backoff::Customized(waits))), "wait") => {
            let more: Vec<Ms> = waits.iter().copied().chain([number]).collect();
            *waits = more.into();
        }
        (
            GroupSetting::Pop(PopSetting::Backoff(Backoff::Exponential { initial_ms, .. })),
            "initial-wait",
        ) => {
            *initial_ms = number;
        }
        (
            GroupSetting::Pop(PopSetting::Backoff(Backoff::Exponential { max_ms, .. })),
            "max-wait",
        ) => {
            *max_ms = number;
        }
        (
            GroupSetting::Pop(PopSetting::Backoff(Backoff::Exponential { multiplier, .. })),
            "multiplier",
        ) => *multiplier = u32::try_from(number).unwrap_or(u32::MAX),
        _ => return false,
    }
    true
}

/// Returns the producer SDK settings in a statement, in source order.
pub(super) fn producer_settings(c: &Captures) -> Vec<ProducerSetting> {
    let one = |cap: &Capture| match (cap.name, &cap.value) {
        ("sdk", Value::Text(word)) if !cap.literal => {
            value_of(SDKS, word).map(ProducerSetting::Sdk)
        }
        ("on" | "off", _) => Some(ProducerSetting::ChecksTypes(cap.name == "on")),
        _ => None,
    };
    c.list.iter().filter_map(one).collect()
}
