//! The order verdicts of a run.

use std::rc::Rc;

use lockstep_analysis::order::{OrderVerdict, Playback, cross_limit};
use lockstep_scenario::{load, play};
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{PlaybackMsg, RunMsg};
use crate::app::setup::context::Request;
use crate::i18n::order::OrderReport;
use crate::lesson::luck::LuckText;
use crate::web::context::use_setup;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, die, icon};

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
    let unplayable = use_state_eq(|| None::<String>);
    let locale = frame.locale;
    let text = LuckText(locale);

    let watch = {
        let on = on.clone();
        let group = frame.core.read().session.world().shared.names.group(&report.group);
        Callback::from(move |Playback { source, period }| {
            focus::when_drawn("[data-testid=play]");
            send.emit(Request::Continue(source.into()));

            // A seek returns to the diagram.
            let from_ms = (period.start - LEAD_IN_MS).max(0);
            on.emit(Msg::Playback(PlaybackMsg::SeekTime(from_ms)));
            on.emit(Msg::Playback(PlaybackMsg::SetExcerpt(from_ms..period.end)));
            group.iter().for_each(|group| on.emit(Msg::Run(RunMsg::ChooseGroup(group.index()))));
            on.emit(Msg::Playback(PlaybackMsg::Play));
        })
    };

    if report.remedies.is_empty() {
        let limit = |(code, sentence): &(String, String)| {
            let has_no_playback = unplayable.as_ref() == Some(code);
            let onclick = {
                let (source, group, code) = (
                    Rc::clone(frame.written.as_ref().unwrap_or(&frame.scenario.text)),
                    report.group.clone(),
                    code.clone(),
                );
                let (watch, unplayable) = (watch.clone(), unplayable.setter());
                move |_: MouseEvent| match limit_playback(&source, &group, &code) {
                    Some(playback) => watch.emit(playback),
                    None => unplayable.set(Some(code.clone())),
                }
            };
            html! {
                <li data-limit={code.clone()}>
                    { sentence }{ " " }
                    if has_no_playback {
                        <span class="muted" role="status">{ text.no_playback() }</span>
                    } else if !frame.presenting {
                        <button class="link" {onclick}>{ text.play_limit() }</button>
                    }
                </li>
            }
        };

        let is_guaranteed = report.verdict == OrderVerdict::Guaranteed.code();
        let rest = report.reasons.iter().map(String::as_str).chain(report.limits_label(locale));
        return html! {
            <section class="results-card" data-testid="order" data-verdict={report.verdict.clone()}>
                <p class="results-order">
                    { icon(if is_guaranteed { Icon::Check } else { Icon::Help }) }
                    <span><b>{ report.heading.clone() }</b>{ " " }{ Vec::from_iter(rest).join(locale.pick(" ", "")) }</span>
                </p>
                if !report.limits.is_empty() { <ol class="results-limits">{ for report.limits.iter().map(limit) }</ol> }
            </section>
        };
    }

    let play = report.replay.clone().filter(|_| !frame.presenting).map(|(source, period)| {
        let onclick = watch.reform(move |_: MouseEvent| Playback { source: source.clone(), period: period.clone() });
        html! {
            <p class="finding-apply">
                <button class="button small primary" {onclick} data-testid="counterexample">{ text.play_counterexample() }</button>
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

fn limit_playback(source: &str, group: &str, code: &str) -> Option<Playback> {
    cross_limit(&play(&load(source).ok()?), source, group, code)
}
