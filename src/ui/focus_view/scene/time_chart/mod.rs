//! The time chart of a step: what a few entities do around it, read from the facts.

mod clients;
mod log;
mod messages;
mod queries;
mod queues;
mod replay;
mod requests;
mod text;
mod timers;

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::command::{Command, HandlerRule};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_sim::world::World;

use super::cue::{ChartCue, Parts};
use super::{named, Cue, Outline, Target};
use crate::i18n::sentence::Speaker;
use crate::i18n::{span, Locale};
use crate::state::lesson::scenario::{lang, Scenario};
use replay::Observation;
pub(crate) use replay::Replay;
use text::ChartText;

/// A longer run has no chart, because each row reads the facts from the start.
const MAX_FACTS: usize = 20_000;

/// A call that gets fewer CSS px has no room for its label. A series of them becomes one bar.
const SHORT_CALL_W: f64 = 40.0;
/// Most messages or events that one label lists.
const MAX_LISTED: usize = 4;

/// The end of a bar that no fact has ended yet.
const OPEN_MS: Ms = Ms::MAX;

#[derive(Debug)]
pub(crate) struct TimeChart {
    pub from_ms: Ms,
    pub until_ms: Ms,
    /// The time up to which the rows are filled.
    pub now_ms: Ms,
    /// The instant of the diagram and the label of the time after it, if the rows go on beyond it.
    pub ahead: Option<(Ms, &'static str)>,
    /// Whether the chart ends before the instant that the diagram shows.
    pub is_past: bool,
    /// Whether the clock runs. It is then ahead of the chart, which changes only with events.
    pub is_playing: bool,
    pub rows: Vec<ChartRow>,
}

#[derive(Debug)]
pub(crate) struct ChartRow {
    pub title: String,
    pub bars: Vec<Bar>,
}

/// An activity or, without a duration, an event.
#[derive(Clone, Debug)]
pub(crate) struct Bar {
    pub from_ms: Ms,
    pub until_ms: Ms,
    pub kind: BarKind,
    /// Alternatives, longest first.
    pub labels: Vec<String>,
    /// The message by which a later fact finds the bar.
    msg: Option<MsgId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BarKind {
    /// Work on a message of this colour.
    Message(u8),
    Plain,
    Waiting,
    /// An event whose sentence needs a line of its own.
    Change,
    /// One of a series of events, which has a label only if there is room beside it.
    Tick,
    Alert,
}

/// The inputs of a chart.
pub(crate) struct ChartSource<'a> {
    pub scenario: &'a Scenario,
    pub run: &'a Run<'a>,
    pub outline: &'a Outline,
    /// The run up to the end of the chart, unless it is too long.
    pub replay: Option<&'a Replay>,
    /// The last event and the time that the diagram shows.
    pub event: u32,
    pub now_ms: Ms,
    pub group: Option<GroupId>,
    pub locale: Locale,
    /// The width of the chart, in CSS px.
    pub width: f64,
}

impl TimeChart {
    /// Returns the chart of a step. At rest, it includes what follows the step, if it ends later.
    pub(crate) fn of(source: &ChartSource<'_>, cue: &Cue, session: &Session) -> Option<Self> {
        let ChartCue { step_ms, until_ms, .. } = *cue.chart.as_ref()?;
        let replay = source.outline.replay(until_ms, || Replay::of(session, until_ms));
        let source = &ChartSource { replay: replay.as_deref(), ..*source };

        let looks_ahead = cue.is_settled && (step_ms..until_ms).contains(&source.now_ms);
        let Some(replay) = source.replay.filter(|_| looks_ahead) else {
            return Self::up_to_now(source, cue);
        };

        let run = &Run::of(&replay.session, &replay.index);
        let whole = ChartSource { run, event: replay.session.event(), now_ms: until_ms, ..*source };
        let ahead = Some((source.now_ms, source.text().what_follows()));
        Self::up_to_now(&whole, cue).map(|chart| Self { ahead, ..chart })
    }

    fn up_to_now(source: &ChartSource<'_>, cue: &Cue) -> Option<Self> {
        let chart = cue.chart.as_ref()?;
        if chart.from_ms >= chart.until_ms || source.facts().len() > MAX_FACTS {
            return None;
        }

        let mut rows = source.rows(chart, cue.parts);
        let now_ms = source.now_ms.min(chart.until_ms);
        let short_call_ms =
            ((chart.until_ms - chart.from_ms) as f64 * SHORT_CALL_W / source.width) as Ms;
        for row in &mut rows {
            row.bars.retain(|bar| {
                bar.from_ms.max(chart.from_ms) <= now_ms
                    && (bar.until_ms > chart.from_ms || bar.from_ms == chart.from_ms)
            });
            row.join_events();
            row.join_series(short_call_ms);
        }

        let is_past = source.now_ms > chart.until_ms;
        let is_playing = !cue.is_settled;
        Some(Self {
            from_ms: chart.from_ms,
            until_ms: chart.until_ms,
            now_ms,
            ahead: None,
            is_past,
            is_playing,
            rows,
        })
    }

