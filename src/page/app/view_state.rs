//! UI state that does not affect the simulation.

use std::rc::Rc;

use lockstep_sim::base::ids::{Ms, TopicId};
use lockstep_sim::world::subject::Subject;

use crate::app::msg::{Msg, Notice, Tab};
use crate::player::StepSize;
use crate::run::actions::{ActionMenu, LastAction};
use crate::run::selected_violation::SelectedViolation;

/// Selection, open panels and other UI state.
#[derive(Default)]
pub(super) struct ViewState {
    pub dark: bool,
    pub step: StepSize,
    pub tab: Tab,
    pub panel_open: bool,
    pub panel_full: bool,
    pub picker_open: bool,
    pub help_open: bool,
    pub compare_open: bool,
    /// Whether presentation mode is on. Not persisted.
    pub presenting: bool,
    /// Whether the workbench shows the Results view instead of the diagram.
    pub shows_results: bool,
    /// Whether the comparison that is being opened will seek to its first divergence.
    pub seeks_divergence: bool,
    pub selection: Option<Subject>,
    /// The violation that the panel explains.
    pub violation: Option<Rc<SelectedViolation>>,
    pub hover: Option<Subject>,
    pub lit: Rc<[Subject]>,
    pub sharing: super::share::Sharing,
    pub size: (u32, u32),
    pub previous_text: Option<Rc<str>>,
    pub notice: Option<Notice>,
    /// An invalid scenario source from a link, to be shown in the editor.
    pub offered: Option<Rc<str>>,
    /// Index of the consumer group on the diagram.
    pub group: usize,
    /// The open action menu.
    pub action_menu: Option<ActionMenu>,
    /// Whether playback resumes when the action menu closes.
    pub goes_on: bool,
    /// The last manual action, until its note is dismissed.
    pub done: Option<Rc<LastAction>>,
    /// Number of timeline zoom requests and the time range of the latest.
    pub zoom: Option<(u32, (Ms, Ms))>,
    /// The topic on the diagram, if the user chose one other than the group's.
    pub topic: Option<TopicId>,
}

impl ViewState {
    /// Handles the messages that affect only UI state. Returns whether to render.
    pub(crate) fn act(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Hover(subject) if self.hover == subject => return false,
            Msg::Resized(width, height) if self.size == (width, height) => return false,
            Msg::Hover(subject) => {
                (self.hover, self.lit) = (subject, subject.into_iter().collect());
            }
            Msg::Light(subjects) => (self.hover, self.lit) = (subjects.first().copied(), subjects),
            Msg::Resized(width, height) => self.size = (width, height),
            Msg::SetStep(step) => self.step = step,
            Msg::Select(subject) => (self.selection, self.violation) = (subject, None),
            Msg::OpenTab(tab) => {
                self.tab = tab;
                self.panel_open = true;
            }
            Msg::SetPanel(open) => (self.panel_open, self.panel_full) = (open, false),
            Msg::NextStop => {
                let stop = (self.panel_open, self.panel_full);
                (self.panel_open, self.panel_full) = match stop {
                    (false, _) => (true, false),
                    (true, false) => (true, true),
                    (true, true) => (false, false),
                };
            }
            Msg::Notice(notice) => self.notice = Some(notice),
            Msg::Unzoom => self.zoom = None,
            Msg::Dismiss => self.notice = None,
            Msg::Forget => self.done = None,
            Msg::TogglePicker => self.picker_open = !self.picker_open,
            Msg::ToggleHelp => self.help_open = !self.help_open,
            Msg::ToggleCompare => self.compare_open = !self.compare_open,
            _ => return false,
        }
        true
    }
}
