//! The tile of a producer.

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{width, Align, Area as _, Context, Glyph, Picture, Shape, Style};
use crate::diagram::scene::{Producer, SendLine, SendState, Tone};

impl Context<'_> {
    pub(crate) fn producer(&self, picture: &mut Picture, producer: &Producer, rect: Rect) {
        let metrics = picture.metrics;
        self.producer_panel(picture, producer, rect);
        let mut inner = rect.inner(metrics.pad().min(8.0), metrics.gap());
        let title = self.with_role(metrics, self.text.producer(), &producer.name);
        if inner.h + 0.5 < metrics.title() + metrics.line() {
            return Self::title(picture, inner, &title, &producer.status);
        }

        let list_h = producer.lines.len() as f64 * metrics.title();
        let has_list =
            list_h > 0.0 && inner.h >= list_h + 3.0 * metrics.title() && inner.w > metrics.px * 8.0;
        if has_list && inner.h >= list_h + 6.0 * metrics.title() {
            inner = inner.inner(0.0, metrics.pad());
        }
        let icon = metrics.px * 2.0;
        if has_list || inner.h + 0.5 >= metrics.title() + metrics.line() + icon + metrics.gap() {
            let band = inner.take_top(icon + metrics.gap());
            picture.add(Shape::Glyph(Glyph::Producer, Tone::Quiet), band.centred(icon, icon));
        }
        let name = inner.take_top(metrics.title()).inner(-metrics.gap() / 2.0, 0.0);
        let is_large = width(&title, Style::Title.measuring_px(metrics.px)) <= name.w;
        picture.label(
            name,
            if is_large { Style::Title } else { Style::Strong },
            Align::Middle,
            &title,
        );
        picture.status(inner.take_bottom(metrics.line()), Align::Middle, &producer.status);
        let pitch = (inner.h / producer.lines.len().max(1) as f64).min(metrics.px * 3.4);
        let mut list = inner.centred(inner.w - metrics.pad(), pitch * producer.lines.len() as f64);
        for entry in producer.lines.iter().filter(|_| has_list) {
            let mut line = list.take_top(pitch);
            let (text, state) = match entry {
                SendLine::Thread(name) => {
                    picture.label(line, Style::Note, Align::Start, name);
                    continue;
                }
                SendLine::Message(text, state) => (text, state),
            };
            let mark = line.take_left(metrics.px * 1.6).centred(metrics.px, metrics.px);
            let (glyph, style) = match state {
                SendState::Unsent => (None, Style::Note),
                SendState::Sent => (Some(Shape::Glyph(Glyph::Check, Tone::Quiet)), Style::Strong),
                SendState::InTransit | SendState::Awaiting => {
                    (Some(Shape::Glyph(Glyph::Hourglass, Tone::Waiting)), Style::Strong)
                }
                SendState::Failed => (Some(Shape::Glyph(Glyph::Alert, Tone::Alert)), Style::Alert),
            };
            if let Some(glyph) = glyph {
                picture.add(glyph, mark);
            }
            picture.label(line, style, Align::Start, text);
        }
    }
}
