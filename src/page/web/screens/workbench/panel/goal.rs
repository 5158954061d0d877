//! A lesson's exercise in the Scenario tab: its latest hint, and the card of a reached goal.

use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::OpenMsg;
use crate::i18n::Locale;
use crate::i18n::order::OrderWords;
use crate::i18n::panel::PanelText;
use crate::lesson::catalogue::next_of;
use crate::lesson::luck::Doubt;
use crate::lesson::scenario::{Scenario, lang};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, die, sized};

/// Renders the "goal reached" card with a link to the next lesson. `runs` is false for a draft that
/// has not been run.
pub(crate) fn reached_card(
    scenario: &Scenario,
    runs: bool,
    locale: Locale,
    on: &Callback<Msg>,
) -> Html {
    let texts = PanelText(locale);
    let next = scenario.lesson_id().and_then(next_of).filter(|_| runs);
    let words = match (runs, &scenario.changed) {
        (false, _) => Some(texts.run_to_see()),
        (true, Some(_)) => Some(texts.goal_by_change()),
        (true, None) => None,
    };
    html! {
        <div class="reached-card" data-testid="reached">
            <p key="head" class="reached-head">{ sized(Icon::Flag, 16) }<b>{ texts.goal_reached() }</b></p>
            <p key="words" class="small" hidden={words.is_none()}>{ words }</p>
            { next.map(|place| {
                let (on, id) = (on.clone(), place.lesson.id);
                let onclick = Callback::from(move |_: MouseEvent| {
                    focus::panel();
                    on.emit(Msg::Open(OpenMsg::Lesson(id.into())));
                });
                html! {
                    <button key="next" class="button" {onclick} data-opens={id}>
                        { format!("{}: {}", texts.next_lesson(), place.lesson.title(locale)) }{ sized(Icon::Right, 14) }
                    </button>
                }
            }) }
        </div>
    }
}

/// Renders the card of a source that reaches its goal by luck.
pub(super) fn lucky_card(doubt: &Doubt, locale: Locale) -> Html {
    let words = OrderWords(locale);
    let reason = doubt.flaw.as_ref().map(|flaw| words.reason(flaw));
    let effect = doubt.variation.as_ref().map(|variation| variation.effect(locale));
    let remedy = doubt.flaw.as_ref().map(|flaw| words.remedy(flaw));
    let sentences = Vec::from_iter([reason, effect, remedy].into_iter().flatten());

    html! {
        <div class="reached-card" data-testid="lucky-edit">
            <p class="reached-head">{ die(18) }<b>{ doubt.heading(locale) }</b></p>
            <p class="small">{ sentences.join(locale.pick(" ", "")) }</p>
        </div>
    }
}

/// Returns the last opened hint of the last goal that has one, or else the first goal's text.
pub(crate) fn last_hint(frame: &Frame) -> Option<String> {
    let goals = frame.scenario.program.goals.iter().enumerate();
    let mut hints = goals.filter_map(|(index, goal)| {
        let open = frame.answers.hints(index).min(goal.hints.len());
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
