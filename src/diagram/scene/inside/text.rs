//! Texts of the inside of a node.

use crate::i18n::Locale;

#[derive(Clone, Copy)]
pub(crate) struct InsideText(pub Locale);

impl InsideText {
    pub(crate) fn first_pulled_at(self, offset: u32) -> String {
        self.0.pick(
            format!("Its first pull started at offset {offset}"),
            format!("首次拉取从位点 {offset} 开始"),
        )
    }

    pub(crate) fn received_with(self, label: &str) -> String {
        self.0.pick(format!("in {label}'s batch"), format!("排在 {label} 的批次中"))
    }

    pub(crate) fn running(self, count: usize) -> String {
        self.0.pick(format!("{count} running"), format!("{count} 条处理中"))
    }

    pub(crate) fn with_application(self) -> &'static str {
        self.0.pick("Held by the application", "应用持有的消息")
    }

    pub(crate) fn sync_threads(self) -> &'static str {
        self.0.pick("each thread awaits its own response", "每个线程等待自己的响应")
    }

    pub(crate) fn transactional(self) -> &'static str {
        self.0.pick("transaction", "事务消息")
    }

    pub(crate) fn delivery_timestamp(self) -> &'static str {
        self.0.pick("delivery timestamp", "投递时间戳")
    }

    pub(crate) fn commit_with_pull(self) -> [&'static str; 2] {
        self.0.pick(["commits with a pull, or in ", ""], ["随拉取提交，或 ", " 后"])
    }

    pub(crate) fn look_inside(self) -> &'static str {
        self.0.pick("Look inside", "查看内部")
    }

    pub(crate) fn awaits_slave(self) -> &'static str {
        self.0.pick("awaits a slave", "等待从节点")
    }

    pub(crate) fn in_transit(self, time: &str) -> String {
        self.0.pick(format!("transit: {time}"), format!("在途需 {time}"))
    }

    pub(crate) fn delayed_by(self, time: &str) -> String {
        self.0.pick(format!("delay {time}"), format!("延迟 {time}"))
    }

    pub(crate) fn with_delay_level(self, level: u8) -> String {
        self.0.pick(format!("delay level {level}"), format!("延迟级别 {level}"))
    }

    pub(crate) fn type_conflict(self, actual: &str, expected: &str, topic: &str) -> String {
        self.0.pick(
            format!("{actual} ≠ {expected} ({topic})"),
            format!("{actual} ≠ {expected}（{topic}）"),
        )
    }

    pub(crate) fn first_pull_pending(self) -> &'static str {
        self.0.pick("The first pull will compute the offset again", "首次拉取时将重新计算位点")
    }

    pub(crate) fn resent(self) -> &'static str {
        self.0.pick("resent by the application", "由应用重发")
    }

    pub(crate) fn details(self) -> &'static str {
        self.0.pick("Details", "详情")
    }

    pub(crate) fn lifecycle(self) -> &'static str {
        self.0.pick("Lifecycle", "生命周期")
    }

    pub(crate) fn minimum(self) -> &'static str {
        self.0.pick("Minimum", "最小位点")
    }

    pub(crate) fn maximum(self) -> &'static str {
        self.0.pick("Maximum", "最大位点")
    }

    pub(crate) fn would_repeat(self) -> &'static str {
        self.0.pick("would repeat", "将重复消费")
    }

    pub(crate) fn repeat_legend(self) -> &'static str {
        self.0.pick(
            "would repeat: started but not committed, so it runs again after a crash",
            "将重复消费：已开始处理但位点未提交，崩溃后会再次处理",
        )
    }

    pub(crate) fn nothing_committed(self) -> &'static str {
        self.0.pick("No committed offset", "尚未提交位点")
    }

    pub(crate) fn broker_lock(self) -> &'static str {
        self.0.pick("Broker lock", "Broker 锁")
    }

    pub(crate) fn order_block(self) -> &'static str {
        self.0.pick("Order block", "顺序阻塞")
    }

    pub(crate) fn cache(self) -> &'static str {
        self.0.pick("Cache", "缓存")
    }

    pub(crate) fn received(self) -> &'static str {
        self.0.pick("Received", "已接收")
    }

    pub(crate) fn local_lock(self) -> &'static str {
        self.0.pick("Local lock", "本地锁")
    }

    pub(crate) fn order(self) -> &'static str {
        self.0.pick("Ordering", "顺序")
    }

    pub(crate) fn listener(self) -> &'static str {
        self.0.pick("Listener", "监听器")
    }

    pub(crate) fn application(self) -> &'static str {
        self.0.pick("Application", "应用程序")
    }

    pub(crate) fn held(self) -> &'static str {
        self.0.pick("held", "已持有")
    }

    pub(crate) fn free(self) -> &'static str {
        self.0.pick("free", "空闲")
    }

    pub(crate) fn no_lock(self) -> &'static str {
        self.0.pick("none", "无")
    }

    pub(crate) fn by_message_group(self) -> &'static str {
        self.0.pick("by group", "按消息组")
    }

    pub(crate) fn by_receive(self) -> &'static str {
        self.0.pick("one by one", "逐条处理")
    }

    pub(crate) fn idle(self) -> &'static str {
        self.0.pick("idle", "空闲")
    }

    pub(crate) fn frozen(self) -> &'static str {
        self.0.pick("frozen", "已卡住")
    }

    pub(crate) fn suspended(self) -> &'static str {
        self.0.pick("suspended", "已挂起")
    }

    pub(crate) fn sending_back(self) -> &'static str {
        self.0.pick("sending back", "正在发回")
    }

    pub(crate) fn needs_lock(self) -> &'static str {
        self.0.pick("needs the lock", "等待加锁")
    }

    pub(crate) fn consume_lock_held(self) -> &'static str {
        self.0.pick("Consume lock held: a handover would wait", "持有消费锁：交接需要等待")
    }

    pub(crate) fn handover_waits(self) -> &'static str {
        self.0.pick("Handover waits for the consume lock", "交接正在等待消费锁")
    }

    pub(crate) fn dropped(self) -> &'static str {
        self.0.pick("Queue given up: results are discarded", "已放弃该队列：处理结果将被丢弃")
    }

    pub(crate) fn memory_lost(self) -> &'static str {
        self.0.pick("Its cache ended with the process", "缓存已随进程结束而消失")
    }

    pub(crate) fn lease_expired(self) -> &'static str {
        self.0.pick("The local lease has expired", "本地租约已过期")
    }

    pub(crate) fn over_limit(self) -> &'static str {
        self.0.pick("cache full: pull paused", "缓存已满，暂停拉取")
    }

    pub(crate) fn span_too_wide(self) -> &'static str {
        self.0.pick("offset span too wide: pull paused", "位点跨度过大，暂停拉取")
    }

    pub(crate) fn pull_paused(self) -> &'static str {
        self.0.pick("pull paused", "暂停拉取")
    }

    pub(crate) fn pull_failed(self) -> &'static str {
        self.0.pick("pull failed", "拉取失败")
    }

    pub(crate) fn receiving(self) -> &'static str {
        self.0.pick("receive pending", "接收请求等待中")
    }

    pub(crate) fn thread_pool(self) -> &'static str {
        self.0.pick("Thread pool", "线程池")
    }

    pub(crate) fn on_broker(self) -> &'static str {
        self.0.pick("On the broker", "在 Broker 上")
    }

    pub(crate) fn commit_log(self) -> &'static str {
        self.0.pick("Commit log", "提交日志")
    }

    pub(crate) fn position_legend(self) -> &'static str {
        self.0.pick("@ position", "@ 字节位置")
    }

    pub(crate) fn delay_queues(self) -> &'static str {
        self.0.pick("Delay queues", "延迟队列")
    }

    pub(crate) fn delay_legend(self) -> &'static str {
        self.0.pick(
            "Queue = level - 1. The tag field holds the due time.",
            "队列 ID = 级别 - 1。标签字段存放到期时间。",
        )
    }

    pub(crate) fn real_queues(self) -> &'static str {
        self.0.pick("Real queues", "实际队列")
    }

    pub(crate) fn queues_legend(self) -> &'static str {
        self.0.pick("Each entry points to its record.", "每个条目指向提交日志中的一条记录。")
    }

    pub(crate) fn timer_wheel(self) -> &'static str {
        self.0.pick("Timer wheel", "时间轮")
    }

    pub(crate) fn half_messages(self) -> &'static str {
        self.0.pick("Half messages", "半消息")
    }

    pub(crate) fn half(self) -> &'static str {
        self.0.pick("half message", "半消息")
    }

    pub(crate) fn undecided(self) -> &'static str {
        self.0.pick("undecided", "尚未决定")
    }

    pub(crate) fn none_waiting(self) -> &'static str {
        self.0.pick("none waiting", "没有等待的消息")
    }

    pub(crate) fn timer_stopped(self) -> &'static str {
        self.0.pick("timer stopped", "定时任务已停止")
    }

    pub(crate) fn released(self) -> &'static str {
        self.0.pick("released", "已投递")
    }

    pub(crate) fn level_cleared(self) -> &'static str {
        self.0.pick("level cleared", "级别已清除")
    }

    pub(crate) fn second_record(self) -> &'static str {
        self.0.pick("new record", "新记录")
    }

    pub(crate) fn batch(self) -> &'static str {
        self.0.pick("The batch", "整批消息")
    }

    pub(crate) fn decision(self) -> &'static str {
        self.0.pick("op record", "操作记录")
    }

    pub(crate) fn flushed(self) -> &'static str {
        self.0.pick("on disk", "已刷盘")
    }

    pub(crate) fn not_flushed(self) -> &'static str {
        self.0.pick("not on disk", "尚未刷盘")
    }

    pub(crate) fn timed_out(self) -> &'static str {
        self.0.pick("timed out", "已超时")
    }

    pub(crate) fn no_local_offset(self) -> &'static str {
        self.0.pick("No local offset yet", "尚无本地位点")
    }

    pub(crate) fn cannot_renew(self) -> &'static str {
        self.0.pick("cannot renew", "无法续期")
    }

    pub(crate) fn renewal_due(self) -> &'static str {
        self.0.pick("must renew", "需要续期")
    }

    pub(crate) fn not_renewed(self) -> &'static str {
        self.0.pick("no renewal", "不再续期")
    }

    pub(crate) fn no_tag(self) -> &'static str {
        self.0.pick("no tag", "无标签")
    }

    pub(crate) fn group(self) -> &'static str {
        self.0.pick("Group", "消费组")
    }

    pub(crate) fn queue(self) -> &'static str {
        self.0.pick("Queue", "队列")
    }

    pub(crate) fn blocked_by(self) -> &'static str {
        self.0.pick("Blocked by", "阻塞于")
    }

    pub(crate) fn rejected_by_proxy(self) -> &'static str {
        self.0.pick("proxy rejected", "被 Proxy 拒绝")
    }

    pub(crate) fn never_sent(self) -> &'static str {
        self.0.pick("never sent", "未发出")
    }

    pub(crate) fn consistent_hash(self) -> &'static str {
        self.0.pick("consistent hash", "一致性哈希")
    }

    pub(crate) fn by_proxy(self, rule: &str) -> String {
        self.0.pick(format!("proxy: {rule}"), format!("Proxy：{rule}"))
    }

    pub(crate) fn proxy_choice(self) -> &'static str {
        self.0.pick("the proxy selects", "由 Proxy 选择")
    }

    pub(crate) fn selector(self) -> &'static str {
        self.0.pick("queue selector", "队列选择器")
    }

    pub(crate) fn message_group(self, name: &str) -> String {
        self.0.pick(format!("message group {name}"), format!("消息组 {name}"))
    }

    pub(crate) fn no_message_group(self) -> &'static str {
        self.0.pick("no message group", "无消息组")
    }

    pub(crate) fn lock(self) -> &'static str {
        self.0.pick("Lock", "锁")
    }

    pub(crate) fn committed_column(self) -> &'static str {
        self.0.pick("Committed", "已提交位点")
    }

    pub(crate) fn filter(self) -> &'static str {
        self.0.pick("Filter", "过滤条件")
    }

    pub(crate) fn indexed_with_due(self) -> &'static str {
        self.0.pick("Due time indexed", "连同到期时间写入索引")
    }

    pub(crate) fn sends(self) -> &'static str {
        self.0.pick("Latest sends", "最近的发送")
    }

    pub(crate) fn no_sends(self) -> &'static str {
        self.0.pick("Nothing sent yet", "尚未发送消息")
    }

    pub(crate) fn queue_list(self) -> &'static str {
        self.0.pick("List of queues", "队列列表")
    }

    pub(crate) fn no_route(self) -> &'static str {
        self.0.pick("Read at the first send", "首次发送时获取")
    }

    pub(crate) fn no_queues(self) -> &'static str {
        self.0.pick("No writable queue", "没有可写队列")
    }

    pub(crate) fn proxy_selects(self) -> &'static str {
        self.0.pick("The proxy makes the final choice", "最终由 Proxy 决定队列")
    }

    pub(crate) fn round_robin(self) -> &'static str {
        self.0.pick("round robin", "轮询")
    }

    pub(crate) fn awaiting(self) -> &'static str {
        self.0.pick("awaits response", "等待响应")
    }

    pub(crate) fn send_failed(self) -> &'static str {
        self.0.pick("failed", "失败")
    }

    pub(crate) fn answered(self) -> &'static str {
        self.0.pick("answered", "已响应")
    }

    pub(crate) fn sync_send(self) -> &'static str {
        self.0.pick("waits for each response", "每次请求都等待响应")
    }

    pub(crate) fn async_send(self) -> &'static str {
        self.0.pick("does not wait for responses", "不等待响应")
    }

    pub(crate) fn inside(self, name: &str) -> String {
        self.0.pick(format!("Inside {name}"), format!("{name} 的内部"))
    }

    pub(crate) fn cache_of(self, queue: &str) -> String {
        self.0.pick(format!("Cache of {queue}"), format!("{queue} 的缓存"))
    }

    pub(crate) fn not_assigned(self, queue: &str, name: &str) -> String {
        self.0.pick(format!("{name} does not have {queue}"), format!("{name} 未持有 {queue}"))
    }

    pub(crate) fn pull_position(self, offset: i64) -> String {
        self.0.pick(format!("Pull position {offset}"), format!("拉取位点 {offset}"))
    }

    pub(crate) fn pull(self, offset: i64) -> String {
        self.0.pick(format!("Pull {offset}"), format!("拉取 {offset}"))
    }

    pub(crate) fn committed(self, offset: i64) -> String {
        self.0.pick(format!("Committed {offset}"), format!("已提交 {offset}"))
    }

    pub(crate) fn local_offset(self, offset: i64) -> String {
        self.0.pick(format!("Local offset {offset}"), format!("本地位点 {offset}"))
    }

    pub(crate) fn cached(self, count: usize) -> String {
        self.0.pick(format!("{count} cached"), format!("缓存 {count} 条"))
    }

    pub(crate) fn unacknowledged(self, count: usize) -> String {
        self.0.pick(format!("{count} unacknowledged"), format!("{count} 条未确认"))
    }

    pub(crate) fn calls(self, count: usize) -> String {
        self.0.pick(format!("{count} at once"), format!("{count} 个并行"))
    }

    pub(crate) fn returned(self, label: &str, result: &str) -> String {
        self.0.pick(format!("{label} returned {result}"), format!("{label} 返回 {result}"))
    }

    pub(crate) fn earlier(self, result: &str) -> String {
        self.0.pick(format!("Earlier: {result}"), format!("此前：{result}"))
    }

    pub(crate) fn threw(self, label: &str) -> String {
        self.0.pick(format!("{label} threw an exception"), format!("{label} 抛出异常"))
    }

    pub(crate) fn acknowledged(self, label: &str) -> String {
        self.0.pick(format!("{label} was acknowledged"), format!("{label} 已确认"))
    }

    pub(crate) fn busy(self, busy: u16, threads: u16) -> String {
        self.0
            .pick(format!("{busy} of {threads} busy"), format!("{threads} 个线程中 {busy} 个忙碌"))
    }

    pub(crate) fn tasks_waiting(self, count: usize) -> String {
        self.0.pick(format!("{count} waiting"), format!("{count} 个任务排队"))
    }

    pub(crate) fn level(self, level: u8) -> String {
        self.0.pick(format!("level {level}"), format!("级别 {level}"))
    }

    pub(crate) fn level_with_delay(self, level: u8, delay: &str) -> String {
        self.0.pick(format!("Level {level}: {delay}"), format!("级别 {level}：{delay}"))
    }

    pub(crate) fn delay_queue(self, id: u16) -> String {
        self.0.pick(format!("delay q{id}"), format!("延迟 q{id}"))
    }

    pub(crate) fn due(self, time: &str) -> String {
        self.0.pick(format!("due {time}"), format!("{time} 到期"))
    }

    pub(crate) fn tag(self, name: &str) -> String {
        self.0.pick(format!("tag {name}"), format!("标签 {name}"))
    }

    pub(crate) fn retry(self, count: u16) -> String {
        self.0.pick(format!("retry {count}"), format!("第 {count} 次重试"))
    }

    pub(crate) fn stored_at(self, time: &str) -> String {
        self.0.pick(format!("Stored at {time}"), format!("{time} 追加写入"))
    }

    pub(crate) fn written_again(self, time: &str) -> String {
        self.0.pick(format!("Written again at {time}"), format!("{time} 再次写入"))
    }

    pub(crate) fn indexed_in(self, queue: &str) -> String {
        self.0.pick(format!("Indexed in {queue}"), format!("在 {queue} 中建立索引"))
    }

    pub(crate) fn thread(self, number: usize) -> String {
        self.0.pick(format!("Thread {number}"), format!("线程 {number}"))
    }

    pub(crate) fn hash(self, hash: i32) -> String {
        self.0.pick(format!("hash {hash}"), format!("哈希值 {hash}"))
    }

    pub(crate) fn attempt(self, number: u32) -> String {
        self.0.pick(format!("attempt {number}"), format!("第 {number} 次尝试"))
    }

    pub(crate) fn route_outdated(self, count: usize) -> String {
        self.0.pick(
            format!("Outdated: the name server lists {count}"),
            format!("已过时：NameServer 上有 {count} 个"),
        )
    }

    pub(crate) fn more_rows(self, count: usize) -> String {
        self.0.pick(format!("{count} more"), format!("还有 {count} 项"))
    }
}

