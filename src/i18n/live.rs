//! Texts of the live playground.

crate::catalogue! {
    /// Texts of the playground's controls.
    LiveText;
    plain {
        what_if = "What if?", "如果……？";
        what_if_hint = "Continue this run with your own actions", "从此刻起，用你自己的操作继续运行";
        message_hint = "Select a message to make it fail or run slowly.", "选中消息，可让它失败或变慢。";
        message_hint_short = "Select a message to change it", "选中消息可更改";
        click_to_send = "click to send", "点击发送";
        new_order = "New order", "新订单";
        no_delay = "No delay", "不延迟";
        traffic = "Traffic", "流量";
        off = "off", "关";
        fewer_queues = "One queue fewer", "减少一个队列";
        more_queues = "One queue more", "增加一个队列";
        fewer_consumers = "One consumer fewer", "减少一个消费者";
        more_consumers = "One consumer more", "增加一个消费者";
        orderly = "Orderly", "顺序消费";
        concurrent = "Concurrent", "并发消费";
        crash = "Crash", "崩溃";
        restart = "Restart", "重启";
        behaviour = "Result of the listener", "监听器的处理结果";
        succeed = "Succeed", "成功";
        fail_once = "Fail once", "失败一次";
        fail_always = "Fail always", "一直失败";
        slow = "Slow", "变慢";
        replays = "A change replays your actions from the start.", "更改后将从头重放你的操作。";
        producer_short = "Producer", "生产者";
        no_settings = "This challenge has nothing to change here.", "本挑战在这里没有可更改的设置。";
        why = "Why?", "为什么？";
        skip_wait = "Skip the wait", "跳过等待";
        reset = "Reset", "重置";
        timeline = "Time and your actions", "时间与你的操作";
        consequence = "Consequence of your last action", "上一个操作的后果";
        processed = "processed", "已处理";
        out_of_order = "out of order", "乱序";
        duplicates = "duplicates", "重复";
        dead_letters = "dead letters", "死信";
        nothing_processed = "nothing processed", "尚未处理";
    }
    with {
        producer(name: &str) = "Producer {name}", "生产者 {name}";
        settings_of(name: &str) = "Settings of {name}", "{name} 的设置";
        delay(time: &str) = "Delay {time}", "延迟 {time}";
        rate(per_second: u32) = "{per_second} a second", "每秒 {per_second} 条";
        lesson(title: &str) = "Lesson: {title}", "课程：{title}";
    }
}

