//! The row of the lines that a consumer logs.

use lockstep_sim::base::ids::ClientId;
use lockstep_view::client_log;

use super::{BarKind, ChartRow, ChartSource};

pub(super) fn row(source: &ChartSource<'_>, id: ClientId) -> ChartRow {
    let text = source.text();
    let name = source.display_name(&source.furthest().shared.names.clients[id.index()]);
    let mut row = ChartRow::new(text.log_of(&name));
    let mut sentences = Vec::new();

    for record in source.facts() {
        let Some(line) = client_log::line(source.run.world, record) else { continue };
        if line.client != id {
            continue;
        }

        // The values that follow the sentence have no room.
        let clauses: Vec<&str> =
            line.text.split(", ").take_while(|clause| !clause.contains('=')).collect();
        let sentence = format!("{} {}", line.level.name(), clauses.join(", "));
        if !sentences.contains(&sentence) {
            row.mark(record.at_ms, BarKind::Sentence, &sentence);
            sentences.push(sentence);
        } else if row.bars.last().is_none_or(|previous| previous.from_ms < record.at_ms) {
            row.mark(record.at_ms, BarKind::Tick, text.again());
        }
    }
    row
}
