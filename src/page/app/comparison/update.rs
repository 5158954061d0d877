//! Message handlers for starting and ending a comparison, and for the second run.

use std::rc::Rc;

use lockstep_sim::monitor::tracker::Breach;
use lockstep_view::compare::Side;

use super::ComparisonState;
use crate::app::Root;
use crate::app::fetch::{fetch_comparison, fetch_lesson};
use crate::app::link::{Entry, Link};
use crate::app::msg::{Against, Msg, Notice, Start, Tab, With};
use crate::app::slices::addressed;
use crate::player::SecondRun;
use crate::run::actions::ActionMenu;
use crate::run::selected_violation::SelectedViolation;

impl Root {
    /// Starts the comparison that a link requests.
    pub(in crate::app) fn compare_from_link(&mut self, with: Option<With>) {
        match with {
            Some(With::Run(against)) => drop(self.act(Msg::Compare(against))),
            Some(With::Damaged) => self.state.notice = Some(Notice::DamagedComparison),
            None => {}
        }
    }

    /// Notes whether the comparison is to open at its first divergence. One that the user chooses
    /// does, unless they move the clock before it has been found; one from a link keeps its time.
    pub(in crate::app) fn plan_seek_to_divergence(&mut self, msg: &Msg) {
        self.state.seeks_divergence = match msg.inner() {
            Msg::Compare(against) => {
                Link::of_page().and_then(|link| link.with) != Some(With::Run(against.clone()))
            }
            Msg::Play | Msg::Toggle | Msg::SeekStep(_) | Msg::Tell(_) | Msg::Do(_) => false,
            Msg::EndCompare | Msg::Follow | Msg::OpenScenario(_) => false,
            msg => self.state.seeks_divergence && !msg.walks(),
        };
    }

    /// Carries out the planned seek, once the look-ahead has finished.
    pub(in crate::app) fn seek_to_divergence(&mut self) {
        let is_planned = std::mem::take(&mut self.state.seeks_divergence);
        let Some(comparison) = self.comparison.as_mut().filter(|_| is_planned) else { return };
        let Some(at_ms) = comparison.divergence_ms() else { return };
        // A run in which nothing happens at that point follows the other.
        let [first, second] = Side::BOTH.map(|side| comparison.diverging_group(side));
        self.state.group = first.or(second).unwrap_or(self.state.group);
        comparison.group = second.or(first).unwrap_or(comparison.group);
        self.play.seek_time(at_ms);
    }

    /// Starts a comparison of the current run with `against`.
    pub(in crate::app) fn compare(&mut self, against: Against) {
        let play = &mut self.play;
        let comparison = match against {
            Against::Lesson(id) => {
                let own = Rc::clone(&play.scenario().id);
                if own.strip_suffix("-repaired") != Some(&*id) {
                    return fetch_comparison(&self.request, &self.on, id);
                }
                // The failing lesson is always the first run and its repaired version the second.
                let at = Start::Instant(play.now());
                let with = With::Run(Against::Lesson(own));
                return fetch_lesson(&self.request, &self.on, id, Some(at), Some(with));
            }
            Against::Variant(variant) => ComparisonState::vary(play, variant),
            Against::Text(text) => {
                ComparisonState::open(play, Against::Text(Rc::clone(&text)), &text)
            }
            Against::Before => {
                let (Some(before), now) = (self.state.previous_text.clone(), self.play.now())
                else {
                    return;
                };
                let text = self.play.text();
                if !self.run("", &before, Some(Start::Instant(now))) {
                    return;
                }
                ComparisonState::open(&mut self.play, Against::Text(Rc::clone(&text)), &text)
                    .map(ComparisonState::newer)
            }
        };
        self.set_comparison(comparison);
    }

