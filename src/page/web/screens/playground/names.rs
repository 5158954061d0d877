//! Renaming in the playground: a field over each name in the diagram, and a dialog with all names.

use std::rc::Rc;

use lockstep_scenario::{NameKind, Renamable, SetupEdit};
use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::playground::context::Request;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Area as _, Item, Picture, Shape, Style};
use crate::diagram::motion::Drawing;
use crate::diagram::text::{DiagramText, type_name};
use crate::i18n::focus_view::FocusText;
use crate::i18n::setup::SetupText;
use crate::lesson::scenario::lang;
use crate::playground::Control;
use crate::web::context::{Playground, use_focus_view, use_playground};
use crate::web::diagram::control_layer;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::name_field::{NameField, NameText, OnRename, STYLE, name_list};

/// The most names of one kind that the diagram is searched for. The dialog has the others.
const MAX_SEARCHED: usize = 24;
/// The width that an open field needs.
const FIELD_EM: f64 = 12.0;

/// Whether the run on the screen can be renamed.
pub(super) fn can_rename(frame: &Frame) -> bool {
    let is_challenge = frame.scenario.presentation().allowed_controls().is_some();
    !is_challenge && !frame.presenting && frame.pair.is_none()
}

fn onrename(frame: &Rc<Frame>, playground: &Playground) -> OnRename {
    let (frame, send) = (Rc::clone(frame), playground.send.clone());
    Callback::from(move |(target, name): (Renamable, String)| {
        let edit = SetupEdit::Rename(target.clone(), name.clone());
        edit.apply(frame.text()).map_err(|error| SetupText(frame.locale).error(&error))?;
        send.emit(Request::Use(Control::Rename(target, name)));
        Ok(())
    })
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub drawing: Rc<Drawing>,
}

/// The fields over the names in the diagram.
#[component]
pub(crate) fn DiagramNames(Props { frame, drawing }: &Props) -> Html {
    let playground = use_playground().unwrap_or_default();
    let is_shown = !use_focus_view().is_workbench && can_rename(frame);

    // A manual send changes the source too, but should not wait for it to be parsed.
    let consumers = frame.core.read().session.world().clients.len();
    let key = (Rc::clone(&frame.scenario.text), consumers, frame.locale, is_shown);
    let names = use_memo(key, |_| match is_shown {
        true => Renamable::all(frame.text(), lang(frame.locale)),
        false => Vec::new(),
    });
    let picture = &drawing.picture;
    let places =
        use_memo((Rc::clone(drawing), Rc::clone(&names)), |_| places(frame, picture, &names));
    if !is_shown {
        return Html::default();
    }

    let onrename = onrename(frame, &playground);
    let field = |(index, rect): &(usize, Rect)| {
        let (target, name) = names[*index].clone();
        let class = if rect.x + FIELD_EM * picture.metrics.px > picture.metrics.width {
            "opens-left"
        } else {
            "opens-right"
        };
        let field = html! { <span {class}><NameField {target} {name} locale={frame.locale} onrename={&onrename} /></span> };
        (index.to_string(), *rect, field)
    };
    html! {
        <div class="diagram-names">
            <style>{ STYLE }</style>
            { control_layer(frame, picture.metrics, places.iter().map(field)) }
        </div>
    }
}

/// Returns the index and the target area of each name that the picture has as a title.
fn places(frame: &Frame, picture: &Picture, names: &[(Renamable, String)]) -> Vec<(usize, Rect)> {
    let tokens = picture.items.iter().filter(|item| matches!(item.shape, Shape::Token(_)));
    let mut taken: Vec<Rect> = picture.slots().into_iter().map(|(_, rect)| rect).collect();
    taken.extend(tokens.map(|item| item.rect));

    let mut searched = [0; NameKind::Series as usize + 1];
    let mut places = Vec::new();
    for (index, (target, name)) in names.iter().enumerate() {
        let Some(kind) = target.kind() else { continue };
        searched[kind as usize] += 1;
        if searched[kind as usize] > MAX_SEARCHED {
            continue;
        }

        let topic = frame.diagram.topic.as_ref().filter(|_| kind == NameKind::Topic);
        let heading = topic.map(|own| DiagramText(frame.locale).topic(name, type_name(own.kind)));
        let is_title = |item: &&Item| is_title(item, kind, name, heading.as_deref());
        let title = picture.items.iter().find(is_title);

        if let Some(area) = title.and_then(|title| target_area(picture, title.rect, &taken)) {
            taken.push(area);
            places.push((index, area));
        }
    }
    places
}

/// Whether an item is the title of something with this name. A topic has a longer `heading`.
fn is_title(item: &Item, kind: NameKind, name: &str, heading: Option<&str>) -> bool {
    let Shape::Text(style, _, words) = &item.shape else { return false };

    let is_bold = matches!(style, Style::Title | Style::Strong);
    let has_place = match (kind, item.subject) {
        (NameKind::Topic, _) => true,
        (NameKind::Producer, Some(Subject::Producer(_)))
        | (NameKind::Consumer, Some(Subject::Client(_)))
        | (NameKind::Group | NameKind::Series, _) => is_bold,
        _ => false,
    };
    let is_shortened = |(start, end): (&str, &str)| {
        !start.is_empty() && name.starts_with(start) && name.ends_with(end)
    };

    let text = &*words.text;
    has_place
        && (text == name || Some(text) == heading || text.split_once('…').is_some_and(is_shortened))
}

/// Returns an area around a title that is large enough to press, and covers nothing that is `taken`.
fn target_area(picture: &Picture, title: Rect, taken: &[Rect]) -> Option<Rect> {
    let metrics = picture.metrics;
    let least = if metrics.is_vertical { metrics.control() } else { 24.0 };
    let text = title.grown(2.0);
    let (w, h) = ((text.w + 4.0).max(least), text.h.max(least));

    let centred = title.centred(w, h);
    let xs = [centred.x, text.x, text.right() - w];
    let ys = [centred.y, text.bottom() - h, text.y];
    let mut areas = xs.into_iter().flat_map(|x| ys.map(|y| Rect { x, y, w, h }));
    areas.find(|area| taken.iter().all(|other| area.overlap(other) <= 0.0))
}

#[derive(PartialEq, Properties)]
pub(super) struct DialogProps {
    pub frame: Rc<Frame>,
    pub is_open: UseStateHandle<bool>,
}

/// The dialog with all names, also those that the diagram does not show as titles.
#[component]
pub(super) fn NamesDialog(DialogProps { frame, is_open }: &DialogProps) -> Html {
    let playground = use_playground().unwrap_or_default();
    let (title, close) = (NameText(frame.locale).names(), FocusText(frame.locale).close());
    let dialog = use_dialog(**is_open);

    let source = is_open.then(|| Rc::clone(frame.text()));
    let names = use_memo((source, frame.locale), |(source, locale)| {
        source.as_ref().map(|source| Renamable::all(source, lang(*locale)))
    });
    let hide = {
        let is_open = is_open.setter();
        Callback::from(move |()| is_open.set(false))
    };

    // The page's shortcuts do not apply in the dialog.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {
        <dialog class="legend-dialog names-dialog" ref={dialog} aria-label={title} oncancel={on_cancel(hide.clone())} {onkeydown}>
            if let Some(names) = &*names {
                <div class="playground-questions-title">
                    <h2>{ title }</h2>
                    <button class="icon-button" aria-label={close} title={close} onclick={hide.reform(|_| ())}>{ icon(Icon::Cross) }</button>
                </div>
                { name_list(names, frame.locale, &onrename(frame, &playground)) }
            }
        </dialog>
    }
}
