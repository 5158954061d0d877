//! Texts of the rules, constants and values cited in explanations.

use crate::replication::ReplicationText;
use lockstep_analysis::explain::{Amount, Constant, Rule, Value, ValueName};

use crate::deployment::DeploymentText;
use crate::sentence::Speaker;
use crate::{clock, number};

crate::catalogue! {
    /// One-sentence summaries of rules.
    RuleText;
    plain {
        lockstep_name = " (Lockstep's name, not a RocketMQ setting)", "（Lockstep 自定的名称，不是 RocketMQ 的配置项）";
        send_in_turn = "Each thread sends messages sequentially", "同一线程串行发送消息";
        local_transaction = "A transactional send runs the local transaction before it returns", "发送事务消息时，发送方法要等本地事务执行完毕才返回";
        store_first = "A message can be consumed only after it is stored", "消息存储之后才能被消费";
        send_attempts = "A send is retried a limited number of times before the application gets an error", "发送重试次数耗尽后，向应用返回错误";
        selector_sends = "A send with a queue selector is not retried; the application gets the error", "使用队列选择器发送消息时，失败后不会重试，直接向应用返回错误";
        async_sends = "All attempts of an asynchronous send share one timeout", "异步发送时，首次发送和后续重试共用一个超时时间";
        grpc_sends = "Each attempt of a gRPC send has its own timeout", "gRPC 客户端发送消息时，每次尝试单独计算超时时间";
        message_type = "The message type must match the topic type", "消息类型必须与主题类型一致";
        one_kind = "A message can have only one type: FIFO, scheduled or transactional", "一条消息只能是顺序、定时、事务消息中的一种";
        disk_full = "A broker with a full disk rejects all writes", "磁盘已满时 Broker 拒绝所有写入";
        half_message = "A half message is invisible until it is committed", "半消息在提交之前不可见";
        level_table = "The broker delivers delayed messages only for the delay levels configured at startup", "Broker 只为启动时已配置的延迟级别投递消息";
        delay_level = "At each delay level, the broker checks the due time of the first message only", "Broker 只检查各延迟级别的队首消息是否到期";
        timer_wheel = "The timer wheel limits the precision and the maximum delay of scheduled delivery", "定时消息的投递精度和最大延迟时间受时间轮限制";
        flush = "Data that has not been flushed to disk is lost on power failure", "未刷盘的数据在断电时丢失";
        retention = "Expired commit log files are deleted even if they have not been consumed", "过期文件会被删除，无论其中的消息是否已消费";
        read_queues = "Only read queues are assigned to consumers", "只有读队列会分配给消费者";
        subscription = "Queues are allocated across all consumers in a consumer group", "队列在消费组的所有消费者之间分配";
        tag_filter = "A consumer group has a single subscription", "一个消费组只有一份订阅关系";
        start_offset = "A consumer group with no committed offset starts from its configured position", "消费组若未提交过位点，则从配置的起始位置开始消费";
        pop_start_offset = "With POP, a consumer group with no committed offset starts at the end of the queue", "POP 模式下，消费组若未提交过位点，则从队列末尾开始消费";
        offset_correction = "An out-of-range offset is corrected", "超出队列范围的位点会被纠正";
        reset = "An offset reset moves the consumer offset to a new position", "重置操作会修改消费位点";
        pending_reset = "A pending offset reset takes effect on the next pull", "位点重置在下一次拉取时生效";
        legacy_reset = "A legacy (client-side) offset reset pauses all consumers in the consumer group", "旧版（客户端侧）位点重置会暂停消费组内的所有消费者";
        consumed = "Consuming a message advances the offset but does not delete the message", "消费只推进位点，不删除消息";
        limit_goes_round = "In 5.0.0 to 5.1.0, an ordered message that reaches the retry limit goes to the retry topic, not the dead-letter queue", "在 5.0.0 至 5.1.0 中，达到最大重试次数的顺序消息进入重试主题，而非死信队列";
        attempts = "A message that exhausts its retries is moved to the dead-letter queue", "重试次数耗尽的消息进入死信队列";
        retry_queues = "Retrying a failed message requires a retry queue", "消费组必须有重试队列，才能重试消费失败的消息";
        members = "A consumer group needs at least one running consumer", "消费组内至少要有一个消费者在运行";
        registration = "A consumer joins its consumer group when the broker receives its heartbeat", "Broker 收到心跳后才将消费者加入消费组";
        proxy_route = "A proxy uses its cached route until the route expires", "路由缓存过期之前，Proxy 一直使用缓存的路由";
        receive_filter = "Each receive request has its own filter, but the consumer group shares one offset", "过滤条件由各接收请求单独指定，但消费位点由整个消费组共用";
        first_round = "A client's first rebalance runs shortly after startup", "客户端启动一段时间后才执行首次重平衡";
        allocation = "Queues are assigned during rebalancing", "队列在重平衡时分配";
        lease = "A lock remains held until its lease expires, even if its owner is gone", "即使持有者已下线，锁也要到租约过期才会释放";
        silent_member = "An unresponsive consumer stays in its consumer group until its heartbeat times out", "无响应的消费者在心跳超时后才被移出消费组";
        client_lock = "Only the lock owner can consume a queue", "只有锁的持有者才能消费队列";
        standing = "A hung process does not release its queues or messages", "假死的进程不会释放其持有的队列和消息";
        grpc_standing = "Messages received by a hung process stay invisible as long as the proxy extends their invisible time", "进程假死后，只要 Proxy 仍在延长不可见时间，该进程已接收的消息就一直不可见";
        grpc_stop = "On shutdown, a consumer stops receiving messages and waits for in-flight work to finish", "消费者停止时不再接收消息，并等待进行中的请求和消费任务完成";
        network = "A network partition drops all packets", "网络分区期间，两端无法通信";
        broker_runs = "A broker that is down cannot serve requests", "Broker 停机期间无法处理请求";
        proxy_runs = "A gRPC consumer connects to brokers through a proxy", "gRPC 消费者通过 Proxy 访问 Broker";
        pull_idle = "If a queue is assigned back to a client that has stopped consuming it, consumption resumes only after the old ProcessQueue expires (pull idle timeout)", "客户端停止消费某个队列后，即使再次获得该队列，也要等原 ProcessQueue 因长时间未拉取而过期，才能恢复消费";
        hand_over = "A queue is released only after the listener returns", "消费者要等监听器返回后才释放队列";
        pause = "A paused consumer neither pulls nor rebalances", "消费者暂停期间不拉取消息，也不执行重平衡";
        flow_control = "A client stops fetching when its cache is full", "本地缓存已满时，客户端暂停拉取消息";
        request_again = "A client backs off briefly after a failed request", "请求失败后，客户端延迟一段时间再重试";
        answer_awaited = "If a response is dropped, the client waits until the request times out", "响应丢失时，客户端会一直等到请求超时";
        pull = "Messages are fetched with one pull request per queue", "消费者主动拉取消息，每个队列对应一个拉取请求";
        receive = "A gRPC consumer fetches messages by sending receive requests", "gRPC 消费者通过发送接收请求获取消息";
        poll = "A receive request that finds no messages is held (long polling) until a message is available or the request times out", "没有可用消息时，接收请求进入长轮询，直到被唤醒或超时";
        threads = "Each listener call needs a free thread", "有空闲的消费线程时才能调用监听器";
        one_thread = "A client thread runs its tasks sequentially and blocks while waiting for a response", "客户端线程串行执行任务，并同步等待每个响应";
        queue_mutex = "A process runs only one listener call per queue at a time", "同一进程内，同一队列的监听器调用只能串行执行";
        one_at_a_time = "Messages in a queue are consumed one at a time", "同一队列中的消息逐条处理";
        auto_commit = "With autoCommit off, messages are committed only when the listener returns COMMIT", "关闭 autoCommit 后，监听器返回 COMMIT 时才会提交消费位点";
        suspend = "In ordered consumption, a failed message suspends its queue", "顺序消息消费失败时，所在队列会被挂起";
        group_suspend = "When a message fails, only its message group is suspended", "消息消费失败时，只有该消息所属的消息组会被挂起";
        send_back = "In concurrent consumption, a failed message is sent back to the broker", "并发消费失败的消息会发回 Broker";
        any_order = "A concurrent listener does not guarantee ordering", "并发监听器不保证顺序";
        invisible = "A delivered message is not redelivered until its invisible time expires", "已投递的消息在不可见时间内不再投递";
        ordered_pop = "An unacknowledged message blocks its queue", "未确认的消息会阻塞所在队列";
        group_pop = "An unacknowledged message blocks its message group", "未确认的消息只阻塞所在的消息组";
        fifo_sequence = "In an ordered consumer group, a push consumer processes each batch sequentially", "顺序消费组的 PushConsumer 串行处理每批消息";
        retry_policy = "The consumer group's retry policy sets the delay before a retry", "失败消息的重试间隔由消费组的重试策略决定";
        acknowledge = "A message counts as consumed when the broker receives its ack", "Broker 收到确认后，消息才算消费完成";
        revive = "In unordered consumption, unacknowledged messages go to the retry topic", "非顺序消费时，未确认的消息进入重试主题";
        simple_asks = "A SimpleConsumer gets messages only when the application calls receive()", "SimpleConsumer 只在应用调用 receive() 时获取消息";
        simple_loop = "The application processes each batch sequentially, then calls receive() again", "应用逐条处理完一批消息后，才会再次调用 receive()";
        assignment = "A push consumer consumes only its assigned queues", "PushConsumer 只消费分配给它的队列";
        routing = "The hash of the message group determines the queue", "消息组的哈希值决定消息写入哪个队列";
        serial_sends = "Ordering is guaranteed only for a single producer that sends sequentially", "只有单个生产者串行发送的消息才能保证顺序";
        refusal = "A command that cannot be executed is rejected", "无法执行的命令会被拒绝";
        on = "on", "开";
        off = "off", "关";
        unlimited = "no limit", "无限制";
        nothing = "none", "无";
        heading_rule = "Rule", "规则";
        heading_values = "Current values", "当前值";
        heading_because = "Causes", "原因";
        heading_collateral = "Other blocked messages", "其他被阻塞的消息";
    }
    with {
        hours(count: i64) = "{count} h", "{count} 小时";
        percent(count: i64) = "{count}%", "{count}%";
    }
}

