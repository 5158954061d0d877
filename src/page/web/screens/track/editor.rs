//! The editor of a teacher's track. Every change is saved at once, including each keystroke.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::file_button::FileButton;
use super::item_form::item_form;
use super::participants::HostedFile;
use super::typing::{Field, Typing, use_typing};
use crate::i18n::Locale;
use crate::i18n::diagnostics::sentence;
use crate::i18n::tracks::TrackText;
use crate::lesson::catalogue;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::file_text::FileText;
use crate::lesson::format::whole_number;
use crate::lesson::scenario::lang;
use crate::playground::Challenge;
use crate::teaching::track::{Content, Item, MAX_MINUTES, TextSlide, Track, set_text};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::storage::DeleteButton;

/// The removed items with their indices, oldest first.
pub(crate) type Removed = Vec<(usize, Item)>;
/// The index of the item whose form is open.
type Open = UseStateHandle<Option<usize>>;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub track: Rc<Track>,
    /// The source of the open scenario.
    pub source: Rc<str>,
    pub locale: Locale,
    pub removed: Removed,
    pub onremoved: Callback<Removed>,
    pub onchange: Callback<Track>,
    pub onerror: Callback<String>,
    pub ondone: Callback<()>,
    pub ondelete: Callback<()>,
}

impl Props {
    /// Returns an event handler that changes a copy of the track, or reports why it cannot.
    fn try_edit<E: 'static>(
        &self,
        change: impl Fn(&mut Track, E) -> Result<(), String> + 'static,
    ) -> Callback<E> {
        let Self { track, onchange, onerror, .. } = self.clone();
        Callback::from(move |event| {
            let mut track = (*track).clone();
            match change(&mut track, event) {
                Ok(()) => onchange.emit(track),
                Err(error) => onerror.emit(error),
            }
        })
    }

    pub(super) fn edit<E: 'static>(&self, change: impl Fn(&mut Track, E) + 'static) -> Callback<E> {
        self.try_edit(move |track, event| {
            change(track, event);
            Ok(())
        })
    }
}

fn own_lesson(source: &str, locale: Locale) -> Result<Item, String> {
    Content::own(source).map(Item::new).map_err(|diagnostics| {
        let located = |d: &lockstep_scenario::Diagnostic| {
            FileText(locale).at_line(d.span.line as usize, &sentence(locale, d))
        };
        diagnostics.first().map(located).unwrap_or_default()
    })
}

#[component]
pub(crate) fn Editor(props: &Props) -> Html {
    let (locale, track) = (props.locale, &props.track);
    let text = TrackText(locale);
    let (select, open) = (use_node_ref(), use_state(|| None));
    let challenges = use_memo((), |()| Challenge::all().collect::<Vec<_>>());
    let typing = use_typing(track, &props.onchange, &props.onerror);
    let name = typing.bind(Field::Name, track.title.get(lang(locale)), move |track, input| {
        set_text(&mut track.title, input, locale);
        Ok(())
    });
    let add_lesson = {
        let select = select.clone();
        props.edit(move |track, _: MouseEvent| {
            let Some(value) = select.cast::<HtmlSelectElement>().map(|select| select.value())
            else {
                return;
            };
            let challenge = value.parse().ok().and_then(Challenge::built_in);
            let challenge = challenge.map(|challenge| Content::Challenge(challenge.into()));
            let chosen = challenge.or_else(|| LessonPosition::of(&value).map(Content::Lesson));
            track.items.extend(chosen.map(Item::new));
        })
    };
    let add_break = props.edit(|track, _: MouseEvent| {
        track.items.push(Item { minutes: Some(10), ..Item::new(Content::Break) });
    });
    let add_slide = {
        let open = open.setter();
        props.edit(move |track, _: MouseEvent| {
            open.set(Some(track.items.len()));
            focus::when_drawn(".track-row:last-child .track-notes input");
            track.items.push(Item::new(Content::Slide(TextSlide::default())));
        })
    };
    let add_open = {
        let source = Rc::clone(&props.source);
        props.try_edit(move |track, _: MouseEvent| {
            own_lesson(&source, locale).map(|item| track.add_own(item))
        })
    };
    let add_item = props.edit(Track::add_own);
    let add_file =
        move |source: String| own_lesson(&source, locale).map(|item| add_item.emit(item));
    let done = props.ondone.reform(|_: MouseEvent| focus::when_drawn(".track-entry[aria-current]"));
    html! {
        <section class="track-details track-editor">
            <label class="small">{ text.name() }<input class="track-name" value={name.value} oninput={name.oninput} onblur={name.onblur} /></label>
            <ol class="track-items">{ for (0..track.items.len()).map(|index| row(props, index, &open, &typing)) }</ol>
            <div role="status">{ undo_button(props, &open) }</div>
            <div class="teaching-actions">
                <select ref={select} aria-label={text.lesson_to_add()}>
                    { for catalogue::listed().enumerate().map(|(index, position)| html! {
                        <option value={position.lesson.id} selected={index == 0}>{ Content::Lesson(position).title(locale) }</option>
                    }) }
                    { for challenges.iter().zip(1..).map(|(challenge, number): (&Challenge, usize)| html! {
                        <option value={number.to_string()}>{ challenge.heading(locale) }</option>
                    }) }
                </select>
                <button class="button" onclick={add_lesson}>{ icon(Icon::Plus) }{ text.add_lesson() }</button>
            </div>
            <div class="teaching-actions">
                <button class="button" onclick={add_slide}>{ text.add_slide() }</button>
                <button class="button" onclick={add_break}>{ text.add_break() }</button>
                <button class="button" onclick={add_open}>{ text.add_open() }</button>
                <FileButton label={text.add_file()} {locale} ontext={add_file} onerror={props.onerror.clone()} />
            </div>
            <HostedFile track={track.clone()} {locale} />
            <div class="teaching-actions track-finish">
                <button class="button primary" onclick={done}>{ text.done() }</button>
                <DeleteButton label={text.delete()} {locale} ondelete={props.ondelete.clone()} />
            </div>
        </section>
    }
}

