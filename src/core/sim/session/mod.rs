//! A run and its history: stepping, seeking, command injection and undo. The journal determines the
//! run; snapshots only speed up seeking.

#[cfg(test)]
pub(crate) mod scaling_tests;
mod snapshots;

use std::rc::Rc;

use snapshots::Snapshots;

use crate::base::ids::Ms;
use crate::model::Model;
use crate::monitor::invariants::{Checks, Violation};
use crate::monitor::tracker::{GuaranteeMonitor, MonitorView};
use crate::protocol::command::Command;
use crate::protocol::event::Event;
use crate::protocol::fact::FactRecord;
use crate::world::World;

/// Initial number of events between snapshots.
pub const SNAPSHOT_INTERVAL: u32 = 512;
/// Maximum number of snapshots. When exceeded, every other one is dropped and the interval doubles.
pub const MAX_SNAPSHOTS: usize = 256;
/// Memory budget of a run's snapshots, in bytes. Exceeding it has the same effect as exceeding
/// [`MAX_SNAPSHOTS`].
pub const MAX_SNAPSHOT_BYTES: usize = 64 * 1024 * 1024;
/// Maximum size of a snapshot for each event of the interval. A larger state is copied less often,
/// so that snapshots add a bounded cost to each event.
pub const MAX_SNAPSHOT_BYTES_PER_EVENT: usize = 512;
/// Distance, in events, between a backward step and the extra snapshot taken for further steps.
const REWIND_MARGIN_EVENTS: u32 = 64;
/// Default limit on the number of events in a run.
pub const MAX_EVENTS: u32 = 4_000_000;
/// Default limit on the number of facts in a run. One event can record a fact for every queue.
pub const MAX_FACTS: u64 = 8_000_000;
/// Default limit on the number of events that are scheduled at one time. One event can schedule
/// another for every consumer or queue.
pub const MAX_SCHEDULED_EVENTS: u64 = 1_000_000;

/// A limit that ends a run early.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunLimit {
    /// [`MAX_EVENTS`].
    Events,
    /// [`MAX_FACTS`].
    Facts,
    /// [`MAX_SCHEDULED_EVENTS`].
    ScheduledEvents,
}

/// A command injected during the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Injected {
    /// The event after which it took effect.
    pub after_event: u32,
    /// Its index in the journal.
    pub index: u32,
}

/// A run with its recorded history.
pub struct Session {
    seed: u64,
    model: Model,
    journal: Vec<(Ms, Command)>,
    injected: Vec<Injected>,
    world: World,
    facts: Vec<FactRecord>,
    /// For each recorded event: its time, and the number of facts up to its end.
    events: Vec<(Ms, u32)>,
    checks: Checks,
    watch: GuaranteeMonitor,
    watched: bool,
    snapshots: Snapshots,
    /// Extra snapshot shortly before the current event, so repeated backward steps replay few
    /// events. In a long run, regular snapshots are thousands of events apart.
    rewind_snapshot: Option<Rc<World>>,
    generation: u32,
    event_limit: u32,
}

impl Session {
    /// Creates a run positioned before its first event, with `commands` scheduled at their times.
    pub fn new(seed: u64, model: Model, commands: Vec<(Ms, Command)>) -> Self {
        Self::replay(seed, model, commands, Vec::new())
    }

    /// Creates a run from a journal that includes injected commands.
    pub fn replay(
        seed: u64,
        model: Model,
        journal: Vec<(Ms, Command)>,
        injected: Vec<Injected>,
    ) -> Self {
        let mut world = World::new(seed, model.clone());
        for (index, (at_ms, _)) in journal.iter().enumerate() {
            let index = index as u32;
            if !injected.iter().any(|i| i.index == index) {
                world.schedule_command(*at_ms, index);
            }
        }
        Self {
            seed,
            model,
            journal,
            injected,
            snapshots: Snapshots::new(&world),
            world,
            facts: Vec::new(),
            events: Vec::new(),
            checks: Checks::default(),
            watch: GuaranteeMonitor::default(),
            watched: true,
            rewind_snapshot: None,
            generation: 0,
            event_limit: MAX_EVENTS,
        }
    }

