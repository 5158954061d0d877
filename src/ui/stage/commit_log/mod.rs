//! The commit log on the stage: the latest records, and the index of the delay levels.
//!
//! It opens by itself in a run that uses delay levels, and otherwise on request.

mod geometry;
mod records;

use std::rc::Rc;

use lockstep_view::commit_log::{
    active_broker, has_scheduled, project, sends_delayed, CommitLogView,
};
use web_sys::Element;
use yew::prelude::*;

use super::layout::{Density, Layout, Rect};
use super::route::Point;
use super::svg::num;
use crate::i18n::commit_log::CommitLogText;
use crate::state::frame::Frame;
use crate::ui::focused_queue::bring;
use crate::ui::icon::{sized, Icon};

/// The commit log of one frame.
pub struct CommitLog {
    /// The stage's layout, extended downwards to hold the log.
    pub layout: Rc<Layout>,
    /// The point that tokens pass when they are appended; None if the log is closed.
    pub append_point: Option<Point>,
    /// The space of the log or its toggle.
    pub rect: Rect,
    /// The lower edge of the elements above the open log.
    pub top: f64,
    pub is_open: bool,
    /// The log, or only its toggle.
    pub html: Html,
}

/// Lays out and renders the commit log. `host` is the stage's scrolling element.
#[hook]
pub fn use_commit_log(frame: &Frame, layout: &Rc<Layout>, host: &NodeRef) -> CommitLog {
    let run = frame.core.read();
    let journal = run.session.journal();
    let is_planned = use_memo((frame.generation, journal.len()), |_| sends_delayed(journal));
    // The user's choice holds for the scenario in which it was made.
    let choice = use_state(|| None::<(Rc<str>, bool)>);
    let chosen = choice.as_ref().filter(|(text, _)| Rc::ptr_eq(text, &frame.scenario.text));
    let chosen = chosen.map(|(_, is_open)| *is_open);
    let is_drawn = layout.density != Density::Strips;
    // The session is ahead of the stage, so the log is open when the first retry sets out.
    let is_open =
        is_drawn && chosen.unwrap_or_else(|| *is_planned || has_scheduled(run.session.world()));
    let heading = if is_open { geometry::heading(layout) } else { geometry::closed(layout) };
    let view = is_open.then(|| {
        let arrival = run.trail().travel().map_or(run.shown_world(), |travel| &travel.after);
        project(run.shown_world(), active_broker(arrival)?, geometry::capacity(&heading))
    });
    let view = view.flatten().map(Rc::new);
    let text = CommitLogText(frame.locale);
    let caption_h = geometry::caption_h(&heading, &[text.index(), text.index_note()].join(" "));
    let height = |view: &Rc<CommitLogView>| geometry::height(&heading, caption_h, &view.levels);
    let rect = Rect { h: view.as_ref().map_or(heading.h, height), ..heading };

    let (host, zoom) = (host.clone(), layout.zoom);
    use_effect_with(chosen, move |chosen| {
        if let (Some(true), Some(host)) = (chosen, host.cast::<Element>()) {
            bring(&host, (rect.y * zoom, rect.bottom() * zoom), 12.0);
        }
    });
    let setter = choice.setter();
    let toggle = use_callback((Rc::as_ptr(&frame.scenario), is_open), {
        let source = Rc::clone(&frame.scenario.text);
        move |event: MouseEvent, (_, is_open)| {
            // A click on the stage would clear the selection.
            event.stop_propagation();
            setter.set(Some((Rc::clone(&source), !*is_open)));
        }
    });
    CommitLog {
        layout: match is_drawn && rect.bottom() > layout.height {
            true => Rc::new(Layout { height: rect.bottom(), ..(**layout).clone() }),
            false => Rc::clone(layout),
        },
        append_point: view.as_ref().map(|v| geometry::append_point(&heading, v.records.len())),
        rect,
        top: geometry::heading(layout).y,
        is_open,
        html: html! { <Section key="commit-log" {view} {rect} {caption_h} {is_drawn} {text} {toggle} /> },
    }
}

/// Properties of [`Section`].
#[derive(Clone, PartialEq, Properties)]
struct Props {
    /// None if the log is closed.
    view: Option<Rc<CommitLogView>>,
    rect: Rect,
    caption_h: f64,
    is_drawn: bool,
    text: CommitLogText,
    toggle: Callback<MouseEvent>,
}

/// The toggle and, if open, the log. It is rendered only when its content changes.
#[component]
fn Section(Props { view, rect, caption_h, is_drawn, text, toggle }: &Props) -> Html {
    let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(num);
    let style = format!("left:{x}px;top:{y}px;width:{w}px;height:{h}px");
    // The stage would use Enter to open the Why tab.
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.stop_propagation();
        }
    };
    let class = classes!("cl-place", view.is_some().then_some("commit-log"));
    html! {
        <div {class} {style} hidden={!is_drawn}>
            <div key="heading" class="cl-heading">
                <button class="cl-toggle" aria-expanded={view.is_some().to_string()} onclick={toggle.clone()} {onkeydown}>
                    { sized(Icon::Chevron, 14) }{ text.title() }
                </button>
                <span class="cl-note">{ view.as_ref().map(|view| text.latest(&view.broker)).unwrap_or_default() }</span>
            </div>
            <div key="body">{ view.as_ref().map(|view| records::body(view, *caption_h, *text)) }</div>
        </div>
    }
}