fn undo_button(props: &Props, open: &Open) -> Option<Html> {
    let ((index, item), earlier) = props.removed.split_last()?;
    let label = TrackText(props.locale).undo_remove(&item.content.title(props.locale));

    let (index, item, earlier) = (*index, item.clone(), earlier.to_vec());
    let (open, onremoved) = (open.clone(), props.onremoved.clone());
    let onclick = props.edit(move |track, _: MouseEvent| {
        track.items.insert(index.min(track.items.len()), item.clone());
        open.set(open.map(|open| open + usize::from(open >= index)));
        onremoved.emit(earlier.clone());
    });
    Some(html! { <button class="button track-undo" {onclick}>{ label }</button> })
}

fn row(props: &Props, index: usize, open: &Open, typing: &Typing) -> Html {
    let (locale, item) = (props.locale, &props.track.items[index]);
    let (text, title) = (TrackText(locale), props.track.item_title(index, locale));
    let move_button = |to: Option<usize>, class: &'static str, label: String| {
        let onclick = to.map(|to| {
            let open = open.clone();
            props.edit(move |track, event: MouseEvent| {
                track.items.swap(index, to);
                open.set(open.map(|open| {
                    if open == index || open == to { index + to - open } else { open }
                }));
                follow_item(&event, to, class);
            })
        });
        html! { <button class={classes!("icon-button", class)} aria-label={label.clone()} title={label} aria-disabled={to.is_none().to_string()} {onclick}>{ icon(Icon::Chevron) }</button> }
    };
    let below = Some(index + 1).filter(|to| *to < props.track.items.len());
    let remove = {
        let (open, Props { removed, onremoved, .. }) = (open.clone(), props.clone());
        props.edit(move |track, event: MouseEvent| {
            // The second click of a double click meets the next item.
            if event.detail() < 2 {
                onremoved.emit([&removed[..], &[(index, track.items.remove(index))]].concat());
                open.set(
                    open.filter(|open| *open != index).map(|open| open - usize::from(open > index)),
                );
            }
        })
    };
    let planned = item.planned_minutes().to_string();
    let minutes = typing.bind(Field::Minutes(index), &planned, move |track, input| {
        let minutes = whole_number(input.trim()).filter(|m| (1..=MAX_MINUTES).contains(m));
        track.items[index].minutes =
            Some(minutes.ok_or_else(|| FileText(locale).minutes(MAX_MINUTES))?);
        Ok(())
    });
    let is_open = **open == Some(index);
    let form =
        if item.text_slide().is_some() { text.edit_slide() } else { text.slides_and_notes() };
    let toggle = {
        let open = open.setter();
        move |_: MouseEvent| open.set((!is_open).then_some(index))
    };
    html! {
        <li class="track-row">
            <span class="track-row-title">{ title.clone() }</span>
            <label class="small muted">
                <input inputmode="numeric" aria-label={text.minutes_for(&title)} value={minutes.value} oninput={minutes.oninput} onchange={minutes.onchange} onblur={minutes.onblur} />
                { text.minutes_unit() }
            </label>
            if item.content == Content::Break {
                <span class="icon-button"></span>
            } else {
                <button class="icon-button" aria-label={format!("{form}: {title}")} title={form} aria-expanded={is_open.to_string()} onclick={toggle}>{ icon(Icon::Pencil) }</button>
            }
            { move_button(index.checked_sub(1), "track-up", text.move_up(&title)) }
            { move_button(below, "track-down", text.move_down(&title)) }
            <button class="icon-button" aria-label={text.remove(&title)} title={text.remove(&title)} onclick={remove}>{ icon(Icon::Cross) }</button>
            if is_open && item.content != Content::Break { <div class="track-notes">{ item_form(props, index, typing) }</div> }
        </li>
    }
}

/// Moves the focus to the same button in the row that the item moves to, so that pressing it again
/// moves the same item.
fn follow_item(event: &MouseEvent, to: usize, class: &str) -> Option<bool> {
    let list = event.target()?.unchecked_ref::<web_sys::Element>().closest("ol").ok()??;
    let button = list.children().item(to as u32)?.query_selector(&format!(".{class}")).ok()??;
    Some(focus::focus(&button))
}
