//! Messages from components to the app, by feature.

use std::ops::Range;
use std::rc::Rc;

use lockstep_scenario::StepView;
use lockstep_sim::base::ids::{Ms, TopicId};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;

use super::address::Against;
use super::settings::Theme;
use crate::i18n::Locale;
use crate::player::{StepSize, StopAt};
use crate::run::actions::ActionMenu;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Msg {
    Playback(PlaybackMsg),
    Quiz(QuizMsg),
    /// For the only run, or the first of a comparison.
    Run(RunMsg),
    SecondRun(RunMsg),
    Open(OpenMsg),
    Compare(CompareMsg),
    Panel(PanelMsg),
    Setting(SettingMsg),
}

/// Moves the clock, or sets how it moves.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PlaybackMsg {
    /// Starts playback.
    Play,
    /// Pauses playback.
    Pause,
    /// Plays or pauses.
    Toggle,
    /// Pauses and steps forward.
    StepForward(StepSize),
    /// Pauses and steps back.
    StepBack(StepSize),
    /// Skips idle time up to the next visible event.
    NextDue,
    /// Pauses and seeks to a time.
    SeekTime(Ms),
    /// Like [`Self::SeekTime`], during a drag; may be sent in every frame.
    Scrub(Ms),
    /// Seeks to a lesson step, by 0-based index.
    SeekStep(usize),
    /// Toggles a bookmark at the current time.
    Bookmark,
    /// Pauses and seeks to the next (`true`) or previous bookmark.
    SeekBookmark(bool),
    /// Lets playback run to the end of a period, pause there, and then repeat it.
    SetExcerpt(Range<Ms>),
    /// Sets the playback speed, in virtual ms per real ms.
    SetSpeed(f64),
    /// Sets the granularity of the step buttons.
    SetStep(StepSize),
    /// Sets the auto-pause condition.
    SetStop(StopAt),
}

/// Concerns a lesson's questions and hints.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum QuizMsg {
    /// Clears the answer to a question (0-based) and seeks to it.
    AskAgain(usize),
    /// Seeks to the time at which a question's answer is decided and explains it.
    SeeWhy(usize),
    /// Reveals the next hint for a goal (0-based).
    MoreHints(usize),
}

/// Addresses one run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RunMsg {
    /// Sets or clears the selection.
    Select(Option<Subject>),
    /// Sets or clears the hovered entity.
    Hover(Option<Subject>),
    /// Highlights entities and treats the first as hovered. An empty list clears both.
    Light(Rc<[Subject]>),
    /// Shows the consumer group with this index on the diagram.
    ChooseGroup(usize),
    /// Shows this topic's queues instead of those of the group's topic.
    ChooseTopic(TopicId),
    /// The diagram changed its size, in CSS pixels.
    Resized(u32, u32),
    /// Pauses and seeks to an event.
    SeekEvent(u32),
    /// Seeks to a violation and shows its report.
    Explain(Breach),
    /// Injects commands at the current time (a manual action).
    Do(Rc<[Command]>),
    /// Undoes the last manual action.
    Undo,
    /// Opens or closes the action menu.
    ShowActions(Option<ActionMenu>),
    /// Zooms the timeline to an entity's time span.
    Zoom(Subject),
    /// Runs a scenario source. If it is invalid, the current run stays open.
    RunText(Rc<str>),
}

/// Opens another scenario.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum OpenMsg {
    /// Opens a scenario of the catalogue by its id.
    Lesson(Rc<str>),
    /// Runs the starter scenario and opens it in the editor.
    New,
    /// Runs the previous source.
    RestorePrevious,
}

/// Starts, ends or turns a comparison.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum CompareMsg {
    /// Starts a comparison.
    Start(Against),
    /// Ends the comparison.
    End,
    /// Chooses the visible run when the window fits only one.
    ShowRun(Side),
}

/// Changes the panel, a menu or a notice.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PanelMsg {
    /// Opens a tab of the panel.
    OpenTab(Tab),
    /// Opens or closes the panel, in layouts where it is a drawer or a bottom sheet.
    SetPanel(bool),
    /// Cycles the bottom sheet's height: collapsed, half, full.
    CycleSheet,
    /// Opens or closes the scenario picker.
    TogglePicker,
    /// Opens or closes the keyboard help.
    ToggleHelp,
    /// Opens or closes the comparison menu.
    ToggleCompare,
    /// Shows an error notice.
    Notice(Notice),
    /// Dismisses the notice.
    DismissNotice,
    /// Dismisses the note about the last manual action.
    DismissAction,
    /// Restores the timeline range from before the zoom.
    Unzoom,
    /// Copies a link to this scenario at the current time.
    Share,
    /// Turns presentation mode on or off.
    Present(bool),
    /// Cancels the work that the progress indicator shows.
    CancelTask,
}

