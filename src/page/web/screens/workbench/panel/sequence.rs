//! The Log tab's second view: a sequence diagram of the selected queue or message.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram::LockView;
use lockstep_view::sequence::{Recording, Scope};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::throttle::use_throttled_frame;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::app::setup::context::Request;
use crate::i18n::Locale;
use crate::i18n::sentence::Speaker;
use crate::i18n::sequence::{Diagram, SequenceText};
use crate::web::context::use_setup;
use crate::web::screens::export::{file_stem, sequence};
use crate::web::widgets::copy::CopyButton;
use crate::web::widgets::download::save;
use crate::web::widgets::element_width::use_width;
use crate::web::widgets::select::{Choice, Select};

/// Events that one time slice replays.
const SLICE_EVENTS: u32 = 20_000;
/// Rows that are drawn in the page.
const MAX_STEPS: usize = 120;
/// Distance from the end within which the view follows new rows, in px.
const FOLLOW_PX: i32 = 40;

#[derive(PartialEq, Properties)]
pub(super) struct SwitchProps {
    pub locale: Locale,
    pub shows_requests: bool,
}

/// The switch between the log's lines and the diagram.
#[component]
pub(super) fn LogSwitch(props: &SwitchProps) -> Html {
    let (text, send) = (SequenceText(props.locale), use_setup().send);
    let button = |is_requests: bool, name: &'static str| {
        let onclick = send.reform(move |_: MouseEvent| Request::ShowRequests(is_requests));
        html! { <button aria-pressed={(props.shows_requests == is_requests).to_string()} {onclick}>{ name }</button> }
    };
    html! {
        <div class="scenario-bar log-switch">
            <div class="segment" role="group" aria-label={text.views()}>{ button(false, text.events()) }{ button(true, text.requests()) }</div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

/// Returns the selected queue or message and the queues on the diagram, and the one to show. Without a
/// selection, that is a queue of the selected consumer, one that is stalled when the view opens, or
/// else the first.
fn subjects(frame: &Frame, last: Option<Subject>) -> (Vec<Subject>, Option<Subject>) {
    let core = frame.core.read();
    let selected = frame.selection.filter(|subject| subject.is_in(core.session.world()));
    let selected = selected.and_then(|subject| match subject {
        Subject::Queue(queue) | Subject::Lock(queue) => Some(Subject::Queue(queue)),
        Subject::Message(_) => Some(subject),
        _ => None,
    });
    let queues = &frame.diagram.queues;
    let mut all: Vec<Subject> = queues.iter().map(|row| Subject::Queue(row.queue)).collect();
    let stalled = queues.iter().position(|row| row.stands.is_some());
    let is_owned = |lock: &LockView| matches!(lock, LockView::Held { owner, .. } if frame.selection == Some(Subject::Client(*owner)));
    let owned = queues.iter().position(|row| is_owned(&row.lock));
    let busy = || queues.iter().position(|row| row.max > 0);
    let usual = last
        .filter(|last| all.contains(last))
        .or(all.get(owned.or(stalled).or_else(busy).unwrap_or(0)).copied());
    all.extend(selected.filter(|subject| !all.contains(subject)));
    (all, selected.or(usual))
}

/// The diagram, with the choice of its subject and its exports.
#[component]
pub(super) fn Requests(props: &Props) -> Html {
    let frame = use_throttled_frame(&props.frame);
    let text = SequenceText(frame.locale);
    let (scroller, follows) = (use_node_ref(), use_mut_ref(|| true));
    let width = use_width(&scroller);
    let (recorded, last) = (use_mut_ref(|| None), use_mut_ref(|| None));
    let (redraw, pending) = (use_force_update(), use_mut_ref(|| None::<Timeout>));
    let (choices, subject) = subjects(&frame, *last.borrow());
    last.replace(subject);
    let group = frame.diagram.group.as_ref().map(|group| GroupId(group.index as u16));
    let scope = subject.and_then(|subject| match subject {
        Subject::Queue(queue) => Some(Scope::Queue(queue, group)),
        Subject::Message(msg) => Some(Scope::Message(msg, group)),
        _ => None,
    });
    let core = frame.core.read();
    let speaker = Speaker { world: core.session.world(), locale: frame.locale };
    let diagram = scope.and_then(|scope| {
        let key = (scope, Rc::as_ptr(&frame.scenario) as usize, core.generation);
        let mut recorded = recorded.borrow_mut();
        recorded.take_if(|(of, _)| *of != key);
        let (_, recording) =
            recorded.get_or_insert_with(|| (key, Recording::new(&core.session, scope)));
        let is_done = recording.advance(&core.session, SLICE_EVENTS);
        pending.replace((!is_done).then(|| Timeout::new(0, move || redraw.force_update())));
        is_done
            .then(|| Rc::new(Diagram::of(scope, &recording.rows(core.session.event()), &speaker)))
    });
    let count = diagram.as_ref().map_or(0, |diagram| diagram.steps.len());
    {
        let (scroller, follows) = (scroller.clone(), Rc::clone(&follows));
        use_effect_with((count, scope, width), move |_| {
            if let Some(element) = scroller.cast::<HtmlElement>().filter(|_| *follows.borrow()) {
                element.set_scroll_top(element.scroll_height());
            }
        });
    }
    let onscroll = move |event: Event| {
        let element: HtmlElement = event.target_unchecked_into();
        follows.replace(
            element.scroll_height() - element.scroll_top() - element.client_height() < FOLLOW_PX,
        );
    };
    let name = |subject: &Subject| match *subject {
        Subject::Queue(queue) => speaker.queue(queue),
        Subject::Message(msg) => speaker.msg(msg),
        _ => String::new(),
    };
    let options: Vec<Choice> = choices
        .iter()
        .map(|one| Choice { text: name(one).into(), chosen: Some(*one) == subject })
        .collect();
    let onchoose =
        props.on.reform(move |index: usize| Msg::Run(RunMsg::Select(choices.get(index).copied())));
    let shown = diagram.clone().filter(|_| count > 0);
    let onsave = shown.clone().map(|diagram| {
        let language = frame.locale.tag();
        Callback::from(move |_: MouseEvent| {
            save(
                &format!("{}.svg", file_stem(&diagram.title, "requests")),
                &sequence::document(&diagram, language),
            );
        })
    });
    let earlier = count.saturating_sub(MAX_STEPS);
    let markup = |markup: String| Html::from_html_unchecked(markup.into());
    html! {<>
        <div class="sequence-bar">
            <Select class="framed" label={text.subject()} choices={options} {onchoose} />
            <button class="button small" disabled={onsave.is_none()} onclick={onsave}>{ text.save_svg() }</button>
            <CopyButton text={shown.as_ref().map(|diagram| diagram.mermaid()).unwrap_or_default()} name="Mermaid" label={text.copy_mermaid()} done={text.copied()} hint={text.mermaid_hint()} />
        </div>
        <div class="sequence" ref={scroller} tabindex="0" role="group" aria-label={text.requests()} data-testid="sequence" {onscroll}>
            { match (&shown, &diagram, scope) {
                (Some(diagram), ..) => html! {<>
                    <div class="sequence-heads">{ markup(sequence::heads(diagram, width.into())) }</div>
                    <p class="small muted" hidden={earlier == 0}>{ text.earlier(earlier) }</p>
                    <div>{ markup(sequence::steps(diagram, earlier, width.into())) }</div>
                </>},
                (_, Some(_), _) => html! { <p class="small muted">{ text.empty() }</p> },
                (.., Some(_)) => html! { <p class="small muted">{ text.recording() }</p> },
                _ => html! { <p class="small muted">{ text.no_queue() }</p> },
            } }
        </div>
    </>}
}
