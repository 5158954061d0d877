//! The layout of a step's time chart: rows of bars above a time axis.

use std::ops::Range;

use lockstep_sim::base::ids::Ms;

use super::{Align, Area as _, Detail, Metrics, Picture, Shape, Spacing, Style, truncated};
use crate::diagram::geometry::Rect;
use crate::diagram::svg::Path;
use crate::diagram::time_chart::{Bar, BarKind, ChartRow, TimeChart};
use crate::i18n::span;

/// A narrower chart has the text size of a phone.
const WIDE: f64 = 700.0;
/// Most lines of a row. Further bars overlap in the last.
const MAX_LINES: usize = 7;
/// Width of an event, and the space around a label.
const MARK_W: f64 = 3.0;
const PADDING: f64 = 4.0;
const LINE_GAP: f64 = 2.0;
/// The room after the step's time, for the labels of what begins then.
const TAIL_EM: f64 = 5.2;
const WIDE_TAIL_EM: f64 = 9.0;
/// The length by which a bar that is still running passes the present.
const RUNNING_EM: f64 = 0.4;
/// Width of the point at the end of a bar that goes on beyond the chart.
const POINT_W: f64 = 7.0;
/// An earlier time is written in seconds, as in the lessons.
const SHORT_RUN_MS: Ms = 200_000;

struct Axis<'a> {
    chart: &'a TimeChart,
    /// The x of the chart's start and of the step.
    xs: Range<f64>,
    metrics: Metrics,
}

/// A bar on a line of its row.
struct Placed<'a> {
    bar: &'a Bar,
    line: usize,
    xs: Range<f64>,
    label: Option<(String, Range<f64>)>,
}

impl Picture {
    pub(crate) fn of_time_chart(chart: &TimeChart, width: f64) -> Self {
        let (px, tail_em) = if width < WIDE { (13.0, TAIL_EM) } else { (16.0, WIDE_TAIL_EM) };
        let metrics = Metrics {
            spacing: if width < WIDE { Spacing::Tight } else { Spacing::Dense },
            detail: Detail::Rows,
            width,
            height: 0.0,
            is_vertical: false,
            px,
            token: (0.0, 0.0),
            event_em: 0.0,
        };
        let mut picture = Self::new(metrics, None);

        let titles = chart.rows.iter().map(|row| metrics.measure(Style::Strong, &row.title));
        let title_w = titles
            .fold(metrics.measure(Style::Note, chart.title), f64::max)
            .ceil()
            .min(width / 4.0);
        let axis = Axis {
            chart,
            xs: title_w + 2.0 * metrics.pad() + PADDING..width - tail_em * px,
            metrics,
        };

        let mut y = PADDING;
        if let Some((at_ms, label)) = chart.ahead {
            let w = metrics.measure(Style::Note, label).ceil();
            let x = (axis.x(at_ms) + PADDING).min(width - w);
            picture.label(Rect { x, y, w, h: metrics.line() }, Style::Note, Align::Start, label);
            y += metrics.line();
        }

        for row in &chart.rows {
            let title = Rect { x: metrics.pad(), y, w: title_w, h: metrics.line() };
            picture.label(title, Style::Strong, Align::Start, &row.title);

            let bars = axis.place(row);
            let pitch = metrics.line() + LINE_GAP;
            for placed in &bars {
                draw(&mut picture, chart, placed, y + placed.line as f64 * pitch);
            }

            y += bars.iter().map(|placed| placed.line + 1).max().unwrap_or(1) as f64 * pitch;
            picture.add(Shape::Panel("rule", 0.0), Rect { x: 0.0, y: y - 1.0, w: width, h: 1.0 });
            y += 1.0;
        }

        if let Some(x) = chart.present_ms().map(|at_ms| axis.x(at_ms)) {
            if chart.ahead.is_some() {
                picture.add(Shape::Panel("ahead", 0.0), Rect { x, y: 0.0, w: width - x, h: y });
            }
            picture.add(Shape::Panel("pole", 0.0), Rect { x, y: 0.0, w: 1.0, h: y });
        }
        let corner = Rect { x: metrics.pad(), y: y + LINE_GAP, w: title_w, h: metrics.line() };
        picture.label(corner, Style::Note, Align::Start, chart.title);
        axis.draw_times(&mut picture, y);
        picture.metrics.height = y + metrics.line() + LINE_GAP;
        picture
    }
}

impl<'a> Axis<'a> {
    fn x(&self, at_ms: Ms) -> f64 {
        let TimeChart { from_ms, until_ms, now_ms, .. } = *self.chart;
        let share = (at_ms.min(now_ms) - from_ms).max(0) as f64 / (until_ms - from_ms) as f64;
        self.xs.start + share * (self.xs.end - self.xs.start)
    }

