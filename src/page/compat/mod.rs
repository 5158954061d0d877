//! Released paths, names and code that the page no longer uses, kept so that programs written against
//! them still compile.
#![allow(missing_docs, reason = "each item is documented where it is defined")]

#[cfg(target_arch = "wasm32")]
pub(crate) mod components;
#[cfg(target_arch = "wasm32")]
pub(crate) mod draw;
pub(crate) mod guide;
mod lesson_search;
#[cfg(target_arch = "wasm32")]
pub mod question;
pub(crate) mod stage;

pub use lesson_search::find;

pub mod app {
    #[cfg(target_arch = "wasm32")]
    pub use crate::platform::animation_frame::{in_frame, Frames};
    #[cfg(target_arch = "wasm32")]
    pub use crate::platform::clipboard::copy;

    pub mod asked {
        pub use crate::state::lesson::question::{
            about, decided_ms, tells, told_by, Relevance as Tells,
        };
    }

    pub mod clock {
        pub use crate::state::clock::{Clock, LONGEST_FRAME_MS, SPEEDS};
    }

    pub mod follow {
        pub use crate::app::lesson_focus::{Follower, Place};
    }

    pub mod given {
        pub use crate::state::lesson::answers::Answers as Given;
    }

    pub mod pace {
        pub use crate::app::render_schedule::{RenderSchedule as Pace, RenderScope as Turn};
    }

    pub mod scenario {
        pub use crate::state::lesson::scenario::{
            is_told, lang, Changed, Scenario, FIRST, FIRST_TEXT,
        };
    }

    #[cfg(target_arch = "wasm32")]
    pub mod beside {
        pub use crate::app::comparison::ComparisonState as Beside;
        pub use crate::state::comparison::{ComparisonFrame as Pair, ComparisonHandle as Compared};
    }

    #[cfg(target_arch = "wasm32")]
    pub mod core {
        pub use crate::state::run::{RunData as Core, RunHandle as CoreHandle};
    }

    #[cfg(target_arch = "wasm32")]
    pub mod frame {
        pub use crate::state::frame::Frame;
    }

    #[cfg(target_arch = "wasm32")]
    pub mod hands {
        pub use crate::app::actions::EditedSource as Written;
        pub use crate::state::actions::{
            ActionMenu as Hands, LastAction as Done, MenuKind as Choice,
        };
    }

    #[cfg(target_arch = "wasm32")]
    pub mod msg {
        pub use crate::state::msg::{
            Against, Msg, Notice, Start, StepSize, StopAt, Tab, Theme, With,
        };
    }

    #[cfg(target_arch = "wasm32")]
    pub mod paint {
        pub use crate::platform::paint::{
            elements, use_painter, Handle, Instant, Paint, Painter, Timed,
        };
    }

    #[cfg(target_arch = "wasm32")]
    pub mod progress {
        pub use crate::state::lesson::progress::{Mark, Progress};
    }

    #[cfg(target_arch = "wasm32")]
    pub mod settings {
        pub use crate::platform::media::{is_narrow, prefers};
        pub use crate::platform::storage::{read, write};
        pub use crate::state::settings::{present, Settings};
    }

    #[cfg(target_arch = "wasm32")]
    pub mod told {
        pub use crate::state::selected_violation::SelectedViolation as Told;
    }
}

pub mod ui {
    #[cfg(target_arch = "wasm32")]
    pub use super::components::{header, transport};
    #[cfg(target_arch = "wasm32")]
    pub use crate::ui::workbench::{
        bottom_sheet, comparison, focused_queue, panel, splitter, verdicts,
    };
    pub use crate::ui::workbench::{stage, timeline};

    pub mod light {
        pub use crate::ui::highlight::{rules, subjects};
    }

    pub mod picker {

        pub mod lessons {
            pub use crate::state::lesson::catalogue::{
                all, find, next_of, titled, Lesson, LessonPosition as Place, LESSONS,
            };
        }
    }

    #[cfg(target_arch = "wasm32")]
    pub mod concern {
        pub use crate::ui::workbench::focused_queue::{bring, use_concern};
    }

    #[cfg(target_arch = "wasm32")]
    pub mod focus {
        pub use crate::ui::focus::FocusKeeper as Keeper;
    }

    #[cfg(target_arch = "wasm32")]
    pub mod hands {
        pub use crate::ui::actions::{
            asked, by_key, on_thing, run_of, ActionsDialog as HandsDialog,
            LastActionNote as DoneNote, Props,
        };
    }

    #[cfg(target_arch = "wasm32")]
    pub mod menu {
        pub use crate::ui::select::{Choice, Props, Select};
    }

    #[cfg(target_arch = "wasm32")]
    pub mod pair {
        pub use crate::ui::workbench::comparison::{
            counterpart, has_before, sign, CompareMenu, ComparisonView as PairView,
        };
    }

    #[cfg(target_arch = "wasm32")]
    pub mod sheet {
        pub use crate::ui::workbench::bottom_sheet::{Props, SheetHandle};
    }
}

#[cfg(target_arch = "wasm32")]
pub(crate) mod panel {
    pub use super::question;

    pub mod ask {
        pub use crate::ui::workbench::panel::question::{
            answer_by_key, answer_by_selection, ask_card,
        };
    }
}
