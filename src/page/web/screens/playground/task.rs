//! The bar above the playground's diagram that states a challenge or a lesson's experiment.

use std::rc::Rc;

use lockstep_scenario::Text;
use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::i18n::focus_view::FocusText;
use crate::i18n::live::ChallengeText;
use crate::lesson::luck::LuckText;
use crate::lesson::scenario::lang;
use crate::lesson::solved::SolvedExercises;
use crate::playground::{Challenge, GoalState, OutcomeText, Outlook, Report};
use crate::teaching::challenge_number;
use crate::web::context::use_playground;
use crate::web::context::use_setup;
use crate::web::context::use_teaching;
use crate::web::platform::embed::is_embedded;
use crate::web::screens::presenter::Countdown;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon, sized};
use crate::web::widgets::keys::on_escape;
use crate::web::widgets::prose::with_code;

/// The button that opens and closes the bar's card.
const TOGGLE: &str = "#task [aria-expanded]";

#[derive(PartialEq, Properties)]
pub(super) struct ChallengeProps {
    pub frame: Rc<Frame>,
    pub challenge: Rc<Challenge>,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn ChallengeBar(ChallengeProps { frame, challenge, on }: &ChallengeProps) -> Html {
    let (report, teaching) = (use_playground().unwrap_or_default().state.report, use_teaching());
    let (text, language) = (ChallengeText(frame.locale), lang(frame.locale));
    let is_reached = report.is_solved();
    let (is_open, hint_count) = (use_state_eq(|| false), use_state_eq(|| 1));
    {
        let is_open = is_open.setter();
        let id = challenge.result_id().filter(|_| is_reached && !frame.presenting);
        // The takeaway does not open by itself, because it would cover the outcome.
        use_effect_with((is_reached, id), move |(_, id)| {
            is_open.set(false);
            id.iter().for_each(|id| SolvedExercises::remember(id));
        });
    }
    let is_takeaway_read = use_mut_ref(|| challenge.takeaway.en.is_empty());
    *is_takeaway_read.borrow_mut() |= is_reached && *is_open;
    let is_takeaway_next = is_reached && !*is_takeaway_read.borrow();
    let say = |text: &Text| with_code(frame, text.get(language), false);
    let (name, content) = if is_reached {
        (PresenterText(frame.locale).takeaway(), html! { <p>{ say(&challenge.takeaway) }</p> })
    } else {
        let (count, has_more) = (hint_count.clone(), *hint_count < challenge.hints.len());
        let more = move |_: MouseEvent| {
            // The button disappears with the last hint.
            focus::first_seen(&[TOGGLE]);
            count.set(*count + 1);
        };
        let cards: Vec<_> = report.board.allowed.card_hints(frame.locale).collect();
        let content = html! {<>
            <ol>{ for challenge.hints.iter().take(*hint_count).map(|hint| html! { <li>{ say(hint) }</li> }) }</ol>
            <p class="muted">{ cards.join(frame.locale.pick(" ", "")) }</p>
            <div>if has_more { <button class="button" onclick={more}>{ text.another_hint() }</button> }</div>
        </>};
        (text.hint(), content)
    };
    let has_card =
        if is_reached { !challenge.takeaway.en.is_empty() } else { !challenge.hints.is_empty() };
    // In a track, the slides decide what comes next.
    let number_in_track = challenge_number::load(challenge);
    let offers_next = is_reached && number_in_track.is_none();
    let next = challenge.number.filter(|number| offers_next && *number < Challenge::COUNT).map(|number| {
        let send = teaching.send.clone();
        let onclick = move |_: MouseEvent| {
            focus::when_drawn("#task");
            Challenge::built_in(number + 1).into_iter().for_each(|next| send.emit(Request::OpenChallenge(next.into())));
        };
        html! { <button class={classes!("button", "playground-next", (!is_takeaway_next).then_some("primary"))} aria-label={text.next()} {onclick}><span>{ text.next() }</span>{ icon(Icon::Right) }</button> }
    });
    let kind = use_setup().state.place.and_then(|place| place.number);
    let watch =
        challenge.replay_ms.filter(|_| !is_reached).map(|from_ms| watch_button(frame, from_ms, on));
    let onkeydown = on_escape(closing(&is_open));
    html! {
        <section {onkeydown} class={classes!("playground-task", is_reached.then_some("is-reached"))} id="task" tabindex="-1" aria-labelledby="task-title">
            <h2 id="task-title" class={classes!((!is_embedded()).then_some("visually-hidden"))}><span>{ kind }</span>{ " " }{ challenge.title.get(language) }</h2>
            <p role="status" data-testid="goal">
                <b>if is_reached { { sized(Icon::Check, 20) }{ text.reached() } } else { { text.goal() } }</b>
                { " " }<span>{ say(&challenge.goal) }</span>{ " " }
                <span class="playground-missed">{ progress(&report, frame.locale) }</span>
            </p>
            <div class="playground-task-actions">
                <>if number_in_track.is_some() && !is_reached { <Countdown locale={frame.locale} /> }</>
                <>{ watch }</>
                <>if has_card { { toggle(name, &is_open, is_takeaway_next, on) } }</>
                { next }
            </div>
            { card(frame, name, &is_open, content) }
        </section>
    }
}

/// Says how the user's attempt stands, until it has reached the goal.
fn progress(report: &Report, locale: Locale) -> Option<String> {
    let text = OutcomeText(locale);
    Some(match (report.goal?, report.outlook) {
        _ if report.is_aided => ChallengeText(locale).aided().to_owned(),
        (GoalState::Reached, _) => return None,
        (GoalState::Lucky, _) | (GoalState::Open, Some(Outlook::Lucky)) => {
            LuckText(locale).would_be_luck().to_owned()
        }
        (_, Some(Outlook::NeedsSetting)) => text.needs_setting(),
        (GoalState::Missed, outlook) if outlook.is_some() || !report.last_change.is_empty() => {
            ChallengeText(locale).missed().to_owned()
        }
        (_, Some(Outlook::Succeeds(_))) => text.succeeds(),
        (_, Some(Outlook::Fails | Outlook::Lucky)) => text.fails(),
        (_, Some(Outlook::Closer)) => text.closer(),
        (_, Some(Outlook::Insufficient)) => text.insufficient(),
        (_, None) => return None,
    })
}

fn watch_button(frame: &Frame, from_ms: Ms, on: &Callback<Msg>) -> Html {
    let name = OutcomeText(frame.locale).watch();
    let on = on.clone();
    let onclick = move |_: MouseEvent| {
        on.emit(Msg::Playback(PlaybackMsg::SeekTime(from_ms)));
        on.emit(Msg::Playback(PlaybackMsg::Play));
    };
    html! { <button class="button playground-watch" aria-label={name.clone()} {onclick}>{ icon(Icon::Play) }<span>{ name }</span></button> }
}

#[derive(PartialEq, Properties)]
pub(super) struct ExperimentProps {
    pub frame: Rc<Frame>,
    pub twist: Rc<Text>,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn ExperimentBar(ExperimentProps { frame, twist, on }: &ExperimentProps) -> Html {
    let (text, is_open) = (ChallengeText(frame.locale), use_state_eq(|| false));
    let (question, answer) = twist.answered(lang(frame.locale));
    html! {
        <section onkeydown={on_escape(closing(&is_open))} class="playground-task" id="task" tabindex="-1" aria-labelledby="task-title">
            <p><b id="task-title">{ text.experiment() }</b>{ " " }{ with_code(frame, question, false) }</p>
            <div class="playground-task-actions">{ toggle(text.answer(), &is_open, false, on) }</div>
            { card(frame, text.answer(), &is_open, html! { <p>{ with_code(frame, answer, false) }</p> }) }
        </section>
    }
}

/// Renders the button of the card. The run pauses when the card opens, so that reading misses nothing.
fn toggle(
    name: &'static str,
    is_open: &UseStateHandle<bool>,
    is_primary: bool,
    on: &Callback<Msg>,
) -> Html {
    let (state, on) = (is_open.clone(), on.clone());
    let onclick = move |_: MouseEvent| {
        if !*state {
            on.emit(Msg::Playback(PlaybackMsg::Pause));
        }
        state.set(!*state);
    };
    html! { <button class={classes!("button", is_primary.then_some("primary"))} aria-expanded={is_open.to_string()} {onclick}>{ icon(Icon::Help) }{ name }</button> }
}

fn closing(is_open: &UseStateHandle<bool>) -> Callback<()> {
    let state = is_open.setter();
    Callback::from(move |()| {
        focus::first_seen(&[TOGGLE]);
        state.set(false);
    })
}

fn card(frame: &Frame, name: &'static str, is_open: &UseStateHandle<bool>, content: Html) -> Html {
    let (onclick, close) = (closing(is_open).reform(drop), FocusText(frame.locale).close());
    html! {
        <div class="playground-task-card" aria-live="polite">
            if **is_open {
                <div class="details" data-testid="task-card">
                    <header>
                        <h2>{ name }</h2>
                        <button class="icon-button" aria-label={close} title={close} {onclick}>{ icon(Icon::Cross) }</button>
                    </header>
                    { content }
                </div>
            }
        </div>
    }
}
