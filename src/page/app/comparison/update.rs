//! Message handlers for starting and ending a comparison.

use std::rc::Rc;

use lockstep_view::compare::Side;

use super::ComparisonState;
use crate::app::App;
use crate::app::address::Entry;
use crate::app::address::{Against, Start, With};
use crate::app::fetch::Purpose;
use crate::app::msg::{CompareMsg, OpenMsg, PlaybackMsg, RunMsg};
use crate::app::msg::{Msg, Notice};
use crate::player::SecondRun;

impl App {
    pub(in crate::app) fn handle_comparison(&mut self, msg: CompareMsg) {
        match msg {
            CompareMsg::Start(against) => self.compare(against),
            CompareMsg::End => self.end_compare(),
            CompareMsg::ShowRun(side) => {
                if let Some(comparison) = &mut self.comparison {
                    (comparison.shown, comparison.focus) = (side, side);
                }
            }
        }
    }

    /// Compares the open run with a downloaded source.
    pub(in crate::app) fn put_beside(&mut self, against: Against, text: &str) {
        let comparison = ComparisonState::open(&mut self.play, against, text);
        self.set_comparison(comparison);
    }

    /// Starts the comparison that a link requests.
    pub(in crate::app) fn compare_from_link(&mut self, with: Option<With>) {
        match with {
            Some(With::Run(against)) => drop(self.act(Msg::Compare(CompareMsg::Start(against)))),
            Some(With::Damaged) => self.state.notice = Some(Notice::DamagedComparison),
            None => {}
        }
    }

    /// Notes whether the comparison is to open at its first divergence. One that the user chooses
    /// does, unless they move the clock before it has been found; one from a link keeps its time.
    pub(in crate::app) fn plan_seek_to_divergence(&mut self, msg: &Msg) {
        let linked = self.address.run().and_then(|link| link.with.as_ref());
        self.state.seeks_divergence = match msg {
            Msg::Compare(CompareMsg::Start(against)) => linked != Some(&With::Run(against.clone())),
            Msg::Playback(PlaybackMsg::Play)
            | Msg::Playback(PlaybackMsg::Toggle)
            | Msg::Playback(PlaybackMsg::SeekStep(_))
            | Msg::Compare(CompareMsg::End)
            | Msg::Open(OpenMsg::Lesson(_)) => false,
            msg => {
                let moves = matches!(msg.run(), Some(RunMsg::Explain(_) | RunMsg::Do(_)));
                self.state.seeks_divergence && !moves && !msg.walks()
            }
        };
    }

    /// Carries out the planned seek, once the look-ahead has finished.
    pub(in crate::app) fn seek_to_divergence(&mut self) {
        let is_planned = std::mem::take(&mut self.state.seeks_divergence);
        let Some(comparison) = self.comparison.as_mut().filter(|_| is_planned) else { return };
        let Some(at_ms) = comparison.divergence_ms() else { return };
        // A run in which nothing happens at that point follows the other.
        let [first, second] = Side::BOTH.map(|side| comparison.diverging_group(side));
        self.run_view.group = first.or(second).unwrap_or(self.run_view.group);
        comparison.view.group = second.or(first).unwrap_or(comparison.view.group);
        self.play.seek_time(at_ms);
    }

    /// Starts a comparison of the current run with `against`.
    pub(in crate::app) fn compare(&mut self, against: Against) {
        let play = &mut self.play;
        let comparison = match against {
            Against::Lesson(id) => {
                let own = Rc::clone(&play.scenario().id);
                if own.strip_suffix("-repaired") != Some(&*id) {
                    return self.fetch_lesson(id, Purpose::Compare);
                }
                // The failing lesson is always the first run and its repaired version the second.
                let at = Start::Instant(play.now());
                let with = With::Run(Against::Lesson(own));
                return self.fetch_lesson(id, Purpose::Open { at: Some(at), with: Some(with) });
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
                if !self.run_version(&before, Some(Start::Instant(now))) {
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
            self.run_version(&text, Some(at));
        }
        self.update_url(Entry::Same, Some(self.play.now()));
    }

    pub(in crate::app) fn set_comparison(&mut self, comparison: Result<ComparisonState, Notice>) {
        self.request.forget();
        match comparison {
            Ok(mut comparison) => {
                comparison.view.selection = comparison.select(Side::First, self.run_view.selection);
                self.comparison = Some(comparison);
                // Close the panel, which would cover the comparison.
                self.state.set_panel(false);
                self.state.notice = None;
                // Leave the URL and its start position alone if it already names this comparison.
                let link = self.link(Some(self.play.now()));
                if self.address.run().is_none_or(|named| named.with != link.with) {
                    self.write_link(Entry::Same, link);
                } else {
                    let linked = self.linked_view();
                    self.play.set_playground(linked.is_playground);
                    if linked.is_second_newer {
                        self.comparison = self.comparison.take().map(ComparisonState::newer);
                    }
                }
            }
            Err(notice) => self.state.notice = Some(notice),
        }
    }
}
