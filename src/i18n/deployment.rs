//! Texts about client IDs, allocation strategies and broadcasting.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::ids::{ClientId, GroupId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::property::{Property, Strategy};

use crate::sentence::Speaker;

crate::catalogue! {
    /// Texts about client IDs, allocation strategies and broadcasting.
    DeploymentText;
    plain {
        broadcasting = "broadcasting", "广播消费";
        circle = "circle allocation", "环形分配";
        average = "average allocation", "平均分配";
        unallocated = "No consumer takes this queue, because the members of the consumer group compute their shares inconsistently.", "没有消费者认领该队列，因为消费组各成员计算出的分配结果不一致。";
        dropped = "The listener failed, and the consumer dropped the message: broadcasting mode has no retries.", "监听器消费失败，消费者丢弃了这条消息：广播消费模式不会重试。";
        dead = "The message was moved to the dead-letter queue. It no longer blocks other messages.", "消息已进入死信队列，不再阻塞其他消息。";
        cause_never_locked = "Before 4.9.5, an orderly consumer pulls only after it has renewed the queue's lock. A broadcasting consumer renews no locks, so it never pulls.", "4.9.5 之前，顺序消费者要在续约队列锁之后才会拉取消息。广播消费者从不续约，因此永远不会拉取。";
        dropped_rule = "In broadcasting mode, a concurrent listener's failed message is dropped", "在广播消费模式下，并发监听器消费失败的消息会被丢弃";
    }
    with {
        uses(owner: &str, what: &str) = "{owner} uses {what}", "{owner} 使用{what}";
        uses_id(consumer: &str, id: &str) = "{consumer} uses client ID {id}", "{consumer} 使用客户端 ID {id}";
        is_idempotent(group: &str) = "The listener of {group} is idempotent", "{group} 的监听器是幂等的";
        fails_on_interrupt(group: &str) = "A listener call of {group} fails when a shutdown interrupts it", "{group} 的监听器调用被停机中断时立即失败";
        ignores_interrupt(group: &str) = "A listener call of {group} continues when a shutdown interrupts it", "{group} 的监听器调用被停机中断时继续执行";
        fails_at_random(group: &str, share: &str) = "{share} of the listener calls of {group} fail at random", "{group} 的监听器调用有 {share} 随机失败";
        sets(owner: &str, name: &str, value: &str) = "{owner} sets {name} to {value}", "{owner} 将 {name} 设为 {value}";
        skips_retries(group: &str) = "{group} sets delayLevelWhenNextConsume to -1, so the broker does not retry its failed messages.", "{group} 将 delayLevelWhenNextConsume 设为 -1，因此 Broker 不会重试其消费失败的消息。";
        brokers_use(name: &str, value: &str) = "Brokers that start from now on use {name}={value}", "此后启动的 Broker 使用 {name}={value}";
        slave_added(slave: &str, master: &str) = "{slave} is a slave of {master}", "{slave} 是 {master} 的从节点";
        lagging_slave_added(slave: &str, master: &str, lag: &str) = "{slave} is a slave of {master}, {lag} behind", "{slave} 是 {master} 的从节点，复制延迟 {lag}";
        loses_disk(broker: &str) = "{broker} loses its disk", "{broker} 的磁盘损坏";
        cause_lock_refused(client: &str) = "Before 5.3.2, an orderly consumer needs the queue's lock to start, also in broadcasting mode. {client} was refused until another consumer's lease had ended.", "5.3.2 之前，顺序消费者即使在广播消费模式下也要先获得队列锁才能开始消费。{client} 的加锁请求被拒绝，只能等待其他消费者的租约到期。";
        uses_clustering(group: &str) = "{group} uses clustering", "{group} 使用集群消费";
        needs_ids(group: &str) = "Give each consumer in {group} its own client ID.", "为 {group} 的每个消费者设置不同的客户端 ID。";
        needs_clustering(group: &str) = "Use clustering mode for {group}, so that failed messages are retried.", "让 {group} 使用集群消费模式，使消费失败的消息能够重试。";
        cause_same_id(first: &str, second: &str, id: &str) = "{first} and {second} have the same client ID, {id}. Both take the same queues and share their locks, and the remaining queues have no consumer. Give each process its own instanceName.", "{first} 与 {second} 的客户端 ID 相同，都是 {id}。两者认领相同的队列并共用队列锁，其余队列则无人消费。请为每个进程设置不同的 instanceName。";
        cause_mixed(first: &str, second: &str) = "{first} and {second} use different allocation strategies (allocateMessageQueueStrategy). Each computes its own share, so some queues are taken twice and others not at all.", "{first} 与 {second} 的分配策略（allocateMessageQueueStrategy）不同。两者各自计算应得的队列，导致有的队列被重复认领，有的无人认领。";
        cause_no_file(client: &str) = "{client} consumes in broadcasting mode and found no saved offset when it restarted, so it started at the end of the queue. The offsets are in a local file whose path contains the client ID (LocalFileOffsetStore).", "{client} 使用广播消费，重启时没有找到已保存的位点，于是从队列末尾开始消费。位点保存在本地文件中，文件路径包含客户端 ID（LocalFileOffsetStore）。";
        cause_dropped(client: &str) = "The listener of {client} failed. In broadcasting mode, a concurrent listener's failed message is logged and dropped, so retry inside the listener or use one consumer group per instance.", "{client} 的监听器消费失败。在广播消费模式下，并发监听器消费失败的消息只会记录日志，随后被丢弃。请在监听器内部重试，或为每个实例单独创建消费组。";
        cause_stuck(client: &str) = "{client} is stuck independently of the others: in broadcasting mode, each consumer has its own offsets, and the broker does not report their lag. Check {client}'s listener and its connection to the broker.", "{client} 的阻塞与其他消费者无关：在广播消费模式下，每个消费者各自维护位点，Broker 不会报告它的堆积。请检查该消费者的监听器及其与 Broker 的连接。";
        cause_crashed(client: &str) = "{client} crashed before it saved its offset to its local file, so it processed the messages again after its restart. Make the listener idempotent.", "{client} 在把位点保存到本地文件之前崩溃，因此重启后再次处理了这些消息。请保证监听器幂等。";
        log_dropped(group: &str, msg: &str) = "A consumer of {group} dropped {msg} after it failed: broadcasting mode has no retries.", "{group} 的消费者丢弃了消费失败的 {msg}：广播消费模式不会重试。";
        unallocated_same_id(first: &str, second: &str) = "No consumer takes this queue. {first} and {second} have the same client ID, so both take the same queues and ignore the rest.", "没有消费者认领该队列。{first} 与 {second} 的客户端 ID 相同，两者认领了相同的队列，其余队列无人认领。";
        unallocated_mixed(first: &str, second: &str) = "No consumer takes this queue. {first} and {second} use different allocation strategies, so each leaves it to another member.", "没有消费者认领该队列。{first} 与 {second} 的分配策略不同，各自都认为该队列属于其他成员。";
    }
}

