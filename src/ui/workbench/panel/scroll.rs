//! Hooks that scroll parts of the Lesson tab into view.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::platform::media::{is_narrow, prefers};
use crate::platform::viewport::css_rect;
use crate::state::frame::Frame;

/// Scrolls to the top when the lesson changes.
#[hook]
pub fn use_top(frame: &Frame) {
    let lesson = frame.scenario.lesson_id().map(str::to_owned);
    use_effect_with(lesson, |_| {
        let document = web_sys::window().and_then(|window| window.document());
        let head = document.and_then(|document| document.query_selector(".lesson-head").ok()?);
        if let Some(body) = head.and_then(|head| head.closest(".panel-body").ok()?) {
            body.set_scroll_top(0);
        }
    });
}

/// Scrolls the current step into view when it changes, and after the last step also the summary and
/// goals.
#[hook]
pub fn use_beat_in_view(frame: &Frame, over: bool) {
    let of = (Rc::as_ptr(&frame.scenario) as usize, frame.beat, over, frame.panel_open);
    // A pending question takes priority.
    let asked = frame.asked.is_some();
    use_effect_with(of, move |(_, beat, over, _)| {
        let document = beat.filter(|_| !asked).and_then(|_| web_sys::window()?.document());
        let found = |selector| document.as_ref()?.query_selector(selector).ok()?;
        let Some(current_beat) = found(".beat.is-now") else { return };
        let Ok(Some(body)) = current_beat.closest(".panel-body") else { return };
        scroll_into_view(&body, &current_beat);
        if *over {
            for part in ["[data-part=short]", "[data-part=goals]"] {
                found(part).iter().for_each(|part| scroll_into_view(&body, part));
            }
            // On phones the sheet hides the stage's narration, so keep the step itself visible.
            if prefers("(max-width: 599px)") {
                scroll_into_view(&body, &current_beat);
            }
        }
    });
}

/// Scrolls the explanation into view when a question is answered.
#[hook]
pub fn use_reason_in_view(answered: Option<(usize, usize)>) {
    use_effect_with(answered, |answered| {
        let document = answered.and_then(|_| web_sys::window()?.document());
        let found = |selector| document.as_ref()?.query_selector(selector).ok()?;
        let (Some(reason), Some(ways)) = (found(".question-why"), found(".question-ways")) else {
            return;
        };
        if let Ok(Some(body)) = reason.closest(".panel-body") {
            scroll_into_view(&body, &ways);
            scroll_into_view(&body, &reason);
        }
    });
}

/// Scrolls the goals into view when the last one is reached.
#[hook]
pub fn use_goals_in_view(reached: bool) {
    use_effect_with(reached, |reached| {
        let document = web_sys::window().filter(|_| *reached).and_then(|window| window.document());
        let goals =
            document.and_then(|document| document.query_selector("[data-part=goals]").ok()?);
        let Some(goals) = goals else { return };
        if let Ok(Some(body)) = goals.closest(".panel-body") {
            scroll_into_view(&body, &goals);
        }
    });
}

/// Scrolls by the minimum needed to show `part`. If it is taller than the panel, shows its top.
fn scroll_into_view(body: &Element, part: &Element) {
    let (view, rect) = (css_rect(body, body), css_rect(part, body));
    if rect.height == 0.0 {
        return;
    }
    let above_px = (view.top + EDGE_PX - rect.top).max(0.0);
    let below_px = (rect.bottom() - view.bottom() + EDGE_PX).min(rect.top - view.top - EDGE_PX);
    let by_px = if above_px > 0.0 { -above_px } else { below_px.max(0.0) };
    body.set_scroll_top(body.scroll_top() + by_px.round() as i32);
}

/// Margin between a part scrolled into view and the panel's edge, in CSS px.
const EDGE_PX: f64 = 12.0;

/// Scrolls the question into view when playback stops at it or the panel opens.
#[hook]
pub fn use_question_in_view(frame: &Frame, ask: Option<usize>) {
    let asks = &frame.scenario.program.asks;
    let paused_at = ask.filter(|index| {
        !frame.playing && asks.get(*index).is_some_and(|ask| ask.at_ms == frame.now_ms)
    });
    // The step above the question may open later, which moves the question.
    let of = (Rc::as_ptr(&frame.scenario) as usize, paused_at, frame.panel_open, frame.beat);
    use_effect_with(of, |(_, paused_at, is_open, _)| {
        // A closed sheet has no room for the card, and would scroll its own tabs away.
        let wanted = paused_at.filter(|_| *is_open || !is_narrow());
        let document = wanted.and_then(|_| web_sys::window()?.document());
        let card = document.and_then(|document| document.query_selector(".question").ok()?);
        if let Some(card) = card {
            // The bottom sheet is shorter than the card, so align the card's top there.
            card.scroll_into_view_with_bool(is_narrow());
            show_no_half_line(&card);
        }
    });
}

/// Scrolls a line that is clipped by the panel's top edge out of view, unless that would clip the
/// question.
fn show_no_half_line(card: &Element) {
    let Ok(Some(body)) = card.closest(".panel-body") else { return };
    let (edge, question) = (css_rect(&body, &body).top, css_rect(card, &body));
    let Ok(lines) = body.query_selector_all("p, h2, h3, .beat > button") else { return };
    let rects = (0..lines.length()).filter_map(|index| {
        let line: Element = lines.item(index)?.dyn_into().ok()?;
        Some(css_rect(&line, &body))
    });
    let cut = rects.filter(|rect| rect.height > 0.0 && rect.top < edge && rect.bottom() > edge);
    let hidden_px = cut.map(|rect| rect.bottom() - edge).fold(0.0, f64::max).ceil();
    if hidden_px > 0.0 && hidden_px <= question.top - edge {
        body.set_scroll_top(body.scroll_top() + hidden_px as i32);
    }
}
