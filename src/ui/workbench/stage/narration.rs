//! The narration bar: the text of the current beat (lesson step) and navigation between beats. It
//! is the page's ARIA live region.

use std::rc::Rc;

use lockstep_scenario::Beat;
use lockstep_sim::base::ids::MessageQueue;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_view::compare::Side;
use lockstep_view::log::is_routine;
use web_sys::Element;
use yew::prelude::*;

use crate::i18n::panel::PanelText;
use crate::i18n::sentence::Speaker;
use crate::i18n::shell::Shell;
use crate::state::deferred::Deferred;
use crate::state::frame::Frame;
use crate::state::lesson::scenario::lang;
use crate::state::msg::{Msg, Tab};
use crate::ui::focus;
use crate::ui::icon::{broken_mark, icon, Icon};
use crate::ui::lesson_form::LessonButton;
use crate::ui::workbench::comparison::sign;
use crate::ui::workbench::panel::prose;

/// Properties of [`Narration`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct Props {
    /// The frame to render.
    pub frame: Rc<Frame>,
    /// Callback for messages to the app.
    pub on: Callback<Msg>,
}

/// The narration above the timeline.
#[component]
pub fn Narration(props: &Props) -> Html {
    let Props { frame, on } = props;
    let text = Shell(frame.locale);
    let beats = &frame.scenario.program.beats;
    let current = frame.beat;
    // The buttons start from the session's position, which the caption follows.
    let reached = frame.scenario.beat_at(frame.now_ms);
    let back = use_callback((on.clone(), reached), |_: MouseEvent, (on, current)| {
        on.emit(Msg::SeekBeat(current.map_or(0, |beat| beat.saturating_sub(1))));
    });
    let next = use_callback((on.clone(), reached), |_: MouseEvent, (on, current)| {
        on.emit(Msg::SeekBeat(current.map_or(0, |beat| beat + 1)));
    });
    let jump = use_callback(on.clone(), |event: MouseEvent, on| {
        let target = event.target_dyn_into::<web_sys::Element>();
        let beat = target.and_then(|t| t.get_attribute("data-beat")?.parse().ok());
        if let Some(beat) = beat {
            on.emit(Msg::SeekBeat(beat));
        }
    });
    // Announce a question that is hidden because its tab or the panel is closed.
    let closed = || frame.tab != Tab::Lesson || (!frame.panel_open && frame.has_drawer());
    let is_drawn = frame.core.read().stage_ms().is_none();
    let question = frame.asked.filter(|_| is_drawn && closed());
    let waits = question.and_then(|index| frame.scenario.program.asks.get(index));
    let answer = use_callback(on.clone(), |_: MouseEvent, on| on.emit(Msg::OpenTab(Tab::Lesson)));
    let words = current.and_then(|beat| beats.get(beat)).map(|beat| beat_text(beat, frame));
    let at_end = reached.is_some_and(|beat| beat + 1 >= beats.len()) || beats.is_empty();
    // Make it explicit that continuing skips the open question.
    let onward =
        if frame.asked.is_some() && !at_end { text.skip_question() } else { text.next_beat() };
    // Reserve the width of the "skip" label, so that the button does not resize.
    let asks = !frame.scenario.program.asks.is_empty();
    let skips = asks.then(|| spacer(0, "", text.skip_question()));
    let (back_button, next_button) = (use_node_ref(), use_node_ref());
    use_focus_at_end(at_end, &back_button, &next_button);
    let broken = frame
        .violation_now()
        .filter(|_| is_drawn)
        .map(|violation| broken_text(&frame.core.read().session, violation, text));
    let step = last_sentence(frame);
    // Prefer the lesson's question to its summary, which could reveal the answer.
    let about = || {
        let program = &frame.scenario.program;
        let (question, about) = (&program.framing.question, &program.about);
        let language = lang(frame.locale);
        match question.get(language) {
            "" => about.get(language).to_owned(),
            question => question.to_owned(),
        }
    };
    let waiting = waits.map(|ask| text.question_waits(ask.question.get(lang(frame.locale))));
    let waiting_room = waiting.clone();
    let words = broken
        .clone()
        .or(waiting)
        .or(words)
        .or_else(|| drawn_sentence(frame))
        .unwrap_or_else(about);
    // Steps are announced while paused and beats during playback; the comparison view announces its
    // own steps. A switch of consumer group is announced, so that its numbers are not mistaken for
    // the previous group's.
    let shows_beat = broken.is_none() && waits.is_none();
    let group = frame.stage.group.as_ref().filter(|_| frame.turned && shows_beat);
    let turned = group.map(|group| text.group_turns(&group.name));
    let room = room(frame, waiting_room.as_deref(), text);
    let announcement = step.filter(|_| !frame.playing && broken.is_none() && frame.side.is_none());
    html! {
        <div class={classes!("narration", broken.is_some().then_some("is-broken"), waits.is_some().then_some("is-waiting"))}>
            // A comparison narrates the first run's beats.
            <key="run">{ frame.pair.is_some().then(|| sign(Side::First)) }</>
            <span class="narration-mark" key="mark">{ if broken.is_some() { broken_mark(22) } else { Html::default() } }</span>
            <ol class="narration-beats" key="beats" onclick={jump} aria-label={text.beats()}>
                { for beats.iter().enumerate().map(|(i, _)| {
                    let state = match current {
                        Some(beat) if i == beat => "is-current",
                        Some(beat) if i < beat => "is-seen",
                        _ => "",
                    };
                    let label = text.beat_of(i + 1, beats.len());
                    html! { <li key={i}><button class={classes!("narration-beat", state)} data-beat={i.to_string()} tabindex="-1" aria-label={label}></button></li> }
                }) }
            </ol>
            <div class="narration-words" key="words">
                { room }
                <p class="narration-text" key="text" aria-live="polite" aria-atomic="true">
                    { turned.map(|turned| html! { <b key="turned" class="narration-turned">{ turned }{ " " }</b> }) }
                    { prose(&words) }
                </p>
            </div>
            <p class="visually-hidden" key="step" role="status">{ announcement }</p>
            <key="add">if frame.scenario.lesson_id().is_none() && frame.pair.is_none() { <LessonButton locale={frame.locale} edits={!frame.scenario.program.beats.is_empty()} /> }</>
            <button class="button primary" key="answer" onclick={answer} hidden={waits.is_none()} data-testid="to-question">{ text.answer_it() }</button>
            <button class="icon-button" key="back" ref={back_button} onclick={back} aria-label={text.previous_beat()} title={text.previous_beat()}
                hidden={beats.is_empty()} disabled={current.is_none_or(|beat| beat == 0)}>{ icon(Icon::Left) }</button>
            <button class="button" key="next" ref={next_button} onclick={next} hidden={beats.is_empty()} disabled={at_end}><span class="onward"><span>{ onward }</span>{ skips }</span>{ icon(Icon::Right) }</button>
        </div>
    }
}

