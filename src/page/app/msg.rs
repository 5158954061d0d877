//! Messages from views to [`crate::app::App`], which alone handles them, and their payload types.

use std::ops::Range;
use std::rc::Rc;

use lockstep_scenario::{StepView, Variant};
use lockstep_sim::base::ids::{Ms, TopicId};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;

use crate::i18n::Locale;
use crate::player::{StepSize, StopAt};
use crate::run::actions::ActionMenu;

/// A message to the root component.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Msg {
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
    /// Pauses and seeks to an event.
    SeekEvent(u32),
    /// Seeks to a lesson step, by 0-based index.
    SeekStep(usize),
    /// Toggles a bookmark at the current time.
    Bookmark,
    /// Pauses and seeks to the next (`true`) or previous bookmark.
    SeekBookmark(bool),
    /// Answers a question: question index and option index, both 0-based.
    Answer(usize, usize),
    /// Clears the answer to a question (0-based) and seeks to it.
    AskAgain(usize),
    /// Seeks to the time at which a question's answer is decided and explains it.
    SeeWhy(usize),
    /// Reveals the next hint for a goal (0-based).
    MoreHints(usize),
    /// Lets playback run to the end of a period, pause there, and then repeat it.
    SetExcerpt(Range<Ms>),
    /// Sets the playback speed, in virtual ms per real ms.
    SetSpeed(f64),
    /// Sets the granularity of the step buttons.
    SetStep(StepSize),
    /// Sets the auto-pause condition.
    SetStop(StopAt),
    /// Sets or clears the selection.
    Select(Option<Subject>),
    /// Seeks to a violation and shows its report.
    Tell(Breach),
    /// Sets or clears the hovered entity.
    Hover(Option<Subject>),
    /// Highlights entities and treats the first as hovered. An empty list clears both.
    Light(Rc<[Subject]>),
    /// Opens a scenario of the catalogue by its id.
    OpenScenario(Rc<str>),
    /// Runs a scenario source. If it is invalid, the current run stays open.
    RunText(Rc<str>),
    /// Runs the starter scenario and opens it in the editor.
    New,
    /// A lesson's source has been fetched.
    Opened {
        /// The lesson id.
        id: Rc<str>,
        /// The lesson source.
        text: Rc<str>,
        /// Start position; `None` plays from the beginning.
        at: Option<Start>,
        /// The comparison to open, if any.
        with: Option<With>,
    },
    /// The fetch of the original of a linked, edited lesson has finished.
    Changed {
        /// Id and source of the original; `None` if the fetch failed.
        lesson: Option<(Rc<str>, Rc<str>)>,
        /// The edited source.
        text: Rc<str>,
        /// Start position; `None` plays from the beginning.
        at: Option<Start>,
        /// The comparison to open, if any.
        with: Option<With>,
    },
    /// Opens the scenario named in the URL.
    Follow,
    /// Playback has been paused long enough to write the time to the URL.
    Stood,
    /// The page is being unloaded (`pagehide`).
    Leave,
    /// Copies a link to this scenario at the current time.
    Share,
    /// Shows an error notice.
    Notice(Notice),
    /// Dismisses the notice.
    Dismiss,
    /// Runs the previous source.
    RestorePrevious,
    /// Injects commands at the current time (a manual action).
    Do(Rc<[Command]>),
    /// Undoes the last manual action.
    TakeBack,
    /// Opens or closes the action menu.
    Hands(Option<ActionMenu>),
    /// Dismisses the note about the last manual action.
    Forget,
    /// Shows or hides the diagram legend.
    ToggleLegend,
    /// Zooms the timeline to an entity's time span.
    Zoom(Subject),
    /// Restores the timeline range from before the zoom.
    Unzoom,
    /// Starts a comparison.
    Compare(Against),
    /// The source of the comparison target has been fetched.
    Beside(Against, Rc<str>),
    /// Opens or closes the comparison menu.
    ToggleCompare,
    /// Ends the comparison.
    EndCompare,
    /// Chooses the visible run when the window fits only one.
    ShowRun(Side),
    /// Addresses the wrapped message to the second run.
    InSecond(Box<Msg>),
    /// Changes the language.
    SetLocale(Locale),
    /// Changes the theme.
    SetTheme(Theme),
    /// Opens a tab of the panel.
    OpenTab(Tab),
    /// Opens or closes the panel, in layouts where it is a drawer or a bottom sheet.
    SetPanel(bool),
    /// Cycles the bottom sheet's height: collapsed, half, full.
    NextStop,
    /// Opens or closes the scenario picker.
    TogglePicker,
    /// Turns presentation mode on or off.
    Present(bool),
    /// Opens or closes the keyboard help.
    ToggleHelp,
    /// Shows the consumer group with this index on the diagram.
    ChooseGroup(usize),
    /// Shows this topic's queues instead of those of the group's topic.
    ChooseTopic(TopicId),
    /// The diagram changed its size, in CSS pixels.
    Resized(u32, u32),
    /// An animation frame, at this real time in ms.
    Tick(f64),
}

impl Msg {
    /// Returns the message itself, whichever run it is addressed to.
    pub(crate) fn inner(&self) -> &Self {
        match self {
            Self::InSecond(msg) => msg,
            msg => msg,
        }
    }

    /// Whether this only steps or seeks, so that the rest of the page may render after the diagram.
    pub(crate) fn walks(&self) -> bool {
        matches!(
            self,
            Self::StepForward(_)
                | Self::StepBack(_)
                | Self::NextDue
                | Self::SeekTime(_)
                | Self::Scrub(_)
                | Self::SeekEvent(_)
                | Self::SeekBookmark(_)
        )
    }
}

/// The target of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Against {
    /// A lesson, by its id.
    Lesson(Rc<str>),
    /// The same scenario with one setting changed.
    Variant(Variant),
    /// Another scenario source.
    Text(Rc<str>),
    /// The previous source, which becomes the first run; the current one becomes the second.
    Before,
}

/// The comparison that a link requests.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum With {
    /// A valid target.
    Run(Against),
    /// A target that cannot be parsed.
    Damaged,
}

/// The position at which a scenario opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    /// A time, in ms.
    Instant(Ms),
    /// The time of an earlier visit, whose answers and selection are restored too.
    Stood(Ms),
    /// A step, by 0-based index.
    LessonStep(usize),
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

/// A colour theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) enum Theme {
    /// Follows the system preference.
    #[default]
    System,
    /// Light.
    Light,
    /// Dark.
    Dark,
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

impl Theme {
    /// The value of `data-theme`, and of the stored setting.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// Parses a stored setting, falling back to [`Self::System`].
    pub(crate) fn of_name(name: &str) -> Self {
        match name {
            "light" => Self::Light,
            "dark" => Self::Dark,
            _ => Self::System,
        }
    }
}
