//! The conditions for order that the summary page lists, with the advice for each client.

/// Each text is in English and in Chinese.
pub(crate) struct Condition {
    pub name: [&'static str; 2],
    pub broken_by: [&'static str; 2],
    pub remoting: [&'static str; 2],
    pub grpc: [&'static str; 2],
    pub lessons: &'static [&'static str],
}

pub(crate) const CONDITIONS: [Condition; 6] = [
    Condition {
        name: ["Send one at a time", "逐条发送"],
        broken_by: [
            "Two producers or threads for one message group; asynchronous sends; going on after a failed send.",
            "同一消息组由两个生产者或线程发送；异步发送；发送失败后继续发送下一条。",
        ],
        remoting: [
            "Call the synchronous `send` from one thread. Resend a failed message before the next.",
            "在一个线程中同步调用 `send`。先重发失败的消息，再发下一条。",
        ],
        grpc: ["The same: `send`, not `sendAsync`.", "同上：使用 `send`，不用 `sendAsync`。"],
        lessons: &["C3", "2.2"],
    },
    Condition {
        name: ["Keep a message group in one queue", "同一消息组进入同一队列"],
        broken_by: [
            "Round-robin; a change in the number of queues; a broker that leaves the route.",
            "轮询选择队列；队列数量变化；Broker 从路由中消失。",
        ],
        remoting: [
            "Pass `SelectMessageQueueByHash` and the sharding key to `send`.",
            "向 `send` 传入 `SelectMessageQueueByHash` 和分区键。",
        ],
        grpc: [
            "Call `setMessageGroup`, and create the topic with `updateTopic -a +message.type=FIFO`.",
            "调用 `setMessageGroup`，并以 `updateTopic -a +message.type=FIFO` 创建主题。",
        ],
        lessons: &["C2", "9.3", "2.6"],
    },
    Condition {
        name: ["Do not delay ordered messages", "顺序消息不要延迟"],
        broken_by: [
            "A delay: the message joins its queue only when it is due.",
            "延迟：消息到期后才进入队列。",
        ],
        remoting: [
            "Use `setDelayTimeLevel` only for messages that need no order.",
            "只对不要求顺序的消息使用 `setDelayTimeLevel`。",
        ],
        grpc: [
            "Leave out `setDeliveryTimestamp`: the builder rejects it together with a message group.",
            "不要调用 `setDeliveryTimestamp`：消息构建器不允许它与消息组同时设置。",
        ],
        lessons: &["C12", "7.4"],
    },
    Condition {
        name: ["Process one at a time", "逐条处理"],
        broken_by: [
            "A concurrent listener; returning while another thread does the work.",
            "并发监听器；把工作交给其他线程后立即返回。",
        ],
        remoting: ["Register a `MessageListenerOrderly`.", "注册 `MessageListenerOrderly`。"],
        grpc: [
            "Create the consumer group with `updateSubGroup -o true` (`consumeMessageOrderly`); the topic's `-o` is another setting. On an existing group, omitted options are reset. Process a batch in sequence, and stop at the first failure.",
            "用 `updateSubGroup -o true`（`consumeMessageOrderly`）创建消费组；主题的 `-o` 是另一项设置。对已有消费组执行时，省略的选项会被重置。一批消息要依次处理，遇到失败立即停止。",
        ],
        lessons: &["C1", "3.3"],
    },
    Condition {
        name: ["Skip nothing", "不跳过消息"],
        broken_by: [
            "The retry limit, after which later messages go ahead; an offset reset that moves forward.",
            "达到最大重试次数后，后续消息继续处理；向前重置位点。",
        ],
        remoting: [
            "With `maxReconsumeTimes` at -1, an orderly listener retries forever and blocks the queue. Alert on that.",
            "`maxReconsumeTimes` 为 -1 时，顺序监听器会无限重试并阻塞队列，请为此设置告警。",
        ],
        grpc: [
            "Set the group's `retryMaxTimes`, 16 by default, to outlast an outage. Monitor the dead-letter queue.",
            "把消费组的 `retryMaxTimes`（默认为 16）设得足以撑过故障。请监控死信队列。",
        ],
        lessons: &["C8", "C9"],
    },
    Condition {
        name: ["Make a repeat harmless", "让重复消息无害"],
        broken_by: [
            "A listener that is not idempotent. Crashes, rebalances and resends all repeat messages.",
            "监听器不幂等。崩溃、重平衡和重发都会造成消息重复。",
        ],
        remoting: [
            "Deduplicate by a business key. Stop with `shutdown()`, and set `awaitTerminationMillisWhenShutdown` long enough to finish the cached messages. At its default, 0, the locks are released during a call.",
            "按业务键去重。用 `shutdown()` 停止，并让 `awaitTerminationMillisWhenShutdown` 足够处理完缓存的消息。它默认为 0，调用尚未结束就会释放锁。",
        ],
        grpc: [
            "Deduplicate too. Give `receive` an invisible time that is longer than the work. On proxies 5.1.4 to 5.3.3, a PushConsumer's batch and its retries must end within 60 s.",
            "同样需要去重。传给 `receive` 的不可见时间要长于处理耗时。在 5.1.4 至 5.3.3 的 Proxy 上，PushConsumer 的一批消息连同重试必须在 60 秒内结束。",
        ],
        lessons: &["C10", "C7", "C11", "6.9"],
    },
];

#[cfg(test)]
mod tests;
