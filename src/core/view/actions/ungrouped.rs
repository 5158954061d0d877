//! Delayed manual sends from a gRPC producer, whose message builder accepts a delay only without a
//! message group.

use lockstep_analysis::explain::Run;
use lockstep_sim::protocol::command::Command;

use super::Draft;
use super::route_preview::SeriesChoice;

impl Draft {
    /// Returns the commands that send the same messages without a message group, if the form is
    /// valid but the producer would reject its combination of delay and message group.
    pub fn ungrouped_commands(&self, run: &Run<'_>) -> Option<Vec<Command>> {
        let (world, names) = (run.world, &run.world.shared.names);
        let producer = world.producers.get(names.producer(&self.producer)?.index())?;
        let is_delayed = |command: &Command| {
            matches!(command, Command::Send { messages, .. }
                if messages.iter().any(|message| message.delay_level > 0 || message.timer_delay_ms > 0))
        };
        let has_group = SeriesChoice::of(run, &self.series).ok()?.group(run).key.is_some();
        if !(has_group
            && producer.is_grpc(&world.shared)
            && self.commands(run).ok()?.iter().any(is_delayed))
        {
            return None;
        }
        let is_declared = |name: &str| {
            let declares = |command: &Command| matches!(command, Command::NameMessageGroup { series, .. } if series == name);
            run.journal.iter().any(|(_, command)| declares(command))
        };
        // Loads never generate these names.
        let (series, is_new) = ('d'..='z').map(|letter| format!("{letter}-")).find_map(|name| {
            match names.series(&name) {
                Some(id) => names.series[id.index()].key.is_none().then_some((name, false)),
                None => (!is_declared(&name)).then_some((name, true)),
            }
        })?;
        let sends = Self { series: series.clone(), ..self.clone() }.commands(run).ok()?;
        let declaration = is_new.then_some(Command::NameMessageGroup { series, key: None });
        Some(declaration.into_iter().chain(sends).collect())
    }
}
