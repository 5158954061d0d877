//! The page for the app's screen, with its contexts.

use yew::prelude::*;

use super::Root;
use super::embed::SpeedOption;
use crate::app::msg::{Msg, PanelMsg};
use crate::app::teaching::context::AddressPrompt;
use crate::i18n::Locale;
use crate::web::context::{FocusView, Playground, Setup, Teaching};
use crate::web::platform::paint::Painter;
use crate::web::screens::course::CoursePage;
use crate::web::screens::embed::Player;
use crate::web::screens::presenter::{AddressDialog, Notes, must_ask_address};
use crate::web::screens::run_page::RunPage;
use crate::web::screens::track::{HandoutPage, TeachingDialog};
use crate::web::widgets::lazy::{self, Delay, Part, lazy};
use crate::web::widgets::progress::TaskProgress;
use crate::web::widgets::storage::PageWarning;
use crate::web::widgets::token::Patterns;

impl Root {
    pub(super) fn pages(&self) -> Html {
        let Self { app, send, .. } = self;
        let frame = app.throttled();
        let teaching = Teaching { state: app.teaching_context(), send: send.teaching.clone() };
        let focus = FocusView { state: app.focus_view().clone(), send: send.focus.clone() };

        let page = if app.awaits_link() {
            Html::default()
        } else if app.host().is_embedded() && !app.player().is_playground() {
            self.embedded_player()
        } else if app.screen().shows_course() {
            self.course_page(&teaching)
        } else {
            self.run_page(&teaching)
        };
        let dialogs = self.code.map(|code| (code.teaching)(self, &teaching));
        let indicator = self.chunk_indicator(&focus);

        html! {
            <ContextProvider<Teaching> context={teaching}>
            <ContextProvider<FocusView> context={focus}>
                { page }
                <>{ dialogs }</>
                { indicator }
                <PageWarning locale={frame.locale} is_hidden={frame.presenting} />
            </ContextProvider<FocusView>>
            </ContextProvider<Teaching>>
        }
    }

    fn embedded_player(&self) -> Html {
        let Self { app, send, .. } = self;
        // The first run is the default lesson, which the link has not replaced yet.
        let run = Some(app.player().run_number()).filter(|run| *run > 1);
        let page = format!("{}{}", app.host().page_url(), app.location().fragment);

        html! {
            <ContextProvider<Locale> context={app.throttled().locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
                <Patterns />
                <SpeedOption {run} on={send.on.clone()} />
                <Player frame={app.frame().clone()} throttled={app.throttled().clone()} {run} {page}
                    on={send.on.clone()} on_second={send.on_second.clone()} />
                <>{ self.progress() }</>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        }
    }

    fn course_page(&self, teaching: &Teaching) -> Html {
        let frame = self.app.throttled();
        html! {
            <ContextProvider<Locale> context={frame.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
                <Patterns />
                <div key="course" class="focus-shell" inert={teaching.handout.is_some()}>
                    <CoursePage frame={frame.clone()} focuses_search={self.app.focuses_search()} on={self.send.on.clone()} />
                </div>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        }
    }

    fn run_page(&self, teaching: &Teaching) -> Html {
        let Self { app, send, .. } = self;
        let throttled = app.throttled();
        let slide = teaching.position.as_ref().map(|position| position.name());

        let is_compared =
            throttled.pair.is_some() && app.shows_sentence() && !app.host().is_embedded();
        let code = self.code.filter(|_| app.focus_view().is_playground || is_compared);
        let playground = code.and_then(|code| (code.playground)(app));
        let playground =
            playground.map(|state| Playground { state, send: send.playground.clone() });

        let mut setup = Setup { state: app.setup_context(), send: send.setup.clone() };
        setup.state.place = self.code.and_then(|code| (code.place)(app));
        let shared = app.shared().map(|shared| {
            lazy(Part::Share { key: shared.number, shared: shared.clone() }, app.frame(), &send.on)
        });

        html! {
            <ContextProvider<Locale> context={throttled.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
            <ContextProvider<Setup> context={setup}>
                <Patterns />
                <div key="focus" class="focus-shell" data-slide={slide} inert={teaching.handout.is_some()}>
                    <ContextProvider<Option<Playground>> key="page" context={playground}>
                        <RunPage frame={app.frame().clone()} throttled={throttled.clone()} on={send.on.clone()} on_second={send.on_second.clone()} />
                    </ContextProvider<Option<Playground>>>
                    { self.progress() }
                    <key="share">{ for shared }</>
                </div>
            </ContextProvider<Setup>>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        }
    }

    /// Renders the dialogs, the handout and the notes window.
    pub(super) fn teaching_parts(&self, teaching: &Teaching) -> Html {
        let frame = self.app.throttled();
        let locale = frame.locale;
        let notes = self.notes.as_ref().map(|popup| {
            let notes = html! { <Notes host={popup.host.clone()} {locale} is_dark={frame.dark} /> };
            create_portal(notes, popup.host.clone())
        });
        let asks_address = teaching.address_prompt.as_ref().is_some_and(|prompt| match prompt {
            AddressPrompt::IfLacking => must_ask_address(),
            AddressPrompt::Always => true,
        });

        html! {<>
            <key="dialog">if let Some(dialog) = teaching.dialog.clone() { <TeachingDialog {dialog} frame={frame.clone()} /> }</>
            <key="handout">if let Some(course) = teaching.handout.clone() { <HandoutPage {course} {locale} /> }</>
            <key="address">if asks_address { <AddressDialog {locale} /> }</>
            <key="notes">{ notes }</>
        </>}
    }

    fn progress(&self) -> Html {
        let oncancel = self.send.on.reform(|()| Msg::Panel(PanelMsg::CancelTask));
        let (progress, locale) = (self.app.progress(), self.app.frame().locale);
        html! { <TaskProgress key="progress" {progress} {locale} {oncancel} floats=true /> }
    }

    /// Renders the state of the chunk's download, if the user is waiting for it.
    fn chunk_indicator(&self, focus: &FocusView) -> Html {
        let app = &self.app;
        let is_wanted = app.needs_chunk() || lazy::is_wanted(app.frame(), focus);
        let is_awaited = app.awaits_link() || is_wanted && self.code.is_none();

        let delay = if app.has_chunk_failed() { Delay::Failed } else { Delay::Downloading };
        lazy::indicator(is_awaited.then_some(delay), app.frame().locale)
    }
}
