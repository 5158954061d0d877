//! The heading of the timeline: stepping, zoom and the Tools menu.

use std::rc::Rc;

use lockstep_sim::base::ids::TopicId;
use lockstep_sim::runtime::names::TopicUse;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{PanelMsg, PlaybackMsg, RunMsg, SettingMsg};
use crate::base::clock::SPEEDS;
use crate::i18n::Locale;
use crate::i18n::compare::CompareText;
use crate::i18n::number;
use crate::i18n::sentence::Speaker;
use crate::player::{StepSize, StopAt};
use crate::run::guide::GUIDED;
use crate::web::context::use_focus_view;
use crate::web::diagram;
use crate::web::platform::paint::Timed;
use crate::web::screens::page_header::Menu;
use crate::web::screens::workbench::WorkbenchText;
use crate::web::screens::workbench::timeline::text::{TimelineText, TransportText};
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::keys_text::KeysText;
use crate::web::widgets::select::{Choice, Select};
use crate::web::widgets::shell_text::Shell;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub zoom: Html,
    /// The choice of the rows, for the menu.
    pub rows: Html,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn Heading(Props { frame, zoom, rows, on }: &Props) -> Html {
    let locale = frame.locale;
    let text = TransportText(locale);
    let step = frame.step_size;
    let (back, forward) = match step {
        StepSize::Event => (text.back_event(), text.forward_event()),
        StepSize::Decision => (text.back_decision(), text.forward_decision()),
        StepSize::LessonStep => (text.back_step(), text.forward_step()),
    };

    let event = event_sentence(frame);
    let is_lesson = !use_focus_view().is_playground;
    let speed = if frame.core.read().is_guided { GUIDED } else { frame.speed };
    let is_marked = frame.bookmarks.contains(&frame.now_ms);
    let is_open = frame.panel_open;

    html! {
        <div class="tl-heading">
            <h2>{ TimelineText(locale).label() }</h2>
            <button class="button transport-back" aria-label={back} title={back} onclick={on.reform(move |_| Msg::Playback(PlaybackMsg::StepBack(step)))}>{ icon(Icon::Back) }<span>{ back }</span></button>
            <button class="button transport-forward" aria-label={forward} title={forward} onclick={on.reform(move |_| Msg::Playback(PlaybackMsg::StepForward(step)))}>{ icon(Icon::Forward) }<span>{ forward }</span></button>
            <span class="clock-event">{ text.event(&number(frame.event.into())) }</span>
            <span class="tl-event" title={event.clone()}>{ event }</span>
            <span class="tl-clock" data-timed={Timed::Clock.value()}></span>
            { zoom.clone() }
            <Tools {locale} {step} stop={frame.stop} speed={is_lesson.then_some(speed)} {is_marked} has_bookmarks={!frame.bookmarks.is_empty()} shown={Shown::of(frame)} rows={rows.clone()} {on} />
            <button class="button panel-button" aria-expanded={is_open.to_string()} aria-label={Shell(locale).open_panel()} onclick={on.reform(move |_| Msg::Panel(PanelMsg::SetPanel(!is_open)))}>
                { icon(Icon::Menu) }{ WorkbenchText(locale).panel() }
            </button>
        </div>
    }
}

/// Describes the event at which a single run is paused. A request on its way records no fact.
fn event_sentence(frame: &Frame) -> Option<String> {
    if frame.playing || frame.pair.is_some() || frame.asked.is_some() {
        return None;
    }

    let run = frame.core.read();
    let record = run
        .session
        .facts()
        .last()
        .filter(|last| last.event == frame.event && last.at_ms == frame.now_ms)?;
    let sentence =
        Speaker { world: run.session.world(), locale: frame.locale }.record(record, None);
    Some(frame.scenario.with_labels(&sentence, frame.locale))
}

/// The consumer group and the topic of the timeline and the panel. A lesson's diagram has no tabs for them.
#[derive(PartialEq)]
struct Shown {
    group: usize,
    groups: Vec<(usize, Rc<str>)>,
    topic: Option<TopicId>,
    topics: Vec<(TopicId, String)>,
}

impl Shown {
    fn of(frame: &Frame) -> Self {
        let run = frame.core.read();
        let topics = (0..).map(TopicId).zip(run.session.world().shared.names.topics.iter());
        let topics = topics.filter(|(_, topic)| topic.usage == TopicUse::User);

        Self {
            group: frame.diagram.group.as_ref().map_or(0, |group| group.index),
            groups: frame.diagram.groups.iter().cloned().enumerate().collect(),
            topic: diagram::topic(frame),
            topics: topics.map(|(id, topic)| (id, topic.name.clone())).collect(),
        }
    }
}

