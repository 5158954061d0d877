//! The time left for a challenge or a break.

use yew::prelude::*;

use super::text::WorkshopText;
use super::timer::use_seconds;
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::teaching::stopwatch::clock;
use crate::web::context::use_teaching;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::widgets::focus;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
    #[prop_or_default]
    pub has_controls: bool,
}

/// Counts down the planned time of the current slide, if that is a challenge or a break.
#[component]
pub(crate) fn Countdown(Props { locale, has_controls }: &Props) -> Html {
    let teaching = use_teaching();
    let minutes = teaching.position.as_ref().and_then(|position| position.countdown_minutes());
    let elapsed = use_seconds(minutes.map(|_| teaching.item_timer).unwrap_or_default());
    let Some(minutes) = minutes else { return Html::default() };

    let text = WorkshopText(*locale);
    let left = (minutes * 60).saturating_sub(elapsed);
    let shown = if left == 0 { text.time_is_up().to_owned() } else { clock(left) };

    let labels = PresenterText(*locale);
    let toggle =
        if teaching.item_timer.is_running() { labels.pause_timer() } else { labels.resume_timer() };
    let button = |label: &'static str, request: Request| {
        let onclick = teaching.send.reform(move |event: MouseEvent| {
            // After a click with the pointer, Space must not press the button again.
            if event.detail() > 0 {
                focus::first_seen(&["#stage"]);
            }
            request.clone()
        });
        html! { <button class="button" {onclick}>{ label }</button> }
    };

    html! {
        <div class="slide-countdown">
            <span role="timer" aria-live="off" aria-label={text.time_left()}>{ shown }</span>
            if *has_controls {
                { button(toggle, Request::ToggleCountdown) }
                { button(labels.reset_timer(), Request::ResetCountdown) }
            }
        </div>
    }
}