crate::catalogue! {
    /// Names of values.
    ValueText;
    plain {
        min_offset = "Minimum offset", "最小位点";
        max_offset = "Maximum offset", "最大位点";
        consumer_offset = "Consumer offset", "消费位点";
        queue_offset = "Message offset", "消息位点";
        stored = "Stored at", "存储时间";
        lock_owner = "Lock held by", "锁的持有者";
        lock_left = "Lease remaining", "租约剩余时间";
        client_lock_left = "Local lease expires in", "本地租约剩余有效期";
        cached = "Cached messages", "缓存消息数";
        attempts = "Attempts so far", "已尝试次数";
        busy_threads = "Busy threads", "忙碌线程数";
        threads = "Threads", "线程数";
        members = "Running consumers", "运行中的消费者";
        ordered = "consumeMessageOrderly", "consumeMessageOrderly";
        waiting_level = "Messages at this delay level", "该延迟级别的消息数";
        head_due = "First message due at", "队首消息到期时间";
        queues = "Queues", "队列数";
    }
    with {}
}

impl Speaker<'_> {
    /// Returns the summary of a rule.
    pub fn rule(&self, rule: Rule) -> &'static str {
        let text = RuleText(self.locale);
        match rule {
            Rule::SendInTurn => text.send_in_turn(),
            Rule::LocalTransaction => text.local_transaction(),
            Rule::StoreFirst => text.store_first(),
            Rule::SendAttempts => text.send_attempts(),
            Rule::SelectorSends => text.selector_sends(),
            Rule::AsyncSends => text.async_sends(),
            Rule::GrpcSends => text.grpc_sends(),
            Rule::MessageType => text.message_type(),
            Rule::OneKind => text.one_kind(),
            Rule::DiskFull => text.disk_full(),
            Rule::HalfMessage => text.half_message(),
            Rule::DelayLevel => text.delay_level(),
            Rule::LevelTable => text.level_table(),
            Rule::TimerWheel => text.timer_wheel(),
            Rule::Flush => text.flush(),
            Rule::Replication => ReplicationText(self.locale).rule(),
            Rule::Retention => text.retention(),
            Rule::ReadQueues => text.read_queues(),
            Rule::Subscription => text.subscription(),
            Rule::TagFilter => text.tag_filter(),
            Rule::StartOffset => text.start_offset(),
            Rule::PopStartOffset => text.pop_start_offset(),
            Rule::OffsetCorrection => text.offset_correction(),
            Rule::Reset => text.reset(),
            Rule::PendingReset => text.pending_reset(),
            Rule::LegacyReset => text.legacy_reset(),
            Rule::Consumed => text.consumed(),
            Rule::Attempts | Rule::SendBackAttempts | Rule::ReceiveAttempts | Rule::PopAttempts => {
                text.attempts()
            }
            Rule::LimitGoesRound => text.limit_goes_round(),
            Rule::Broadcasting => DeploymentText(self.locale).dropped_rule(),
            Rule::RetryQueues => text.retry_queues(),
            Rule::Members => text.members(),
            Rule::Registration => text.registration(),
            Rule::ProxyRoute => text.proxy_route(),
            Rule::ReceiveFilter => text.receive_filter(),
            Rule::FirstRound => text.first_round(),
            Rule::Allocation => text.allocation(),
            Rule::Lease => text.lease(),
            Rule::SilentMember => text.silent_member(),
            Rule::ClientLock => text.client_lock(),
            Rule::StandingProcess => text.standing(),
            Rule::GrpcStandingProcess => text.grpc_standing(),
            Rule::GrpcStop => text.grpc_stop(),
            Rule::Network | Rule::GrpcNetwork => text.network(),
            Rule::BrokerRuns => text.broker_runs(),
            Rule::ProxyRuns => text.proxy_runs(),
            Rule::HandOver => text.hand_over(),
            Rule::PullIdle => text.pull_idle(),
            Rule::Pause => text.pause(),
            Rule::FlowControl | Rule::GrpcFlowControl => text.flow_control(),
            Rule::GrpcRequestAgain => text.request_again(),
            Rule::RequestAgain => text.request_again(),
            Rule::AnswerAwaited | Rule::GrpcAnswerAwaited => text.answer_awaited(),
            Rule::Pull => text.pull(),
            Rule::Receive => text.receive(),
            Rule::Poll => text.poll(),
            Rule::Threads | Rule::ConcurrentThreads | Rule::GrpcThreads => text.threads(),
            Rule::QueueMutex => text.queue_mutex(),
            Rule::OneThread => text.one_thread(),
            Rule::OneAtATime => text.one_at_a_time(),
            Rule::AutoCommit => text.auto_commit(),
            Rule::Suspend => text.suspend(),
            Rule::GroupSuspend => text.group_suspend(),
            Rule::SendBack => text.send_back(),
            Rule::AnyOrder => text.any_order(),
            Rule::Invisible => text.invisible(),
            Rule::OrderedPop => text.ordered_pop(),
            Rule::GroupPop => text.group_pop(),
            Rule::FifoSequence => text.fifo_sequence(),
            Rule::RetryPolicy => text.retry_policy(),
            Rule::Acknowledge => text.acknowledge(),
            Rule::Revive => text.revive(),
            Rule::SimpleAsks => text.simple_asks(),
            Rule::SimpleLoop => text.simple_loop(),
            Rule::Assignment => text.assignment(),
            Rule::Routing => text.routing(),
            Rule::SerialSends => text.serial_sends(),
            Rule::Refusal => text.refusal(),
        }
    }

    /// Formats the value of a constant, with a note if RocketMQ does not have its name.
    pub fn constant_value(&self, constant: &Constant) -> String {
        let known = lockstep_sim::model::Constant::named(constant.name);
        let is_own = known.is_some_and(|known| known.has_lockstep_name());
        let note = if is_own { RuleText(self.locale).lockstep_name() } else { "" };
        self.amount(constant.amount) + note
    }

    /// Formats an amount with its unit.
    pub fn amount(&self, amount: Amount) -> String {
        let text = RuleText(self.locale);
        match amount {
            Amount::Ms(ms) => format!("{} ms", number(ms)),
            Amount::Instant(ms) => clock(ms),
            Amount::Left(ms) => self.locale.left(ms),
            Amount::Count(n) | Amount::Offset(n) => number(n),
            Amount::Hours(n) => text.hours(n),
            Amount::Percent(n) => text.percent(n),
            Amount::Switch(true) => text.on().to_owned(),
            Amount::Switch(false) => text.off().to_owned(),
            Amount::Unlimited => text.unlimited().to_owned(),
            Amount::Nothing => text.nothing().to_owned(),
            Amount::Client(client) => self.client(client).to_owned(),
            Amount::Message(msg) => self.msg(msg),
        }
    }

    /// Returns the label of a value.
    pub fn value_name(&self, value: &Value) -> &'static str {
        let text = ValueText(self.locale);
        match value.name {
            ValueName::MinOffset => text.min_offset(),
            ValueName::MaxOffset => text.max_offset(),
            ValueName::ConsumerOffset => text.consumer_offset(),
            ValueName::QueueOffset => text.queue_offset(),
            ValueName::Stored => text.stored(),
            ValueName::LockOwner => text.lock_owner(),
            ValueName::LockLeft => text.lock_left(),
            ValueName::ClientLockLeft => text.client_lock_left(),
            ValueName::Cached => text.cached(),
            ValueName::Attempts => text.attempts(),
            ValueName::BusyThreads => text.busy_threads(),
            ValueName::Threads => text.threads(),
            ValueName::Members => text.members(),
            ValueName::Ordered => text.ordered(),
            ValueName::WaitingUnderLevel => text.waiting_level(),
            ValueName::HeadDue => text.head_due(),
            ValueName::Queues => text.queues(),
        }
    }
}
