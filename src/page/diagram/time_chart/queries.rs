//! The row of the broker's answers to a classic consumer's queries.

use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_sim::runtime::names::TopicUse;

use super::replay::{Answer, Observed};
use super::{BarKind, ChartRow, ChartSource};

/// Returns the broker's answers to a consumer's queries of its offsets, or else of its group's members.
pub(super) fn row(
    source: &ChartSource<'_>,
    id: ClientId,
    only_queue: Option<MessageQueue>,
    is_of_members: bool,
) -> ChartRow {
    let text = source.text();
    let names = &source.furthest().shared.names;
    let name_of = |id: &ClientId| source.display_name(&names.clients[id.index()]);
    let client_id = |id: &ClientId| names.fixed_client_id(*id).map_or(name_of(id), str::to_owned);
    let is_shown = |queue: &MessageQueue| {
        !is_of_members
            && names.topics[queue.topic.index()].usage == TopicUse::User
            && only_queue.is_none_or(|only| only == *queue)
    };

    let mut row = ChartRow::new(text.queries_of(&name_of(&id)));
    for observation in source.observations() {
        let Observed::Answer { client, answer } = &observation.what else { continue };
        let label = match answer {
            _ if names.clients[client.index()] != names.clients[id.index()] => continue,
            Answer::Offset(queue, offset) if is_shown(queue) => {
                text.offset_answer(queue.id, *offset)
            }
            Answer::MaxOffset(queue, offset) if is_shown(queue) => {
                text.max_offset_answer(queue.id, *offset)
            }
            Answer::Members(members) if is_of_members => {
                let ids: Vec<String> = members.iter().map(client_id).collect();
                text.members_answer(&ids.join(", "))
            }
            _ => continue,
        };

        // A consumer that has the queue already asks only for its first pull.
        let is_again = match answer {
            Answer::Offset(queue, _) | Answer::MaxOffset(queue, _) => {
                source.has_queue(*client, *queue, observation.event)
            }
            Answer::Members(_) => false,
        };
        let label = if is_again { text.at_first_pull(&label) } else { label };

        // A rebalance asks once for each topic.
        if row.bars.last().is_none_or(|previous| previous.labels[0] != label) {
            row.mark(observation.at_ms, BarKind::Sentence, label);
        }
    }
    row
}
