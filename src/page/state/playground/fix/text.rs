//! The texts of "Fix it". The remedies themselves are worded by the diagnosis.

use lockstep_analysis::diagnose::{Remedy, RemedyKind as Kind};
use lockstep_i18n::span;

use super::{Concern, Figure, Fix, Rating};
use crate::i18n::catalogue;

catalogue! {
    FixText;
    plain {
        fix_it = "Fix it", "修复";
        other_fixes = "Other fixes", "其他修复";
        undo_fix = "Undo the fix", "撤销修复";
        remedies = "Remedies", "修复方案";
        searching = "Replaying your actions with each remedy…", "正在用各个方案重放你的操作…";
        too_long = "The run reaches a limit of the simulation. Lower the traffic, or reset.", "运行达到了模拟上限。请降低流量，或者重置。";
        try_it = "Try it", "试一试";
        cost_and_code = "Cost and code", "代价和代码";
        details = "Details", "详情";
        cost = "Cost:", "代价：";
        not_covered = "Not covered:", "未解决：";
        side_effects = "Side effects:", "副作用：";
        ongoing = "ongoing", "持续中";
        idempotent = "No RocketMQ setting: make the listener idempotent", "不是 RocketMQ 配置：让监听器幂等";
        in_hook = "For planned stops, a shutdown hook", "计划内停机时使用关闭钩子";
        lost = "Lost", "丢失";
        out_of_order = "Out of order", "乱序";
        overlapped = "Overlapped", "处理重叠";
        failed_sends = "Failed sends", "发送失败";
        dead_letters = "Dead letters", "死信";
        longest_stall = "Longest stall", "最长停滞";
        longest_wait = "Longest wait", "最长等待";
        duplicates = "Duplicates", "重复";
        peak_lag = "Peak lag", "堆积峰值";
        unfinished = "Still in a queue", "仍在队列中";
        longer_run = "In a longer run", "延长运行到";
        same_queue = "This run stays in order only by its timing. Send each order to one queue, and drain the topic before its queues change.", "本次运行没有乱序只是因为时机巧合。请把同一订单发往同一队列，并在队列变化之前消费完存量消息。";
        same_queue_cost = "Sending pauses while the topic drains.", "消费存量消息期间须暂停发送。";
        resend = "If the message is still needed, send it again, or reset the offset to it while it is stored.", "如果仍然需要该消息，请重新发送；消息尚未被删除时，也可以把位点重置到它。";
        resend_cost = "It comes after later messages, and a reset repeats those.", "它会晚于后续消息到达，重置位点还会使后续消息重复。";
        short_stall = "The diagnosis finds no stall to fix in this run. Allow for such a pause, and alert on a lag that does not end.", "诊断没有在本次运行中发现需要修复的停滞。请容忍这样的停顿，并对持续的堆积设置告警。";
        ordinary_wait_cost = "A new queue count moves keys, so drain the topic first. With a finer key, order holds only within each part.", "改变队列数会使分区键映射到其他队列，须先消费完存量消息。使用更细的分区键后，只能保证各部分内部有序。";
        ordinary_wait = "The messages of one order are processed one at a time, so only a finer key or faster calls shorten their wait. More queues separate only different orders.", "同一订单的消息只能逐条处理，因此只有更细的分区键或更快的处理才能缩短等待。增加队列只能分开不同的订单。";
        no_problem = "The diagnosis finds no problem in this run.", "诊断没有在本次运行中发现问题。";
        retries = "No message fails for long in this run, so the retry settings can stay.", "本次运行中没有消息持续失败，重试配置可以保持不变。";
        retries_cost = "In ordered consumption, later messages wait during the retries. A lower limit could dead-letter good messages.", "顺序消费时，重试期间后续消息须等待。若调低上限，正常的消息可能进入死信队列。";
    }
    with {
        still(value: &str) = "still {value}", "仍为 {value}";
        was(value: usize) = "was {value}", "原为 {value}";
        replayed(title: &str) = "Same actions, replayed with “{title}”.", "同样的操作，按“{title}”重放。";
        by(time: &str, figures: &str) = "In a run of {time}: {figures}", "运行 {time} 后：{figures}";
        method(release: &str) = "The figures come from replaying your actions to the end of the run, on RocketMQ {release}.", "各项数字来自在 RocketMQ {release} 上把你的操作重放到运行结束。";
        retried_at_most(count: i64) = "A failing message is now retried at most {count} ‹time|times›.", "失败的消息现在最多重试 {count} 次。";
        lease(time: &str) = "`lockMaxLiveTime` {time}, and two client settings", "`lockMaxLiveTime` {time}，以及两项客户端配置";
    }
}

