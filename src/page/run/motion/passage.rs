//! A passage: the way from one stop to the next, as a list of motions with durations.
//!
//! Each motion shows one state of each node, so a position in real time decides the whole frame.

use std::ops::Range;
use std::rc::Rc;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_view::itinerary::Leg;

use super::highlights::{Content, Highlight, highlights};
use super::nodes::NodeEvents;
use super::{Decision, Interest, Kind, Line, Lookahead, Node, lines};
use crate::lesson::stops::{Stop, place};

/// Real time in which one picture becomes another.
pub(crate) const TRANSITION_MS: f64 = 400.0;

/// Beyond the usual length, all but the decisions and the subject are hurried. Beyond the greatest,
/// those are hurried too, and then motions drop out.
const USUAL_MS: f64 = 6_000.0;
const MAX_MS: f64 = 12_000.0;

const TRAVEL: Length = Length { full: 600.0, hurried: 450.0, least: 200.0 };
const SUBJECT_TRAVEL: Length = Length { full: 900.0, hurried: 900.0, least: 500.0 };
/// The stop of a token before its branch, where a cell already shows the routing.
const BRANCH: Length = Length { full: 600.0, hurried: 450.0, least: 200.0 };
const PAUSE: Length = Length { full: 700.0, hurried: 200.0, least: 130.0 };
const FAST_FORWARD: Length = Length { full: 1_600.0, hurried: 900.0, least: 700.0 };
const LEAST_DECISION_SHARE: f64 = 0.75;

/// A shorter wait in virtual time has no motion, and a longer one is a fast-forward.
const PAUSE_RANGE_MS: Range<Ms> = 200..3_000;
/// Up to this time, a lesson skips the wait for its first message.
const MAX_OPENING_MS: Ms = 10_000;
/// The least real time for which a wait shows one state.
const SLICE_MS: f64 = 150.0;
/// The number of messages that a long passage follows although its step does not name them.
const ROUTINE_JOURNEYS: usize = 2;
/// No more highlights than this fit a passage.
pub(super) const MAX_HIGHLIGHTS: usize = (MAX_MS / TRAVEL.least) as usize;

#[derive(Debug)]
pub(crate) struct Passage {
    pub from: (Stop, Ms),
    pub to: (Stop, Ms),
    /// Empty if the traffic is too heavy for single motions.
    pub motions: Vec<Motion>,
    pub(super) hurry: Option<Hurry>,
}

/// The first part of a passage, if that plays faster.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hurry {
    until_ms: f64,
    rate: f64,
}

