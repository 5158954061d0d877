//! The second run of a comparison.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_view::compare::Side;

use super::edited_source::{EditedSource, end_of, text_of};
use super::{Player, SeekKind};
use crate::lesson::scenario::Scenario;
use crate::run::data::RunOwner;
use crate::run::seek::{Seek, Target};

/// The second run of a comparison.
pub(crate) struct SecondRun {
    /// The session and its derived data.
    pub(super) core: RunOwner,
    /// The scenario being played.
    pub scenario: Rc<Scenario>,
    /// The source including manual actions, if there are any.
    pub written: Option<EditedSource>,
}

impl SecondRun {
    /// Returns the source, including manual actions.
    pub(crate) fn text(&self) -> Rc<str> {
        text_of(&self.scenario, self.written.as_ref())
    }

    pub(super) fn until_ms(&self) -> Ms {
        end_of(&self.scenario, self.written.as_ref())
    }
}

impl Player {
    pub(crate) fn second(&self) -> Option<&SecondRun> {
        self.second.as_ref()
    }

    /// Adds a second run and seeks it to the current time.
    pub(crate) fn put_beside(&mut self, scenario: Rc<Scenario>, session: Session) {
        self.run += 1;
        self.leave_passage();
        self.leave_reading_mode();

        let written = EditedSource::of(&scenario.text, &session);
        self.second = Some(SecondRun { core: RunOwner::new(session), scenario, written });
        if !self.redirect_seek() {
            self.start_seek(Seek::of_run(Side::Second, Target::Time(self.now())), SeekKind::Time);
        }
    }

    /// Removes the second run.
    pub(crate) fn take_away(&mut self) {
        self.run += 1;
        self.leave_passage();
        self.second = None;

        // The clock may be at an event of the removed run, or past the end of this one.
        self.set_now(self.now().min(self.until_ms()));
        self.redirect_seek();
    }
}
