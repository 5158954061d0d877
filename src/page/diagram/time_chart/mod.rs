//! The time chart of a step: what a few entities do around it, read from the facts.

mod consumers;
mod log;
mod messages;
mod producers;
mod queries;
mod queues;
mod replay;
mod requests;
mod row;
mod size;
mod text;
mod timers;

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::command::{Command, HandlerRule};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;

use crate::diagram::outline::Outline;
use crate::diagram::scene::{ChartCue, Cue, Parts, Target, named};
use crate::i18n::Locale;
use crate::i18n::sentence::Speaker;
use crate::lesson::scenario::{Scenario, lang};
pub(crate) use replay::Replay;
use replay::{Observation, Observed};
pub(crate) use row::{Bar, BarKind, ChartRow};
pub(crate) use text::ChartText;

/// A longer run has no chart, because each row reads the facts from the start.
const MAX_FACTS: usize = 20_000;

/// A call that gets fewer CSS px has no room for its label. A series of them becomes one bar.
const SHORT_CALL_W: f64 = 40.0;

#[derive(Debug)]
pub(crate) struct TimeChart {
    pub title: &'static str,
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

    /// Returns the chart that a step will have when the run has reached it.
    fn on_arrival(source: &ChartSource<'_>, cue: &Cue, session: &Session) -> Option<Self> {
        let ChartCue { step_ms, until_ms, .. } = *cue.chart.as_ref()?;
        let replay = source.outline.replay(until_ms, || Replay::of(session, until_ms))?;
        let run = &Run::of(&replay.session, &replay.index);
        let arrived =
            ChartSource { run, event: replay.session.event(), now_ms: step_ms, ..*source };
        Self::of(&arrived, &Cue { is_settled: true, ..cue.clone() }, session)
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
            title: source.text().title(),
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

    /// Returns the message that fails the batch in which `msg` starts at a time.
    fn failing_message(&self, own_group: GroupId, msg: MsgId, at_ms: Ms) -> Option<MsgId> {
        let mut simultaneous = self.observations().iter().filter(|one| one.at_ms == at_ms);
        simultaneous.find_map(|observation| match &observation.what {
            Observed::FailingBatch { group, batch, failing } => {
                (*group == own_group && batch.contains(&msg)).then_some(*failing)
            }
            _ => None,
        })
    }

    /// Whether a classic consumer has a queue before an event.
    fn has_queue(&self, id: ClientId, own: MessageQueue, event: u32) -> bool {
        let earlier = self.facts().iter().rev().skip_while(|record| record.event >= event);
        let mut changes = earlier.filter_map(|record| match record.fact {
            Fact::QueueAdded { client, queue, .. } if (client, queue) == (id, own) => Some(true),
            Fact::QueueDropped { client, queue, .. } if (client, queue) == (id, own) => Some(false),
            _ => None,
        });
        changes.next() == Some(true)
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
                Subject::Producer(id) => rows.push(producers::sends(self, id)),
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

        let calls = consumers::calls(self, id, only_queue);
        let has_other_rows = parts.requests || parts.queries;
        if !calls.is_empty_in(chart) || !has_other_rows {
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
                row.mark(record.at_ms, BarKind::Sentence, sentence);
            }
        }
        row
    }
}
