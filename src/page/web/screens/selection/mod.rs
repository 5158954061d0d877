//! The bar that takes the place of a footer's text while a message or a queue is selected: its state,
//! and its lifecycle or its offsets.

mod offsets;

use std::rc::Rc;

use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use yew::prelude::*;

use self::offsets::QueueOffsets;
use crate::app::frame::Frame;
use crate::app::msg::{Msg, RunMsg};
use crate::app::playground::context::Request;
use crate::diagram::scene::inside::InsideText;
use crate::i18n::focus_view::FocusText;
use crate::i18n::live::ConsequenceText;
use crate::playground::{Control, ControlText};
use crate::web::context::{use_focus_view, use_playground};
use crate::web::diagram::{CARD_BUTTON, LifecycleStrip, OpenButton, select};
use crate::web::platform::embed::is_embedded;
use crate::web::screens::actions::{TargetActions, group};
use crate::web::screens::playground::{CardActions, behaviour};
use crate::web::screens::workbench::panel::summary;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::keys::on_escape;
use crate::web::widgets::prose::with_code;

const STYLE: &str = include_str!("../../../../../www/styles/selection.css");

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

#[component]
pub(crate) fn SelectionBar(Props { frame, on }: &Props) -> Html {
    let view = use_focus_view();
    let playground = use_playground().filter(|_| view.is_playground);
    let opened = use_state_eq(|| None);

    let subject = frame.selection.filter(|one| one.is_in(frame.core.read().session.world()));
    let Some(subject) = subject else { return Html::default() };
    let target = ActionTarget::Subject(subject);
    let summary = summary(frame, subject).unwrap_or_default();
    let can_act = playground.is_some() || !is_embedded() && !frame.presenting;

    let close = {
        let (on, send) = (on.clone(), view.send.clone());
        Callback::from(move |()| {
            focus::first_seen(&[".diagram-scroll"]);
            select(None, None, &on, &send);
        })
    };

    let own_control = playground.as_ref().and_then(|playground| match subject {
        Subject::Message(msg) => behaviour(frame, playground, msg, &playground.send.reform(Request::Use)),
        _ => playground.report.board.can_expire.then(|| {
            let onclick = playground.on(Request::Use(Control::LetRetentionPass));
            html! { <button class="button" {onclick}>{ ControlText(frame.locale).let_retention_pass() }</button> }
        }),
    });

    let is_open = *opened == Some(subject);
    let toggle = move |_| opened.set((!is_open).then_some(subject));
    let close_label = FocusText(frame.locale).close();
    let controls = html! {
        <div class="selection-controls">
            { own_control }
            <button class="button" hidden={!can_act} aria-expanded={is_open.to_string()} onclick={toggle}>{ InsideText(frame.locale).details() }</button>
            <button class="icon-button" aria-label={close_label} title={close_label} onclick={close.reform(drop)}>{ icon(Icon::Cross) }</button>
        </div>
    };

    let sentence = html! {<>
        <b>{ with_code(frame, &ConsequenceText(frame.locale).state(&summary.title), false) }</b>{ " " }
        <span data-testid="why">{ with_code(frame, &summary.sentence, false) }</span>
    </>};
    let content = match subject {
        Subject::Message(msg) => html! {<>
            <p class="selection-text" tabindex="0" aria-live="polite">{ sentence }</p>
            <LifecycleStrip frame={frame.clone()} {msg} group={group(frame)} on={on.clone()} />
        </>},
        Subject::Queue(queue) => {
            let can_reset =
                can_act && playground.as_ref().is_none_or(|one| one.report.board.allowed.is_all());
            let onreset =
                can_reset.then(|| on.reform(|command| Msg::Run(RunMsg::Do(Rc::new([command])))));
            let onselect = on.reform(|subject| {
                // The button disappears.
                focus::when_drawn(CARD_BUTTON);
                Msg::Run(RunMsg::Select(Some(subject)))
            });
            html! { <QueueOffsets key={format!("{queue:?}")} frame={frame.clone()} {queue} {sentence} {onselect} {onreset} /> }
        }
        _ => Html::default(),
    };

    let class =
        classes!("selection-bar", matches!(subject, Subject::Queue(_)).then_some("is-queue"));
    html! {
        <section {class} aria-label={summary.title.clone()} onkeydown={on_escape(close.clone())}>
            <style>{ STYLE }</style>
            <>{ content }</>
            { controls }
            <div class="details selection-details" hidden={!is_open}>
                if is_open {
                    <header><h2>{ summary.title }</h2><OpenButton {target} locale={frame.locale} close={close.clone()} /></header>
                    <div>
                        if playground.is_some() {
                            <CardActions frame={frame.clone()} {close} {target} on={on.clone()} />
                        } else {
                            <TargetActions frame={frame.clone()} {target} on={on.clone()} />
                        }
                    </div>
                }
            </div>
        </section>
    }
}