    /// Ends the comparison. If it compared two versions of the source, the newer one stays open.
    pub(in crate::app) fn end_compare(&mut self) {
        let Some(comparison) = self.comparison.take() else { return };
        let newer = self.play.second().filter(|_| comparison.is_newer).map(SecondRun::text);
        let at = Start::Instant(self.play.now());
        self.play.take_away();
        if let Some(text) = newer {
            self.run("", &text, Some(at));
        }
        self.update_url(Entry::Same, Some(self.play.now()));
    }

    pub(in crate::app) fn set_comparison(&mut self, comparison: Result<ComparisonState, Notice>) {
        self.request.forget();
        match comparison {
            Ok(mut comparison) => {
                comparison.selection = comparison.select(Side::First, self.state.selection);
                self.comparison = Some(comparison);
                // Close the panel, which would cover the comparison.
                self.state.act(Msg::SetPanel(false));
                self.state.notice = None;
                // Leave the URL and its start position alone if it already names this comparison.
                let link = self.link(Some(self.play.now()));
                if Link::of_page().is_none_or(|of_page| of_page.with != link.with) {
                    link.keep(Entry::Same);
                }
            }
            Err(notice) => self.state.notice = Some(notice),
        }
    }

    /// Seeks to a violation and shows its report in the panel.
    pub(in crate::app) fn explain_violation(&mut self, side: Side, breach: &Breach) -> bool {
        self.play.seek_event(side, breach.event);
        if self.wait_for_seek(&addressed(side, Msg::Tell(*breach))) {
            return true;
        }
        let violation = SelectedViolation::of(&self.play.handle(side).read(), breach).map(Rc::new);
        // Switch the diagram to the violation's consumer group.
        let group = breach.group.map(|group| group.index());
        match (side, &mut self.comparison) {
            (Side::Second, Some(comparison)) => {
                (comparison.told, comparison.focus) = (violation, Side::Second);
                (comparison.group, comparison.topic) = (group.unwrap_or(comparison.group), None);
            }
            (_, comparison) => {
                self.state.violation = violation;
                (self.state.group, self.state.topic) = (group.unwrap_or(self.state.group), None);
                if let Some(comparison) = comparison {
                    comparison.focus = Side::First;
                }
            }
        }
        self.state.act(Msg::OpenTab(Tab::Why))
    }

    /// Handles a message addressed to the second run. Returns whether to render.
    pub(in crate::app) fn in_second(&mut self, msg: Msg) -> bool {
        let Some(comparison) = &mut self.comparison else { return false };
        match msg {
            Msg::Select(subject) => {
                self.state.selection = comparison.select(Side::Second, subject);
                self.state.violation = None;
                comparison.selection = subject;
            }
            Msg::Tell(breach) => return self.explain_violation(Side::Second, &breach),
            Msg::Hover(subject) if comparison.hover == subject => return false,
            Msg::Hover(subject) => {
                (comparison.hover, comparison.lit) = (subject, subject.into_iter().collect());
            }
            Msg::Light(subjects) => {
                (comparison.hover, comparison.lit) = (subjects.first().copied(), subjects);
            }
            Msg::Resized(width, height) if comparison.size == (width, height) => return false,
            Msg::Resized(width, height) => comparison.size = (width, height),
            Msg::ChooseGroup(group) => (comparison.group, comparison.topic) = (group, None),
            Msg::ChooseTopic(topic) => comparison.topic = Some(topic),
            // The second run's source was edited.
            Msg::RunText(text) => {
                // Add a history entry, so that Back returns to the previous source.
                Link::again();
                self.compare(Against::Text(text));
            }
            Msg::SeekEvent(event) => self.play.seek_event(Side::Second, event),
            Msg::Do(commands) => self.run_manual_action(Side::Second, &commands),
            Msg::TakeBack => self.undo(Side::Second),
            Msg::Zoom(subject) => self.zoom(Side::Second, subject),
            Msg::Hands(menu) => {
                self.set_action_menu(menu.map(|menu| ActionMenu { side: Side::Second, ..menu }))
            }
            msg => return self.act(msg),
        }
        true
    }
}