/// Returns a beat's text, marked as outdated if the run has diverged from the lesson.
fn beat_text(beat: &Beat, frame: &Frame) -> String {
    let words = beat.text.get(lang(frame.locale));
    match frame.told_before(beat.at_ms) {
        true => PanelText(frame.locale).was(words),
        false => words.to_owned(),
    }
}

/// Reserves space for the longest beat, so that the stage does not resize between beats. All beats
/// are stacked invisibly, hidden from screen readers and text search. A pending question is
/// measured alone, because beside its extra button the beats would take height from the lanes.
fn room(frame: &Frame, waiting: Option<&str>, text: Shell) -> Html {
    // Use the longest name, so that the reserved space does not depend on the shown group.
    let groups = frame.stage.groups.iter().filter(|_| frame.stage.groups.len() > 1);
    let longest = groups.max_by_key(|name| name.len());
    let turned = longest.map_or_else(String::new, |name| text.group_turns(name) + " ");
    let turned = turned.as_str();
    let beats = frame.scenario.program.beats.iter().filter(|_| waiting.is_none());
    let words = beats.map(|beat| (turned, beat_text(beat, frame)));
    let words = words.chain(waiting.map(|words| ("", words.to_owned())));
    words.enumerate().map(|(index, (turned, words))| spacer(index, turned, &words)).collect()
}

