//! The glossary's names for faults and figures. Unlike its other terms, they are not marked in lessons.

use crate::i18n::catalogue;

catalogue! {
    ScreenTerms;
    plain {}
    with {}
    around {
        crashed =
            ["crashed", "The process ended without shutting down, as after kill -9 or when its host failed."],
            ["崩溃", "进程没有执行关闭流程就终止了，例如被 kill -9 或主机宕机。"];
        stopped =
            ["stopped", "The consumer has shut down gracefully; a listener call that it did not wait for may still be running."],
            ["已停止", "消费者已优雅停机；它没有等待的监听器调用可能仍在执行。"];
        down =
            ["down", "The broker or proxy is not running; a broker's messages are then only shown as stored."],
            ["停机", "Broker 或 Proxy 没有运行；此时 Broker 上的消息只显示为“已存储”。"];
        hung =
            ["hung", "The process is alive but does nothing, as in a long GC pause."],
            ["假死", "进程仍然存在，但不做任何事，例如长时间 GC 停顿。"];
        partitioned =
            ["partitioned", "The node is running, but the network drops its traffic with another node."],
            ["网络分区", "节点仍在运行，但它与另一个节点之间的网络不通。"];
        stalled =
            ["stalled", "The queue has messages to process and makes no progress."],
            ["停滞", "队列中有待处理的消息，却没有任何进展。"];
        attempt =
            ["attempt", "One try at processing a message; the first retry is attempt 2."],
            ["尝试", "对一条消息的一次处理；第一次重试就是第 2 次尝试。"];
        skipped =
            ["skipped", "The consumer offset has passed the message without a delivery."],
            ["已跳过", "消费位点越过了这条消息，但它从未被投递。"];
        processed =
            ["processed", "Messages with a successful listener call, each counted once, whether or not they were acknowledged."],
            ["已处理", "监听器成功处理过的消息；无论是否已确认，每条只计一次。"];
        waiting =
            ["waiting", "The messages that await their turn in a queue or a consumer; a queue's lag also counts those in flight."],
            ["等待", "在队列或消费者中排队的消息；队列的堆积量还包括消费中的消息。"];
        uncommitted =
            ["uncommitted", "Consumed messages that the broker's offset does not cover yet; the lag in consumerProgress includes them."],
            ["未提交", "已消费、但 Broker 上的位点尚未覆盖的消息；consumerProgress 显示的堆积包含这些消息。"];
        out_of_order =
            ["out of order", "Messages that were unfinished when a later one of their message group was processed."],
            ["乱序", "同一消息组的后续消息处理完成时，仍未完成的消息。"];
        overlapped =
            ["overlapped", "Messages that are not out of order, but were unfinished when a later one of their message group started."],
            ["处理重叠", "没有乱序，但在同一消息组的后续消息开始处理时仍未完成的消息。"];
        duplicates =
            ["duplicates", "Successful listener calls beyond a message's first, except those that an idempotent listener ignored."],
            ["重复", "一条消息在第一次之后的成功处理，不含被幂等监听器忽略的。"];
        failed_to_send =
            ["failed to send", "Messages that no broker stored, because their send failed."],
            ["发送失败", "因发送失败而没有被任何 Broker 存储的消息。"];
        lost =
            ["lost", "Messages that a broker accepted and that were destroyed or skipped without being processed."],
            ["丢失", "Broker 已接收，但未经处理就被销毁或跳过的消息。"];
    }
}

impl ScreenTerms {
    /// Returns each name with its definition.
    pub(super) fn all(self) -> Vec<[&'static str; 2]> {
        vec![
            self.crashed(),
            self.stopped(),
            self.down(),
            self.hung(),
            self.partitioned(),
            self.stalled(),
            self.attempt(),
            self.skipped(),
            self.processed(),
            self.waiting(),
            self.uncommitted(),
            self.out_of_order(),
            self.overlapped(),
            self.duplicates(),
            self.failed_to_send(),
            self.lost(),
        ]
    }
}
