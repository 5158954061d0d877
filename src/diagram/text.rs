//! Texts of the diagram that are not part of the public catalogues.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::rules::message_type::TopicType;
use lockstep_view::lifecycle::State;

use crate::i18n::lifecycle::LifecycleText;
use crate::i18n::stage::StageText;
use crate::i18n::{resolve_plurals, span, Locale};

#[derive(Clone, Copy)]
pub(crate) struct DiagramText(pub Locale);

impl DiagramText {
    pub(crate) fn own_offset(self, offset: i64) -> String {
        self.0.pick(format!("own offset {offset}"), format!("自己的位点 {offset}"))
    }

    pub(crate) fn time_is_over(self) -> &'static str {
        self.0.pick("time is over", "时间已到")
    }

    pub(crate) fn not_committed(self) -> &'static str {
        self.0.pick("not committed", "尚未提交")
    }

    pub(crate) fn locked_by(self, consumer: &str) -> String {
        self.0.pick(format!("locked by {consumer}"), format!("仍被 {consumer} 锁定"))
    }

    pub(crate) fn ordered(self, kind: &str) -> String {
        self.0.pick(format!("ordered {kind}"), format!("顺序 {kind}"))
    }

    pub(crate) fn still_running(self) -> &'static str {
        self.0.pick("Still running", "仍在处理")
    }

    pub(crate) fn visible_again(self) -> &'static str {
        self.0.pick("visible again", "已重新可见")
    }

    pub(crate) fn master(self) -> &'static str {
        self.0.pick("master", "主节点")
    }

    pub(crate) fn sync_master(self) -> &'static str {
        self.0.pick("master, responds once a slave has the message", "主节点，从节点收到后才响应")
    }

    pub(crate) fn work_lost(self) -> &'static str {
        self.0.pick("Counts as processed; work lost", "算作已处理，工作已丢失")
    }

    pub(crate) fn proxy_sends(self) -> &'static str {
        self.0.pick("checks and forwards sends", "校验并转发消息")
    }

    pub(crate) fn proxy_receives(self) -> &'static str {
        self.0.pick("any consumer may receive from any queue", "任一消费者都可从任一队列接收消息")
    }

    pub(crate) fn proxy_sets(self, time: &str) -> String {
        self.0
            .pick(format!("sets the invisible time to {time}"), format!("将不可见时间设为 {time}"))
    }

    pub(crate) fn proxy_renews(self, time: &str) -> String {
        self.0.pick(
            format!("sets the invisible time to {time}, and renews it"),
            format!("将不可见时间设为 {time}，并负责续期"),
        )
    }

    pub(crate) fn silent(self, seconds: i64, limit: i64) -> String {
        self.0.pick(
            format!("no heartbeat for {seconds} of {limit} s"),
            format!("已 {seconds} s 无心跳，上限 {limit} s"),
        )
    }

    pub(crate) fn watch(self, name: &str) -> String {
        self.0.pick(format!("Watch {name}"), format!("请观察 {name}"))
    }

    pub(crate) fn stored(self) -> &'static str {
        self.0.pick("stored", "已存储")
    }

    pub(crate) fn unassigned(self) -> &'static str {
        self.0.pick("no consumer", "无消费者")
    }

    pub(crate) fn offsets_in_consumers(self) -> &'static str {
        self.0.pick("consumers keep the offsets", "位点由各消费者保存")
    }

    pub(crate) fn view_of(self, group: &str) -> String {
        self.0.pick(format!("seen by {group}"), format!("{group} 视角"))
    }

    pub(crate) fn awaits_commit(self, count: u32) -> String {
        self.0.pick(format!("{count} uncommitted"), format!("{count} 条未提交"))
    }

    pub(crate) fn member(self, position: usize, count: usize) -> String {
        self.0.pick(format!("member {position} of {count}"), format!("成员 {position}/{count}"))
    }

    pub(crate) fn running(self) -> &'static str {
        self.0.pick("running", "运行中")
    }

    pub(crate) fn committed_offset(self) -> &'static str {
        self.0.pick("committed offset", "已提交位点")
    }

    pub(crate) fn not_blocked(self) -> &'static str {
        self.0.pick("not blocked", "未阻塞")
    }

    pub(crate) fn per_broker(self) -> &'static str {
        self.0.pick("per broker", "每个 Broker")
    }

    pub(crate) fn more_waiting(self, count: usize) -> String {
        self.0.pick(format!("{count} waiting"), format!("另有 {count} 条等待"))
    }

    pub(crate) fn all_brokers(self) -> &'static str {
        self.0.pick("On all brokers", "所有 Broker 合计")
    }

    pub(crate) fn topics(self) -> &'static str {
        self.0.pick("Topics", "主题")
    }

    pub(crate) fn groups(self) -> &'static str {
        self.0.pick("Consumer groups", "消费组")
    }

    pub(crate) fn nodes(self) -> &'static str {
        self.0.pick("Nodes of the diagram", "图中的节点")
    }

    pub(crate) fn no_consumers(self) -> &'static str {
        self.0.pick("no consumers", "没有消费者")
    }

    pub(crate) fn show_fewer(self) -> &'static str {
        self.0.pick("Show fewer", "收起")
    }

    pub(crate) fn more_above(self) -> &'static str {
        self.0.pick("More above", "上方还有内容")
    }

    pub(crate) fn more_below(self) -> &'static str {
        self.0.pick("More below", "下方还有内容")
    }

    pub(crate) fn crashed(self) -> &'static str {
        self.0.pick("crashed", "已宕机")
    }

    /// Longest form first.
    pub(crate) fn unfinished(self) -> [&'static str; 2] {
        self.0.pick(
            ["Acknowledged, not finished", "Not finished"],
            ["已确认，但未处理完", "未处理完"],
        )
    }

    pub(crate) fn stop(self) -> &'static str {
        self.0.pick("Stop", "停止")
    }

    pub(crate) fn by_group(self, group: &str) -> String {
        self.0.pick(format!("by {group}"), format!("消费组 {group}"))
    }

    pub(crate) fn topic(self, name: &str, kind: &str) -> String {
        self.0.pick(format!("topic {name} ({kind})"), format!("主题 {name}（{kind}）"))
    }

    pub(crate) fn cut_from(self, node: &str) -> String {
        self.0.pick(format!("partitioned from {node}"), format!("与 {node} 网络分区"))
    }

    pub(crate) fn needs(self, queue: u16) -> String {
        self.0.pick(format!("needs q{queue}"), format!("等待 q{queue}"))
    }

    pub(crate) fn held_at(self, label: &str, consumer: &str) -> String {
        self.0.pick(format!("{label} at {consumer}"), format!("{label} 在 {consumer}"))
    }

    pub(crate) fn key(self, key: &str) -> String {
        self.0.pick(format!("key {key}"), format!("键 {key}"))
    }

    pub(crate) fn faults(self, count: usize) -> String {
        self.0.pick(resolve_plurals(format!("{count} ‹fault|faults›")), format!("{count} 处故障"))
    }

    pub(crate) fn dropped(self) -> &'static str {
        self.0.pick("lost", "丢包")
    }

    pub(crate) fn request_lost(self) -> &'static str {
        self.0.pick("request lost", "请求已丢失")
    }

    pub(crate) fn disk_used(self, percent: u8) -> String {
        self.0.pick(format!("disk {percent}% full"), format!("磁盘已用 {percent}%"))
    }

    pub(crate) fn owned_by(self, consumer: &str) -> String {
        self.0.pick(format!("owned by {consumer}"), format!("属于 {consumer}"))
    }

    pub(crate) fn after_attempt(self, label: &str, attempt: u32) -> String {
        self.0.pick(
            format!("{label} after attempt {attempt}"),
            format!("{label} 共尝试 {attempt} 次"),
        )
    }

    pub(crate) fn group_with_delay(self) -> &'static str {
        self.0.pick("FIFO + delay", "顺序 + 延迟")
    }

    pub(crate) fn via_proxy(self) -> &'static str {
        self.0.pick("via proxy", "经 Proxy")
    }

    pub(crate) fn direct(self) -> &'static str {
        self.0.pick("direct", "直连")
    }

    pub(crate) fn starts_at_first(self) -> &'static str {
        self.0.pick("from first", "从最早开始")
    }

    pub(crate) fn starts_at_last(self) -> &'static str {
        self.0.pick("from last", "从最新开始")
    }

    pub(crate) fn starts_at_time(self) -> &'static str {
        self.0.pick("from a time", "按时间开始")
    }

    pub(crate) fn rebalance_in(self) -> [&'static str; 2] {
        self.0.pick(["rebalance in ", ""], ["", " 后重平衡"])
    }

    pub(crate) fn retry_limit(self, limit: u32) -> String {
        self.0.pick(format!("retry limit {limit}"), format!("重试上限 {limit}"))
    }

    pub(crate) fn local_offset(self, offset: i64) -> String {
        self.0.pick(format!("local offset {offset}"), format!("本地位点 {offset}"))
    }

    pub(crate) fn offset_in(self, consumer: &str, offset: i64) -> String {
        self.0.pick(format!("{consumer} is at {offset}"), format!("{consumer} 已到 {offset}"))
    }

    pub(crate) fn committed(self, offset: i64) -> String {
        self.0.pick(format!("committed {offset}"), format!("已提交 {offset}"))
    }

    pub(crate) fn batch_size(self, size: u16) -> String {
        self.0.pick(format!("batch size {size}"), format!("每批最多 {size} 条"))
    }

    pub(crate) fn not_acknowledged(self) -> &'static str {
        self.0.pick("no ack", "未确认")
    }

    pub(crate) fn no_retry_limit(self) -> &'static str {
        self.0.pick("no retry limit", "无限重试")
    }

    pub(crate) fn recent_lag(self) -> &'static str {
        self.0.pick("Lag in the last minute", "最近一分钟的堆积")
    }

    pub(crate) fn next_send(self, label: &str) -> String {
        self.0.pick(format!("next: {label}"), format!("下一条：{label}"))
    }

    pub(crate) fn rejected(self, count: u32) -> String {
        self.0.pick(format!("{count} rejected"), format!("已拒绝 {count}"))
    }

    pub(crate) fn invisible(self) -> &'static str {
        self.0.pick("Invisible", "不可见")
    }

    pub(crate) fn refused(self) -> &'static str {
        self.0.pick("refused", "被拒绝")
    }

    pub(crate) fn uncommitted(self, count: i64) -> String {
        self.0.pick(format!("{count} uncommitted"), format!("{count} 条未提交"))
    }

    pub(crate) fn offsets_of(self, slave: &str) -> String {
        self.0.pick(format!("offsets of {slave}"), format!("{slave} 上的位点"))
    }

    pub(crate) fn to_repeat(self) -> &'static str {
        self.0.pick("repeats", "将重复")
    }

    pub(crate) fn file_offset(self, offset: i64) -> String {
        self.0.pick(format!("offset {offset} in its file"), format!("本地文件位点 {offset}"))
    }

    pub(crate) fn blocks_by_group(self) -> &'static str {
        self.0.pick("per message group", "按消息组阻塞")
    }

    pub(crate) fn only_acknowledged(self) -> &'static str {
        self.0.pick("ack only", "仅确认")
    }
}

