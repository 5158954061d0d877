//! Texts of the charts, the order strips and the routing calculator.

crate::i18n::catalogue! {
    /// Texts shared by the three views.
    ViewsText;
    plain {
        views = "Views", "视图";
        charts = "Charts", "图表";
        order = "Message order", "消息顺序";
        routing = "Routing", "路由";
        narrow = "Collapse", "收起";
        wide = "Expand", "展开";
        as_table = "Table view", "表格视图";
        as_chart = "Chart view", "图表视图";
        queue = "Queue", "队列";
        why = "Why", "原因";
    }
    with {
        table_of(title: &str) = "{title}: table view", "{title}：表格视图";
        chart_of(title: &str) = "{title}: chart view", "{title}：图表视图";
        more(count: &str) = "and {count} more", "另有 {count} 个";
    }
}

crate::i18n::catalogue! {
    /// Texts of the charts.
    ChartsText;
    plain {
        nothing = "No data yet. Start playback to populate the charts.", "暂无数据。开始播放后将显示图表。";
        lag = "Lag per queue", "各队列堆积";
        lag_note = "Messages stored but not yet processed", "已存储，尚未处理";
        group_lag = "Lag per consumer group", "各消费组堆积";
        group_lag_note = "Total across all queues", "所有队列之和";
        latency = "Latency from storage to processing", "从存储到处理的延迟";
        latency_note = "All queues, log scale. The thin line shows time spent in the listener.", "统计所有队列，采用对数坐标；细线表示监听器耗时";
        rate = "Throughput", "吞吐量";
        rate_note = "Messages stored and processed per second", "每秒存储和处理的消息数";
        time = "Time spent in each state", "各状态耗时分布";
        load = "Load per queue", "各队列负载";
        waiting = "Backlog per message group", "各消息组堆积";
        waiting_note = "Messages currently stored but not yet acknowledged", "当前已存储、尚未确认的消息";
        none_waits = "No messages are waiting.", "当前没有消息堆积。";
        at = "Time", "时间";
        group = "Message group", "消息组";
        messages = "Messages", "消息数";
        oldest = "Longest wait", "最长等待时间";
        stored = "stored", "存储";
        handled = "processed", "处理";
        stored_so_far = "total stored", "累计存储";
        handled_so_far = "total processed", "累计处理";
        handling = "processing", "处理中";
        suspended = "blocked", "被阻塞";
        unowned = "not served", "无人处理";
        idle = "idle", "空闲";
        max = "max", "最大";
        calls = "listener p50", "监听器 p50";
        hottest = "Largest message group", "消息最多的消息组";
        save_csv = "Save all data points as a CSV file", "将所有数据点保存为 CSV 文件";
        save_svg = "Save the charts as an SVG file", "将图表保存为 SVG 文件";
        line_first = "selected queue (default: highest lag)", "所选队列（默认为堆积最多的队列）";
        line_second = "second-highest lag", "堆积量第二高";
        line_rest = "all others", "其他";
        range = "Range", "范围";
        whole_run = "entire run", "全部时间";
        cursor = "Hover to see the values at a point in time; click to jump there.", "悬停可查看某一时刻的数值，单击可跳转到该时刻。";
    }
    with {
        last_minutes(count: i64) = "last {count} min", "最近 {count} 分钟";
        last_seconds(count: i64) = "last {count} s", "最近 {count} 秒";
        stood(queue: &str) = "{queue} stalled", "{queue} 停滞";
        time_note(total: &str) = "Measured over {total}. Labels show how long each queue was stalled: blocked by one message, or not served.", "统计时长为 {total}；图中数值表示各队列停滞（被一条消息阻塞或无人处理）的时长";
        load_note(mean: &str) = "Messages stored; dotted line: mean ({mean})", "已存储的消息数；虚线表示平均值（{mean}）";
        hot(group: &str, part: u32, queue: &str) = "{group} alone accounts for {part} % of the messages in {queue}.", "仅 {group} 一个消息组就占 {queue} 消息量的 {part}%。";
        at_instant(clock: &str) = "At {clock}:", "{clock}：";
        waits(queue: &str, count: &str) = "{count} waiting in {queue}", "{queue} 堆积 {count} 条";
        others_wait(count: &str) = "{count} in all other queues", "其他队列共 {count} 条";
        lag_alt(queue: &str, peak: &str, now: &str) = "Lag over time. {queue} has the highest peak, {peak}; its current lag is {now}.", "堆积量随时间的变化。{queue} 的峰值最高，达到 {peak}；该队列当前的堆积量为 {now}。";
        group_lag_alt(list: &str) = "Lag over time by consumer group. Current lag: {list}.", "各消费组堆积量随时间的变化。当前：{list}。";
        latency_alt(p50: &str, max: &str) = "Latency from storage to processing. Latest: median {p50}, maximum {max}.", "从存储到处理的延迟。最新数据：中位数 {p50}，最大值 {max}。";
        rate_alt(stored: &str, handled: &str) = "Messages per second over time. Total: {stored} stored, {handled} processed.", "每秒消息数随时间的变化。共存储 {stored} 条，处理 {handled} 条。";
        time_alt(queue: &str, time: &str) = "Time each queue spent in each state. {queue} was stalled the longest: {time}.", "各队列处于各状态的时长。{queue} 停滞时间最长：{time}。";
        load_alt(queue: &str, count: &str) = "Messages per queue. {queue} has the most: {count}.", "各队列的消息数。{queue} 最多，为 {count} 条。";
        waiting_alt(group: &str, count: &str) = "Backlog per message group. {group} has the largest: {count}.", "各消息组的堆积量。{group} 最多，为 {count} 条。";
    }
}

