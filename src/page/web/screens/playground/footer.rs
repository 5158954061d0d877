//! The area below the playground's diagram: the sentence, the counters and the playback controls.

use std::rc::Rc;

use lockstep_view::compare::Side;
use yew::prelude::*;

use super::fixes::{details_button, use_fixes};
use super::sending::{Sending, order_button, producer_button};
use super::timeline::Timeline;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{OpenMsg, PlaybackMsg, RunMsg};
use crate::app::playground::context::Request;
use crate::base::clock::SPEEDS;
use crate::i18n::actions::ManualActionText;
use crate::i18n::focus_view::FocusText;
use crate::i18n::live::LiveText;
use crate::i18n::number;
use crate::lesson::catalogue::LessonPosition;
use crate::playground::fix::FixText;
use crate::playground::{Control, Counters, Headline, OutcomeText, Report, Why};
use crate::web::context::use_focus_view;
use crate::web::context::use_setup;
use crate::web::context::{Playground, use_playground};
use crate::web::platform::embed::is_embedded;
use crate::web::platform::paint::Timed;
use crate::web::screens::lesson::{Notes, replay_icon};
use crate::web::screens::run_page::selection_bar;
use crate::web::screens::workbench::comparison::sign;
use crate::web::screens::workbench::timeline::text::TransportText;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, die, icon, sized};
use crate::web::widgets::keys::on_escape;
use crate::web::widgets::prose::with_code;
use crate::web::widgets::select::{Choice, Select};

/// The longest text in large type, in Latin characters.
const MAX_LARGE_WIDTH: usize = 110;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    /// Whether the send buttons are here instead of in the diagram.
    pub has_sending: bool,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn Footer(Props { frame, has_sending, on }: &Props) -> Html {
    let (playground, text) = (use_playground().unwrap_or_default(), LiveText(frame.locale));
    let report = &playground.report;
    let fixes = use_fixes(frame);
    let headline = &report.headline;
    let kind = headline.kind;
    let [lead, sentence, note] =
        playground.error.as_ref().map_or(headline.texts(), |error| ["", error, ""]);
    // Counts and times within one kind of sentence change too often to be read aloud.
    let announced = use_memo(
        (lead.to_owned(), report.last_change.clone(), kind, playground.error.clone(), frame.locale),
        |_| format!("{lead} {sentence} {note}"),
    );
    let size = size_class(&[lead, sentence, note]);
    // A phone has no room for the events behind the labels.
    let has_events = !has_sending && headline.has_room_for_events();
    let has_why = report.has_why || !headline.omitted.is_empty();
    let is_lucky = kind == Headline::LUCK && playground.error.is_none();
    let can_undo = use_setup().can_undo;
    let view = use_focus_view();
    let has_notes = view.is_workbench && playground.lesson_stop.is_some() && !frame.presenting;
    html! {
        <section class={classes!("playground-footer", fixes.is_open.then_some("has-fixes"))} onkeydown={playground.why.is_some().then(|| on_escape(close_why(&playground))).or_else(|| fixes.on_escape())} aria-label={text.consequence()}>
            <div key="selection" class="selection">{ selection_bar(frame, &view, on) }</div>
            <p key="sentence" class={classes!("playground-sentence", size)} tabindex={if size.is_some() { "0" } else { "-1" }} data-kind={kind} data-testid="sentence">
                if frame.pair.is_some() { { sign(Side::First) }{ " " } }
                <b>if is_lucky { { die(20) } }{ with_code(frame, lead, has_events && kind != Headline::ANSWER) }</b>{ " " }<span>{ with_code(frame, sentence, has_events && ![Headline::MOTION, Headline::ANSWER].contains(&kind) && !is_lucky) }</span>{ " " }
                <small>{ " " }{ with_code(frame, note, false) }if report.fix.is_some() { { " " }{ details_button(FixText(frame.locale)) } }</small>
            </p>
            <p key="status" class="visually-hidden" role="status">{ (*announced).clone() }</p>
            <div key="why" aria-live="polite">{ playground.why.as_ref().map(|why| why_card(frame, &playground, why, on)) }</div>
            <div key="buttons" class="playground-answers">
                <button class="button" hidden={!has_why} aria-expanded={playground.why.is_some().to_string()} onclick={playground.on(Request::ShowWhy(playground.why.is_none()))}>{ text.why() }</button>
                { fixes.button(frame, &playground) }
                { variation_button(frame, &playground) }
            </div>
            { counters(report, text) }
            <key="fixes">{ fixes.panel(frame, &playground) }</>
            { transport(frame, &playground, can_undo, has_notes, on) }
            <div key="sending" class="playground-phone-sending" hidden={!has_sending}>
                if *has_sending {
                    <Sending frame={frame.clone()}>{ producer_button(frame, &playground) }</Sending>
                    <div class="playground-orders" hidden={report.board.orders.is_empty()}>{ for report.board.orders.iter().map(|order| order_button(frame, &playground, order)) }</div>
                }
            </div>
        </section>
    }
}