crate::catalogue! {
    /// The sentences about the user's last change and its consequence.
    ConsequenceText;
    plain {
        invitation = "Send an order's next message, or crash a consumer. Select a message, a consumer or the producer to change it.", "发送订单的下一条消息，或让消费者崩溃。选中消息、消费者或生产者，就能修改设置。";
        traffic_stopped = "You turned the traffic off.", "你关闭了流量。";
        before = "Before", "更改前";
        route_pending = "Clients learn of it at their next route update.", "客户端下次更新路由后才会生效。";
        cause_unknown = "Lockstep cannot identify the cause from this run.", "无法从本次运行中确定原因。";
        too_long = "This run is too long to diagnose here. Results lists its causes.", "本次运行过长，无法在此诊断。请在“结果”中查看原因。";
        selector = "The producer chooses a queue for each message. A message group stays in one queue only while the selector uses its key and the list of queues stays the same. RocketMQ does not order messages across queues.", "生产者为每条消息重新选择队列。只有选择器按分区键选队列、且队列列表不变时，同一消息组才会留在同一个队列中。RocketMQ 不保证不同队列之间的顺序。";
        was_out_of_order = "out of order", "乱序";
        was_repeated = "delivered again", "被重复投递";
        was_dead = "a dead letter", "进入了死信队列";
        was_missing = "never processed", "未被处理";
    }
    with {
        sent(labels: &str) = "You sent {labels}.", "你发送了 {labels}。";
        sent_delayed(labels: &str) = "You sent {labels} with a delay.", "你发送了延迟消息 {labels}。";
        crashed(name: &str) = "You crashed {name}.", "你让 {name} 崩溃了。";
        stopped(name: &str) = "You shut down {name}.", "你停止了 {name}。";
        started(name: &str) = "You started {name}.", "你启动了 {name}。";
        resized(count: u16) = "You changed the topic to {count} ‹queue|queues›.", "你把队列数改为 {count}。";
        traffic_started(per_second: u32) = "You set the traffic to {per_second} a second.", "你把流量设为每秒 {per_second} 条。";
        action(what: &str) = "Your action: {what}.", "你的操作：{what}。";
        replayed_with(setting: &str) = "Same actions, replayed with {setting}.", "相同的操作，改用“{setting}”重放。";
        rerun_with(setting: &str) = "Replayed with {setting}.", "已改用“{setting}”重放。";
        setting(name: &str, value: &str) = "“{name}: {value}”", "{name}：{value}";
        before_with(setting: &str) = "Before, with {setting}", "更改前：{setting}";
        fails_once(label: &str) = "Replayed with {label} failing once.", "已重放：{label} 失败一次。";
        fails_always(label: &str) = "Replayed with {label} always failing.", "已重放：{label} 一直失败。";
        succeeds(label: &str) = "Replayed with {label} succeeding.", "已重放：{label} 消费成功。";
        is_slow(label: &str) = "Replayed with a slow {label}.", "已重放：{label} 处理变慢。";
        is_not_slow(label: &str) = "Replayed with {label} at its usual speed.", "已重放：{label} 恢复正常速度。";
        refused(why: &str) = "It was rejected: {why}.", "操作被拒绝：{why}。";
        out_of_order(later: &str, earlier: &str) = "{later} was processed before {earlier}, which is out of order.", "{later} 比 {earlier} 先处理完，出现乱序。";
        missing(label: &str) = "{label} was lost or skipped without being processed.", "{label} 未经处理就丢失或被跳过了。";
        dead_lettered(label: &str) = "{label} went to the dead-letter queue.", "{label} 进入了死信队列。";
        repeated(client: &str, label: &str) = "{label} was processed again (by {client}), which is a duplicate.", "{client} 又处理了一遍 {label}，出现重复消费。";
        deduplicated(label: &str) = "{label} was delivered again, and the idempotent listener ignored it.", "{label} 重复投递了，监听器做了幂等，直接跳过。";
        overlap(later: &str, earlier: &str) = "{later} started before {earlier} had finished.", "{earlier} 尚未处理完，{later} 就已开始处理。";
        failing(label: &str, count: usize) = "{label} has failed {count} ‹time|times›, and is not finished.", "{label} 已失败 {count} 次，尚未处理完成。";
        blocks(label: &str, count: usize, what: &str) = "{label} has failed {count} ‹time|times›, and its retries block {what}.", "{label} 已失败 {count} 次，还在重试，挡住了 {what}。";
        in_queue(labels: &str, queue: &str) = "{labels} in {queue}", "{queue} 中的 {labels}";
        rerouted(label: &str, queue: &str, previous: &str, other: &str) = "{label} went to {queue}, although {previous} of the same message group went to {other}.", "{label} 进入了 {queue}，而同一消息组的 {previous} 进入的是 {other}。";
        waits_for_lock(owner: &str, labels: &str, time: &str) = "The dead process of {owner} still holds the lock, so {labels} must wait at least {time} more.", "{owner} 已退出，但锁还没过期，{labels} 至少还要等 {time}。";
        waits_for_delay(labels: &str, level: u8, time: &str) = "The broker holds {labels} at delay level {level} for {time} more.", "{labels} 暂存在延迟级别 {level}，还有 {time} 到期。";
        waits_for_consumer(labels: &str) = "No consumer is running, so {labels} must wait.", "没有消费者在运行，{labels} 只能等待。";
        state(title: &str) = "{title}.", "{title}。";
        taken_over(to: &str, queue: &str, from: &str) = "{to} took over the lock on {queue} after the lease of {from} had expired.", "{from} 的租约到期后，{to} 接管了 {queue} 的锁。";
        taken_back(name: &str, queue: &str) = "The new process of {name} got the lock on {queue} after the lease of its old one had expired.", "旧进程的租约到期后，{name} 的新进程拿到了 {queue} 的锁。";
        lock_held(owner: &str, queue: &str, waiting: &str, time: &str) = "The dead process of {owner} keeps the lock on {queue} for {time} more, so {waiting} was refused.", "{owner} 已退出，但 {queue} 的锁还要 {time} 才过期，{waiting} 加锁失败。";
        still_held(owner: &str) = "Still held by {owner}", "仍由 {owner} 持有";
        lease_expired(owner: &str, queue: &str, waiting: &str) = "The lease of {owner} on {queue} has expired, and {waiting} has not asked for the lock again yet.", "{owner} 对 {queue} 的租约已到期，{waiting} 尚未再次申请加锁。";
        avoided(label: &str, was: &str) = "{label} was processed once and in order. Without this change it was {was}.", "{label} 按顺序处理了一次。更改之前则是：{was}。";
        released(label: &str, queue: &str) = "Its delay is over, and the broker has released {label} into {queue}.", "延迟已结束，Broker 已将 {label} 投递到 {queue}。";
        other_consumer(client: &str, label: &str, other: &str) = "{client} processed {label} instead of {other}.", "{label} 由 {client} 处理，而不是 {other}。";
        processing(client: &str, label: &str) = "{client} is processing {label}.", "{client} 正在处理 {label}。";
        processed(client: &str, label: &str) = "{client} has processed {label}.", "{client} 已处理 {label}。";
        processed_from(queue: &str, client: &str, label: &str) = "{label} went to {queue}, and {client} has processed it.", "{label} 进了 {queue}，{client} 已处理完。";
        later(label: &str, time: &str) = "{label} finished {time} later than without this change.", "{label} 比更改前晚 {time} 完成。";
        sooner(label: &str, time: &str) = "{label} finished {time} sooner than without this change.", "{label} 比更改前早 {time} 完成。";
        assigned(queue: &str, client: &str) = "A rebalance gave {queue} to {client}.", "重平衡将 {queue} 分配给了 {client}。";
        totals(processed: &str, waiting: &str) = "Messages processed so far: {processed}. Unfinished: {waiting}.", "已处理 {processed} 条消息，{waiting} 条尚未完成。";
        pair(first: &str, second: &str) = "{first} and {second}", "{first} 和 {second}";
        triple(first: &str, second: &str, third: &str) = "{first}, {second} and {third}", "{first}、{second} 和 {third}";
        several(first: &str, second: &str) = "{first}, {second} and others", "{first}、{second} 等";
        in_group(group: &str, sentence: &str) = "In {group}: {sentence}", "消费组 {group}：{sentence}";
    }
}

