//! Projection of gRPC consumers and their holds: messages that are received but not finished. POP
//! has no queue ownership, so these consumers have their own entries instead of rows on the queues.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, Party};
use lockstep_sim::nodes::consumer::grpc::{GrpcClient, Sequence, SequenceState};
use lockstep_sim::nodes::proxy::TrackKey;
use lockstep_sim::protocol::pop::{ActKind, GrpcKind, SimpleMode};
use lockstep_sim::protocol::pop_packet::{Act, Delivery, Handle, PopRequest};
use lockstep_sim::world::World;

use super::project::{Scene, Tokens};
use super::{ConsumerState, ConsumerView, Named, TokenLocation, TokenState};

/// Client type of a consumer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ConsumerKind {
    /// The 4.x push consumer.
    #[default]
    Classic,
    /// The 5.x `PushConsumer`.
    Push,
    /// The 5.x `SimpleConsumer`.
    Simple,
}

/// Messages that a gRPC consumer processes serially: a batch, or the part of a batch with one
/// message group. For a scripted `SimpleConsumer`, all messages that it holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HoldView {
    /// The messages in processing order; at most `SHOWN_OF_HOLD`.
    pub messages: Vec<HeldView>,
    /// Number of further messages.
    pub more: u32,
    /// Attempt number of the first message, from 1.
    pub attempt: u32,
    /// State of the first message.
    pub state: HoldState,
}

/// A message held by a gRPC consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldView {
    /// The message.
    pub name: Named,
    /// The queue that stores it.
    pub queue: MessageQueue,
    /// Queue offset.
    pub offset: i64,
    /// Index of the queue in [`super::DiagramView::queues`].
    pub queue_index: Option<usize>,
    /// Delivery time.
    pub from_ms: Ms,
    /// End of the invisible time, when its receipt handle expires.
    pub until_ms: Ms,
}

/// State of the first message of a hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HoldState {
    /// Waiting for a consume thread.
    NoThread,
    /// A listener call is running.
    Handling {
        /// Start of the call.
        from_ms: Ms,
        /// Scheduled end of the call.
        until_ms: Ms,
    },
    /// Failed and waiting for the next attempt.
    BackOff {
        /// End of the previous attempt.
        from_ms: Ms,
        /// Start of the next attempt.
        until_ms: Ms,
    },
    /// A request to the proxy (ack, change invisible time or dead-letter) is in flight.
    Acting(ActKind),
    /// The request to the proxy failed and will be retried.
    ActAgain {
        /// Request type.
        act: ActKind,
        /// Time of the retry.
        at_ms: Ms,
    },
    /// Received by the application and not acknowledged yet.
    InHand,
}

/// Maximum number of messages listed per hold.
pub(crate) const SHOWN_OF_HOLD: usize = 32;
/// Maximum number of tokens per hold.
const MAX_TOKENS_PER_HOLD: usize = 16;
/// Maximum number of holds listed per consumer.
const SHOWN_HOLDS: usize = 24;

/// Entries reserved on the card of a consumer that processes messages concurrently.
const CONCURRENT_ROWS: u32 = 3;

/// Returns the view of a gRPC consumer, or `None` if it has terminated.
pub(super) fn consumer(scene: &Scene<'_>, client: &GrpcClient) -> Option<ConsumerView> {
    use lockstep_sim::nodes::consumer::status::Status;
    let state = match client.status {
        Status::Running | Status::Stopping { .. } => ConsumerState::Running,
        Status::Hanging => ConsumerState::Hanging,
        Status::Ended(_) => return None,
    };
    let holds = holds(scene, client);
    let cached = client.sequences.iter().map(|sequence| sequence.messages.len()).sum::<usize>();
    let queues = scene.queues.iter().filter(|queue| queue.topic == scene.topic).count();
    let (kind, rows) = match client.kind {
        GrpcKind::Push if client.fifo == Some(false) => (ConsumerKind::Push, CONCURRENT_ROWS),
        GrpcKind::Push => (ConsumerKind::Push, queues as u32),
        GrpcKind::Simple(SimpleMode::Scripted) => (ConsumerKind::Simple, 1),
        GrpcKind::Simple(SimpleMode::Loops { loops, .. }) => {
            (ConsumerKind::Simple, u32::from(loops))
        }
    };
    Some(ConsumerView {
        id: client.id,
        name: scene.world.shared.names.clients[client.id.index()].as_str().into(),
        state,
        renews_ms: None,
        trusts_ms: None,
        cut: scene.world.shared.net.is_cut(Party::Client(client.id), Party::Proxy(client.proxy)),
        queues: Vec::new(),
        kind,
        holds,
        rows: rows.max(1),
        cached: (cached + client.held.len()) as u32,
        polls: polls(scene, client),
    })
}

/// Returns the long-polling receives of all gRPC consumers pending at brokers, with their
/// deadlines.
pub(super) fn all_polls(world: &World) -> Vec<(ClientId, Ms)> {
    let waiting = world.brokers.iter().flat_map(|broker| broker.pop.polls.iter());
    let asker = |request: &PopRequest| {
        let Party::Proxy(proxy) = request.from else { return None };
        let Party::Client(client) = world.proxies.get(proxy.index())?.asker(request.rpc.token)?
        else {
            return None;
        };
        Some((client, request.born_ms + request.poll_ms))
    };
    waiting.filter_map(asker).collect()
}

