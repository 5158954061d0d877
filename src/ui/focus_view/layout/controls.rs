//! The places of the controls. The controls themselves are HTML elements over the picture.

use lockstep_scenario::PlaygroundControl;
use lockstep_sim::base::ids::ClientId;

use super::boxes::Area as _;
use super::picture::{Align, Anchor, Picture, Style};
use super::text::width;
use super::{Context, Metrics};
use crate::i18n::live::LiveText;
use crate::ui::stage::layout::Rect;

/// The place of a control.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Slot {
    /// The send button of a series.
    Order(String),
    /// New order, the delay and the traffic.
    Sending,
    Queues,
    Consumers,
    Listener,
    Crash(ClientId),
    Restart(ClientId),
}

impl Metrics {
    /// Height of a control. On a phone it is that of a touch target.
    pub(crate) fn control(&self) -> f64 {
        if self.is_vertical {
            44.0
        } else {
            (self.px * 2.3).round()
        }
    }

    fn stepper_width(&self) -> f64 {
        2.0 * self.control() + self.px * 1.7
    }
}

impl Context<'_> {
    /// Whether this is the playground, and it offers a control.
    pub(super) fn allows(&self, control: PlaygroundControl) -> bool {
        self.cue.live.as_ref().is_some_and(|live| live.allowed.has(control))
    }

    /// Draws the heading of the queues or the consumers with its stepper, and returns the rest of
    /// the band.
    pub(super) fn heading(&self, picture: &mut Picture, mut band: Rect, slot: Slot) -> Rect {
        let metrics = picture.metrics;
        let (title, control) = match slot {
            Slot::Queues => (self.text.queues(), PlaygroundControl::Queues),
            _ => (self.stage.consumers(), PlaygroundControl::Consumers),
        };
        let stepper_w = if self.allows(control) { metrics.stepper_width() } else { 0.0 };
        (picture.subject, picture.is_dim) = (None, false);
        let room = Rect { w: band.w - stepper_w - metrics.gap(), ..band };
        let fits =
            width(title, Style::Title.measuring_px(metrics.px)) <= room.w && !metrics.is_vertical;
        let used = picture.label(
            room,
            if fits { Style::Title } else { Style::Strong },
            Align::Start,
            title,
        );
        band.take_left(used + metrics.gap());
        if self.allows(control) {
            let stepper = band.take_left(stepper_w);
            picture.anchor(Anchor::Control(slot), stepper.centred(stepper.w, metrics.control()));
        }
        band
    }

    /// Says in a line that messages have a card, if that is allowed and fits.
    pub(super) fn message_hint(&self, picture: &mut Picture, line: Rect) {
        let text = LiveText(self.text.0);
        let (can_fail, can_slow) =
            (self.allows(PlaygroundControl::Fail), self.allows(PlaygroundControl::Slow));
        let hints = [
            (can_fail && can_slow, text.message_hint()),
            (can_fail || can_slow, text.message_hint_short()),
        ];
        let fits = |hint| width(hint, Style::Note.measuring_px(picture.metrics.px)) <= line.w;
        if let Some((_, hint)) = hints.into_iter().find(|(applies, hint)| *applies && fits(hint)) {
            picture.label(line, Style::Note, Align::End, hint);
        }
    }
}
