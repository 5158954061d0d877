//! Side-by-side comparison: the second run's view state and the search for the first divergence.

pub(crate) mod frame;
mod update;

use std::collections::BTreeSet;
use std::rc::Rc;

use lockstep_scenario::Variant;
use lockstep_sim::base::ids::{MessageQueue, Ms};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::{Comparison, Differences, Side};

use super::run_view::RunView;
use crate::app::address::Against;
use crate::app::comparison::frame::{ComparisonFrame, ComparisonOwner};
use crate::app::frame::Frame;
use crate::app::msg::Notice;
use crate::base::slice::{EVENTS_PER_UNIT, SLICE_MS, Slice, Status};
use crate::lesson::divergence::comparison_percent;
use crate::lesson::scenario::Scenario;
use crate::player::RealTime;
use crate::player::{Player, session};

/// View state of the second run and cached comparison results.
pub(crate) struct ComparisonState {
    /// The comparison target.
    pub against: Against,
    pub view: RunView,
    /// The run that the panel describes.
    pub focus: Side,
    /// The visible run when the window fits only one.
    pub shown: Side,
    /// Whether the second run is the newer version in a comparison with the previous source.
    pub is_newer: bool,
    compared: ComparisonOwner,
    generations: [u32; 2],
    found: Option<([u32; 2], Rc<Differences>)>,
    queues: Option<[Rc<BTreeSet<MessageQueue>>; 2]>,
}

impl ComparisonState {
    /// Starts a comparison with the scenario in `text`.
    ///
    /// # Errors
    /// Returns [`Notice::NoComparison`] if the scenario is invalid.
    pub(crate) fn open(play: &mut Player, against: Against, text: &str) -> Result<Self, Notice> {
        let id = match &against {
            Against::Lesson(id) => Rc::clone(id),
            _ => "".into(),
        };
        let scenario = Scenario::read(&id, text).map_err(|_| Notice::NoComparison)?;
        let run = match &against {
            Against::Variant(_) => with_injected(&scenario, &play.data().session),
            _ => session(&scenario),
        };
        Ok(Self::of(play, against, Rc::new(scenario), run))
    }

    /// Starts a comparison with a variant of the current scenario.
    ///
    /// # Errors
    /// Returns a notice if the variant is invalid or changes nothing.
    pub(crate) fn vary(play: &mut Player, variant: Variant) -> Result<Self, Notice> {
        let text = variant.apply(&play.scenario().text).map_err(|_| Notice::NoComparison)?;
        let text = text.ok_or(Notice::NothingToCompare)?;
        Self::open(play, Against::Variant(variant), &text)
    }

    fn of(play: &mut Player, against: Against, scenario: Rc<Scenario>, run: Session) -> Self {
        play.put_beside(scenario, run);
        let (compared, generations) = compared(play);
        Self {
            against,
            view: RunView::default(),
            focus: Side::First,
            shown: Side::First,
            is_newer: false,
            compared,
            generations,
            found: None,
            queues: None,
        }
    }

    /// Marks the second run as the newer version.
    pub(crate) fn newer(self) -> Self {
        Self { is_newer: true, ..self }
    }

    /// Advances the look-ahead by one time slice. Returns true if this call finished it. A
    /// command injected into either run restarts the look-ahead.
    pub(crate) fn look_ahead(&mut self, play: &Player, real_time: RealTime) -> bool {
        let now = generations(play);
        if self.generations != now {
            (self.compared, self.generations) = compared(play);
            (self.found, self.queues) = (None, None);
        }
        let mut compared = self.compared.write();
        let slice = Slice::new(real_time, SLICE_MS);
        let found = !compared.done()
            && slice.run(|| Status::done_if(compared.advance(EVENTS_PER_UNIT))) == Status::Done;
        if found {
            (self.found, self.queues) = (None, None);
        }
        found
    }

    /// Whether the look-ahead is still running.
    pub(crate) fn looks(&self) -> bool {
        !self.compared.read().done()
    }

    /// Returns the time of the first divergence, once the look-ahead has found one.
    pub(super) fn divergence_ms(&self) -> Option<Ms> {
        self.compared.read().first().map(|first| first.at_ms)
    }

