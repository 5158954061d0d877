//! The messages that the log's filter finds by key, tag or message group key.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::runtime::shared::Shared;
use lockstep_sim::world::subject::Subject;
use lockstep_view::log_search::Search;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::i18n::number;
use crate::i18n::sentence::Speaker;
use crate::run::data::RunData;
use crate::web::screens::workbench::panel::lookup_text::LookupText;

/// Maximum number of messages listed.
const MAX_LISTED: usize = 50;

/// Renders the result of a lookup; hidden if the query names no key, tag or message group key.
pub(crate) fn results(frame: &Frame, run: &RunData, search: &Search, on: &Callback<Msg>) -> Html {
    let world = run.session.world();
    let Some(found) = search.messages(&world.shared) else {
        return html! { <div key="lookup" hidden=true></div> };
    };
    let text = LookupText(frame.locale);
    let speaker = Speaker { world, locale: frame.locale };
    let count = number(found.len() as i64);
    let summary = match found.len() > MAX_LISTED {
        true => text.found_first(&count, MAX_LISTED),
        false => text.found(&count),
    };
    let line = |msg: &MsgId| {
        let subject = Some(Subject::Message(*msg));
        let onclick = on.reform(move |_: MouseEvent| Msg::Run(RunMsg::Select(subject)));
        let properties = properties(&world.shared, *msg, text);
        html! {
            <li key={msg.0}>
                <button {onclick} aria-current={(frame.selection == subject).then_some("true")} title={properties.clone()}>
                    <b>{ speaker.msg(*msg) }</b>
                    <span>{ location(run, &speaker, *msg) }</span>
                    <span class="lookup-properties">{ properties }</span>
                </button>
            </li>
        }
    };
    html! {
        <div key="lookup" class="lookup">
            <p class="section-label">{ summary }</p>
            <ul>{ for found.iter().take(MAX_LISTED).map(line) }</ul>
        </div>
    }
}

/// Describes where a message is stored in its own topic, or why it is not there.
fn location(run: &RunData, speaker: &Speaker<'_>, msg: MsgId) -> String {
    let text = LookupText(speaker.locale);
    let (facts, index) = (run.session.facts(), run.fact_index());
    let places = || index.places_of(msg, facts.len()).map(|place| facts[place as usize].fact);
    let topic = speaker.world.shared.message(msg).topic;
    let stored = places().find_map(|fact| match fact {
        Fact::MessageStored { queue, offset, .. } if queue.topic == topic => {
            Some(text.stored(&speaker.queue(queue), offset))
        }
        _ => None,
    });
    stored.unwrap_or_else(|| match places().next() {
        Some(Fact::MessageScheduled { level: 0, .. }) => text.timer_wheel().to_owned(),
        Some(Fact::MessageScheduled { level, .. }) => text.scheduled(level),
        _ => text.not_stored().to_owned(),
    })
}

/// Lists the key, the tag and the message group key of a message.
fn properties(shared: &Shared, msg: MsgId, text: LookupText) -> String {
    let (names, message) = (&shared.names, shared.message(msg));
    let key = (message.key > 0).then(|| (text.key(), &names.keys[usize::from(message.key)]));
    let tag = (message.tag > 0).then(|| (text.tag(), &names.tags[usize::from(message.tag)]));
    let group = names.series[message.series.index()].key.as_ref();
    let all = [key, tag, group.map(|group| (text.message_group(), group))].into_iter().flatten();
    all.map(|(name, value)| format!("{name} {value}")).collect::<Vec<_>>().join(" · ")
}
