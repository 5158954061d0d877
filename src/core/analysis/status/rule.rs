//! The RocketMQ rules behind each reason, with their constants and source locations.

use lockstep_sim::base::ids::{ClientId, GroupId};
use lockstep_sim::model::{NEVER, PULL_DELAY_WHEN_PAUSED_MS, Version};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::Loss;
use lockstep_sim::protocol::pop::GrpcKind;

use super::{Amount, Run};

macro_rules! rules {
    ($($(#[doc = $doc:literal])* $name:ident: $source:literal [$($constant:literal $unit:ident),*];)*) => {
        /// A rule of RocketMQ's behaviour.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Rule {
            $($(#[doc = $doc])* $name,)*
        }

        impl Rule {
            /// All rules.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// Returns the class and method in the source of RocketMQ 5.3.3.
            pub fn source(self) -> &'static str {
                match self {
                    $(Self::$name => $source,)*
                }
            }

            fn names(self) -> &'static [(&'static str, Unit)] {
                match self {
                    $(Self::$name => &[$(($constant, Unit::$unit)),*],)*
                }
            }
        }
    };
}

impl Rule {
    /// Returns the rule by which a message was lost.
    pub(crate) fn of_loss(loss: Loss) -> Self {
        match loss {
            Loss::Power => Self::Flush,
            Loss::Disk { .. } => Self::Replication,
        }
    }
}

/// Unit of a constant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Unit {
    Ms,
    Count,
    Hours,
    Percent,
    Switch,
}

