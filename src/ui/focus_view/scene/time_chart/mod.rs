//! The time chart of a step: what a few entities do around it, read from the facts.

mod clients;
mod queues;
mod requests;
mod text;

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::command::{Command, HandlerRule};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_sim::world::World;
use lockstep_view::lifecycle::{Lifecycle, State};

use super::cue::ChartCue;
use super::{named, Cue, Target};
use crate::i18n::sentence::Speaker;
use crate::i18n::{span, Locale};
use crate::state::lesson::scenario::{lang, Scenario};
use crate::ui::focus_view::text::state_name;
use text::ChartText;

/// A longer run has no chart, because each row reads the facts from the start.
const MAX_FACTS: usize = 20_000;
/// A longer run has no chart of what follows a step, because that is played in one go.
const MAX_EVENTS_AHEAD: u32 = 12_000;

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
    Alert,
}

/// The inputs of a chart.
pub(crate) struct ChartSource<'a> {
    pub scenario: &'a Scenario,
    pub run: &'a Run<'a>,
    /// A state that has the names of the whole run.
    pub furthest: &'a World,
    /// The last event and the time that the diagram shows.
    pub event: u32,
    pub now_ms: Ms,
    pub group: Option<GroupId>,
    pub locale: Locale,
    /// The width of the chart, in CSS px.
    pub width: f64,
}

impl TimeChart {
    pub(crate) fn of(source: &ChartSource<'_>, cue: &Cue) -> Option<Self> {
        let chart = cue.chart.as_ref()?;
        if chart.from_ms >= chart.until_ms || source.facts().len() > MAX_FACTS {
            return None;
        }

        // Beside a queue or a lock, a consumer's row has only the work on that queue.
        let only_queue = chart.rows.iter().find_map(|row| match row {
            Target::Entity(Subject::Queue(queue) | Subject::Lock(queue)) => Some(*queue),
            _ => None,
        });

        let mut rows = Vec::from_iter(cue.parts.changes.then(|| source.changes()));
        for target in &chart.rows {
            rows.extend(source.row(*target, only_queue));
            if let (Target::Entity(Subject::Client(id)), true) = (target, cue.parts.requests) {
                rows.pop_if(|calls| calls.bars.iter().all(|bar| bar.until_ms < chart.from_ms));
                rows.push(requests::row(source, *id, only_queue, chart.from_ms, cue.parts.members));
            }
        }
        if cue.parts.pulls || cue.parts.receives || cue.parts.pauses {
            rows.extend(only_queue.map(|queue| queues::long_polls(source, queue)));
        }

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

    /// Like [`Self::of`], but a step at rest also has what follows it, if its chart ends later.
    pub(crate) fn looking_ahead(
        source: &ChartSource<'_>,
        cue: &Cue,
        session: &Session,
    ) -> Option<Self> {
        let ChartCue { step_ms, until_ms, .. } = *cue.chart.as_ref()?;
        if !cue.is_settled || !(step_ms..until_ms).contains(&source.now_ms) {
            return Self::of(source, cue);
        }

        let (journal, injected) = (session.journal().to_vec(), session.injected().to_vec());
        let later = Session::replay(session.seed(), session.model().clone(), journal, injected);
        let mut later = later.unwatched().with_event_limit(MAX_EVENTS_AHEAD);
        later.run_until(until_ms);
        if later.is_cut_short(until_ms) {
            return Self::of(source, cue);
        }

        let index = FactIndex::of(later.facts());
        let run = &Run::of(&later, &index);
        let whole = ChartSource { run, event: later.event(), now_ms: until_ms, ..*source };
        let ahead = Some((source.now_ms, source.text().what_follows()));
        Self::of(&whole, cue).map(|chart| Self { ahead, ..chart })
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

    fn row(&self, target: Target, only_queue: Option<MessageQueue>) -> Option<ChartRow> {
        let Target::Entity(subject) = target else { return None };
        match subject {
            Subject::Message(msg) => Some(self.states(msg)),
            Subject::Queue(queue) => Some(queues::offsets(self, queue)),
            Subject::Lock(queue) => Some(queues::holders(self, queue)),
            Subject::Client(id) => Some(clients::calls(self, id, only_queue)),
            Subject::Producer(id) => Some(clients::sends(self, id)),
            Subject::MessageGroup(_) | Subject::Level(_) => None,
        }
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
                if matches!(record.fact, Fact::CommandRefused { .. }) {
                    sentence = self.text().rejected(&sentence);
                }
                row.mark(record.at_ms, BarKind::Change, sentence);
            }
        }
        row
    }

