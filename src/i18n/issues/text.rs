//! The labels and fixed sentences of an issue.

crate::catalogue! {
    /// The parts of an issue.
    IssueText;
    plain {
        why = "Why", "原因";
        what_to_do = "What to do", "处理方法";
        see_verbose = "Add --verbose for the evidence and other changes.", "加上 --verbose 可查看证据和其他修改方案。";
        total = "Total", "合计";
        example = "Example", "示例";
        change = "Change in production", "生产环境中的修改";
        measured = "Measured", "实测效果";
        trade_off = "Trade-off", "代价";
        not_flushed = "The broker lost power before flushing to disk.", "Broker 在刷盘之前断电。";
        deleted = "The broker deletes commit log files whether or not their messages have been consumed.", "Broker 删除 CommitLog 文件时，不考虑其中的消息是否已被消费。";
        dropped_by_timer = "The disk was full at the delivery time, so the timer wheel gave up.", "到达投递时间时磁盘已满，时间轮因此放弃投递。";
        no_retry_queue = "The consumer group has no retry queue, so the broker discards a failed message.", "消费组没有重试队列，Broker 因此丢弃消费失败的消息。";
        counted_anew = "The message was delivered again in between, and each delivery has attempts of its own.", "期间该消息被重新投递，而每次投递都单独计算尝试次数。";
        whole_batch = "One failing message takes its whole batch to the dead-letter queue.", "一条消息消费失败，会使同一批的所有消息进入死信队列。";
        no_lock = "A concurrent listener takes no queue lock, so the new owner does not wait for the calls of the old one.", "并发监听器不对队列加锁，因此新的消费者不会等待原消费者的调用结束。";
        gone = "The finding disappears in a replay.", "重放后该问题不再出现。";
        reduced = "This cause disappears or shrinks in a replay, but other findings must be fixed too.", "重放后该原因消失或减轻，但还需要解决其他问题。";
        nothing_to_try = "Lockstep knows no setting to try for this cause.", "针对这一原因，Lockstep 没有可尝试的配置。";
        at_least_once = "RocketMQ delivers at least once, so the listener has to tolerate duplicates.", "RocketMQ 保证至少投递一次，因此监听器必须能容忍重复消息。";
        needs_wait = "A 4.x consumer waits for running calls only with `awaitTerminationMillisWhenShutdown`.", "4.x 消费者只有设置了 `awaitTerminationMillisWhenShutdown` 才会等待正在执行的调用。";
        late_dead_letter = "On this release, a dead letter can first wait in a delay level, by default for up to 2 h.", "在该版本中，死信可能先在延迟级别中等待，默认最长 2 小时。";
        initial_queues = "The replay has these queues from its start.", "重放从一开始就使用这些队列。";
        unlock_delay = "This client version delays the unlock when a rebalance, such as after a join, moves a queue with cached messages. The pause ends by itself.", "重平衡（例如有消费者加入）移走仍有缓存消息的队列时，该版本会延迟解锁。停顿会自行结束。";
        not_renewed = "This proxy does not renew the invisible time during the retries.", "该版本的 Proxy 不会在重试期间续期不可见时间。";
        try_sizing = "If such waits matter, use Sizing (`lockstep sweep`) to find the queues or threads for this traffic.", "如果不能接受这样的等待，可用容量规划（`lockstep sweep`）确定这种流量需要的队列数或线程数。";
        needs_slave = "With `inSyncReplicas=2`, sends can fail while no slave is in sync.", "设置 `inSyncReplicas=2` 后，没有保持同步的从节点时，发送可能失败。";
        second_cause_unknown = "That cause was not identified.", "该原因未能确定。";
        needed_by_plan = "The other changes alone give a worse run.", "只做其他更改时，运行结果更差。";
        example_has_second_cause = "A second cause would also lead to this: in a replay without the first, it remains wholly or in part.", "第二个原因也会导致这种情况：去掉第一个原因后重放，它仍会全部或部分出现。";
        part_of_stall = "That accounts for only part of this stall.", "这只能解释本次停滞的一部分。";
        harmful = "A trade-off, not a recommendation", "需要权衡，并非建议";
        failing_consumer = "The listener fails on one consumer", "某个消费者上的监听器消费失败";
        temporary_failures = "Temporary failures block a queue", "暂时的消费失败导致队列阻塞";
        slow_consumer = "One consumer is slow", "某个消费者处理缓慢";
        recovered = "Change nothing for the first finding: the retries outlasted the failures.", "第一个问题无需修改：重试撑过了这次故障。";
        only_trade_offs = "No change is recommended for the first finding: each one that helps makes something else worse.", "第一个问题没有建议的修改：每种有效的修改都会使其他方面变差。";
        run_too_short = "The first finding needs the retry limit that it lists. This run is too short to show the effect.", "第一个问题需要设置其中列出的重试上限。本次运行时间太短，无法体现效果。";
        not_replayed = "No setting was found that prevents the first finding. That finding lists what to do instead.", "没有找到能避免第一个问题的配置，应对方法见该问题的说明。";
        no_change_found = "No change was found that prevents the first finding.", "没有找到能避免第一个问题的修改。";
        plan = "Recommended changes", "建议的修改";
        together = "Measured together", "同时修改的实测效果";
        as_above = "see above", "见上文";
        only_waits = "Messages had to wait, but the consumers caught up.", "消息有过等待，但消费者已经追上。";
        nothing_sent = "Cannot tell whether there are problems: no message was sent. Turn on the traffic, or add a send.", "无法判断是否存在问题：没有发送任何消息。请开启持续发送，或添加发送语句。";
        cut_short = "Cannot tell whether there are problems: the simulation reached a limit before the end of the run. Send fewer messages or end the run earlier.", "无法判断是否存在问题：模拟在运行结束前达到上限。请减少消息数量，或提前结束运行。";
    }
    with {
        ineffective(count: usize) = "Lockstep replayed {count} ‹change|changes› that did not prevent this.", "Lockstep 重放了 {count} 种修改，未能避免这种情况。";
        unaccounted(count: &str) = "Cannot tell whether there are problems: Lockstep lost track of {count} ‹message|messages›. Please report this scenario as a bug.", "无法判断是否存在问题：Lockstep 无法确定 {count} 条消息的去向。请将此场景作为缺陷反馈。";
        overloaded(group: &str) = "{group} would fall behind if this traffic went on.", "如果流量持续下去，{group} 将无法跟上。";
        example_and_others_have_second_cause(count: u32) = "The example and {count} other ‹occurrence|occurrences› also have a second cause, so they remain, wholly or in part, in a replay without the first.", "该示例和另外 {count} 处还有第二个原因，去掉第一个原因后重放，它们仍会全部或部分出现。";
        others_have_second_cause(count: u32) = "In a replay without this cause, {count} other ‹occurrence remains|occurrences remain›, wholly or in part, for a second cause.", "去掉该原因后重放，另有 {count} 处因第二个原因仍会全部或部分出现。";
        of_other_finding(cause: &str) = "It is the cause of another finding: {cause}", "它也是另一个问题的原因：{cause}";
        in_that_replay(cause: &str) = "In that replay: {cause}", "在该次重放中：{cause}";
        fails_on(client: &str, failures: &str, total: &str) = "{client} had {failures} of the group's {total} failed ‹call|calls›.", "消费组的 {total} 次失败调用中，有 {failures} 次发生在 {client}。";
        slow_on(client: &str, own: &str, others: &str) = "The mean call took {own} on {client}, and {others} on the other consumers.", "{client} 的调用平均耗时 {own}，其他消费者为 {others}。";
        too_early(count: &str) = "Cannot tell yet whether there are problems: none has shown so far, but {count} ‹message is|messages are› unfinished. Let the run continue for longer.", "暂时无法判断是否存在问题：目前尚未发现问题，但仍有 {count} 条消息未完成。请延长运行时间。";
        pauses(time: &str, most: &str) = "Of that time, {time} is the pause after failed calls, during which the queue waits. Without the pauses, the limit would be about {most} a second.", "其中 {time} 是调用失败后的暂停，期间队列只能等待。没有这些暂停时，上限约为每秒 {most} 条。";
        capacity(capacity: &str, rate: &str) = "The consumers can process about {capacity} messages a second; the incoming rate is {rate} a second.", "吞吐上限约为每秒 {capacity} 条，实际每秒到达 {rate} 条。";
        during(from: &str, until: &str) = "The rates are those from {from} to {until}, when the lag grew.", "这些速率取自堆积增长的时段，即 {from} 至 {until}。";
        master_down(name: &str) = "The master {name} was down; after its restart, sends can fail until the routes are refreshed.", "主节点 {name} 曾停机；它重启后，路由刷新之前发送仍可能失败。";
        slave_takes_no_sends(slave: &str) = "Its slave {slave} accepts no sends, so its queues cannot be written until the master returns.", "从节点 {slave} 不接受写入，因此在主节点恢复之前无法向其队列发送消息。";
        send_timeout(timeout: &str, wait: &str) = "The producer gives up after {timeout}, before the master answers: it waits for up to {wait} after it has stored the message.", "生产者等待 {timeout} 后即放弃，此时主节点尚未响应：它写入消息后最长会等待 {wait}。";
        with_end(change: &str, time: &str) = "{change}, with `run until {time}`", "{change}，并改为 `run until {time}`";
        side_effects(effects: &str) = "In this run: {effects}.", "本次运行中：{effects}。";
        later_duplicates(count: &str) = "A longer replay has more duplicates: at least {count}.", "更长的重放中，重复消费至少增加 {count} 次。";
        overtaking_calls(count: &str) = "In the replay, {count} more listener calls start before an earlier message of their message group has finished.", "重放中，在同组更早的消息处理完成之前就开始的监听器调用增加了 {count} 次。";
        hindered_sends(count: &str) = "In the replay, {count} more ‹send fails or waits|sends fail or wait› in the producer.", "重放中，失败或积压在生产者中的发送增加了 {count} 次。";
        with_limit(retries: u32) = "Also set the retry limit to {retries}.", "同时把重试上限设为 {retries}。";
        outlasts(time: &str) = "This limit outlasts an outage of about {time}, plus the time of its calls; a longer outage dead-letters good messages.", "该上限可以撑过约 {time}（另加各次调用的耗时）的故障；故障持续更久时，正常的消息也会进入死信队列。";
        given_up(at: &str) = "In a longer run, the failing message is given up at {at}.", "延长运行后，持续失败的消息在 {at} 被放弃。";
        resumes(at: &str) = "The waiting message goes on at {at}.", "等待中的消息将在 {at} 继续处理。";
        confirms(change: &str) = "Check: {change}, and this finding shrinks by half or more. That shows what brings it about here, but is not a fix.", "验证：{change}后，该问题减少一半以上。这说明了它在本次运行中由什么引发，但不是修复方案。";
        more_groups(names: &str, count: &str) = "{names} and {count} more", "{names} 及另外 {count} 个消费组";
        in_groups(count: &str) = "in {count} consumer ‹group|groups›", "涉及 {count} 个消费组";
        split(earlier: &str, later: &str) = "{earlier} and {later} share a message group but were stored in different queues, so their order was not guaranteed. They were not processed out of order in this run. A key moves if the selector, the queue count or the brokers in the route change.", "{earlier} 和 {later} 属于同一消息组，却存储在不同的队列中，顺序因此没有保证。本次运行中它们没有乱序消费。选择器、队列数或路由中的 Broker 变化时，分区键会映射到其他队列。";
        with_peak_lags(totals: &str, before: &str, after: &str) = "{totals} (peak lag {before} → {after})", "{totals}（堆积峰值 {before} → {after}）";
        higher_peak(before: &str, after: &str) = "The peak lag rises from {before} to {after}.", "堆积峰值从 {before} 升至 {after}。";
        backlog(peak: &str, group: &str, time: &str, parts: &str) = "The lag reached {peak} in {group}, and messages waited up to {time}: {parts}.", "{group} 的堆积最多达到 {peak} 条，消息最长等待 {time}：{parts}。";
        has_waited(msg: &str, time: &str, parts: &str) = "{msg} has been in its queue for {time}: {parts}.", "{msg} 已在队列中停留 {time}：{parts}。";
        several_failed(count: usize) = "This affected {count} different ‹message|messages›, so check what their calls share, such as a dependency.", "共有 {count} 条不同的消息受到影响，请检查这些调用的共同点，例如所依赖的服务。";
        invisible_for(time: &str) = "Its batch took longer than the invisible duration of {time}.", "它所在批次的处理时间超过了 {time} 的不可见时间。";
        rebalance_period(time: &str) = "That is normal when consumers join or leave: a missed queue waits up to {time} for the next rebalance, unless you lower `rocketmq.client.rebalance.waitInterval`.", "消费者加入或退出时这很常见：没有拿到的队列最长要等 {time} 才会再次重平衡，除非调低 `rocketmq.client.rebalance.waitInterval`。";
        still_takes(time: &str) = "A message still takes up to {time} from its storing to its result.", "消息从写入到处理完成，最长仍需 {time}。";
        behind_work(percent: u32) = "{percent}% behind successful or running calls", "{percent}% 的时间在等待成功的或尚未结束的调用";
        behind_failures(percent: u32) = "{percent}% behind failures and retries", "{percent}% 的时间在等待失败的调用和重试";
        unavailable(percent: u32) = "{percent}% while the queue was unreachable", "{percent}% 的时间队列无法访问";
        without_owner(percent: u32) = "{percent}% with no consumer working on the queue", "{percent}% 的时间没有消费者处理该队列";
        longest_stall(time: &str) = "Without any change, the longest stall lasts {time}.", "不做任何修改时，最长停滞持续 {time}。";
        short_stall(time: &str) = "The longest stall lasted {time}.", "最长停滞持续了 {time}。";
    }
}
