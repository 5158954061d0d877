//! Texts of the focus view.

crate::catalogue! {
    /// Texts of the focus view's diagram.
    SceneText;
    plain {
        picture = "Diagram of producers, queues, consumers and processed messages. A list with the same information follows.", "拓扑图，包含生产者、队列、消费者和处理结果。下方列表提供相同的信息。";
        producer = "Producer", "生产者";
        queue = "Queue", "队列";
        queues = "Queues", "队列";
        consumer = "Consumer", "消费者";
        empty = "empty", "空";
        up_to_date = "up to date", "无堆积";
        slot_deleted = "deleted", "已删除";
        not_in_route = "not in the route", "不在路由中";
        queued = "waiting", "等待中";
        no_queue = "no queue", "未分配队列";
        restarted = "restarted", "重启后";
        unordered = "unordered", "无序";
        invisible_time = "Invisible time", "不可见时间";
        is_over = "is over", "已结束";
        slot_retry = "failed", "失败";
        running = "Running", "处理中";
        received = "Received", "已接收";
        failed = "Failed", "失败";
        stopped = "stopped", "已停止";
        stopping = "stopping", "正在停止";
        not_started = "not started", "未启动";
        lock_refused = "lock refused", "加锁被拒绝";
        lock_free = "free", "未加锁";
        lock_unavailable = "unavailable", "不可用";
        lock_not_renewed = "not renewed", "锁未续期";
        no_consumer_offset = "no consumer offset", "尚无消费位点";
        no_offset = "no offset", "尚无位点";
        proxy_hash = "proxy's hash", "Proxy 哈希";
        lock_expired = "expired", "已过期";
        ack_rejected = "Ack rejected", "确认被拒绝";
        next_receive = "Next receive", "下次 receive";
        expires_before = "expires in ", "";
        expires_after = "", " 后过期";
        again = "again", "重复";
        ignored = "ignored", "已忽略";
        in_order = "In order", "顺序正确";
        out_of_order = "Out of order", "乱序";
        too_early = "Overlapped", "处理重叠";
        stalled = "Stalled", "停滞";
        stalled_briefly = "stalled", "停滞";
        no_response = "no response yet", "尚未收到响应";
        receive_call = "Receive call", "receive 调用";
        nothing_yet = "nothing yet", "尚无消息";
        no_messages = "no messages", "返回为空";
        timer_wheel = "Timer wheel", "时间轮";
    }
    with {
        master_queue(queue: &str) = "Master {queue}", "主节点 {queue}";
        slave(name: &str) = "Slave {name}", "从节点 {name}";
        read_from(slave: &str) = "read from {slave}", "改从 {slave} 读取";
        sent_of(sent: usize, total: usize) = "{sent} of {total} sent", "已发 {sent}/{total}";
        stalled_with(waiting: usize) = "stalled, {waiting} waiting", "停滞，{waiting} 条等待";
        waiting(waiting: usize) = "{waiting} waiting", "{waiting} 条等待";
        offset(offset: &str) = "offset {offset}", "位点 {offset}";
        consumer_offset(offset: &str) = "consumer offset {offset}", "消费位点 {offset}";
        lag(lag: i64) = "lag {lag}", "堆积 {lag}";
        next_pull(offset: i64) = "next pull from {offset}", "下次从 {offset} 拉取";
        next_pull_briefly(offset: i64) = "pull {offset}", "拉取 {offset}";
        awaits_response(label: &str) = "{label} awaits its response", "{label} 正在等待响应";
        sent_by_thread(number: usize, labels: &str) = "thread {number}: {labels}", "线程 {number}：{labels}";
        threads(count: usize) = "{count} ‹thread|threads›", "{count} 个线程";
        rejected_by_proxy(label: &str) = "{label} rejected by the proxy", "{label} 被 Proxy 拒绝";
        not_stored(label: &str) = "{label} not stored", "{label} 未存储";
        never_stored(label: &str) = "{label} missing: its send failed", "缺少 {label}：发送失败";
        never_processed(label: &str) = "{label} never processed", "{label} 未被处理";
        is_missing(label: &str) = "{label} missing", "缺少 {label}";
        idle_before(label: &str) = "Waited for {label}", "等待 {label} 用时";
        about(name: &str, text: &str) = "{name}: {text}", "{name}：{text}";
        hash(queues: u32, index: u32) = "hash % {queues} = {index}", "hash % {queues} = {index}";
        held_by(name: &str) = "held by {name}", "{name} 持有";
        invisible(label: &str) = "{label} invisible", "{label} 不可见";
        failed_sends(labels: &str) = "{labels} failed", "{labels} 失败";
        queues_of(topic: &str) = "Queues of topic {topic}", "主题 {topic} 的队列";
        topic(topic: &str) = "Topic {topic}", "主题 {topic}";
        seen_by(queues: &str, group: &str) = "{queues}, seen by {group}", "{queues}（{group} 视角）";
        level_number(level: u32) = "Level {level}", "级别 {level}";
        unfinished(label: &str) = "{label} not processed yet", "{label} 尚未处理";
        unfinished_short(label: &str) = "{label} pending", "{label} 未处理";
        more_tasks(count: usize) = "+{count} more", "另有 {count} 项";
        empty_queues(count: usize) = "{count} more ‹queue|queues›, empty", "另有 {count} 个空队列";
        error(code: u32) = "error {code}", "错误 {code}";
        attempt(number: u32) = "Attempt {number}", "第 {number} 次尝试";
        batch(size: usize) = "Batch of {size}", "本批 {size} 条";
        messages(count: usize) = "{count} ‹message|messages›", "{count} 条消息";
        thread(number: usize) = "Thread {number}", "线程 {number}";
        serves(queue: &str) = "Serves {queue}", "消费 {queue}";
        gives_up(queue: &str) = "Giving up {queue}", "正在释放 {queue}";
        gave_up(queue: &str) = "Gave up {queue}", "已释放 {queue}";
        has_locked(queue: &str) = "Holds {queue}", "持有 {queue}";
        paused(queue: &str) = "{queue} suspended", "{queue} 已暂停";
        waits_for(queue: &str) = "Waits for {queue}", "等待 {queue}";
        level(level: u32, delay: &str) = "Level {level} · {delay}", "级别 {level} · {delay}";
        finished_before(later: &str, earlier: &str) = "{later} finished before {earlier}", "{later} 先于 {earlier} 完成";
        started_early(later: &str, earlier: &str) = "{later} did not wait for {earlier}", "{later} 未等待 {earlier}";
        processed_again(label: &str) = "{label} processed again", "{label} 被重复处理";
        missing(count: usize) = "{count} never processed", "{count} 条未被处理";
        processed_in_order(count: usize) = "{count} in order", "{count} 条，顺序正确";
        processed_count(count: usize) = "{count} processed", "已处理 {count} 条";
        more_queues(count: usize) = "{count} more ‹queue|queues›", "另有 {count} 个队列";
        more_producers(count: usize) = "{count} more", "另有 {count} 个";
        more_consumers(count: usize) = "{count} more ‹consumer|consumers›", "另有 {count} 个消费者";
        more_results(count: usize) = "{count} more ‹row|rows›", "另有 {count} 行";
        more_rows(count: usize) = "{count} more ‹message group|message groups›", "另有 {count} 个消息组";
    }
}

