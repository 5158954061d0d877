//! The app in embed mode: how it starts and what it renders.

use std::rc::Rc;

use yew::prelude::*;

use super::Root;
use super::link::Link;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::base::clock::SPEEDS;
use crate::i18n::Locale;
use crate::run::guide::GUIDED;
use crate::web::platform::embed::{is_embedded, option, page_url};
use crate::web::platform::paint::Painter;
use crate::web::screens::embed::Player;
use crate::web::widgets::token::Patterns;

impl Root {
    /// Renders the player, or returns `None` outside embed mode.
    pub(super) fn embed_view(&self, throttled: &Rc<Frame>) -> Option<Html> {
        if !is_embedded() || self.play.is_playground() {
            return None;
        }
        // The first run is the default lesson, which the link has not replaced yet.
        let run = Some(self.play.run_number()).filter(|run| *run > 1);
        let page = format!("{}{}", page_url(), Link::written());
        Some(html! {
            <ContextProvider<Locale> context={throttled.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
                <Patterns />
                <SpeedOption {run} on={self.on.clone()} />
                <Player frame={self.frame.clone()} throttled={throttled.clone()} {run} {page} on={self.on.clone()} on_second={self.on_second.clone()} />
                <>{ self.progress_view() }</>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        })
    }
}

#[derive(PartialEq, Properties)]
struct SpeedProps {
    /// The run counter; `None` until the linked scenario has opened.
    run: Option<u32>,
    on: Callback<Msg>,
}

/// Applies the query parameter `speed` to each run, because opening a run resets the pacing.
#[component]
fn SpeedOption(props: &SpeedProps) -> Html {
    let speed = *use_memo((), |()| requested_speed());
    use_effect_with((props.run, props.on.clone()), move |(run, on)| {
        if let Some(speed) = run.and(speed) {
            on.emit(Msg::SetSpeed(speed));
        }
    });
    Html::default()
}

/// Returns the valid value of the query parameter `speed`. An invalid one is reported on the
/// console, since only the author of the host page can correct it.
fn requested_speed() -> Option<f64> {
    let text = option("speed")?;
    if text == "guided" {
        return Some(GUIDED);
    }
    let [min, .., max] = SPEEDS;
    let speed = text.parse().ok().filter(|speed| (min..=max).contains(speed));
    if speed.is_none() {
        let warning = format!(
            "Lockstep ignores speed=\"{text}\". Use a number from {min} to {max}, or \"guided\"."
        );
        web_sys::console::warn_1(&warning.into());
    }
    speed
}