/// The parts of a frame that the menu depends on, so that playback does not render it.
#[derive(PartialEq, Properties)]
struct ToolsProps {
    locale: Locale,
    step: StepSize,
    stop: StopAt,
    /// `None` with the playground's controls, which have their own speed.
    speed: Option<f64>,
    is_marked: bool,
    has_bookmarks: bool,
    shown: Shown,
    rows: Html,
    on: Callback<Msg>,
}

#[component]
fn Tools(props: &ToolsProps) -> Html {
    let ToolsProps { locale, step, stop, speed, is_marked, has_bookmarks, shown, rows, on } = props;
    let text = TransportText(*locale);
    let own = WorkbenchText(*locale);

    let steps = [
        (StepSize::Event, text.by_event()),
        (StepSize::Decision, text.by_decision()),
        (StepSize::LessonStep, text.by_step()),
    ];
    let stops = [
        (StopAt::FirstViolation, text.stop_violation()),
        (StopAt::LessonStep, text.stop_step()),
        (StopAt::Bookmark, text.stop_bookmark()),
        (StopAt::Selected, text.stop_selected()),
        (StopAt::Never, text.stop_never()),
    ];
    let mut speeds = vec![(GUIDED, text.guided().to_owned())];
    speeds.extend(SPEEDS.map(|speed| (speed, text.times(&speed.to_string()))));

    let item = |name: &'static str, key: &'static str, msg: Msg| {
        html! { <button class="menu-item" onclick={on.reform(move |_| msg.clone())}>{ name }<small aria-hidden="true">{ key }</small></button> }
    };

    html! {
        <Menu id="tools-menu" name={own.tools()} class="tools-button" face={html! { <>{ own.tools() }{ icon(Icon::Chevron) }</> }}>
            <>if let Some(speed) = *speed { { choice(text.speed(), &speeds, speed, &on.reform(|value| Msg::Playback(PlaybackMsg::SetSpeed(value)))) } }</>
            { choice(text.step_by(), &steps, *step, &on.reform(|value| Msg::Playback(PlaybackMsg::SetStep(value)))) }
            { choice(text.stop_at(), &stops, *stop, &on.reform(|value| Msg::Playback(PlaybackMsg::SetStop(value)))) }
            { row(TimelineText(*locale).rows(), rows.clone()) }
            <>if shown.groups.len() > 1 { { choice(own.group(), &shown.groups, shown.group, &on.reform(|value| Msg::Run(RunMsg::ChooseGroup(value)))) } }</>
            <>if let Some(topic) = shown.topic.filter(|_| shown.topics.len() > 1) { { choice(own.topic(), &shown.topics, topic, &on.reform(|value| Msg::Run(RunMsg::ChooseTopic(value)))) } }</>
            <hr />
            { item(text.next_due(), "N", Msg::Playback(PlaybackMsg::NextDue)) }
            { item(if *is_marked { own.remove_bookmark() } else { own.add_bookmark() }, "M", Msg::Playback(PlaybackMsg::Bookmark)) }
            <div hidden={!has_bookmarks}>
                { item(own.previous_bookmark(), ",", Msg::Playback(PlaybackMsg::SeekBookmark(false))) }
                { item(own.next_bookmark(), ".", Msg::Playback(PlaybackMsg::SeekBookmark(true))) }
            </div>
            <hr />
            { item(KeysText(*locale).legend(), "L", Msg::Setting(SettingMsg::ToggleLegend)) }
            { item(CompareText(*locale).open_menu(), "C", Msg::Panel(PanelMsg::ToggleCompare)) }
        </Menu>
    }
}

fn choice<T>(
    label: &'static str,
    all: &[(T, impl ToString)],
    chosen: T,
    onchoose: &Callback<T>,
) -> Html
where
    T: Copy + PartialEq + 'static,
{
    let choices: Vec<_> = all
        .iter()
        .map(|(value, name)| Choice { text: name.to_string().into(), chosen: *value == chosen })
        .collect();
    let values: Vec<T> = all.iter().map(|(value, _)| *value).collect();
    let onchoose =
        onchoose.reform(move |index: usize| values.get(index).copied().unwrap_or(chosen));
    row(label, html! { <Select class="" {label} {choices} {onchoose} /> })
}

fn row(label: &'static str, control: Html) -> Html {
    html! { <div class="menu-item"><span aria-hidden="true">{ label }</span>{ control }</div> }
}
