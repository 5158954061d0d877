//! Tests whether a goal has been reached by luck.

use std::rc::Rc;

use lockstep_analysis::order::{GroupOrder, OrderCheck, OrderVerdict};
use lockstep_scenario::{Evidence, ExerciseVariation, Program, achieved, load};
use lockstep_sim::session::Session;

use super::{Doubt, Variation};
use crate::lesson::scenario::Scenario;

/// The number of events between two readings of the clock.
const EVENTS_PER_BATCH: usize = 128;

/// The worth of a goal that a run has reached.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Standing {
    Lucky(Doubt),
    /// Nothing speaks against it.
    Sound,
    /// The goal asks for an order, and that is guaranteed.
    Guaranteed,
}

/// A check that runs in slices: first the lesson's own variation, and then the order of each goal.
pub(crate) struct GoalCheck {
    declared: Option<(ExerciseVariation, Box<WholeRun>)>,
    has_own_variation: bool,
    orders: Vec<OrderCheck>,
    standing: Option<Standing>,
}

impl GoalCheck {
    /// `session` has reached the goals of `scenario`, and `source` includes its manual actions.
    pub(crate) fn new(session: &Session, scenario: &Scenario, source: &str) -> Self {
        let variation = scenario.presentation().variation();
        let declared = variation.and_then(|variation| {
            let run = WholeRun::of(&variation.apply(source)?)?;
            Some((variation.clone(), Box::new(run)))
        });

        let goals = scenario.program.goals.iter();
        Self {
            declared,
            has_own_variation: variation.is_some(),
            orders: goals.map(|goal| OrderCheck::for_goal(session, source, &goal.when)).collect(),
            standing: None,
        }
    }

    /// Returns the result, or `None` if `is_late` has interrupted the check.
    pub(crate) fn advance(&mut self, is_late: &dyn Fn() -> bool) -> Option<&Standing> {
        if self.standing.is_none() {
            self.standing = self.decide(is_late);
        }
        self.standing.as_ref()
    }

    fn decide(&mut self, is_late: &dyn Fn() -> bool) -> Option<Standing> {
        if let Some((variation, run)) = &mut self.declared {
            if !run.advance(is_late)?.reaches_goals() {
                let variation = Some(Rc::new(Variation::Declared(variation.clone())));
                return Some(Standing::Lucky(Doubt { flaw: None, variation }));
            }
            self.declared = None;
        }

        if !self.orders.iter_mut().all(|order| order.advance(is_late)) {
            return None;
        }

        let verdicts: Vec<&GroupOrder> = self.orders.iter().flat_map(OrderCheck::groups).collect();
        let lucky = verdicts.iter().filter(|order| order.is_lucky());
        if let Some(order) = lucky.min_by_key(|order| order.counterexample.is_none()) {
            return Doubt::of(order).map(Standing::Lucky);
        }

        // A lesson with a variation of its own is about something else than the order.
        let is_guaranteed = !self.has_own_variation
            && verdicts.iter().any(|order| order.verdict == OrderVerdict::Guaranteed)
            && verdicts.iter().all(|order| order.flaws.is_empty());
        Some(if is_guaranteed { Standing::Guaranteed } else { Standing::Sound })
    }
}

/// A scenario on the way to its end.
pub(crate) struct WholeRun {
    program: Program,
    session: Session,
}

impl WholeRun {
    pub(crate) fn of(source: &str) -> Option<Self> {
        let program = load(source).ok()?;
        let session = Session::new(program.seed, program.model.clone(), program.journal());
        Some(Self { program, session })
    }

    /// Returns the finished run, or `None` if `is_late` has interrupted it.
    pub(crate) fn advance(&mut self, is_late: &dyn Fn() -> bool) -> Option<&Self> {
        loop {
            for _ in 0..EVENTS_PER_BATCH {
                let next_ms = self.session.next_event_at();
                if next_ms.is_none_or(|ms| ms > self.program.until_ms) || !self.session.step() {
                    return Some(self);
                }
            }

            if is_late() {
                return None;
            }
        }
    }

    pub(crate) fn session(&self) -> &Session {
        &self.session
    }

    pub(crate) fn reaches_goals(&self) -> bool {
        let evidence = Evidence::of(&self.session, self.program.until_ms, true);
        self.program.goals.iter().all(|goal| achieved(goal, &evidence))
    }

    /// Whether a link that a goal's order depends on has no guarantee.
    pub(crate) fn has_weak_link(&self) -> bool {
        self.program.goals.iter().any(|goal| {
            let check = OrderCheck::for_goal(&self.session, "", &goal.when);
            check.groups().iter().any(|order| Doubt::of(order).is_some())
        })
    }
}