/// Returns the number of a consumer's pending receives and their earliest deadline.
fn polls(scene: &Scene<'_>, client: &GrpcClient) -> (u32, Ms) {
    let own = scene.polls.iter().filter(|(of, _)| *of == client.id).map(|(_, until_ms)| *until_ms);
    own.fold((0, Ms::MAX), |(count, first), until_ms| (count + 1, first.min(until_ms)))
}

/// Returns a consumer's holds, sorted by source queue.
pub(super) fn holds(scene: &Scene<'_>, client: &GrpcClient) -> Vec<HoldView> {
    let held = |delivery: &Delivery| held_view(scene, client, delivery);
    let more = |all: usize| all.saturating_sub(SHOWN_OF_HOLD) as u32;
    let hold = |sequence: &Sequence| HoldView {
        messages: sequence.messages.iter().take(SHOWN_OF_HOLD).map(held).collect(),
        more: more(sequence.messages.len()),
        attempt: sequence.attempt,
        state: state(client, sequence),
    };
    let mut holds: Vec<HoldView> = client.sequences.iter().take(SHOWN_HOLDS).map(hold).collect();
    holds.order_by_key(|hold| {
        hold.messages.first().map(|m| (m.queue_index.unwrap_or(usize::MAX), m.queue))
    });
    if !client.held.is_empty() {
        holds.push(HoldView {
            attempt: client.held.first().map_or(1, Delivery::attempt),
            messages: client.held.iter().take(SHOWN_OF_HOLD).map(held).collect(),
            more: more(client.held.len()),
            state: HoldState::InHand,
        });
    }
    holds
}

fn held_view(scene: &Scene<'_>, client: &GrpcClient, delivery: &Delivery) -> HeldView {
    let handle = current(scene, client, delivery.handle);
    HeldView {
        name: scene.name(handle.msg),
        queue: handle.queue,
        offset: handle.offset,
        queue_index: scene.queue_index(handle.queue),
        from_ms: handle.pop_ms,
        until_ms: handle.visible_ms(),
    }
}

/// Returns the receipt handle as last renewed by the proxy.
fn current(scene: &Scene<'_>, client: &GrpcClient, handle: Handle) -> Handle {
    let key = TrackKey::of(&scene.world.shared.model, client.id, client.group, &handle);
    let tracked = scene.world.proxies.iter().find_map(|proxy| proxy.tracked.get(&key));
    tracked.map_or(handle, |tracked| tracked.handle)
}

/// Returns the back-off delay before the next attempt of a client's processing sequence.
pub(super) fn backoff_ms(client: &GrpcClient, sequence: &Sequence) -> Ms {
    let settings = client.settings.as_ref();
    let before = sequence.attempt.saturating_sub(1).max(1);
    settings.map_or(0, |settings| settings.backoff.policy().next_attempt_delay_ms(before))
}

fn state(client: &GrpcClient, sequence: &Sequence) -> HoldState {
    let kind = |act: Act| match act {
        Act::Ack => ActKind::Ack,
        Act::Change(_) => ActKind::Change,
        Act::Dead => ActKind::DeadLetter,
    };
    match sequence.state {
        SequenceState::Ready => HoldState::NoThread,
        SequenceState::Calling => {
            let call =
                client.calls.iter().find(|call| call.sequence == sequence.number && call.running);
            call.map_or(HoldState::NoThread, |call| HoldState::Handling {
                from_ms: call.since_ms,
                until_ms: call.until_ms,
            })
        }
        SequenceState::BackOff { until_ms } => {
            HoldState::BackOff { from_ms: until_ms - backoff_ms(client, sequence), until_ms }
        }
        SequenceState::Acting { act } => HoldState::Acting(kind(act)),
        SequenceState::ActAgain { act, at_ms } => HoldState::ActAgain { act: kind(act), at_ms },
    }
}

/// Adds tokens for the messages that the group's consumers hold. The message being processed is
/// added last, so that it is drawn on top.
pub(super) fn add_tokens(scene: &Scene<'_>, consumers: &[ConsumerView], tokens: &mut Tokens) {
    if (scene.options.columns)(scene.queues.len()) == 0 {
        // Consumers are not drawn in strip mode.
        return;
    }
    for consumer in consumers {
        for (index, hold) in consumer.holds.iter().enumerate() {
            for (nth, held) in hold.messages.iter().enumerate().take(MAX_TOKENS_PER_HOLD).rev() {
                let place =
                    TokenLocation::Hold { client: consumer.id, hold: index, nth: nth as u32 };
                tokens.add(scene, held.name.clone(), place, token_state(hold, nth));
            }
        }
    }
}

fn token_state(hold: &HoldView, nth: usize) -> TokenState {
    match hold.state {
        HoldState::InHand => TokenState::Held,
        // Received but not started.
        _ if nth > 0 => TokenState::Ready,
        HoldState::Handling { from_ms, until_ms } => {
            TokenState::InFlight { from_ms, until_ms, again: false }
        }
        HoldState::BackOff { .. } => TokenState::Retry(hold.attempt.saturating_sub(1)),
        HoldState::NoThread if hold.attempt > 1 => TokenState::Retry(hold.attempt - 1),
        HoldState::NoThread => TokenState::Ready,
        HoldState::Acting(_) | HoldState::ActAgain { .. } => TokenState::Held,
    }
}
