//! Texts of the diagram's overview of topics and consumer groups.

use lockstep_view::overview::{Routing, Verdict};

crate::i18n::catalogue! {
    /// Texts of the overview.
    OverviewText;
    plain {
        title = "Processing order by topic and consumer group", "各主题与消费组的处理顺序";
        by_key = "by key", "按 Key 路由";
        round_robin = "round robin", "轮询";
        fixed = "fixed queue", "固定队列";
        mixed = "multiple queue selectors", "多种路由方式";
        nothing_handled = "nothing processed yet", "尚未处理消息";
        violated = "violated", "违反顺序保证";
        reordered = "reordered", "乱序";
        violated_hint = "A later message in the same message group was processed first", "同一消息组中靠后的消息先被处理";
        reordered_hint = "A later message was processed first, but no ordering guarantee applies", "靠后的消息先被处理，但当前配置不保证顺序";
    }
    with {
        counts(count: &str, lag: &str) = "{count} processed · lag {lag}", "已处理 {count} · 堆积 {lag}";
    }
}

impl OverviewText {
    /// Describes how producers select a queue.
    pub(crate) fn routing(self, routing: Routing) -> &'static str {
        match routing {
            Routing::ByKey => self.by_key(),
            Routing::RoundRobin => self.round_robin(),
            Routing::Fixed => self.fixed(),
            _ => self.mixed(),
        }
    }

    /// Returns the label and the explanation of a verdict; `None` if it is in order.
    pub(crate) fn verdict(self, verdict: Verdict) -> Option<(&'static str, &'static str)> {
        match verdict {
            Verdict::Violated => Some((self.violated(), self.violated_hint())),
            Verdict::Reordered => Some((self.reordered(), self.reordered_hint())),
            _ => None,
        }
    }
}