rules! {
    /// A synchronous producer thread sends its next message only after the previous response.
    SendInTurn: "DefaultMQProducerImpl.sendDefaultImpl" ["sendMsgTimeout" Ms];
    /// A classic producer thread runs a message's local transaction before its next send.
    LocalTransaction: "DefaultMQProducerImpl.sendMessageInTransaction" [];
    /// A message is readable once the broker has stored it.
    StoreFirst: "SendMessageProcessor.sendMessage" [];
    /// A send is attempted a few times before the failure is reported to the application.
    SendAttempts: "DefaultMQProducerImpl.sendDefaultImpl" ["sendMsgTimeout" Ms, "retryTimesWhenSendFailed" Count];
    /// A synchronous send with a selector is attempted once, since another queue would break the
    /// order.
    SelectorSends: "DefaultMQProducerImpl.sendSelectImpl" ["sendMsgTimeout" Ms];
    /// An asynchronous send is attempted a few times within one timeout.
    AsyncSends: "MQClientAPIImpl.onExceptionImpl" ["sendMsgTimeout" Ms, "retryTimesWhenSendAsyncFailed" Count];
    /// A gRPC send is attempted a few times, each with its own timeout.
    GrpcSends: "clients ProducerImpl.send0" ["requestTimeout" Ms, "grpcClientProducerMaxAttempts" Count];
    /// The message type must match the topic type.
    MessageType: "proxy DefaultTopicMessageTypeValidator" ["enableTopicMessageTypeCheck" Switch];
    /// A message group, a delivery time and a transaction are mutually exclusive.
    OneKind: "clients MessageBuilderImpl, PublishingMessageImpl" [];
    /// A half message is invisible until its transaction is committed.
    HalfMessage: "TransactionalMessageServiceImpl" ["transactionCheckInterval" Ms, "transactionTimeOut" Ms, "transactionCheckMax" Count];
    /// A delay level checks only its first message.
    DelayLevel: "ScheduleMessageService.executeOnTimeUp" ["DELAY_FOR_A_WHILE" Ms];
    /// Only the delay levels configured at broker start have a delivery task.
    LevelTable: "ScheduleMessageService.start" [];
    /// An arbitrary delay ends on a tick of the timer wheel.
    TimerWheel: "TimerMessageStore" ["timerPrecisionMs" Ms, "timerMaxDelaySec" Ms, "maxDelayTimeMills" Ms];
    /// Unflushed data is lost when the host fails.
    Flush: "CommitLog.FlushRealTimeService" ["flushIntervalCommitLog" Ms, "flushCommitLogThoroughInterval" Ms];
    /// A slave copies its master, and nothing is copied back.
    Replication: "DefaultHAService, DefaultHAClient" [];
    /// A broker with a full disk rejects all writes: sends, send-backs and due delayed messages.
    DiskFull: "DefaultMessageStore.CleanCommitLogService, RunningFlags.isWriteable" ["diskSpaceWarningLevelRatio" Percent];
    /// Old segments are deleted, whether consumed or not.
    Retention: "DefaultMessageStore.CleanCommitLogService" ["fileReservedTime" Hours, "deleteWhen" Hours, "diskMaxUsedSpaceRatio" Percent];
    /// Only read queues are allocated and pulled.
    ReadQueues: "PullMessageProcessor.processRequest" [];
    /// A consumer group receives only the topics that it subscribes to.
    Subscription: "ConsumerGroupInfo.updateSubscription" [];
    /// A consumer group has one subscription, and its tag filter applies to all members.
    TagFilter: "DefaultMessageFilter.isMatchedByConsumeQueue" [];
    /// With POP, each receive has its own filter but advances the consumer group's shared offset.
    ReceiveFilter: "PopMessageProcessor.processRequest" [];
    /// A consumer group without a committed offset starts according to `consumeFromWhere`.
    StartOffset: "RebalancePushImpl.computePullFromWhereWithException" [];
    /// With POP, a consumer group without a committed offset starts at the maximum offset.
    PopStartOffset: "PopMessageProcessor.getInitOffset" ["initPopOffsetByCheckMsgInMem" Switch];
    /// An offset outside the queue is corrected.
    OffsetCorrection: "DefaultMQPushConsumerImpl.pullMessage" ["offsetIllegalDelay" Ms];
    /// A reset moves the consumer offset forwards or backwards.
    Reset: "AdminBrokerProcessor.resetOffsetInner" ["useServerSideResetOffset" Switch];
    /// A pending reset is applied by the next pull or POP of the queue.
    PendingReset: "ConsumerOffsetManager.queryThenEraseResetOffset" ["useServerSideResetOffset" Switch, "BROKER_SUSPEND_MAX_TIME_MILLIS" Ms];
    /// A client-side (legacy) reset pauses every consumer.
    LegacyReset: "MQClientInstance.resetOffset" ["resetOffsetPause" Ms];
    /// Consumed messages stay in the queue until retention deletes them.
    Consumed: "ProcessQueue.commit" ["persistConsumerOffsetInterval" Ms];
    /// An orderly consumer dead-letters a message whose attempts are exhausted.
    Attempts: "ConsumeMessageOrderlyService.checkReconsumeTimes" ["maxReconsumeTimes" Count];
    /// For a concurrent listener, the broker dead-letters a sent-back message whose attempts are
    /// exhausted.
    SendBackAttempts: "AbstractSendMessageProcessor.consumerSendMsgBack" ["maxReconsumeTimes" Count];
    /// On receive, a proxy dead-letters a message whose attempts are exhausted.
    ReceiveAttempts: "proxy PopMessageResultFilterImpl.filterMessage" ["retryMaxTimes" Count];
    /// A gRPC push consumer dead-letters a message whose attempts are exhausted.
    PopAttempts: "clients ProcessQueueImpl.eraseFifoMessage" ["retryMaxTimes" Count];
    /// From 5.0.0 to 5.1.0, an ordered message whose attempts are exhausted goes to the retry
    /// topic.
    LimitGoesRound: "SendMessageProcessor.handleRetryAndDLQ" ["maxReconsumeTimes" Count];
    /// A consumer group needs a retry queue for its failed messages.
    RetryQueues: "AbstractSendMessageProcessor.consumerSendMsgBack" [];
    /// A broadcasting consumer drops a message whose concurrent call fails.
    Broadcasting: "ConsumeMessageConcurrentlyService.processConsumeResult" [];
    /// At least one consumer of the group must be running.
    Members: "ConsumerManager" ["channelExpiredTimeout" Ms];
    /// A broker knows only the members whose heartbeat it has received since it started.
    Registration: "ConsumerManager.registerConsumer" ["heartbeatBrokerInterval" Ms];
    /// A proxy caches topic routes and refreshes them when they are old.
    ProxyRoute: "proxy TopicRouteService" ["topicRouteServiceCacheRefreshSeconds" Ms, "topicRouteServiceCacheExpiredSeconds" Ms];
    /// A client's first rebalance comes shortly after its start.
    FirstRound: "RebalanceService.run" ["rocketmq.client.rebalance.minInterval" Ms, "dispatchPullRequest" Ms];
    /// Queues are allocated to members by periodic rebalancing.
    Allocation: "AllocateMessageQueueAveragely" ["rocketmq.client.rebalance.waitInterval" Ms, "rocketmq.client.rebalance.minInterval" Ms];
    /// A lock outlives its owner until its lease expires.
    Lease: "RebalanceLockManager.tryLockBatch" ["rocketmq.broker.rebalance.lockMaxLiveTime" Ms];
    /// A member that sends no heartbeats keeps its membership and queues until it expires.
    SilentMember: "ClientHousekeepingService.scanExceptionChannel" ["channelExpiredTimeout" Ms, "scanExceptionChannel" Ms];
    /// A client treats its lock as valid for a limited time, and renews it.
    ClientLock: "ProcessQueue.isLockExpired" ["rocketmq.client.rebalance.lockMaxLiveTime" Ms, "rocketmq.client.rebalance.lockInterval" Ms, "submitConsumeRequestLaterRefused" Ms];
    /// A hung process makes no progress and does not renew its locks.
    StandingProcess: "RebalanceLockManager" ["rocketmq.broker.rebalance.lockMaxLiveTime" Ms, "channelExpiredTimeout" Ms];
    /// For a hung gRPC push consumer, a proxy that renews does so while it regards the client as
    /// online. A hung `SimpleConsumer`'s messages reappear after their invisible time.
    GrpcStandingProcess: "proxy DefaultReceiptHandleManager.scheduleRenewTask" ["renewAheadTimeMillis" Ms, "channelExpiredTimeout" Ms];
    /// A network partition drops all traffic, and each side detects it by its own timeouts.
    Network: "MQClientInstance.sendHeartbeatToAllBroker" ["heartbeatBrokerInterval" Ms, "channelExpiredTimeout" Ms];
    /// A network partition between a gRPC consumer, its proxy or a broker is detected by timeouts.
    GrpcNetwork: "clients ClientManagerImpl, proxy GrpcClientChannel" ["HEART_BEAT_PERIOD" Ms, "channelExpiredTimeout" Ms];
    /// A broker that is down serves no requests.
    BrokerRuns: "RouteInfoManager" ["registerNameServerPeriod" Ms, "DEFAULT_BROKER_CHANNEL_EXPIRED_TIME" Ms];
    /// A gRPC consumer reaches brokers only through its proxy.
    ProxyRuns: "proxy GrpcMessagingApplication" [];
    /// A queue is released once its listener has returned, or by force.
    HandOver: "RebalancePushImpl.tryRemoveOrderMessageQueue" ["tryLockTimeout" Ms, "rocketmq.client.unlockDelayTimeMills" Ms, "UNLOCK_DELAY_TIME_MILLS" Ms];
    /// A queue still in a client's table, even a dropped one, is not reacquired. If it is allocated
    /// to that client, it is removed only after `pullMaxIdleTime`.
    PullIdle: "RebalanceImpl.updateProcessQueueTableInRebalance, ProcessQueue.isPullExpired" ["rocketmq.client.pull.pullMaxIdleTime" Ms];
    /// A gRPC push consumer that shuts down waits for its receives, then for its threads, and then
    /// unregisters.
    GrpcStop: "clients PushConsumerImpl.shutDown" ["grpcClientConsumerMaxLongPollingTimeoutMillis" Ms, "requestTimeout" Ms];
    /// A paused consumer does not pull.
    Pause: "DefaultMQPushConsumerImpl.pullMessage" ["PULL_TIME_DELAY_MILLS_WHEN_SUSPEND" Ms];
    /// A client with a full cache does not pull.
    FlowControl: "DefaultMQPushConsumerImpl.pullMessage" ["pullThresholdForQueue" Count, "pullThresholdSizeForQueue" Count, "consumeConcurrentlyMaxSpan" Count];
    /// A gRPC push consumer with a full cache does not receive.
    GrpcFlowControl: "clients ProcessQueueImpl.isCacheFull" ["maxCacheMessageCount" Count, "RECEIVING_FAILURE_BACKOFF_DELAY" Ms];
    /// After a failed request a client waits before the next one.
    RequestAgain: "DefaultMQPushConsumerImpl.executePullRequestLater" ["pullTimeDelayMillsWhenException" Ms];
    /// After a failed receive a gRPC push consumer backs off, more briefly if it was throttled.
    GrpcRequestAgain: "clients ProcessQueueImpl.onReceiveMessageException" ["RECEIVING_FAILURE_BACKOFF_DELAY" Ms, "RECEIVING_FLOW_CONTROL_BACKOFF_DELAY" Ms];
    /// A client waits for a missing response until the request times out.
    AnswerAwaited: "NettyRemotingAbstract.scanResponseTable" ["CONSUMER_TIMEOUT_MILLIS_WHEN_SUSPEND" Ms];
    /// A gRPC consumer waits for a missing response until the request times out.
    GrpcAnswerAwaited: "clients ClientManager.receiveMessage" ["grpcClientConsumerMaxLongPollingTimeoutMillis" Ms, "requestTimeout" Ms];
    /// Messages are fetched by pull requests, one per queue.
    Pull: "PullMessageService.run" ["pullBatchSize" Count, "dispatchPullRequest" Ms, "BROKER_SUSPEND_MAX_TIME_MILLIS" Ms];
    /// Messages are fetched by receive requests.
    Receive: "PopMessageProcessor.processRequest" ["receiveBatchSize" Count, "grpcClientConsumerMaxLongPollingTimeoutMillis" Ms];
    /// A receive that finds nothing is parked on the broker until it is woken or expires.
    Poll: "PopLongPollingService.notifyMessageArriving" ["grpcClientConsumerMaxLongPollingTimeoutMillis" Ms, "enableNotifyAfterPopOrderLockRelease" Switch];
    /// An orderly listener call needs a free thread.
    Threads: "ConsumeMessageOrderlyService" ["consumeThreadMin" Count, "rocketmq.client.maxTimeConsumeContinuously" Ms];
    /// A concurrent listener call needs a free thread.
    ConcurrentThreads: "ConsumeMessageConcurrentlyService" ["consumeThreadMin" Count];
    /// A gRPC push consumer's listener call needs a free thread.
    GrpcThreads: "clients ConsumeService" ["consumptionThreadCount" Count];
    /// Within one process, only one listener call runs per queue.
    QueueMutex: "MessageQueueLock.fetchLockObject" [];
    /// A client thread blocks on each response, which delays its other work.
    OneThread: "PullMessageService, ConsumeMessageOrderlyService" [];
    /// An orderly consumer processes a queue one batch at a time.
    OneAtATime: "ConsumeMessageOrderlyService.ConsumeRequest" ["consumeMessageBatchMaxSize" Count, "rocketmq.client.maxTimeConsumeContinuously" Ms];
    /// With autoCommit off, the listener must return COMMIT to finish the messages it has taken.
    AutoCommit: "ConsumeOrderlyContext.isAutoCommit" [];
    /// A failed orderly message suspends its queue and stays at the head.
    Suspend: "ConsumeMessageOrderlyService.processConsumeResult" ["suspendCurrentQueueTimeMillis" Ms, "maxReconsumeTimes" Count];
    /// In the `documents` model, a failed message suspends only its message group.
    GroupSuspend: "Lockstep, model documents" ["suspendCurrentQueueTimeMillis" Ms, "maxReconsumeTimes" Count];
    /// A failed concurrent message is sent back to the broker and redelivered later.
    SendBack: "ConsumeMessageConcurrentlyService.sendMessageBack" ["maxReconsumeTimes" Count, "submitConsumeRequestLater" Ms];
    /// A concurrent listener processes messages in any order.
    AnyOrder: "ConsumeMessageConcurrentlyService.submitConsumeRequest" ["consumeThreadMin" Count];
    /// A popped, unacknowledged message is invisible for a limited time.
    Invisible: "PopMessageProcessor" ["defaultInvisibleTimeMills" Ms, "renewAheadTimeMillis" Ms];
    /// An unfinished message blocks its whole queue for an ordered consumer group.
    OrderedPop: "ConsumerOrderInfoManager.needBlock" ["TIMER_TICK_MS" Ms, "enableNotifyAfterPopOrderLockRelease" Switch];
    /// In the `documents` model, an unfinished message blocks only its message group.
    GroupPop: "Lockstep, model documents" ["TIMER_TICK_MS" Ms];
    /// A push consumer of an ordered consumer group processes a received batch serially.
    FifoSequence: "clients FifoConsumeService" ["consumptionThreadCount" Count];
    /// A push consumer retries a failed message according to its group's retry policy.
    RetryPolicy: "clients ProcessQueueImpl.eraseFifoMessage" ["retryMaxTimes" Count];
    /// A message is finished when its acknowledgement has arrived.
    Acknowledge: "clients ProcessQueueImpl.ackMessage" ["ACK_MESSAGE_FAILURE_BACKOFF_DELAY" Ms];
    /// With unordered POP, a message not acknowledged in time is copied to the retry topic.
    Revive: "PopReviveService.mergeAndRevive" ["ackTimeInterval + SECOND" Ms];
    /// A `SimpleConsumer` gets messages only when its application calls `receive`.
    SimpleAsks: "clients SimpleConsumerImpl.receive" [];
    /// A `SimpleConsumer` loop processes the received messages serially and then receives again.
    SimpleLoop: "clients SimpleConsumerImpl.receive" [];
    /// A push consumer reads the queues assigned to it.
    Assignment: "clients PushConsumerImpl.scanAssignments" ["scanAssignmentsInitialDelay" Ms, "scanAssignmentsPeriod" Ms];
    /// The hash of the message group selects one of the write queues.
    Routing: "SelectMessageQueueByHash, proxy SendMessageQueueSelector" [];
    /// Order is guaranteed only for a single producer that sends serially.
    SerialSends: "DefaultMQProducerImpl.send" ["retryTimesWhenSendAsyncFailed" Count];
    /// A command that cannot be executed is rejected.
    Refusal: "Lockstep, command.rs" [];
}

