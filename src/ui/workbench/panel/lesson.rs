//! Lesson tab: introduction, steps (beats), current question and goals.

use std::rc::Rc;

use lockstep_scenario::Goal;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use super::edited_lesson::{changed_card, reached_card};
use super::expectations::{goal_states, GoalState};
use super::lesson_intro::{closing, opening, practice, prose};
use super::question::ask_card;
use super::recorded::recorded;
use super::scroll::{
    use_beat_in_view, use_goals_in_view, use_question_in_view, use_reason_in_view, use_top,
};
use crate::i18n::panel::PanelText;
use crate::i18n::setup::SetupText;
use crate::i18n::timeline::TransportText;
use crate::state::frame::Frame;
use crate::state::lesson::catalogue::{LessonPosition, FIRST_CORE_LESSON};
use crate::state::lesson::focus::subjects;
use crate::state::lesson::progress::Progress;
use crate::state::lesson::scenario::{lang, FIRST};
use crate::state::msg::{Msg, Tab};
use crate::ui::glossary::Reader;
use crate::ui::icon::{sized, Icon};
use crate::ui::setup::SetupButton;
use crate::ui::storage::use_record_solved;
use crate::ui::{focus, labels};

/// Properties of [`Lesson`].
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
    /// Whether the editor takes the focus when it opens.
    pub edit: UseStateHandle<bool>,
}

/// The Lesson tab.
#[component]
pub fn Lesson(props: &Props) -> Html {
    let Props { frame, on, edit } = props;
    let texts = PanelText(frame.locale);
    let language = lang(frame.locale);
    let program = &frame.scenario.program;
    let about = program.about.get(language).to_owned();
    let changed = frame.changed().is_some();
    let place = LessonPosition::of_scenario(&frame.scenario);
    let lesson = place.map(|place| (place.chapter_number, place.number));
    let reader = Reader { locale: frame.locale, lesson, on: on.clone() };
    let place = place.map_or(texts.own_text().to_owned(), |place| place.text(frame.locale));
    let title = frame.scenario.title(frame.locale);
    let title = if changed { texts.changed(title) } else { title.to_owned() };
    // An edited run asks no new questions, but keeps those already answered.
    let given = &frame.given;
    let ask = current_ask(frame).filter(|ask| !changed || given.answer(*ask).is_some());
    let states = use_goals(frame);
    let asks = program.asks.iter().enumerate();
    let is_open = |(index, _): (usize, _)| !changed && given.answer(index).is_none();
    let all_answered = !asks.into_iter().any(is_open);
    // The summary appears once all questions are answered and the last step is reached.
    let asks_first = !program.framing.question.en.is_empty();
    let over = all_answered && frame.beat.is_some_and(|beat| beat + 1 >= program.beats.len());
    let is_new = use_memo((), |()| Progress::load().is_new());
    use_top(frame);
    use_beat_in_view(frame, over);
    use_question_in_view(frame, ask);
    use_reason_in_view(ask.and_then(|index| Some((index, given.answer(index)?))));
    let is_solved = changed && states.iter().all(|state| *state == GoalState::Reached);
    use_goals_in_view(is_solved);
    use_record_solved(frame, is_solved);
    html! {<>
        <header key="head" class="lesson-head">
            <p class="small muted">{ place }{ begin(frame, *is_new, texts, on) }{ again(frame, texts, on) }</p>
            <h2>{ title }</h2>
            { changed_card(frame, texts, on) }
            { opening(frame, texts, &reader) }
            <p key="about" class="read" hidden={about.is_empty() || asks_first}>{ reader.told("about", &about) }</p>
        </header>
        <ol key="beats" class="beats" aria-label={texts.beats()} hidden={program.beats.is_empty()}>
            { for program.beats.iter().enumerate().map(|(index, beat)| {
                let state = match frame.beat {
                    Some(now) if index < now => BeatState::Done,
                    Some(now) if index == now => BeatState::Now,
                    _ => BeatState::ToCome,
                };
                // Hide the headings of steps after an unanswered question; they would reveal the
                // answer.
                let revealed = state != BeatState::ToCome || frame.open_ms.is_none_or(|ms| beat.at_ms < ms);
                if revealed {
                    let (heading, rest) = (beat.heading(language), beat.rest(language));
                    let declared = frame.scenario.focus(Some(index), None);
                    let about = declared.and_then(|declared| subjects(declared, frame.core.read().session.world()).next());
                    let about = about.or_else(|| labels::subject(frame, heading));
                    let before = frame.told_before(beat.at_ms);
                    let before = before.then(|| texts.before_change());
                    beat_item(index, state, (heading.to_owned(), rest, before), about, &reader)
                } else {
                    beat_item(index, state, (texts.after_question().to_owned(), "", None), None, &reader)
                }
            }) }
        </ol>
        <div key="ask">
            { ask.map(|index| ask_card(frame, index, on)) }
        </div>
        <section key="short" class="lesson-part" data-part="short" hidden={about.is_empty() || !asks_first || !over}>
            <h3 class="section-label">{ texts.in_short() }</h3>
            <p class="read">{ reader.told("short", &about) }</p>
        </section>
        { goals(frame, texts, &states, edit, on) }
        { practice(frame, texts, over || !asks_first) }
        { recorded(frame) }
        { closing(frame, texts, on) }
    </>}
}