    fn states(&self, msg: MsgId) -> ChartRow {
        let name = named(self.furthest, msg);
        let mut row = ChartRow::new(name.label.to_string());
        if !Subject::Message(msg).is_in(self.run.world) {
            return row;
        }

        let is_transactional = self.run.world.shared.message(msg).transaction;
        let name_of = |state| state_name(state, is_transactional, self.locale);

        let visits = Lifecycle::of(self.run, msg, self.group).visits;
        for visit in
            visits.iter().take_while(|visit| visit.event.is_none_or(|event| event <= self.event))
        {
            if let Some(bar) = row.end(visit.from_ms, None) {
                bar.add_duration();

                let is_attempt = matches!(bar.kind, BarKind::Message(_));
                let is_withheld = |fact| matches!(fact, Fact::Pop(PopFact::DeadOnReceive { msg: own, .. }) if own == msg);
                let has_failed = is_attempt
                    && matches!(visit.state, State::WaitingForRetry | State::DeadLetter)
                    && !(visit.state.is_final() && self.has_fact(visit.from_ms, is_withheld));
                if has_failed {
                    let has_expired = visit.event.is_none();
                    let text = self.text();
                    let label = if has_expired { text.timed_out() } else { text.failed() };
                    bar.kind = BarKind::Alert;
                    bar.labels = vec![format!("{} → {label}", bar.name()), label.to_owned()];
                }
                row.bars.pop_if(|bar| bar.is_event() && !has_failed);
            }

            let kind = match visit.state {
                State::InFlight => BarKind::Message(name.hue),
                State::Scheduled | State::Blocked | State::WaitingForRetry => BarKind::Waiting,
                State::DeadLetter | State::Skipped | State::Discarded => BarKind::Alert,
                _ => BarKind::Plain,
            };
            let is_lost = visit.state == State::Discarded
                && self.has_fact(
                    visit.from_ms,
                    |fact| matches!(fact, Fact::MessageLost { msg: own, .. } if own == msg),
                );
            let label = if is_lost { self.text().lost() } else { name_of(visit.state) };
            let bar = row.start(visit.from_ms, kind, label);
            if visit.state.is_final() {
                bar.until_ms = visit.from_ms;
            }
        }

        self.mark_broker_events(&mut row, msg);
        row
    }

    fn has_fact(&self, at_ms: Ms, is_wanted: impl Fn(Fact) -> bool) -> bool {
        self.facts().iter().any(|record| record.at_ms == at_ms && is_wanted(record.fact))
    }

    /// Adds what a broker does with a message within one of its states.
    fn mark_broker_events(&self, row: &mut ChartRow, own: MsgId) {
        let text = self.text();
        let mut due = None;

        for &FactRecord { at_ms, fact, .. } in self.facts() {
            match fact {
                Fact::MessageScheduled { msg, due_ms, .. } if msg == own => due = Some(due_ms),
                Fact::MessagePutBack { msg, .. } if msg == own => {
                    if let Some(due_ms) = due.filter(|due_ms| *due_ms < at_ms) {
                        let bar = row.start(due_ms, BarKind::Plain, text.awaits_timer());
                        bar.until_ms = at_ms;
                        bar.add_duration();
                    }
                }
                Fact::Pop(PopFact::Revived { msg, group, .. })
                    if msg == own && Some(group) == self.group =>
                {
                    row.mark(at_ms, BarKind::Plain, text.copied_for_retry());
                }
                _ => {}
            }
        }
    }
}