impl Speaker<'_> {
    /// Describes the command that sets a property.
    pub(crate) fn property(&self, property: &Property) -> String {
        let (text, owner) = (DeploymentText(self.locale), property.owner());
        match property {
            Property::ClientId { id, .. } => text.uses_id(owner, id),
            Property::Strategy { strategy: Strategy::Circle, .. } => {
                text.uses(owner, text.circle())
            }
            Property::MessageModel { broadcasting: true, .. } => {
                text.uses(owner, text.broadcasting())
            }
            Property::MessageModel { .. } => text.uses_clustering(owner),
            Property::Strategy { strategy: Strategy::Average, .. } => {
                text.uses(owner, text.average())
            }
            Property::BrokerSetting { .. } => {
                text.brokers_use(property.kind().descriptor().name, &property.value())
            }
            Property::Idempotent { .. } => text.is_idempotent(owner),
            Property::OnInterrupt { fails: true, .. } => text.fails_on_interrupt(owner),
            Property::OnInterrupt { fails: false, .. } => text.ignores_interrupt(owner),
            Property::FailureRate { .. } => text.fails_at_random(owner, &property.value()),
            _ => {
                let descriptor = property.kind().descriptor();
                let name = Some(descriptor.name).filter(|name| !name.is_empty());
                text.sets(owner, name.unwrap_or(descriptor.keyword), &property.value())
            }
        }
    }

    /// Describes the start of a slave.
    pub(crate) fn slave_added(&self, name: &str, master: &str, lag_ms: Ms) -> String {
        let text = DeploymentText(self.locale);
        match lag_ms {
            0 => text.slave_added(name, master),
            _ => text.lagging_slave_added(name, master, &lockstep_scenario::write_time(lag_ms)),
        }
    }

    /// Explains why no member of a classic consumer's group allocates a queue to itself.
    pub(crate) fn unallocated(&self, client: ClientId) -> Option<String> {
        let (text, world) = (DeploymentText(self.locale), self.world);
        let group = world.clients.get(client.index())?.classic()?.group;
        Some(match (world.same_client_id(group), world.mixed_strategies(group)) {
            (Some((a, b)), _) => text.unallocated_same_id(self.client(a), self.client(b)),
            (_, Some((a, b))) => text.unallocated_mixed(self.client(a), self.client(b)),
            _ => text.unallocated().to_owned(),
        })
    }

    /// Returns the sentence that a consumer group skips the broker's retries, if it does.
    pub(crate) fn skipped_retries(&self, group: GroupId) -> Option<String> {
        let shared = &self.world.shared;
        let is_concurrent = shared.group(group).listener == ListenerKind::Concurrent
            && self.world.clients.iter().any(|p| p.group() == group && p.classic().is_some());
        (is_concurrent && shared.names.listener_options(group).next_delay_level < 0)
            .then(|| DeploymentText(self.locale).skips_retries(self.group(group)))
    }
}
