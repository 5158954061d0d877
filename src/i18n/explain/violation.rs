//! Texts of violation reports.

use lockstep_analysis::diagnose::Cause;
use lockstep_analysis::violation::ViolationReport;
use lockstep_sim::monitor::guarantee::Guarantee;

use crate::sentence::Speaker;

crate::catalogue! {
    /// Texts of a violation report.
    BrokenText;
    plain {
        upwards = "Read from the bottom up: each event caused the one above it.", "请从下往上阅读：每个事件都是其上方事件的起因。";
        two_met = "This violation results from two chains of events. Breaking either chain prevents it.", "该问题由两条因果链共同导致，消除任意一条即可避免。";
        root_cause = "root cause", "根本原因";
    }
    with {
        order_handled(later: &str, earlier: &str) = "Processing of {later} started before {earlier} was fully processed.", "{earlier} 尚未处理完成，{later} 就已开始处理。";
        two_owners(by: &str, from: &str, msg: &str) = "{by} started processing {msg} while {from} was still processing a message from the same queue.", "{from} 仍在处理同一队列的消息时，{by} 开始处理 {msg}。";
        stored_behind(earlier: &str, later: &str) = "{earlier} should precede {later} but was stored after it.", "{earlier} 本应排在 {later} 之前，实际存储顺序却相反。";
        stored_apart(earlier: &str, later: &str) = "{earlier} and {later} were stored in different queues.", "{earlier} 与 {later} 存储在不同的队列中。";
        delivered_late(earlier: &str, later: &str) = "{earlier} was not delivered until after {later}.", "{earlier} 的首次投递晚于 {later}。";
        acknowledged_late(earlier: &str, later: &str) = "{earlier} was acknowledged after {later}.", "{earlier} 的确认晚于 {later}。";
        queue_order(earlier: &str, later: &str) = "{earlier} precedes {later} in the queue but was not delivered until after it.", "{earlier} 在队列中排在 {later} 之前，首次投递的时间却比后者晚。";
        lost(msg: &str, group: &str) = "{msg} was lost before {group} finished consuming it.", "{msg} 在 {group} 消费完成之前丢失。";
        attempts(msg: &str, group: &str) = "{group} processed {msg} more times than its retry limit allows.", "{group} 处理 {msg} 的次数超过了最大重试次数。";
    }
}

impl Speaker<'_> {
    /// Returns the title of a violation report.
    pub fn story_title(&self, story: &ViolationReport) -> String {
        self.breach(story.breach.guarantee).to_owned()
    }

    /// Summarizes a violation in one sentence that names the messages.
    pub fn story(&self, story: &ViolationReport) -> String {
        let text = BrokenText(self.locale);
        let breach = &story.breach;
        let msg = &self.msg(breach.msg);
        let group = breach.group.map_or("", |group| self.group(group));
        if let Some(Cause::TwoOwners { from, by }) = story.cause {
            return text.two_owners(self.client(by), &self.earlier_client(from, by), msg);
        }
        let Some(earlier) = breach.earlier.map(|earlier| self.msg(earlier)) else {
            return match breach.guarantee {
                Guarantee::NothingLost => text.lost(msg, group),
                _ => text.attempts(msg, group),
            };
        };
        match (breach.guarantee, story.cause) {
            (Guarantee::OrderStored, Some(Cause::Broken { .. })) => {
                text.stored_apart(&earlier, msg)
            }
            (Guarantee::OrderStored, _) => text.stored_behind(&earlier, msg),
            (Guarantee::OrderDelivered, _) => text.delivered_late(&earlier, msg),
            (Guarantee::OrderAcknowledged, _) => text.acknowledged_late(&earlier, msg),
            (Guarantee::QueueOrder, _) => text.queue_order(&earlier, msg),
            _ => text.order_handled(msg, &earlier),
        }
    }
}