    /// Seed of the run.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The model that the run began with.
    pub fn model(&self) -> &Model {
        &self.model
    }

    /// All commands. Together with [`Session::injected`] and the seed, they determine the run.
    pub fn journal(&self) -> &[(Ms, Command)] {
        &self.journal
    }

    /// The journal's commands that were injected during the run.
    pub fn injected(&self) -> &[Injected] {
        &self.injected
    }

    /// The current state.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Hash of the run up to the current event.
    pub fn hash(&self) -> u64 {
        self.world.hash()
    }

    /// Number of the current event; 0 before the first.
    pub fn event(&self) -> u32 {
        self.world.event()
    }

    /// Number of the last recorded event, which may be later than the current one.
    pub fn recorded_events(&self) -> u32 {
        self.events.len() as u32
    }

    /// Returns the event of the snapshot from which a seek to `event` replays.
    pub fn snapshot_event(&self, event: u32) -> u32 {
        self.snapshots.latest_at(event).event()
    }

    /// Counter incremented whenever recorded history is replaced.
    pub fn generation(&self) -> u32 {
        self.generation
    }

    /// Facts up to the current event, in order.
    pub fn facts(&self) -> &[FactRecord] {
        &self.facts[..self.facts_until(self.world.event())]
    }

    /// All recorded facts, including those after the current event.
    pub fn recorded_facts(&self) -> &[FactRecord] {
        &self.facts
    }

    /// Facts of one recorded event.
    pub fn facts_of(&self, event: u32) -> &[FactRecord] {
        match event {
            0 => &[],
            _ => &self.facts[self.facts_until(event - 1)..self.facts_until(event)],
        }
    }

    fn facts_until(&self, event: u32) -> usize {
        match event {
            0 => 0,
            _ => self.events.get(event as usize - 1).map_or(self.facts.len(), |(_, n)| *n as usize),
        }
    }

    /// Time of a recorded event; None for 0 and for events not yet recorded.
    pub fn event_at(&self, event: u32) -> Option<Ms> {
        self.events.get(event.checked_sub(1)? as usize).map(|(at_ms, _)| *at_ms)
    }

    /// Violations up to the current event.
    pub fn violations(&self) -> &[Violation] {
        let all = self.checks.violations();
        let current = self.world.event();
        &all[..all.partition_point(|v| v.event <= current)]
    }

    /// Violations of the whole recorded run.
    pub fn recorded_violations(&self) -> &[Violation] {
        self.checks.violations()
    }

