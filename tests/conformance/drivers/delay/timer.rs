//! Sends of arbitrary-time messages: precedence of the delay level, and the limits of broker and
//! proxy.

use lockstep_sim::protocol::command::Selector;
use lockstep_sim::protocol::fact::{Fact, SendFailure};
use lockstep_sim::rules::delay::MESSAGE_ILLEGAL;
use lockstep_sim::rules::message_type::TopicType;

use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::sender::Sender;

fn classic_sender() -> Sender {
    Sender::new(TopicType::Delay, 1, Selector::RoundRobin)
}

/// A message with both a delay level and a delivery time.
pub(super) fn which_wins(case: &Case) -> Outcome {
    let props = case.object("props")?;
    let text = |name: &str| props.get(name).and_then(|value| value.as_str()).unwrap_or_default();
    let (Ok(level), Ok(timer_ms), 2) =
        (text("DELAY").parse(), text("TIMER_DELIVER_MS").parse(), props.len())
    else {
        return Trouble::unsupported("props");
    };
    let mut sender = classic_sender();
    sender.request(None, 1, |m| (m.delay_level, m.timer_delay_ms) = (level, timer_ms));
    let mut run = sender.run()?.0;
    run.until(timer_ms + 8_000_000)?;
    // Level 0 is the timer wheel. A timer property that survived would put the message there.
    let levels: Vec<u8> = (run.facts.iter())
        .filter_map(|(_, fact)| match fact {
            Fact::MessageScheduled { level, .. } => Some(*level),
            _ => None,
        })
        .collect();
    Ok(Answer::new()
        .with("used", levels.first().map(|level| format!("delay level {level}")))
        .with("TIMER_DELIVER_MS_removed", !levels.contains(&0)))
}

/// A timer message sent directly to the broker.
pub(super) fn broker_limit(case: &Case) -> Outcome {
    case.only_if("now", 0)?;
    let delay_ms = case.int("TIMER_DELAY_SEC")? * 1_000;
    let mut sender = classic_sender();
    sender.model().timer_max_delay_ms = case.int("timerMaxDelaySec")? * 1_000;
    sender.request(None, 1, |message| message.timer_delay_ms = delay_ms);
    Ok(match sender.run()?.failure()? {
        None => Answer::new().with("status", "PUT_OK"),
        Some(SendFailure::TimerIllegal) => Answer::new()
            .with("status", "WHEEL_TIMER_MSG_ILLEGAL")
            .with("remoting_code", MESSAGE_ILLEGAL),
        Some(other) => return Err(Trouble::Wrong(format!("{other:?}"))),
    })
}

/// A timer message sent through the proxy.
pub(super) fn proxy_limit(case: &Case) -> Outcome {
    let delay_ms = case.int("deliveryTimestamp")? - case.int("now")?;
    let mut sender = Sender::grpc(TopicType::Delay, 1);
    sender.model().proxy_max_delay_time_ms = case.int("maxDelayTimeMills")?;
    sender.request(None, 1, |message| message.timer_delay_ms = delay_ms);
    Ok(match sender.run()?.failure()? {
        None => Answer::new().with("accepted", true),
        Some(SendFailure::Grpc(code)) => Answer::new()
            .with("accepted", false)
            .with("grpc_code", code.named().1)
            .with("grpc_number", code.number()),
        Some(other) => return Err(Trouble::Wrong(format!("{other:?}"))),
    })
}