/// A constant with its value in this run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Constant {
    /// RocketMQ's name.
    pub name: &'static str,
    /// Value, with its unit.
    pub amount: Amount,
}

/// A fixed value of RocketMQ's that is not a constant of the model.
const PAUSE_DELAY: &str = "PULL_TIME_DELAY_MILLS_WHEN_SUSPEND";

impl Rule {
    /// Returns the class and method in the source of a release.
    pub fn source_in(self, version: Version) -> &'static str {
        match self {
            Self::DelayLevel if version < Version(5, 1, 1) => {
                "ScheduleMessageService.executeOnTimeup"
            }
            Self::SendBackAttempts | Self::RetryQueues if version < Version(5, 0, 0) => {
                "SendMessageProcessor.consumerSendMsgBack"
            }
            Self::HandOver if version < Version(5, 2, 0) => {
                "RebalancePushImpl.removeUnnecessaryMessageQueue"
            }
            _ => self.source(),
        }
    }

    /// Returns the rule's constants with the values in effect for a consumer group and consumer.
    pub(crate) fn constants(
        self,
        run: &Run<'_>,
        group: Option<GroupId>,
        client: Option<ClientId>,
    ) -> Vec<Constant> {
        let model = &run.world.shared.model;
        let constant = |(name, unit): &(&'static str, Unit)| {
            let amount = of_client(run, client, name)
                .or_else(|| of_group(run, group, name))
                .or_else(|| (*name == PAUSE_DELAY).then_some(Amount::Ms(PULL_DELAY_WHEN_PAUSED_MS)))
                .or_else(|| model.constant(name).map(|v| unit.amount(v)))?;
            let name = match *name {
                "channelExpiredTimeout" if model.version < Version(5, 1, 0) => {
                    "CHANNEL_EXPIRED_TIMEOUT"
                }
                name => name,
            };
            Some(Constant { name, amount })
        };
        let applies = |(name, _): &&(&'static str, Unit)| {
            // A release either delays its unlocks or forces them; omit the constant that it lacks.
            if matches!(*name, "UNLOCK_DELAY_TIME_MILLS" | "rocketmq.client.unlockDelayTimeMills") {
                return model.constant(name) != Some(NEVER);
            }
            // A `SimpleConsumer` chooses its own invisible time, which is never renewed.
            let is_push = || group.is_none_or(|group| has_push(run, group));
            match *name {
                "renewAheadTimeMillis" => model.proxy_renews() && is_push(),
                "defaultInvisibleTimeMills" => !model.proxy_renews() && is_push(),
                _ => true,
            }
        };
        self.names().iter().filter(applies).filter_map(constant).collect()
    }
}

