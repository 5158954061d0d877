//! Texts of the inside of a node.

use crate::i18n::catalogue;

catalogue! {
    InsideText;
    plain {
        with_application = "Held by the application", "应用持有的消息";
        sync_threads = "each thread awaits its own response", "每个线程等待自己的响应";
        transactional = "transaction", "事务消息";
        delivery_timestamp = "delivery timestamp", "投递时间戳";
        look_inside = "Look inside", "查看内部";
        awaits_slave = "awaits a slave", "等待从节点";
        first_pull_pending =
            "The first pull will compute the offset again",
            "首次拉取时将重新计算位点";
        resent = "resent by the application", "由应用重发";
        details = "Details", "详情";
        lifecycle = "Lifecycle", "生命周期";
        minimum = "Minimum", "最小位点";
        maximum = "Maximum", "最大位点";
        would_repeat = "would repeat", "将重复消费";
        repeat_legend =
            "would repeat: started but not committed, so it runs again after a crash",
            "将重复消费：已开始处理但位点未提交，崩溃后会再次处理";
        nothing_committed = "No committed offset", "尚未提交位点";
        broker_lock = "Broker lock", "Broker 锁";
        order_block = "Order block", "顺序阻塞";
        cache = "Cache", "缓存";
        received = "Received", "已接收";
        local_lock = "Local lock", "本地锁";
        order = "Ordering", "顺序";
        listener = "Listener", "监听器";
        application = "Application", "应用程序";
        held = "held", "已持有";
        free = "free", "空闲";
        no_lock = "none", "无";
        by_message_group = "by group", "按消息组";
        by_receive = "one by one", "逐条处理";
        idle = "idle", "空闲";
        suspended = "suspended", "已暂停";
        sending_back = "sending back", "正在发回";
        needs_lock = "needs the lock", "等待加锁";
        consume_lock_held = "Consume lock held: a handover would wait", "持有消费锁：交接需要等待";
        handover_waits = "Handover waits for the consume lock", "交接正在等待消费锁";
        dropped = "Queue given up: results are discarded", "已放弃该队列：处理结果将被丢弃";
        memory_lost = "Its cache ended with the process", "缓存已随进程结束而消失";
        lease_expired = "The local lease has expired", "本地租约已过期";
        over_limit = "cache full: pull paused", "缓存已满，暂停拉取";
        span_too_wide = "offset span too wide: pull paused", "位点跨度过大，暂停拉取";
        pull_paused = "pull paused", "暂停拉取";
        pull_failed = "pull failed", "拉取失败";
        receiving = "receive pending", "接收请求等待中";
        thread_pool = "Thread pool", "线程池";
        on_broker = "On the broker", "在 Broker 上";
        commit_log = "Commit log", "提交日志";
        position_legend = "@ position", "@ 字节位置";
        delay_queues = "Delay queues", "延迟队列";
        delay_legend =
            "Queue = level - 1. The tag field holds the due time.",
            "队列 ID = 级别 - 1。标签字段存放到期时间。";
        real_queues = "Real queues", "目标队列";
        queues_legend = "Each entry points to its record.", "每个条目指向提交日志中的一条记录。";
        timer_wheel = "Timer wheel", "时间轮";
        half_messages = "Half messages", "半消息";
        half = "half message", "半消息";
        undecided = "undecided", "尚未决定";
        none_waiting = "none waiting", "没有等待的消息";
        timer_stopped = "timer stopped", "定时任务已停止";
        released = "released", "已投递";
        level_cleared = "level cleared", "级别已清除";
        second_record = "new record", "新记录";
        batch = "The batch", "整批消息";
        decision = "op record", "操作记录";
        flushed = "on disk", "已刷盘";
        not_flushed = "not on disk", "尚未刷盘";
        timed_out = "timed out", "已超时";
        no_local_offset = "No local offset yet", "尚无本地位点";
        cannot_renew = "cannot renew", "无法续期";
        renewal_due = "must renew", "需要续期";
        not_renewed = "no renewal", "不再续期";
        no_tag = "no tag", "无标签";
        group = "Group", "消费组";
        queue = "Queue", "队列";
        blocked_by = "Blocked by", "阻塞于";
        rejected_by_proxy = "proxy rejected", "被 Proxy 拒绝";
        never_sent = "never sent", "未发出";
        consistent_hash = "consistent hash", "一致性哈希";
        proxy_choice = "the proxy selects", "由 Proxy 选择";
        selector = "queue selector", "队列选择器";
        no_message_group = "no message group", "无消息组";
        lock = "Lock", "锁";
        committed_column = "Committed", "已提交位点";
        filter = "Filter", "过滤条件";
        indexed_with_due = "Due time indexed", "连同到期时间写入索引";
        sends = "Latest sends", "最近的发送";
        no_sends = "Nothing sent yet", "尚未发送消息";
        queue_list = "List of queues", "队列列表";
        no_route = "Read at the first send", "首次发送时获取";
        no_queues = "No writable queue", "没有可写队列";
        proxy_selects = "The proxy makes the final choice", "最终由 Proxy 决定队列";
        round_robin = "round robin", "轮询";
        awaiting = "awaits response", "等待响应";
        send_failed = "failed", "失败";
        answered = "answered", "已响应";
        sync_send = "waits for each response", "每次请求都等待响应";
        async_send = "does not wait for responses", "不等待响应";
        newest_file = "newest file", "最新的文件";
        older_file = "older file", "较早的文件";
        unanswered = "no response yet", "尚无响应";
        status_check = "status check", "事务回查";
        master_unreachable = "master unreachable", "连不上主节点";
        commit_ignored =
            "The broker ignores commits until the next pull",
            "下次拉取之前，Broker 忽略位点提交";
    }
    with {
        first_pulled_at(offset: u32) =
            "Its first pull started at offset {offset}",
            "首次拉取从位点 {offset} 开始";
        received_with(label: &str) = "in {label}'s batch", "排在 {label} 的批次中";
        running(count: usize) = "{count} running", "{count} 条处理中";
        in_transit(time: &str) = "transit: {time}", "在途需 {time}";
        delayed_by(time: &str) = "delay {time}", "延迟 {time}";
        with_delay_level(level: u8) = "delay level {level}", "延迟级别 {level}";
        type_conflict(actual: &str, expected: &str, topic: &str) =
            "{actual} ≠ {expected} ({topic})",
            "{actual} ≠ {expected}（{topic}）";
        by_proxy(rule: &str) = "proxy: {rule}", "Proxy：{rule}";
        message_group(name: &str) = "message group {name}", "消息组 {name}";
        inside(name: &str) = "Inside {name}", "{name} 的内部";
        cache_of(queue: &str) = "Cache of {queue}", "{queue} 的缓存";
        not_assigned(queue: &str, name: &str) =
            "{name} does not have {queue}",
            "{name} 未持有 {queue}";
        pull_position(offset: i64) = "Pull position {offset}", "拉取位点 {offset}";
        pull(offset: i64) = "Pull {offset}", "拉取 {offset}";
        committed(offset: i64) = "Committed {offset}", "已提交 {offset}";
        local_offset(offset: i64) = "Local offset {offset}", "本地位点 {offset}";
        cached(count: usize) = "{count} cached", "缓存 {count} 条";
        unacknowledged(count: usize) = "{count} unacknowledged", "{count} 条未确认";
        calls(count: usize) = "{count} at once", "{count} 个并行";
        returned(label: &str, result: &str) = "{label} returned {result}", "{label} 返回 {result}";
        earlier(result: &str) = "Earlier: {result}", "此前：{result}";
        threw(label: &str) = "{label} threw an exception", "{label} 抛出异常";
        acknowledged(label: &str) = "{label} was acknowledged", "{label} 已确认";
        busy(busy: u16, threads: u16) =
            "{busy} of {threads} busy",
            "{threads} 个线程中 {busy} 个忙碌";
        tasks_waiting(count: usize) = "{count} waiting", "{count} 个任务排队";
        level(level: u8) = "level {level}", "级别 {level}";
        level_with_delay(level: u8, delay: &str) =
            "Level {level}: {delay}",
            "级别 {level}：{delay}";
        delay_queue(id: u16) = "delay q{id}", "延迟 q{id}";
        due(time: &str) = "due {time}", "{time} 到期";
        tag(name: &str) = "tag {name}", "标签 {name}";
        retry(count: u16) = "retry {count}", "第 {count} 次重试";
        stored_at(time: &str) = "Stored at {time}", "{time} 追加写入";
        written_again(time: &str) = "Written again at {time}", "{time} 再次写入";
        indexed_in(queue: &str) = "Indexed in {queue}", "在 {queue} 中建立索引";
        thread(number: usize) = "Thread {number}", "线程 {number}";
        hash(hash: i32) = "hash {hash}", "哈希值 {hash}";
        attempt(number: u32) = "attempt {number}", "第 {number} 次尝试";
        route_outdated(count: usize) =
            "Outdated: the name server lists {count}",
            "已过时：NameServer 上有 {count} 个";
        more_rows(count: usize) = "{count} more", "还有 {count} 项";
        started_at(offset: u32) = "Took the queue at offset {offset}", "从位点 {offset} 接手队列";
        offset_corrected(offset: u32, corrected: u32) =
            "The broker corrected offset {offset} to {corrected}",
            "Broker 把位点 {offset} 纠正为 {corrected}";
        filtered_by_broker(count: u16) =
            "The broker's tag filter skipped {count}",
            "Broker 按 Tag 过滤掉 {count} 条";
        filtered_by_client(count: u16) =
            "Its own tag filter discarded {count}",
            "客户端按 Tag 丢弃 {count} 条";
        renewed(label: &str, times: u16) =
            "The proxy renewed {label} ×{times}",
            "Proxy 已为 {label} 续期 {times} 次";
        ack_rejected(label: &str, code: u32) =
            "Ack of {label} rejected: {code}",
            "{label} 的确认被拒绝：{code}";
        offset_lost(offset: i64) =
            "Its cache and its local offset {offset} are lost",
            "缓存和本地位点 {offset} 都已丢失";
        copied_for_check(time: &str) =
            "Copied for the status check at {time}",
            "{time} 因事务回查而复制";
        resumes_at(offset: u32) = "resumes at offset {offset}", "将从位点 {offset} 继续";
    }
    around {
        commit_with_pull = ["commits with a pull, or in ", ""], ["随拉取提交，或 ", " 后"];
        commit_in = ["periodic commit in ", ""], ["", " 后定时提交"];
        save_in = ["saved to a file in ", ""], ["", " 后写入文件"];
        renews_in = ["renews in ", ""], ["", " 后续期"];
        own_lease = ["The local lease ends in ", ""], ["本地租约 ", " 后到期"];
        retry_in = ["retry in ", ""], ["", " 后重试"];
        invisible_for = ["invisible for ", ""], ["不可见，剩余 ", ""];
        message_invisible_for = ["message invisible for ", ""], ["消息不可见，剩余 ", ""];
        next_due_in = ["next due in ", ""], ["下一条 ", " 后到期"];
        refresh_in = ["refresh in ", ""], ["", " 后刷新"];
        reset_applies_in =
            ["Paused: the offset reset applies in ", ""],
            ["已暂停，", " 后应用位点重置"];
        relock_in =
            ["The local lease has expired; next try in ", ""],
            ["本地租约已过期，", " 后再试"];
        resumes_in = ["Has the lock again; resumes in ", ""], ["已重新加锁，", " 后继续"];
        handover_retry_in =
            ["The consume lock blocks the handover; rebalance in ", ""],
            ["消费锁阻止了移交，", " 后再次重平衡"];
        transaction_ends_in = ["local transaction ends in ", ""], ["本地事务 ", " 后结束"];
    }
}