/// Returns the name of a lifecycle state.
pub(crate) fn state_name(state: State, is_transactional: bool, locale: Locale) -> &'static str {
    let (stage, own) = (StageText(locale), LifecycleText(locale));
    match state {
        // No timer releases a half message.
        State::Scheduled if is_transactional => locale.pick("uncommitted", "等待提交"),
        State::Initialized => stage.initialised(),
        State::Scheduled => stage.scheduled(),
        State::Ready => stage.ready(),
        State::Blocked => stage.blocked(),
        State::InFlight => stage.in_flight(),
        State::WaitingForRetry => stage.waiting_for_retry(),
        State::Acknowledged => stage.acknowledged(),
        State::DeadLetter => stage.dead_letter(),
        State::Skipped => own.skipped(),
        State::Deleted => own.deleted(),
        _ => own.discarded(),
    }
}

/// Returns a duration as the lessons write it: in milliseconds if it is less than a second.
pub(crate) fn duration(ms: Ms) -> String {
    if ms < 1_000 {
        format!("{ms} ms")
    } else {
        span(ms)
    }
}

/// Returns RocketMQ's name for a topic type.
pub(crate) fn type_name(kind: TopicType) -> &'static str {
    match kind {
        TopicType::Normal => "NORMAL",
        TopicType::Fifo => "FIFO",
        TopicType::Delay => "DELAY",
        TopicType::Transaction => "TRANSACTION",
        TopicType::Mixed => "MIXED",
    }
}
