//! Accessors of a [`Headline`]: its reason, its deciding rule, and its consumer and consumer group.

use lockstep_sim::base::ids::{ClientId, GroupId};
use lockstep_sim::nodes::consumer::process::Process;

use super::rule_selection::{pop_rule, rule_of, threads_of};
use super::{
    GroupState, Headline, LevelState, LockState, QueueState, Reason, Rule, Run, WorkState, causes,
    ownership,
};

impl Headline {
    /// Returns the reason of the message that determines this state, if there is one.
    pub fn reason(&self) -> Option<Reason> {
        match *self {
            Self::Message { reason, .. } => Some(reason),
            Self::Queue { state, .. } => match state {
                QueueState::Moves { reason, .. } | QueueState::Waits { reason, .. } => Some(reason),
                QueueState::Empty => None,
            },
            Self::Consumer { state: WorkState::Waits { reason, .. }, .. }
            | Self::Thread { state: WorkState::Waits { reason, .. }, .. }
            | Self::Consumer { state: WorkState::InVain { reason, .. }, .. }
            | Self::Thread { state: WorkState::InVain { reason, .. }, .. } => Some(reason),
            Self::MessageGroup { state, .. } | Self::ConsumerGroup { state, .. } => match state {
                GroupState::Moves { reason, .. } | GroupState::Waits { reason, .. } => Some(reason),
                GroupState::Quiet => None,
            },
            _ => None,
        }
    }

    /// Returns the rule that determines this state.
    pub(crate) fn rule(&self, run: &Run<'_>) -> Rule {
        if let Some(reason) = self.reason() {
            if let (Self::Message { msg, group: Some(group), .. }, Reason::Dead { .. }) =
                (self, reason)
                && causes::died_on_receive(run, *msg, *group)
            {
                return Rule::ReceiveAttempts;
            }
            return rule_of(run, &reason, self.group(run));
        }
        match self {
            Self::Queue { .. } | Self::MessageGroup { .. } | Self::ConsumerGroup { .. } => {
                Rule::Consumed
            }
            Self::Lock { state, .. } => match state {
                LockState::Unused { pop: true } => Rule::Receive,
                LockState::Unused { pop: false } => Rule::AnyOrder,
                LockState::Blocked { .. } => pop_rule(run),
                LockState::Free => Rule::Lease,
                LockState::Down { .. } => Rule::BrokerRuns,
                LockState::Held { gives_ms: Some(_), .. } => Rule::HandOver,
                LockState::Held { .. } | LockState::Expired { .. } => Rule::Lease,
            },
            Self::Consumer { state, .. } | Self::Thread { state, .. } => match state {
                WorkState::Handles { .. } => self.threads(run),
                WorkState::Hangs if self.is_grpc(run) => Rule::GrpcStandingProcess,
                WorkState::Hangs => Rule::StandingProcess,
                WorkState::Stopping { .. } if self.is_grpc(run) => Rule::GrpcStop,
                WorkState::Stopping { .. } => Rule::HandOver,
                WorkState::Ended { .. } => Rule::Members,
                WorkState::NoQueue { .. }
                | WorkState::TakesQueues
                | WorkState::Waits { .. }
                | WorkState::InVain { .. } => Rule::Allocation,
                WorkState::NotMember { down: true, .. } => Rule::BrokerRuns,
                WorkState::NotMember { down: false, .. } => Rule::Registration,
                WorkState::Idle if self.is_grpc(run) => Rule::Receive,
                WorkState::Idle => Rule::Pull,
            },
            Self::Level { state: LevelState::Gone { .. }, .. } => Rule::LevelTable,
            Self::Level { state: LevelState::Down { .. }, .. } => Rule::BrokerRuns,
            Self::Level { state: LevelState::Full { .. }, .. } => Rule::DiskFull,
            Self::Level { .. } => Rule::DelayLevel,
            Self::Message { .. }
            | Self::Applied { .. }
            | Self::Refused { .. }
            | Self::Ahead { .. } => Rule::Refusal,
        }
    }

    /// Returns the thread pool rule for the client type concerned.
    fn threads(&self, run: &Run<'_>) -> Rule {
        self.group(run).map_or(Rule::Threads, |group| threads_of(run, group, self.client()))
    }

    /// Whether the subject is a gRPC consumer or a consumer group that uses POP.
    fn is_grpc(&self, run: &Run<'_>) -> bool {
        let process = self.client().and_then(|client| run.world.clients.get(client.index()));
        match process {
            Some(process) => process.grpc().is_some(),
            None => self.group(run).is_some_and(|group| ownership::is_grpc(run.world, group)),
        }
    }

    /// Returns the consumer concerned: the subject itself, or the one processing the relevant
    /// message.
    pub(crate) fn client(&self) -> Option<ClientId> {
        match (*self, self.reason()) {
            (Self::Consumer { client, .. } | Self::Thread { client, .. }, _) => Some(client),
            (
                _,
                Some(
                    Reason::Handled { client, .. }
                    | Reason::InVain { client, .. }
                    | Reason::TooLong { client, .. }
                    | Reason::Returned { client, .. }
                    | Reason::Next { client }
                    | Reason::NoThread { client, .. }
                    | Reason::Behind { client, .. }
                    | Reason::Hangs { client }
                    | Reason::Leaving { client, .. },
                ),
            ) => Some(client),
            _ => None,
        }
    }

    /// Returns the consumer group concerned.
    pub fn group(&self, run: &Run<'_>) -> Option<GroupId> {
        let of_client =
            |client: ClientId| run.world.clients.get(client.index()).map(Process::group);
        match *self {
            Self::Message { group, .. } => group,
            Self::Queue { group, .. }
            | Self::Lock { group, .. }
            | Self::MessageGroup { group, .. }
            | Self::ConsumerGroup { group, .. } => Some(group),
            Self::Consumer { client, .. } | Self::Thread { client, .. } => of_client(client),
            Self::Level { .. }
            | Self::Applied { .. }
            | Self::Refused { .. }
            | Self::Ahead { .. } => None,
        }
    }
}