    /// Gives each bar of a row a line, and a label where it has room.
    fn place(&self, row: &'a ChartRow) -> Vec<Placed<'a>> {
        let (events, activities): (Vec<&Bar>, Vec<&Bar>) =
            row.bars.iter().partition(|bar| bar.is_event());
        let xs = |bar: &Bar| {
            let start = self.x(bar.from_ms);
            let beyond =
                if bar.until_ms > self.chart.now_ms { RUNNING_EM * self.metrics.px } else { 0.0 };
            start..(self.x(bar.until_ms) + beyond).max(start + MARK_W)
        };

        let mut all: Vec<Placed<'a>> = Vec::new();
        for bar in activities {
            let is_simultaneous =
                |other: &Bar| other.from_ms < bar.until_ms && bar.from_ms < other.until_ms;
            let is_free = |line: &usize| {
                !all.iter().any(|other| other.line == *line && is_simultaneous(other.bar))
            };
            let line = (0..MAX_LINES).find(is_free).unwrap_or(MAX_LINES - 1);
            all.push(Placed { bar, line, xs: xs(bar), label: None });
        }
        for index in 0..all.len() {
            all[index].label = self.label(&all[index], &all);
        }

        let (ticks, events): (Vec<&Bar>, Vec<&Bar>) =
            events.into_iter().partition(|bar| bar.kind == BarKind::Tick);

        // An event means nothing without its label, so it takes the first line with room for one.
        for bar in events {
            let simultaneous =
                all.iter().filter(|other| other.bar.is_event() && other.bar.from_ms == bar.from_ms);
            let first_line = simultaneous.map(|other| other.line + 1).max().unwrap_or(0);
            let places = (first_line..MAX_LINES).map(|line| {
                let bare = Placed { bar, line, xs: xs(bar), label: None };
                Placed { label: self.label(&bare, &all), ..bare }
            });
            let best = places.min_by_key(|placed| {
                let is_whole =
                    placed.label.as_ref().is_some_and(|(text, _)| text.starts_with(&bar.labels[0]));
                (placed.label.is_none(), !is_whole)
            });
            let Some(mut best) = best else { continue };
            if best.label.is_none() {
                best.line =
                    all.iter().map(|other| other.line + 1).max().unwrap_or(0).min(MAX_LINES);
                best.label = self.long_label(&best).filter(|_| best.line < MAX_LINES);
            }
            all.push(best);
        }

        let line = all.iter().map(|other| other.line + 1).max().unwrap_or(0);
        let first_tick = all.len();
        all.extend(ticks.into_iter().map(|bar| Placed { bar, line, xs: xs(bar), label: None }));
        for index in first_tick..all.len() {
            all[index].label = self.label(&all[index], &all);
        }
        all
    }

    /// Returns the longest label that fits inside a bar, or else beside it.
    fn label(&self, own: &Placed<'a>, all: &[Placed<'a>]) -> Option<(String, Range<f64>)> {
        let others =
            all.iter().filter(|other| other.line == own.line && !std::ptr::eq(other.bar, own.bar));
        let is_free = |xs: &Range<f64>| {
            let is_within = xs.start >= self.xs.start && xs.end <= self.metrics.width;
            is_within
                && !others.clone().any(|other| {
                    let point_w =
                        if other.bar.until_ms > self.chart.now_ms { POINT_W } else { 0.0 };
                    intersect(&(other.xs.start..other.xs.end + point_w), xs)
                        || other.label.as_ref().is_some_and(|(_, taken)| intersect(taken, xs))
                })
        };
        let fitting = |suffix: &str, start: &dyn Fn(f64) -> Option<f64>| {
            own.bar.labels.iter().find_map(|label| {
                let text = format!("{label}{suffix}");
                let w = self.metrics.measure(Style::Strong, &text).ceil();
                let x = start(w)?;
                is_free(&(x..x + w)).then_some((text, x..x + w))
            })
        };

        let now_x = self.x(self.chart.now_ms);
        let room = own.xs.end.min(now_x) - own.xs.start - PADDING;
        let inside = fitting("", &|w| (w <= room).then_some(own.xs.start + PADDING));

        // Beyond the present, a label would name the present state. That of a wait would name a gap.
        let is_running = own.bar.until_ms > self.chart.now_ms;
        let is_present = is_running || own.bar.from_ms == self.chart.now_ms;
        if inside.is_some()
            || own.bar.kind == BarKind::Waiting && !is_present && !own.bar.is_event()
        {
            return inside;
        }

        let after = own.xs.end + PADDING + if is_running { POINT_W } else { 0.0 };
        // The label of a past bar stays out of what follows.
        let past_end = self
            .chart
            .ahead
            .filter(|(at_ms, _)| own.bar.from_ms < *at_ms && own.bar.until_ms <= *at_ms);
        let limit_x = past_end.map_or(now_x, |(at_ms, _)| self.x(at_ms));
        let right = fitting("", &|w| (is_present || after + w <= limit_x).then_some(after));
        if own.bar.kind == BarKind::Tick {
            return fitting("", &|_| Some(after));
        }
        let left = fitting(" →", &|w| Some(own.xs.start - PADDING - w));

        let is_cut_short = (own.bar.is_event() || own.bar.from_ms == self.chart.now_ms)
            && right.as_ref().is_some_and(|(text, _)| *text != own.bar.labels[0]);
        let is_longer = left
            .as_ref()
            .zip(right.as_ref())
            .is_some_and(|(left, right)| left.0.trim_end_matches(" →").len() > right.0.len());
        if is_cut_short && is_longer { left } else { right.or(left) }
    }

