//! The words of the time chart.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::pop::Wake;

use crate::diagram::text::duration;
use crate::i18n::{catalogue, span};

catalogue! {
    ChartText;
    plain {
        title = "Time chart", "时间图";
        no_answer = "no answer", "无响应";
        awaits_slave = "the master stores it and awaits a slave", "主节点已存储，等待从节点";
        own_lease_ends = "finds its local lease expired", "发现本地租约已过期";
        periodic_renewal_times_out = "periodic renewal times out", "定时续期超时";
        renewal = "renewal", "定时续期";
        lock_succeeds = "lock request succeeds for", "锁请求成功：";
        unfinished = "unfinished", "未完成";
        in_pool = "thread pool", "线程池";
        no_ack = "no ack", "未确认";
        poll_ends = "until its time is up", "直到等待时间用完";
        failed = "failed", "失败";
        what_follows = "now · what follows →", "现在 · 之后 →";
        lost = "lost", "丢失";
        timed_out = "timed out", "超时";
        retry = "retry", "重试";
        status_check = "status check", "事务回查";
        ack_rejected = "ack rejected", "确认被拒绝";
        no_messages = "no messages", "没有消息";
        pause = "pause", "暂停";
        starts = "starts", "启动";
        shuts_down = "shuts down", "关闭";
        hangs = "hangs", "假死";
        crashes = "crashes", "崩溃";
        lock_refused = "lock refused", "加锁被拒";
        renewed = "renewed", "续期";
        granted = "holds", "持有";
        free = "free", "空闲";
        broker_down = "broker down", "Broker 停机";
        long_poll = "Long poll", "长轮询";
        held = "waits", "等待";
        awaits_reset = "reset pending", "等待重置";
        partitioned = "partitioned", "网络分区";
        down = "down", "停机";
        joins = "joins by heartbeat", "心跳加入";
        unregisters = "unregisters", "注销";
        is_removed = "removed from the group", "被移出消费组";
        rebalances = "rebalances", "重平衡";
        takes_queue = "takes", "接手";
        drops = "gives up", "放弃";
        cannot_unlock = "cannot yet unlock", "暂不能解锁";
        unlocks = "unlocks", "解锁";
        renewal_times_out = "lock request times out", "锁请求超时";
        renewal_fails = "lock request fails", "锁请求失败";
        pulls = "pulls from", "拉取";
        broker_filters = "by tag, the broker skips", "Broker 按标签跳过";
        client_filters = "the client receives and discards", "客户端收到并丢弃";
        commit_ignored = "commit ignored", "提交被忽略";
        commits = "commits", "提交位点";
        awaits_timer = "due, awaits the timer", "已到期，等待定时检查";
        copied_for_retry = "copied to the retry topic", "写入重试主题";
        until_ack = "until its ack", "直到被确认";
        changes = "Changes", "变更";
        subscribes = "registers its subscription", "注册订阅";
        not_committed = "SUCCESS, no commit", "SUCCESS，未提交";
        local_transaction = "local transaction", "本地事务";
        reads_route = "gets a new route", "获得新路由";
        timer = "Timer", "定时任务";
        tick = "runs", "执行";
        again = "again", "再次";
        flushes = "the broker forces a flush to disk", "Broker 强制刷盘";
        wakes_receives =
            "wakes receive calls on unblocked queues",
            "唤醒已解除阻塞的队列上的接收调用";
        valid = "valid", "有效";
        expired = "expired", "已过期";
        refreshes_route = "refreshes the route", "刷新路由";
        commit_fails = "commit fails", "提交失败";
        pull_fails = "pull fails", "拉取失败";
        stops_waiting = "stops waiting for the listener", "不再等待监听器";
        slave_confirms = "a slave has it: SEND_OK", "从节点已收到：SEND_OK";
        copied_from_master = "from the master", "来自主节点";
    }
    with {
        at_first_pull(answer: &str) = "First pull: {answer}", "首次拉取：{answer}";
        empty_pull(offset: u32) =
            "empty pull: local offset → {offset}",
            "空拉取：本地位点 → {offset}";
        released_at(time: &str) = "released at {time}", "{time} 时释放";
        acks(label: &str) = "ack {label}", "确认 {label}";
        result_discarded(label: &str) = "{label}'s result discarded", "{label} 的结果被丢弃";
        own_lease_of(name: &str) = "{name}'s local lease", "{name} 本地租约";
        queue_pause(queue: u16) = "q{queue} paused", "q{queue} 暂停";
        batch_fails_at(label: &str) = "its batch failed at {label}", "所在批次在 {label} 处失败";
        pull_rejected(offset: u32, corrected: u32) =
            "pull at {offset} rejected → {corrected}",
            "位点 {offset} 的拉取被拒 → {corrected}";
        requested(force: bool, change: &str) =
            "Requested with force={force}: {change}",
            "请求（force={force}）：{change}";
        renewed_at(time: &str) = "renewed at {time}", "{time} 时续期";
        first_pull(offset: u32) = "first pull from {offset} of", "首次拉取：位点 {offset}，";
        sends_back(label: &str) = "sends {label} back", "发回 {label}";
        route_has(queues: u16) = "queues in the route: {queues}", "路由中有 {queues} 个队列";
        takes_at(offset: u32) = "starts at offset {offset} of", "从位点 {offset} 接手";
        rejected(change: &str) = "Rejected: {change}", "被拒绝：{change}";
        committed_of(queue: u16) = "q{queue} commits", "q{queue} 提交位点";
        lock_of(queue: u16) = "q{queue} lock", "q{queue} 的锁";
        invisible_in(queue: u16) = "q{queue} invisible", "q{queue} 不可见";
        offset(offset: i64) = "offset {offset}", "位点 {offset}";
        reset_to(offset: u32) = "reset to {offset}", "重置为 {offset}";
        deleted_below(offset: u32) = "deleted below {offset}", "{offset} 之前已删除";
        delivery(attempt: u16) = "delivery {attempt}", "第 {attempt} 次投递";
        checks_level(level: u8) = "the broker checks level {level}", "Broker 检查级别 {level}";
        log_of(name: &str) = "{name} logs", "{name} 日志";
        queries_of(name: &str) = "{name} asks", "{name} 问 Broker";
        max_offset_answer(queue: u16, offset: i64) =
            "Max offset of q{queue}? Broker: {offset}",
            "q{queue} 最大位点？答：{offset}";
        members_answer(members: &str) = "Members? Broker: {members}", "成员：{members}";
        commits_to(slave: &str) = "commits to {slave}", "提交到 {slave}";
        fails_at(label: &str) = "fails at {label}", "在 {label} 处失败";
    }
}

impl ChartText {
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

    pub(super) fn every(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("every {time}"), format!("每 {time}"))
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

    pub(super) fn waits_to_lock(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("waits {time} before it locks"), format!("等待 {time} 再加锁"))
    }

    pub(super) fn takes(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("takes {time} to arrive"), format!("在途需 {time}"))
    }

    pub(super) fn offset_answer(self, queue: u16, offset: Option<i64>) -> String {
        let none = self.0.pick("none", "没有");
        let offset = offset.map_or(none.to_owned(), |offset| offset.to_string());
        self.0.pick(
            format!("Offset of q{queue}? Broker: {offset}"),
            format!("q{queue} 位点？答：{offset}"),
        )
    }

    pub(super) fn waits_up_to(self, ms: Ms) -> String {
        let time = duration(ms);
        self.0.pick(format!("waits up to {time}"), format!("最多等待 {time}"))
    }
}
