//! The table of constants: each field of [`Model`] with its default in 5.3.3, its name and unit in
//! RocketMQ, and its source class. Doc comments are also the text of the language reference.

use super::{Blocking, Constant, NEVER, Unit, Version};

macro_rules! model {
    ($($(#[doc = $doc:literal])* $field:ident = $default:expr, $name:literal $unit:ident, $source:literal;)*) => {
        /// Every constant of the modelled version. Times are milliseconds of virtual time, unless
        /// the field's name ends in another unit.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub struct Model {
            /// The modelled release.
            pub version: Version,
            /// Scope blocked by a failed or unfinished ordered message.
            pub blocking: Blocking,
            $($(#[doc = $doc])* pub $field: i64,)*
        }

        /// All constants, in the order of the reference.
        pub const CONSTANTS: &[Constant] = &[
            $(Constant {
                name: $name,
                source: $source,
                unit: Unit::$unit,
                get: |m| m.$field,
                set: |m, v| m.$field = v,
            },)*
        ];

        /// Descriptions of [`CONSTANTS`], in the same order. They are separate so that the page,
        /// which does not show them, does not link them.
        pub(super) const MEANINGS: &[&str] = &[$(concat!($($doc),*),)*];

        impl Model {
            /// Returns the default model, 5.3.3.
            pub(super) fn base() -> Self {
                Self { version: Version(5, 3, 3), blocking: Blocking::Queue, $($field: $default,)* }
            }
        }
    };
}

model! {
    /// A broker lock is expired when older than this (strictly).
    rebalance_lock_max_live_time_ms = 60_000, "rocketmq.broker.rebalance.lockMaxLiveTime" Milliseconds, "RebalanceLockManager";
    /// A client stops trusting its lock when the last renewal is older than this (strictly).
    client_lock_max_live_time_ms = 30_000, "rocketmq.client.rebalance.lockMaxLiveTime" Milliseconds, "ProcessQueue";
    /// Period of the client's lock renewal.
    rebalance_lock_interval_ms = 20_000, "rocketmq.client.rebalance.lockInterval" Milliseconds, "ProcessQueue";
    /// First renewal after the start of the client.
    lock_renewal_initial_delay_ms = 1_000, "lockRenewalInitialDelay" Milliseconds, "ConsumeMessageOrderlyService.start";
    /// Wait between two rebalance rounds of a balanced client.
    rebalance_wait_interval_ms = 20_000, "rocketmq.client.rebalance.waitInterval" Milliseconds, "RebalanceService";
    /// Minimum interval between rebalance rounds, and wait of an unbalanced client (5.2.0+; 0
    /// before).
    rebalance_min_interval_ms = 1_000, "rocketmq.client.rebalance.minInterval" Milliseconds, "RebalanceService";
    /// Wake-up after a round in which a lock was refused (5.0.0+).
    rebalance_later_ms = 500, "rebalanceLater" Milliseconds, "RebalanceImpl.updateProcessQueueTableInRebalance";
    /// First pull of a new queue (5.0.0+; 0 before).
    first_pull_delay_ms = 500, "dispatchPullRequest" Milliseconds, "RebalanceImpl.updateProcessQueueTableInRebalance";
    /// Time a rebalance round waits for a running listener before it releases a queue.
    release_wait_ms = 500, "tryLockTimeout" Milliseconds, "RebalancePushImpl.tryRemoveOrderMessageQueue";
    /// A revoked queue is unlocked by force when its last lock is older than this (5.2.0+).
    force_unlock_after_ms = 20_000, "UNLOCK_DELAY_TIME_MILLS" Milliseconds, "RebalancePushImpl.tryRemoveOrderMessageQueue";
    /// Unlock postponed when messages are cached (up to 5.1.4).
    delayed_unlock_ms = NEVER, "rocketmq.client.unlockDelayTimeMills" Milliseconds, "RebalancePushImpl.unlockDelay";
    /// 1 when dropped queues keep being renewed (4.x).
    renew_dropped = 0, "lockAllIncludesDropped" Switch, "RebalanceImpl.lockAll";
    /// Pause before a corrected offset takes effect (up to 5.1.4).
    offset_illegal_delay_ms = 0, "offsetIllegalDelay" Milliseconds, "DefaultMQPushConsumerImpl.pullMessage";
    /// Pause before the next pull after a failure or a missing lock (3 000 before 4.6.0).
    pull_time_delay_when_exception_ms = 1_000, "pullTimeDelayMillsWhenException" Milliseconds, "ClientConfig";
    /// Pause before the next pull under client flow control.
    pull_time_delay_when_flow_control_ms = 50, "PULL_TIME_DELAY_MILLS_WHEN_CACHE_FLOW_CONTROL" Milliseconds, "DefaultMQPushConsumerImpl";
    /// Cached messages per queue above which the client does not pull.
    pull_threshold_for_queue = 1_000, "pullThresholdForQueue" Number, "DefaultMQPushConsumer";
    /// Cached mebibytes per queue above which the client does not pull.
    pull_threshold_size_for_queue_mib = 100, "pullThresholdSizeForQueue" Mebibytes, "DefaultMQPushConsumer";
    /// Widest span of cached offsets in concurrent mode.
    consume_concurrently_max_span = 2_000, "consumeConcurrentlyMaxSpan" Number, "DefaultMQPushConsumer";
    /// Messages requested by one pull.
    pull_batch_size = 32, "pullBatchSize" Number, "DefaultMQPushConsumer";
    /// Time-out of a pull at the client.
    consumer_timeout_when_suspend_ms = 30_000, "CONSUMER_TIMEOUT_MILLIS_WHEN_SUSPEND" Milliseconds, "DefaultMQPushConsumerImpl";
    /// Maximum time the broker holds a pull that finds no message.
    broker_suspend_max_time_ms = 15_000, "BROKER_SUSPEND_MAX_TIME_MILLIS" Milliseconds, "DefaultMQPushConsumerImpl";
    /// Period of the broker's check of held pulls.
    pull_hold_check_ms = 5_000, "longPollingCheck" Milliseconds, "PullRequestHoldService";
    /// An owned queue not pulled for strictly longer than this is dropped and added again.
    pull_max_idle_time_ms = 120_000, "rocketmq.client.pull.pullMaxIdleTime" Milliseconds, "ProcessQueue";
    /// Longest run of one consume task.
    max_time_consume_continuously_ms = 60_000, "rocketmq.client.maxTimeConsumeContinuously" Milliseconds, "ConsumeMessageOrderlyService";
    /// Pause of a queue after a failed ordered message.
    suspend_current_queue_time_ms = 1_000, "suspendCurrentQueueTimeMillis" Milliseconds, "DefaultMQPushConsumer";
    /// Shortest suspend.
    suspend_min_ms = 10, "suspendTimeMin" Milliseconds, "ConsumeMessageOrderlyService.submitConsumeRequestLater";
    /// Longest suspend.
    suspend_max_ms = 30_000, "suspendTimeMax" Milliseconds, "ConsumeMessageOrderlyService.submitConsumeRequestLater";
    /// Re-lock after the lock is found missing when a task starts.
    relock_delay_ms = 100, "tryLockLaterAndReconsume" Milliseconds, "ConsumeMessageOrderlyService.ConsumeRequest";
    /// Re-lock after the lock is found missing inside the loop, and start after a granted re-lock.
    relock_delay_in_loop_ms = 10, "tryLockLaterAndReconsumeInLoop" Milliseconds, "ConsumeMessageOrderlyService.ConsumeRequest";
    /// Next consume attempt after a refused re-lock.
    relock_refused_delay_ms = 3_000, "submitConsumeRequestLaterRefused" Milliseconds, "ConsumeMessageOrderlyService.tryLockLaterAndReconsume";
    /// Consume threads of one client. The pool never grows beyond this core size.
    consume_threads = 20, "consumeThreadMin" Number, "DefaultMQPushConsumer";
    /// First push of consumer offsets after the start of the client.
    persist_offset_initial_delay_ms = 10_000, "persistConsumerOffsetInitialDelay" Milliseconds, "MQClientInstance.startScheduledTask";
    /// Period of the push of consumer offsets.
    persist_consumer_offset_interval_ms = 5_000, "persistConsumerOffsetInterval" Milliseconds, "ClientConfig";
    /// First periodic heartbeat after the start of the client.
    heartbeat_initial_delay_ms = 1_000, "heartbeatInitialDelay" Milliseconds, "MQClientInstance.startScheduledTask";
    /// Period of the heartbeat.
    heartbeat_broker_interval_ms = 30_000, "heartbeatBrokerInterval" Milliseconds, "ClientConfig";
    /// First poll of the route.
    route_poll_initial_delay_ms = 10, "pollNameServerInitialDelay" Milliseconds, "MQClientInstance.startScheduledTask";
    /// Period of the route poll.
    poll_name_server_interval_ms = 30_000, "pollNameServerInterval" Milliseconds, "ClientConfig";
    /// Period of the broker's scan for inactive clients.
    channel_scan_ms = 10_000, "scanExceptionChannel" Milliseconds, "ClientHousekeepingService";
    /// A client without a heartbeat for strictly longer than this is removed.
    channel_expired_timeout_ms = 120_000, "channelExpiredTimeout" Milliseconds, "BrokerConfig";
    /// Initial delay before the broker first persists consumer offsets.
    flush_offset_initial_delay_ms = 10_000, "flushConsumerOffsetInitialDelay" Milliseconds, "BrokerController";
    /// Period of the write of consumer offsets to disk.
    flush_consumer_offset_interval_ms = 5_000, "flushConsumerOffsetInterval" Milliseconds, "BrokerConfig";
    /// Period of the write of delay cursors to disk.
    flush_delay_offset_interval_ms = 10_000, "flushDelayOffsetInterval" Milliseconds, "MessageStoreConfig";
    /// First run of a delay level's task.
    delay_first_delay_ms = 1_000, "FIRST_DELAY_TIME" Milliseconds, "ScheduleMessageService";
    /// Period of a delay level's task.
    delay_for_a_while_ms = 100, "DELAY_FOR_A_WHILE" Milliseconds, "ScheduleMessageService";
    /// 1 when a level waits exactly for its head instead of polling (up to 4.9.2).
    delay_countdown = 0, "deliverDelayedMessageTimerTaskCountdown" Switch, "ScheduleMessageService.executeOnTimeUp";
    /// Precision of arbitrary-time messages.
    timer_precision_ms = 1_000, "timerPrecisionMs" Milliseconds, "MessageStoreConfig";
    /// Longest delay that the broker accepts for an arbitrary-time message.
    timer_max_delay_ms = 259_200_000, "timerMaxDelaySec" Seconds, "MessageStoreConfig";
    /// Attempts of the timer wheel to put a due message before dropping it (5.3.2+); 0 = unlimited.
    timer_put_attempts = 3, "timerPutAttempts" Number, "TimerMessageStore.TimerDequeuePutMessageService";
    /// Threads of the timer wheel that put due messages.
    timer_put_thread_num = 3, "timerPutMessageThreadNum" Number, "MessageStoreConfig";
    /// Period at which the timer wheel's checkpoint is written to disk.
    timer_flush_interval_ms = 1_000, "timerFlushIntervalMs" Milliseconds, "MessageStoreConfig";
    /// Default retry limit of gRPC consumers. With -1, the proxy dead-letters every message without
    /// delivering it.
    retry_max_times = 16, "retryMaxTimes" Number, "SubscriptionGroupConfig";
    /// Local retry when a send-back fails.
    send_back_local_retry_ms = 5_000, "submitConsumeRequestLater" Milliseconds, "ConsumeMessageConcurrentlyService";
    /// Time-out of a send, all attempts together.
    send_msg_timeout_ms = 3_000, "sendMsgTimeout" Milliseconds, "DefaultMQProducer";
    /// Further attempts of a synchronous send without selector.
    retry_times_when_send_failed = 2, "retryTimesWhenSendFailed" Number, "DefaultMQProducer";
    /// Further attempts of an asynchronous send.
    retry_times_when_send_async_failed = 2, "retryTimesWhenSendAsyncFailed" Number, "DefaultMQProducer";
    /// Time-out of lock and unlock requests.
    lock_timeout_ms = 1_000, "lockBatchMQ" Milliseconds, "RebalanceImpl.lock";
    /// Time-out of reading a consumer offset.
    query_offset_timeout_ms = 5_000, "queryConsumerOffset" Milliseconds, "RemoteBrokerOffsetStore";
    /// Time-out of reading a maximum offset.
    max_offset_timeout_ms = 6_000, "getMaxOffset" Milliseconds, "MQAdminImpl";
    /// Time-out of the member list and of heartbeats.
    mq_client_api_timeout_ms = 3_000, "mqClientApiTimeout" Milliseconds, "ClientConfig";
    /// Limit of an attempt to connect to a broker that does not answer.
    connect_timeout_ms = 3_000, "connectTimeoutMillis" Milliseconds, "NettySystemConfig";
    /// 1 when a synchronous request that times out closes its connection (4.9.1+).
    close_socket_if_timeout = 1, "com.rocketmq.remoting.client.closeSocketIfTimeout" Switch, "NettyRemotingClient.invokeSync";
    /// Wait for running listeners during a graceful shutdown.
    await_termination_when_shutdown_ms = 0, "awaitTerminationMillisWhenShutdown" Milliseconds, "DefaultMQPushConsumer";
    /// Error code of an illegal queue id.
    illegal_queue_code = 29, "INVALID_PARAMETER" Number, "AbstractSendMessageProcessor.msgCheck";
    /// Size of a commit-log segment in bytes.
    mapped_file_size_commit_log_bytes = 1_073_741_824, "mappedFileSizeCommitLog" Bytes, "MessageStoreConfig";
    /// Age in hours above which a segment may be deleted.
    file_reserved_time_h = 72, "fileReservedTime" Hours, "MessageStoreConfig";
    /// Hour of the day in which expired segments are deleted.
    delete_when_h = 4, "deleteWhen" Hours, "MessageStoreConfig";
    /// Disk use in percent above which expired segments are deleted at any hour.
    disk_max_used_space_ratio_percent = 75, "diskMaxUsedSpaceRatio" Percent, "MessageStoreConfig";
    /// Disk use in percent above which segments are deleted regardless of their age.
    disk_space_clean_forcibly_ratio_percent = 85, "diskSpaceCleanForciblyRatio" Percent, "DefaultMessageStore.CleanCommitLogService";
    /// Disk use in percent above which writes are refused as well.
    disk_space_warning_level_ratio_percent = 90, "diskSpaceWarningLevelRatio" Percent, "DefaultMessageStore.CleanCommitLogService";
    /// Maximum number of segments deleted by one run of the cleaner.
    delete_file_batch_max = 10, "deleteFileBatchMax" Number, "MessageStoreConfig";
    /// First run of the cleaner after the start of the broker.
    clean_resource_initial_delay_ms = 60_000, "cleanResourceInitialDelay" Milliseconds, "DefaultMessageStore.addScheduleTask";
    /// Period of the cleaner.
    clean_resource_interval_ms = 10_000, "cleanResourceInterval" Milliseconds, "MessageStoreConfig";
    /// Initial delay of the task that checks whether the disk is too full for writes (4.7.1 to
    /// 4.9.8).
    disk_check_initial_delay_ms = 1_000, "diskCheckInitialDelay" Milliseconds, "DefaultMessageStore.addScheduleTask";
    /// Period of the disk check.
    disk_check_interval_ms = 10_000, "diskCheckInterval" Milliseconds, "DefaultMessageStore.addScheduleTask";
    /// Time of day at which the run starts. A simulator setting, not a RocketMQ one.
    start_time_of_day_ms = 0, "startTimeOfDay" Milliseconds, "Lockstep";
    /// Memory of the broker's machine in MiB, which decides what counts as "in memory".
    total_physical_memory_mib = 16_384, "TOTAL_PHYSICAL_MEMORY_SIZE" Mebibytes, "StoreUtil";
    /// Size of the commit log's tail that counts as in memory, in percent of physical memory.
    access_message_in_memory_max_ratio_percent = 40, "accessMessageInMemoryMaxRatio" Percent, "MessageStoreConfig";
    /// Maximum bytes of one read from memory.
    max_transfer_bytes_on_message_in_memory = 262_144, "maxTransferBytesOnMessageInMemory" Bytes, "MessageStoreConfig";
    /// Maximum messages of one read from memory.
    max_transfer_count_on_message_in_memory = 32, "maxTransferCountOnMessageInMemory" Number, "MessageStoreConfig";
    /// Maximum bytes of one read from disk.
    max_transfer_bytes_on_message_in_disk = 65_536, "maxTransferBytesOnMessageInDisk" Bytes, "MessageStoreConfig";
    /// Maximum messages of one read from disk.
    max_transfer_count_on_message_in_disk = 8, "maxTransferCountOnMessageInDisk" Number, "MessageStoreConfig";
    /// Maximum consume-queue bytes (20 per entry) scanned by one read.
    max_filter_message_size_bytes = 16_000, "maxFilterMessageSize" Bytes, "MessageStoreConfig";
    /// Whether the message at offset 0 counts as in memory: -1 = by log size, 0 = never, 1 =
    /// always.
    offset_zero_in_memory = -1, "checkInMemByConsumeOffset" Number, "ConsumerManageProcessor.queryConsumerOffset";
    /// 1 when offsets are reset on the server side (default since 5.2.0, available since 5.1.0).
    use_server_side_reset_offset = 1, "useServerSideResetOffset" Switch, "BrokerConfig";
    /// Pause of a client in the legacy reset.
    reset_offset_pause_ms = 10_000, "resetOffsetPause" Milliseconds, "MQClientInstance.resetOffset";
    /// 1 when the time search gives the lower bound (5.1.1+); 0 for the nearest message.
    time_search_lower_bound = 1, "BoundaryType.LOWER" Switch, "ConsumeQueue.binarySearchInQueueByTime";
    /// Look-back from its start time for a consumer with `CONSUME_FROM_TIMESTAMP`.
    consume_timestamp_before_start_ms = 1_800_000, "consumeTimestamp" Milliseconds, "DefaultMQPushConsumer";
    /// A message that a concurrent listener holds for longer is sent back; also the check's period.
    consume_timeout_ms = 900_000, "consumeTimeout" Minutes, "DefaultMQPushConsumer";
    /// Maximum messages per queue sent back by one consume time-out check.
    clean_expired_batch = 16, "cleanExpiredMsgLoop" Number, "ProcessQueue.cleanExpiredMsg";
    /// Delay level at which a timed-out message is redelivered.
    clean_expired_level = 3, "cleanExpiredMsgLevel" Number, "ProcessQueue.cleanExpiredMsg";
    /// Time-out of a send-back.
    consumer_send_message_back_timeout_ms = 5_000, "consumerSendMessageBack" Milliseconds, "DefaultMQPushConsumerImpl.sendMessageBack";
    /// First periodic registration of a broker after its start.
    register_broker_initial_delay_ms = 10_000, "registerBrokerInitialDelay" Milliseconds, "BrokerController.start";
    /// Period of a broker's registration with the name server.
    register_name_server_period_ms = 30_000, "registerNameServerPeriod" Milliseconds, "BrokerConfig";
    /// A broker that has not registered for strictly longer than this is removed from the routes.
    broker_channel_expired_time_ms = 120_000, "DEFAULT_BROKER_CHANNEL_EXPIRED_TIME" Milliseconds, "RouteInfoManager";
    /// Initial delay of the name server's scan for inactive brokers.
    scan_not_active_broker_initial_ms = 5, "scanNotActiveBrokerInitial" Milliseconds, "NamesrvController";
    /// Period of the name server's scan for inactive brokers (10 000 in 4.x).
    scan_not_active_broker_interval_ms = 5_000, "scanNotActiveBrokerInterval" Milliseconds, "NamesrvConfig";
    /// Silence after which the name server removes a broker whose slaves may act as master.
    broker_not_active_timeout_ms = 10_000, "brokerNotActiveTimeoutMillis" Milliseconds, "BrokerConfig";
    /// Longest wait of a SYNC_MASTER for its slaves (before 4.9.3, syncFlushTimeout: 5 000).
    slave_timeout_ms = 3_000, "slaveTimeout" Milliseconds, "MessageStoreConfig";
    /// Silence after which a master and a slave close their replication connection.
    ha_housekeeping_interval_ms = 20_000, "haHousekeepingInterval" Milliseconds, "MessageStoreConfig";
    /// Period of the scan of undecided transactions (60 000 before 5.1.1).
    transaction_check_interval_ms = 30_000, "transactionCheckInterval" Milliseconds, "BrokerConfig";
    /// Age above which an undecided transaction is checked.
    transaction_time_out_ms = 6_000, "transactionTimeOut" Milliseconds, "BrokerConfig";
    /// Period at which transaction op messages are batched; 0 = written immediately (before 5.1.0).
    transaction_op_batch_interval_ms = 3_000, "transactionOpBatchInterval" Milliseconds, "BrokerConfig";
    /// Body size above which a batched op message is written immediately.
    transaction_op_msg_max_size = 4_096, "transactionOpMsgMaxSize" Bytes, "BrokerConfig";
    /// Checks of one transaction before the broker discards it.
    transaction_check_max = 15, "transactionCheckMax" Number, "BrokerConfig";
    /// Period of the flush of the commit log.
    flush_interval_commit_log_ms = 500, "flushIntervalCommitLog" Milliseconds, "MessageStoreConfig";
    /// Pages of 4 KiB below which a flush waits.
    flush_commit_log_least_pages = 4, "flushCommitLogLeastPages" Number, "MessageStoreConfig";
    /// Interval after which a flush ignores the minimum page count.
    flush_commit_log_thorough_interval_ms = 10_000, "flushCommitLogThoroughInterval" Milliseconds, "MessageStoreConfig";
    /// 1 when the proxy checks message types, and tells SDKs to check them.
    enable_topic_message_type_check = 1, "enableTopicMessageTypeCheck" Switch, "proxy ProxyConfig";
    /// A message group has to be shorter than this, in bytes.
    max_message_group_size = 64, "maxMessageGroupSize" Bytes, "proxy ProxyConfig";
    /// Furthest delivery time that the proxy accepts.
    proxy_max_delay_time_ms = 86_400_000, "maxDelayTimeMills" Milliseconds, "proxy ProxyConfig";
    /// A proxy cache entry strictly older than this is refreshed.
    proxy_cache_refresh_ms = 20_000, "topicRouteServiceCacheRefreshSeconds" Seconds, "proxy ProxyConfig";
    /// A proxy cache entry unused for this long is evicted (5.1.4+).
    proxy_cache_expire_ms = 300_000, "topicRouteServiceCacheExpiredSeconds" Seconds, "proxy ProxyConfig";
    /// Time for which a proxy keeps the location of a transaction's half message.
    proxy_transaction_data_expire_ms = 30_000, "transactionDataExpireMillis" Milliseconds, "proxy ProxyConfig";
    /// 1 when the proxy runs inside the broker: no cache, and one delivery count for a whole batch.
    proxy_local = 0, "proxyMode LOCAL" Switch, "proxy LocalMessageService";
    /// 1 when a request of several messages of one message group keeps the group's queue (no release does).
    multi_message_keeps_group = 0, "multiMessageKeepsGroup" Switch, "proxy SendMessageActivity.SendMessageQueueSelector";
    /// Period of the scan for handles to renew. Proxies 5.1.4 to 5.3.3 never run it.
    renew_schedule_period_ms = 5_000, "renewSchedulePeriodMillis" Milliseconds, "proxy ProxyConfig";
    /// A receipt handle is renewed when at most this much invisible time remains.
    renew_ahead_time_ms = 10_000, "renewAheadTimeMillis" Milliseconds, "proxy ProxyConfig";
    /// Renewal ends when the first receipt is this old; -1 = never (before 5.1.1).
    renew_max_time_ms = 10_800_000, "renewMaxTimeMillis" Milliseconds, "proxy ProxyConfig";
    /// 1 when the proxy keeps only the newest handle per client and message (5.1.4+); 0 = one per
    /// delivery.
    proxy_handle_by_place = 1, "HandleKey" Switch, "proxy ReceiptHandleGroup";
    /// 1 when the proxy passes the attempt id of a receive on to the broker (5.1.4+).
    proxy_passes_attempt_id = 1, "attemptId" Switch, "proxy ReceiveMessageActivity";
    /// Failed renewals after which a handle is dropped.
    max_renew_retry_times = 3, "maxRenewRetryTimes" Number, "proxy ProxyConfig";
    /// Fixed extension of a renewal (up to 5.1.0); otherwise the list of RenewStrategyPolicy.
    renew_slice_time_ms = NEVER, "renewSliceTimeMillis" Milliseconds, "proxy ProxyConfig";
    /// Invisible time given to the messages of a disconnected client.
    invisible_time_when_clear_ms = 1_000, "invisibleTimeMillisWhenClear" Milliseconds, "proxy ProxyConfig";
    /// Invisible time of a receive with auto-renewal.
    default_invisible_time_ms = 60_000, "defaultInvisibleTimeMills" Milliseconds, "proxy ProxyConfig";
    /// Shortest invisible time of a receive.
    min_invisible_time_for_recv_ms = 10_000, "minInvisibleTimeMillsForRecv" Milliseconds, "proxy ProxyConfig";
    /// Longest invisible time.
    max_invisible_time_ms = 43_200_000, "maxInvisibleTimeMills" Milliseconds, "proxy ProxyConfig";
    /// Shortest long poll of a receive (5.1.0+); a receive with less time left is refused.
    grpc_min_long_polling_ms = 5_000, "grpcClientConsumerMinLongPollingTimeoutMillis" Milliseconds, "proxy ProxyConfig";
    /// Longest long poll of a receive.
    grpc_max_long_polling_ms = 20_000, "grpcClientConsumerMaxLongPollingTimeoutMillis" Milliseconds, "proxy ProxyConfig";
    /// Maximum messages of one POP.
    max_msg_nums_for_pop = 32, "MAX_MSG_NUMS_FOR_POP_REQUEST" Number, "proxy ProxyUtils";
    /// Period of the scan of parked POP requests.
    pop_polling_scan_ms = 20, "popLongPollingScan" Milliseconds, "PopLongPollingService.run";
    /// A parked POP request is answered this long before its poll time ends.
    pop_polling_ahead_ms = 50, "popLongPollingAhead" Milliseconds, "PopRequest.isTimeout";
    /// Every n-th offset of a queue wakes a parked POP request regardless of its filter (5.3.2+); 0
    /// = disabled.
    pop_force_notify_interval = 800, "popLongPollingForceNotifyInterval" Number, "BrokerConfig";
    /// 1 when a message wakes only a request whose filter it matches (5.3.0+).
    pop_arrival_filter = 1, "notifyMessageArrivingFilter" Switch, "PopLongPollingService.notifyMessageArriving";
    /// 1 when a POP request that is parked although messages remain wakes the next parked request,
    /// which may be itself (5.3.1+).
    pop_notify_after_parking = 1, "notifyAfterPolling" Switch, "PopMessageProcessor.processRequest";
    /// 1 when messages in a blocked queue count towards `restNum` (before 5.3.1).
    pop_rest_of_blocked = 0, "restNumOfBlockedQueue" Switch, "PopMessageProcessor.popMsgFromQueue";
    /// 1 when a retry copy stored by the revive service wakes a parked request (all releases
    /// except 5.2.0 to 5.3.3).
    pop_revive_notifies = 0, "notifyAfterRevive" Switch, "PopReviveService.reviveRetry";
    /// Maximum parked requests per topic, group and queue id.
    pop_polling_size = 1_024, "popPollingSize" Number, "BrokerConfig";
    /// 1 when a timer notifies parked requests that an ordered queue is unblocked (5.1.0+).
    enable_notify_after_pop_order_lock_release = 1, "enableNotifyAfterPopOrderLockRelease" Switch, "BrokerConfig";
    /// Tick of the timer that notifies parked requests of an unblocked ordered queue.
    order_lock_timer_tick_ms = 100, "TIMER_TICK_MS" Milliseconds, "ConsumerOrderInfoLockManager";
    /// 1 when a new POP group starts at offset 0 if that message is still in memory (5.1.4+).
    init_pop_offset_by_check_msg_in_mem = 1, "initPopOffsetByCheckMsgInMem" Switch, "BrokerConfig";
    /// Number from 0 to 99 that selects the first queue of a POP; -1 = a seeded draw per request.
    pop_start_random = -1, "randomQ" Number, "PopMessageProcessor.processRequest";
    /// Chance in percent that a POP reads the retry topic first.
    pop_from_retry_probability = 20, "popFromRetryProbability" Percent, "BrokerConfig";
    /// 1 when a POP reads the retry topic first if randomQ is a multiple of 5 (before 5.3.1).
    pop_from_retry_mod_five = 0, "needRetryModFive" Switch, "PopMessageProcessor";
    /// The revive service waits strictly longer than this after a message becomes visible again.
    revive_wait_ms = 2_000, "ackTimeInterval + SECOND" Milliseconds, "PopReviveService.mergeAndRevive";
    /// Interval between scans of the revive service.
    revive_scan_ms = 100, "reviveScanSleep" Milliseconds, "PopReviveService.consumeReviveMessage";
    /// Initial delay and period for persisting the order info of ordered POP.
    flush_order_info_interval_ms = 10_000, "persistConsumerOrderInfo" Milliseconds, "BrokerController.initializeBrokerScheduledTasks";
    /// 1 when ordered groups get one assignment for each queue (5.1.2+).
    assignment_each_queue = 1, "genAssignments" Switch, "proxy RouteActivity.queryAssignment";
    /// First heartbeat of a gRPC client.
    grpc_heartbeat_initial_delay_ms = 1_000, "HEART_BEAT_INITIAL_DELAY" Milliseconds, "clients ClientManagerImpl";
    /// Period of the heartbeat of a gRPC client.
    grpc_heartbeat_period_ms = 10_000, "HEART_BEAT_PERIOD" Milliseconds, "clients ClientManagerImpl";
    /// Initial delay of the assignment scan.
    assignment_initial_delay_ms = 1_000, "scanAssignmentsInitialDelay" Milliseconds, "clients PushConsumerImpl.startUp";
    /// Interval between assignment scans.
    assignment_period_ms = 5_000, "scanAssignmentsPeriod" Milliseconds, "clients PushConsumerImpl.startUp";
    /// Period of the exchange of settings.
    grpc_settings_period_ms = 300_000, "SYNC_SETTINGS_PERIOD" Milliseconds, "clients ClientManagerImpl";
    /// Messages of one receive.
    grpc_receive_batch_size = 32, "receiveBatchSize" Number, "proxy GrpcClientSettingsManager";
    /// Messages that a push consumer caches, all queues together.
    grpc_max_cache_count = 4_096, "maxCacheMessageCount" Number, "clients PushConsumerBuilderImpl";
    /// Total size of the messages that a gRPC push consumer caches, all queues together.
    grpc_max_cache_size_mib = 64, "maxCacheMessageSizeInBytes" BytesInWholeMebibytes, "clients PushConsumerBuilderImpl";
    /// First poll of a gRPC client for the routes of its topics; the period is that of classic ones.
    grpc_route_initial_delay_ms = 10_000, "updateRouteInitialDelay" Milliseconds, "clients ClientImpl";
    /// Pause of a receive loop whose cache is full, and after an error.
    grpc_receive_backoff_ms = 1_000, "RECEIVING_FAILURE_BACKOFF_DELAY" Milliseconds, "clients ProcessQueueImpl";
    /// Pause of a receive loop that was throttled.
    grpc_receive_throttled_ms = 20, "RECEIVING_FLOW_CONTROL_BACKOFF_DELAY" Milliseconds, "clients ProcessQueueImpl";
    /// Time-out of a gRPC request; a receive adds its long-polling time.
    grpc_request_timeout_ms = 3_000, "requestTimeout" Milliseconds, "clients ClientConfiguration";
    /// Retry interval for an ack, a change of the invisible time or a forward to the dead-letter
    /// queue.
    grpc_ack_backoff_ms = 1_000, "ACK_MESSAGE_FAILURE_BACKOFF_DELAY" Milliseconds, "clients ProcessQueueImpl";
    /// Consumption threads of a push consumer.
    consumption_thread_count = 20, "consumptionThreadCount" Number, "clients PushConsumerBuilderImpl";
    /// 1 when a receive keeps its attempt id after any error or empty response, as in Java clients
    /// newer than 5.2.1; 0 when only after a time-out.
    attempt_id_kept = 0, "attemptIdKept" Switch, "clients ProcessQueueImpl.onReceiveMessageException";
    /// Interval at which a graceful shutdown checks for outstanding receives.
    grpc_close_check_ms = 100, "waitingReceiveRequestFinished" Milliseconds, "clients PushConsumerImpl";
    /// Pause of a graceful shutdown before it notifies the proxy.
    grpc_close_pause_ms = 1_000, "shutDownPause" Milliseconds, "clients PushConsumerImpl.shutDown";
    /// Total attempts of a gRPC send.
    grpc_producer_max_attempts = 3, "grpcClientProducerMaxAttempts" Number, "proxy ProxyConfig";
    /// First wait of a throttled gRPC send.
    grpc_producer_backoff_initial_ms = 10, "grpcClientProducerBackoffInitialMillis" Milliseconds, "proxy ProxyConfig";
    /// Longest wait of a throttled gRPC send.
    grpc_producer_backoff_max_ms = 1_000, "grpcClientProducerBackoffMaxMillis" Milliseconds, "proxy ProxyConfig";
}
