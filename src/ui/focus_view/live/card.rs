//! The playground's part of the card beside a selection: a message's behaviours, and the further
//! settings of a consumer group or producer.

use std::rc::Rc;

use lockstep_scenario::{PlaygroundControl, Setup, SetupField, SetupItem, SetupKey};
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use yew::prelude::*;

use super::super::layout::is_vertical;
use super::super::prose::producer_name;
use super::controls::power_button;
use crate::i18n::live::LiveText;
use crate::i18n::setup::SetupText;
use crate::state::actions::{ActionMenu, MenuKind};
use crate::state::frame::Frame;
use crate::state::live::context::{use_live, Live, Request};
use crate::state::live::{setting_control, setting_values, Behaviour, Control};
use crate::state::msg::Msg;
use crate::ui::focus;
use crate::ui::select::{Choice, Select};

const GROUP_SETTINGS: [SetupKey; 4] =
    [SetupKey::MaxReconsumeTimes, SetupKey::RetryMaxTimes, SetupKey::Idempotent, SetupKey::Client];

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub subject: Subject,
    pub on: Callback<Msg>,
}

#[component]
pub(crate) fn CardActions(Props { frame, subject, on }: &Props) -> Html {
    let live = use_live().unwrap_or_default();
    let setup = use_memo(Rc::clone(frame.text()), |text| Setup::read(text));
    let (run, allowed) = (frame.core.read(), &live.report.board.allowed);
    let (world, names) = (run.session.world(), &run.session.world().shared.names);
    let settings = |item: SetupItem, keys: &[SetupKey]| {
        let is_allowed =
            |key: &&SetupKey| setting_control(**key).is_some_and(|one| allowed.has(one));
        let fields =
            keys.iter().filter(is_allowed).filter_map(|key| (*setup).as_ref()?.field(&item, *key));
        let is_offered = |field: &&SetupField| field.is_common || !field.choices.is_empty();
        let fields: Vec<_> = fields.filter(is_offered).collect();
        html! {<>
            { for fields.iter().map(|field| setting(frame, &live, &item, field)) }
            <small hidden={fields.is_empty()}>{ LiveText(frame.locale).replays() }</small>
            <small hidden={!fields.is_empty() || allowed.is_all()}>{ LiveText(frame.locale).no_settings() }</small>
        </>}
    };
    let content = match *subject {
        _ if !subject.is_in(world) => Html::default(),
        Subject::Message(msg) => behaviours(frame, &live, msg),
        Subject::Client(id) => {
            let group = world.shared.group(world.clients[id.index()].group());
            let (control, permission) = match world.clients[id.index()].status() {
                Status::Ended(_) => (Control::Restart(id), PlaygroundControl::Restart),
                _ => (Control::Crash(id), PlaygroundControl::Crash),
            };
            // The rows of a phone have no room for the button.
            let has_button =
                allowed.has(permission) && is_vertical((frame.size.0.into(), frame.size.1.into()));

            html! {<>
                if has_button { { power_button(frame, &live, &names.clients[id.index()], control) } }
                { settings(SetupItem::Group(group.name.clone()), &GROUP_SETTINGS) }
            </>}
        }
        Subject::Producer(id) => settings(
            SetupItem::Producer(names.producers[id.index()].clone()),
            &[SetupKey::Selector],
        ),
        _ => Html::default(),
    };
    let menu = ActionMenu::of(MenuKind::To(ActionTarget::Subject(*subject)));
    html! {
        <div class="live-card">
            { content }
            <button class="button quiet" hidden={!allowed.is_all()} aria-haspopup="dialog" onclick={on.reform(move |_| Msg::Hands(Some(menu)))}>{ SetupText(frame.locale).more_actions() }</button>
        </div>
    }
}

/// Buttons that open the cards of the producer and the consumer group, which the diagram's arrow keys
/// do not reach. They show only while they have the focus.
#[component]
pub(super) fn NodeButtons(super::Props { frame, on }: &super::Props) -> Html {
    let board = &use_live().unwrap_or_default().report.board;
    let producer = board.producer.filter(|_| board.allowed.has(PlaygroundControl::Selector));
    let producer = producer.and_then(|id| Some((Subject::Producer(id), producer_name(frame, id)?)));
    let run = frame.core.read();
    let (world, shown) = (run.session.world(), frame.stage.group.as_ref().map(|group| group.index));
    let has_settings =
        GROUP_SETTINGS.into_iter().filter_map(setting_control).any(|one| board.allowed.has(one));
    let member =
        world.clients.iter().rfind(|one| has_settings && Some(one.group().index()) == shown);
    let group =
        member.map(|one| (Subject::Client(one.id()), world.shared.group(one.group()).name.clone()));
    let button = |(subject, name): (Subject, String)| {
        let onclick = on.reform(move |_: MouseEvent| {
            focus::when_drawn(".live-card select");
            Msg::Select(Some(subject))
        });
        html! { <button class="button skip-link" {onclick}>{ LiveText(frame.locale).settings_of(&name) }</button> }
    };
    html! { <div class="live-nodes">{ for producer.into_iter().chain(group).map(button) }</div> }
}

/// Sends a control that closes the card.
fn closing(control: Control) -> Request {
    focus::first_seen(&[".diagram-scroll"]);
    Request::Use(control)
}

fn behaviours(frame: &Frame, live: &Live, msg: MsgId) -> Html {
    let (text, Some(group)) = (LiveText(frame.locale), &frame.stage.group) else {
        return Html::default();
    };
    let run = frame.core.read();
    let button = |behaviour: Behaviour| {
        let label = match behaviour {
            Behaviour::FailOnce => text.fail_once(),
            Behaviour::FailAlways => text.fail_always(),
            Behaviour::Slow => text.slow(),
        };
        let is_on = behaviour.is_on(run.session.world(), GroupId(group.index as u16), msg);
        let onclick =
            live.send.reform(move |_: MouseEvent| closing(Control::Toggle(msg, behaviour)));
        html! { <button class={classes!("button", is_on.then_some("primary"))} aria-pressed={is_on.to_string()} {onclick}>{ label }</button> }
    };
    let is_allowed = |behaviour: &Behaviour| live.report.board.allowed.has(behaviour.control());
    html! { <div class="live-behaviours">{ for Behaviour::ALL.into_iter().filter(is_allowed).map(button) }</div> }
}

fn setting(frame: &Frame, live: &Live, item: &SetupItem, field: &SetupField) -> Html {
    let (text, key) = (SetupText(frame.locale), field.key);
    let values = setting_values(field);
    let choice = |value: &String| Choice {
        text: text.choice(key, value).into(),
        chosen: *value == field.value,
    };
    let (choices, item): (Vec<Choice>, _) = (values.iter().map(choice).collect(), item.clone());
    let onchoose = live.send.reform(move |index: usize| {
        closing(Control::Set(item.clone(), key, values.get(index).cloned().unwrap_or_default()))
    });
    let label = text.label(key).0;
    html! { <div class="live-setting"><span aria-hidden="true">{ label }</span><Select class="framed" {label} {choices} {onchoose} /></div> }
}
