//! At every event of every scenario, every waiting message, blocked queue and refused command has a
//! true reason: the times it names are not in the past, and transient states end.
//!
//! Messages that an event cannot have affected are not queried again; see `helpers/touched.rs`.

use std::collections::BTreeMap;
use std::mem::Discriminant;

use lockstep_analysis::explain::{
    About, Headline, QueueState, Reason, Run, lies_at, lies_in, reason, waiting, why,
};
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::session::Session;

use crate::analysis::helpers::{Scenario, Touched, Watcher, map_sample};
use crate::support::sample::is_whole;

/// The number of events at the start of a run that the sample checks.
const SAMPLED_EVENTS: u32 = 1_000;

/// Maximum duration of a transient reason; `None` if it may last indefinitely.
fn longest_ms(reason: &Reason) -> Option<Ms> {
    Some(match reason {
        // A long poll plus the broker's next check of suspended pulls.
        Reason::NotFetchedYet { .. } => 46_000,
        Reason::Next { .. } => 1_000,
        Reason::Starting { .. } => 2_000,
        Reason::Rebalancing { .. } => 41_000,
        Reason::Unassigned { .. } => 11_000,
        Reason::PullFailed { .. } => 31_000,
        Reason::Acting { .. } => 10_000,
        // Each earlier queue may add one unanswered consumer offset query.
        Reason::ThreadWaits { .. } => 41_000,
        _ => return None,
    })
}

/// The time that the reason names, which must not be in the past.
fn instant_ms(reason: &Reason) -> Option<Ms> {
    Some(match *reason {
        Reason::Handled { until_ms, .. }
        | Reason::InVain { until_ms, .. }
        | Reason::TooLong { until_ms, .. }
        | Reason::Suspended { until_ms, .. }
        | Reason::LockHeld { until_ms, .. }
        | Reason::ResetPause { until_ms, .. }
        | Reason::Invisible { until_ms, .. }
        | Reason::BehindInvisible { until_ms, .. }
        | Reason::Held { until_ms, .. }
        | Reason::BackOff { until_ms, .. } => until_ms,
        Reason::Starting { at_ms, .. } | Reason::Returned { at_ms, .. } => at_ms,
        _ => return None,
    })
}

/// Whether the passage of time alone can change the reason.
fn may_change(reason: &Reason, now_ms: Ms) -> bool {
    matches!(reason, Reason::LockMissing { .. })
        || instant_ms(reason).is_some_and(|at_ms| at_ms <= now_ms)
}

/// Last known state of a message in a consumer group.
#[derive(Clone, Copy)]
struct Known {
    reason: Reason,
    since_ms: Ms,
    queue: Option<MessageQueue>,
}

/// Whether the record was deleted and the group's offset has passed it. Only a consumer has the
/// message then, and nothing in the queue waits for it.
fn is_behind_the_group(run: &Run<'_>, msg: MsgId, group: GroupId) -> bool {
    lies_at(run, msg, group).is_some_and(|(queue, offset)| {
        let broker = &run.world.brokers[queue.broker.index()];
        let passed = broker.offsets.get(&(group, queue)).is_some_and(|next| *next > offset);
        passed && offset < broker.store.range(queue).0
    })
}

/// State of the check of one run.
struct Checker<'a> {
    name: &'a str,
    known: Vec<Vec<Option<Known>>>,
    /// The first waiting message of each queue and its reason, as of the last explanation.
    explained: BTreeMap<(MessageQueue, GroupId), (MsgId, Reason)>,
    kinds: Vec<Discriminant<Reason>>,
    words: Vec<String>,
    faults: Vec<String>,
}

