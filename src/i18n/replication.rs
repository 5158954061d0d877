//! Texts about masters, slaves and failover.

use lockstep_analysis::explain::FailoverObstacle;
use lockstep_sim::base::code::Code;
use lockstep_sim::base::ids::{BrokerId, Party};
use lockstep_sim::protocol::fact::SendStatus;
use lockstep_sim::protocol::fact::{Fact, FactRecord};

use crate::sentence::Speaker;

crate::catalogue! {
    /// Texts about masters, slaves and failover.
    ReplicationText;
    plain {
        down = "down", "已停机";
        up_to_date = "all copied", "消息已同步";
        standby = "serves no pulls", "不提供拉取";
        serves_pulls = "serves pulls", "提供拉取";
        acts_as_master = "acts as master", "代理主节点";
        diverged = "ahead of its master", "数据多于主节点";
        lost = "The broker lost its copy of the message.", "Broker 上存储的这条消息已丢失。";
        done_lost = "The consumer group has consumed the message. The broker has lost its copy since.", "消费组已成功消费该消息，此后 Broker 上存储的记录已丢失。";
        passed = "The broker lost the end of this queue. This message was stored afterwards at an offset lower than the consumer offset, so it will never be consumed.", "Broker 丢失了该队列末尾的数据。该消息在此之后写入，消息位点小于消费位点，因此永远不会被消费。";
        awaits_slaves = "The master has stored the message, and consumers can read it. As a SYNC_MASTER, it responds to the producer only when the message has reached a slave.", "主节点已存储该消息，消费者已经可以读取。作为 SYNC_MASTER，它要等消息复制到从节点之后才响应生产者。";
        offsets_start_again = "Its queues start again at offset 0, so a consumer that keeps its old offset can skip new messages below it. Messages skipped in this way are still stored.", "它的队列重新从位点 0 开始，保留旧位点的消费者可能跳过位点更小的新消息。这样被跳过的消息仍然保存在 Broker 上。";
        rule = "A lost disk takes its messages with it. A slave keeps the copies that it has received, but replication runs only from master to slave, so a master that starts with an empty disk gets none of them back.", "磁盘损坏后，其上的消息随之丢失。从节点保留已复制的副本，但复制只从主节点到从节点单向进行，以空磁盘启动的主节点无法取回这些消息。";
        too_few_replicas = "Fewer than inSyncReplicas replicas were alive, so the master refused the send with IN_SYNC_REPLICAS_NOT_ENOUGH and stored nothing.", "存活的副本数少于 inSyncReplicas，主节点以 IN_SYNC_REPLICAS_NOT_ENOUGH 拒绝了发送，没有存储消息。";
    }
    with {
        behind(count: usize) = "{count} behind", "落后 {count} 条";
        at_slave(sentence: &str, slave: &str) = "{sentence} (slave {slave})", "{sentence}（从节点 {slave}）";
        sent_with_status(producer: &str, msg: &str, status: &str) = "{producer} sent {msg} and got the status {status}.", "{producer} 发送了 {msg}，返回状态为 {status}。";
        send_refused(producer: &str, msg: &str, status: &str) = "The master refused {msg} from {producer}: {status}.", "主节点拒绝了 {producer} 发送的 {msg}：{status}。";
        slave_started(slave: &str) = "The slave {slave} started.", "从节点 {slave} 已启动。";
        stopped_without_disk(broker: &str) = "{broker} stopped because its disk failed.", "{broker} 因磁盘损坏而停机。";
        started_without_data(broker: &str) = "{broker} started with an empty disk.", "{broker} 以空磁盘启动。";
        lost_with_disk(msg: &str, broker: &str) = "{msg} was lost because the disk of {broker} had failed.", "{broker} 的磁盘损坏，{msg} 因此丢失。";
        destroy_disk(broker: &str) = "Destroy the disk of {broker}", "损坏 {broker} 的磁盘";
        master_down(master: &str) = "The master {master} is down, and no slave can deliver the message to this consumer group.", "主节点 {master} 已停机，没有从节点能向该消费组投递这条消息。";
        no_locks(slave: &str) = "An orderly consumer needs the queue's lock, and it requests locks only from a master, not from the slave {slave}.", "顺序消费者需要持有队列锁，而它只向主节点申请锁，不会向从节点 {slave} 申请。";
        no_quorum(broker: &str) = "With lockInStrictMode, {broker} grants a lock only if a majority of totalReplicas agrees, and too few replicas are running.", "开启 lockInStrictMode 后，{broker} 须得到 totalReplicas 中过半副本的同意才授予锁，而运行中的副本不足。";
        no_peers(broker: &str) = "With lockInStrictMode, {broker} grants a lock only if a majority of totalReplicas agrees. It asks no other replica, because enableSlaveActingMaster is false.", "开启 lockInStrictMode 后，{broker} 须得到 totalReplicas 中过半副本的同意才授予锁。由于 enableSlaveActingMaster 为 false，它不会询问其他副本。";
        no_pulls(slave: &str) = "The slave {slave} rejects pulls, because slaveReadEnable is false.", "slaveReadEnable 为 false，从节点 {slave} 拒绝拉取请求。";
        not_replicated(slave: &str) = "The message had not reached the slave {slave} when the master stopped.", "主节点停机时，该消息尚未复制到从节点 {slave}。";
        uses_slave(client: &str, slave: &str) = "The master is down, and {client} reads from the slave {slave}.", "主节点已停机，{client} 改从从节点 {slave} 读取。";
        outdated_route(client: &str, uses: &str, interval: &str) = "The route that {client} has cached still leads to {uses}. A consumer reads the route every {interval}.", "{client} 缓存的路由仍指向 {uses}。消费者每隔 {interval} 更新一次路由。";
        stored_despite_failure(msg: &str, at: &str) = "The send of {msg} failed at {at}, but the broker stored the message. Sending it again would store a second copy.", "{msg} 的发送在 {at} 报告失败，但 Broker 存储了这条消息。再次发送会写入第二份。";
        timed_out_at_master(msg: &str) = "The master stored {msg}, so consumers can read it. As a SYNC_MASTER it then waited for its slaves, and too few had confirmed the message when the send timed out.", "主节点已存储 {msg}，消费者可以读取。作为 SYNC_MASTER，它随后等待从节点确认；直到发送超时，确认收到的从节点仍然不足。";
        not_replicated_status(msg: &str, status: &str) = "The send of {msg} returned {status}, not SEND_OK, and threw no exception. The master has stored the message, but too few slaves confirmed it.", "{msg} 的发送返回了 {status} 而非 SEND_OK，且没有抛出异常。主节点已存储该消息，但确认收到的从节点不足。";
        disk_lost(broker: &str) = "{broker} started again with an empty disk. Replication runs only from master to slave, so it got no messages back from its slaves.", "{broker} 以空磁盘重新启动。复制只从主节点流向从节点，它不会从从节点取回消息。";
        disk_lost_unreplicated(broker: &str) = "{broker} lost its disk before the message had reached a slave.", "消息尚未复制到从节点，{broker} 的磁盘就已损坏。";
        disk_lost_alone(broker: &str) = "{broker} lost its disk, and with it all messages and consumer offsets.", "{broker} 的磁盘已损坏，其上的消息和消费位点全部丢失。";
        no_failover(master: &str, why: &str) = "The master {master} was down. {why}", "主节点 {master} 曾停机。{why}";
        master_has_old_offsets(master: &str, slave: &str) = "While {master} was unavailable, the consumer committed its offset to the slave {slave}. {master} did not take that offset over, so the next consumer started at the older one.", "{master} 不可用期间，消费者把位点提交到了从节点 {slave}。{master} 没有取回该位点，下一个消费者因此从较旧的位点开始消费。";
        slave_has_old_offsets(slave: &str) = "The consumer started at the offset that the slave {slave} had. A slave copies the master's consumer offsets only periodically, so that offset was out of date.", "消费者从从节点 {slave} 上的位点开始消费。从节点只是定期复制主节点的消费位点，该位点已经过时。";
        locks_not_shared(first: &str, at_first: &str, second: &str, at_second: &str) = "{first} held the queue's lock at {at_first} while {at_second} granted it to {second}. Each replica has its own lock table.", "{first} 在 {at_first} 上持有队列锁，而 {at_second} 又把锁授予了 {second}。每个副本各有一张锁表。";
    }
}