/// Returns the last opened hint of the last goal that has one, or else the first goal's text.
pub fn last_hint(frame: &Frame) -> Option<String> {
    let goals = frame.scenario.program.goals.iter().enumerate();
    let mut hints = goals.filter_map(|(index, goal)| {
        let open = frame.given.hints(index).min(goal.hints.len());
        goal.hints.get(open.checked_sub(1)?)
    });
    let language = lang(frame.locale);
    hints.next_back().map(|hint| hint.get(language).to_owned()).or_else(|| {
        let goal = frame.scenario.program.goals.first()?;
        // The editor treats quoted text as a source line to jump to, but goals quote names.
        Some(
            PanelText(frame.locale).goal_before().to_owned()
                + &goal.text.get(language).replace('`', ""),
        )
    })
}

/// Renders a link to the core course for first-time users on the default lesson.
fn begin(frame: &Frame, is_new: bool, texts: PanelText, on: &Callback<Msg>) -> Html {
    if !is_new || *frame.scenario.id != *FIRST {
        return Html::default();
    }
    let on = on.clone();
    let onclick =
        Callback::from(move |_: MouseEvent| on.emit(Msg::OpenScenario(FIRST_CORE_LESSON.into())));
    html! {<>{ " · " }<button class="link" {onclick} data-testid="begin">{ texts.begin() }</button></>}
}

/// Renders a link that restarts the lesson, if a question was answered or a hint opened.
fn again(frame: &Frame, texts: PanelText, on: &Callback<Msg>) -> Html {
    let Some(id) = frame.scenario.lesson_id().filter(|_| !frame.given.is_empty()) else {
        return Html::default();
    };
    let (on, id) = (on.clone(), Rc::<str>::from(id));
    let onclick = Callback::from(move |_: MouseEvent| {
        focus::panel();
        on.emit(Msg::OpenScenario(Rc::clone(&id)));
    });
    html! {<>{ " · " }<button class="link" {onclick} data-testid="again">{ texts.begin_again() }</button></>}
}

/// Returns the index of the latest question whose time has been reached.
fn current_ask(frame: &Frame) -> Option<usize> {
    let asks = &frame.scenario.program.asks;
    asks.iter().rposition(|ask| ask.at_ms <= frame.now_ms)
}

#[derive(Clone, Copy, PartialEq)]
enum BeatState {
    Done,
    Now,
    ToCome,
}

