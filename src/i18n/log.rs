//! Catalogues of the event log: one sentence template for each kind of fact.

crate::catalogue! {
    /// Sentences of the log.
    Log;
    plain {
        title = "Log", "日志";
        filter = "Filter", "过滤";
        kinds = "Event types", "事件类型";
        kind_send = "Send", "发送";
        kind_delay = "Delay", "延迟";
        kind_handle = "Consume", "消费";
        kind_retry = "Retry", "重试";
        kind_lock = "Lock", "锁";
        kind_rebalance = "Rebalance", "重平衡";
        kind_pull = "Pull", "拉取";
        kind_client = "Client log", "客户端日志";
        kind_fault = "Fault", "故障";
        routine = "Include routine events", "包含例行事件";
        about_selected = "Selected item only", "仅显示所选对象";
        nothing = "No matching events.", "没有匹配的记录。";
        nothing_yet = "No events yet.", "暂无事件。";
    }
    with {
        lines(shown: &str, all: &str) = "{shown} of {all} lines", "{shown} / {all} 行";
        command_applied(what: &str) = "Scenario: {what}.", "场景：{what}。";
        command_refused(why: &str) = "Command rejected: {why}.", "命令被拒绝：{why}。";
        built(producer: &str, msg: &str) = "The application submitted {msg} to {producer}.", "应用调用 {producer} 发送 {msg}。";
        send_started(producer: &str, msg: &str, queue: &str) = "{producer} is sending {msg} to {queue}.", "{producer} 向 {queue} 发送 {msg}。";
        send_again(producer: &str, msg: &str, queue: &str, attempt: u8) = "{producer} is resending {msg} to {queue} (attempt {attempt}).", "{producer} 向 {queue} 重新发送 {msg}（第 {attempt} 次尝试）。";
        send_completed(producer: &str, msg: &str, queue: &str) = "{producer} sent {msg} to {queue} successfully.", "{producer} 向 {queue} 发送 {msg} 成功。";
        send_failed(producer: &str, msg: &str, why: &str) = "{producer} failed to send {msg}: {why}.", "{producer} 发送 {msg} 失败：{why}。";
        stored(msg: &str, queue: &str, offset: u32) = "{msg} was stored in {queue} at offset {offset}.", "{msg} 已写入 {queue}，位点 {offset}。";
        stored_put_back(msg: &str, queue: &str, offset: u32) = "{msg} was written to target queue {queue} at offset {offset}.", "{msg} 已写入目标队列 {queue}，位点 {offset}。";
        stored_retry(msg: &str, queue: &str, offset: u32) = "A retry copy of {msg} was stored in {queue} at offset {offset}.", "{msg} 的重试副本已写入 {queue}，位点 {offset}。";
        stored_dead(msg: &str, queue: &str, offset: u32) = "{msg} was stored in dead-letter queue {queue} at offset {offset}.", "{msg} 已写入死信队列 {queue}，位点 {offset}。";
        scheduled_dead(msg: &str, level: &str, due: &str) = "{msg} was scheduled at delay level {level} and will be moved to the dead-letter queue at {due}.", "{msg} 进入延迟队列（级别 {level}），将于 {due} 到期，随后转入死信队列。";
        scheduled(msg: &str, level: &str, due: &str) = "{msg} was scheduled at delay level {level}, due at {due}.", "{msg} 进入延迟队列（级别 {level}），将于 {due} 到期。";
        scheduled_wheel(msg: &str, due: &str) = "{msg} was added to the timer wheel, due at {due}.", "{msg} 进入时间轮，将于 {due} 到期。";
        put_back(msg: &str, level: &str) = "{msg} became due and left the delay queue (level {level}).", "{msg} 已到期，从延迟队列（级别 {level}）取出。";
        put_back_wheel(msg: &str) = "{msg} became due and left the timer wheel.", "{msg} 已到期，从时间轮取出。";
        client_started(client: &str) = "{client} started.", "{client} 已启动。";
        client_clean(client: &str) = "{client} is shutting down: releasing locks, committing offsets, unregistering.", "{client} 正常停止：释放锁、提交位点并注销。";
        client_closed(client: &str) = "{client} is shutting down and notifying its proxy.", "{client} 已关闭，并通知了 Proxy。";
        client_crash(client: &str) = "{client} crashed and its connection was closed.", "{client} 崩溃，连接断开。";
        client_silent(client: &str) = "{client}'s host failed without closing the connection.", "{client} 所在主机宕机，连接未关闭。";
        client_hang(client: &str) = "{client} stopped responding (process hung).", "{client} 进程假死。";
        client_resumed(client: &str) = "{client} resumed.", "{client} 恢复运行。";
        joined(group: &str, client: &str) = "{client} joined consumer group {group}.", "{client} 加入消费组 {group}。";
        left(group: &str, client: &str, why: &str) = "{client} left consumer group {group}: {why}.", "{client} 退出消费组 {group}：{why}。";
        notified(client: &str) = "{client} was notified of a consumer group change.", "{client} 收到消费组变更通知。";
        round_started(client: &str, why: &str) = "{client} started rebalancing (reason: {why}).", "{client} 开始重平衡（原因：{why}）。";
        round_balanced(client: &str) = "{client} finished rebalancing and acquired all of its assigned queues.", "{client} 重平衡完成，已持有分配到的全部队列。";
        round_unbalanced(client: &str) = "{client} finished rebalancing but has not yet acquired all of its assigned queues.", "{client} 重平衡结束，但尚未持有分配到的全部队列。";
        lock_free(client: &str, queue: &str) = "{client} locked {queue} (the lock was free).", "{client} 锁定 {queue}（该锁此前无人持有）。";
        lock_renewed(client: &str, queue: &str) = "{client} renewed its lock on {queue}.", "{client} 成功为 {queue} 的锁续期。";
        lock_expired(client: &str, queue: &str, from: &str) = "{client} locked {queue} after {from}'s lease expired.", "{client} 锁定 {queue}（原持有者 {from} 的租约已过期）。";
        lock_refused(client: &str, queue: &str, owner: &str, left: &str) = "{client} failed to lock {queue}: {owner} holds the lock for another {left}.", "{client} 锁定 {queue} 失败：锁由 {owner} 持有，租约剩余 {left}。";
        lock_released(client: &str, queue: &str) = "{client} unlocked {queue}.", "{client} 释放 {queue} 的锁。";
        lock_missing(client: &str, queue: &str) = "{client} does not hold the lock on {queue}: the broker rejected the last renewal.", "{client} 未持有 {queue} 的锁：Broker 拒绝了上一次续期请求。";
        lock_stale(client: &str, queue: &str) = "{client}'s local lease on {queue} expired: it was not renewed in time.", "{client} 持有的 {queue} 本地租约因未及时续期而过期。";
        relock(client: &str, queue: &str, at: &str) = "{client} will retry locking {queue} at {at}.", "{client} 将在 {at} 再次申请 {queue} 的锁。";
        queue_added(client: &str, queue: &str, offset: u32) = "{client} was assigned {queue}, starting at offset {offset}.", "{client} 分配到 {queue}，从位点 {offset} 开始消费。";
        queue_dropped(client: &str, queue: &str, why: &str) = "{client} stopped consuming {queue}: {why}.", "{client} 停止消费 {queue}：{why}。";
        release_postponed(client: &str, queue: &str) = "{client} cannot release {queue} yet: its listener is still running.", "{client} 暂时无法释放 {queue}：监听器仍在运行。";
        queue_removed(client: &str, queue: &str) = "{client} removed its ProcessQueue for {queue}.", "{client} 移除 {queue} 的 ProcessQueue。";
        queue_forced(client: &str, queue: &str) = "{client} forcibly released {queue} while its listener was still running.", "{client} 强制释放 {queue}，此时监听器仍在运行。";
        pulled_one(client: &str, queue: &str, offset: u32) = "{client} pulled 1 message from {queue} at offset {offset}.", "{client} 从 {queue} 拉取到 1 条消息，位点 {offset}。";
        pulled(client: &str, queue: &str, offset: u32, count: u16) = "{client} pulled {count} ‹message|messages› from {queue}, starting at offset {offset}.", "{client} 从 {queue} 拉取到 {count} 条消息，起始位点 {offset}。";
        pull_held(client: &str, queue: &str, offset: u32) = "The broker is holding {client}'s pull request: {queue} has no message at offset {offset}.", "Broker 挂起 {client} 的拉取请求：{queue} 的位点 {offset} 处暂无消息。";
        pull_postponed(client: &str, queue: &str, why: &str) = "{client} postponed pulling from {queue}: {why}.", "{client} 推迟拉取 {queue}：{why}。";
        offset_corrected(client: &str, queue: &str, offset: u32, corrected: u32) = "The broker rejected offset {offset} of {queue}; {client} will resume at offset {corrected}.", "Broker 判定 {queue} 的位点 {offset} 非法，{client} 将从位点 {corrected} 继续消费。";
        handling(client: &str, msg: &str, queue: &str) = "{client} starts processing {msg} from {queue}.", "{client} 开始处理 {queue} 中的 {msg}。";
        handling_again(client: &str, msg: &str, queue: &str, attempt: u32) = "{client} starts processing {msg} from {queue} again (attempt {attempt}).", "{client} 开始重新处理 {queue} 中的 {msg}（第 {attempt} 次尝试）。";
        handled(client: &str, msg: &str) = "{client} finished processing {msg}.", "{client} 已处理完 {msg}。";
        handled_code(client: &str, msg: &str, code: &str) = "{client} finished processing {msg}: {code}.", "{client} 已处理完 {msg}：{code}。";
        failed(client: &str, msg: &str, code: &str) = "{client} failed to process {msg}: {code}.", "{client} 处理 {msg} 失败：{code}。";
        acknowledged(client: &str, msg: &str, queue: &str) = "{client} successfully acknowledged {msg} from {queue}.", "{client} 已成功确认 {queue} 中的 {msg}。";
        discarded_closed(client: &str, msg: &str) = "{msg} was not acknowledged: {client} was closed before processing finished.", "{msg} 未被确认：{client} 在处理完成前已关闭。";
        discarded(client: &str, msg: &str, queue: &str) = "The consumption result for {msg} was discarded: {client} had already stopped consuming {queue}.", "{msg} 的消费结果被丢弃：{client} 已停止消费 {queue}。";
        suspended(queue: &str, msg: &str, failures: u32, until: &str) = "{queue} is suspended until {until}: {msg} failed {failures} ‹time|times›.", "{queue} 暂停消费至 {until}：{msg} 已消费失败 {failures} 次。";
        suspended_first(queue: &str, msg: &str, until: &str) = "{queue} is suspended until {until}: {msg} failed.", "{queue} 暂停消费至 {until}：{msg} 消费失败。";
        yielded(client: &str, queue: &str) = "{client} yielded its consumer thread after consuming {queue} for the maximum continuous time.", "{client} 连续消费 {queue} 的时间达到上限，因此让出消费线程。";
        sent_back(client: &str, msg: &str, level: &str, times: u16) = "{client} sent {msg} back to the broker (retry {times}, delay level {level}).", "{client} 将 {msg} 发回 Broker（第 {times} 次重试，延迟级别 {level}）。";
        send_back_failed(client: &str, msg: &str) = "{client} failed to send {msg} back to the broker.", "{client} 将 {msg} 发回 Broker 失败。";
        dead_lettered(msg: &str, group: &str) = "{msg} was moved to the dead-letter queue of {group}.", "{msg} 进入 {group} 的死信队列。";
        committed(group: &str, queue: &str, offset: u32) = "The broker updated the consumer offset of {group} on {queue} to {offset}.", "Broker 将 {group} 在 {queue} 上的消费位点更新为 {offset}。";
        packet_lost(from: &str, to: &str) = "A network packet from {from} to {to} was dropped.", "{from} 发往 {to} 的网络包丢失。";
        failed_with_connection(party: &str, request: &str) = "{party}'s {request} request failed: no connection.", "{party} 的{request}请求失败：连接不可用。";
        closed_after(party: &str, broker: &str, request: &str) = "{party} closed its connection to {broker}: the {request} request timed out.", "{party} 关闭与 {broker} 的连接：{request}请求超时。";
        closed_as_silent(party: &str, broker: &str) = "{broker} closed its connection to {party}: heartbeat timeout.", "{broker} 关闭与 {party} 的连接：心跳超时。";
        timed_out(party: &str, request: &str) = "{party}'s {request} request timed out.", "{party} 的{request}请求超时。";
    }
}