    /// Returns the index of the consumer group that acts in a run at the first divergence.
    pub(super) fn diverging_group(&self, side: Side) -> Option<usize> {
        let compared = self.compared.read();
        let record = compared.first()?.sides[side.index()].record?;
        let client = participants(&record.fact).client?;
        Some(compared.world(side).clients.get(client.index())?.group().index())
    }

    /// Returns the progress of the look-ahead while it is running.
    pub(super) fn look_ahead_percent(&self, play: &Player) -> Option<u8> {
        self.looks().then(|| comparison_percent(&self.compared.read(), play.until_ms()))
    }

    /// Returns the target that a link needs to reproduce this comparison, or `None` for a previewed
    /// change that has no source form.
    pub(crate) fn linked(&self, play: &Player) -> Option<Against> {
        let second = play.second()?;
        let its_own = || Some(Against::Text(second.text()));
        match &self.against {
            Against::Lesson(_) if second.written.is_some() => its_own(),
            // The variant's name suffices only if applying it to the edited source gives the second
            // run.
            Against::Variant(variant) => match variant.apply(&play.text()) {
                Ok(Some(text)) if *text == *second.text() => Some(self.against.clone()),
                _ => its_own(),
            },
            Against::Text(_) | Against::Before => its_own(),
            Against::Lesson(_) => Some(self.against.clone()),
        }
    }

    /// Records a selection in one run and returns its counterpart in the other.
    pub(crate) fn select(&mut self, side: Side, subject: Option<Subject>) -> Option<Subject> {
        self.focus = subject.map_or(self.focus, |_| side);
        subject.and_then(|subject| self.compared.read().counterpart(side, subject))
    }

    /// Returns the differences between the runs at present (cached).
    pub(crate) fn found(&mut self, play: &Player) -> Rc<Differences> {
        let events = Side::BOTH.map(|side| play.handle(side).read().session.event());
        match &self.found {
            Some((at, found)) if *at == events => Rc::clone(found),
            _ => {
                let compared = self.compared.read();
                let [first, second] = Side::BOTH.map(|side| {
                    let sent = play.handle(side).read().session.world().shared.messages.len();
                    compared.world(side).shared.messages.len().saturating_sub(sent)
                });

                // A message that neither run has sent yet has no status.
                let mut found = compared.differences(events);
                found.same = found.same.saturating_sub(first.min(second));
                let found = Rc::new(found);
                self.found = Some((events, Rc::clone(&found)));
                found
            }
        }
    }

    /// Returns each run's queues that contain a divergence; empty until the look-ahead finishes.
    pub(crate) fn queues(&mut self) -> [Rc<BTreeSet<MessageQueue>>; 2] {
        let compared = self.compared.read();
        let found = || Side::BOTH.map(|side| Rc::new(compared.queues(side)));
        self.queues.get_or_insert_with(found).clone()
    }

    /// Builds the snapshot that components read. `second` is the second run's frame.
    pub(crate) fn pair(&mut self, found: Rc<Differences>, second: Rc<Frame>) -> ComparisonFrame {
        let queues = self.queues();
        let compared = self.compared.read();
        ComparisonFrame {
            against: self.against.clone(),
            second,
            compared: self.compared.clone(),
            done: compared.done(),
            first: compared.first().copied(),
            found,
            queues,
            focus: self.focus,
            shown: self.shown,
            is_newer: self.is_newer,
        }
    }
}

/// Creates a session for `scenario` that includes the commands injected into `other`.
fn with_injected(scenario: &Scenario, other: &Session) -> Session {
    let program = &scenario.program;
    let given = other.injected().iter().filter_map(|i| other.journal().get(i.index as usize));
    let journal = program.journal().into_iter().chain(given.cloned()).collect();
    Session::new(program.seed, program.model.clone(), journal)
}

fn generations(play: &Player) -> [u32; 2] {
    Side::BOTH.map(|side| play.handle(side).read().generation)
}

/// Creates a comparison of the current runs and returns it with their generations.
fn compared(play: &Player) -> (ComparisonOwner, [u32; 2]) {
    let [first, second] = Side::BOTH.map(|side| play.handle(side).read());
    let compared = Comparison::new([&first.session, &second.session], play.until_ms());
    (ComparisonOwner::new(compared), generations(play))
}
