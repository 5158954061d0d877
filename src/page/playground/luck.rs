//! The playground's order verdict: the marks on its links, and the sentence about a lucky run.

use std::rc::Rc;

use lockstep_analysis::order::{FlawKind, Link, OrderCheck};
use lockstep_sim::base::ids::GroupId;

use super::{Counters, GoalState, Headline, Present, Report, Why};
use crate::i18n::order::OrderWords;
use crate::lesson::luck::{Doubt, GoalCheck, LuckText, OrderMarks, RowMark, Standing};

/// Up to this many messages, each new one renews the marks. Then their number has to double.
const FEW_MESSAGES: usize = 500;

/// The source, the number of processed messages and the consumer group.
type OrderKey = (Rc<str>, usize, GroupId);

/// The checks of the present run, each with the state for which it was made.
#[derive(Default)]
pub(super) struct LuckWatch {
    /// By the run's generation and its number of messages.
    marks: Option<((u32, usize), OrderMarks)>,
    order: Option<(OrderKey, OrderCheck)>,
    goal: Option<(Rc<str>, GoalCheck)>,
}

impl LuckWatch {
    /// Adds the marks to a report, and its doubt if the run is at rest or has reached its goal.
    /// Returns false if `is_late` has interrupted a check.
    pub(super) fn report(
        &mut self,
        present: &Present<'_>,
        is_late: &dyn Fn() -> bool,
        report: &mut Report,
    ) -> bool {
        match report.goal {
            Some(GoalState::Reached) => self.check_goal(present, is_late, report),
            // Marks would point to the challenge's solution.
            Some(_) => true,
            None => {
                report.order_marks = self.marks(present).clone();
                let is_due = report.order_marks.has_weak_links() && is_flawless(report.counters);
                !is_due || self.check_order(present, is_late, report)
            }
        }
    }

    fn marks(&mut self, present: &Present<'_>) -> &OrderMarks {
        let count = present.run.world.shared.messages.len();
        self.marks.take_if(|((generation, known), _)| {
            let is_similar = count == *known || (FEW_MESSAGES..2 * *known).contains(&count);
            *generation != present.generation || !is_similar
        });

        let key = (present.generation, count);
        &self.marks.get_or_insert_with(|| (key, OrderMarks::of(present.run.session))).1
    }

    fn check_goal(
        &mut self,
        present: &Present<'_>,
        is_late: &dyn Fn() -> bool,
        report: &mut Report,
    ) -> bool {
        self.goal.take_if(|(text, _)| *text != present.text);
        let (_, check) = self.goal.get_or_insert_with(|| {
            let check = GoalCheck::new(present.run.session, present.scenario, &present.text);
            (Rc::clone(&present.text), check)
        });

        let Some(standing) = check.advance(is_late).cloned() else {
            report.goal = Some(GoalState::Open);
            return false;
        };
        if let Standing::Lucky(doubt) = standing {
            let rows = if doubt.flaw.is_some() { RowMark::Plain } else { RowMark::OtherDie };
            report.order_marks = self.marks(present).clone().with_rows(rows);
            report.goal = Some(GoalState::Lucky);
            report.doubt = Some(doubt);
        }
        true
    }

    fn check_order(
        &mut self,
        present: &Present<'_>,
        is_late: &dyn Fn() -> bool,
        report: &mut Report,
    ) -> bool {
        // Traffic never comes to rest, even if the consumers keep up with it.
        if report.board.traffic.is_some_and(|rate| rate > 0) || !is_at_rest(present) {
            return true;
        }

        let run = &present.run;
        let key = (Rc::clone(&present.text), report.counters.processed, present.group);
        let Some(group) = run.world.shared.names.groups.get(present.group.index()) else {
            return true;
        };
        self.order.take_if(|(known, _)| *known != key);
        let (_, check) = self.order.get_or_insert_with(|| {
            (key, OrderCheck::of_group(run.session, run.processed, &present.text, &group.name))
        });
        if !check.advance(is_late) {
            return false;
        }

        report.doubt = check.groups().first().and_then(Doubt::of);
        true
    }
}

/// Whether two messages have been processed, and nothing else has happened to any.
fn is_flawless(counters: Counters) -> bool {
    counters.processed >= 2
        && counters == Counters { processed: counters.processed, ..Counters::default() }
}

/// Whether every message that has been sent is in a queue.
fn is_at_rest(present: &Present<'_>) -> bool {
    let run = &present.run;
    let is_sending = run.world.producers.iter().any(|producer| producer.to_come() > 0);
    !is_sending && run.messages().all(|msg| run.queue_of(msg).is_some())
}

/// Puts a report's doubt in place of its sentence.
pub(super) fn state_doubt(present: &Present<'_>, report: &mut Report) {
    let Some(doubt) = &report.doubt else { return };
    let locale = present.locale;

    let lead = if doubt.variation.is_some() && report.goal.is_none() {
        LuckText(locale).in_order_only_this_time()
    } else {
        doubt.heading(locale)
    };
    let sentence = present.scenario.with_labels(&doubt.risk(locale), locale);

    report.headline = Headline {
        lead: lead.to_owned(),
        ..Headline::fit(["", &sentence, ""], Headline::LUCK, locale)
    };
    report.lead = lead.to_owned();
    report.sentence = Some(sentence);
    report.note.clear();
    report.kind = Headline::LUCK;
}

/// Explains the marks of a consumer group, and the counterexample if the sentence offers one.
pub(super) fn why(present: &Present<'_>, report: &Report, group: GroupId) -> Option<Why> {
    let locale = present.locale;
    let words = OrderWords(locale);
    let flaws = report.order_marks.flaws(group);
    let link = flaws.first()?.kind.link();

    let mut all = Vec::from_iter(flaws.iter().map(|flaw| words.reason(flaw)));
    all.extend(report.offer().map(|variation| variation.effect(locale)));
    all.extend(flaws.iter().map(|flaw| words.remedy(flaw)));

    let lesson = match (flaws[0].kind, link) {
        (FlawKind::Delay, _) => "core-12-delay-levels",
        (FlawKind::NoRetry, _) => "core-08-poison-message",
        (FlawKind::ShortInvisibleTime, _) => "core-11-invisible-time",
        (_, Some(Link::Producer)) => "core-03-sending-in-order",
        (_, Some(Link::Routing)) => "core-02-message-groups",
        _ => "core-01-why-order-matters",
    };
    let cause = present.scenario.with_labels(&all.join(locale.pick(" ", "")), locale);
    Some(Why { cause, lesson: Some(lesson), group })
}