crate::catalogue! {
    /// Reasons and other fragments used inside log sentences.
    Reason;
    plain {
        selector_threw = "the queue selector returned an out-of-range index", "队列选择器返回的下标越界";
        send_timed_out = "the request timed out", "请求超时";
        illegal_queue = "the broker rejected the queue ID, because the topic has fewer queues", "Broker 判定队列 ID 非法，因为主题没有这么多队列";
        no_writable = "the topic has no writable queue", "主题没有可写队列";
        broker_unknown = "orderTopicConf lists a broker that does not appear in the route data", "orderTopicConf 中的 Broker 没有路由信息";
        connection_failed = "the broker or proxy is unreachable", "无法连接 Broker 或 Proxy";
        too_few_replicas = "fewer than inSyncReplicas replicas were alive (IN_SYNC_REPLICAS_NOT_ENOUGH)", "存活的副本数少于 inSyncReplicas（IN_SYNC_REPLICAS_NOT_ENOUGH）";
        disk_full = "the broker's disk is full (code 14)", "Broker 磁盘已满（错误码 14）";
        group_with_delay = "the 5.x client does not allow a message group on a scheduled or transactional message", "5.x 客户端不允许为定时消息或事务消息设置消息组";
        timer_illegal = "the delivery time is too far in the future", "投递时间超出上限";
        unregistered = "the client unregistered", "主动注销";
        closed = "the connection was closed", "连接断开";
        silent = "heartbeat timeout", "心跳超时";
        broker_restart = "the broker restarted", "Broker 重启";
        own_start = "client startup", "客户端启动";
        period = "periodic timer", "定时触发";
        notification = "broker notification", "收到 Broker 通知";
        left_unbalanced = "the previous rebalance did not acquire all assigned queues", "上一次重平衡后，仍有已分配的队列未能获取";
        offset_was_corrected = "an offset was corrected", "位点已修正";
        reset_done = "offset reset", "位点重置";
        resumed = "consumption resumed", "恢复消费";
        reallocated = "the queue was reassigned to another consumer", "队列已分配给其他消费者";
        unrouted = "the queue is no longer in the topic route", "队列已从主题路由中移除";
        pull_idle = "the queue has gone too long without a pull request", "队列长时间未被拉取";
        offset_illegal = "the offset was invalid and was corrected", "位点非法，已被修正";
        shutdown = "the consumer is shutting down", "消费者正在停止";
        unsubscribed = "the consumer unsubscribed from the topic", "已取消订阅该主题";
        cached_count = "too many cached messages", "缓存的消息数超过阈值";
        cached_size = "the cached messages exceed the size limit", "缓存的消息大小超过阈值";
        span = "the offset span of cached messages is too large", "缓存消息的位点跨度过大";
        not_locked = "the queue is not locked", "队列未锁定";
        paused = "the consumer is paused", "消费者已暂停";
        request_failed = "the request failed", "请求失败";
        threw = "the listener threw an exception", "监听器抛出异常";
        returned_null = "the listener returned null", "监听器返回 null";
        send = "send", "发送";
        lock = "lock/unlock", "加锁或解锁";
        pull = "pull", "拉取";
        query_offset = "consumer offset query", "消费位点查询";
        max_offset = "max offset query", "最大位点查询";
        members = "consumer list", "消费者列表查询";
        heartbeat = "heartbeat", "心跳";
        unregister = "unregister", "注销";
        send_back = "send-back", "消息发回";
        settings = "settings sync", "配置同步";
        assignment = "queue assignment", "队列分配";
        receive = "receive", "接收";
        ack = "ack/changeInvisibleDuration", "确认或修改不可见时间";
        skipped_by_tool = "the admin tool does not reset the offset if the timestamp resolves to offset 0", "按时间重置位点时，如果该时间对应的位点为 0，管理工具不会执行重置";
        type_sdk = "the client SDK", "客户端 SDK 校验";
        type_proxy = "the proxy", "Proxy 校验";
        type_remoting = "the proxy's remoting port", "Proxy 的 Remoting 端口校验";
        unspecified = "UNSPECIFIED", "UNSPECIFIED";
        half_an_hour = "30 minutes before the consumer starts", "消费者启动前 30 分钟";
        anybody = "any node", "任意节点";
    }
    with {
        unknown(what: &str, name: &str) = "{what} {name} does not exist", "{what} {name} 不存在";
        exists(name: &str) = "{name} already exists", "{name} 已存在";
        out_of_range(what: &str, value: i64, min: i64, max: i64) = "{what}: {value} is out of range ({min} to {max})", "{what} {value} 超出范围（{min} 至 {max}）";
        unfit_running(name: &str) = "{name} is already running; stop it before starting it again", "{name} 已在运行，请先停止再启动";
        unfit_not_running(name: &str) = "{name} is not running (stopped, shutting down or hung); start or resume it first", "{name} 未在运行（已停止、正在停止或处于假死状态），请先启动或恢复";
        unfit_not_standing(name: &str) = "{name} is not hung; only a hung consumer can be resumed", "{name} 未处于假死状态，只有假死的消费者才能恢复";
        unfit_not_by_hand(name: &str) = "{name} is not a running SimpleConsumer in manual mode; other consumers receive and acknowledge messages automatically. Start it with `simple by hand`, or remove this call", "{name} 无法手动接收或确认消息：它尚未运行，或不是手动模式的 SimpleConsumer。请以 `simple by hand` 方式启动该消费者，或删除此调用";
        unfit_not_grpc(name: &str) = "{name} is not a gRPC producer; sending several messages in one request requires `selects by message-group`", "{name} 不是 gRPC 生产者；在一个请求中发送多条消息需要使用 `selects by message-group`";
        unfit_classic(name: &str) = "{name} is a 4.x consumer, which connects directly to brokers and cannot use a proxy", "{name} 是 4.x 消费者，直接连接 Broker，不能使用 Proxy";
        unfit_up(name: &str) = "{name} is already running", "{name} 已在运行";
        unfit_down(name: &str) = "{name} is down; start it first", "{name} 已停机，请先启动";
        bad_table(token: &str) = "invalid entry `{token}` in messageDelayLevel", "无法解析 messageDelayLevel 中的 `{token}`";
        nobody_to_pause(group: &str) = "{group} has no running 4.x consumer, and gRPC clients cannot be paused", "{group} 没有运行中的 4.x 消费者（gRPC 客户端不支持暂停）";
        no_topic(producer: &str) = "no topic is specified for {producer}", "{producer} 未指定主题";
        broker_says(code: i32, text: &str) = "the broker returned error {code}: {text}", "Broker 返回错误码 {code}：{text}";
        bad_conf(part: &str) = "invalid entry {part} in orderTopicConf", "无法解析 orderTopicConf 中的 {part}";
        not_held(consumer: &str, msg: &str) = "{consumer} has no receipt handle for {msg}", "{consumer} 未持有 {msg} 的消息句柄";
        type_conflict(by: &str, actual: &str, expected: &str) = "{by} rejected message type {actual} for a topic of type {expected}", "{by}失败：消息类型 {actual} 与主题类型 {expected} 不匹配";
        answered(code: &str) = "the proxy returned {code}", "Proxy 返回 {code}";
        newer(what: &str, since: &str, own: &str) = "RocketMQ {since} or later is required for {what}; this scenario uses {own}", "RocketMQ {since} 及以上版本才支持{what}，当前场景的版本为 {own}";
        no_longer(what: &str, own: &str) = "RocketMQ {own} does not support {what}", "RocketMQ {own} 不支持{what}";
        limit(limit: &str) = "the simulation limit {limit} was reached", "已达到模拟器上限 {limit}";
    }
}

