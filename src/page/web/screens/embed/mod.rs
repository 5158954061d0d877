//! The compact player of embed mode: title, verdict, diagram, caption and playback controls. It has
//! no panel, dialogs or global keys, and moves neither the focus nor the host page.

mod caption;
mod controls;
pub(crate) mod text;

use std::rc::Rc;

use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::{Msg, Notice};
use crate::app::msg::{PanelMsg, PlaybackMsg, RunMsg};
use crate::i18n::panel::PanelText;
use crate::lesson::stops::Stop;
use crate::web::diagram::Diagram;
use crate::web::platform::embed::option;
use crate::web::platform::media::prefers_reduced_motion;
use crate::web::screens::embed::text::EmbedText;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::lazy::{Part, lazy};
use crate::web::widgets::notice::notice;
use controls::Controls;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    /// The throttled frame, for text.
    pub throttled: Rc<Frame>,
    /// The run counter; `None` until the linked scenario has opened.
    pub run: Option<u32>,
    /// URL of the same link in the full page.
    pub page: AttrValue,
    pub on: Callback<Msg>,
    pub on_second: Callback<Msg>,
}

/// The player.
#[component]
pub(crate) fn Player(props: &Props) -> Html {
    let Props { frame, throttled, run, page, on, on_second } = props;
    let (on, on_second) = (use_without_panels(on), use_without_panels(on_second));
    use_effect_with((*run, on.clone()), |(run, on)| {
        if run.is_some() && option("autoplay").is_some() && !prefers_reduced_motion() {
            on.emit(Msg::Playback(PlaybackMsg::Play));
        }
    });
    let texts = EmbedText(throttled.locale);
    let title = match throttled.scenario.title(throttled.locale) {
        _ if run.is_none() => "",
        "" => PanelText(throttled.locale).own_text(),
        title => title,
    };
    let diagram = run.map(|_| html! {
        <div class="embed-focus">
            if throttled.pair.is_some() {
                { lazy(Part::Comparison { throttled: throttled.clone(), on_second }, frame, &on) }
            } else {
                <Diagram frame={frame.clone()} throttled={throttled.clone()} stop={frame.step.map_or(Stop::Outcome, Stop::Step)} on={on.clone()} />
            }
            <>{ lazy(Part::MotionLine, frame, &on) }</>
            { caption::caption(throttled) }
        </div>
    });
    html! {
        <div class={classes!("embed", run.is_none().then_some("is-empty"))}>
            <header class="embed-header">
                <h1 title={title.to_owned()}>{ title }</h1>
                if run.is_some() && throttled.pair.is_none() {
                    { lazy(Part::Verdicts, throttled, &on) }
                }
                <a class="link" href={page.clone()} target="_blank" rel="noopener" title={texts.open_page()} aria-label={texts.open_page()}>
                    <span>{ "Lockstep" }</span>{ icon(Icon::External) }
                </a>
            </header>
            <main class="stage-region" id="stage" tabindex="-1">
                <key="stage">{ diagram }</>
                { error(throttled, &on) }
            </main>
            if run.is_some() {
                <Controls frame={throttled.clone()} {on} />
            }
        </div>
    }
}

/// Returns a callback that drops the messages for panels and menus, which the player lacks.
#[hook]
fn use_without_panels(on: &Callback<Msg>) -> Callback<Msg> {
    use_callback(on.clone(), |msg: Msg, on| {
        if !matches!(
            msg,
            Msg::Run(RunMsg::ShowActions(_))
                | Msg::Panel(PanelMsg::OpenTab(_))
                | Msg::Panel(PanelMsg::SetPanel(_))
                | Msg::Run(RunMsg::Zoom(_))
        ) {
            on.emit(msg);
        }
    })
}

/// Renders the notice, with other texts for those that refer to the panel or the lesson list.
fn error(frame: &Frame, on: &Callback<Msg>) -> Html {
    let texts = EmbedText(frame.locale);
    let message = match &frame.notice {
        Some(Notice::LinkWithMistakes) => texts.has_errors().to_owned(),
        Some(Notice::NoLesson(id)) => texts.no_lesson(id),
        _ => return notice(frame, on),
    };
    html! {
        <div key="notice" class="notice-region" role="status"><div class="notice"><p>{ message }</p></div></div>
    }
}