/// Renders one invisible spacer. The bold prefix and code are separate because they are wider.
fn spacer(index: usize, bold: &str, words: &str) -> Html {
    let pieces = words.split('`').enumerate().map(|(position, piece)| {
        if position % 2 == 1 {
            html! { <code data-words={piece.to_owned()} /> }
        } else {
            html! { <span data-words={piece.to_owned()} /> }
        }
    });

    html! {
        <i key={index} class="narration-room" aria-hidden="true"><b data-words={bold.to_owned()}></b>{ for pieces }</i>
    }
}

/// Moves the focus when Next becomes disabled at the last beat: to Previous, or to the stage if
/// that is hidden.
#[hook]
fn use_focus_at_end(at_end: bool, back: &NodeRef, next: &NodeRef) {
    let (back, next) = (back.clone(), next.clone());
    use_effect_with(at_end, move |at_end| {
        let document = web_sys::window().and_then(|window| window.document());
        let active = document.and_then(|document| document.active_element());
        let has = |node: &NodeRef| active.is_some() && node.cast::<Element>() == active;
        if *at_end && has(&next) && !back.cast::<Element>().is_some_and(|back| focus::focus(&back))
        {
            focus::first_seen(&["#stage"]);
        }
    });
}

/// Describes the latest notable fact in one sentence.
pub fn last_sentence(frame: &Frame) -> Option<String> {
    sentence_at(frame, u32::MAX)
}

/// Describes the latest notable fact that the stage has drawn.
pub(crate) fn drawn_sentence(frame: &Frame) -> Option<String> {
    let event = frame.core.read().shown_world().event();
    sentence_at(frame, event)
}

type Describe = fn(&Frame, u32) -> Option<String>;

/// The sentences for all facts are in the chunk. A lesson has its own, and does not wait for them.
static DESCRIBE: Deferred<Describe> = Deferred::new();

/// Makes the sentences available in a split page. Only the chunk may call this.
pub(crate) fn install_sentences() {
    DESCRIBE.install(describe);
}

fn sentence_at(frame: &Frame, event: u32) -> Option<String> {
    if cfg!(feature = "split") {
        DESCRIBE.get()?(frame, event)
    } else {
        describe(frame, event)
    }
}

fn describe(frame: &Frame, event: u32) -> Option<String> {
    let core = frame.core.read();
    let speaker = Speaker { world: core.session.world(), locale: frame.locale };
    let facts = core.session.facts();
    let facts = &facts[..facts.partition_point(|record| record.event <= event)];
    let worth = |fact: &&FactRecord| {
        !is_routine(&fact.fact)
            && !matches!(fact.fact, Fact::CommandApplied { .. })
            && !participants(&fact.fact)
                .queue
                .is_some_and(|queue| is_idle_retry(&core.session, queue))
    };
    facts.iter().rfind(worth).map(|record| speaker.record(record, None))
}

/// Whether a queue belongs to a retry topic and has never been written to. Every consumer group is
/// assigned its retry queues like any others, which is noise until a message fails.
fn is_idle_retry(session: &Session, queue: MessageQueue) -> bool {
    let world = session.world();
    let topic = world.shared.names.topics.get(queue.topic.index());
    let retry = topic
        .is_some_and(|topic| matches!(topic.usage, TopicUse::Retry(_) | TopicUse::PopRetry(..)));
    let broker = world.brokers.get(queue.broker.index());
    retry && broker.is_some_and(|broker| broker.store.range(queue).1 == 0)
}

/// Describes a violation in one sentence.
fn broken_text(session: &Session, violation: Violation, text: Shell) -> String {
    let shared = &session.world().shared;
    match violation.broken {
        ViolationKind::Order { earlier, later, .. } => text
            .handled_before(&shared.label(later).to_string(), &shared.label(earlier).to_string()),
        ViolationKind::TwoOwners { queue, first, second } => text.two_at_once(
            &shared.names.clients[first.index()],
            &shared.names.clients[second.index()],
            &format!("q{}", queue.id),
        ),
    }
}