impl Hurry {
    /// Plays a range of positions in at most `real_ms`.
    pub(super) fn within(positions: Range<f64>, real_ms: f64) -> Self {
        Self {
            until_ms: positions.end,
            rate: ((positions.end - positions.start) / real_ms).max(1.0),
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Motion {
    pub action: Action,
    /// The event whose state it shows, and the virtual time that passes.
    pub event: u32,
    pub time: Range<Ms>,
    /// The nodes that show another event.
    pub nodes: Vec<(Node, u32)>,
    pub line: Line,
    /// Its real time within the passage.
    pub start_ms: f64,
    pub duration_ms: f64,
    /// The time for which its tokens travel during the motions before it.
    pub head_start_ms: f64,
    /// The part of its action that it plays. An action that changes the state has several motions.
    pub part: Range<f64>,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// The picture takes the parts and the layout of the next stop, and perhaps another group's view.
    Depart(Option<GroupId>),
    Travel {
        legs: Vec<Leg>,
        arrival_event: u32,
        /// The message among them whose leg is worth a line.
        subject: Option<MsgId>,
    },
    Decide(Vec<Decision>),
    Wait(Wait),
    /// The picture comes to rest.
    Arrive,
}

#[derive(Clone, Debug)]
pub(crate) struct Wait {
    /// The virtual time of the whole wait, if it is a fast-forward.
    pub skipped_ms: Option<Ms>,
    /// The decision that is repeated meanwhile, and how often it has been made.
    pub repeated: Option<(Decision, usize)>,
}

/// A position in a passage.
#[derive(Clone, Debug)]
pub(crate) struct Playhead {
    pub passage: Rc<Passage>,
    pub position_ms: f64,
}

/// The real time of an action.
#[derive(Clone, Copy, Default)]
struct Length {
    full: f64,
    hurried: f64,
    least: f64,
}

impl Length {
    fn total(segments: &[Segment<'_>], interest: &Interest) -> Self {
        let ends = departure_ms(interest) + TRANSITION_MS;
        let mut total = Self { full: ends, hurried: ends, least: ends };
        for length in segments.iter().flat_map(|segment| [segment.wait, segment.length]) {
            total.full += length.full;
            total.hurried += length.hurried;
            total.least += length.least;
        }
        total
    }

    /// Returns the time that the action gets in a passage of this total length.
    fn within(self, total: Self) -> f64 {
        let share = |room: f64, short: f64, long: f64| {
            ((room - short) / (long - short).max(1.0)).clamp(0.0, 1.0)
        };
        self.least
            + (self.hurried - self.least) * share(MAX_MS, total.least, total.hurried)
            + (self.full - self.hurried) * share(USUAL_MS, total.hurried, total.full)
    }
}

/// A wait, and the highlight that ends it. The last segment of a passage has none.
struct Segment<'a> {
    time: Range<Ms>,
    /// The highlights of the wait, which get no motion.
    skipped: &'a [Highlight],
    is_fast_forward: bool,
    wait: Length,
    /// The highlight and the later ones of its millisecond.
    remaining: &'a [Highlight],
    length: Length,
}

impl Passage {
    /// Returns a passage in which the clock runs evenly, and the traffic is a flow.
    pub(crate) fn flow(from: (Stop, Ms), to: (Stop, Ms)) -> Self {
        Self { from, to, motions: Vec::new(), hurry: None }
    }

    pub(crate) fn plan(ahead: &Lookahead<'_>, from: Stop, to: Stop, interest: &Interest) -> Self {
        let all = highlights(ahead, interest);
        let segments = fitting_segments(ahead, &all, interest);
        let total = Length::total(&segments, interest);

        let mut writer = Writer {
            ahead,
            motions: Vec::new(),
            event: ahead.first_event,
            nodes: NodeEvents::default(),
            subject: interest.subject,
        };
        writer.push(
            Action::Depart(interest.new_group),
            ahead.from_ms..ahead.from_ms,
            departure_ms(interest),
            0.0..1.0,
        );
        for segment in &segments {
            writer.wait(segment, segment.wait.within(total));
            writer.highlight(segment.remaining, segment.length.within(total));
        }
        writer.pass(ahead.event_at(ahead.to_ms));
        writer.push(Action::Arrive, ahead.to_ms..ahead.to_ms, TRANSITION_MS, 0.0..1.0);
        lines::choose(&mut writer.motions, interest);

        Self {
            from: (from, ahead.from_ms),
            to: (to, ahead.to_ms),
            motions: writer.motions,
            hurry: None,
        }
    }

    /// Lets the first token set out at once, and the whole passage take at most `real_ms`.
    pub(crate) fn shorten(&mut self, real_ms: f64) {
        const DEPARTURE_MS: f64 = 1.0;

        let Some(departure_ms) = self.motions.first().map(Motion::end_ms) else { return };
        let scale = ((real_ms - DEPARTURE_MS) / (self.duration_ms() - departure_ms)).min(1.0);

        let mut start_ms = 0.0;
        for motion in &mut self.motions {
            let is_departure = matches!(motion.action, Action::Depart(_));
            motion.start_ms = start_ms;
            motion.duration_ms =
                if is_departure { DEPARTURE_MS } else { motion.duration_ms * scale };
            start_ms = motion.end_ms();
        }
    }

    pub(crate) fn duration_ms(&self) -> f64 {
        match self.motions.last() {
            Some(last) => last.end_ms(),
            None => USUAL_MS.min((self.to.1 - self.from.1) as f64),
        }
    }
}

/// A change to the view of another consumer group needs time for its line.
fn departure_ms(interest: &Interest) -> f64 {
    if interest.new_group.is_some() { lines::LEAST_LINE_MS } else { TRANSITION_MS }
}

/// Divides a stretch at as many of its highlights as have time.
fn fitting_segments<'a>(
    ahead: &Lookahead<'_>,
    all: &'a [Highlight],
    interest: &Interest,
) -> Vec<Segment<'a>> {
    let mut shown: Vec<usize> = (0..all.len()).collect();
    shown.retain(|index| !all[*index].is_repetition());

    let length =
        |shown: &[usize]| Length::total(&segments(ahead, all, shown.to_vec(), interest), interest);
    if !interest.is_live && length(&shown).hurried > USUAL_MS {
        let fewer = without_routine(all, &shown, interest);
        if length(&fewer).hurried < length(&shown).hurried {
            shown = fewer;
        }
    }

    // The start shows the pattern, and the end leads to the caption.
    shown.order_by_key(|&index| {
        let is_routine = match &all[index].content {
            Content::Decisions(decisions) => decisions[0].kind == Kind::Routed,
            _ => !all[index].moves(interest.subject),
        };
        (is_routine, index.min(all.len() - 1 - index))
    });
    shown.truncate(MAX_HIGHLIGHTS);

    loop {
        let segments = segments(ahead, all, shown.clone(), interest);
        if Length::total(&segments, interest).least <= MAX_MS {
            return segments;
        }
        shown.pop();
    }
}

/// Keeps the decisions, and the journeys of the messages that they or the step name. Of the other
/// journeys, it keeps the first few.
fn without_routine(all: &[Highlight], shown: &[usize], interest: &Interest) -> Vec<usize> {
    let decisions = all.iter().flat_map(Highlight::decisions).filter(|one| !one.kind.is_routine());
    let mut followed: Vec<MsgId> = decisions.filter_map(|decision| decision.msg).collect();
    followed.extend(&interest.named);

    let most = followed.len() + ROUTINE_JOURNEYS;
    for leg in all.iter().flat_map(Highlight::legs) {
        if followed.len() < most && !followed.contains(&leg.msg) {
            followed.push(leg.msg);
        }
    }

    let is_kept = |index: &usize| {
        let legs = all[*index].legs();
        legs.is_empty() || legs.iter().any(|leg| followed.contains(&leg.msg))
    };
    shown.iter().copied().filter(is_kept).collect()
}

fn segments<'a>(
    ahead: &Lookahead<'_>,
    all: &'a [Highlight],
    mut shown: Vec<usize>,
    interest: &Interest,
) -> Vec<Segment<'a>> {
    shown.order();
    shown.push(all.len());

    let mut segments = Vec::new();
    let mut from_ms = ahead.from_ms;
    let mut first = 0;
    for index in shown {
        let highlight = all.get(index);
        let to_ms = highlight.map_or(ahead.to_ms, |one| one.at_ms);
        let gap_ms = to_ms - from_ms;
        let skipped = &all[first..index];

        let later = &all[index..];

        let skips_motion = !skipped.iter().all(Highlight::is_repetition);
        let is_fast_forward = gap_ms >= PAUSE_RANGE_MS.end || skips_motion;
        let is_opening =
            !interest.is_live && to_ms <= MAX_OPENING_MS && ahead.is_empty_until(to_ms);
        let wait = if is_opening && skipped.is_empty() {
            Length::default()
        } else if is_fast_forward {
            FAST_FORWARD
        } else if PAUSE_RANGE_MS.contains(&gap_ms) {
            Length { full: PAUSE.full.min(gap_ms as f64), ..PAUSE }
        } else {
            Length::default()
        };

        let length = highlight.map_or(Length::default(), |one| length_of(one, interest));
        segments.push(Segment {
            time: from_ms..to_ms,
            skipped,
            is_fast_forward,
            wait,
            remaining: &later[..later.partition_point(|one| one.at_ms == to_ms)],
            length,
        });
        from_ms = to_ms;
        first = index + 1;
    }
    segments
}