    /// The guarantee monitor's results up to the current event.
    pub fn watch(&self) -> MonitorView<'_> {
        self.watch.until(self.world.event())
    }

    /// Disables the checks, to measure their cost. Call before the first step.
    pub fn unwatched(mut self) -> Self {
        self.watched = false;
        self
    }

    /// Time of the next event; None when no event remains.
    pub fn next_event_at(&self) -> Option<Ms> {
        match injection_due(&self.injected, self.world.event()) {
            Some(index) => Some(self.world.reachable(self.journal[index as usize].0)),
            None => self.world.next_event_at(),
        }
    }

    /// Sets the event limit. Defaults to [`MAX_EVENTS`]. A higher one raises the other
    /// [`RunLimit`]s in proportion.
    #[must_use]
    pub fn with_event_limit(self, event_limit: u32) -> Self {
        Self { event_limit, ..self }
    }

    /// Returns the value of a limit in this run.
    pub fn limit(&self, limit: RunLimit) -> u64 {
        let events = u64::from(self.event_limit);
        let scaled = |default: u64| default.max(default * events / u64::from(MAX_EVENTS));
        match limit {
            RunLimit::Events => events,
            RunLimit::Facts => scaled(MAX_FACTS),
            RunLimit::ScheduledEvents => scaled(MAX_SCHEDULED_EVENTS),
        }
    }

    /// Returns the limit that prevents the next step, if any.
    #[inline]
    pub fn reached_limit(&self) -> Option<RunLimit> {
        // Comparing with the default first keeps the scaling out of every step.
        let reached = |count: usize, default: u64, limit| {
            count as u64 >= default && count as u64 >= self.limit(limit)
        };
        let event = self.world.event();
        let scheduled = self.world.shared.agenda.len();
        if event >= self.event_limit {
            Some(RunLimit::Events)
        } else if reached(self.facts_until(event), MAX_FACTS, RunLimit::Facts) {
            Some(RunLimit::Facts)
        } else if reached(scheduled, MAX_SCHEDULED_EVENTS, RunLimit::ScheduledEvents) {
            Some(RunLimit::ScheduledEvents)
        } else {
            None
        }
    }

    /// Whether the run has reached a [`RunLimit`] while more events are due by `until_ms`, so that
    /// its outcome is unknown.
    pub fn is_cut_short(&self, until_ms: Ms) -> bool {
        self.reached_limit().is_some() && self.next_event_at().is_some_and(|next| next <= until_ms)
    }

    /// Steps one event forward. Returns false when no event remains or a limit is reached.
    pub fn step(&mut self) -> bool {
        if self.reached_limit().is_some() {
            return false;
        }
        if !step(&mut self.world, &self.journal, &self.injected) {
            return false;
        }
        if self.world.event() as usize > self.events.len() {
            self.record();
        }
        true
    }

    fn record(&mut self) {
        for record in self.world.records() {
            if self.watched {
                self.checks.observe(&self.world, &record);
                self.watch.observe(&self.world, &record);
            }
            self.facts.push(record);
        }
        self.events.push((self.world.now_ms(), self.facts.len() as u32));
        self.snapshots.offer(&self.world);
    }

    /// Steps a separate world of this run, without recording anything, and returns the event that it
    /// has run. A world at the start of the run is [`Self::first_world`].
    pub fn step_apart(&self, world: &mut World) -> Option<Event> {
        let event = match injection_due(&self.injected, world.event()) {
            Some(index) => Event::Command(index),
            None => world.shared.agenda.peek()?.1.clone(),
        };
        step(world, &self.journal, &self.injected).then_some(event)
    }

    /// Returns the state before the first event.
    pub fn first_world(&self) -> World {
        self.snapshots.latest_at(0).clone()
    }

    /// Steps one event back. Returns false at the beginning.
    pub fn back(&mut self) -> bool {
        match self.world.event() {
            0 => false,
            event => {
                self.seek_event(event - 1);
                true
            }
        }
    }

    /// Seeks to the state after event `target`, or to the end of the run if that is earlier.
    pub fn seek_event(&mut self, target: u32) {
        let current = self.world.event();
        let rewind_snapshot = self.rewind_snapshot.iter().filter(|world| world.event() <= target);
        let known = rewind_snapshot.map(Rc::as_ref).chain([self.snapshots.latest_at(target)]);
        if let Some(snapshot) = known.max_by_key(|world| world.event())
            && (current > target || snapshot.event() > current)
        {
            self.world = World::clone(snapshot);
        }
        let steps_back = target < current && current - target <= REWIND_MARGIN_EVENTS;
        if steps_back && target - self.world.event() > 2 * REWIND_MARGIN_EVENTS {
            self.run_to(target - REWIND_MARGIN_EVENTS);
            self.rewind_snapshot = Some(Rc::new(self.world.clone()));
        }
        self.run_to(target);
    }

    /// Returns the state after a recorded event, without moving the present. `start` is an earlier
    /// state of this run to replay from; otherwise the nearest snapshot is used.
    pub fn world_at(&self, event: u32, start: Option<World>) -> World {
        if event == self.event() {
            return self.world.clone();
        }
        let start = start.filter(|world| world.event() <= event);
        let mut world = start.unwrap_or_else(|| self.snapshots.latest_at(event).clone());
        while world.event() < event && step(&mut world, &self.journal, &self.injected) {}
        world
    }

    fn run_to(&mut self, event: u32) {
        while self.world.event() < event && self.step() {}
    }

    /// Seeks to the last event at or before `at_ms`.
    pub fn seek_time(&mut self, at_ms: Ms) {
        let recorded = self.events.partition_point(|(at, _)| *at <= at_ms);
        if recorded < self.events.len() {
            return self.seek_event(recorded as u32);
        }
        self.seek_event(recorded as u32);
        self.run_until(at_ms);
    }

    /// Runs all events up to and including `at_ms`.
    pub fn run_until(&mut self, at_ms: Ms) {
        while self.next_event_at().is_some_and(|next| next <= at_ms) && self.step() {}
    }

    /// Injects a command at the current time and discards the history recorded after the current
    /// event.
    pub fn inject(&mut self, command: Command) {
        self.inject_at(self.world.now_ms(), command);
    }

    /// Injects a command after the current event and discards the later history. `at_ms` is clamped
    /// between the current time and the time of the next event.
    pub fn inject_at(&mut self, at_ms: Ms, command: Command) {
        let current = self.world.event();
        if (current as usize) < self.events.len() {
            self.truncate_history(current);
        }
        let index = self.journal.len() as u32;
        self.journal.push((self.world.reachable(at_ms), command));
        self.injected.push(Injected { after_event: current, index });
        self.step();
    }

    /// Injects a command as if it were a line of the scenario: first in its millisecond, and after
    /// the scenario's own commands (see [`Self::free_instant`]). Earlier events run first. Returns
    /// the time at which it was applied, in ms.
    pub fn do_at(&mut self, at_ms: Ms, command: Command) -> Ms {
        let free_ms = self.free_instant(at_ms);
        if free_ms > at_ms {
            self.run_until(free_ms - 1);
        }
        self.inject_at(free_ms, command);
        self.world.now_ms()
    }

    /// Returns the first time from `at_ms` on, in ms, at which no event has run and the scenario
    /// has no command.
    pub fn free_instant(&self, at_ms: Ms) -> Ms {
        let planned = &self.journal[..self.journal.len() - self.injected.len()];
        let begun = self.event() > 0 && self.world.now_ms() >= at_ms;
        let first_ms = at_ms + Ms::from(begun);
        let is_free = |ms: &Ms| !planned.iter().any(|(at, _)| at == ms);
        (first_ms..).find(is_free).unwrap_or(first_ms)
    }

    /// Undoes the last injected command and all history after it, and seeks to just before it.
    /// Returns false when there is none.
    pub fn undo(&mut self) -> bool {
        let Some(last) = self.injected.last().copied() else { return false };
        self.seek_event(last.after_event);
        self.truncate_history(last.after_event);
        true
    }

    fn truncate_history(&mut self, current: u32) {
        self.facts.truncate(self.facts_until(current));
        self.events.truncate(current as usize);
        self.snapshots.truncate(current);
        self.rewind_snapshot = None;
        // Injected commands follow the scenario's in the journal, in the order in which they took
        // effect.
        let scheduled = self.journal.len() - self.injected.len();
        self.injected.retain(|i| i.after_event < current);
        self.journal.truncate(scheduled + self.injected.len());
        self.generation += 1;
        // Rebuild the checks from the remaining facts.
        self.checks = Checks::default();
        self.watch = GuaranteeMonitor::default();
        for record in &self.facts {
            self.checks.observe(&self.world, record);
            self.watch.observe(&self.world, record);
        }
    }
}

/// Runs the next event of `world`: an injected command if one is due, otherwise the agenda's next.
#[inline]
fn step(world: &mut World, journal: &[(Ms, Command)], injected: &[Injected]) -> bool {
    let Some(index) = injection_due(injected, world.event()) else { return world.step(journal) };
    let (at_ms, command) = &journal[index as usize];
    world.apply_at(*at_ms, index, command);
    true
}

/// Returns the journal index of the command that was injected after `event`, if any.
#[inline]
fn injection_due(injected: &[Injected], event: u32) -> Option<u32> {
    let position = injected.partition_point(|i| i.after_event < event);
    injected.get(position).filter(|i| i.after_event == event).map(|i| i.index)
}
