//! What a replay cannot show: advice for the application or its operator, and the caveats of remedies.

use lockstep_analysis::diagnose::{Cause, Issue, Problem, Remedy, RemedyKind as Kind, SymptomKind};
use lockstep_analysis::explain::Reason;
use lockstep_analysis::violation::RootCause;
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::model::Version;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::fact::SendFailure;

use super::remedy_table::SLAVE_FAULTS;
use super::IssueText;
use crate::sentence::Speaker;

crate::catalogue! {
    /// Advice that needs no replay.
    AdviceText;
    plain {
        hang = "Find out why the consumer hung, for example in garbage collection. Killing it shortens only a hang that outlasts its locks or invisible times.", "查明消费者为何假死（例如垃圾回收）。只有假死的时间超过锁或不可见时间，终止进程才能缩短等待。";
        stuck_call = "Take a thread dump of the consumer to see what the call waits for, and give that a timeout.", "抓取消费者的线程转储，查看该调用在等待什么，并为其设置超时。";
        shrink = "To remove queues, lower the write queues first. Lower the read queues once the producers have the new route and the removed queues are drained.", "缩减队列时，先调低写队列数；等生产者获取新路由、待移除的队列消费完之后，再调低读队列数。";
        reset = "Check the target of an offset reset before you run it. Skipped messages come back only with a reset to before them, which repeats the later ones too.", "重置位点之前先确认目标位置。被跳过的消息只有把位点重置到它们之前才会重新投递，其后的消息也会重复。";
        disorder = "Give each message a sequence number, and let the listener store an early one until its predecessors have arrived or a time limit has passed.", "为每条消息加上序号，监听器先保存提前到达的消息，等前面的消息到齐或超时后再处理。";
        loss = "Keep each message in the producer's database until it is known to be processed, and send the missing ones again.", "在生产者的数据库中保留每条消息，直到确认已被处理，并重新发送缺失的消息。";
        repeat = "RocketMQ delivers at least once, so the listener must tolerate a second call for a message, also a simultaneous one.", "RocketMQ 保证至少投递一次，监听器必须能容忍同一消息被再次甚至同时处理。";
        overload = "The backlog grows for as long as the traffic exceeds the capacity. Send less, or process faster.", "只要流量超过处理能力，堆积就会持续增长。请减少发送，或加快处理。";
        wait = "The application must tolerate such a wait. Alert on the lag of each queue (`mqadmin consumerProgress`) to notice one that does not end.", "应用必须能容忍这样的等待。请对每个队列的堆积（`mqadmin consumerProgress`）设置告警，以便发现持续的停滞。";
    }
    with {}
}

impl Speaker<'_> {
    /// Says what the application must do about an issue, as far as no setting prevents it.
    pub fn general_advice(&self, issue: &Issue) -> Option<&'static str> {
        let text = AdviceText(self.locale);
        self.advice_for_cause(issue).or(match issue.symptoms.first()?.kind {
            SymptomKind::Reordered => Some(text.disorder()),
            SymptomKind::Lost | SymptomKind::NeverDelivered | SymptomKind::Refused => {
                Some(text.loss())
            }
            SymptomKind::Duplicated | SymptomKind::TwoOwners | SymptomKind::Redelivered => {
                Some(text.repeat())
            }
            SymptomKind::Stalled => Some(text.wait()),
            SymptomKind::GrowingLag => Some(text.overload()),
            _ => None,
        })
    }

    /// Returns the advice that comes before any setting.
    pub(super) fn advice_for_cause(&self, issue: &Issue) -> Option<&'static str> {
        let text = AdviceText(self.locale);
        match issue.cause {
            Cause::Problem { problem, .. } => match problem {
                Problem::Hung { .. }
                | Problem::Returned { .. }
                | Problem::Stands { reason: Reason::Hangs { .. }, .. } => Some(text.hang()),
                Problem::Broken { guilt: RootCause::Reset { .. }, .. } => Some(text.reset()),
                Problem::SendsFailed { failure: SendFailure::IllegalQueueId, .. } => {
                    Some(text.shrink())
                }
                Problem::Slow { runs: true, .. } => Some(text.stuck_call()),
                // Stopping the consumer ends a stuck call, but does not remove its cause.
                Problem::Slow { client, .. }
                    if matches!(self.world.clients[client.index()].status(), Status::Ended(_)) =>
                {
                    Some(text.stuck_call())
                }
                _ => None,
            },
            Cause::SkippedByReset { .. } => Some(text.reset()),
            _ => None,
        }
    }

    /// Returns the part of a trade-off that depends on the run, or on the other steps of a plan.
    pub(super) fn caveat(&self, remedy: &Remedy, steps: &[Remedy]) -> Option<&'static str> {
        let text = IssueText(self.locale);
        let is_classic = self
            .world
            .clients
            .iter()
            .any(|one| remedy.groups.contains(&one.group()) && one.classic().is_some());
        let has_wait = steps.iter().any(|step| step.kind == Kind::AwaitTermination);

        let shared = &self.world.shared;
        let is_4_x = shared.model.version < Version(5, 0, 0);
        let is_orderly = remedy
            .groups
            .iter()
            .any(|group| shared.group(*group).listener == ListenerKind::Orderly);
        let delays_dead_letters = is_4_x && is_orderly || shared.model.version < Version(4, 9, 2);

        Some(match remedy.kind {
            Kind::GracefulShutdown if is_classic && !has_wait => text.needs_wait(),
            Kind::DeadLetterHandling | Kind::RetryLimit if delays_dead_letters => {
                text.late_dead_letter()
            }
            Kind::MoreQueues | Kind::MoreConsumers => text.initial_queues(),
            Kind::SyncMaster if remedy.value > 0 => text.needs_slave(),
            Kind::SlaveReads | Kind::ActingMaster | Kind::StrictLocks | Kind::AutomaticFailover
                if !is_4_x =>
            {
                self.either(SLAVE_FAULTS)
            }
            _ => return None,
        })
    }
}