/// The texts before and after a countdown.
impl InsideText {
    pub(crate) fn commit_in(self) -> [&'static str; 2] {
        self.0.pick(["periodic commit in ", ""], ["", " 后定时提交"])
    }

    pub(crate) fn save_in(self) -> [&'static str; 2] {
        self.0.pick(["saved to a file in ", ""], ["", " 后写入文件"])
    }

    pub(crate) fn renews_in(self) -> [&'static str; 2] {
        self.0.pick(["renews in ", ""], ["", " 后续期"])
    }

    pub(crate) fn own_lease(self) -> [&'static str; 2] {
        self.0.pick(["The local lease ends in ", ""], ["本地租约 ", " 后到期"])
    }

    pub(crate) fn retry_in(self) -> [&'static str; 2] {
        self.0.pick(["retry in ", ""], ["", " 后重试"])
    }

    pub(crate) fn invisible_for(self) -> [&'static str; 2] {
        self.0.pick(["invisible for ", ""], ["不可见，剩余 ", ""])
    }

    pub(crate) fn message_invisible_for(self) -> [&'static str; 2] {
        self.0.pick(["message invisible for ", ""], ["消息不可见，剩余 ", ""])
    }

    pub(crate) fn next_due_in(self) -> [&'static str; 2] {
        self.0.pick(["next due in ", ""], ["下一条 ", " 后到期"])
    }

