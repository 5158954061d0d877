//! The size of a step, and the condition that pauses playback.

/// Granularity of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) enum StepSize {
    /// One event of the simulation.
    #[default]
    Event,
    /// One decision, such as a delivery, lock, retry, skip or requeue.
    Decision,
    /// One lesson step.
    LessonStep,
}

/// The condition that pauses playback automatically.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) enum StopAt {
    /// The first guarantee violation.
    #[default]
    FirstViolation,
    /// No automatic pause.
    Never,
    /// The next step, and also the first guarantee violation.
    LessonStep,
    /// The next event that involves the selected entity.
    Selected,
    /// The next bookmark.
    Bookmark,
}
