//! Draws a sequence diagram as SVG markup, for the page and as a document. It uses only the current
//! text colour, so it follows the theme.

use lockstep_view::sequence::Line;

use super::svg::{Sheet, Theme, Writer};
use crate::diagram::svg::num;
use crate::i18n::clock;
use crate::i18n::sequence::{Diagram, Step};
use crate::web::widgets::text_width::{cut, width_at};

const TIME_W: f64 = 68.0;
const MIN_COLUMN_W: f64 = 64.0;
const DOCUMENT_COLUMN_W: f64 = 190.0;
const HEAD_H: f64 = 32.0;
const LINE_H: f64 = 15.0;
const FONT_PX: f64 = 12.0;
/// The width of a capital letter, which the names of requests consist of, and of other letters.
const CAPITAL_W: f64 = 7.9;
const LETTER_W: f64 = 6.4;

#[derive(Clone, Copy)]
struct Layout {
    column_w: f64,
    width: f64,
    /// The colour behind a label, which hides the lifelines that it crosses.
    background: &'static str,
}

impl Layout {
    fn of(diagram: &Diagram, width: f64, background: &'static str) -> Self {
        let columns = diagram.lifelines.len().max(1) as f64;
        let column_w = ((width - TIME_W) / columns).max(MIN_COLUMN_W);
        Self { column_w, width: TIME_W + columns * column_w, background }
    }

    fn x(self, lifeline: usize) -> f64 {
        TIME_W + (lifeline as f64 + 0.5) * self.column_w
    }

    fn heads(self, diagram: &Diagram, out: &mut Writer) {
        for (index, name) in diagram.lifelines.iter().enumerate() {
            let name = cut(name, self.column_w - 4.0, 7.0);
            text(
                out,
                (self.x(index), 21.0),
                &[("text-anchor", "middle"), ("font-weight", "600")],
                &name,
            );
        }
    }

    /// Draws the steps and the lifelines behind them, and returns their height.
    fn steps(self, diagram: &Diagram, from: usize, out: &mut Writer) -> f64 {
        let (mut rows, mut y, mut time) = (Writer::default(), 0.0, None);
        for step in diagram.steps.iter().skip(from) {
            y = self.step(step, y, &mut rows);
            if time.replace(step.at_ms) != Some(step.at_ms) {
                text(
                    &mut rows,
                    (6.0, y - 4.0),
                    &[("opacity", ".75"), ("font-size", "11")],
                    &clock(step.at_ms),
                );
            }
        }
        for x in (0..diagram.lifelines.len()).map(|index| self.x(index)) {
            path(out, format!("M{} 0V{}", num(x), num(y + 12.0)), &[("opacity", ".25")]);
        }
        out.append(&rows);
        y + 12.0
    }

    /// Draws one step below `top`, and returns its lower edge.
    fn step(self, step: &Step, top: f64, out: &mut Writer) -> f64 {
        let (from, to) = (self.x(step.ends.0), self.x(step.ends.1));
        let width = |words: &str| {
            let capitals = words.chars().filter(char::is_ascii_uppercase).count() as f64;
            width_at(words, LETTER_W) + capitals * (CAPITAL_W - LETTER_W) + 8.0
        };
        let (text_w, detail_w) =
            (width(&step.text), if step.detail.is_empty() { 0.0 } else { width(&step.detail) });
        let is_wrapped = text_w + detail_w > self.width - TIME_W && detail_w > 0.0;
        let (label_w, label_h) = if is_wrapped {
            (text_w.max(detail_w), 2.0 * LINE_H)
        } else {
            (text_w + detail_w, LINE_H)
        };
        let middle =
            ((from + to) / 2.0).max(TIME_W + label_w / 2.0).min(self.width - label_w / 2.0 - 2.0);
        let (is_note, top) = (step.line == Line::Note, top + 7.0);
        let padding = if is_note { 3.0 } else { 0.0 };
        let frame = [
            ("x", num(middle - label_w / 2.0)),
            ("y", num(top - padding)),
            ("width", num(label_w)),
            ("height", num(label_h + 2.0 * padding)),
            ("rx", "5".into()),
            ("fill", self.background.into()),
            ("stroke", if is_note { "currentColor" } else { "none" }.into()),
        ];
        out.element("rect", &frame, |_| {});
        let position =
            [("x", num(middle)), ("y", num(top + 11.5)), ("text-anchor", "middle".into())];
        out.element("text", &position, |out| {
            out.text(&step.text);
            let mut detail = vec![("opacity", ".75".to_owned())];
            detail.extend(
                is_wrapped.then(|| [("x", num(middle)), ("dy", num(LINE_H))]).into_iter().flatten(),
            );
            out.element("tspan", &detail, |out| out.text(&format!(" {}", step.detail)));
        });
        let y = top + label_h + 4.0;
        if !is_note {
            let back = if to > from { -7.0 } else { 7.0 };
            let dashes = if step.line == Line::Response { "4 3" } else { "none" };
            let end = if step.line == Line::Lost { to + 2.0 * back } else { to };
            path(
                out,
                format!("M{} {}H{}", num(from), num(y), num(end)),
                &[("stroke-dasharray", dashes)],
            );
            let head = match step.line {
                Line::Lost => "m-4-4l8 8m0-8l-8 8".to_owned(),
                _ => format!("m{0}-4l{1} 4l{0} 4", num(back), num(-back)),
            };
            path(out, format!("M{} {}{head}", num(end), num(y)), &[]);
        }
        y + 2.0
    }
}