impl Checker<'_> {
    /// The entry of a message for a group.
    fn known(&mut self, msg: MsgId, group: Option<GroupId>) -> &mut Option<Known> {
        let place = group.map_or(0, |group| group.index() + 1);
        if self.known.len() <= place {
            self.known.resize(place + 1, Vec::new());
        }
        let of_group = &mut self.known[place];
        if of_group.len() <= msg.index() {
            of_group.resize(msg.index() + 1, None);
        }
        &mut of_group[msg.index()]
    }

    /// Queries every message that the event may have affected.
    fn ask(&mut self, session: &Session, run: &Run<'_>, touched: &Touched) {
        let now_ms = session.world().now_ms();
        let facts = session.facts_of(session.event());
        let mentioned: Vec<MsgId> =
            facts.iter().filter_map(|r| participants(&r.fact).msg).collect();
        let mut waits = BTreeMap::new();
        let mut last_key = None;
        for (msg, group) in waiting(run) {
            let before = *self.known(msg, group);
            let same = before.filter(|known| {
                let is_of = known.queue.is_some_and(|queue| touched.holds(queue));
                !touched.is_all() && !is_of && !may_change(&known.reason, now_ms)
            });
            let known = same.unwrap_or_else(|| {
                let reason = reason(run, msg, group);
                // A message's location changes with a fact about it, or with a response that hands
                // an older copy to a consumer again. Either changes its reason.
                let moved = mentioned.contains(&msg);
                let queue = match before.filter(|known| !moved && known.reason == reason) {
                    Some(known) => known.queue,
                    None => group.and_then(|group| lies_in(run, msg, group)),
                };
                let kind = std::mem::discriminant(&reason);
                let same_kind = before.filter(|b| std::mem::discriminant(&b.reason) == kind);
                if same_kind.is_none() && !self.kinds.contains(&kind) {
                    self.kinds.push(kind);
                    let debug = format!("{reason:?}");
                    self.words.push(debug.split([' ', '{', '(']).next().unwrap().to_owned());
                }
                let lasts = same_kind.filter(|b| !is_retried(&b.reason, &reason));
                let since_ms = lasts.map_or(now_ms, |before| before.since_ms);
                Known { reason, since_ms, queue }
            });
            *self.known(msg, group) = Some(known);
            self.judge(session, msg, &known);
            if let (false, Some(group), Some(queue)) = (known.reason.is_over(), group, known.queue)
            {
                // Consecutive messages often share a queue, and only the first one counts.
                if last_key.replace((queue, group)) != Some((queue, group)) {
                    waits.entry((queue, group)).or_insert((msg, known.reason));
                }
            }
        }
        self.held_queues(run, waits);
    }

    /// Checks that the reason names no past time and, if transient, has not lasted too long.
    fn judge(&mut self, session: &Session, msg: MsgId, known: &Known) {
        let Known { reason, since_ms, .. } = known;
        let now_ms = session.world().now_ms();
        let label = || session.world().shared.label(msg);
        let lasts_ms = now_ms - since_ms;
        // Classic consumers that disagree leave a queue out for as long as they run.
        let is_left_out = matches!(*reason, Reason::Unassigned { client } if {
            let world = session.world();
            let group = world.clients[client.index()].group();
            world.same_client_id(group).or(world.mixed_strategies(group)).is_some()
        });
        if !is_left_out && longest_ms(reason).is_some_and(|most| lasts_ms > most) {
            let fault =
                format!("{}: {} at {now_ms}: {reason:?} lasts {lasts_ms} ms", self.name, label());
            self.faults.push(fault);
        }
        if instant_ms(reason).is_some_and(|at_ms| at_ms < now_ms) {
            self.faults.push(format!("{}: {} at {now_ms}: {reason:?} is over", self.name, label()));
        }
    }

    /// Checks, on every change, that a blocked queue reports the message, the consumer and the
    /// reason.
    fn held_queues(
        &mut self,
        run: &Run<'_>,
        waits: BTreeMap<(MessageQueue, GroupId), (MsgId, Reason)>,
    ) {
        for ((queue, group), first) in &waits {
            if self.explained.get(&(*queue, *group)) == Some(first) {
                continue;
            }
            let explanation = why(run, About::Queue { queue: *queue, group: *group }).unwrap();
            let state = match explanation.headline {
                Headline::Queue { state, .. } => state,
                other => panic!("{other:?}"),
            };
            let place = format!("{} at {}: {queue:?}", self.name, run.world.now_ms());
            if state == QueueState::Empty && is_behind_the_group(run, first.0, *group) {
                continue;
            }
            if state == QueueState::Empty {
                self.faults
                    .push(format!("{place}: empty for {group:?}, and {first:?} waits in it"));
            }
            if explanation.causes.is_empty() {
                self.faults.push(format!("{place}: {state:?} has no cause"));
            }
        }
        self.explained = waits;
    }

    /// Checks that every refused command has a reason.
    fn refused(&mut self, session: &Session, fact_index: &FactIndex) {
        let run = Run::of(session, fact_index);
        for record in session.facts() {
            let Fact::CommandRefused { index } = record.fact else { continue };
            let explanation = why(&run, About::Command(index)).unwrap();
            let known = session.world().shared.refusals.contains_key(&index);
            let formatted = explanation.headline == Headline::Refused { index };
            if !known || !formatted || explanation.causes.len() != 1 {
                self.faults.push(format!("{}: command {index}: {explanation:?}", self.name));
            }
        }
    }
}

/// Whether a pending retry has started. It is a new request with its own deadline.
fn is_retried(before: &Reason, now: &Reason) -> bool {
    let waited = matches!(before, Reason::Acting { again_ms: Some(_), .. });
    waited && matches!(now, Reason::Acting { again_ms: None, .. })
}

/// Returns the kinds of reason that occur in a scenario, and the failures.
fn check(Scenario { name, program, .. }: &Scenario) -> (Vec<String>, Vec<String>) {
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    let mut fact_index = FactIndex::default();
    let mut watcher = Watcher::default();
    let mut checker = Checker {
        name,
        known: Vec::new(),
        explained: BTreeMap::new(),
        kinds: Vec::new(),
        words: Vec::new(),
        faults: Vec::new(),
    };
    while session.next_event_at().is_some_and(|at_ms| at_ms <= program.until_ms) && session.step() {
        fact_index.update(session.facts(), session.generation());
        let touched = watcher.look(session.world(), session.facts_of(session.event()));
        checker.ask(&session, &Run::of(&session, &fact_index), &touched);
        if checker.faults.len() > 3 || !is_whole() && session.event() >= SAMPLED_EVENTS {
            break;
        }
    }
    checker.refused(&session, &fact_index);
    checker.faults.truncate(3);
    (checker.words, checker.faults)
}

#[test]
fn every_waiting_message_has_a_true_reason_at_every_event() {
    let (mut words, mut faults) = (Vec::new(), Vec::new());
    for (of_run, wrong) in map_sample(check) {
        words.extend(of_run);
        faults.extend(wrong);
    }
    words.sort_unstable();
    words.dedup();
    assert!(words.len() >= 30, "only {} kinds of reasons are ever given: {words:?}", words.len());
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}
