//! Applying the player's [`Effect`]s to the address, the selection and the cards.

use std::rc::Rc;

use super::App;
use super::address::Entry;
use crate::app::address::Against;
use crate::app::msg::CompareMsg;
use crate::app::msg::Msg;
use crate::base::history::Version;
use crate::player::Effect;

impl App {
    /// Opens another version of the source.
    pub(super) fn reopen(&mut self, version: &Version) {
        self.play.reopen(version);
        self.apply_effects();
    }

    pub(super) fn apply_effects(&mut self) {
        for effect in self.play.take_effects() {
            self.apply_effect(effect);
        }
        self.play.catch_up();
    }

    fn apply_effect(&mut self, effect: Effect) {
        match effect {
            Effect::Reopened { replaced, keeps_selection } => {
                let view = (self.run_view.selection, self.run_view.group, self.run_view.topic);
                self.reset_view(replaced);
                self.keep_panel();
                if keeps_selection {
                    (self.run_view.selection, self.run_view.group, self.run_view.topic) = view;
                }
                self.setup.opened = Some(Rc::clone(self.play.scenario()));
            }
            Effect::Compare(source) => {
                let is_playing = self.play.is_playing();
                self.act(Msg::Compare(CompareMsg::Start(Against::Text(source))));
                self.play.set_playing(is_playing);
            }
            Effect::Address { at_ms, is_new_entry } => {
                let entry = if is_new_entry { Entry::New } else { Entry::Same };
                self.update_url(entry, Some(at_ms));
            }
            Effect::Acted { action, kept_events } => {
                self.deselect_violation_after(action.side, kept_events);
                self.state.done = Some(action);
            }
            Effect::Edited { replaced } => self.add_to_recent(Some(&replaced)),
            Effect::ShowGroup(group) => self.run_view.group = group,
            Effect::Uncover => {
                self.close_card();
                self.state.goes_on = false;
            }
        }
    }

    /// Saves the position before a change that may add an entry to the browser's history.
    pub(super) fn save_unchanged_position(&mut self) {
        if !self.play.is_playground() && !self.play.has_manual_actions() {
            self.save_position();
        }
    }
}
