//! The playground's timeline: a slider with a mark for each of the user's actions and of the
//! scenario's commands. The workbench has a timeline of its own, and gets only a row of the actions.

use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::PopCommand;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::action_editor::{ActionEditor, EDITOR, describe};
use super::{Props, is_phone};
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::diagram::layout::width;
use crate::i18n::live::LiveText;
use crate::i18n::{clock, span};
use crate::playground::ControlText;
use crate::playground::Mark;
use crate::web::context::{use_focus_view, use_playground};
use crate::web::widgets::element_width::use_width;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::prose::chip;
use crate::web::widgets::time_slider::use_slider;

/// The font sizes of a mark, as in `playground.css`.
const FONT_PX: f64 = 16.0;
const SLIDE_FONT_PX: f64 = 18.0;
/// The width added to a mark's label for padding, its button and spacing.
const MARK_MARGIN_PX: f64 = 18.0;
const ICON_PX: f64 = 16.0;
/// The width of the slider's thumb. Marks are placed within the remaining width.
const THUMB_PX: f64 = 14.0;
const MINUTE_MS: i64 = 60_000;
/// The least width of a break that says how long it is.
const LABELLED_BREAK_PX: f64 = 90.0;

#[component]
pub(super) fn Timeline(Props { frame, on }: &Props) -> Html {
    let playground = use_playground().unwrap_or_default();
    let report = &playground.report;
    let axis = &playground.axis;
    let edited = use_state_eq(Vec::new);
    let slider = use_slider(axis.clone());
    let oninput = {
        let axis = axis.clone();
        on.reform(move |event: InputEvent| {
            let position = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
            Msg::Playback(PlaybackMsg::Scrub(axis.time(position as i64)))
        })
    };
    let row = use_node_ref();
    let width_px = (f64::from(use_width(&row)) - THUMB_PX).max(1.0);
    let mark_px = widest_mark_px(frame, &report.marks);
    let mark_length = (mark_px / width_px * axis.length() as f64) as i64;

    let has_slider = !use_focus_view().is_workbench;
    let listed = own_actions(&report.marks);
    let places = listed.len().min((width_px / mark_px) as usize);

    // Marks that would overlap are merged into the last one, which shows their count.
    let mut marks = Vec::new();
    let mut rest = if has_slider { &report.marks[..] } else { &listed };
    while let Some(last) = rest.last() {
        let (apart, at) = if has_slider {
            let nearest = axis.position(last.at_ms) - mark_length;
            (
                rest.partition_point(|mark| axis.position(mark.at_ms) < nearest),
                axis.permille(last.at_ms),
            )
        } else {
            let place = places.saturating_sub(marks.len() + 1);
            let apart = if place == 0 { 0 } else { rest.len() - 1 };
            (apart, ((place as f64 + 0.5) * mark_px / width_px * 1_000.0) as i64)
        };
        let count = rest.len() - apart;
        let own = own_actions(&rest[apart..]);
        rest = &rest[..apart];

        let class = classes!(
            (last.at_ms > frame.now_ms).then_some("is-future"),
            last.is_scripted.then_some("is-scripted"),
            own.iter().any(|mark| mark.rejection.is_some()).then_some("is-rejected")
        );
        let style = format!("--at:{at}");
        let name = own
            .last()
            .filter(|_| !is_phone(frame))
            .map(|mark| ControlText(frame.locale).edit_action(&describe(frame, &mark.command)));
        let edit = edited.setter();
        let onclick = on.reform(move |_: MouseEvent| {
            edit.set(own.clone());
            Msg::Playback(PlaybackMsg::Pause)
        });
        marks.push(html! {
            <i {class} {style} aria-hidden={name.is_none().then_some("true")}>
                { sign(frame, last) }
                if count > 1 { <sup>{ count }</sup> }
                if let Some(name) = name { <button popovertarget={EDITOR} popovertargetaction="show" aria-label={name.clone()} title={name} {onclick} /> }
            </i>
        });
    }

    marks.reverse();

    let breaks = axis.breaks.iter().filter(|_| has_slider).map(|period| {
        let [from, to] = [period.start, period.end].map(|ms| axis.permille(ms));
        let has_label = (to - from) as f64 / 1_000.0 * width_px >= LABELLED_BREAK_PX;
        let time = span((period.end - period.start + MINUTE_MS / 2) / MINUTE_MS * MINUTE_MS);
        html! { <span class="playground-break" style={format!("--at:{from};--to:{to}")}>{ has_label.then_some(time) }</span> }
    });

    // The marks are too small for a finger, so the header's menu opens all of them.
    let actions = if is_phone(frame) { listed.clone() } else { (*edited).clone() };

    html! {
        <div class="playground-timeline" ref={row}>
            <input ref={slider} hidden={!has_slider} class="transport-slider" type="range" min="0" max={axis.length().to_string()} step="100"
                aria-label={LiveText(frame.locale).timeline()} aria-valuetext={clock(frame.now_ms)} {oninput} />
            <div aria-hidden="true">{ for breaks }</div>
            <div>{ for marks }</div>
            <ActionEditor frame={frame.clone()} {actions} />
        </div>
    }
}

fn widest_mark_px(frame: &Frame, marks: &[Mark]) -> f64 {
    let font_px = if frame.presenting { SLIDE_FONT_PX } else { FONT_PX };
    let widths = marks.iter().filter_map(label).map(|label| width(&label, font_px));
    widths.fold(ICON_PX, f64::max) + MARK_MARGIN_PX
}

/// Returns the label of the first message that a mark sends.
fn label(mark: &Mark) -> Option<String> {
    let Command::Send { messages, .. } = &mark.command else { return None };
    Some(messages.first()?.label.to_string())
}

fn own_actions(marks: &[Mark]) -> Vec<Mark> {
    marks.iter().filter(|mark| !mark.is_scripted).cloned().collect()
}

fn sign(frame: &Frame, mark: &Mark) -> Html {
    if let Some(chip) = label(mark).and_then(|label| chip(frame, &label, false)) {
        return chip;
    }

    let sign = match &mark.command {
        Command::Send { .. } | Command::SendLoad { .. } | Command::SendTransaction { .. } => {
            Icon::Send
        }
        Command::StopConsumer { how: StopKind::Clean, .. } => Icon::Minus,
        Command::StartConsumer { .. }
        | Command::Pop(PopCommand::Start { .. })
        | Command::AddBroker { .. } => Icon::Plus,
        Command::UpdateTopic { .. } => Icon::Branch,
        Command::Handle(rule) if rule.handle_ms.is_some() => Icon::Clock,
        Command::Handle(_) => Icon::Warn,
        _ => Icon::Bolt,
    };
    icon(sign)
}
