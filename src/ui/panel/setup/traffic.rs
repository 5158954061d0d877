//! The traffic switch with its rate, message groups and hot keys. It acts on the running scenario at
//! the current time.

use lockstep_scenario::{
    set_traffic, Setup, SetupError, SetupItem, SetupKey, Traffic, MAX_TRAFFIC_RATE,
};
use lockstep_sim::protocol::distribution::{Distribution, MAX_EXPONENT};
use yew::prelude::*;

use super::field::Field;
use super::pending::Input;
use super::{submit, Props};
use crate::i18n::clock;
use crate::i18n::setup::SetupText;
use crate::i18n::sweep::percent;
use crate::state::msg::Msg;
use crate::state::playground::{use_playground, Request};
use crate::ui::focus;
use crate::ui::panel::prose;

const DEFAULT_RATE: u32 = 2;
const DEFAULT_GROUPS: u32 = 8;
const MAX_GROUPS: u32 = 10_000;

/// The values that the user has entered. The others follow the running traffic.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct TrafficInput {
    producer: Option<String>,
    rate: Option<String>,
    groups: Option<String>,
    zipf: Option<String>,
}

/// Returns the traffic that suits a producer: a NORMAL topic takes no message groups over gRPC.
fn default_traffic(setup: &Setup, producer: &str) -> Traffic {
    let value = |item: SetupItem, key| setup.field(&item, key).map(|field| field.value.as_str());
    let own = |key| value(SetupItem::Producer(producer.to_owned()), key);
    let topic = own(SetupKey::SendsTo).unwrap_or_default().to_owned();
    let is_normal = value(SetupItem::Topic(topic), SetupKey::TopicType) == Some("NORMAL");
    let is_grpc = own(SetupKey::Selector) == Some("by message-group");
    Traffic::new(producer, DEFAULT_RATE, if is_normal && is_grpc { 0 } else { DEFAULT_GROUPS }, 0)
}