/// Renders the button that plays the counterexample of a lucky run.
fn variation_button(frame: &Frame, playground: &Playground) -> Html {
    let offer = playground.report.offer().cloned();
    let label = offer.as_ref().map(|variation| variation.button(frame.locale));
    let onclick = offer.map(|variation| {
        playground.send.reform(move |_: MouseEvent| {
            // The button disappears.
            focus::first_seen(&["[data-testid=play]"]);
            Request::Use(Control::Vary(Rc::clone(&variation)))
        })
    });
    html! { <button class="button primary" hidden={label.is_none()} {onclick} data-testid="counterexample">{ label }</button> }
}

/// Returns the class that makes long text fit the footer, whose height is fixed.
fn size_class(texts: &[&str]) -> Option<&'static str> {
    let characters = texts.iter().flat_map(|text| text.chars());
    let width: usize = characters.map(|c| if c.is_ascii() { 1 } else { 2 }).sum();
    (width > MAX_LARGE_WIDTH).then_some("is-long")
}

fn close_why(playground: &Playground) -> Callback<()> {
    playground.send.reform(|()| {
        focus::first_seen(&[".playground-answers > button"]);
        Request::ShowWhy(false)
    })
}

fn why_card(frame: &Frame, playground: &Playground, why: &Why, on: &Callback<Msg>) -> Html {
    let (text, close) = (LiveText(frame.locale), FocusText(frame.locale).close());
    let lesson =
        why.lesson.and_then(LessonPosition::of).filter(|_| !is_embedded() && !frame.presenting);
    let link = lesson.map(|LessonPosition { lesson, .. }| {
        let open = on.reform(|_: MouseEvent| Msg::Open(OpenMsg::Lesson(lesson.id.into())));
        html! { <button class="button" onclick={open}>{ text.lesson(lesson.title(frame.locale)) }{ icon(Icon::Right) }</button> }
    });
    let hide = close_why(playground).reform(drop);
    let omitted = playground.report.headline.omitted_beside(&why.cause, frame.locale);

    html! {
        <div class="details playground-why" data-testid="why-card">
            <header>
                <h2>{ text.why() }</h2>
                <button class="icon-button" aria-label={close} title={close} onclick={hide}>{ icon(Icon::Cross) }</button>
            </header>
            for paragraph in [&omitted, &why.cause] {
                <p hidden={paragraph.is_empty()}>{ with_code(frame, paragraph, false) }</p>
            }
            <div>{ link }</div>
        </div>
    }
}