crate::catalogue! {
    /// Texts of the challenges, and of the experiment at the end of a lesson.
    ChallengeText;
    plain {
        challenges = "Challenges", "挑战";
        note = "Break the order on purpose, or keep it through a fault", "故意破坏顺序，或在故障中保住顺序";
        challenge = "Challenge:", "挑战：";
        goal = "Goal:", "目标：";
        reached = "Goal reached:", "目标达成：";
        aided = "Only your own changes count, and this run has others. Undo them, or reset.", "只有你自己的更改才算数，而本次运行包含其他更改。请撤销或重置。";
        missed = "This run misses it. Try another change, edit an action, or reset.", "本次运行没有达成目标。请尝试其他更改、编辑操作，或者重置。";
        solved = "solved", "已完成";
        hint = "Hint", "提示";
        another_hint = "Another hint", "再给一个提示";
        next = "Next challenge", "下一个挑战";
        open = "Open the challenge", "打开挑战";
        select_message = "Select a message to change it.", "选中消息即可修改。";
        select_consumer = "Select a consumer for its settings.", "选中消费者可更改其设置。";
        select_producer = "Select the producer for its settings.", "选中生产者可更改其设置。";
        experiment = "Experiment:", "动手实验：";
        try_it = "Try it in the playground", "到实验页试一试";
        answer = "Answer", "答案";
    }
    with {
        numbered(number: usize, count: usize) = "Challenge {number} of {count}:", "挑战 {number}/{count}：";
        titled(title: &str) = "Challenge: {title}", "挑战：{title}";
        titled_with_number(number: usize, title: &str) = "Challenge {number}: {title}", "挑战 {number}：{title}";
        solved_of(solved: usize, count: usize) = "{solved} of {count} solved", "已完成 {solved}/{count}";
        unknown(name: &str) = "There is no challenge “{name}”. Choose one under Challenges.", "没有名为“{name}”的挑战。请在“挑战”中选择一个。";
    }
}
