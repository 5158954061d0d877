//! The playground's part of the card beside a selection: a message's behaviours, and the further
//! settings of a consumer group or producer.

use std::rc::Rc;

use lockstep_scenario::{Setup, SetupField, SetupItem, SetupKey};
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use yew::prelude::*;

use crate::i18n::live::LiveText;
use crate::i18n::setup::SetupText;
use crate::state::actions::{ActionMenu, MenuKind};
use crate::state::frame::Frame;
use crate::state::live::context::{use_live, Live, Request};
use crate::state::live::{Behaviour, Control};
use crate::state::msg::Msg;
use crate::ui::focus;
use crate::ui::select::{Choice, Select};

const GROUP_SETTINGS: [SetupKey; 4] =
    [SetupKey::MaxReconsumeTimes, SetupKey::RetryMaxTimes, SetupKey::Idempotent, SetupKey::Client];
/// The retry limits on offer, besides the present one. The empty value is RocketMQ's default.
const RETRY_LIMITS: [&str; 6] = ["", "0", "1", "3", "5", "16"];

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
    let run = frame.core.read();
    let (world, names) = (run.session.world(), &run.session.world().shared.names);
    let settings = |item: SetupItem, keys: &[SetupKey]| {
        let fields = keys.iter().filter_map(|key| (*setup).as_ref()?.field(&item, *key));
        let is_offered = |field: &&SetupField| field.is_common || !field.choices.is_empty();
        html! {<>
            { for fields.filter(is_offered).map(|field| setting(frame, &live, &item, field)) }
            <small>{ LiveText(frame.locale).replays() }</small>
        </>}
    };
    let content = match *subject {
        _ if !subject.is_in(world) => Html::default(),
        Subject::Message(msg) => behaviours(frame, &live, msg),
        Subject::Client(id) => {
            let group = world.shared.group(world.clients[id.index()].group());
            settings(SetupItem::Group(group.name.clone()), &GROUP_SETTINGS)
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
            <button class="button quiet" aria-haspopup="dialog" onclick={on.reform(move |_| Msg::Hands(Some(menu)))}>{ SetupText(frame.locale).more_actions() }</button>
        </div>
    }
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
    html! { <div class="live-behaviours">{ for Behaviour::ALL.map(button) }</div> }
}

fn setting(frame: &Frame, live: &Live, item: &SetupItem, field: &SetupField) -> Html {
    let (text, key) = (SetupText(frame.locale), field.key);
    let mut values = field.choices.clone();
    if values.is_empty() {
        values = RETRY_LIMITS.map(str::to_owned).to_vec();
    }
    if !values.contains(&field.value) {
        values.push(field.value.clone());
    }
    let choice = |value: &String| {
        let name = Some(text.choice(key, value)).filter(|name| !name.is_empty());
        Choice {
            text: name.unwrap_or_else(|| LiveText(frame.locale).default_value().into()).into(),
            chosen: *value == field.value,
        }
    };
    let (choices, item): (Vec<Choice>, _) = (values.iter().map(choice).collect(), item.clone());
    let onchoose = live.send.reform(move |index: usize| {
        closing(Control::Set(item.clone(), key, values.get(index).cloned().unwrap_or_default()))
    });
    let label = text.label(key).0;
    html! { <div class="live-setting"><span aria-hidden="true">{ label }</span><Select class="framed" {label} {choices} {onchoose} /></div> }
}
