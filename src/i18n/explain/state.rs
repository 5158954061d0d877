//! Explanation headlines, and the state texts of entities other than messages.

use lockstep_analysis::diagnose::is_blocking;
use lockstep_analysis::explain::{
    Collateral, Explanation, GroupState, Headline, LevelState, LockState, QueueState, Reason,
    WorkState,
};
use lockstep_sim::base::ids::{ClientId, Party};
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::fact::StopKind;

use crate::sentence::Speaker;
use crate::symptoms::ObservationText;
use crate::{clock, number};

crate::catalogue! {
    /// Titles and sentences of states.
    StateText;
    plain {
        queue_empty = "This queue has no pending messages for the consumer group.", "该队列中没有此消费组待消费的消息。";
        lock_unused = "Concurrent consumption does not lock queues: any thread can process any message.", "并发消费不对队列加锁，任意线程都可以处理任意消息。";
        lock_pop = "This queue is not blocked by any in-flight message. POP consumption does not use queue locks.", "POP 消费不对队列加锁，当前也没有未确认的消息阻塞该队列。";
        lock_free = "The lock is free. The next consumer that requests it will acquire it.", "锁处于空闲状态，下一个申请的消费者即可获得。";
        consumer_idle = "The queues that the consumer owns have no pending messages.", "该消费者已持有的队列中没有待消费的消息。";
        consumer_hangs = "The consumer is hung: it is not processing messages, renewing locks or releasing queues.", "该消费者已假死：不处理消息，不为锁续期，也不释放队列。";
        consumer_hangs_unrenewed = "The consumer is hung: it is not receiving, processing or acknowledging messages. The proxy of this release does not renew the invisible time, so its messages are redelivered when that time expires.", "该消费者已假死，无法接收、处理或确认消息。该版本的 Proxy 不会为不可见时间续期，因此其已接收的消息会在不可见时间到期后重新投递。";
        consumer_hangs_push = "The consumer is hung: it is not receiving, processing or acknowledging messages. The proxy keeps extending the invisible time of its messages as long as it considers the consumer online.", "该消费者已假死，无法接收、处理或确认消息。只要 Proxy 仍认为它在线，就会持续延长其已接收消息的不可见时间。";
        consumer_hangs_simple = "The consumer is hung: it is not receiving, processing or acknowledging messages. Its messages become visible again when their invisible time expires.", "该消费者已假死，无法接收、处理或确认消息。它已接收的消息将在不可见时间结束后重新可见。";
        consumer_stopping_grpc = "The consumer is shutting down: it stops receiving messages, waits for pending requests and listener calls to finish, and unregisters from the proxy. Any unacknowledged messages then become visible again.", "该消费者正在停止，不再接收新消息。它会依次等待接收请求和消费任务结束，然后向 Proxy 注销。注销后，未确认的消息将重新可见。";
        consumer_stopping = "The consumer is shutting down: it starts no new tasks, waits for running tasks to finish (up to the configured timeout), then unregisters from its brokers and waits for their responses.", "该消费者正在停止，不再启动新任务。它会在配置的时限内等待运行中的任务结束，然后向各 Broker 注销并等待响应。";
        takes_queues = "The consumer has no queues yet. It takes over its assigned queues at the next rebalance.", "该消费者尚未持有队列，将在下一轮重平衡时接管分配给它的队列。";
        thread_idle = "The thread is idle.", "该线程处于空闲状态。";
        group_quiet = "There are no pending messages.", "没有待消费的消息。";
        level_empty = "No messages are waiting at this delay level.", "该延迟级别没有等待投递的消息。";
        ended_clean = "shut down gracefully", "已正常停止";
        ended_crash = "crashed", "已崩溃";
        ended_silent = "went offline because its host failed", "因主机宕机而下线";
        ended_hang = "is hung", "已假死";
    }
    with {
        title_moves(name: &str) = "{name} is active", "{name} 消费中";
        title_waits(name: &str) = "{name} is waiting", "{name} 等待中";
        title_empty(name: &str) = "{name} has no pending messages", "{name} 没有待处理消息";
        title_lock(queue: &str) = "Lock on {queue}", "{queue} 的锁";
        title_thread(client: &str, number: u32) = "Thread {number} of {client}", "{client} 的线程 {number}";
        title_level(level: u8) = "Delay level {level}", "延迟级别 {level}";
        title_group(name: &str) = "Consumer group {name}", "消费组 {name}";
        title_series(name: &str) = "Message group {name}", "消息组 {name}";
        first(msg: &str, why: &str) = "The first message is {msg}. {why}", "第一条消息是 {msg}。{why}";
        waiting(count: &str, what: &str) = "{count} ‹message is|messages are› pending. {what}", "还有 {count} 条消息未消费完成。{what}";
        waiting_one(what: &str) = "One message is pending. {what}", "还有一条消息未消费完成。{what}";
        lock_held(owner: &str, until: &str) = "{owner} holds the lock, which expires at {until} unless it is renewed.", "{owner} 持有该锁，若不续期将于 {until} 过期。";
        lock_given(owner: &str, at: &str) = "{owner} has stopped consuming the queue and will release the lock at {at}. No other consumer can acquire it until then.", "{owner} 已停止消费该队列，但要到 {at} 才释放锁，此前其他消费者无法加锁。";
        lock_gone(owner: &str, until: &str) = "{owner} is offline but holds the lock until it expires at {until}.", "{owner} 已下线，但其持有的锁要到 {until} 才过期。";
        lock_expired(owner: &str, since: &str) = "The lease held by {owner} expired at {since}. The next consumer that requests the lock will acquire it.", "{owner} 的租约已于 {since} 过期，下一个申请的消费者即可获得锁。";
        lock_blocked_group(head: &str, until: &str) = "{head} is in flight and blocks its message group until it is acknowledged or becomes visible again at {until}.", "{head} 尚未确认，所在消息组将一直阻塞，直到该消息被确认或于 {until} 重新可见。";
        lock_blocked(head: &str, until: &str) = "{head} is in flight and blocks the queue until it is acknowledged or becomes visible again at {until}.", "{head} 尚未确认，队列将一直阻塞，直到该消息被确认或于 {until} 重新可见。";
        handles(msg: &str, until: &str) = "Processing {msg} until {until}.", "正在处理 {msg}，将于 {until} 完成。";
        no_queue(others: u16) = "The consumer was not assigned any queues (its subscribed topics have {others} ‹queue|queues› in total).", "该消费者未分配到队列（所订阅的主题共有 {others} 个队列）。";
        not_member(broker: &str) = "The consumer has no queues: {broker} will not add it to the consumer group until its next heartbeat arrives.", "该消费者未分配到队列：{broker} 要等收到该消费者的下一次心跳，才会将其加入消费组。";
        not_member_down(broker: &str) = "The consumer has no queues: {broker} is down, so queues cannot be assigned or locked.", "该消费者未分配到队列：{broker} 已停机，无法分配队列，也无法加锁。";
        lock_down(broker: &str) = "{broker} is down. Its in-memory locks are lost, and no lock can be acquired until the broker recovers. The current owner keeps consuming until its local lease expires.", "{broker} 已停机。保存在内存中的锁已全部丢失。Broker 恢复之前，消费者无法加锁。原持有者会继续消费，直到本地租约过期。";
        ended(how: &str) = "The consumer {how}.", "该消费者{how}。";
        level_gone(head: &str, waiting: &str, levels: u8) = "The broker has only {levels} delay ‹level|levels› configured, so messages at this level are not delivered. This level holds {waiting} ‹message|messages›, starting with {head}. Delivery resumes only if the broker is restarted with this level configured.", "Broker 当前只配置了 {levels} 个延迟级别，不包含该级别，因此有 {waiting} 条消息滞留，第一条是 {head}。重新配置该级别并重启 Broker 后，这些消息才会投递。";
        level_full(head: &str, due: &str, waiting: &str, broker: &str) = "{waiting} ‹message is|messages are› waiting at this delay level. The first, {head}, was due at {due}, but the disk on {broker} is full, so delivery is blocked until space is freed.", "该延迟级别有 {waiting} 条消息等待投递，队首的 {head} 已于 {due} 到期。{broker} 的磁盘已满，释放空间之前，消息无法写入目标队列。";
        level_down(head: &str, due: &str, waiting: &str, broker: &str) = "{waiting} ‹message is|messages are› waiting at this delay level. The first, {head}, is scheduled for {due}, but {broker} is down, so delivery is blocked until it recovers.", "该延迟级别有 {waiting} 条消息等待投递，队首的 {head} 到期时间为 {due}。{broker} 已停机，Broker 恢复之前，消息无法写入目标队列。";
        level_head(head: &str, due: &str, waiting: &str) = "{waiting} ‹message is|messages are› waiting at this delay level. The broker checks only the first, {head}, which is due at {due}.", "该延迟级别有 {waiting} 条消息等待投递。Broker 只检查队首消息 {head}，该消息将于 {due} 到期。";
        applied(what: &str) = "Executed: {what}.", "已执行：{what}。";
        ahead(at: &str, what: &str) = "Scheduled for {at}: {what}.", "将于 {at} 执行：{what}。";
        refused(what: &str, why: &str) = "Rejected: {what}. Reason: {why}.", "被拒绝：{what}。原因：{why}。";
        title_command(number: u32) = "Command {number}", "命令 {number}";
        collateral_one(head: &str, what: &str) = "{head} also blocks {what}.", "{head} 还阻塞了 {what}。";
        collateral_two(head: &str, first: &str, second: &str) = "{head} also blocks {first} and {second}.", "{head} 还阻塞了 {first}，以及 {second}。";
        collateral_same(count: u32) = "{count} ‹message|messages› in the same message group", "同一消息组的 {count} 条消息";
        collateral_others(count: u32, groups: u32) = "{count} unrelated ‹message|messages› (in {groups} other message ‹group|groups›)", "{count} 条无关消息（涉及另外 {groups} 个消息组）";
        collateral_ungrouped(count: u32) = "{count} ‹message|messages› without a message group", "{count} 条不属于任何消息组的消息";
        collateral_more(text: &str) = "{text} Messages further back in the queue were not counted.", "{text}以上统计不含队列中更靠后的消息。";
    }
}