    /// Returns the instant that the diagram shows, if the chart marks it.
    pub(crate) fn present_ms(&self) -> Option<Ms> {
        let present_ms = self.ahead.map_or(self.now_ms, |(at_ms, _)| at_ms);
        (!self.is_past && !self.is_playing).then_some(present_ms)
    }
}

impl ChartRow {
    fn new(title: String) -> Self {
        Self { title, bars: Vec::new() }
    }

    fn start(&mut self, from_ms: Ms, kind: BarKind, label: impl Into<String>) -> &mut Bar {
        self.bars.push_mut(Bar {
            from_ms,
            until_ms: OPEN_MS,
            kind,
            labels: vec![label.into()],
            msg: None,
        })
    }

    fn mark(&mut self, at_ms: Ms, kind: BarKind, label: impl Into<String>) {
        self.start(at_ms, kind, label).until_ms = at_ms;
    }

    /// Ends the oldest running bar of a message, or without one.
    fn end(&mut self, at_ms: Ms, msg: Option<MsgId>) -> Option<&mut Bar> {
        let bar = self.bars.iter_mut().find(|bar| bar.msg == msg && bar.until_ms > at_ms)?;
        bar.until_ms = at_ms;
        Some(bar)
    }

    fn end_named(&mut self, at_ms: Ms, name: &str) {
        if let Some(bar) =
            self.bars.iter_mut().find(|bar| bar.name() == name && bar.until_ms > at_ms)
        {
            bar.until_ms = at_ms;
        }
    }

    fn is_empty_in(&self, chart: &ChartCue) -> bool {
        self.bars.iter().all(|bar| bar.until_ms < chart.from_ms || bar.from_ms > chart.until_ms)
    }

    fn end_all(&mut self, at_ms: Ms) {
        for bar in &mut self.bars {
            bar.until_ms = bar.until_ms.min(at_ms);
        }
    }

    /// Lists the events of one instant in one label, so that it keeps their order.
    fn join_events(&mut self) {
        let is_simultaneous = |one: &Bar, next: &Bar| {
            one.is_event()
                && next.is_event()
                && one.from_ms == next.from_ms
                && one.kind != BarKind::Change
                && next.kind != BarKind::Change
        };
        self.bars = self.bars.chunk_by(is_simultaneous).map(Bar::joined).collect();
    }

    /// Replaces each series of short, successful calls without a pause with one bar.
    fn join_series(&mut self, longest_ms: Ms) {
        let is_short = |bar: &Bar| {
            bar.msg.is_some()
                && bar.kind != BarKind::Alert
                && (1..=longest_ms).contains(&(bar.until_ms - bar.from_ms))
        };

        // Of parallel calls, the next in the list can be that of another queue.
        let is_parallel = self.bars.windows(2).any(|pair| {
            is_short(&pair[0]) && is_short(&pair[1]) && pair[1].from_ms < pair[0].until_ms
        });
        let continues = |one: &Bar, next: &Bar| {
            is_short(one)
                && is_short(next)
                && one.until_ms == next.from_ms
                && (!is_parallel || one.kind == next.kind)
        };
        self.bars = self.bars.chunk_by(continues).map(Bar::joined).collect();
    }

    /// Returns the row in words, for a screen reader.
    pub(crate) fn in_words(&self) -> String {
        let bars: Vec<_> = self
            .bars
            .iter()
            .map(|bar| format!("{} {}", span(bar.from_ms), bar.labels[0]))
            .collect();
        format!("{}: {}", self.title, bars.join("; "))
    }
}

impl Bar {
    /// Returns one bar for several that follow each other.
    fn joined(all: &[Self]) -> Self {
        let [first, .., last] = all else { return all[0].clone() };
        let mut names: Vec<&str> = Vec::new();
        for bar in all {
            let name = if bar.is_event() { &bar.labels[0] } else { bar.name() };
            if bar.msg.is_some() || !names.contains(&name) {
                names.push(name);
            }
        }

        let mut labels = Vec::from_iter((names.len() <= MAX_LISTED).then(|| names.join(", ")));
        if all.iter().all(|bar| bar.msg.is_some() && bar.kind != BarKind::Alert) {
            labels.push(format!("{} … {}", first.name(), last.name()));
        } else {
            let counts = (1..names.len().min(MAX_LISTED)).rev();
            labels.extend(counts.map(|count| format!("{} …", names[..count].join(", "))));
        }

        let kind =
            if all.iter().all(|bar| bar.kind == first.kind) { first.kind } else { BarKind::Plain };
        Self { until_ms: last.until_ms, kind, labels, ..*first }
    }

    pub(crate) fn is_event(&self) -> bool {
        self.from_ms == self.until_ms
    }

    fn name(&self) -> &str {
        self.labels.last().map_or("", String::as_str)
    }

    /// Adds a longer label, which ends with a detail.
    fn add_detail(&mut self, detail: &str) {
        self.labels.insert(0, format!("{} · {detail}", self.labels[0]));
    }

    fn add_duration(&mut self) {
        if self.until_ms > self.from_ms {
            self.add_detail(&span(self.until_ms - self.from_ms));
        }
    }