fn text(out: &mut Writer, (x, y): (f64, f64), more: &[(&str, &str)], words: &str) {
    let more = more.iter().map(|(name, value)| (*name, (*value).to_owned()));
    let attributes: Vec<_> = [("x", num(x)), ("y", num(y))].into_iter().chain(more).collect();
    out.element("text", &attributes, |out| out.text(words));
}

fn path(out: &mut Writer, commands: String, more: &[(&str, &str)]) {
    let style = [("fill", "none"), ("stroke", "currentColor")].iter().chain(more);
    let attributes: Vec<_> =
        style.map(|(name, value)| (*name, (*value).to_owned())).chain([("d", commands)]).collect();
    out.element("path", &attributes, |_| {});
}

fn inline(layout: Layout, height: f64, content: &Writer) -> String {
    let attributes = [
        ("width", num(layout.width)),
        ("height", num(height)),
        ("fill", "currentColor".into()),
        ("font-size", num(FONT_PX)),
    ];
    let mut out = Writer::default();
    out.element("svg", &attributes, |out| out.append(content));
    out.into_markup()
}

/// Returns the names of the lifelines, for a view of this width.
pub(crate) fn heads(diagram: &Diagram, width: f64) -> String {
    let (layout, mut out) = (Layout::of(diagram, width, "none"), Writer::default());
    layout.heads(diagram, &mut out);
    inline(layout, HEAD_H, &out)
}

/// Returns the steps from index `from` on, for a view of this width.
pub(crate) fn steps(diagram: &Diagram, from: usize, width: f64) -> String {
    let (layout, mut out) = (Layout::of(diagram, width, "var(--surface)"), Writer::default());
    let height = layout.steps(diagram, from, &mut out);
    inline(layout, height, &out)
}

/// Returns the whole diagram as a document, in black on white.
pub(crate) fn document(diagram: &Diagram, language: &str) -> String {
    let width = TIME_W + DOCUMENT_COLUMN_W * diagram.lifelines.len().max(2) as f64;
    let layout = Layout::of(diagram, width, "#fff");
    let theme = Theme {
        background: "#fff".into(),
        ink: "#000".into(),
        font_family: "Inter, sans-serif".into(),
    };
    let mut sheet = Sheet::new(layout.width, theme);
    sheet.paragraph(&diagram.title, 16.0, 600);
    let (mut heads, mut steps) = (Writer::default(), Writer::default());
    layout.heads(diagram, &mut heads);
    let height = layout.steps(diagram, 0, &mut steps);
    for (part, height) in [(heads, HEAD_H), (steps, height)] {
        let mut styled = Writer::default();
        styled.element("g", &[("font-size", num(FONT_PX)), ("color", "#000".into())], |out| {
            out.append(&part)
        });
        sheet.add(&styled, height);
    }
    sheet.finish(&diagram.title, language, &Writer::default())
}