/// Whether a consumer group has a gRPC push consumer.
fn has_push(run: &Run<'_>, group: GroupId) -> bool {
    let mut members = run.world.clients.iter().filter(|p| p.group() == group);
    members.any(|p| p.grpc().is_some_and(|client| client.kind == GrpcKind::Push))
}

impl Unit {
    fn amount(self, value: i64) -> Amount {
        match self {
            Self::Ms => Amount::Ms(value),
            Self::Count => Amount::Count(value),
            Self::Hours => Amount::Hours(value),
            Self::Percent => Amount::Percent(value),
            Self::Switch => Amount::Switch(value != 0),
        }
    }
}

/// Returns a consumer's own setting, which overrides that of its consumer group.
fn of_client(run: &Run<'_>, client: Option<ClientId>, name: &str) -> Option<Amount> {
    let threads = match (run.world.clients.get(client?.index())?, name) {
        (Process::Classic(classic), "consumeThreadMin") => classic.threads,
        (Process::Grpc(grpc), "consumptionThreadCount") => grpc.threads,
        _ => return None,
    };
    Some(Amount::Count(i64::from(threads)))
}

/// Returns a consumer group's setting, which overrides the model constant.
fn of_group(run: &Run<'_>, group: Option<GroupId>, name: &str) -> Option<Amount> {
    let of = run.world.shared.group(group?);
    Some(match name {
        "maxReconsumeTimes" => match of.effective_max_reconsume_times() {
            i32::MAX => Amount::Unlimited,
            n => Amount::Count(i64::from(n)),
        },
        "suspendCurrentQueueTimeMillis" if of.suspend_ms >= 0 => Amount::Ms(of.suspend_ms),
        "consumeThreadMin" if of.threads > 0 => Amount::Count(i64::from(of.threads)),
        "consumptionThreadCount" if of.threads > 0 => Amount::Count(i64::from(of.threads)),
        "consumeMessageBatchMaxSize" => Amount::Count(i64::from(of.batch_max)),
        "retryMaxTimes" if of.pop.retry_max_times >= 0 => {
            Amount::Count(i64::from(of.pop.retry_max_times))
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use lockstep_sim::model::CONSTANTS;

    use super::*;

    #[test]
    fn every_rule_constant_exists() {
        let settings = ["maxReconsumeTimes", "consumeMessageBatchMaxSize", PAUSE_DELAY];
        for rule in Rule::ALL {
            for (name, _) in rule.names() {
                let known = CONSTANTS.iter().any(|c| c.name == *name) || settings.contains(name);
                assert!(known, "{rule:?}: {name}");
            }
            assert!(!rule.source().is_empty());
        }
    }
}
