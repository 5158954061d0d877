//! Sentences of the log about proxies, POP and gRPC clients.

crate::catalogue! {
    /// Log sentences about gRPC/POP.
    PopLog;
    plain {
        no_answer = "no response", "无响应";
        arrival = "a new message arrived", "有新消息到达";
        acked = "an ack unblocked the queue", "消息已确认，队列解除阻塞";
        lock_free = "a timer fired to unblock the queue", "解除队列阻塞的定时器已触发";
        chain = "messages were still available after another receive request completed", "上一个接收请求结束后，队列中仍有可投递的消息";
        expiry = "the long poll is about to time out", "长轮询即将超时";
        too_long = "the 3-hour limit for extending the invisible time was reached", "累计续期时长已达到 3 小时的上限";
        client_gone = "the consumer is offline", "消费者已下线";
        renew_failed = "the broker rejected the renewal request or did not respond", "续期请求被 Broker 拒绝或未得到响应";
    }
    with {
        endpoint(producer: &str, msg: &str, broker: &str) = "{producer} is sending {msg} to the proxy for {broker}.", "{producer} 向 {broker} 对应的 Proxy 发送 {msg}。";
        endpoint_again(producer: &str, msg: &str, broker: &str, attempt: u8) = "{producer} is resending {msg} to the proxy for {broker} (attempt {attempt}).", "{producer} 向 {broker} 对应的 Proxy 重新发送 {msg}（第 {attempt} 次尝试）。";
        send_attempt_failed(producer: &str, msg: &str, attempt: u8, code: &str, next: &str) = "{producer} failed to send {msg} (attempt {attempt}): {code}. Retrying at {next}.", "{producer} 第 {attempt} 次发送 {msg} 失败（{code}），将于 {next} 重试。";
        registered(proxy: &str, client: &str) = "{client} registered with {proxy}.", "{client} 已注册到 {proxy}。";
        dropped_silent(proxy: &str, client: &str) = "{proxy} unregistered {client}: heartbeat timeout.", "{proxy} 移除 {client}：心跳超时。";
        dropped(proxy: &str, client: &str) = "{proxy} unregistered {client}.", "{proxy} 移除 {client}。";
        stale_route(proxy: &str, topic: &str) = "{proxy} used a stale route for {topic} while refreshing its cache.", "{proxy} 刷新缓存期间仍使用 {topic} 的旧路由。";
        stale_broker(proxy: &str, broker: &str) = "{proxy} used a stale address for {broker} while refreshing its cache.", "{proxy} 刷新缓存期间仍使用 {broker} 的旧地址。";
        broker_unknown(proxy: &str, broker: &str, client: &str, msg: &str) = "{proxy} rejected {client}'s receipt handle for {msg}: {broker} is not in the route (INVALID_RECEIPT_HANDLE).", "{proxy} 拒绝了 {client} 为 {msg} 提交的消息句柄：路由中没有 {broker}（INVALID_RECEIPT_HANDLE）。";
        transaction_unknown(proxy: &str, msg: &str) = "{proxy} cannot end the transaction for {msg}: its record of the half message is missing or has expired. The broker will check the status later.", "{proxy} 无法结束 {msg} 的事务：Proxy 上没有这条半事务消息的记录，或记录已过期。Broker 稍后将发起回查。";
        stale_type(proxy: &str, topic: &str) = "{proxy} used a stale message type for {topic} while refreshing its cache.", "{proxy} 刷新缓存期间仍使用 {topic} 的旧消息类型。";
        stale_group(proxy: &str, group: &str) = "{proxy} used stale settings for {group} while refreshing its cache.", "{proxy} 刷新缓存期间仍使用 {group} 的旧配置。";
        popped(msg: &str, queue: &str, group: &str, until: &str) = "The broker delivered {msg} from {queue} to {group}; it is invisible until {until}.", "Broker 将 {queue} 中的 {msg} 投递给 {group}，消息在 {until} 前不可见。";
        popped_again(msg: &str, queue: &str, group: &str, attempt: u16, until: &str) = "The broker redelivered {msg} from {queue} to {group} (attempt {attempt}); it is invisible until {until}.", "Broker 将 {queue} 中的 {msg} 重新投递给 {group}（第 {attempt} 次投递），消息在 {until} 前不可见。";
        blocked(group: &str, queue: &str, offset: u32, until: &str) = "{queue} is blocked for {group}: the message at offset {offset} has not been acknowledged and is invisible until {until}.", "{queue} 中的消息暂时无法投递给 {group}：位点 {offset} 的消息尚未确认，其不可见时间到 {until} 才结束。";
        parked(group: &str, queue: &str, until: &str) = "The broker is holding a receive request from {group} until {until}: no messages are available in {queue}.", "{queue} 暂无可投递的消息，Broker 将 {group} 的接收请求挂起至 {until}。";
        parked_all(group: &str, until: &str) = "The broker is holding a receive request from {group} until {until}: no messages are available in any queue.", "所有队列均无可投递的消息，Broker 将 {group} 的接收请求挂起至 {until}。";
        woken_all(group: &str, why: &str) = "A pending receive request from {group} rechecked all queues: {why}.", "{group} 的长轮询请求被唤醒，重新检查所有队列：{why}。";
        woken(group: &str, queue: &str, why: &str) = "A pending receive request from {group} rechecked {queue}: {why}.", "{group} 的长轮询请求被唤醒，重新检查 {queue}：{why}。";
        ack_next(group: &str, msg: &str, queue: &str, next: u32) = "{msg} was acknowledged; the offset of {group} on {queue} is now {next}.", "{msg} 已确认，{group} 在 {queue} 上的消费位点为 {next}。";
        ack_nothing(group: &str, msg: &str, queue: &str) = "The ack for {msg} had no effect for {group} on {queue}: either it refers to an earlier delivery, or the rest of the batch is still unacknowledged.", "{msg} 的确认请求未改变 {group} 在 {queue} 上的消费进度。原因是该请求使用了之前投递时的旧句柄，或同一批中还有消息未确认。";
        ack_below(group: &str, msg: &str, queue: &str) = "The ack for {msg} had no effect: the offset of {group} on {queue} is already past that message.", "{msg} 的确认请求被忽略：{group} 在 {queue} 上的消费位点已越过该消息。";
        ack_noted(group: &str, msg: &str, queue: &str) = "The broker recorded the ack from {group} for {msg} in {queue}.", "Broker 已记录确认结果：{group} 已确认 {queue} 中的 {msg}。";
        ack_illegal(group: &str, msg: &str, queue: &str) = "The broker rejected the ack for {msg}: it was never delivered to {group} from {queue} (MESSAGE_ILLEGAL).", "Broker 拒绝了 {msg} 的确认请求：{group} 未通过 POP 从 {queue} 获取过该消息（MESSAGE_ILLEGAL）。";
        ack_unwritten(msg: &str, queue: &str) = "The ack for {msg} in {queue} returned SUCCESS but was not stored because the disk is full. The message will be redelivered.", "{queue} 中 {msg} 的确认请求返回了 SUCCESS，但磁盘已满，Broker 未能保存确认记录。该消息将被重新投递。";
        ack_unreadable(msg: &str, queue: &str) = "The broker rejected the ack for {msg}: {queue} is no longer a read queue of the topic (MESSAGE_ILLEGAL).", "Broker 拒绝了 {msg} 的确认请求：{queue} 已不是该主题的读队列（MESSAGE_ILLEGAL）。";
        ack_no_message(msg: &str, queue: &str) = "The broker rejected the ack for {msg}: its offset is out of range for {queue} (NO_MESSAGE).", "Broker 拒绝了 {msg} 的确认请求：位点超出 {queue} 的范围（NO_MESSAGE）。";
        invisible(msg: &str, queue: &str, until: &str) = "{msg} in {queue} is now invisible until {until}.", "{queue} 中 {msg} 的不可见时间已修改，该消息将于 {until} 重新可见。";
        offset_chosen(group: &str, queue: &str, offset: u32) = "{group} started consuming {queue} at offset {offset}.", "{group} 从位点 {offset} 开始消费 {queue}。";
        revived(msg: &str, queue: &str, group: &str) = "{msg} in {queue} was not acknowledged in time and was copied to the retry topic of {group}.", "{queue} 中的 {msg} 超时未确认，已复制到 {group} 的重试主题。";
        order_saved(broker: &str) = "{broker} persisted its state for ordered POP consumption.", "{broker} 已持久化 POP 顺序消费状态。";
        received(client: &str, msg: &str, queue: &str) = "{client} received {msg} from {queue}.", "{client} 收到 {queue} 中的 {msg}。";
        received_again(client: &str, msg: &str, queue: &str, attempt: u16) = "{client} received {msg} from {queue} again (attempt {attempt}).", "{client} 再次收到 {queue} 中的 {msg}（第 {attempt} 次投递）。";
        received_nothing(client: &str) = "{client}'s receive request returned no messages.", "{client} 的接收请求未返回消息。";
        receive_failed(client: &str, code: &str) = "{client}'s receive request failed: {code}.", "{client} 的接收请求失败：{code}。";
        renewed(proxy: &str, msg: &str, client: &str, times: u16, until: &str) = "{proxy} extended the invisible time of {msg} for {client} until {until} (renewal {times}).", "{proxy} 代 {client} 续期，将 {msg} 的不可见时间延长至 {until}（第 {times} 次续期）。";
        handle_released(proxy: &str, msg: &str, until: &str) = "{proxy} released {msg} because its consumer is offline. The message becomes visible at {until}.", "消费者已离线，{proxy} 释放了 {msg}。消息将于 {until} 重新可见。";
        renewal_ended(proxy: &str, msg: &str, why: &str, until: &str) = "{proxy} stopped extending the invisible time of {msg}: {why}. The message becomes visible at {until}.", "{proxy} 停止延长 {msg} 的不可见时间：{why}。消息将于 {until} 重新可见。";
        handle_expired(client: &str, msg: &str, queue: &str) = "The proxy rejected {client}'s expired receipt handle for {msg} in {queue} (INVALID_RECEIPT_HANDLE).", "Proxy 拒绝了 {client} 的请求：{queue} 中 {msg} 的消息句柄已过期（INVALID_RECEIPT_HANDLE）。";
        act_ack(msg: &str) = "acknowledge {msg}", "确认 {msg}";
        act_change(msg: &str) = "change the invisible time of {msg}", "修改 {msg} 的不可见时间";
        act_dead(msg: &str) = "move {msg} to the dead-letter queue", "将 {msg} 转入死信队列";
        act_failed(client: &str, act: &str, code: &str) = "{client} failed to {act}: {code}. The request will not be retried.", "{client} 未能{act}：{code}。该请求不再重试。";
        act_again(client: &str, act: &str, code: &str, next: &str) = "{client} failed to {act}: {code}. Retrying at {next}.", "{client} 未能{act}：{code}。该请求将于 {next} 重试。";
        attempt_failed_hidden(msg: &str, client: &str, attempt: u16, over: &str) = "{client} failed to process {msg} (attempt {attempt}). Its invisible time ends at {over}.", "{client} 第 {attempt} 次处理 {msg} 失败。该消息的不可见时间将于 {over} 结束。";
        attempt_failed(msg: &str, client: &str, attempt: u16, next: &str) = "{client} failed to process {msg} (attempt {attempt}). Retrying at {next}.", "{client} 第 {attempt} 次处理 {msg} 失败，将于 {next} 重试。";
        forwarded(client: &str, msg: &str, attempt: u16) = "{client} stopped retrying {msg} after attempt {attempt} and asked the proxy to move it to the dead-letter queue.", "{client} 处理 {msg} 失败 {attempt} 次后停止重试，并请求 Proxy 将该消息转入死信队列。";
        dead_on_receive(proxy: &str, msg: &str, group: &str, attempt: u16) = "{proxy} moved {msg} to the dead-letter queue of {group} instead of delivering it: retry limit reached after {attempt} ‹attempt|attempts›.", "{proxy} 在处理接收请求时将 {msg} 转入 {group} 的死信队列：重试次数已用尽（已投递 {attempt} 次）。";
        filtered(proxy: &str, msg: &str, group: &str) = "{proxy} acknowledged {msg} without delivering it: {group} does not subscribe to its tag.", "{group} 未订阅 {msg} 的 Tag，因此 {proxy} 直接确认了该消息，不再投递。";
    }
}
