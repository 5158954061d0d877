//! The fields of one item in the track editor: a text slide's content or a lesson's ending, and the
//! speaker notes.

use yew::prelude::*;

use super::editor::Props;
use super::typing::{Binding, Field, Typing};
use crate::i18n::tracks::TrackText;
use crate::lesson::scenario::lang;
use crate::lesson::slides::Ending;
use crate::teaching::track::{NoteTarget, TextSlide, Track, is_address, set_text};
use crate::web::screens::presenter::controls_text::PresenterText;

pub(super) fn item_form(props: &Props, index: usize, typing: &Typing) -> Html {
    html! {<>
        { slide_fields(props, index, typing) }
        { ending_fields(props, index) }
        { note_fields(props, index, typing) }
    </>}
}

fn input(label: &str, field: Binding) -> Html {
    html! { <label class="small">{ label }<input value={field.value} oninput={field.oninput} onchange={field.onchange} onblur={field.onblur} /></label> }
}

fn checkbox(label: &str, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="track-option"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

fn slide_fields(props: &Props, index: usize, typing: &Typing) -> Option<Html> {
    let (locale, text) = (props.locale, TrackText(props.locale));
    let slide = typing.base.items[index].text_slide()?;
    let change = move |track: &mut Track, change: &dyn Fn(&mut TextSlide)| {
        track.items[index].text_slide_mut().into_iter().for_each(change);
    };
    let heading = slide.heading.get(lang(locale));
    let heading = typing.bind(Field::Heading(index), heading, move |track, input| {
        change(track, &|slide| set_text(&mut slide.heading, input, locale));
        Ok(())
    });
    // An empty field always follows the last line, even while that is being typed.
    let count = slide.lines.len().max(props.track.items[index].text_slide()?.lines.len()) + 1;
    let line = |nth: usize| {
        let value = slide.lines.get(nth).map_or("", |line| line.get(lang(locale)));
        let field = typing.bind(Field::Line(index, nth), value, move |track, input| {
            change(track, &|slide| slide.set_line(nth, input, locale));
            Ok(())
        });
        // Without a key, the focused field would become the new empty one.
        html! { <key={nth}>{ input(&text.line(nth + 1), field) }</> }
    };
    let toggle = props.edit(move |track, _: Event| {
        change(track, &|slide| slide.address = slide.address.is_none().then(String::new));
    });
    let address = slide.address.as_ref().map(|address| {
        let field = typing.bind(Field::Address(index), address, move |track, input| {
            let address = Some(input.trim()).filter(|address| is_address(address));
            let address = address.ok_or_else(|| text.invalid_address().to_owned())?;
            change(track, &|slide| slide.address = Some(address.to_owned()));
            Ok(())
        });
        input(text.address(), field)
    });
    Some(html! {<>
        { input(text.heading(), heading) }
        <>{ for (0..count).map(line) }</>
        { checkbox(text.show_address(), address.is_some(), toggle) }
        { address }
    </>})
}

fn ending_fields(props: &Props, index: usize) -> Option<Html> {
    let (item, text) = (&props.track.items[index], PresenterText(props.locale));
    let (available, chosen) = (item.content.parts()?.ending.flags(), item.ending.flags());
    let option = |(nth, label): (usize, &str)| {
        let toggle = props.edit(move |track, _: Event| {
            let mut flags = chosen;
            flags[nth] = !flags[nth];
            let [exercise, fix, takeaway] = flags;
            track.items[index].ending = Ending { exercise, fix, takeaway };
        });
        available[nth].then(|| checkbox(label, chosen[nth], toggle))
    };
    let labels = [text.exercise(), text.fix(), text.takeaway()];
    available.contains(&true).then(|| {
        html! {
            <fieldset class="track-ending">
                <legend class="small">{ TrackText(props.locale).ending() }</legend>
                { for labels.into_iter().enumerate().filter_map(option) }
            </fieldset>
        }
    })
}

/// Renders a field for each note of an item, and an empty one for each part without a note.
fn note_fields(props: &Props, index: usize, typing: &Typing) -> Html {
    let (locale, item) = (props.locale, &typing.base.items[index]);
    let field = |(target, nth): (NoteTarget, usize)| {
        let text = PresenterText(locale);
        let on = |slide: &str| TrackText(locale).note_on(slide);
        let label = match target {
            NoteTarget::Intro => on(text.intro()),
            NoteTarget::Step(number) => on(&text.step(number)),
            NoteTarget::Question => on(text.question()),
            NoteTarget::Goal => on(text.exercise()),
            NoteTarget::Fix => on(text.fix()),
            NoteTarget::Takeaway => on(text.takeaway()),
            NoteTarget::Slide => TrackText(locale).notes().to_owned(),
        };
        let value = item.notes_for(target).nth(nth).map_or("", |note| note.get(lang(locale)));
        let note = typing.bind(Field::Note(index, target, nth), value, move |track, input| {
            track.items[index].set_note((target, nth), input, locale);
            Ok(())
        });
        html! { <label class="small">{ label }<textarea rows="2" value={note.value} oninput={note.oninput} onblur={note.onblur} /></label> }
    };
    let fields = |target| (0..item.notes_for(target).count().max(1)).map(move |nth| (target, nth));
    item.content.note_targets(item.ending).into_iter().flat_map(fields).map(field).collect()
}
