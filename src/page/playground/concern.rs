//! The problem that the sentence reports, by which remedies and a card's first controls are chosen.

use lockstep_analysis::diagnose::SymptomKind;
use lockstep_analysis::explain::{Doing, Reason};
use lockstep_scenario::SetupKey;
use lockstep_sim::processed::Mark;
use serde::{Deserialize, Serialize};

use super::consequence::Consequence;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Concern {
    Loss,
    Disorder,
    FailedSend,
    /// Retries and dead letters.
    Failures,
    Duplicate,
    Stall,
    /// Messages wait behind successful calls.
    Backlog,
    /// Whatever goes wrong in the whole run.
    Any,
    /// The finding of Results with this index.
    Finding(usize),
}

impl Concern {
    pub(super) fn of(consequence: &Consequence) -> Option<Self> {
        Some(match consequence {
            Consequence::Anomaly(entry) => match entry.mark {
                Mark::Missing => Self::Loss,
                Mark::OutOfOrder { .. } => Self::Disorder,
                Mark::DeadLettered => Self::Failures,
                Mark::Repeated => Self::Duplicate,
                _ => return None,
            },
            Consequence::Overlap { .. }
            | Consequence::TwoOwners { .. }
            | Consequence::Rerouted { .. } => Self::Disorder,
            Consequence::SendFailed { .. } => Self::FailedSend,
            Consequence::Failing { .. } => Self::Failures,
            Consequence::Stalled { reason, .. } => match reason {
                Reason::Scheduled { .. } | Reason::Wheel { .. } | Reason::Rebalancing { .. } => {
                    return None;
                }
                Reason::Passed { .. } | Reason::NotReadable { .. } => Self::Loss,
                Reason::Behind { doing: Doing::Handled { .. }, .. } => Self::Backlog,
                _ => Self::Stall,
            },
            Consequence::LockHeld { .. }
            | Consequence::TakenOver { .. }
            | Consequence::Shifted { later_ms: 1.., .. } => Self::Stall,
            _ => return None,
        })
    }

    pub(super) fn with_symptom(kind: SymptomKind) -> Option<Self> {
        let all = [Self::Loss, Self::Disorder, Self::FailedSend, Self::Duplicate, Self::Stall];
        all.into_iter().find(|concern| concern.symptoms().contains(&kind))
    }

    /// Returns the settings that bear on it.
    pub(super) fn settings(self) -> &'static [SetupKey] {
        use SetupKey as Key;

        match self {
            Self::Loss => &[Key::FlushDiskType, Key::BrokerRole, Key::From],
            Self::Disorder => &[
                Key::Selector,
                Key::SendMode,
                Key::SenderThreads,
                Key::HandlingTime,
                Key::AwaitTermination,
            ],
            Self::FailedSend => &[Key::TopicType, Key::Selector, Key::InSyncReplicas],
            Self::Failures => {
                &[Key::MaxReconsumeTimes, Key::RetryMaxTimes, Key::Suspend, Key::RetryPolicy]
            }
            Self::Duplicate => &[Key::Idempotent, Key::AwaitTermination],
            Self::Stall => {
                &[Key::AwaitTermination, Key::Idempotent, Key::SlaveReadEnable, Key::ActingMaster]
            }
            Self::Backlog => &[Key::HandlingTime, Key::Threads, Key::Accelerator],
            Self::Any | Self::Finding(_) => &[],
        }
    }

    /// Returns the symptoms that it is, or that it becomes if the run goes on.
    pub(super) fn symptoms(self) -> &'static [SymptomKind] {
        use SymptomKind as Kind;

        match self {
            Self::Loss => &[Kind::Lost, Kind::NeverDelivered],
            Self::Disorder => &[Kind::Reordered, Kind::TwoOwners],
            Self::FailedSend => &[Kind::Refused],
            Self::Failures => &[Kind::DeadLettered, Kind::Failing, Kind::Stalled],
            Self::Duplicate => &[Kind::Duplicated],
            Self::Stall | Self::Backlog => &[Kind::Stalled, Kind::GrowingLag],
            Self::Any | Self::Finding(_) => &[],
        }
    }
}
