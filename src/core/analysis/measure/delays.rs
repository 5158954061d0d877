//! Measures how far from its delivery time a delayed message became available.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;

use super::{Detail, History, Observer, Occurrence, SymptomKind};
use crate::status::{Reason, message};

/// Lateness that is not a symptom, in addition to the timer's precision.
const TOLERANCE_MS: Ms = 5_000;

/// Returns the occurrence if a delayed message was early or is late.
pub(super) fn mistimed(observer: &Observer<'_>, history: &History) -> Option<Occurrence> {
    let (world, msg) = (observer.run.world, history.msg);
    let message = world.shared.message(msg);
    if message.delay_level == 0 && message.timer_delay_ms == 0 {
        return None;
    }
    let stored = history
        .find(|f| matches!(f, Fact::MessageStored { queue, .. } if queue.topic == message.topic));
    // Later scheduling belongs to a retry.
    let mut before = history.facts.iter().take_while(|(index, _)| Some(*index) != stored);
    let scheduled = before.find_map(|(index, fact)| match *fact {
        Fact::MessageScheduled { level, due_ms, .. } => Some((*index, level, due_ms)),
        _ => None,
    });
    let accepted = scheduled.map(|(index, ..)| index).or(stored)?;
    // A delay may count from the send or from the arrival at the broker.
    let (earliest_ms, latest_ms) = match (message.delay_level, scheduled) {
        (0, _) => {
            let delay_ms = message.timer_delay_ms;
            (message.built_ms + delay_ms, observer.at_ms(accepted) + delay_ms)
        }
        (_, Some((.., due_ms))) => (due_ms, due_ms),
        (level, None) => {
            let table = &world.brokers.first()?.delay.table;
            let due_ms = message.built_ms + table.delay_ms(table.clamp(level.into())?)?;
            (due_ms, Ms::MAX)
        }
    };
    let precision_ms = world.shared.model.timer_precision_ms;
    let available_ms = stored.map_or(observer.until_ms, |fact| observer.at_ms(fact));
    let is_waiting = || {
        matches!(
            message::reason(&observer.run, msg, None),
            Reason::Scheduled { .. }
                | Reason::Wheel { .. }
                | Reason::NoRoom { .. }
                | Reason::BrokerDown { .. }
        )
    };
    let (kind, from_ms, until_ms) = if stored.is_some() && available_ms + precision_ms < earliest_ms
    {
        (SymptomKind::Early, available_ms, earliest_ms)
    } else if available_ms - precision_ms - TOLERANCE_MS > latest_ms
        && (stored.is_some() || is_waiting())
    {
        (SymptomKind::Late, latest_ms, available_ms)
    } else {
        return None;
    };
    let (evidence, level) =
        ([accepted].into_iter().chain(stored), scheduled.map(|(_, level, _)| level));
    let one =
        Occurrence::new(kind, history, (from_ms, until_ms), evidence, Detail::Delay { level });
    Some(Occurrence { group: None, is_ongoing: stored.is_none(), ..one })
}