/// Renders a lesson step. Clicking seeks to it; hovering highlights its subject on the stage.
fn beat_item(
    number: usize,
    state: BeatState,
    (heading, rest, before): (String, &str, Option<&'static str>),
    about: Option<Subject>,
    reader: &Reader,
) -> Html {
    let on = &reader.on;
    let point = |subject: Option<Subject>| {
        let on = on.clone();
        move || on.emit(Msg::Hover(subject))
    };
    let (over, out, focus, blur) = (point(about), point(None), point(about), point(None));
    let on = on.clone();
    let (class, disc) = match state {
        BeatState::Done => ("is-done", sized(Icon::Check, 12)),
        BeatState::Now => ("is-now", html! { {number + 1} }),
        BeatState::ToCome => ("is-to-come", html! { {number + 1} }),
    };
    let current = (state == BeatState::Now).then_some("step");
    html! {
        <li key={number} class={classes!("beat", class, before.map(|_| "is-before"))}>
            <button onclick={Callback::from(move |_: MouseEvent| on.emit(Msg::SeekBeat(number)))} aria-current={current}
                onpointerenter={Callback::from(move |_: PointerEvent| over())} onpointerleave={Callback::from(move |_: PointerEvent| out())}
                onfocus={Callback::from(move |_: FocusEvent| focus())} onblur={Callback::from(move |_: FocusEvent| blur())}>
                <span key="disc" class="disc" aria-hidden="true">{ disc }</span>
                <span key="text">{ prose(&heading) }{ before.map(|before| html! { <span class="beat-before">{ before }</span> }) }</span>
            </button>
            <p key="rest" class="beat-rest" hidden={state != BeatState::Now || rest.is_empty()}>
                // Skip rendering text that is hidden.
                { if state == BeatState::Now { reader.told(&format!("beat{number}"), rest) } else { Html::default() } }
            </p>
        </li>
    }
}

/// Renders a goal's hints, revealed one at a time.
fn hint_list(
    frame: &Rc<Frame>,
    texts: PanelText,
    (index, goal): (usize, &Goal),
    on: &Callback<Msg>,
) -> Html {
    let language = lang(frame.locale);
    let open = frame.given.hints(index).min(goal.hints.len());
    let more = {
        let on = on.clone();
        let last = open + 1 == goal.hints.len();
        Callback::from(move |_: MouseEvent| {
            on.emit(Msg::MoreHints(index));
            if last {
                // The last hint hides this button, so move the focus to the next action.
                focus::first_seen(&["[data-testid=change-text]", "#panel-body"]);
            }
        })
    };
    html! {<>
        <ol key="hints" class="hints" aria-live="polite" hidden={open == 0}>
            { for goal.hints.iter().take(open).enumerate().map(|(i, hint)| html! { <li key={i}>{ prose(hint.get(language)) }</li> }) }
        </ol>
        <button key="more" class="button hint-button" onclick={more} hidden={open == goal.hints.len()}>
            { texts.hint((open + 1).min(goal.hints.len()), goal.hints.len()) }
        </button>
    </>}
}

/// Returns the goal states, evaluated at most once per 100 ms of virtual time.
#[hook]
fn use_goals(frame: &Frame) -> Rc<Vec<GoalState>> {
    let cache = use_mut_ref(|| None::<((usize, Ms), Rc<Vec<GoalState>>)>);
    let key = (Rc::as_ptr(&frame.scenario) as usize, frame.now_ms / 100);
    let mut cache = cache.borrow_mut();
    match &*cache {
        Some((known, states)) if *known == key => states.clone(),
        _ => {
            let states = Rc::new(goal_states(frame));
            *cache = Some((key, states.clone()));
            states
        }
    }
}

/// Whether the user has edited the run and must resume playback to see the effect.
fn waits_for_play(frame: &Frame) -> bool {
    frame.changed().is_some() && !frame.playing && frame.now_ms < frame.until_ms
}

/// Renders the goals, ticking each one off as the run reaches it.
fn goals(
    frame: &Rc<Frame>,
    texts: PanelText,
    states: &[GoalState],
    edit: &UseStateHandle<bool>,
    on: &Callback<Msg>,
) -> Html {
    let language = lang(frame.locale);
    let goals = &frame.scenario.program.goals;
    let reached = !goals.is_empty() && states.iter().all(|state| *state == GoalState::Reached);
    let onedit = {
        let (on, edit) = (on.clone(), edit.clone());
        Callback::from(move |_: MouseEvent| {
            edit.set(true);
            on.emit(Msg::OpenTab(Tab::Scenario));
        })
    };
    html! {
        <section key="goals" class="goals" data-part="goals" hidden={goals.is_empty()}>
            <h3 class="section-label">{ texts.goals() }</h3>
            <ul>
                { for goals.iter().zip(states.iter()).enumerate().map(|(index, (goal, state))| {
                    let reached = *state == GoalState::Reached;
                    html! {
                        <li key={index} class={classes!("goal", reached.then_some("is-reached"))}>
                            <span class="box" role="img" aria-label={if reached { texts.goal_done() } else { texts.goal_open() }}>
                                { sized(Icon::Check, 12) }
                            </span>
                            <span class="goal-text">
                                <span key="text">{ prose(goal.text.get(language)) }</span>
                                { hint_list(frame, texts, (index, goal), on) }
                            </span>
                        </li>
                    }
                }) }
            </ul>
            <div key="reached" role="status">
                { reached.then(|| reached_card(&frame.scenario, true, frame.locale, on)) }
                { (!reached && waits_for_play(frame)).then(|| html! {
                    <div class="goal-waits" data-testid="goal-waits">
                        <p class="small">{ texts.play_to_see() }</p>
                        <button class="button small primary" onclick={on.reform(|_: MouseEvent| Msg::Play)}>{ sized(Icon::Play, 14) }{ TransportText(frame.locale).play() }</button>
                    </div>
                }) }
            </div>
            <button key="edit" class="button" onclick={onedit} data-testid="change-text">{ sized(Icon::Pencil, 14) }{ texts.change_text() }</button>
            <SetupButton key="setup" class="goal-setup" label={SetupText(frame.locale).open_setup()} />
        </section>
    }
}