impl Speaker<'_> {
    /// Adds the slave that took part to the sentence of a fact, if the fact is about that replica.
    pub(crate) fn at_replica(&self, sentence: String, record: &FactRecord) -> String {
        match (record.slave, record.fact) {
            (
                Some(slave),
                Fact::LockGranted { .. }
                | Fact::LockRefused { .. }
                | Fact::LockReleased { .. }
                | Fact::OffsetCommitted { .. }
                | Fact::QueueAdded { .. }
                | Fact::MessagesPulled { .. }
                | Fact::PullHeld { .. }
                | Fact::PullPostponed { .. },
            ) => ReplicationText(self.locale).at_slave(&sentence, self.party(Party::Broker(slave))),
            _ => sentence,
        }
    }

    /// Returns the state of a slave in a few words.
    pub fn slave_state(&self, id: BrokerId) -> String {
        let (text, world) = (ReplicationText(self.locale), self.world);
        let slave = &world.brokers[id.index()];
        let master = &world.brokers[world.shared.names.master_of(id).index()];
        let behind = master.store.record_count().saturating_sub(slave.store.record_count());
        let state = match () {
            _ if !slave.up => text.down(),
            _ if slave.acts_as_master(&world.shared) => text.acts_as_master(),
            _ if !master.up && slave.replica_config(&world.shared).slave_serves_pulls => {
                text.serves_pulls()
            }
            _ if !master.up => text.standby(),
            _ if world.has_diverged(id) => text.diverged(),
            _ if behind > 0 => return text.behind(behind),
            _ => text.up_to_date(),
        };
        state.to_owned()
    }

    pub(crate) fn failover_obstacle(&self, slave: BrokerId, obstacle: FailoverObstacle) -> String {
        let (text, slave) = (ReplicationText(self.locale), self.party(Party::Broker(slave)));
        match obstacle {
            FailoverObstacle::NoLocks => text.no_locks(slave),
            FailoverObstacle::NoQuorum => text.no_quorum(slave),
            FailoverObstacle::NoPulls => text.no_pulls(slave),
            FailoverObstacle::NotReplicated => text.not_replicated(slave),
        }
    }

    /// Explains why a running master grants no lock in strict mode.
    pub(crate) fn no_lock_quorum(&self, master: BrokerId) -> String {
        let (text, name) = (ReplicationText(self.locale), self.party(Party::Broker(master)));
        let config = self.world.brokers[master.index()].replica_config(&self.world.shared);
        if config.slave_acts_as_master { text.no_quorum(name) } else { text.no_peers(name) }
    }

    pub(crate) fn send_status(&self, msg: &str, status: SendStatus) -> String {
        ReplicationText(self.locale).not_replicated_status(msg, status.code())
    }

    pub(crate) fn disk_lost(&self, broker: BrokerId, on_restart: bool) -> String {
        let (text, names) = (ReplicationText(self.locale), &self.world.shared.names);
        let name = self.party(Party::Broker(broker));
        match names.slaves_of(broker).next() {
            Some(_) if on_restart => text.disk_lost(name),
            Some(_) => text.disk_lost_unreplicated(name),
            None => text.disk_lost_alone(name),
        }
    }
}