crate::catalogue! {
    /// Texts of the focus view's header and caption area.
    FocusText;
    plain {
        open_workbench = "Open workbench", "打开工作台";
        open_focus_view = "Focus view", "专注视图";
        caption = "Caption", "讲解";
        start = "Start", "开始";
        replay = "Replay", "重播";
        show_answer = "Show answer", "查看答案";
        to_exercise = "Try it", "动手试试";
        to_takeaway = "Takeaway", "要点";
        next_lesson = "Next lesson", "下一课";
        all_lessons = "All lessons", "全部课程";
        intro = "Introduction", "引言";
        question = "Question", "问题";
        outcome = "Outcome", "结果";
        exercise = "Exercise", "练习";
        correct = "Correct.", "回答正确。";
        scenario = "Scenario", "场景";
        as_written = "As written", "原始场景";
        with_change = "With the change", "修改之后";
        before = "Before", "修改前";
        after = "After", "修改后";
        goal_reached = "Goal reached.", "目标已达成。";
        goal_missed = "Goal not reached.", "目标未达成。";
        nothing_processed = "not processed", "未处理";
        close = "Close", "关闭";
    }
    with {
        goal(text: &str) = "Goal: {text}", "目标：{text}";
        wrong_because(chosen: &str, reason: &str) = "“{chosen}” is incorrect. {reason}", "“{chosen}”不正确。{reason}";
        wrong_answer(chosen: &str, right: &str) = "“{chosen}” is incorrect. The answer is “{right}”.", "“{chosen}”不正确。正确答案是“{right}”。";
    }
}

impl SceneText {}