    pub(crate) fn refresh_in(self) -> [&'static str; 2] {
        self.0.pick(["refresh in ", ""], ["", " 后刷新"])
    }

    pub(crate) fn started_at(self, offset: u32) -> String {
        self.0
            .pick(format!("Took the queue at offset {offset}"), format!("从位点 {offset} 接手队列"))
    }

    pub(crate) fn offset_corrected(self, offset: u32, corrected: u32) -> String {
        self.0.pick(
            format!("The broker corrected offset {offset} to {corrected}"),
            format!("Broker 把位点 {offset} 纠正为 {corrected}"),
        )
    }

    pub(crate) fn filtered_by_broker(self, count: u16) -> String {
        self.0.pick(
            format!("The broker's tag filter skipped {count}"),
            format!("Broker 按 Tag 过滤掉 {count} 条"),
        )
    }

    pub(crate) fn filtered_by_client(self, count: u16) -> String {
        self.0.pick(
            format!("Its own tag filter discarded {count}"),
            format!("客户端按 Tag 丢弃 {count} 条"),
        )
    }

    pub(crate) fn renewed(self, label: &str, times: u16) -> String {
        self.0.pick(
            format!("The proxy renewed {label} ×{times}"),
            format!("Proxy 已为 {label} 续期 {times} 次"),
        )
    }

