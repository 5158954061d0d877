//! The words of the time chart.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::pop::Wake;

use crate::diagram::text::duration;
use crate::i18n::{span, Locale};

#[derive(Clone, Copy)]
pub(super) struct ChartText(pub Locale);

impl ChartText {
    pub(super) fn at_first_pull(self, answer: &str) -> String {
        self.0.pick(format!("First pull: {answer}"), format!("首次拉取：{answer}"))
    }

    pub(super) fn empty_pull(self, offset: u32) -> String {
        self.0.pick(
            format!("empty pull: local offset → {offset}"),
            format!("空拉取：本地位点 → {offset}"),
        )
    }

    pub(super) fn released_at(self, time: &str) -> String {
        self.0.pick(format!("released at {time}"), format!("{time} 时释放"))
    }

    pub(super) fn acks(self, label: &str) -> String {
        self.0.pick(format!("ack {label}"), format!("确认 {label}"))
    }

    pub(super) fn result_discarded(self, label: &str) -> String {
        self.0.pick(format!("{label}'s result discarded"), format!("{label} 的结果被丢弃"))
    }

    pub(super) fn own_lease_of(self, name: &str) -> String {
        self.0.pick(format!("{name}'s local lease"), format!("{name} 本地租约"))
    }

    pub(super) fn no_answer(self) -> &'static str {
        self.0.pick("no answer", "无响应")
    }

    pub(super) fn awaits_slave(self) -> &'static str {
        self.0.pick("the master stores it and awaits a slave", "主节点已存储，等待从节点")
    }

    pub(super) fn own_lease_ends(self) -> &'static str {
        self.0.pick("finds its local lease expired", "发现本地租约已过期")
    }

    pub(super) fn periodic_renewal_times_out(self) -> &'static str {
        self.0.pick("periodic renewal times out", "定时续期超时")
    }

    pub(super) fn renewal(self) -> &'static str {
        self.0.pick("renewal", "定时续期")
    }

    pub(super) fn lock_succeeds(self) -> &'static str {
        self.0.pick("lock request succeeds for", "锁请求成功：")
    }

    pub(super) fn queue_pause(self, queue: u16) -> String {
        self.0.pick(format!("q{queue} paused"), format!("q{queue} 暂停"))
    }

    pub(super) fn unfinished(self) -> &'static str {
        self.0.pick("unfinished", "未完成")
    }

    pub(super) fn in_pool(self) -> &'static str {
        self.0.pick("thread pool", "线程池")
    }

    pub(super) fn no_ack(self) -> &'static str {
        self.0.pick("no ack", "未确认")
    }

    pub(super) fn batch_fails_at(self, label: &str) -> String {
        self.0.pick(format!("its batch failed at {label}"), format!("所在批次在 {label} 处失败"))
    }

    pub(super) fn pull_rejected(self, offset: u32, corrected: u32) -> String {
        self.0.pick(
            format!("pull at {offset} rejected → {corrected}"),
            format!("位点 {offset} 的拉取被拒 → {corrected}"),
        )
    }

    pub(super) fn requested(self, force: bool, change: &str) -> String {
        self.0.pick(
            format!("Requested with force={force}: {change}"),
            format!("请求（force={force}）：{change}"),
        )
    }

    pub(super) fn poll_ends(self) -> &'static str {
        self.0.pick("until its time is up", "直到等待时间用完")
    }

    pub(super) fn failed(self) -> &'static str {
        self.0.pick("failed", "失败")
    }

    pub(super) fn what_follows(self) -> &'static str {
        self.0.pick("now · what follows →", "现在 · 之后 →")
    }

    pub(super) fn lost(self) -> &'static str {
        self.0.pick("lost", "丢失")
    }

    pub(super) fn timed_out(self) -> &'static str {
        self.0.pick("timed out", "超时")
    }

    pub(super) fn retry(self) -> &'static str {
        self.0.pick("retry", "重试")
    }

    pub(super) fn status_check(self) -> &'static str {
        self.0.pick("status check", "事务回查")
    }

    pub(super) fn ack_rejected(self) -> &'static str {
        self.0.pick("ack rejected", "确认被拒绝")
    }

    pub(super) fn no_messages(self) -> &'static str {
        self.0.pick("no messages", "没有消息")
    }

    pub(super) fn pause(self) -> &'static str {
        self.0.pick("pause", "暂停")
    }

    pub(super) fn starts(self) -> &'static str {
        self.0.pick("starts", "启动")
    }

    pub(super) fn shuts_down(self) -> &'static str {
        self.0.pick("shuts down", "关闭")
    }

    pub(super) fn hangs(self) -> &'static str {
        self.0.pick("hangs", "挂起")
    }

    pub(super) fn crashes(self) -> &'static str {
        self.0.pick("crashes", "崩溃")
    }

    pub(super) fn lock_refused(self) -> &'static str {
        self.0.pick("lock refused", "加锁被拒")
    }

    pub(super) fn renewed(self) -> &'static str {
        self.0.pick("renewed", "续期")
    }

    pub(super) fn granted(self) -> &'static str {
        self.0.pick("holds", "持有")
    }

    pub(super) fn free(self) -> &'static str {
        self.0.pick("free", "空闲")
    }

    pub(super) fn broker_down(self) -> &'static str {
        self.0.pick("broker down", "Broker 停机")
    }

    pub(super) fn long_poll(self) -> &'static str {
        self.0.pick("Long poll", "长轮询")
    }

    pub(super) fn held(self) -> &'static str {
        self.0.pick("waits", "等待")
    }

    pub(super) fn awaits_reset(self) -> &'static str {
        self.0.pick("reset pending", "等待重置")
    }

    pub(super) fn partitioned(self) -> &'static str {
        self.0.pick("partitioned", "网络分区")
    }

    pub(super) fn down(self) -> &'static str {
        self.0.pick("down", "停机")
    }

    pub(super) fn renewed_at(self, time: &str) -> String {
        self.0.pick(format!("renewed at {time}"), format!("{time} 时续期"))
    }

    pub(super) fn joins(self) -> &'static str {
        self.0.pick("joins by heartbeat", "心跳加入")
    }

    pub(super) fn unregisters(self) -> &'static str {
        self.0.pick("unregisters", "注销")
    }

    pub(super) fn is_removed(self) -> &'static str {
        self.0.pick("removed from the group", "被移出消费组")
    }

    pub(super) fn rebalances(self) -> &'static str {
        self.0.pick("rebalances", "重平衡")
    }

    pub(super) fn takes_queue(self) -> &'static str {
        self.0.pick("takes", "接手")
    }

    pub(super) fn drops(self) -> &'static str {
        self.0.pick("gives up", "放弃")
    }

    pub(super) fn cannot_unlock(self) -> &'static str {
        self.0.pick("cannot yet unlock", "暂不能解锁")
    }

    pub(super) fn unlocks(self) -> &'static str {
        self.0.pick("unlocks", "解锁")
    }

    pub(super) fn renewal_times_out(self) -> &'static str {
        self.0.pick("lock request times out", "锁请求超时")
    }

    pub(super) fn first_pull(self, offset: u32) -> String {
        self.0.pick(format!("first pull from {offset} of"), format!("首次拉取：位点 {offset}，"))
    }

    pub(super) fn renewal_fails(self) -> &'static str {
        self.0.pick("lock request fails", "锁请求失败")
    }

    pub(super) fn pulls(self) -> &'static str {
        self.0.pick("pulls from", "拉取")
    }

    pub(super) fn broker_filters(self) -> &'static str {
        self.0.pick("by tag, the broker skips", "Broker 按标签跳过")
    }

    pub(super) fn client_filters(self) -> &'static str {
        self.0.pick("the client receives and discards", "客户端收到并丢弃")
    }

    pub(super) fn commit_ignored(self) -> &'static str {
        self.0.pick("commit ignored", "提交被忽略")
    }

    pub(super) fn commits(self) -> &'static str {
        self.0.pick("commits", "提交位点")
    }

    pub(super) fn awaits_timer(self) -> &'static str {
        self.0.pick("due, awaits the timer", "已到期，等待定时检查")
    }

    pub(super) fn copied_for_retry(self) -> &'static str {
        self.0.pick("copied to the retry topic", "写入重试主题")
    }

    pub(super) fn woken(self, why: Wake) -> Option<&'static str> {
        Some(match why {
            Wake::Arrival => self.0.pick("woken by a message", "被消息唤醒"),
            // The cause is whatever let the other receive call return.
            Wake::Chain => return None,
            Wake::Acked => self.0.pick("woken by an ack", "被确认唤醒"),
            Wake::LockFree => {
                self.0.pick("until a timer finds the queue free", "直到定时器发现队列解除阻塞")
            }
            Wake::Expiry => self.poll_ends(),
        })
    }

    pub(super) fn sends_back(self, label: &str) -> String {
        self.0.pick(format!("sends {label} back"), format!("发回 {label}"))
    }

    pub(super) fn route_has(self, queues: u16) -> String {
        self.0.pick(format!("queues in the route: {queues}"), format!("路由中有 {queues} 个队列"))
    }

    pub(super) fn until_ack(self) -> &'static str {
        self.0.pick("until its ack", "直到被确认")
    }

    pub(super) fn changes(self) -> &'static str {
        self.0.pick("Changes", "变更")
    }

    pub(super) fn subscribes(self) -> &'static str {
        self.0.pick("registers its subscription", "注册订阅")
    }

    pub(super) fn not_committed(self) -> &'static str {
        self.0.pick("SUCCESS, no commit", "SUCCESS，未提交")
    }

    pub(super) fn local_transaction(self) -> &'static str {
        self.0.pick("local transaction", "本地事务")
    }

    pub(super) fn reads_route(self) -> &'static str {
        self.0.pick("gets a new route", "获得新路由")
    }

    pub(super) fn takes_at(self, offset: u32) -> String {
        self.0.pick(format!("starts at offset {offset} of"), format!("从位点 {offset} 接手"))
    }

    pub(super) fn rejected(self, change: &str) -> String {
        self.0.pick(format!("Rejected: {change}"), format!("被拒绝：{change}"))
    }

    pub(super) fn committed_of(self, queue: u16) -> String {
        self.0.pick(format!("q{queue} commits"), format!("q{queue} 提交位点"))
    }

    pub(super) fn lock_of(self, queue: u16) -> String {
        self.0.pick(format!("q{queue} lock"), format!("q{queue} 的锁"))
    }

    pub(super) fn invisible_in(self, queue: u16) -> String {
        self.0.pick(format!("q{queue} invisible"), format!("q{queue} 不可见"))
    }

    pub(super) fn offset(self, offset: i64) -> String {
        self.0.pick(format!("offset {offset}"), format!("位点 {offset}"))
    }

    pub(super) fn reset_to(self, offset: u32) -> String {
        self.0.pick(format!("reset to {offset}"), format!("重置为 {offset}"))
    }

    pub(super) fn deleted_below(self, offset: u32) -> String {
        self.0.pick(format!("deleted below {offset}"), format!("{offset} 之前已删除"))
    }

    pub(super) fn delivery(self, attempt: u16) -> String {
        self.0.pick(format!("delivery {attempt}"), format!("第 {attempt} 次投递"))
    }

    pub(super) fn timer(self) -> &'static str {
        self.0.pick("Timer", "定时任务")
    }

    pub(super) fn tick(self) -> &'static str {
        self.0.pick("runs", "执行")
    }

    pub(super) fn again(self) -> &'static str {
        self.0.pick("again", "再次")
    }

    pub(super) fn flushes(self) -> &'static str {
        self.0.pick("the broker forces a flush to disk", "Broker 强制刷盘")
    }

    pub(super) fn wakes_receives(self) -> &'static str {
        self.0.pick("wakes receive calls on unblocked queues", "唤醒已解除阻塞的队列上的接收调用")
    }

    pub(super) fn valid(self) -> &'static str {
        self.0.pick("valid", "有效")
    }

    pub(super) fn expired(self) -> &'static str {
        self.0.pick("expired", "已过期")
    }

    pub(super) fn refreshes_route(self) -> &'static str {
        self.0.pick("refreshes the route", "刷新路由")
    }

    pub(super) fn commit_fails(self) -> &'static str {
        self.0.pick("commit fails", "提交失败")
    }

    pub(super) fn pull_fails(self) -> &'static str {
        self.0.pick("pull fails", "拉取失败")
    }

    pub(super) fn stops_waiting(self) -> &'static str {
        self.0.pick("stops waiting for the listener", "不再等待监听器")
    }

    pub(super) fn every(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("every {time}"), format!("每 {time}"))
    }

    pub(super) fn checks_level(self, level: u8) -> String {
        self.0.pick(format!("the broker checks level {level}"), format!("Broker 检查级别 {level}"))
    }

    pub(super) fn checks_half_messages(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(
            format!("the broker checks half messages older than {time}"),
            format!("Broker 回查超过 {time} 的半消息"),
        )
    }

    pub(super) fn renews_handles(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(
            format!("the proxy renews messages with at most {time} left"),
            format!("为剩余 ≤ {time} 的消息续期"),
        )
    }

    pub(super) fn valid_for(self, ms: Ms, from_ms: Ms) -> String {
        let time = duration(ms);
        let start = span(from_ms);
        self.0.pick(format!("{time} from {start}"), format!("自 {start} 起 {time}"))
    }

    pub(super) fn log_of(self, name: &str) -> String {
        self.0.pick(format!("{name} logs"), format!("{name} 日志"))
    }

    pub(super) fn queries_of(self, name: &str) -> String {
        self.0.pick(format!("{name} asks"), format!("{name} 问 Broker"))
    }

    pub(super) fn max_offset_answer(self, queue: u16, offset: i64) -> String {
        self.0.pick(
            format!("Max offset of q{queue}? Broker: {offset}"),
            format!("q{queue} 最大位点？答：{offset}"),
        )
    }

    pub(super) fn members_answer(self, members: &str) -> String {
        self.0.pick(format!("Members? Broker: {members}"), format!("成员：{members}"))
    }

    pub(super) fn commits_to(self, slave: &str) -> String {
        self.0.pick(format!("commits to {slave}"), format!("提交到 {slave}"))
    }

    pub(super) fn waits_to_lock(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("waits {time} before it locks"), format!("等待 {time} 再加锁"))
    }

    pub(super) fn takes(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("takes {time} to arrive"), format!("在途需 {time}"))
    }

    pub(super) fn fails_at(self, label: &str) -> String {
        self.0.pick(format!("fails at {label}"), format!("在 {label} 处失败"))
    }

    pub(super) fn offset_answer(self, queue: u16, offset: Option<i64>) -> String {
        let none = self.0.pick("none", "没有");
        let offset = offset.map_or(none.to_owned(), |offset| offset.to_string());
        self.0.pick(
            format!("Offset of q{queue}? Broker: {offset}"),
            format!("q{queue} 位点？答：{offset}"),
        )
    }

    pub(super) fn slave_confirms(self) -> &'static str {
        self.0.pick("a slave has it: SEND_OK", "从节点已收到：SEND_OK")
    }

    pub(super) fn copied_from_master(self) -> &'static str {
        self.0.pick("from the master", "来自主节点")
    }

    pub(super) fn waits_up_to(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("waits up to {time}"), format!("最多等待 {time}"))
    }
}
