//! The look and the word of each message state. A token's body says where the message is in its life,
//! and the mark on its corner says why.

use super::geometry::Rect;
use super::layout::width;
use super::text::DiagramText;
use crate::base::message::{Commits, MessageState};
use crate::diagram::label_text::LabelText;
use crate::i18n::Locale;
use crate::i18n::focus_view::SceneText;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Look {
    /// The CSS class of its state.
    pub class: &'static str,
    pub body: Body,
    pub mark: Option<Mark>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Body {
    /// Being processed.
    Solid,
    /// Waiting: plainly, behind a failure, for a retry or for its time.
    Outlined,
    Striped,
    Ringed,
    Rounded,
    /// In flight elsewhere.
    Dashed,
    /// Stored, with a circle for each consumer group.
    Thin(Commits),
    /// Finished: plainly, with harm, or once more.
    Tinted,
    Edged,
    Doubled,
    /// Not processed: after a failure, as a dead letter, or at all.
    Grey,
    Struck,
    Dotted,
}

/// The sign on a token's corner. It is red if it stands for harm, and otherwise grey.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    Reason(Sign),
    Harm(Sign),
    Failures(u32),
    Seconds(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    Send,
    Clock,
    Pause,
    Hourglass,
    Check,
    Swap,
    Copy,
    Cross,
    Exclamation,
}

/// Returns the look of a state, with its word and the abbreviation of that.
fn entry(state: MessageState, locale: Locale) -> (Look, [&'static str; 2]) {
    use MessageState as State;

    let diagram = LabelText(locale);
    let scene = SceneText(locale);
    let text = DiagramText(locale);
    let reason = |sign| Some(Mark::Reason(sign));
    let harm = |sign| Some(Mark::Harm(sign));

    let (class, body, mark, word) = match state {
        State::Initialized => {
            ("is-initialised", Body::Outlined, reason(Sign::Send), diagram.initialised())
        }
        State::Scheduled => {
            ("is-scheduled", Body::Rounded, reason(Sign::Clock), diagram.scheduled())
        }
        State::Uncommitted => {
            ("is-uncommitted", Body::Rounded, reason(Sign::Hourglass), text.half_message())
        }
        State::Ready => ("is-ready", Body::Outlined, None, diagram.ready()),
        State::Held => ("is-held", Body::Outlined, None, scene.queued()),
        State::Blocked => ("is-blocked", Body::Striped, reason(Sign::Pause), diagram.blocked()),
        State::WaitingForRetry(count) => {
            let mark = (count > 0).then_some(Mark::Failures(count));
            ("is-retry", Body::Ringed, mark, diagram.waiting_for_retry())
        }
        State::Cached => ("is-away", Body::Dashed, None, text.cached()),
        State::HandedOn => ("is-away", Body::Dashed, None, diagram.in_flight()),
        State::Invisible { .. } => {
            ("is-invisible", Body::Dashed, reason(Sign::Clock), diagram.invisible())
        }
        State::Processing { again, .. } => {
            let mark = reason(Sign::Copy).filter(|_| again);
            ("is-in-flight", Body::Solid, mark, text.being_processed())
        }
        State::Stored(commits) => ("is-stored", Body::Thin(commits), None, text.stored()),
        State::Acknowledged => ("is-acknowledged", Body::Tinted, None, diagram.acknowledged()),
        State::Ignored => ("is-ignored", Body::Dotted, reason(Sign::Copy), scene.ignored()),
        State::Unacknowledged => {
            ("is-unacknowledged", Body::Tinted, reason(Sign::Hourglass), text.not_acknowledged())
        }
        State::Unfinished { is_lost } => {
            let mark = if is_lost { harm(Sign::Exclamation) } else { reason(Sign::Check) };
            ("is-unfinished", Body::Dashed, mark, text.only_acknowledged())
        }
        State::OutOfOrder => ("is-early", Body::Edged, harm(Sign::Swap), text.out_of_order()),
        State::Duplicate => ("is-duplicate", Body::Doubled, harm(Sign::Copy), scene.again()),
        State::BadlyTimed(seconds) => {
            ("is-badly-timed", Body::Edged, Some(Mark::Seconds(seconds)), text.badly_timed())
        }
        State::Failed => ("is-failed", Body::Grey, harm(Sign::Exclamation), scene.slot_retry()),
        State::DeadLetter => ("is-dead", Body::Struck, harm(Sign::Cross), diagram.dead_letter()),
        State::Lost => ("is-lost", Body::Dotted, harm(Sign::Send), text.dropped()),
        State::Discarded => ("is-passed", Body::Dotted, harm(Sign::Cross), text.discarded()),
        State::Skipped => {
            ("is-passed", Body::Dotted, harm(Sign::Exclamation), diagram.passed_over())
        }
    };

    let abbreviation = match body {
        Body::Tinted if mark.is_none() => text.acked(),
        Body::Struck => text.dlq(),
        _ => word,
    };
    (Look { class, body, mark }, [word, abbreviation])
}

impl MessageState {
    pub(crate) fn look(self) -> Look {
        entry(self, Locale::En).0
    }

    /// Returns its word, and the abbreviation of that.
    pub(crate) fn words(self, locale: Locale) -> [&'static str; 2] {
        entry(self, locale).1
    }
}

/// The sizes of a token's parts.
#[derive(Clone, Copy)]
pub(crate) struct Proportions {
    /// The CSS class that sets the width of the outline to `edge`.
    pub class: &'static str,
    pub edge: f64,
    /// The height of the mark, and how far that stands out at the top and on the right.
    mark: f64,
    rise: f64,
    reach: f64,
    /// How far the ring of a failure, or the card behind a duplicate, stands out.
    pub behind: f64,
    tick: f64,
}

/// A lower token has no mark and no circles.
pub(crate) const LEAST_MARKED_H: f64 = 24.0;
/// The part of a circle that lies below its token.
const TICK_OVERHANG: f64 = 0.42;
const TICK_GAP: f64 = 4.0;
/// The font size in a mark, as a part of its height.
pub(crate) const MARK_FONT: f64 = 0.66;

impl Proportions {
    pub(crate) fn of(token_h: f64) -> Self {
        let (class, [edge, mark, rise, reach, behind, tick]) = match token_h {
            60.0.. => ("is-large", [3.0, 22.0, 6.0, 6.0, 5.0, 16.0]),
            48.0.. => ("is-medium", [2.5, 18.0, 6.0, 4.0, 3.5, 12.0]),
            LEAST_MARKED_H.. => ("is-small", [2.0, 15.0, 6.0, 1.0, 2.0, 10.0]),
            _ => ("is-tiny", [1.5, 0.0, 0.0, 0.0, 2.0, 0.0]),
        };
        Self { class, edge, mark, rise, reach, behind, tick }
    }
}

impl Mark {
    pub(crate) fn is_harm(self) -> bool {
        !matches!(self, Self::Reason(_))
    }

    /// Returns the text of a mark that has no sign.
    pub(crate) fn text(self) -> Option<String> {
        match self {
            Self::Failures(count) => Some(format!("×{count}")),
            Self::Seconds(seconds) => Some(format!("{seconds} s")),
            _ => None,
        }
    }
}

impl Look {
    pub(crate) fn is_harm(self) -> bool {
        self.mark.is_some_and(Mark::is_harm)
    }

    /// Returns the mark of a token with its place, if it has room for one.
    pub(crate) fn placed_mark(self, token: Rect) -> Option<(Mark, Rect)> {
        let mark = self.mark.filter(|_| token.h >= LEAST_MARKED_H)?;
        let Proportions { mark: h, mut rise, reach, .. } = Proportions::of(token.h);

        let mut w = h;
        if let Some(text) = mark.text() {
            w = (width(&text, MARK_FONT * h) + h / 4.0).ceil();
            rise = rise.max(h / 2.0 - 1.0);
        }
        Some((mark, Rect { x: token.right() + reach - w, y: token.y - rise, w, h }))
    }

    /// Returns the circles of a stored token, each with its place and whether it is ticked.
    pub(crate) fn ticks(self, token: Rect) -> Vec<(bool, Rect)> {
        let Body::Thin(commits) = self.body else { return Vec::new() };
        let count = commits.iter().count() as f64;
        let side = Proportions::of(token.h).tick;
        let pitch = (side + TICK_GAP).min(token.w / count);

        let left = token.x + (token.w - pitch * (count - 1.0) - side) / 2.0;
        let y = token.bottom() - (1.0 - TICK_OVERHANG) * side;
        let place = |(index, is_ticked)| {
            (is_ticked, Rect { x: left + index as f64 * pitch, y, w: side, h: side })
        };
        commits.iter().enumerate().map(place).filter(|_| side > 0.0).collect()
    }

    /// Returns the places of a token's body, and of all that stands out from it.
    pub(crate) fn parts(self, token: Rect) -> Vec<Rect> {
        let behind = Proportions::of(token.h).behind;
        let mut parts = vec![match self.body {
            Body::Ringed => token.grown(behind),
            _ => token,
        }];

        if self.body == Body::Doubled {
            parts.push(Rect { x: token.x - behind, y: token.y + behind, ..token });
        }
        parts.extend(self.placed_mark(token).map(|(_, place)| place));
        parts.extend(self.ticks(token).into_iter().map(|(_, place)| place));
        parts
    }
}
