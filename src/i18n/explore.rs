//! Texts of the search for faults that break a guarantee.

use lockstep_analysis::explore::{Counterexample, DistinctCause, FaultKind, Goal, Violation};

use crate::sentence::Speaker;

crate::catalogue! {
    /// Guarantees, fault kinds and results of a search.
    ExploreText;
    plain {
        order = "Message order", "消息顺序";
        one_owner = "One consumer per queue", "每个队列只有一个消费者";
        no_loss = "No message loss", "消息不丢失";
        no_duplicates = "No duplicate consumption", "不重复消费";
        crash = "Crash or shutdown", "崩溃或停机";
        pause = "Process pause or slow listener", "进程假死或监听器处理缓慢";
        partition = "Network partition", "网络分区";
        lost_response = "Lost response", "响应丢失";
        join = "New consumer", "新消费者加入";
        resize = "Queue count change", "队列数量变更";
        listener_failure = "Listener failure", "监听器消费失败";
        order_title = "Messages are processed out of order", "消息乱序消费";
        one_owner_title = "Two consumers process the same queue at once", "两个消费者同时消费一个队列";
        no_loss_title = "A message is lost", "消息丢失";
        no_duplicates_title = "A message is processed twice", "消息重复消费";
        without_faults = "The scenario violates this guarantee even with no faults injected.", "无需添加任何故障，该场景本身就会违反此保证。";
        with_faults = "The search added the following lines. All of them are needed to reproduce the violation:", "该问题由以下新增语句共同导致，缺一不可：";
        not_proof = "The search tries only a sample of the possible faults, so a violation may still exist.", "本次搜索只覆盖了部分故障组合，因此仍可能存在违反保证的情况。";
        cut_short = "Some runs reached the event limit and were checked only up to that point. Send fewer messages or shorten the run.", "部分运行达到了事件数上限，因此只检查了达到上限之前的部分。请减少消息数量或缩短运行时间。";
        no_activity = "The scenario does not send or consume any messages, so no faults were added. Add a producer, a consumer and some messages.", "该场景没有发送或消费任何消息，因此未添加故障。请添加生产者、消费者和一些消息。";
        nothing_delivered = "Nothing was tested, because no message reaches a consumer. `lockstep diagnose` gives the cause.", "没有任何消息到达消费者，因此未检验任何内容。可用 `lockstep diagnose` 查看原因。";
        already_broken = "The order is already broken without any fault.", "即使不注入任何故障，顺序也已被破坏。";
        nothing_promised = "The configuration provides none of the selected guarantees, so there is nothing to test.", "当前配置不提供所选的任何一项保证，因此没有可检验的内容。";
        unverified = "The generated scenario could not be verified, possibly because it exceeds a size limit. Try a smaller scenario.", "生成的场景未通过校验，可能是超出了规模上限。请尝试更小的场景。";
    }
    with {
        no_violation(count: &str) = "No violation found in {count} fault ‹schedule|schedules›", "在 {count} 个故障组合中未发现违反保证的情况";
        progress(done: &str, count: &str) = "Tried {done} of {count} fault ‹schedule|schedules›", "已尝试 {done} / {count} 个故障组合";
        found_in(index: u32, seed: u64) = "Violation found in fault schedule {index} (seed {seed}).", "在第 {index} 个故障组合中发现问题（随机种子 {seed}）。";
        out_of_order(time: &str, group: &str, earlier: &str, later: &str) = "At {time}, ordering is violated in consumer group {group}: processing of {later} started before {earlier} finished.", "{time}，消费组 {group} 出现乱序：{earlier} 尚未处理完成，{later} 就已开始处理。";
        two_owners(time: &str, group: &str, queue: &str, first: &str, second: &str) = "At {time}, {first} and {second} of consumer group {group} are both processing {queue}.", "{time}，消费组 {group} 的 {first} 和 {second} 同时在消费 {queue}。";
        lost(time: &str, group: &str, message: &str) = "At {time}, {message} is lost: the broker had stored it, but consumer group {group} can never process it.", "{time}，{message} 丢失：Broker 曾存储该消息，但消费组 {group} 再也无法消费它。";
        duplicate(time: &str, group: &str, message: &str) = "At {time}, consumer group {group} processes {message} successfully for the second time.", "{time}，消费组 {group} 第二次成功消费了 {message}。";
        causes_found(causes: usize, count: &str) = "{causes} distinct ‹cause|causes› found in {count} fault ‹schedule|schedules›", "在 {count} 个故障组合中发现 {causes} 种不同的原因";
        needs_faults(title: &str, faults: usize) = "{title} ({faults} ‹fault|faults›)", "{title}（{faults} 个故障）";
        unpromised(list: &str) = "Not tested, because the configuration does not provide the guarantee: {list}.", "以下保证不在当前配置的承诺范围内，未予检验：{list}。";
        goal_in(goal: &str, group: &str) = "{goal} in {group}", "{goal}（{group}）";
        remaining(progress: &str, time: &str) = "{progress}. About {time} left.", "{progress}，预计还需 {time}。";
        saved(file: &str) = "Saved the scenario to {file}.", "场景已保存到 {file}。";
    }
}

