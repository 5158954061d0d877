//! The row of a message.

use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::world::subject::Subject;
use lockstep_view::lifecycle::{Lifecycle, State};

use super::{BarKind, ChartRow, ChartSource};
use crate::diagram::scene::named;
use crate::diagram::text::{DiagramText, state_name};

/// Returns the states of a message in the step's consumer group.
pub(super) fn states(source: &ChartSource<'_>, msg: MsgId) -> ChartRow {
    let name = named(source.furthest(), msg);
    let mut row = ChartRow::new(name.label.to_string());
    if !Subject::Message(msg).is_in(source.run.world) {
        return row;
    }

    let is_transactional = source.run.world.shared.message(msg).transaction;
    let name_of = |state| state_name(state, is_transactional, source.locale);

    let visits = Lifecycle::of(source.run, msg, source.group).visits;
    for visit in
        visits.iter().take_while(|visit| visit.event.is_none_or(|event| event <= source.event))
    {
        if let Some(bar) = row.end(visit.from_ms, None) {
            bar.add_duration();

            let is_attempt = matches!(bar.kind, BarKind::Message(_));
            let is_withheld = |fact| match fact {
                Fact::Pop(PopFact::DeadOnReceive { msg: own, .. }) => own == msg,
                _ => false,
            };
            let has_failed = is_attempt
                && matches!(visit.state, State::WaitingForRetry | State::DeadLetter)
                && !(visit.state.is_final() && has_fact(source, visit.from_ms, is_withheld));
            if has_failed {
                let has_expired = visit.event.is_none();
                let text = source.text();
                let failing =
                    source.group.and_then(|group| source.failing_message(group, msg, bar.from_ms));
                let label = match failing.filter(|failing| *failing != msg) {
                    _ if has_expired => text.no_ack().to_owned(),
                    Some(other) => text.batch_fails_at(&named(source.run.world, other).label),
                    None => text.failed().to_owned(),
                };
                bar.kind = BarKind::Alert;
                bar.labels = vec![format!("{} → {label}", bar.name()), label];
            }
            row.bars.pop_if(|bar| bar.is_event() && !has_failed);
        }

        let kind = match visit.state {
            State::InFlight => BarKind::Message(name.hue),
            State::Scheduled | State::Blocked | State::WaitingForRetry => BarKind::Waiting,
            State::DeadLetter | State::Skipped | State::Discarded => BarKind::Alert,
            _ => BarKind::Plain,
        };
        let is_lost = visit.state == State::Discarded
            && has_fact(
                source,
                visit.from_ms,
                |fact| matches!(fact, Fact::MessageLost { msg: own, .. } if own == msg),
            );
        // Ordered POP has no retry topic, so nothing delays a message whose invisible time is over.
        let is_visible = visit.state == State::WaitingForRetry
            && visit.event.is_none()
            && source.group.is_some_and(|group| source.run.world.shared.group(group).pop.orderly);
        let label = if is_lost {
            source.text().lost()
        } else if is_visible {
            DiagramText(source.locale).visible_again()
        } else {
            name_of(visit.state)
        };
        let bar = row.start(visit.from_ms, kind, label);
        if visit.state.is_final() {
            bar.until_ms = visit.from_ms;
        }
    }

    mark_broker_events(source, &mut row, msg);
    row
}

fn has_fact(source: &ChartSource<'_>, at_ms: Ms, is_wanted: impl Fn(Fact) -> bool) -> bool {
    source.facts().iter().any(|record| record.at_ms == at_ms && is_wanted(record.fact))
}

/// Adds what a broker does with a message within one of its states.
fn mark_broker_events(source: &ChartSource<'_>, row: &mut ChartRow, own: MsgId) {
    let text = source.text();
    let mut due = None;

    for &FactRecord { at_ms, fact, .. } in source.facts() {
        match fact {
            Fact::MessageScheduled { msg, due_ms, .. } if msg == own => due = Some(due_ms),
            Fact::MessagePutBack { msg, .. } if msg == own => {
                if let Some(due_ms) = due.filter(|due_ms| *due_ms < at_ms) {
                    let bar = row.start(due_ms, BarKind::Plain, text.awaits_timer());
                    bar.until_ms = at_ms;
                    bar.add_duration();
                }
            }
            Fact::Pop(PopFact::Revived { msg, group, .. })
                if msg == own && Some(group) == source.group =>
            {
                row.mark(at_ms, BarKind::Plain, text.copied_for_retry());
            }
            _ => {}
        }
    }
}
