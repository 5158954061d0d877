//! The processed order of a lesson before and after a change, around their first difference.

use lockstep_scenario::Program;
use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::session::Session;
use lockstep_view::processed::{Mark, Processed};

/// Most events of a run that are compared.
const MAX_EVENTS: u32 = 30_000;
/// Most entries of a row that are compared, and the number that is shown.
const MAX_ENTRIES: usize = 500;
const SHOWN: usize = 3;

/// One outcome of a message.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outcome {
    pub label: String,
    pub mark: Mark,
    pub at_ms: Ms,
}

impl Outcome {
    /// Returns what is compared. The message ids in a mark differ between runs.
    fn key(&self) -> (&str, std::mem::Discriminant<Mark>) {
        (&self.label, std::mem::discriminant(&self.mark))
    }
}

/// The Processed column of a finished run: the outcomes by consumer group and series.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Outcomes(Vec<(String, Vec<Outcome>)>);

impl Outcomes {
    /// Runs a program to its end.
    pub(crate) fn of(program: &Program) -> Self {
        let session = Session::new(program.seed, program.model.clone(), program.journal());
        let mut session = session.with_event_limit(MAX_EVENTS);
        session.run_until(program.until_ms);
        let mut processed = Processed::default();
        processed.feed(&session);
        let (world, mut rows) = (session.world(), Vec::new());
        for (index, group) in world.shared.names.groups.iter().enumerate() {
            let id = GroupId(index as u16);
            for row in processed.rows(world, id, 0) {
                let entries = processed.window(world, id, &row, 0, MAX_ENTRIES).into_iter();
                let outcomes = entries.map(|entry| Outcome {
                    label: world.shared.label(entry.msg).to_string(),
                    mark: entry.mark,
                    at_ms: entry.at_ms,
                });
                rows.push((format!("{} {}", group.name, row.series), outcomes.collect()));
            }
        }
        Self(rows)
    }

    fn row(&self, name: &str) -> &[Outcome] {
        self.0.iter().find(|row| row.0 == name).map_or(&[], |row| &row.1)
    }
}

/// The same positions of one row in two runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Contrast {
    pub before: Vec<Outcome>,
    pub after: Vec<Outcome>,
    /// The times of the last shown outcomes, if the messages are the same in both.
    pub times: Option<[Ms; 2]>,
}

impl Contrast {
    /// Chooses the part that shows the change best: the row of `series` if it differs, else the
    /// first row whose order differs, else the first whose timing does.
    pub(crate) fn of(before: &Outcomes, after: &Outcomes, series: Option<&str>) -> Self {
        let names = || before.0.iter().chain(&after.0).map(|row| row.0.as_str());
        let is_named =
            |name: &&str| series.is_some_and(|series| name.rsplit(' ').next() == Some(series));
        let difference = |name: &str, by_time: bool| {
            let (a, b) = (before.row(name), after.row(name));
            let differs = |at: &usize| match (a.get(*at), b.get(*at)) {
                (Some(a), Some(b)) => a.key() != b.key() || by_time && a.at_ms != b.at_ms,
                _ => true,
            };
            (0..a.len().max(b.len())).find(differs).map(|at| (name.to_owned(), at))
        };
        let first = |by_time| names().find_map(|name| difference(name, by_time));
        let named = |by_time| names().filter(is_named).find_map(|name| difference(name, by_time));
        let found =
            named(false).or_else(|| named(true)).or_else(|| first(false)).or_else(|| first(true));
        let Some((name, at)) = found.or_else(|| Some((names().next()?.to_owned(), 0))) else {
            return Self::default();
        };
        let longest = before.row(&name).len().max(after.row(&name).len());
        let from = at.saturating_sub(1).min(longest.saturating_sub(SHOWN));
        let part = |run: &Outcomes| {
            run.row(&name).iter().skip(from).take(SHOWN).cloned().collect::<Vec<_>>()
        };
        let (before, after) = (part(before), part(after));
        let is_same = before.iter().map(Outcome::key).eq(after.iter().map(Outcome::key));
        let times =
            before.last().zip(after.last()).map(|(a, b)| [a.at_ms, b.at_ms]).filter(|_| is_same);
        Self { before, after, times }
    }
}
