//! Texts of the charts.

crate::i18n::catalogue! {
    /// Texts of the toolbar and the cards.
    ViewsText;
    plain {
        narrow = "Collapse", "收起";
        wide = "Expand", "展开";
        as_table = "Table view", "表格视图";
        as_chart = "Chart view", "图表视图";
        queue = "Queue", "队列";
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