fn length_of(highlight: &Highlight, interest: &Interest) -> Length {
    match &highlight.content {
        Content::Decisions(decisions) if decisions[0].kind == Kind::Routed && interest.is_live => {
            BRANCH
        }
        Content::Decisions(decisions) => {
            // In a lesson, the next line can follow that of a badge.
            let usual = decisions[0].kind.duration_ms();
            let full = if interest.is_live { usual } else { usual.max(lines::LEAST_LINE_MS) };
            Length { full, hurried: full, least: usual * LEAST_DECISION_SHARE }
        }
        _ if highlight.subject(interest.subject).is_some() => SUBJECT_TRAVEL,
        _ => TRAVEL,
    }
}

/// Appends motions, whose states never go back.
struct Writer<'a> {
    ahead: &'a Lookahead<'a>,
    motions: Vec<Motion>,
    event: u32,
    nodes: NodeEvents,
    subject: Option<MsgId>,
}

impl Writer<'_> {
    fn reach(&mut self, event: u32) {
        self.event = self.event.max(event);
    }

    /// Brings all nodes to an event.
    fn pass(&mut self, event: u32) {
        self.reach(event);
        self.nodes.release(self.event);
    }

    /// Appends a part of an action that takes `whole_ms`.
    fn push(&mut self, action: Action, time: Range<Ms>, whole_ms: f64, part: Range<f64>) {
        let duration_ms = whole_ms * (part.end - part.start);
        if duration_ms > 0.0 {
            let start_ms = self.motions.last().map_or(0.0, Motion::end_ms);
            self.motions.push(Motion {
                action,
                event: self.event,
                time,
                nodes: self.nodes.differing(self.event),
                line: Line::Stays,
                start_ms,
                duration_ms,
                head_start_ms: 0.0,
                part,
            });
        }
    }

    fn wait(&mut self, segment: &Segment<'_>, whole_ms: f64) {
        let Range { start: from_ms, end: to_ms } = segment.time;
        let repetitions = segment.skipped.iter().filter_map(|one| match one.content {
            Content::Repetition(decision, count) if decision.kind != Kind::Routed => {
                Some((decision, count))
            }
            _ => None,
        });

        let slices = ((whole_ms / SLICE_MS) as Ms).max(1);
        let time_of = |slice: Ms| from_ms + (to_ms - from_ms) * slice / slices;
        for slice in 0..slices {
            let now_ms = time_of(slice);
            if now_ms < to_ms {
                self.pass(self.ahead.event_at(now_ms));
            }

            let repeated = repetitions.clone().next().map(|(first, _)| {
                let latest = repetitions.clone().rfind(|(one, _)| {
                    one.event <= self.event
                        && one.kind.is_like(first.kind)
                        && (one.client, one.queue) == (first.client, first.queue)
                });
                (first, latest.map_or(0, |(_, earlier)| earlier + 1))
            });
            let skipped_ms = segment.is_fast_forward.then_some(to_ms - from_ms);
            let part = slice as f64 / slices as f64..(slice + 1) as f64 / slices as f64;
            self.push(
                Action::Wait(Wait { skipped_ms, repeated }),
                now_ms..time_of(slice + 1),
                whole_ms,
                part,
            );
        }

        if from_ms < to_ms {
            self.pass(self.ahead.event_at(to_ms - 1));
        }
        for one in segment.skipped.iter().filter(|one| !one.is_repetition()) {
            self.pass(one.after);
        }
    }

    /// Plays the first of the remaining highlights of a millisecond.
    fn highlight(&mut self, remaining: &[Highlight], whole_ms: f64) {
        let Some(highlight) = remaining.first() else { return };
        let (action, result) = match &highlight.content {
            Content::Legs(legs) => {
                let subject = highlight.subject(self.subject);
                (
                    Action::Travel { legs: legs.clone(), arrival_event: highlight.after, subject },
                    1.0,
                )
            }
            Content::Decisions(all) => (Action::Decide(all.clone()), all[0].kind.resolves_at()),
            Content::Repetition(..) => return,
        };
        let time = highlight.at_ms..highlight.at_ms;
        let last_event = self.ahead.event_at(highlight.at_ms);

        self.nodes.begin(remaining, self.event);
        self.reach(highlight.before);
        self.push(action.clone(), time.clone(), whole_ms, 0.0..result);

        // A request reaches its queue on the way, and the answer reaches its consumer at the end.
        let is_request = highlight.is_request();
        let (last, first): (Vec<Node>, Vec<Node>) = highlight
            .nodes()
            .into_iter()
            .partition(|node| is_request && matches!(node, Node::Consumer(_)));
        self.reach(highlight.after);
        for node in first {
            self.nodes.reach(node, remaining, last_event);
        }

        self.push(action, time, whole_ms, result..1.0);
        for node in last {
            self.nodes.reach(node, remaining, last_event);
        }
    }
}