    pub(crate) fn ack_rejected(self, label: &str, code: u32) -> String {
        self.0.pick(
            format!("Ack of {label} rejected: {code}"),
            format!("{label} 的确认被拒绝：{code}"),
        )
    }

    pub(crate) fn newest_file(self) -> &'static str {
        self.0.pick("newest file", "最新的文件")
    }

    pub(crate) fn older_file(self) -> &'static str {
        self.0.pick("older file", "较早的文件")
    }

    pub(crate) fn reset_applies_in(self) -> [&'static str; 2] {
        self.0.pick(["Paused: the offset reset applies in ", ""], ["已暂停，", " 后应用位点重置"])
    }

    pub(crate) fn relock_in(self) -> [&'static str; 2] {
        self.0.pick(
            ["The local lease has expired; next try in ", ""],
            ["本地租约已过期，", " 后再试"],
        )
    }

    pub(crate) fn resumes_in(self) -> [&'static str; 2] {
        self.0.pick(["Has the lock again; resumes in ", ""], ["已重新加锁，", " 后继续"])
    }

    pub(crate) fn handover_retry_in(self) -> [&'static str; 2] {
        self.0.pick(
            ["The consume lock blocks the handover; rebalance in ", ""],
            ["消费锁阻止了移交，", " 后再次重平衡"],
        )
    }

    pub(crate) fn peak(self, count: usize) -> String {
        self.0.pick(format!("Peak of this run: {count}"), format!("本次运行的峰值：{count}"))
    }

    pub(crate) fn offset_lost(self, offset: i64) -> String {
        self.0.pick(
            format!("Its cache and its local offset {offset} are lost"),
            format!("缓存和本地位点 {offset} 都已丢失"),
        )
    }

    pub(crate) fn unanswered(self) -> &'static str {
        self.0.pick("no response yet", "尚无响应")
    }

    pub(crate) fn copied_for_check(self, time: &str) -> String {
        self.0.pick(
            format!("Copied for the status check at {time}"),
            format!("{time} 因事务回查而复制"),
        )
    }

    pub(crate) fn status_check(self) -> &'static str {
        self.0.pick("status check", "事务回查")
    }

    pub(crate) fn master_unreachable(self) -> &'static str {
        self.0.pick("master unreachable", "连不上主节点")
    }

    pub(crate) fn resumes_at(self, offset: u32) -> String {
        self.0.pick(format!("resumes at offset {offset}"), format!("将从位点 {offset} 继续"))
    }

    pub(crate) fn commit_ignored(self) -> &'static str {
        self.0.pick(
            "The broker ignores commits until the next pull",
            "下次拉取之前，Broker 忽略位点提交",
        )
    }

    pub(crate) fn transaction_ends_in(self) -> [&'static str; 2] {
        self.0.pick(["local transaction ends in ", ""], ["本地事务 ", " 后结束"])
    }
}
