//! Texts of expectation results and guarantee violations.

use lockstep_scenario::{Evidence, Instead, Judged, Verdict};
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};

use super::sentence::Speaker;
use super::{Locale, clock, number};

/// Maximum number of labels printed for a sequence.
const SEQUENCE_MAX: usize = 24;

crate::catalogue! {
    /// Messages about expectations and guarantee violations.
    JudgedText;
    plain {
        did_not = "The event did not occur.", "该事件未发生。";
        never = "The event never occurred. Last related events:", "该事件从未发生。最近的相关事件：";
        once = "The event occurred once.", "该事件发生了 1 次。";
        one_message = "1 message matched the condition.", "有 1 条消息符合该条件。";
        nobody = "The queue had no owner.", "该队列没有持有者。";
        grouped = "The message has a message group.", "该消息设置了消息组。";
        ungrouped = "The message has no message group.", "该消息未设置消息组。";
        not_broken = "No ordering violation occurred.", "未出现乱序。";
    }
    with {
        not_in(label: &str, group: &str) = "The event never occurred for {label} in {group}, which subscribes to it. To test only one consumer group, add `in GROUP`. Last related events:", "{group} 订阅了 {label}，但该事件从未在其中发生。如果只检查一个消费组，请加上 `in GROUP`。最近的相关事件：";
        times(count: u32) = "The event occurred {count} ‹time|times›.", "该事件发生了 {count} 次。";
        messages(count: u32) = "{count} ‹message|messages› matched the condition.", "有 {count} 条消息符合该条件。";
        sequence(labels: &str) = "The actual order was {labels}.", "实际顺序为 {labels}。";
        sequence_more(labels: &str, more: usize) = "The actual order was {labels}, followed by {more} more.", "实际顺序为 {labels}，另有 {more} 条。";
        owners(names: &str) = "The queue was owned by {names}.", "该队列由 {names} 持有。";
        offset(value: &str) = "The actual value was {value}.", "实际值为 {value}。";
        order_broken(later: &str, earlier: &str, group: &str) = "Consumer group {group} processed {later} before {earlier}.", "消费组 {group} 中，{later} 先于 {earlier} 被处理。";
        two_owners(first: &str, second: &str, queue: &str) = "{first} and {second} consumed {queue} at the same time.", "{first} 与 {second} 同时消费 {queue}。";
    }
}

/// Describes what happened instead, with the relevant facts and their times.
pub fn happened(verdict: &Verdict, evidence: &Evidence<'_>, locale: Locale) -> String {
    let speaker = Speaker { world: evidence.world, locale };
    match &verdict.judged {
        Judged::Expectation(_) => {}
        Judged::Refusal(_, refusal) => return speaker.refusal(refusal),
        Judged::Untested(warning) => return crate::input::warning(locale, warning),
    }

    let finding = &verdict.finding;
    let count = finding.facts.len();
    let instead = instead(&speaker, &finding.instead, count);
    let facts = finding.facts.iter().filter_map(|index| evidence.facts.get(*index));
    let facts = facts.map(|r| format!("{} {}", clock(r.at_ms), speaker.record(r, None)));
    instead.into_iter().chain(facts).collect::<Vec<_>>().join(" ")
}

/// Describes what happened instead of the expectation; `None` if the listed facts suffice.
pub fn instead(speaker: &Speaker<'_>, instead: &Instead, facts: usize) -> Option<String> {
    let texts = JudgedText(speaker.locale);
    Some(match instead {
        Instead::Facts if facts > 0 => return None,
        Instead::Facts => texts.did_not().to_owned(),
        Instead::Never if facts > 0 => texts.never().to_owned(),
        Instead::Never => texts.did_not().to_owned(),
        Instead::NotIn(msg, group) => {
            let shared = &speaker.world.shared;
            texts.not_in(&shared.label(*msg).to_string(), &shared.group(*group).name)
        }
        Instead::Times(1) => texts.once().to_owned(),
        Instead::Times(count) => texts.times(*count),
        Instead::Messages(1) => texts.one_message().to_owned(),
        Instead::Messages(count) => texts.messages(*count),
        Instead::Sequence(labels) if labels.is_empty() => texts.did_not().to_owned(),
        Instead::Sequence(labels) => {
            let shown = labels[..labels.len().min(SEQUENCE_MAX)].join(" ");
            match labels.len().saturating_sub(SEQUENCE_MAX) {
                0 => texts.sequence(&shown),
                more => texts.sequence_more(&shown, more),
            }
        }
        Instead::Owners(owners) if owners.is_empty() => texts.nobody().to_owned(),
        Instead::Owners(owners) => {
            let names: Vec<&str> = owners.iter().map(|owner| speaker.client(*owner)).collect();
            texts.owners(&names.join(", "))
        }
        Instead::Offset(value) => texts.offset(&number(*value)),
        Instead::Violations(list) => {
            list.iter().map(|each| violation(speaker, each)).collect::<Vec<_>>().join(" ")
        }
        Instead::MessageGroup(true) => texts.grouped().to_owned(),
        Instead::MessageGroup(false) => texts.ungrouped().to_owned(),
        Instead::NotBroken => texts.not_broken().to_owned(),
    })
}

/// Describes a guarantee violation, prefixed with its time.
pub(crate) fn violation(speaker: &Speaker<'_>, violation: &Violation) -> String {
    format!("{} {}", clock(violation.at_ms), broken(speaker, violation))
}

/// Describes a guarantee violation.
pub fn broken(speaker: &Speaker<'_>, violation: &Violation) -> String {
    let texts = JudgedText(speaker.locale);
    match violation.broken {
        ViolationKind::Order { earlier, later, .. } => texts.order_broken(
            &speaker.msg(later),
            &speaker.msg(earlier),
            speaker.group(violation.group),
        ),
        ViolationKind::TwoOwners { queue, first, second } => {
            texts.two_owners(speaker.client(first), speaker.client(second), &speaker.queue(queue))
        }
    }
}