impl Motion {
    pub(crate) fn end_ms(&self) -> f64 {
        self.start_ms + self.duration_ms
    }

    pub(crate) fn legs(&self) -> &[Leg] {
        match &self.action {
            Action::Travel { legs, .. } => legs,
            _ => &[],
        }
    }

    pub(crate) fn decisions(&self) -> &[Decision] {
        match &self.action {
            Action::Decide(decisions) => decisions,
            _ => &[],
        }
    }

    /// Returns the decision that a wait has repeated so far, and how often it has been made.
    pub(crate) fn repeated(&self) -> Option<(Decision, usize)> {
        match &self.action {
            Action::Wait(wait) => wait.repeated.filter(|(_, count)| *count > 0),
            _ => None,
        }
    }

    pub(crate) fn is_fast_forward(&self) -> bool {
        matches!(self.action, Action::Wait(Wait { skipped_ms: Some(_), .. }))
    }

    /// Whether its picture has all the messages and decisions of its time.
    pub(crate) fn is_at_rest(&self) -> bool {
        matches!(self.action, Action::Wait(Wait { skipped_ms: None, .. }) | Action::Arrive)
    }

    /// Returns the progress of its action at a position in the passage.
    pub(crate) fn progress(&self, position_ms: f64) -> f64 {
        self.part.start + (self.part.end - self.part.start) * self.share(position_ms)
    }