impl FixText {
    pub(crate) fn rating(self, rating: Rating) -> &'static str {
        match rating {
            Rating::Recommended => self.0.pick("Recommended", "推荐"),
            Rating::Alternative => self.0.pick("Alternative", "备选"),
            Rating::TradeOff => self.0.pick("Trade-off", "需要权衡"),
            Rating::Partial => self.0.pick("Partial fix", "部分解决"),
            Rating::Advice => self.0.pick("Not replayed", "未重放"),
        }
    }

    pub(super) fn title_of(self, remedy: &Remedy) -> &'static str {
        if remedy.retry_limit.is_some_and(|limit| limit.is_temporary) {
            self.0.pick("Set the message aside", "先搁置该消息")
        } else {
            self.title(remedy.kind)
        }
    }

    fn title(self, kind: Kind) -> &'static str {
        let (en, zh) = match kind {
            Kind::Idempotence => ("Ignore repeated messages", "忽略重复的消息"),
            Kind::GracefulShutdown => ("Shut down gracefully", "优雅停机"),
            Kind::AwaitTermination => ("Wait for running calls", "等待正在执行的调用"),
            Kind::ShorterLease => ("Let the lock expire sooner", "让锁更早过期"),
            Kind::OrderlyListener | Kind::OrderedGroup => ("Consume in order", "顺序消费"),
            Kind::RetryLimit => ("Change the retry limit", "修改重试上限"),
            Kind::ShorterPause => ("Retry sooner", "更快地重试"),
            Kind::KeepRetrying => ("Keep retrying", "保持重试"),
            Kind::FixListener | Kind::RepairConsumer => ("Repair the listener", "修复监听器"),
            Kind::CatchErrors => ("Catch permanent errors", "捕获永久性错误"),
            Kind::DeadLetterHandling => ("Send the dead letters again", "重新发送死信"),
            Kind::Resend => ("Send the message again", "重新发送消息"),
            Kind::BoundedCalls => ("Find and bound the slow call", "查明慢调用并设置超时"),
            Kind::InvestigateHang => ("Find the cause of the hang", "查明假死原因"),
            Kind::InvestigateCrashes => ("Find the cause of the crashes", "查明崩溃原因"),
            Kind::HeartbeatTimeout => ("Notice a dead consumer sooner", "更早发现失联的消费者"),
            Kind::ConsumersFirst => ("Deploy the consumers first", "先发布消费者"),
            Kind::DrainBeforeMaintenance => ("Drain before maintenance", "先消费完再维护"),
            Kind::CheckResetTarget => ("Check the reset", "确认重置位置"),
            Kind::ShorterCalls => ("Process faster", "加快处理"),
            Kind::Threads => ("Add threads", "增加线程"),
            Kind::MoreQueues => ("Add queues", "增加队列"),
            Kind::MoreConsumers => ("Scale out", "扩容"),
            Kind::FinerMessageGroups => ("Use a finer key", "使用更细的分区键"),
            Kind::InvisibleDuration | Kind::ProxyInvisibleTime | Kind::ShorterInvisibleTime => {
                ("Change the invisible time", "修改不可见时间")
            }
            Kind::HandoverDelays => ("Hand queues over sooner", "更快地移交队列"),
            Kind::SameSubscription => ("Subscribe alike", "保持订阅一致"),
            Kind::GroupPerListener => ("Use separate consumer groups", "使用不同的消费组"),
            Kind::HashSelector | Kind::MessageGroupSelector => ("Route by the key", "按分区键路由"),
            Kind::SyncSends => ("Send synchronously", "同步发送"),
            Kind::OneSender => ("Use one sender", "只用一个发送方"),
            Kind::NoDelay => ("Send without a delay", "发送时不设延迟"),
            Kind::PinnedQueues => ("Pin the list of queues", "固定队列列表"),
            Kind::DrainBeforeResize => ("Drain before resizing", "先消费完再改队列数"),
            Kind::ReadQueues => ("Keep reading old queues", "继续读取旧队列"),
            Kind::MatchingTopicType => ("Change the topic's type", "修改主题类型"),
            Kind::SyncFlush => ("Flush before responding", "同步刷盘"),
            Kind::SyncMaster => ("Wait for a slave", "同步复制"),
            Kind::SlaveReads | Kind::ActingMaster => ("Consume from a slave", "从从节点消费"),
            Kind::AutomaticFailover => ("Fail over automatically", "自动主从切换"),
            Kind::MoreProxies => ("Add a proxy", "增加 Proxy"),
            Kind::SpacedRestarts => ("Restart more slowly", "放慢重启节奏"),
            Kind::StartServer => ("Start it again", "重新启动"),
            Kind::Upgrade => ("Upgrade RocketMQ", "升级 RocketMQ"),
            Kind::Recovery | Kind::ResetOffset => ("Recover now", "立即恢复"),
            _ => ("Change the configuration", "修改配置"),
        };
        self.0.pick(en, zh)
    }

    /// Returns the short form of a remedy whose sentence is long or lacks RocketMQ's name.
    pub(super) fn setting(self, remedy: &Remedy, code_label: &str) -> Option<String> {
        let value = remedy.value;
        Some(match remedy.kind {
            Kind::Idempotence => self.idempotent().to_owned(),
            Kind::GracefulShutdown => self.in_hook().to_owned(),
            Kind::ShorterLease => self.lease(&span(value)),
            Kind::AwaitTermination => {
                format!("`awaitTerminationMillisWhenShutdown` {}", span(value))
            }
            Kind::RetryLimit if code_label == "Java" => format!("`maxReconsumeTimes` {value}"),
            Kind::RetryLimit => format!("`retryMaxTimes` {value}"),
            Kind::InvisibleDuration => {
                format!("`SimpleConsumer`: `invisibleDuration` {}", span(value))
            }
            Kind::MoreQueues => format!("`readQueueNums`, `writeQueueNums` {value}"),
            Kind::ReadQueues => format!("`readQueueNums` {value}"),
            Kind::HashSelector => "`SelectMessageQueueByHash`".to_owned(),
            Kind::PinnedQueues => "`orderTopicConf`, `orderMessageEnable`".to_owned(),
            _ => return None,
        })
    }

    /// Says what a remedy changes in the run.
    pub(super) fn effect(self, remedy: &Remedy) -> Option<String> {
        // Advice has no replay.
        remedy.change.as_ref()?;

        let (en, zh) = match remedy.kind {
            Kind::RetryLimit if remedy.retry_limit.is_some_and(|limit| limit.is_temporary) => (
                "The failing message is set aside as a dead letter.",
                "失败的消息被搁置到死信队列。",
            ),
            Kind::RetryLimit => return Some(self.retried_at_most(remedy.value)),
            Kind::Idempotence => (
                "The listener now recognises a repeated message, and ignores it.",
                "监听器现在能识别重复的消息并忽略它。",
            ),
            Kind::GracefulShutdown => (
                "The consumer now shuts down instead of crashing.",
                "消费者现在正常停机，而不是崩溃。",
            ),
            Kind::AwaitTermination => (
                "A consumer that shuts down now waits for its running calls.",
                "消费者停机时，现在会等待正在执行的调用。",
            ),
            Kind::ShorterLease => (
                "The lock of a dead consumer now expires sooner.",
                "已退出的消费者的锁现在会更早过期。",
            ),
            Kind::OrderlyListener | Kind::OrderedGroup => (
                "Each message of an order now waits for the one before it.",
                "同一订单的每条消息现在都要等待前一条。",
            ),
            Kind::HashSelector | Kind::MessageGroupSelector => (
                "The key of a message now chooses its queue.",
                "现在由消息的分区键决定它进入哪个队列。",
            ),
            Kind::SyncSends => (
                "Each send now waits for its response before the next starts.",
                "现在每次发送都要等到响应，才开始下一次。",
            ),
            Kind::OneSender => (
                "One thread now sends the messages, one after another.",
                "现在由一个线程逐条发送消息。",
            ),
            Kind::NoDelay => {
                ("The message now goes straight to its queue.", "消息现在直接进入队列。")
            }
            Kind::PinnedQueues => (
                "The list of queues now stays fixed, so no key moves.",
                "队列列表现在保持固定，任何键都不会改投其他队列。",
            ),
            Kind::DrainBeforeResize => (
                "Sending now pauses until the queues have drained and changed.",
                "现在先暂停发送，等存量消息消费完、队列变更后再继续。",
            ),
            Kind::ReadQueues => {
                ("Consumers now keep reading the old queues.", "消费者现在会继续读取旧队列。")
            }
            Kind::SyncFlush => (
                "The broker now writes a message to disk before it responds.",
                "Broker 现在先把消息刷盘，再返回响应。",
            ),
            Kind::SyncMaster => (
                "The master now waits for a slave before it reports success.",
                "主节点现在要等从节点复制之后，才报告成功。",
            ),
            _ => return None,
        };
        Some(self.0.pick(en, zh).to_owned())
    }

    /// Returns the title of advice that has no remedy in the diagnosis.
    pub(super) fn goal(self, concern: Concern) -> &'static str {
        match concern {
            Concern::Loss => self.0.pick("Make up for the loss", "弥补丢失的消息"),
            Concern::Disorder => self.0.pick("Keep the order", "保持顺序"),
            Concern::FailedSend => self.0.pick("Handle the failed send", "处理发送失败"),
            Concern::Failures => self.0.pick("Handle the failures", "处理消费失败"),
            Concern::Duplicate => self.title(Kind::Idempotence),
            Concern::Stall => self.0.pick("Allow for the pause", "容忍停顿"),
            Concern::Backlog => self.0.pick("Shorten the wait", "缩短等待"),
            Concern::Any => self.0.pick("Advice", "建议"),
        }
    }

    /// Returns a title, advice and its cost, for a problem of which nothing is left at the end of the run.
    pub(super) fn without_issue(self, concern: Concern) -> [&'static str; 3] {
        let title = self.goal(concern);
        match concern {
            Concern::Disorder => [title, self.same_queue(), self.same_queue_cost()],
            Concern::Loss | Concern::FailedSend => [title, self.resend(), self.resend_cost()],
            Concern::Duplicate => [title, self.idempotent(), ""],
            Concern::Stall => [title, self.short_stall(), ""],
            Concern::Any => [title, self.no_problem(), ""],
            Concern::Failures => {
                [self.title(Kind::KeepRetrying), self.retries(), self.retries_cost()]
            }
            Concern::Backlog => [
                self.title(Kind::FinerMessageGroups),
                self.ordinary_wait(),
                self.ordinary_wait_cost(),
            ],
        }
    }

    /// Gives the worst figure that a fix improves.
    pub(crate) fn main_figure(self, fix: &Fix) -> String {
        let first = fix.figures.iter().filter(|one| one.is_improved()).take(1);
        self.by(&span(fix.until_ms), &self.list(first).unwrap_or_default())
    }

    /// Lists the figures that a fix makes worse, and those that it leaves.
    pub(crate) fn shortcomings(self, fix: &Fix) -> String {
        let figures = fix.figures.iter();
        let worse = self.list(figures.clone().filter(|one| one.is_worse()));
        let same = self.list(figures.filter(|one| !one.is_worse() && !one.is_improved()));

        let mut parts = Vec::new();
        parts.extend(worse.map(|list| format!("{} {list}", self.side_effects())));
        parts.extend(same.map(|list| format!("{} {list}", self.not_covered())));
        parts.join(" ")
    }

    fn list<'a>(self, figures: impl Iterator<Item = &'a Figure>) -> Option<String> {
        let describe = |one: &Figure| format!("{} {}", one.name.to_lowercase(), one.change(self));
        let all: Vec<String> = figures.map(describe).collect();
        (!all.is_empty()).then(|| all.join(self.0.pick("; ", "；")) + self.0.pick(".", "。"))
    }
}