crate::i18n::catalogue! {
    /// Texts of the order strips.
    OrderText;
    plain {
        hint = "Each row lists messages in the order they reached that stage. Parallel lines mean order was preserved; crossing lines mean reordering.", "每行代表一个阶段，消息按到达该阶段的先后排列。连线平行表示顺序不变，连线交叉表示乱序。";
        nothing = "No messages with a message group have been sent yet.", "尚未发送带消息组的消息。";
        sent = "Sent", "发送";
        stored = "Stored", "存储";
        delivered = "Delivered", "投递";
        handled = "Processed", "处理";
        acknowledged = "Acknowledged", "确认";
        sent_note = "by the producer", "生产者发出";
        stored_note = "in a queue", "存入队列";
        delivered_note = "to a consumer", "消费者收到";
        handled_note = "successfully", "处理成功";
        acknowledged_note = "marked as consumed", "标记为已消费";
        kept = "Order preserved", "顺序正常";
        none_broken = "No guarantee violated", "未违反保证";
        not_promised = "Reordered, no guarantee violated", "出现乱序，但未违反保证";
        broken = "Ordering violated", "违反顺序保证";
        message = "Message", "消息";
        dead = "dead letter", "死信";
        not_yet = "pending", "尚未发生";
        again = "repeated", "重复";
    }
    with {
        overtook(later: &str, earlier: &str) = "{later} overtook {earlier}", "{later} 排到了 {earlier} 之前";
        too_early(later: &str, earlier: &str) = "Processing of {later} started before {earlier} finished", "{earlier} 尚未处理完成，{later} 就已开始处理";
        stored_first(later: &str, earlier: &str) = "{later} was stored before {earlier}; no guarantee is violated", "{later} 先于 {earlier} 存储，但未违反任何保证";
        handled_first(later: &str, earlier: &str) = "{later} was processed before {earlier}; no guarantee is violated", "{later} 先于 {earlier} 被处理，但未违反任何保证";
        counted_first(later: &str, earlier: &str) = "{later} was acknowledged before {earlier}; no guarantee is violated", "{later} 先于 {earlier} 被确认，但未违反任何保证";
        on(label: &str, who: &str, clock: &str) = "{label} on {who} at {clock}", "{label}（{who}，{clock}）";
        messages(count: &str) = "messages: {count}", "消息：{count}";
        attempts(label: &str, count: u32) = "{label} failed {count} ‹time|times›", "{label} 失败 {count} 次";
        repeated(count: u32) = "duplicates: {count}", "重复消费：{count}";
        earlier(count: &str) = "← {count} earlier", "← 前面还有 {count} 条";
        later(count: &str) = "{count} later →", "后面还有 {count} 条 →";
        hidden(count: &str) = "Message groups not shown: {count}", "未显示的消息组：{count}";
        alt(group: &str, count: &str) = "Order in which the messages of {group} were sent, stored, delivered, processed and acknowledged ({count} in total).", "{group} 的 {count} 条消息在发送、存储、投递、处理和确认各阶段的顺序。";
    }
}

