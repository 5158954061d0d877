//! The order verdicts of a run.

use std::rc::Rc;

use lockstep_analysis::order::OrderVerdict;
use yew::prelude::*;

use crate::i18n::order::OrderReport;
use crate::state::frame::Frame;
use crate::state::luck::LuckText;
use crate::state::msg::Msg;
use crate::state::setup::{use_setup, Request};
use crate::ui::focus;
use crate::ui::icon::{die, icon, Icon};

/// A counterexample starts this long before its first message is sent, in ms.
const LEAD_IN_MS: i64 = 500;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub report: OrderReport,
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn OrderCard(Props { report, frame, on }: &Props) -> Html {
    let send = use_setup().send;
    let locale = frame.locale;

    if report.remedies.is_empty() {
        let is_guaranteed = report.verdict == OrderVerdict::Guaranteed.code();
        return html! {
            <p class="results-card results-order" data-testid="order" data-verdict={report.verdict.clone()}>
                { icon(if is_guaranteed { Icon::Check } else { Icon::Help }) }
                <span><b>{ report.heading.clone() }</b>{ " " }{ report.reasons.join(locale.pick(" ", "")) }</span>
            </p>
        };
    }

    let play = report.replay.clone().filter(|_| !frame.presenting).map(|(source, from_ms)| {
        let on = on.clone();
        let onclick = move |_: MouseEvent| {
            focus::when_drawn("[data-testid=play]");
            send.emit(Request::Continue(source.as_str().into()));
            // A seek returns to the diagram.
            on.emit(Msg::SeekTime(from_ms - LEAD_IN_MS));
            on.emit(Msg::Play);
        };
        html! {
            <p class="finding-apply">
                <button class="button small primary" {onclick} data-testid="counterexample">{ LuckText(locale).play_counterexample() }</button>
            </p>
        }
    });

    let sections = report.sections(locale).into_iter().map(|(label, sentences)| {
        html! { <><dt>{ label }</dt><dd>{ sentences.join(locale.pick(" ", "")) }</dd></> }
    });
    html! {
        <section class="results-card finding-card" data-testid="order" data-verdict={report.verdict.clone()}>
            <header class="results-order">{ die(20) }<h2>{ report.heading.clone() }</h2></header>
            <dl class="finding-rows">{ for sections }</dl>
            <>{ play }</>
        </section>
    }
}
