//! Guarantee status chips in the header: violations first, then the main guarantees, then stalled
//! queues. The chips open a list of all guarantees.

use std::rc::Rc;

use lockstep_analysis::guarantee::{of_check, Promise, Verdict};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::invariants::ViolationKind;
use lockstep_sim::monitor::tracker::Breach;
use yew::prelude::*;

use crate::i18n::sentence::Speaker;
use crate::i18n::shell::Shell;
use crate::i18n::{number, Locale};
use crate::platform::paint::Timed;
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::ui::icon::{icon, Icon};

mod fit;
mod list;
mod throttle;

use throttle::Status;

/// Element ID of the popover list.
const LIST: &str = "guarantees";

/// Properties of [`Verdicts`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// The guarantee chips in the header.
#[component]
pub fn Verdicts(props: &Props) -> Html {
    let Props { frame, on } = props;
    let text = Shell(frame.locale);
    let status = throttle::use_status(frame);
    let verdicts = Rc::clone(&status.verdicts);
    let holding = verdicts.iter().filter(|v| is_kept(v)).count();
    let broken = broken(frame, &verdicts);
    // Report out-of-order storage even when order was not guaranteed, because users look for it.
    let stored = |v: &&Verdict| v.guarantee == Guarantee::OrderStored && v.breaches > 0;
    let mixed = verdicts.iter().filter(stored).any(|v| v.promise != Promise::Given);
    let kept = [
        Guarantee::OrderHandled,
        Guarantee::OneOwner,
        Guarantee::NothingLost,
        Guarantee::AtLeastOnce,
    ]
    .into_iter()
    .filter(|guarantee| !is_among(&broken, *guarantee))
    .map(|guarantee| {
        let Chip { class, mark, words, title } = Chip::of(guarantee, &status, text);
        html! { <button class={classes!("chip", class)} key={format!("{guarantee:?}")} popovertarget={LIST} {title}>{ icon(mark) }{ words }</button> }
    });
    let row = use_node_ref();
    // No guarantee covers a message that was never stored.
    let failed: u32 = frame.stage.producers.iter().map(|producer| producer.failed).sum();
    fit::use_fit(
        &row,
        format!("{}{:?}", line(frame.locale, &broken, &status), failed.checked_ilog10()),
    );
    let lanes = frame.stage.lanes.iter().filter(|lane| lane.stands.is_some());
    let stalled: Vec<_> = lanes.map(|lane| (&*lane.name, lane.since_ms)).collect();
    let class = classes!(
        "verdicts",
        (!broken.is_empty()).then_some("has-broken"),
        (!stalled.is_empty()).then_some("has-stall")
    );
    html! {
        <div {class} key="verdicts" role="group" aria-label={text.guarantees()}>
            <div class="verdict-chips" key="chips" ref={row}>
                { for broken.iter().map(|(words, breach)| {
                    let (on, breach) = (on.clone(), *breach);
                    let onclick = Callback::from(move |_: MouseEvent| on.emit(Msg::Tell(breach)));
                    html! { <button class="chip broken" key={format!("{:?}", breach.guarantee)} {onclick}>{ icon(Icon::Broken) }{ words }</button> }
                }) }
                if mixed {
                    <button class="chip open" key="stored" popovertarget={LIST} title={text.open_told()}>{ icon(Icon::Minus) }{ text.stored_open() }</button>
                }
                if failed > 0 {
                    <span class="chip open" key="failed" data-testid="failed-sends">{ icon(Icon::Broken) }{ text.failed_sends(&number(failed.into())) }</span>
                }
                { for kept }
            </div>
            <button class="chip verdicts-all" key="all" popovertarget={LIST} aria-label={text.all_guarantees()} title={text.all_guarantees()}>{ icon(Icon::More) }</button>
            <button class="chip verdicts-short" key="short" popovertarget={LIST}>{ icon(Icon::Check) }<span>{ text.hold(holding) }</span>{ icon(Icon::Chevron) }</button>
            <span class="verdict-waits" key="waits">{ waits(&stalled, text) }</span>
            <span class="verdict-beat" key="beat">{ frame.beat.map(|beat| text.beat_of(beat + 1, frame.scenario.program.beats.len())) }</span>
            <list::List key="list" {verdicts} core={frame.core.clone()} locale={frame.locale} on={on.clone()} />
        </div>
    }
}

/// Returns a key that changes whenever the text of the chips does.
fn line(locale: Locale, broken: &[(String, Breach)], status: &Status) -> String {
    let mut line = format!("{locale:?}{}", status.dead_letters);
    for (words, _) in broken {
        line.push_str(words);
    }
    for verdict in status.verdicts.iter() {
        let promised = verdict.promise == Promise::Given;
        line.push_str(&format!(" {promised}{:?}", verdict.breaches.checked_ilog10()));
        line.push_str(&verdict.duplicates.all().to_string());
    }
    line
}

/// Renders the compact status of one run in a comparison: only the order and single-owner
/// invariants.
pub fn checked(frame: &Rc<Frame>, on: &Callback<Msg>) -> Html {
    html! { <Checked key="verdicts" frame={frame.clone()} on={on.clone()} /> }
}

