//! Sizing: the summaries of a scenario for several values of one setting, each over several seeds.
//!
//! A trial is a pure function of its number, so callers may divide the numbers among threads.

use lockstep_scenario::{Parameter, SetupError, Varied, load};
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;

use crate::index::FactIndex;
use crate::measure::Measurement;
pub use crate::measure::{Bottleneck, Throughput};
use crate::summary::{Figures, Summary};

/// The maximum number of values.
pub const MAX_VALUES: usize = 16;
/// The number of seeds unless another is requested.
pub const DEFAULT_SEEDS: u32 = 3;

/// The reason why a sweep cannot be made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SweepError {
    /// The source has errors.
    Source,
    /// The consumer group does not exist. Holds the names of those that do.
    Group(Vec<String>),
    /// There are no values, or more than [`MAX_VALUES`].
    ValueCount,
    /// The scenario cannot have this value.
    Value(String, SetupError),
    /// A value starts with a zero, so the comma before it was probably meant as part of a number.
    SplitNumber(String),
}

/// The variants of a scenario.
#[derive(Clone, Debug)]
pub struct Sweep {
    parameter: Parameter,
    group: String,
    variants: Vec<Varied>,
    seeds: u32,
}

/// One run.
#[derive(Clone, Debug, PartialEq)]
pub struct Trial {
    /// Its seed.
    pub seed: u64,
    /// The summary of all consumer groups.
    pub summary: Summary,
    /// The figures of the sweep's consumer group.
    pub figures: Figures,
    /// The limit of that group's throughput, if the run has steady traffic and takes time to process.
    pub throughput: Option<Throughput>,
    /// Whether the run reached a limit of the simulation before its end.
    pub is_cut_short: bool,
}

/// The runs of one value.
#[derive(Clone, Copy, Debug)]
pub struct Point<'a> {
    /// The value and its scenario.
    pub variant: &'a Varied,
    /// One run for each seed.
    pub trials: &'a [Trial],
}

/// Returns the names of a scenario's consumer groups; none if the source has errors.
pub fn consumer_groups(source: &str) -> Vec<String> {
    let commands = load(source).map(|program| program.commands).unwrap_or_default();
    let names = commands.into_iter().filter_map(|planned| match planned.command {
        Command::CreateGroup { name, .. } => Some(name),
        _ => None,
    });
    names.collect()
}

impl Sweep {
    /// Prepares a sweep of a consumer group, by default the first. `values` are separated by commas.
    /// The seeds count up from the scenario's own.
    ///
    /// # Errors
    /// Fails if the source, the group or a value is invalid.
    pub fn new(
        source: &str,
        group: Option<&str>,
        parameter: Parameter,
        values: &str,
        seeds: u32,
    ) -> Result<Self, SweepError> {
        load(source).map_err(|_| SweepError::Source)?;
        let groups = consumer_groups(source);
        let found = groups.iter().find(|name| group.is_none_or(|group| group == *name)).cloned();
        let group = found.ok_or(SweepError::Group(groups))?;
        let values =
            values.split([',', '，', '、']).map(str::trim).filter(|value| !value.is_empty());
        if !(1..=MAX_VALUES).contains(&values.clone().count()) {
            return Err(SweepError::ValueCount);
        }
        let variants = values.map(|value| {
            if matches!(value.as_bytes(), [b'0', b'0'..=b'9', ..]) {
                return Err(SweepError::SplitNumber(value.to_owned()));
            }
            let varied = parameter.vary(source, &group, value);
            varied.map_err(|error| SweepError::Value(value.to_owned(), error))
        });
        let variants = variants.collect::<Result<_, _>>()?;
        Ok(Self { parameter, group, variants, seeds: seeds.max(1) })
    }

    /// Returns the setting that is varied.
    pub fn parameter(&self) -> Parameter {
        self.parameter
    }

    /// Returns the name of the consumer group.
    pub fn group(&self) -> &str {
        &self.group
    }

    /// Returns the number of runs of each value.
    pub fn seeds(&self) -> u32 {
        self.seeds
    }

    /// Returns the number of runs.
    pub fn trial_count(&self) -> u32 {
        self.variants.len() as u32 * self.seeds
    }

    /// Makes the run with this number. Returns `None` from [`Self::trial_count`] on.
    pub fn trial(&self, number: u32) -> Option<Trial> {
        let program = load(&self.variants.get((number / self.seeds) as usize)?.source).ok()?;
        let seed = program.seed.wrapping_add((number % self.seeds).into());
        let mut session = Session::new(seed, program.model.clone(), program.journal());
        session.run_until(program.until_ms);
        let is_cut_short = session.is_cut_short(program.until_ms);
        let until_ms = if is_cut_short { session.world().now_ms() } else { program.until_ms };
        let index = FactIndex::of(session.facts());
        let measurement = Measurement::of(&session, &index, until_ms);
        let summary = Summary::measured(&measurement);
        let mut own = summary.clone();
        own.groups.retain(|group| group.group == self.group);
        let group = session.world().shared.names.group(&self.group);
        let figures = own.total();
        let throughput = group.and_then(|group| {
            if figures.has_many_unfinished() {
                Throughput::tightest(&measurement, group)
            } else {
                Throughput::of(&measurement, group)
            }
        });
        Some(Trial { seed, figures, summary, throughput, is_cut_short })
    }

    /// Groups the first runs by value. A value that lacks some of its runs is left out.
    pub fn points<'a>(&'a self, trials: &'a [Trial]) -> Vec<Point<'a>> {
        let runs = self.variants.iter().zip(trials.chunks_exact(self.seeds as usize));
        runs.map(|(variant, trials)| Point { variant, trials }).collect()
    }
}

impl Trial {
    /// Whether the run shows that the consumer group sustains the traffic.
    pub fn keeps_up(&self) -> bool {
        !self.falls_behind() && !self.is_cut_short && !self.figures.has_many_unfinished()
    }

    /// Whether the run shows that it does not: a backlog remains, a queue stays blocked, nothing is
    /// processed, or the traffic exceeds the capacity. A slight overload takes a long run to show in
    /// the lag. A run may show neither this nor [`Self::keeps_up`].
    pub fn falls_behind(&self) -> bool {
        let Figures { is_lag_growing, processed, waiting, .. } = self.figures;
        is_lag_growing && self.figures.has_many_unfinished()
            || self.figures.is_blocked
            || processed == 0 && waiting > 0 && !self.is_cut_short
            || self.throughput.as_ref().is_some_and(|limit| limit.rate > limit.capacity)
    }
}

impl<'a> Point<'a> {
    /// Whether the consumer group keeps up with every seed.
    pub fn keeps_up(&self) -> bool {
        self.trials.iter().all(Trial::keeps_up)
    }

    /// Whether the consumer group falls behind with any seed.
    pub fn falls_behind(&self) -> bool {
        self.trials.iter().any(Trial::falls_behind)
    }

    /// Returns the median of a figure over the seeds that have it; of two, the higher.
    pub fn median(&self, figure: impl Fn(&Figures) -> Option<i64>) -> Option<i64> {
        let mut values: Vec<i64> = self.trials.iter().filter_map(|t| figure(&t.figures)).collect();
        values.order();
        values.get(values.len() / 2).copied()
    }

    /// Returns the limit of the run with the lowest capacity.
    pub fn throughput(&self) -> Option<&'a Throughput> {
        let all = self.trials.iter().filter_map(|trial| trial.throughput.as_ref());
        all.min_by(|a, b| a.capacity.total_cmp(&b.capacity))
    }
}