impl Speaker<'_> {
    /// Returns the title of an explanation.
    pub fn headline_title(&self, headline: &Headline) -> String {
        let text = StateText(self.locale);
        let titled = |name: &str, moves: Option<bool>| match moves {
            None => text.title_empty(name),
            Some(true) => text.title_moves(name),
            Some(false) => text.title_waits(name),
        };
        match *headline {
            Headline::Message { msg, reason, .. } => self.reason_title(msg, &reason),
            Headline::Queue { queue, state: QueueState::Moves { msg, reason }, .. }
                if is_blocking(&reason, self.world.now_ms()) =>
            {
                ObservationText(self.locale).title_blocked(&self.queue(queue), &self.msg(msg))
            }
            Headline::Queue { queue, state, .. } => {
                let moves = match state {
                    QueueState::Empty => None,
                    QueueState::Moves { .. } => Some(true),
                    QueueState::Waits { .. } => Some(false),
                };
                titled(&self.queue(queue), moves)
            }
            Headline::Lock { queue, .. } => text.title_lock(&self.queue(queue)),
            Headline::Consumer { client, state: WorkState::Ended { .. } } => {
                let state = self.locale.pick("is offline", "已下线");
                format!("{} {state}", self.client(client))
            }
            Headline::Consumer { client, state } => {
                let moves = match state {
                    WorkState::Handles { .. } | WorkState::InVain { .. } => Some(true),
                    WorkState::Stopping { call: Some(_) } => Some(true),
                    WorkState::Waits { .. } | WorkState::Hangs | WorkState::Stopping { .. } => {
                        Some(false)
                    }
                    WorkState::Idle
                    | WorkState::NoQueue { .. }
                    | WorkState::TakesQueues
                    | WorkState::NotMember { .. }
                    | WorkState::Ended { .. } => None,
                };
                titled(self.client(client), moves)
            }
            Headline::Thread { client, number, .. } => {
                text.title_thread(self.client(client), u32::from(number) + 1)
            }
            Headline::MessageGroup { series, .. } => {
                let series = &self.world.shared.names.series[series.index()];
                text.title_series(series.key.as_deref().unwrap_or(&series.name))
            }
            Headline::ConsumerGroup { group, .. } => text.title_group(self.group(group)),
            Headline::Level { level, .. } => text.title_level(level),
            Headline::Applied { index }
            | Headline::Refused { index }
            | Headline::Ahead { index } => text.title_command(index + 1),
        }
    }

    /// Returns the main sentence of an explanation. `command` is the command that it concerns, if
    /// any.
    pub fn headline(
        &self,
        headline: &Headline,
        command: Option<&lockstep_sim::protocol::command::Command>,
    ) -> String {
        let text = StateText(self.locale);
        match *headline {
            Headline::Message { group: None, reason: Reason::NotSubscribed, .. } => {
                super::reason_text::ReasonText(self.locale).nobody_reads().to_owned()
            }
            Headline::Message { msg, reason, .. } => self.reason(Some(msg), &reason),
            Headline::Queue { state, .. } => match state {
                QueueState::Empty => text.queue_empty().to_owned(),
                QueueState::Moves { msg, reason } | QueueState::Waits { msg, reason } => {
                    text.first(&self.msg(msg), &self.reason(Some(msg), &reason))
                }
            },
            Headline::Lock { state, .. } => self.lock_state(state),
            Headline::Consumer { client, state } => self.work_state(client, state, false),
            Headline::Thread { client, state, .. } => self.work_state(client, state, true),
            Headline::MessageGroup { state, .. } | Headline::ConsumerGroup { state, .. } => {
                self.group_state(state)
            }
            Headline::Level { state: LevelState::Empty, .. } => text.level_empty().to_owned(),
            Headline::Level { state: LevelState::Gone { head, waiting, levels }, .. } => {
                text.level_gone(&self.msg(head), &number(i64::from(waiting)), levels)
            }
            Headline::Level {
                state: LevelState::Full { head, due_ms, waiting, broker }, ..
            } => {
                let broker = self.party(Party::Broker(broker));
                let waiting = number(i64::from(waiting));
                text.level_full(&self.msg(head), &clock(due_ms), &waiting, broker)
            }
            Headline::Level {
                state: LevelState::Down { head, due_ms, waiting, broker }, ..
            } => {
                let broker = self.party(Party::Broker(broker));
                let waiting = number(i64::from(waiting));
                text.level_down(&self.msg(head), &clock(due_ms), &waiting, broker)
            }
            Headline::Level { state: LevelState::NotDue { head, due_ms, waiting }, .. } => {
                text.level_head(&self.msg(head), &clock(due_ms), &number(i64::from(waiting)))
            }
            Headline::Applied { .. } | Headline::Refused { .. } | Headline::Ahead { .. } => {
                self.command_state(headline, command)
            }
        }
    }

    /// Returns the main sentence of an explanation, followed by its secondary reasons.
    pub fn said(
        &self,
        explanation: &Explanation,
        command: Option<&lockstep_sim::protocol::command::Command>,
    ) -> String {
        let text = super::reason_text::ReasonText(self.locale);
        let first = self.headline(&explanation.headline, command);
        explanation.also.iter().fold(first, |said, also| {
            let why = match also.reason {
                Reason::Deleted => text.dead_gone().to_owned(),
                _ => self.reason(Some(also.msg), &also.reason),
            };
            let is_own =
                matches!(explanation.headline, Headline::Message { msg, .. } if msg == also.msg);
            match is_own {
                true => self.two(said, why),
                false => self.two(said, text.also_of(&self.msg(also.msg), &why)),
            }
        })
    }

    fn command_state(
        &self,
        headline: &Headline,
        command: Option<&lockstep_sim::protocol::command::Command>,
    ) -> String {
        let text = StateText(self.locale);
        let what = command.map(|c| self.command(c)).unwrap_or_default();
        match *headline {
            Headline::Refused { index } => {
                let why = self.world.shared.refusals.get(&index).map(|r| self.refusal(r));
                text.refused(&what, &why.unwrap_or_default())
            }
            Headline::Ahead { .. } => text.ahead(&clock(self.world.now_ms()), &what),
            _ => text.applied(&what),
        }
    }

    fn lock_state(&self, state: LockState) -> String {
        let text = StateText(self.locale);
        match state {
            LockState::Unused { pop: true } => text.lock_pop().to_owned(),
            LockState::Unused { pop: false } => text.lock_unused().to_owned(),
            LockState::Free => text.lock_free().to_owned(),
            LockState::Down { broker } => text.lock_down(self.party(Party::Broker(broker))),
            LockState::Held { owner, gives_ms: Some(at_ms), .. } => {
                text.lock_given(self.client(owner), &clock(at_ms))
            }
            LockState::Held { owner, gone: false, until_ms, .. } => {
                text.lock_held(self.client(owner), &clock(until_ms))
            }
            LockState::Held { owner, gone: true, until_ms, .. } => {
                text.lock_gone(self.client(owner), &clock(until_ms))
            }
            LockState::Expired { owner, since_ms } => {
                text.lock_expired(self.client(owner), &clock(since_ms))
            }
            LockState::Blocked { head, until_ms }
                if self.world.shared.model.blocking == Blocking::MessageGroup =>
            {
                text.lock_blocked_group(&self.msg(head), &clock(until_ms))
            }
            LockState::Blocked { head, until_ms } => {
                text.lock_blocked(&self.msg(head), &clock(until_ms))
            }
        }
    }

    fn work_state(&self, client: ClientId, state: WorkState, thread: bool) -> String {
        let text = StateText(self.locale);
        match state {
            WorkState::Handles { msg, until_ms } => text.handles(&self.msg(msg), &clock(until_ms)),
            WorkState::Waits { msg, reason } | WorkState::InVain { msg, reason } => {
                text.first(&self.msg(msg), &self.reason(Some(msg), &reason))
            }
            WorkState::Idle if thread => text.thread_idle().to_owned(),
            WorkState::Idle => text.consumer_idle().to_owned(),
            WorkState::NoQueue { others } => text.no_queue(others),
            WorkState::TakesQueues => text.takes_queues().to_owned(),
            WorkState::NotMember { broker, down } => {
                let broker = self.party(Party::Broker(broker));
                match down {
                    true => text.not_member_down(broker),
                    false => text.not_member(broker),
                }
            }
            WorkState::Hangs if self.is_simple(client) => text.consumer_hangs_simple().to_owned(),
            WorkState::Hangs if self.lacks_renewal(client) => {
                text.consumer_hangs_unrenewed().to_owned()
            }
            WorkState::Hangs if self.is_grpc(client) => text.consumer_hangs_push().to_owned(),
            WorkState::Hangs => text.consumer_hangs().to_owned(),
            WorkState::Stopping { call } => {
                let stops = match self.is_grpc(client) {
                    true => text.consumer_stopping_grpc(),
                    false => text.consumer_stopping(),
                };
                match call {
                    Some((msg, until_ms)) => {
                        let handles = text.handles(&self.msg(msg), &clock(until_ms));
                        self.two(handles, stops.to_owned())
                    }
                    None => stops.to_owned(),
                }
            }
            WorkState::Ended { how } => text.ended(match how {
                StopKind::Clean => text.ended_clean(),
                StopKind::Crash => text.ended_crash(),
                StopKind::Silent => text.ended_silent(),
                StopKind::Hang => text.ended_hang(),
            }),
        }
    }

    fn group_state(&self, state: GroupState) -> String {
        let text = StateText(self.locale);
        match state {
            GroupState::Quiet => text.group_quiet().to_owned(),
            GroupState::Moves { msg, reason, waiting }
            | GroupState::Waits { msg, reason, waiting } => {
                let first = text.first(&self.msg(msg), &self.reason(Some(msg), &reason));
                match waiting {
                    0 | 1 => text.waiting_one(&first),
                    n => text.waiting(&number(i64::from(n)), &first),
                }
            }
        }
    }

    /// Describes the other messages that are blocked; `None` if there are none.
    pub fn collateral(&self, with: &Collateral) -> Option<String> {
        let text = StateText(self.locale);
        let head = self.msg(with.behind?);

        let same = text.collateral_same(with.same_group);
        let others = match with.other_groups {
            0 => text.collateral_ungrouped(with.others),
            groups => text.collateral_others(with.others, groups),
        };

        let said = match (with.same_group, with.others) {
            (0, 0) => return None,
            (_, 0) => text.collateral_one(&head, &same),
            (0, _) => text.collateral_one(&head, &others),
            _ => text.collateral_two(&head, &same, &others),
        };

        Some(if with.more { text.collateral_more(&said) } else { said })
    }
}
