//! Texts for the limits of a run and for what used them up.

use lockstep_analysis::limits::{Activity, LimitReport, RejectedPolls};
use lockstep_sim::session::RunLimit;
use lockstep_sim::world::World;
use lockstep_sim::world::capacity::Capacity;

use crate::{clock, number};

crate::catalogue! {
    /// Texts for the limits of a run.
    LimitsText;
    plain {
        retries = "The events come mainly from retries of failed messages. Limit the retries, or end the run earlier (`run until TIME`).", "主要原因是消息消费失败后反复重试。请限制重试次数，或提前结束运行（`run until TIME`）。";
        failed_requests = "The events come mainly from retries of failed requests. Reduce the duration of the fault, or end the run earlier (`run until TIME`).", "主要原因是请求失败后反复重发。请缩短故障时间，或提前结束运行（`run until TIME`）。";
        empty_polls = "The events come mainly from pull requests and long polls that return no messages. Use fewer queues or consumers, or end the run earlier (`run until TIME`).", "主要原因是大量的拉取请求和长轮询请求未返回消息。请减少队列或消费者，或提前结束运行（`run until TIME`）。";
        blocked_polls = "The events come mainly from repeated POP requests to queues that are blocked by in-flight messages. Use fewer queues or consumers, or reduce the processing time.", "主要原因是队列被尚未确认的消息阻塞，大量 POP 请求取不到消息。请减少队列或消费者，或缩短处理时间。";
        periodic_tasks = "The events come mainly from periodic tasks such as heartbeats and offset commits. End the run earlier (`run until TIME`).", "主要原因是心跳、位点提交等定时任务。请提前结束运行（`run until TIME`）。";
    }
    with {
        stopped(count: &str) = "The run reached a simulation limit after {count} ‹event|events›. Jump to the end of the run to see the cause.", "已达到模拟器的运行上限，模拟在处理 {count} 个事件后停止。跳转到运行末尾可查看原因。";
        event_limit(at: &str, count: &str) = "The run stopped at {at} after reaching the limit of {count} ‹event|events›; later events were not simulated.", "已达到 {count} 个事件的上限，模拟于 {at} 停止，之后的结果未知。";
        fact_limit(at: &str, count: &str) = "The run stopped at {at} after reaching the limit of {count} log ‹record|records›; later events were not simulated.", "已达到 {count} 条日志记录的上限，模拟于 {at} 停止，之后的结果未知。";
        scheduled_limit(at: &str, count: &str) = "The run stopped at {at} after reaching the limit of {count} pending ‹event|events›; later events were not simulated.", "待处理事件已达到 {count} 个的上限，模拟于 {at} 停止，之后的结果未知。";
        messages(count: &str) = "The events come mainly from sending and consuming {count} ‹message|messages›. Send fewer messages, or end the run earlier (`run until TIME`).", "主要原因是收发的消息过多（{count} 条）。请减少消息数量，或提前结束运行（`run until TIME`）。";
        rebalancing(count: &str) = "The events come mainly from membership notifications, rebalancing and lock renewals for {count} ‹consumer|consumers›. Use fewer consumers, or end the run earlier (`run until TIME`).", "主要原因是 {count} 个消费者产生了大量成员变更通知、重平衡和队列锁续期事件。请减少消费者，或提前结束运行（`run until TIME`）。";
        rejected_cause(details: &str) = "The events come mainly from rejected long polls. {details}", "主要原因是长轮询被拒绝。{details}";
        polls_above_size(group: &str, count: &str, topic: &str, size: &str) = "The gRPC consumers of {group} keep {count} long ‹poll|polls› open for {topic} on one broker, but popPollingSize is {size}. The broker rejects the excess requests with TOO_MANY_REQUESTS, and the consumers keep retrying even when idle. Use fewer queues or consumers, or raise the limit (`set popPollingSize NUMBER`).", "{group} 的 gRPC 消费者向同一个 Broker 发起了 {count} 个针对 {topic} 的长轮询请求，而 popPollingSize 仅为 {size}。Broker 以 TOO_MANY_REQUESTS 拒绝超出的请求，消费者即使空闲也会不断重发。请减少队列或消费者，或调高上限（`set popPollingSize NUMBER`）。";
        max_brokers(count: &str) = "a run can have at most {count} ‹broker|brokers›", "单次运行最多支持 {count} 个 Broker";
        max_proxies(count: &str) = "a run can have at most {count} ‹proxy|proxies›", "单次运行最多支持 {count} 个 Proxy";
        max_producers(count: &str) = "a run can have at most {count} ‹producer|producers›", "单次运行最多支持 {count} 个生产者";
        max_consumers(count: &str) = "a run can start at most {count} ‹consumer|consumers›, including restarts", "单次运行最多可启动 {count} 个消费者（含重启）";
        max_topics(count: &str) = "a run can have at most {count} ‹topic|topics›, including system, retry and dead-letter topics", "单次运行最多支持 {count} 个主题（含系统、重试和死信主题）";
        max_message_groups(count: &str) = "a run can have at most {count} message ‹group|groups›", "单次运行最多支持 {count} 个消息组";
    }
}

