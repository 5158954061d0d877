//! An exercise's slider for the invisible time, and what a run says about its position.

use std::ops::RangeInclusive;

use lockstep_scenario::ExerciseOption;
use lockstep_sim::base::ids::{ClientId, Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::session::Session;

use super::scenario::Scenario;
use crate::lesson::luck::WholeRun;

const SETTING: &str = "invisible-duration";
/// A longer range cannot be dragged second by second.
const MAX_SECONDS: u32 = 300;

/// An `option` line whose text is a range, such as `invisible-duration 10s..45s`.
pub(crate) struct Slider<'a> {
    pub option: &'a ExerciseOption,
    pub seconds: RangeInclusive<u32>,
}

impl<'a> Slider<'a> {
    pub(crate) fn of(scenario: &'a Scenario) -> Option<Self> {
        scenario.presentation().options().iter().find_map(Self::read)
    }

    fn read(option: &'a ExerciseOption) -> Option<Self> {
        let range = option.replacement.strip_prefix(SETTING)?.trim_start();
        let (least, most) = range.strip_suffix('s')?.split_once("s..")?;
        let least: u32 = least.parse().ok()?;
        let most: u32 = most.parse().ok()?;

        (least < most && most <= MAX_SECONDS).then_some(Self { option, seconds: least..=most })
    }

    /// Returns the text of an option for one position.
    pub(crate) fn replacement(seconds: u32) -> String {
        format!("{SETTING} {seconds}s")
    }
}

/// The times that a run's invisible time has to lie between.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Timing {
    pub invisible_ms: Ms,
    /// The longest listener call.
    pub work: Span,
    /// The consumer that receives its message again, if that became visible in time.
    pub next_receiver: Option<String>,
    /// The longest time from the send of another message to its last call.
    pub wait: Option<Span>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Span {
    pub message: String,
    pub consumer: String,
    pub ms: Ms,
}

/// A finished listener call.
struct Call {
    msg: MsgId,
    client: ClientId,
    start_ms: Ms,
    end_ms: Ms,
}

impl Timing {
    /// Runs a source to its end. Returns `None` unless a gRPC consumer processes a message.
    pub(crate) fn of(source: &str) -> Option<Self> {
        let mut run = WholeRun::of(source)?;
        let session = run.advance(&|| false)?.session();
        let shared = &session.world().shared;
        let name = |client: ClientId| shared.names.clients[client.index()].clone();
        let span = |call: &Call, ms| Span {
            message: shared.label(call.msg).to_string(),
            consumer: name(call.client),
            ms,
        };

        let calls = calls(session);
        let work = calls.iter().min_by_key(|call| call.start_ms - call.end_ms)?;
        let invisible_ms = session.facts().iter().find_map(|record| match record.fact {
            Fact::Pop(PopFact::Popped { msg, until_ms, .. }) if msg == work.msg => {
                Some(until_ms - record.at_ms)
            }
            _ => None,
        })?;

        let next_receiver = session.facts().iter().find_map(|record| match record.fact {
            Fact::Pop(PopFact::Received { client, msg, attempt: 2.., .. }) if msg == work.msg => {
                Some(name(client))
            }
            _ => None,
        });

        let others = calls.iter().filter(|call| call.msg != work.msg);
        let waits =
            others.map(|call| span(call, call.start_ms - shared.message(call.msg).built_ms));
        let work_ms = work.end_ms - work.start_ms;
        Some(Self {
            invisible_ms,
            work: span(work, work_ms),
            next_receiver: next_receiver.filter(|_| work_ms >= invisible_ms),
            wait: waits.max_by_key(|wait| wait.ms),
        })
    }

    pub(crate) fn is_too_short(&self) -> bool {
        self.next_receiver.is_some()
    }
}

fn calls(session: &Session) -> Vec<Call> {
    let mut running = Vec::new();
    let mut calls = Vec::new();

    for record in session.facts() {
        match record.fact {
            Fact::HandlingStarted { client, msg, .. } => running.push((client, msg, record.at_ms)),
            Fact::HandlingEnded { client, msg, .. } => {
                let index = running.iter().rposition(|call| (call.0, call.1) == (client, msg));
                if let Some((_, _, start_ms)) = index.map(|index| running.remove(index)) {
                    calls.push(Call { msg, client, start_ms, end_ms: record.at_ms });
                }
            }
            _ => {}
        }
    }
    calls
}