/// Changes a setting of the page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SettingMsg {
    /// Changes the language.
    SetLocale(Locale),
    /// Changes the theme.
    SetTheme(Theme),
    /// Shows or hides the diagram legend.
    ToggleLegend,
}

impl Msg {
    pub(crate) fn to_run(side: Side, msg: RunMsg) -> Self {
        match side {
            Side::First => Self::Run(msg),
            Side::Second => Self::SecondRun(msg),
        }
    }

    /// Readdresses a message of the second run's components.
    pub(crate) fn for_second_run(self) -> Self {
        if let Self::Run(msg) = self { Self::SecondRun(msg) } else { self }
    }

    /// Returns the message to a run, whichever that is.
    pub(crate) fn run(&self) -> Option<&RunMsg> {
        if let Self::Run(msg) | Self::SecondRun(msg) = self { Some(msg) } else { None }
    }

    pub(super) fn into_run(self) -> Option<(Side, RunMsg)> {
        let side = if matches!(self, Self::SecondRun(_)) { Side::Second } else { Side::First };
        if let Self::Run(msg) | Self::SecondRun(msg) = self { Some((side, msg)) } else { None }
    }

    /// Whether this only steps or seeks, so that the rest of the page may render after the diagram.
    pub(crate) fn walks(&self) -> bool {
        use PlaybackMsg::{NextDue, Scrub, SeekBookmark, SeekTime, StepBack, StepForward};
        matches!(
            self,
            Self::Playback(
                StepForward(_) | StepBack(_) | NextDue | SeekTime(_) | Scrub(_) | SeekBookmark(_)
            ) | Self::Run(RunMsg::SeekEvent(_))
                | Self::SecondRun(RunMsg::SeekEvent(_))
        )
    }
}

/// An error shown to the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Notice {
    /// The link cannot be parsed.
    DamagedLink,
    /// The link's source is stored in another browser tab's history.
    TextElsewhere,
    /// The lesson could not be loaded.
    NoLesson(Rc<str>),
    /// The link's source has errors; the editor shows it.
    LinkWithMistakes,
    /// The link's comparison target cannot be parsed.
    DamagedComparison,
    /// The scenario to compare with is invalid.
    NoComparison,
    /// The variant is identical to the scenario.
    NothingToCompare,
    /// A file is larger than this many bytes.
    FileTooLarge(u32),
    /// The run reached its limit of this many events.
    CutShort(u32),
}

/// Tabs of the panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) enum Tab {
    /// The lesson's text, which is in the caption. The panel shows [`Self::Why`].
    #[default]
    Lesson,
    /// The explanation of the selected entity's state.
    Why,
    /// [`Self::Why`] with all fields of the entity.
    Inspect,
    /// The event log.
    Log,
    /// The charts.
    Charts,
    /// The scenario editor.
    Scenario,
}

impl Tab {
    /// All tabs.
    const ALL: [Self; 6] =
        [Self::Lesson, Self::Why, Self::Inspect, Self::Log, Self::Charts, Self::Scenario];

    /// Returns the name used in element ids, the style sheet and session storage.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Why => "why",
            Self::Inspect => "inspect",
            Self::Log => "log",
            Self::Charts => "charts",
            Self::Scenario => "scenario",
        }
    }

    /// Returns the tab that shows a view, unless that is a column of the diagram.
    pub(crate) fn of_view(view: &StepView) -> Option<Self> {
        match view {
            StepView::Why => Some(Self::Why),
            StepView::Inspect => Some(Self::Inspect),
            StepView::Log(_) | StepView::ClientLog(_) => Some(Self::Log),
            StepView::Charts => Some(Self::Charts),
            StepView::Processed | StepView::Routing => None,
        }
    }

    /// Parses a name returned by [`Self::word`].
    pub(crate) fn of_word(word: &str) -> Option<Self> {
        match word {
            // Stored links have these names for parts of the Charts tab.
            "order" | "routing" => Some(Self::Charts),
            word => Self::ALL.into_iter().find(|tab| tab.word() == word),
        }
    }
}