impl LimitsText {
    /// Describes the limit at which a run stopped, its cause and a remedy.
    pub fn report(self, report: &LimitReport, world: &World) -> String {
        let (at, max) = (clock(report.at_ms), number(report.max as i64));
        let limit = match report.limit {
            RunLimit::Facts => self.fact_limit(&at, &max),
            RunLimit::ScheduledEvents => self.scheduled_limit(&at, &max),
            _ => self.event_limit(&at, &max),
        };
        let cause = match report.cause {
            Activity::Messages => self.messages(&number(world.shared.messages.len() as i64)),
            Activity::Retries => self.retries().to_owned(),
            Activity::RejectedPolls(polls) => {
                self.rejected_cause(&self.rejected_polls(&polls, world))
            }
            Activity::FailedRequests => self.failed_requests().to_owned(),
            Activity::EmptyPolls => self.empty_polls().to_owned(),
            Activity::BlockedPolls => self.blocked_polls().to_owned(),
            Activity::Rebalancing => self.rebalancing(&number(world.clients.len() as i64)),
            _ => self.periodic_tasks().to_owned(),
        };
        [limit, cause].join(self.0.pick(" ", ""))
    }

    /// Describes long polls above `popPollingSize`, with a remedy.
    pub(crate) fn rejected_polls(self, polls: &RejectedPolls, world: &World) -> String {
        let group = &world.shared.group(polls.group).name;
        let topic = &world.shared.names.topics[polls.topic.index()].name;
        let (count, size) = (number(i64::from(polls.polls)), number(polls.polling_size));
        self.polls_above_size(group, &count, topic, &size)
    }

    /// Describes the limit that a refused command names; `None` for an unknown name.
    pub(crate) fn capacity(self, limit: &str) -> Option<String> {
        let capacity = Capacity::of_limit(limit)?;
        let count = number(capacity.max() as i64);
        Some(match capacity {
            Capacity::Brokers => self.max_brokers(&count),
            Capacity::Proxies => self.max_proxies(&count),
            Capacity::Producers => self.max_producers(&count),
            Capacity::Consumers => self.max_consumers(&count),
            Capacity::Topics => self.max_topics(&count),
            Capacity::MessageGroups => self.max_message_groups(&count),
        })
    }
}

#[cfg(test)]
mod tests {
    use lockstep_analysis::limits::limit_report;
    use lockstep_sim::session::Session;

    use super::*;
    use crate::Locale;

    #[test]
    fn a_report_gives_the_limit_and_the_cause_with_their_numbers() {
        let text = "set popPollingSize 4\ntopic orders FIFO 8 queues\n\
                    group billing reads orders fifo\nconsumer c1 in billing grpc push";
        let program = lockstep_scenario::load(text).unwrap_or_else(|errors| panic!("{errors:?}"));
        let session = Session::new(program.seed, program.model.clone(), program.journal());
        let mut session = session.with_event_limit(999);
        session.run_until(60_000);
        let Some(report) = limit_report(&session) else { panic!("the run reached no limit") };
        for locale in Locale::ALL {
            let text = LimitsText(locale).report(&report, session.world());
            for part in [" 999 ", "billing", " 8 ", "orders", "popPollingSize", " 4"] {
                assert!(text.contains(part), "`{part}` is missing in: {text}");
            }
        }
    }

    #[test]
    fn a_capacity_is_given_as_a_number() {
        let text = LimitsText(Locale::En);
        let brokers = text.capacity("MAX_BROKERS");
        assert_eq!(brokers.as_deref(), Some("a run can have at most 16 brokers"));
        assert_eq!(text.capacity("MAX_OTHER"), None);
    }
}
