//! The released components of the workbench, as wrappers of those that every screen shares.

use std::rc::Rc;

use yew::prelude::*;

use crate::i18n::shell::Shell;
use crate::state::focus_view::{FocusView, Request, TIMELINE_STEPS};
use crate::state::frame::Frame;
use crate::state::lesson::stops::{locate, stops};
use crate::state::msg::{Msg, StepSize};
use crate::ui::diagram::Diagram;
use crate::ui::icon::{icon, Icon};
use crate::ui::{focus, lazy, lesson};

/// Returns the context of a component that is mounted without the app. Its requests become messages.
pub(super) fn view_of(frame: &Frame, on: &Callback<Msg>) -> FocusView {
    let all: Rc<[_]> = stops(&frame.scenario.program, frame.changed().is_none()).into();
    let stop = locate(&all, frame.now_ms, &frame.given, None);

    let on = on.clone();
    let stops = Rc::clone(&all);
    let send = Callback::from(move |request| {
        let target = match request {
            Request::Next => return on.emit(Msg::StepForward(StepSize::Beat)),
            Request::Back => return on.emit(Msg::StepBack(StepSize::Beat)),
            Request::Answer(ask, option) => return on.emit(Msg::Answer(ask, option)),
            Request::Replay => {
                on.emit(Msg::StepBack(StepSize::Beat));
                return on.emit(Msg::Play);
            }
            Request::GoTo(wanted) => all.iter().find(|(stop, _)| *stop == wanted),
            Request::Drag(position) => {
                all.get((f64::from(position) / TIMELINE_STEPS).round() as usize)
            }
            _ => None,
        };
        if let Some((_, at_ms)) = target {
            on.emit(Msg::SeekTime(*at_ms));
        }
    });
    FocusView {
        is_workbench: true,
        stops,
        stop,
        is_moving: frame.playing,
        send,
        ..FocusView::default()
    }
}

fn with_view(frame: &Frame, on: &Callback<Msg>, content: Html) -> Html {
    lazy::install();
    html! { <ContextProvider<FocusView> context={view_of(frame, on)}>{ content }</ContextProvider<FocusView>> }
}

pub mod header {
    use super::*;

    /// Properties of [`Header`].
    #[derive(Clone, Debug, PartialEq, Properties)]
    pub struct Props {
        /// The frame to render.
        pub frame: Rc<Frame>,
        /// Callback for messages to the app.
        pub on: Callback<Msg>,
    }

    /// The header.
    #[component]
    pub fn Header(Props { frame, on }: &Props) -> Html {
        with_view(frame, on, html! { <lesson::Header frame={frame.clone()} {on} /> })
    }

    /// Renders the exit button of presentation mode.
    pub fn leave_present(frame: &Frame, on: &Callback<Msg>) -> Html {
        let name = Shell(frame.locale).leave_present();
        let onclick = focus::after_sending("#stage", on, Msg::Present(false));
        html! {
            if frame.presenting { <button class="icon-button" {onclick} aria-label={name} title={name}>{ icon(Icon::Cross) }</button> }
        }
    }
}

pub mod transport {
    use super::*;

    /// Properties of [`Transport`].
    #[derive(Clone, Debug, PartialEq, Properties)]
    pub struct Props {
        /// The frame to render.
        pub frame: Rc<Frame>,
        /// Callback for messages to the app.
        pub on: Callback<Msg>,
    }

    /// The play bar.
    #[component]
    pub fn Transport(Props { frame, on }: &Props) -> Html {
        with_view(frame, on, html! { <lesson::Navigation frame={frame.clone()} {on} /> })
    }
}

pub(crate) mod narration {
    use super::*;

    /// Properties of [`Narration`].
    #[derive(Clone, Debug, PartialEq, Properties)]
    pub struct Props {
        /// The frame to render.
        pub frame: Rc<Frame>,
        /// Callback for messages to the app.
        pub on: Callback<Msg>,
    }

    /// The caption.
    #[component]
    pub fn Narration(Props { frame, on }: &Props) -> Html {
        with_view(
            frame,
            on,
            html! { <lesson::Caption frame={frame.clone()} line={Html::default()} {on} /> },
        )
    }
}

pub(crate) mod stage {
    use super::*;

    /// Properties of [`Stage`].
    #[derive(Clone, Debug, PartialEq, Properties)]
    pub struct Props {
        /// The frame to render.
        pub frame: Rc<Frame>,
        /// The throttled frame, for text.
        pub calm: Rc<Frame>,
        /// Callback for messages to the app.
        pub on: Callback<Msg>,
    }

    /// The diagram, and outside a comparison its caption.
    #[component]
    pub fn Stage(Props { frame, calm, on }: &Props) -> Html {
        let content = html! {
            <div class="stage">
                <Diagram frame={frame.clone()} throttled={calm.clone()} stop={view_of(frame, on).stop} {on} />
                if frame.side.is_none() { <narration::Narration frame={calm.clone()} {on} /> }
            </div>
        };
        with_view(frame, on, content)
    }
}
