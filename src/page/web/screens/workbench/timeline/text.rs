//! Texts of the playback controls and the timeline.

crate::i18n::catalogue! {
    /// Texts of the playback controls.
    TransportText;
    plain {
        play = "Play", "播放";
        pause = "Pause", "暂停";
        next_due = "Next timer", "下一个定时事件";
        step_by = "Step by", "步长";
        by_event = "Event", "事件";
        by_decision = "Decision", "决策点";
        by_step = "Lesson step", "讲解步骤";
        speed = "Speed", "速度";
        guided = "Guided", "自动调速";
        stop_at = "Stop at", "暂停条件";
        stop_violation = "first violation", "首次违反保证";
        stop_step = "next lesson step", "下一个讲解步骤";
        stop_bookmark = "next bookmark", "下一个书签";
        stop_selected = "change to selection", "所选对象的状态变化";
        stop_never = "end of run", "不暂停";
        clock = "Virtual time", "虚拟时间";
        back_event = "Previous event", "上一个事件";
        back_decision = "Previous decision (delivery, lock change, retry)", "上一个决策点（投递、锁变更、重试）";
        back_step = "Previous lesson step", "上一个讲解步骤";
        forward_event = "Next event", "下一个事件";
        forward_decision = "Next decision (delivery, lock change, retry)", "下一个决策点（投递、锁变更、重试）";
        forward_step = "Next lesson step", "下一个讲解步骤";
    }
    with {
        event(number: &str) = "event {number}", "事件 {number}";
        times(factor: &str) = "{factor}×", "{factor}×";
    }
}

crate::i18n::catalogue! {
    /// Texts of the timeline.
    TimelineText;
    plain {
        label = "Timeline", "时间线";
        steps = "Steps", "步骤";
        zoom = "Zoom", "缩放";
        zoom_in = "Zoom in", "放大";
        zoom_out = "Zoom out", "缩小";
        no_owner = "no owner", "无持有者";
        no_rows = "No queues yet", "暂无队列";
        broker_down = "broker down", "Broker 停机";
        broker_up = "broker up", "Broker 启动";
        rows = "Group rows by", "分组方式";
        by_queue = "queue", "队列";
        by_group = "msg group", "消息组";
        by_consumer = "consumer", "消费者";
        bookmark_now = "Bookmark the current time", "在当前时刻添加书签";
        whole_run = "Entire run", "整个运行过程";
    }
    with {
        lag(count: &str) = "lag {count}", "堆积 {count}";
        value(clock: &str, event: &str) = "{clock}, event {event}", "{clock}，事件 {event}";
        step(number: usize, text: &str) = "Step {number}: {text}", "第 {number} 步：{text}";
        due(msg: &str) = "{msg} due", "{msg} 到期";
        due_more(msg: &str, more: usize) = "{msg} and {more} more due", "{msg} 及另外 {more} 条到期";
        lock_of(client: &str) = "waiting for {client}'s lock", "等待 {client} 释放锁";
        invisible(msg: &str) = "{msg} invisible", "{msg} 不可见";
        relock(client: &str) = "{client} lock retry", "{client} 重试加锁";
        starts(client: &str) = "{client} starts", "{client} 启动";
        stops(client: &str) = "{client} stops", "{client} 停止";
        named_broker_down(broker: &str) = "{broker} down", "{broker} 停机";
        named_broker_up(broker: &str) = "{broker} up", "{broker} 启动";
        crashes(client: &str) = "{client} crashes", "{client} 崩溃";
        vanishes(client: &str) = "{client} host failed", "{client} 主机宕机";
        hangs(client: &str) = "{client} hangs", "{client} 假死";
        resumes(client: &str) = "{client} resumes", "{client} 恢复";
        dead_letter(msg: &str) = "{msg} to DLQ", "{msg} 转入死信";
        queue_count(topic: &str, queues: u16) = "{topic}: {queues} ‹queue|queues›", "{topic}：{queues} 个队列";
        cut(a: &str, b: &str) = "{a}, {b} partitioned", "{a} 与 {b} 断连";
        heal(a: &str, b: &str) = "{a}, {b} reconnected", "{a} 与 {b} 恢复连接";
        group_of_key(name: &str, key: &str) = "{name}: sharding key {key}", "{name}：分区键 {key}";
        bookmark(clock: &str) = "Bookmark at {clock}", "书签 {clock}";
    }
}
