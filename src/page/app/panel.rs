//! The panel, menus and notices: state that does not affect the simulation.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use super::App;
use super::effect::{Effect, FocusTarget};
use super::msg::{Notice, PanelMsg, Tab};
use crate::base::document::Document;
use crate::player::StepSize;
use crate::run::actions::{ActionMenu, LastAction};

#[derive(Default)]
pub(super) struct ViewState {
    pub step: StepSize,
    pub tab: Tab,
    pub panel_open: bool,
    pub panel_full: bool,
    pub picker_open: bool,
    pub help_open: bool,
    pub compare_open: bool,
    /// Whether the comparison that is being opened will seek to its first divergence.
    pub seeks_divergence: bool,
    pub document: Document,
    /// Whether the user has seen the open source, as opposed to a preview or a placeholder.
    pub is_seen: bool,
    pub previous_text: Option<Rc<str>>,
    pub notice: Option<Notice>,
    /// An invalid scenario source from a link, to be shown in the editor.
    pub offered: Option<Rc<str>>,
    pub action_menu: Option<ActionMenu>,
    /// Whether playback resumes when the action menu closes.
    pub goes_on: bool,
    /// The last manual action, until its note is dismissed.
    pub done: Option<Rc<LastAction>>,
    /// Number of timeline zoom requests and the time range of the latest.
    pub zoom: Option<(u32, (Ms, Ms))>,
}

impl ViewState {
    pub(super) fn open_tab(&mut self, tab: Tab) {
        (self.tab, self.panel_open) = (tab, true);
    }

    pub(super) fn set_panel(&mut self, is_open: bool) {
        (self.panel_open, self.panel_full) = (is_open, false);
    }
}

impl App {
    pub(super) fn handle_panel(&mut self, msg: PanelMsg) {
        let has_picker = self.has_picker();
        let state = &mut self.state;
        match msg {
            PanelMsg::OpenTab(Tab::Lesson) => self.move_focus(FocusTarget::Caption),
            PanelMsg::OpenTab(tab) => state.open_tab(tab),
            PanelMsg::SetPanel(is_open) => state.set_panel(is_open),
            PanelMsg::CycleSheet => {
                (state.panel_open, state.panel_full) = match (state.panel_open, state.panel_full) {
                    (false, _) => (true, false),
                    (true, false) => (true, true),
                    (true, true) => (false, false),
                };
            }
            PanelMsg::TogglePicker if has_picker => state.picker_open = !state.picker_open,
            PanelMsg::TogglePicker => self.go_to_course(true),
            PanelMsg::ToggleHelp => state.help_open = !state.help_open,
            PanelMsg::ToggleCompare => state.compare_open = !state.compare_open,
            PanelMsg::Notice(notice) => state.notice = Some(notice),
            PanelMsg::DismissNotice => state.notice = None,
            PanelMsg::DismissAction => state.done = None,
            PanelMsg::Unzoom => state.zoom = None,
            PanelMsg::CancelTask => self.cancel_task(),
            PanelMsg::Share => self.share(),
            PanelMsg::Present(is_on) => self.present(is_on),
        }
    }

    /// Turns presentation mode on or off.
    pub(super) fn present(&mut self, is_on: bool) {
        self.screen.present(is_on);
        self.state.panel_open = false;
        self.state.picker_open &= self.shows_workbench();
        self.play.set_presented(is_on || self.host.is_embedded());
        self.effects.push(Effect::Present(is_on));
    }

    /// Whether the screen has a lesson list of its own. Elsewhere, the course page takes its place.
    fn has_picker(&self) -> bool {
        self.wants_workbench()
            || self.screen.is_presenting()
            || self.state.picker_open
            || self.host.is_embedded()
    }
}