    fn share(&self, position_ms: f64) -> f64 {
        let elapsed_ms = position_ms - self.start_ms + self.head_start_ms;
        (elapsed_ms / (self.duration_ms + self.head_start_ms)).clamp(0.0, 1.0)
    }
}

impl Playhead {
    /// Lets real time pass.
    pub(crate) fn advance(&mut self, passed_ms: f64) {
        self.position_ms = self.position_after(passed_ms);
    }

    /// Returns the position that it reaches in some real time.
    pub(crate) fn position_after(&self, real_ms: f64) -> f64 {
        let gained_ms = self.passage.hurry.map_or(0.0, |Hurry { until_ms, rate }| {
            let hurried_ms = ((until_ms - self.position_ms) / rate).min(real_ms).max(0.0);
            hurried_ms * (rate - 1.0)
        });
        self.position_ms + real_ms + gained_ms
    }

    /// Whether it still plays the motions from before an interruption.
    pub(crate) fn is_catching_up(&self) -> bool {
        self.played().next().is_none()
    }

    /// Iterates over the motions that have begun since the last interruption, newest first.
    pub(crate) fn played(&self) -> impl Iterator<Item = &Motion> {
        let first_ms = self.passage.hurry.map_or(0.0, |hurry| hurry.until_ms);
        let begun = self.passage.motions.iter().take(self.index() + 1);
        begun.rev().take_while(move |motion| motion.start_ms >= first_ms)
    }

    /// Returns the index of the current motion.
    pub(crate) fn index(&self) -> usize {
        self.passage
            .motions
            .partition_point(|motion| motion.start_ms <= self.position_ms)
            .saturating_sub(1)
    }

    /// Returns the current motion; `None` in a flow.
    pub(crate) fn motion(&self) -> Option<&Motion> {
        self.passage.motions.get(self.index())
    }

    /// Returns the part of the passage that has been played, from 0 to 1.
    pub(crate) fn share(&self) -> f64 {
        (self.position_ms / self.passage.duration_ms()).min(1.0)
    }

    /// Returns its position on the timeline of a lesson.
    pub(crate) fn place(&self, stops: &[(Stop, Ms)]) -> f64 {
        let from = place(stops, self.passage.from);
        from + (place(stops, self.passage.to) - from) * self.share()
    }

    /// Returns the virtual time.
    pub(crate) fn now_ms(&self) -> Ms {
        let (time, share) = match self.motion() {
            Some(motion) => (motion.time.clone(), motion.share(self.position_ms)),
            None => (self.passage.from.1..self.passage.to.1, self.share()),
        };
        time.start + ((time.end - time.start) as f64 * share) as Ms
    }
}
