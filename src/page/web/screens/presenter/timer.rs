//! The timer in the notes window.

use gloo_timers::callback::Interval;
use yew::prelude::*;

use crate::i18n::Locale;
use crate::teaching::stopwatch::{Stopwatch, clock};
use crate::web::context::use_teaching;
use crate::web::screens::presenter::controls_text::PresenterText;

const TICK_MS: u32 = 250;

/// Returns a timer's seconds, and renders the component again while it runs.
#[hook]
pub(super) fn use_seconds(timer: Stopwatch) -> u32 {
    let update = use_force_update();
    use_effect_with(timer.is_running(), move |is_running| {
        let ticks = is_running.then(|| Interval::new(TICK_MS, move || update.force_update()));
        move || drop(ticks)
    });
    timer.seconds(js_sys::Date::now())
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
}

/// The elapsed time and, in a track, the remaining time and the plan for the current item.
#[component]
pub(crate) fn Timer(Props { locale }: &Props) -> Html {
    let (teaching, text) = (use_teaching(), PresenterText(*locale));
    let elapsed = use_seconds(teaching.timer);
    let plan = teaching.course.as_ref().map(|(course, index)| {
        let [from, to, total] = [*index, index + 1, usize::MAX].map(|i| course.track.start_minutes(i) * 60);
        let left = match total.checked_sub(elapsed) {
            Some(left) => text.left_of(&clock(left), &clock(total)),
            None => text.overrun(&clock(elapsed - total)),
        };
        html! {<>
            <p>{ left }</p>
            <progress max={total.to_string()} value={elapsed.to_string()} aria-label={text.elapsed()} />
            <p class={classes!((elapsed > to).then_some("is-late"))}>{ (from < to).then(|| text.planned(&clock(from), &clock(to))) }</p>
        </>}
    });
    let toggle = if teaching.timer.is_running() { text.pause_timer() } else { text.resume_timer() };
    html! {
        <section class="notes-timer" aria-label={text.elapsed()}>
            <p class="notes-clock" role="timer">{ clock(elapsed) }</p>
            { plan }
            <div>
                <button class="button small" data-action="toggle-timer">{ toggle }</button>
                <button class="button small" data-action="reset-timer">{ text.reset_timer() }</button>
            </div>
        </section>
    }
}
