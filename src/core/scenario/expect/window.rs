//! Time windows and occurrence counts in conditions.

use lockstep_sim::base::ids::Ms;

use super::State;
use super::evidence::Evidence;
use super::lookup::Lookup;
use crate::syntax::condition::{Moment, Times, When};

/// A condition's time constraint, with event references resolved to fact indices.
#[derive(Clone, Copy, Debug)]
pub(super) enum Window {
    Ever,
    /// Strictly before or after a time.
    Before(Ms),
    After(Ms),
    /// Strictly before or after a fact; `None` if that fact has not occurred.
    BeforeFact(Option<usize>),
    AfterFact(Option<usize>),
    Between(Ms, Ms),
}

impl Window {
    pub(crate) fn of(when: &When, evidence: &Lookup<'_>) -> Self {
        match when {
            When::Ever => Window::Ever,
            When::Before(Moment::Time(ms)) => Window::Before(*ms),
            When::After(Moment::Time(ms)) => Window::After(*ms),
            When::Before(Moment::Event(label, event)) => {
                Window::BeforeFact(evidence.first(label, *event))
            }
            When::After(Moment::Event(label, event)) => {
                Window::AfterFact(evidence.first(label, *event))
            }
            When::At(ms) => Window::Between(*ms, *ms),
            When::Between(from, to) => Window::Between(*from, *to),
        }
    }

    /// Whether the fact at this index is inside the window.
    pub(crate) fn holds(self, evidence: &Evidence<'_>, fact: usize) -> bool {
        let at_ms = evidence.facts[fact].at_ms;
        match self {
            Window::Ever => true,
            Window::Before(ms) => at_ms < ms,
            Window::After(ms) => at_ms > ms,
            Window::BeforeFact(place) => place.is_none_or(|place| fact < place),
            Window::AfterFact(place) => place.is_some_and(|place| fact > place),
            Window::Between(from, to) => (from..=to).contains(&at_ms),
        }
    }

    /// Whether no future event can fall inside the window.
    pub(crate) fn closed(self, evidence: &Evidence<'_>) -> bool {
        evidence.ended
            || match self {
                Window::Before(ms) => evidence.now_ms >= ms,
                Window::Between(_, to) => evidence.now_ms > to,
                Window::BeforeFact(place) => place.is_some(),
                Window::Ever | Window::After(_) | Window::AfterFact(_) => false,
            }
    }

    /// Evaluates the occurrences at these ascending fact indices. Without a count, `before` and
    /// `after` consider only the first occurrence.
    pub(crate) fn judge(
        self,
        evidence: &Evidence<'_>,
        indices: &[usize],
        times: Option<Times>,
    ) -> State {
        let inside = indices.iter().filter(|place| self.holds(evidence, **place)).count();
        let inside = u32::try_from(inside).unwrap_or(u32::MAX);
        let Some(times) = times else {
            let first_decides = matches!(
                self,
                Window::Before(_) | Window::After(_) | Window::BeforeFact(_) | Window::AfterFact(_)
            );
            return match indices.first() {
                Some(first) if first_decides => State::of(self.holds(evidence, *first)),
                _ if inside > 0 => State::Holds,
                _ if self.closed(evidence) => State::Fails,
                _ => State::Open,
            };
        };
        let enough = inside >= times.min;
        let too_many = times.max.is_some_and(|max| inside > max);
        match () {
            _ if too_many => State::Fails,
            _ if enough && times.max.is_none() => State::Holds,
            _ if self.closed(evidence) => State::of(enough),
            _ => State::Open,
        }
    }
}
