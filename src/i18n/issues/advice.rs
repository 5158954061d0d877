//! What the application or its operator must do about an issue that no setting prevents.

use lockstep_analysis::diagnose::{Cause, Issue, Problem, SymptomKind};
use lockstep_analysis::explain::Reason;

use crate::sentence::Speaker;

crate::catalogue! {
    /// Advice that needs no replay.
    AdviceText;
    plain {
        hang = "Find out why the consumer hung, for example in garbage collection, and let a liveness check restart it. Its locks or invisible times must still expire.", "查明消费者为何假死（例如垃圾回收），并通过存活检查将其重启。它持有的锁或不可见时间仍须等待过期。";
        reset = "Check the target of an offset reset before you run it. Skipped messages come back only with a reset to before them, which repeats the later ones too.", "重置位点之前先确认目标位置。被跳过的消息只有把位点重置到它们之前才会重新投递，其后的消息也会重复。";
        disorder = "Give each message a sequence number, and let the listener store an early one until its predecessors have arrived.", "为每条消息加上序号，监听器先保存提前到达的消息，等前面的消息到齐后再处理。";
        loss = "Keep each message in the producer's database until it is known to be processed, and send the missing ones again.", "在生产者的数据库中保留每条消息，直到确认已被处理，并重新发送缺失的消息。";
        repeat = "RocketMQ delivers at least once, so the listener must tolerate a second call for a message, also a simultaneous one.", "RocketMQ 保证至少投递一次，监听器必须能容忍同一消息被再次甚至同时处理。";
        wait = "The application must tolerate such a wait. Alert on the lag of each queue (`mqadmin consumerProgress`) to notice one that does not end.", "应用必须能容忍这样的等待。请对每个队列的堆积（`mqadmin consumerProgress`）设置告警，以便发现持续的停滞。";
    }
    with {}
}

impl Speaker<'_> {
    pub(crate) fn general_advice(&self, issue: &Issue) -> Option<&'static str> {
        let text = AdviceText(self.locale);
        let is_hang = matches!(
            issue.cause,
            Cause::Problem {
                problem: Problem::Hung { .. }
                    | Problem::Returned { .. }
                    | Problem::Stands { reason: Reason::Hangs { .. }, .. },
                ..
            }
        );

        Some(match issue.symptoms.first()?.kind {
            _ if is_hang => text.hang(),
            _ if matches!(issue.cause, Cause::SkippedByReset { .. }) => text.reset(),
            SymptomKind::Reordered => text.disorder(),
            SymptomKind::Lost | SymptomKind::NeverDelivered | SymptomKind::Refused => text.loss(),
            SymptomKind::Duplicated | SymptomKind::TwoOwners | SymptomKind::Redelivered => {
                text.repeat()
            }
            SymptomKind::Stalled | SymptomKind::GrowingLag => text.wait(),
            _ => return None,
        })
    }
}