crate::i18n::catalogue! {
    /// Texts of the routing calculator.
    RoutingText;
    plain {
        title = "Which queue is a message group routed to?", "消息组会路由到哪个队列？";
        groups = "Message groups", "消息组";
        groups_hint = "One per line, or comma-separated; order-0..9999 expands to 10 000 message groups.", "每行一个，或用逗号分隔；order-0..9999 会展开为一万个消息组。";
        of_run = "Use this run's message groups", "使用当前场景的消息组";
        function = "Algorithm", "路由算法";
        by_hash = "SelectMessageQueueByHash", "SelectMessageQueueByHash";
        abs_hash = "Math.abs(hash) % n", "Math.abs(hash) % n";
        modulo = "id % n", "id % n";
        round_robin = "Round robin", "轮询";
        proxy = "Proxy, consistent hash", "Proxy，一致性哈希";
        java = "Java and Go SDK", "Java 与 Go SDK";
        node = "Node.js SDK", "Node.js SDK";
        rust = "Rust SDK", "Rust SDK";
        python = "Python SDK", "Python SDK";
        cpp = "C++ SDK", "C++ SDK";
        csharp = "C# SDK", "C# SDK";
        queues = "Queues", "队列数";
        then = "resize to", "调整为";
        fewer = "Remove one queue", "减少一个队列";
        more = "Add one queue", "增加一个队列";
        queues_before = "Queue count before resizing", "调整前的队列数";
        queues_after = "Queue count after resizing", "调整后的队列数";
        grow = "Simulate resizing with a backlog", "模拟在消息堆积时扩缩容";
        grow_hint = "Run a scenario with the first eight message groups in the list", "使用列表中的前八个消息组运行场景";
        copy = "Copy as scenario source", "复制为场景语句";
        copied = "Copied", "已复制";
        copy_hint = "Copy these message groups as statements to paste into the scenario source", "将这些消息组复制为场景语句，可粘贴到场景源码中";
        group = "message group", "消息组";
        value = "value", "值";
        bits = "low bits", "低位";
        moves_bold = "Bold lines mark remapped message groups", "粗线表示目标队列发生变化的消息组";
        nowhere = "throws", "抛异常";
        platform = "platform-dependent", "取决于平台";
        load = "Load per queue", "各队列负载";
        even = "Message groups per queue", "各队列的消息组数";
        share = "Share of traffic", "流量占比";
        moving = "Remapped message groups", "队列发生变化的消息组";
        trap = "The Math.abs pitfall", "Math.abs 陷阱";
        trap_note = "The bug does not occur when the queue count is a power of two, so tests often miss it.", "队列数为 2 的幂时，选择器不会算出负数索引，因此测试中很难发现这个缺陷。";
        trap_legend = "negative index: the selector throws, the send fails and no message is stored", "索引为负数时，选择器抛出异常，消息发送失败，不会被存储";
        n_queues = "Queue count n", "队列数 n";
        every = "All algorithms", "全部路由算法";
        endpoint = "The SDK only selects the endpoint that receives the request. The proxy selects the queue.", "SDK 只决定请求发往哪个接入点，队列由 Proxy 选择。";
        turn_note = "Round robin ignores the message group. It starts at a random queue; this example starts at queue 0.", "轮询算法选择队列时不考虑消息组。起始队列是随机的，本例从队列 0 开始。";
        none = "Enter a message group.", "请输入消息组。";
        agree = "All SDKs select the same queue.", "各 SDK 选择的队列相同。";
    }
    with {
        too_many(line: u32) = "Line {line}: the list exceeds 10 000 message groups and the rest are ignored. Shorten the list.", "第 {line} 行：消息组超过一万个，超出部分已忽略。请缩短列表。";
        bad_range(line: u32, word: &str) = "Line {line}: {word} is not a valid range. Use start..end in ascending order, as in order-1..9.", "第 {line} 行：{word} 不是有效的范围。请按“起始值..结束值”从小到大书写，如 order-1..9。";
        of(n: u32) = "n = {n}", "{n} 个队列";
        change_of(from: u32, to: u32) = "From {from} to {to} ‹queue|queues›", "队列数从 {from} 调整为 {to}";
        change(from: u32, to: u32) = "{from} to {to}", "{from} → {to}";
        count(count: &str) = "{count} message ‹group|groups›", "{count} 个消息组";
        listed(count: &str) = "{count} more message ‹group is|groups are› not listed but included in the load chart.", "另有 {count} 个消息组未列出，但已计入负载图。";
        empty(count: u32) = "{count} ‹queue is|queues are› not used by any listed message group", "有 {count} 个队列没有分到列表中的任何消息组";
        hot_of(group: &str, share: u32) = "Distribution of 10 000 messages if {share} % belong to {group}", "一万条消息的分布（假设 {group} 占 {share}% 的流量）";
        per_cent(value: &str) = "{value} %", "{value}%";
        thrown(count: &str) = "The selector throws an exception for {count} of the message groups.", "其中 {count} 个消息组会导致选择器抛出异常。";
        n_only(n: u32) = "{n} ‹queue|queues›", "{n} 个队列";
        who_moves(small: u32, large: u32, from: u32, to: u32) = "With {from} or {to} ‹queue|queues›, the lowest {small} or {large} ‹bit of the hash or ID selects|bits of the hash or ID select› the queue. A message group is remapped if any outlined bit is 1; its new messages can then be consumed before its old ones.", "队列数为 {from} 或 {to} 时，目标队列分别由消息组哈希值（或 ID）的低 {small} 位或低 {large} 位决定。只要框出的二进制位中有一位为 1，该消息组的目标队列就会改变。队列改变后，该消息组的新消息可能先于旧消息被消费。";
        trap_text(text: &str) = "The hash of {text} is −2 147 483 648. Its absolute value overflows an int, so the result is still negative.", "{text} 的哈希值是 −2 147 483 648。这个数的绝对值超出了 int 的范围，因此 Math.abs 仍返回负数。";
        every_of(group: &str) = "Routing results for {group} by algorithm", "{group} 在各路由算法下的结果";
        disagree(count: u32, list: &str) = "With {count} ‹queue|queues›, the SDKs select different queues: {list}.", "队列数为 {count} 时，各 SDK 选择的队列不同：{list}。";
        row_alt(moved: u32, count: usize, from: u32, to: u32) = "Resizing from {from} to {to} ‹queue|queues› remaps {moved} of {count} listed message ‹group|groups›. See the adjacent table for details.", "队列数从 {from} 调整为 {to} 后，所列 {count} 个消息组中有 {moved} 个会路由到其他队列，详见旁边的表格。";
    }
}