#[component]
fn Checked(props: &Props) -> Html {
    let Props { frame, on } = props;
    let (text, status) = (Shell(frame.locale), throttle::use_status(frame));
    let broken = broken(frame, &[]);
    let kept = [Guarantee::OrderHandled, Guarantee::OneOwner].into_iter();
    html! {
        <div class="pair-verdicts" key="verdicts" role="group" aria-label={text.guarantees()}>
            { for broken.iter().map(|(words, breach)| {
                let (on, breach) = (on.clone(), *breach);
                let onclick = Callback::from(move |_: MouseEvent| on.emit(Msg::Tell(breach)));
                html! { <button class="chip broken" key={format!("{:?}", breach.guarantee)} {onclick}>{ icon(Icon::Broken) }{ words }</button> }
            }) }
            { for kept.filter(|of| !is_among(&broken, *of)).map(|of| {
                let Chip { class, mark, words, title } = Chip::of(of, &status, text);
                html! { <span class={classes!("chip", class)} key={format!("{of:?}")} {title}>{ icon(mark) }{ words }</span> }
            }) }
        </div>
    }
}

fn is_among(broken: &[(String, Breach)], guarantee: Guarantee) -> bool {
    broken.iter().any(|(_, breach)| breach.guarantee == guarantee)
}

/// Whether a guarantee applies and was not violated.
fn is_kept(verdict: &Verdict) -> bool {
    verdict.promise == Promise::Given && verdict.breaches == 0
}

/// Whether a guarantee is one of the invariants that the simulation checks.
fn is_checked(guarantee: Guarantee) -> bool {
    matches!(guarantee, Guarantee::OrderHandled | Guarantee::OneOwner)
}

/// Returns the violations shown in red: invariant violations, whether guaranteed or not, and
/// violations of every guarantee that applies.
fn broken(frame: &Frame, verdicts: &[Verdict]) -> Vec<(String, Breach)> {
    let text = Shell(frame.locale);
    let core = frame.core.read();
    let speaker = Speaker { world: core.session.world(), locale: frame.locale };
    let mut found: Vec<(String, Breach)> = Vec::new();
    let mut add = |words: String, breach: Breach| {
        if !found.iter().any(|(_, known)| known.guarantee == breach.guarantee) {
            found.push((words, breach));
        }
    };
    for violation in frame.violations.iter() {
        let Some(breach) = of_check(&core.session, violation) else { continue };
        add(
            match violation.broken {
                ViolationKind::Order { series, .. } => {
                    text.order_broken(&speaker.world.shared.names.series[series.index()].name)
                }
                ViolationKind::TwoOwners { queue, .. } => text.owner_broken(&speaker.queue(queue)),
            },
            breach,
        );
    }
    for verdict in verdicts.iter().filter(|v| v.is_violated()) {
        let Some(first) = verdict.first else { continue };
        add(
            match verdict.guarantee {
                Guarantee::NothingLost => text.lost(verdict.breaches),
                of => speaker.breach(of).to_owned(),
            },
            first,
        );
    }
    found
}

/// The chip of a guarantee that is not violated, aggregated over all consumer groups.
struct Chip {
    class: &'static str,
    mark: Icon,
    words: String,
    title: Option<String>,
}

impl Chip {
    fn of(guarantee: Guarantee, status: &Status, text: Shell) -> Self {
        let (mut promised, mut again, mut breaches) = (true, 0, 0);
        for verdict in status.verdicts.iter().filter(|v| v.guarantee == guarantee) {
            promised &= verdict.promise == Promise::Given;
            again += verdict.duplicates.all();
            // Groups lose the same messages, so their counts are not added up.
            breaches = breaches.max(verdict.breaches);
        }
        let words = match (guarantee, promised) {
            (Guarantee::OrderHandled, true) if status.dead_letters > 0 => {
                text.order_kept_except(status.dead_letters)
            }
            (Guarantee::OrderHandled, true) => text.order_kept().to_owned(),
            (Guarantee::OrderHandled, false) => text.order_open().to_owned(),
            (Guarantee::OneOwner, true) => text.one_owner().to_owned(),
            (Guarantee::OneOwner, false) => text.owner_open().to_owned(),
            (Guarantee::NothingLost, true) => text.nothing_lost().to_owned(),
            (Guarantee::NothingLost, false) if breaches > 0 => text.lost(breaches),
            (Guarantee::NothingLost, false) => text.loss_open().to_owned(),
            _ if again > 0 => text.once_again(again),
            _ => text.at_least_once().to_owned(),
        };
        let (class, mark) = match guarantee {
            _ if promised => ("holds", Icon::Check),
            Guarantee::NothingLost if breaches > 0 => ("open", Icon::Broken),
            _ => ("open", Icon::Minus),
        };
        // The tooltip defines the guarantee, then explains what "not guaranteed" means.
        let definition = match guarantee {
            Guarantee::OrderHandled => text.order_told(),
            Guarantee::OneOwner => text.owner_told(),
            Guarantee::NothingLost => text.loss_told(),
            _ => "",
        };
        let title = (!promised).then(|| format!("{definition} {}", text.open_told()));
        Self { class, mark, words, title }
    }
}

/// Renders the stalled queue with its stall time, or the number of stalled queues.
fn waits(stalled: &[(&str, Option<Ms>)], text: Shell) -> Html {
    match stalled {
        [] => Html::default(),
        [(name, since)] => html! {
            <span class="chip waiting">{ icon(Icon::Hourglass) }
                <span key="words">{ text.waits(name) }</span>
                if let Some(since) = since { <span key="time" data-timed={Timed::Since { from_ms: *since }.value()}></span> }
            </span>
        },
        many => {
            html! { <span class="chip waiting">{ icon(Icon::Hourglass) }{ text.stand_still(many.len()) }</span> }
        }
    }
}