#[component]
pub(super) fn TrafficCard(props: &Props) -> Html {
    let Props { frame, on, input, .. } = props;
    let (text, send) = (SetupText(frame.locale), use_playground().send);
    let setup = use_memo(frame.text().clone(), |running| Setup::read(running));
    let rejected = use_state_eq(|| None::<SetupError>);
    // The last share, because the card renders during playback and a share sums over all groups.
    let shares = use_mut_ref(|| None::<((u32, Distribution), f64)>);
    let Some(setup) = &*setup else { return Html::default() };
    let producers =
        setup.sections.iter().filter(|section| matches!(section.item, SetupItem::Producer(_)));
    let producers: Vec<_> =
        producers.map(|section| (section.name.clone(), section.name.clone())).collect();
    let (typed, running) = (&input.traffic, setup.traffic_after(frame.now_ms));
    let chosen =
        typed.producer.as_ref().filter(|name| producers.iter().any(|(known, _)| known == *name));
    let producer = chosen
        .or(running.map(|(_, traffic)| &traffic.producer))
        .or(producers.first().map(|(name, _)| name));
    let Some(producer) = producer.cloned() else {
        return html! { <p class="setup-banner small">{ text.no_producer() }</p> };
    };
    let base =
        running.map_or_else(|| default_traffic(setup, &producer), |(_, traffic)| traffic.clone());
    let rate = typed.rate.clone().unwrap_or_else(|| base.per_second.to_string());
    let groups = typed.groups.clone().unwrap_or_else(|| base.groups.to_string());
    // A load with `skew` keeps it until an exponent is entered.
    let kept = Distribution::of(base.skew_percent);
    let has_skew = matches!(kept, Distribution::Skew(1..));
    let zipf =
        typed.zipf.clone().unwrap_or_else(|| if has_skew { String::new() } else { base.skew() });
    // A load in the source may be faster than the form allows.
    let max_rate = MAX_TRAFFIC_RATE.max(base.per_second);
    let per_second = rate.trim().parse::<u32>().ok().filter(|rate| (1..=max_rate).contains(rate));
    let group_count = groups.trim().parse::<u32>().ok().filter(|count| *count <= MAX_GROUPS);
    let hundredths = zipf.trim().parse::<f64>().ok().map(|exponent| (exponent * 100.0).round());
    let hundredths = hundredths.filter(|number| (0.0..=f64::from(MAX_EXPONENT)).contains(number));
    let distribution = hundredths.map(|number| Distribution::Zipf(number as u32));
    let distribution = distribution.or(Some(kept).filter(|_| has_skew && zipf.is_empty()));
    let wanted =
        per_second.zip(group_count).zip(distribution).map(|((rate, groups), distribution)| {
            Traffic::new(&producer, rate, groups, distribution.skew_percent())
        });
    let hottest = group_count.filter(|groups| *groups > 0).zip(distribution);
    let hottest = hottest.map(|(groups, distribution)| {
        let known = shares.borrow().filter(|(of, _)| *of == (groups, distribution));
        let share = known.map_or_else(|| distribution.hottest_share(groups), |(_, share)| share);
        shares.replace(Some(((groups, distribution), share)));
        text.hottest(&percent(share))
    });
    let switch = {
        let (frame, on, wanted, rejected) =
            (frame.clone(), on.clone(), wanted.clone(), rejected.clone());
        Callback::from(move |is_on: bool| {
            if is_on && wanted.is_none() {
                return focus::first_seen(&[".setup-traffic [aria-invalid=true]"]);
            }
            let now_ms = frame.core.read().now_ms.get();
            let edited = set_traffic(frame.text(), now_ms, wanted.as_ref().filter(|_| is_on));
            rejected.set(edited.as_ref().err().cloned());
            if let Ok(edited) = edited {
                submit(&frame, &on, &send, Request::Continue(edited.into()));
                if is_on {
                    on.emit(Msg::Play);
                }
            }
        })
    };
    let set = |change: fn(&mut TrafficInput) -> &mut Option<String>| {
        let input = input.clone();
        Callback::from(move |value| {
            let mut changed: Input = (*input).clone();
            *change(&mut changed.traffic) = Some(value);
            input.set(changed);
        })
    };
    let is_on = running.is_some();
    // Traffic starts one millisecond after it is switched on.
    let is_waiting = running.is_some_and(|(at_ms, _)| at_ms > frame.now_ms + 1);
    let state = match (&*rejected, running) {
        (Some(error), _) => text.error(error),
        (_, Some((at_ms, _))) if is_waiting => text.traffic_from(&clock(at_ms)),
        (_, Some((at_ms, _))) => text.traffic_since(&clock(at_ms)),
        (_, None) => text.traffic_off().to_owned(),
    };
    let can_apply = is_on && (is_waiting || wanted.as_ref() != Some(&base));
    let onsubmit = switch.reform(|event: SubmitEvent| {
        event.prevent_default();
        true
    });
    html! {
        <form class="setup-card setup-traffic" aria-label={text.traffic()} {onsubmit} novalidate=true>
            <button type="button" class="setup-switch" role="switch" aria-checked={is_on.to_string()} onclick={switch.reform(move |_| !is_on)}>
                <b>{ text.traffic() }</b><i aria-hidden="true"></i>
            </button>
            <p class="small muted" role="status">{ prose(&state) }</p>
            if producers.len() > 1 {
                <Field id="traffic-producer" label={text.producer()} value={producer} choices={producers} onchange={set(|typed| &mut typed.producer)} />
            }
            <div class="setup-numbers">
                <Field id="traffic-rate" label={text.rate()} value={rate} is_numeric=true onchange={set(|typed| &mut typed.rate)}
                    error={per_second.is_none().then(|| text.wrong_number(1, max_rate.into()))} />
                <Field id="traffic-groups" label={text.groups()} value={groups} is_numeric=true onchange={set(|typed| &mut typed.groups)}
                    error={group_count.is_none().then(|| text.wrong_number(0, MAX_GROUPS.into()))} />
                <Field id="traffic-zipf" label={text.zipf()} value={zipf} onchange={set(|typed| &mut typed.zipf)}
                    error={distribution.is_none().then(|| text.wrong_skew().to_owned())} />
            </div>
            <p class="setup-note" data-testid="hottest">{ hottest }</p>
            <button class="button small" hidden={!can_apply}>{ text.apply_traffic() }</button>
        </form>
    }
}