    /// Returns an event's label on a line of its own, cut to the room on the wider side.
    fn long_label(&self, own: &Placed<'a>) -> Option<(String, Range<f64>)> {
        let left = self.xs.start..own.xs.start - PADDING;
        let right = own.xs.end + PADDING..self.metrics.width;
        let px = Style::Strong.measuring_px(self.metrics.px);
        if left.end - left.start <= right.end - right.start {
            let text = truncated(&own.bar.labels[0], px, right.end - right.start);
            return (!text.is_empty()).then_some((text, right));
        }

        let room = left.end - left.start - self.metrics.measure(Style::Strong, " →").ceil() - 1.0;
        let text = format!("{} →", truncated(&own.bar.labels[0], px, room));
        let w = self.metrics.measure(Style::Strong, &text).ceil();
        Some((text, left.end - w..left.end))
    }

    /// Marks the present, and as many starts and ends of bars as have room, those of faults,
    /// events and long bars first.
    fn draw_times(&self, picture: &mut Picture, y: f64) {
        let TimeChart { from_ms, now_ms, .. } = *self.chart;
        let mut bars: Vec<&Bar> = self.chart.rows.iter().flat_map(|row| &row.bars).collect();
        bars.sort_by_key(|bar| {
            (bar.kind != BarKind::Alert, !bar.is_event(), bar.from_ms - bar.until_ms.min(now_ms))
        });

        let edges = bars.iter().flat_map(|bar| [bar.from_ms, bar.until_ms]);
        let present = self.chart.present_ms();
        let end = self.chart.is_past.then_some(now_ms);
        let times = present.into_iter().chain(end).chain(edges).chain([from_ms]);
        let mut taken: Vec<Range<f64>> = Vec::new();

        for at_ms in times.filter(|at_ms| (from_ms..=now_ms).contains(at_ms)) {
            let text = if self.chart.until_ms < SHORT_RUN_MS {
                format!("{} s", at_ms as f64 / 1_000.0)
            } else {
                span(at_ms)
            };
            let x = self.x(at_ms);
            let w = self.metrics.measure(Style::Strong, &text) + 2.0 * PADDING;
            let start =
                (x - w / 2.0).min(self.metrics.width - w).max(self.xs.start - self.metrics.pad());
            if taken.iter().any(|other| intersect(other, &(start..start + w))) {
                continue;
            }
            taken.push(start..start + w);

            let style = if present == Some(at_ms) { Style::Strong } else { Style::Note };
            picture.add(Shape::Panel("pole", 0.0), Rect { x, y: y - 1.0, w: 1.0, h: PADDING });
            picture.label(
                Rect { x: start, y: y + LINE_GAP, w, h: self.metrics.line() },
                style,
                Align::Middle,
                &text,
            );
        }
    }
}

fn intersect(one: &Range<f64>, other: &Range<f64>) -> bool {
    one.start < other.end && other.start < one.end
}

fn draw(picture: &mut Picture, chart: &TimeChart, placed: &Placed<'_>, y: f64) {
    let h = picture.metrics.line();
    let rect = |xs: &Range<f64>| Rect { x: xs.start, y, w: xs.end - xs.start, h };

    let shape = match placed.bar.kind {
        BarKind::Message(hue) => Shape::Period(hue),
        BarKind::Plain | BarKind::Sentence | BarKind::Tick => Shape::Panel("period", MARK_W),
        BarKind::Waiting => Shape::Panel("period is-waiting", MARK_W),
        BarKind::Alert => Shape::Panel("period is-alert", MARK_W),
    };
    picture.add(shape, rect(&placed.xs).inner(0.5, 0.5));

    let point = |x: f64, w: f64| Path::at(x, y + 1.0).l(w, h / 2.0 - 1.0).l(-w, h / 2.0 - 1.0);
    if placed.bar.from_ms < chart.from_ms {
        picture.path("arrow", point(placed.xs.start + 1.0, -POINT_W));
    }
    if placed.bar.until_ms > chart.now_ms {
        picture.path("arrow", point(placed.xs.end - 1.0, POINT_W));
    }

    if let Some((text, xs)) = &placed.label {
        let style = if placed.bar.kind == BarKind::Alert { Style::Alert } else { Style::Strong };
        picture.label(rect(xs).inner(-0.01, 0.0), style, Align::Start, text);
    }
}