crate::catalogue! {
    /// Short descriptions of commands, for timeline marks and log lines.
    Action;
    plain {
        first_broker = "the broker", "Broker";
        all_brokers = "all brokers", "所有 Broker";
    }
    with {
        create_topic(name: &str, queues: u16) = "topic {name} is created with {queues} ‹queue|queues›", "创建主题 {name}（{queues} 个队列）";
        update_topic(name: &str, read: u16, write: u16) = "{name} is resized to {write} write and {read} read ‹queue|queues›", "{name} 调整为 {write} 个写队列、{read} 个读队列";
        name_group(series: &str, key: &str) = "message series {series} uses message group {key}", "{series} 系列消息使用消息组 {key}";
        name_series(series: &str) = "message series {series} has no message group", "{series} 系列消息不设置消息组";
        create_group(name: &str, topics: &str) = "consumer group {name} subscribes to {topics}", "消费组 {name} 订阅 {topics}";
        set_group(group: &str, setting: &str, value: &str) = "{group}: {setting} is set to {value}", "{group}：{setting} 设为 {value}";
        create_producer(name: &str) = "producer {name} is created", "创建生产者 {name}";
        send(producer: &str, what: &str) = "{producer} sends {what}", "{producer} 发送 {what}";
        load(producer: &str, count: &str, rate: u32) = "{producer} starts sending {count} ‹message|messages› at {rate} per second", "{producer} 开始发送 {count} 条消息，每秒 {rate} 条";
        start(name: &str, group: &str) = "{name} starts in consumer group {group}", "{name} 启动，所属消费组为 {group}";
        stop(name: &str) = "{name} shuts down gracefully", "{name} 正常停止";
        crash(name: &str) = "{name} crashes", "{name} 崩溃";
        vanish(name: &str) = "{name}'s host fails", "{name} 所在主机宕机";
        hang(name: &str) = "{name} hangs", "{name} 进程假死";
        resume(name: &str) = "{name} resumes", "{name} 恢复运行";
        fails(what: &str) = "processing of {what} is set to fail", "{what} 的处理结果设为失败";
        succeeds(what: &str) = "processing of {what} is set to succeed", "{what} 的处理结果设为成功";
        takes(what: &str, time: &str) = "the processing time for {what} is set to {time}", "{what} 的处理耗时设为 {time}";
        cut(a: &str, b: &str) = "network partition between {a} and {b}", "{a} 与 {b} 之间发生网络分区";
        heal(a: &str, b: &str) = "the network between {a} and {b} is restored", "{a} 与 {b} 之间的网络恢复";
        latency(from: &str, to: &str, time: &str) = "latency from {from} to {to} is set to {time}", "{from} 到 {to} 的网络延迟设为 {time}";
        delay_levels(table: &str) = "delay levels are set to `{table}`", "延迟级别设为 `{table}`";
        broker_clean(broker: &str) = "{broker} shuts down gracefully", "{broker} 正常停止";
        broker_crash(broker: &str) = "{broker} crashes", "{broker} 崩溃";
        broker_power(broker: &str) = "{broker} loses power", "{broker} 断电";
        broker_start(broker: &str) = "{broker} starts", "{broker} 启动";
        broker_added(broker: &str) = "broker {broker} is added", "新增 Broker {broker}";
        order_conf(topic: &str, conf: &str) = "orderTopicConf for {topic} is set to {conf}", "{topic} 的 orderTopicConf 设为 {conf}";
        no_order_conf(topic: &str) = "orderTopicConf for {topic} is removed", "删除 {topic} 的 orderTopicConf";
        reset(group: &str, place: &str, target: &str) = "the offset of {group} on {place} is reset to {target}", "将 {group} 在 {place} 上的消费位点重置到 {target}";
        unsubscribe(consumer: &str) = "{consumer} unsubscribes from all topics", "{consumer} 取消订阅所有主题";
        subscribe(consumer: &str, topics: &str) = "{consumer} subscribes to {topics}", "{consumer} 订阅 {topics}";
        own_key(consumer: &str, key: &str) = "{consumer} processes only messages with key {key} and returns success for the rest", "{consumer} 只处理 Key 为 {key} 的消息，对其余消息直接返回成功";
        own_key_fails(consumer: &str, key: &str) = "{consumer} processes only messages with key {key} and returns failure for the rest", "{consumer} 只处理 Key 为 {key} 的消息，对其余消息直接返回失败";
        transaction(producer: &str, msg: &str) = "{producer} sends {msg} as a transactional message", "{producer} 发送事务消息 {msg}";
        drop_next(count: u32, kind: &str, from: &str, to: &str) = "the next {count} ‹packet|packets› ({kind}) from {from} to {to} will be dropped", "丢弃 {from} 发往 {to} 的后续 {count} 个网络包（{kind}）";
        break_next(count: u32, kind: &str, from: &str, to: &str) = "the next {count} ‹packet|packets› ({kind}) from {from} to {to} will fail with a connection error", "{from} 发往 {to} 的后续 {count} 个网络包（{kind}）将因连接断开而失败";
        set_clock(party: &str, by: &str) = "{party}'s clock skew is set to {by}", "{party} 的时钟偏差设为 {by}";
        disk(broker: &str, percent: u8) = "disk usage on {broker} is set to {percent}%", "{broker} 的磁盘使用率设为 {percent}%";
        receive(consumer: &str, max: u32, hidden: &str) = "{consumer} receives up to {max} ‹message|messages› (invisible time {hidden})", "{consumer} 接收最多 {max} 条消息，不可见时间 {hidden}";
        ack(consumer: &str, msg: &str) = "{consumer} acknowledges {msg}", "{consumer} 确认 {msg}";
        ack_all(consumer: &str) = "{consumer} acknowledges all received messages", "{consumer} 确认所有已接收的消息";
        change_invisible(consumer: &str, msg: &str, hidden: &str) = "{consumer} changes the invisible time of {msg} to {hidden}", "{consumer} 将 {msg} 的不可见时间改为 {hidden}";
        proxy_added(proxy: &str) = "proxy {proxy} is added", "新增 Proxy {proxy}";
        use_proxy(party: &str, proxy: &str) = "{party} switches to {proxy}", "{party} 切换到 {proxy}";
        proxy_up(proxy: &str) = "{proxy} starts", "{proxy} 启动";
        proxy_down(proxy: &str) = "{proxy} stops", "{proxy} 停止";
        fail_requests(proxy: &str, request: &str, code: &str) = "{proxy} rejects {request} requests with {code}", "{proxy} 拒绝{request}请求，返回 {code}";
        serve_requests(proxy: &str, request: &str) = "{proxy} accepts {request} requests again", "{proxy} 恢复处理{request}请求";
        set_producer(producer: &str, setting: &str, value: &str) = "{producer}: {setting} is set to {value}", "{producer}：{setting} 设为 {value}";
        send_together(producer: &str, what: &str) = "{producer} sends {what} in one request", "{producer} 在一个请求中发送 {what}";
        constant(name: &str, value: &str) = "{name} is set to {value}", "{name} 设为 {value}";
        pauses(group: &str) = "{group} pauses consumption", "{group} 暂停消费";
        goes_on(group: &str) = "{group} resumes consumption", "{group} 恢复消费";
        handles_in(group: &str, time: &str) = "{group} takes {time} to process a message", "{group} 处理每条消息耗时 {time}";
        handles_between(group: &str, from: &str, to: &str) = "{group} takes {from} to {to} to process a message", "{group} 处理每条消息耗时 {from} 至 {to}";
        reset_latest(group: &str, place: &str) = "the offset of {group} on {place} is reset to the max offset", "将 {group} 在 {place} 上的消费位点重置到最大位点";
        takes_no_time(what: &str) = "the processing time for {what} is set to 0 ms", "{what} 的处理耗时设为 0 ms";
        more(first: &str, count: usize) = "{first} and {count} more", "{first} 及另外 {count} 条";
    }
}