    fn fail(&mut self, reason: &str) {
        self.kind = BarKind::Alert;
        self.add_detail(reason);
    }
}

impl ChartSource<'_> {
    fn facts(&self) -> &[FactRecord] {
        let all = self.run.facts;
        &all[..all.partition_point(|record| record.event <= self.event)]
    }

    /// Returns the facts up to the end of the chart, as far as they are known.
    fn whole_facts(&self) -> &[FactRecord] {
        self.replay.map_or(self.run.facts, |replay| replay.session.facts())
    }

    fn observations(&self) -> &[Observation] {
        let all = self.replay.map_or(&[][..], |replay| &replay.observations);
        &all[..all.partition_point(|observation| observation.event <= self.event)]
    }

    /// Returns a state that has the names of the whole run.
    fn furthest(&self) -> &World {
        &self.outline.world
    }

    fn text(&self) -> ChartText {
        ChartText(self.locale)
    }

    fn display_name(&self, name: &str) -> String {
        let label = self.scenario.presentation().label(name);
        label.map_or(name, |label| label.get(lang(self.locale))).to_owned()
    }

    /// Starts a bar with the label and the colour of a message.
    fn start_work<'a>(&self, row: &'a mut ChartRow, from_ms: Ms, msg: MsgId) -> &'a mut Bar {
        let name = named(self.run.world, msg);
        let bar = row.start(from_ms, BarKind::Message(name.hue), &*name.label);
        bar.msg = Some(msg);
        bar
    }

    fn rows(&self, chart: &ChartCue, parts: Parts) -> Vec<ChartRow> {
        // Beside a queue or a lock, a consumer's row has only the work on that queue.
        let only_queue = chart.rows.iter().find_map(|row| match row {
            Target::Entity(Subject::Queue(queue) | Subject::Lock(queue)) => Some(*queue),
            _ => None,
        });

        let mut rows = Vec::from_iter(parts.changes.then(|| self.changes()));
        for target in &chart.rows {
            let Target::Entity(subject) = *target else { continue };
            match subject {
                Subject::Message(msg) => rows.push(messages::states(self, msg)),
                Subject::Queue(queue) => rows.extend(queues::offsets(self, queue)),
                Subject::Lock(queue) => rows.push(queues::holders(self, queue)),
                Subject::Client(id) => rows.extend(self.consumer(id, only_queue, chart, parts)),
                Subject::Producer(id) => rows.push(clients::sends(self, id)),
                Subject::MessageGroup(_) | Subject::Level(_) => {}
            }
        }

        if parts.pulls || parts.receives || parts.pauses {
            let polls = only_queue.map(|queue| queues::long_polls(self, queue));
            rows.extend(polls.filter(|row| !row.is_empty_in(chart)));
        }
        if parts.timers {
            rows.extend(timers::ticks(self, chart));
        }
        rows
    }

    fn consumer(
        &self,
        id: ClientId,
        only_queue: Option<MessageQueue>,
        chart: &ChartCue,
        parts: Parts,
    ) -> Vec<ChartRow> {
        let mut rows = Vec::new();
        if let Some(queue) = only_queue.filter(|_| parts.timers) {
            rows.extend(timers::own_leases(self, id, queue));
        }

        let calls = clients::calls(self, id, only_queue);
        if !calls.is_empty_in(chart) || !parts.requests && !parts.queries {
            rows.push(calls);
        }

        if parts.queries {
            rows.push(queries::row(self, id, only_queue, !parts.offsets));
        }
        if parts.requests {
            rows.push(requests::row(self, id, only_queue, chart, parts));
        }
        if chart.has_client_log {
            rows.push(log::row(self, id));
        }
        rows
    }

    /// Returns the commands that act on the system, and not through one of its clients.
    fn changes(&self) -> ChartRow {
        let speaker = Speaker { world: self.run.world, locale: self.locale };
        let mut row = ChartRow::new(self.text().changes().to_owned());

        for record in self.facts().iter().filter(|record| record.at_ms > 0) {
            let (Fact::CommandApplied { index } | Fact::CommandRefused { index }) = record.fact
            else {
                continue;
            };
            let (_, command) = &self.run.journal[index as usize];
            let is_of_client = matches!(
                command,
                Command::Send { .. }
                    | Command::SendTransaction { .. }
                    | Command::StartConsumer { .. }
                    | Command::StopConsumer { .. }
                    | Command::Pop(_)
            );
            if !is_of_client {
                let mut sentence = speaker.command(command).replace('`', "");
                // The sentence names only the message, as if the rule were for every group.
                if let Command::Handle(HandlerRule { label: Some(_), group: Some(group), .. }) =
                    command
                {
                    sentence = self
                        .locale
                        .pick(format!("{group}: {sentence}"), format!("{group}：{sentence}"));
                }
                if let Command::ResetOffset { force, .. } = command {
                    sentence = self.text().requested(*force, &sentence);
                }
                if matches!(record.fact, Fact::CommandRefused { .. }) {
                    sentence = self.text().rejected(&sentence);
                }
                row.mark(record.at_ms, BarKind::Change, sentence);
            }
        }
        row
    }
}