impl ExploreText {
    /// Returns the name of a guarantee.
    pub fn goal(self, goal: Goal) -> &'static str {
        match goal {
            Goal::Order => self.order(),
            Goal::OneOwner => self.one_owner(),
            Goal::NoLoss => self.no_loss(),
            Goal::NoDuplicates => self.no_duplicates(),
        }
    }

    /// Returns the name of a kind of fault.
    pub fn fault(self, kind: FaultKind) -> &'static str {
        match kind {
            FaultKind::Crash => self.crash(),
            FaultKind::Pause => self.pause(),
            FaultKind::Partition => self.partition(),
            FaultKind::LostResponse => self.lost_response(),
            FaultKind::Join => self.join(),
            FaultKind::Resize => self.resize(),
            FaultKind::ListenerFailure => self.listener_failure(),
        }
    }

    /// Returns a title for a scenario that breaks a guarantee.
    pub fn title(self, goal: Goal) -> &'static str {
        match goal {
            Goal::Order => self.order_title(),
            Goal::OneOwner => self.one_owner_title(),
            Goal::NoLoss => self.no_loss_title(),
            Goal::NoDuplicates => self.no_duplicates_title(),
        }
    }

    /// Returns the heading of a cause: the broken guarantee and the number of faults.
    pub fn heading(self, cause: &DistinctCause) -> String {
        self.needs_faults(self.title(cause.counterexample().goal()), cause.fault_count())
    }

    /// Explains why the violation happens.
    pub fn why(self, cause: &DistinctCause) -> String {
        let (finding, world) = cause.finding();
        let speaker = Speaker { world, locale: self.0 };
        finding.map_or_else(
            || speaker.cause(&lockstep_analysis::diagnose::Cause::Unknown),
            |finding| speaker.finding_cause(finding),
        )
    }

    /// Lists the guarantees and consumer groups that a search leaves out; `None` if there are none.
    pub fn not_tested(self, all: &[(Goal, String)]) -> Option<String> {
        let list: Vec<String> =
            all.iter().map(|(goal, group)| self.goal_in(self.goal(*goal), group)).collect();
        (!list.is_empty()).then(|| self.unpromised(&list.join(self.0.pick(", ", "、"))))
    }

    /// Describes the violation in one sentence.
    pub fn describe(self, counterexample: &Counterexample) -> String {
        let time = crate::clock(counterexample.at_ms());
        match counterexample.violation() {
            Violation::Order { group, earlier, later, .. } => {
                self.out_of_order(&time, group, &earlier.to_string(), &later.to_string())
            }
            Violation::TwoOwners { group, topic, queue, first, second, .. } => {
                let first = crate::earlier_name(self.0, first, second);
                self.two_owners(&time, group, &format!("{topic} q{queue}"), &first, second)
            }
            Violation::Lost { group, message, .. } => self.lost(&time, group, &message.to_string()),
            Violation::Duplicate { group, message, .. } => {
                self.duplicate(&time, group, &message.to_string())
            }
        }
    }
}
