//! State transitions of a message's [`Standing`].

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;

use super::differences::{Standing, State};
use super::holders::Holders;
use super::strand::{Item, ItemKind};

impl Standing {
    fn set(&mut self, state: State, at_ms: Ms) {
        (self.state, self.at_ms) = (state, at_ms);
    }

    /// Applies a send or storage item.
    pub(super) fn store(&mut self, item: &Item) {
        match item.what {
            ItemKind::Stored { .. } if self.state != State::Gone => {
                self.set(State::Waiting, item.at_ms);
            }
            ItemKind::Scheduled { .. } if self.queue.is_none() => {
                self.set(State::Scheduled, item.at_ms);
            }
            ItemKind::SendFailed if self.queue.is_none() => self.set(State::NotSent, item.at_ms),
            ItemKind::Gone => self.set(State::Gone, item.at_ms),
            _ => {}
        }
    }

    /// Sets the state to in flight at the latest holder, or to `otherwise` if there is none.
    pub(super) fn held(&mut self, holders: &Holders, otherwise: State, at_ms: Ms) {
        match holders.last() {
            Some((client, since_ms)) => self.set(State::InHand(client), since_ms),
            None => self.set(otherwise, at_ms),
        }
    }

    /// Applies a consumer group's item; `holders` are the holders after it.
    pub(super) fn work(&mut self, item: &Item, holders: &Holders) {
        let ok = |outcome| matches!(outcome, Outcome::Success | Outcome::Commit);
        match item.what {
            ItemKind::Begun { .. } => self.begun(holders, item.at_ms),
            ItemKind::Received { .. } => {
                self.acknowledged_ms = None;
                self.begun(holders, item.at_ms);
            }
            ItemKind::Ended(outcome) if !ok(outcome) => {
                self.failed = Some(item.event);
                self.held(holders, State::Retrying, item.at_ms);
            }
            ItemKind::Suspended => self.held(holders, State::Retrying, item.at_ms),
            ItemKind::SentBack => {
                self.sent_back = true;
                self.held(holders, State::Retrying, item.at_ms);
            }
            // Dead letters and messages sent back for redelivery are acknowledged too.
            ItemKind::Done if self.state != State::Dead && !self.sent_back => {
                self.acknowledged_ms = Some(item.at_ms);
                self.set(State::Done, item.at_ms);
            }
            ItemKind::Dead => self.set(State::Dead, item.at_ms),
            ItemKind::Revived if !self.over() => self.set(State::Waiting, item.at_ms),
            ItemKind::Discarded | ItemKind::Expired if !self.over() => {
                match (item.what, self.acknowledged_ms) {
                    // The handle of an earlier delivery does not undo the ack of a later one.
                    (ItemKind::Expired, Some(at_ms)) => self.held(holders, State::Done, at_ms),
                    _ => self.held(holders, State::Waiting, item.at_ms),
                }
            }
            _ => {}
        }
    }

    fn begun(&mut self, holders: &Holders, at_ms: Ms) {
        self.attempts = holders.attempt().unwrap_or(self.attempts);
        (self.sent_back, self.failed) = (false, None);
        self.held(holders, State::Waiting, at_ms);
    }

    fn over(&self) -> bool {
        matches!(self.state, State::Done | State::Dead)
    }
}