fn counters(report: &Report, text: LiveText) -> Html {
    let counters = report.counters;
    let other = report.compared.or(report.unfixed).unwrap_or(counters);
    let words = OutcomeText(text.0);
    let duplicates =
        if counters.duplicates == 1 { &words.one_duplicate() } else { text.duplicates() };
    let dead_letters =
        if counters.dead_letters == 1 { &words.one_dead_letter() } else { text.dead_letters() };

    let both = |of: fn(Counters) -> usize| [counters, other].map(of);
    // At-least-once delivery allows duplicates, so they are no alert.
    let all = [
        ("processed", both(|run| run.processed), text.processed(), false),
        ("out-of-order", both(|run| run.out_of_order), text.out_of_order(), true),
        ("duplicates", both(|run| run.duplicates), duplicates, false),
        ("dead-letters", both(|run| run.dead_letters), dead_letters, false),
    ];
    let overlapped = words.overlapped_count();
    let (missing, failed) = (words.missing_count(), words.failed_count());
    let rare = [
        ("overlapped", both(|run| run.overlapped), overlapped.as_str(), true),
        ("missing", both(|run| run.missing), missing.as_str(), true),
        ("failed-sends", both(|run| run.failed_sends), failed.as_str(), true),
    ];
    let rare = rare.into_iter().filter(|(_, counts, ..)| *counts != [0, 0]);
    let class = classes!("playground-counters", (rare.clone().count() > 0).then_some("is-crowded"));

    let items = all.into_iter().chain(rare).map(|(id, [count, other], name, is_alert)| {
        let highest = if report.compared.is_some() { count.max(other) } else { count };
        let class = (highest > 0).then_some(if is_alert { "is-alert" } else { "is-counted" });

        let value = if report.compared.is_some() {
            html! { <>{ sign(Side::First) }{ number(count as i64) }<small>{ " / " }</small>{ sign(Side::Second) }{ number(other as i64) }</> }
        } else {
            html! { <>{ number(count as i64) }if other != count { <small>{ " " }{ FixText(text.0).was(other) }</small> }</> }
        };
        html! { <div {class}><dt>{ name }</dt><dd data-testid={id}>{ value }</dd></div> }
    });
    html! { <dl key="counters" {class}>{ for items }</dl> }
}

fn transport(
    frame: &Rc<Frame>,
    playground: &Playground,
    can_undo: bool,
    has_notes: bool,
    on: &Callback<Msg>,
) -> Html {
    let text = TransportText(frame.locale);
    let (symbol, play) =
        if frame.playing { (Icon::Pause, text.pause()) } else { (Icon::Play, text.play()) };
    let speed =
        |speed: &f64| Choice { text: format!("{speed}×").into(), chosen: *speed == frame.speed };
    let choices: Vec<Choice> = SPEEDS.iter().map(speed).collect();
    let onchoose = playground
        .send
        .reform(|index: usize| Request::SetSpeed(SPEEDS[index.min(SPEEDS.len() - 1)]));
    let skip = playground.send.reform(|_: MouseEvent| {
        // The button disappears.
        focus::first_seen(&["[data-testid=play]"]);
        Request::SkipWait
    });
    let undo = if playground.report.fix.is_some() {
        FixText(frame.locale).undo_fix()
    } else {
        ManualActionText(frame.locale).take_back()
    };
    let skip_name = LiveText(frame.locale).skip_wait();
    let reset = LiveText(frame.locale).reset();
    html! {
        <div key="transport" class="playground-transport">
            <button class="button" aria-label={play} title={play} onclick={on.reform(|_| Msg::Playback(PlaybackMsg::Toggle))} data-testid="play">{ sized(symbol, 18) }</button>
            <Select class="framed" label={text.speed()} {choices} {onchoose} />
            <Timeline frame={frame.clone()} on={on.clone()} />
            <span class="clock" data-timed={Timed::Clock.value()}></span>
            <button class={classes!("button", "primary", "playground-skip", playground.report.wait_until_ms.is_none().then_some("is-absent"))} aria-label={skip_name} onclick={skip}>{ icon(Icon::NextDue) }<span>{ skip_name }</span></button>
            <button class="button" aria-label={undo} aria-disabled={(!can_undo).to_string()} onclick={can_undo.then(|| on.reform(|_| Msg::Run(RunMsg::Undo)))}>{ icon(Icon::Left) }<span>{ undo }</span></button>
            <button class="button" aria-label={reset} onclick={playground.on(Request::Reset)}>{ replay_icon() }<span>{ reset }</span></button>
            <>if has_notes { <Notes frame={frame.clone()} {on} /> }</>
        </div>
    }
}
