//! Rendering of chart data as SVG, with series ranking, line labels and text alternatives.

use lockstep_sim::base::ids::Ms;
use lockstep_view::charts::{Bucket, ChartsView, Quantiles};

use super::OVER_TIME;
use super::rows::{selected_queue, without_progress};
use crate::app::frame::Frame;
use crate::i18n::{left, number};
use crate::web::screens::workbench::panel::views_text::ChartsText;
use crate::web::widgets::plot::{
    Column, Columns, Line, Lines, Margins, Rank, Share, Shares, columns, lines, shares, ticks,
};

/// Height of a chart over time in pixels.
const HEIGHT_PX: u32 = 236;

/// Minimum share, in percent, at which the hottest message group of the fullest queue is shown.
const HOT_GROUP_MIN_PERCENT: u32 = 25;

/// A rendered chart.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Chart {
    /// Identifier, used as the element's key and CSS class.
    pub key: &'static str,
    /// Heading.
    pub title: String,
    /// One-line description.
    pub note: String,
    /// Width and height in pixels.
    pub size: (u32, u32),
    /// SVG content.
    pub svg: String,
    /// Text alternative.
    pub alt: String,
    /// Start, end and current time, if the chart has a time axis.
    pub over_time: Option<(Ms, Ms, Ms)>,
}

/// Renders all charts that have data.
pub(crate) fn charts(frame: &Frame, view: &ChartsView, width: u32, end_ms: Ms) -> Vec<Chart> {
    if view.lag.is_empty() || view.buckets.is_empty() {
        return Vec::new();
    }
    let renderer = ChartRenderer { frame, view, width, end_ms, texts: ChartsText(frame.locale) };
    let mut charts = vec![renderer.lag()];
    if view.groups.len() > 1 {
        charts.push(renderer.group_lag());
    }
    charts.extend([
        renderer.latency(),
        renderer.time(),
        renderer.load(),
        renderer.rate(),
        renderer.waiting(),
    ]);
    charts
}

struct ChartRenderer<'a> {
    frame: &'a Frame,
    view: &'a ChartsView,
    width: u32,
    end_ms: Ms,
    texts: ChartsText,
}

fn rank(place: usize) -> Rank {
    match place {
        0 => Rank::First,
        1 => Rank::Second,
        _ => Rank::Rest,
    }
}

impl ChartRenderer<'_> {
    fn over_time(&self, lines_: Vec<Line>, log: bool, hatched: (Vec<(Ms, Ms)>, String)) -> String {
        lines(&Lines {
            size: (self.width, HEIGHT_PX),
            margins: OVER_TIME,
            from_ms: self.view.from_ms,
            end_ms: self.end_ms,
            now_ms: self.view.now_ms,
            lines: lines_,
            log,
            hatched,
        })
    }

    fn chart(
        &self,
        key: &'static str,
        title: &str,
        note: String,
        svg: String,
        alt: String,
    ) -> Chart {
        Chart {
            key,
            title: title.to_owned(),
            note,
            size: (self.width, HEIGHT_PX),
            svg,
            alt,
            over_time: Some((self.view.from_ms, self.end_ms, self.view.now_ms)),
        }
    }

    /// Returns the intervals in which the top-ranked queue was stalled, and their label.
    fn stalls(&self) -> (Vec<(Ms, Ms)>, String) {
        let first = self.view.ranked(selected_queue(self.frame)).first().copied();
        let lag = first.and_then(|place| self.view.lag.get(place));
        lag.map_or((Vec::new(), String::new()), |lag| {
            let name =
                if lag.stood.is_empty() { String::new() } else { self.texts.stood(&lag.name) };
            (lag.stood.clone(), name)
        })
    }

    fn lag(&self) -> Chart {
        let (view, texts) = (self.view, self.texts);
        let ranked = view.ranked(selected_queue(self.frame));
        // Draw the highest-ranked lines last, so that they are on top.
        let drawn = ranked.iter().enumerate().rev().map(|(place, queue)| {
            let lag = &view.lag[*queue];
            let name = if place < 2 { lag.name.to_string() } else { String::new() };
            Line { pieces: vec![lag.points.clone()], rank: rank(place), name }
        });
        let svg = self.over_time(drawn.collect(), false, self.stalls());
        let alt = ranked.first().map_or(String::new(), |queue| {
            let lag = &view.lag[*queue];
            texts.lag_alt(&lag.name, &number(lag.peak), &number(lag.now))
        });
        self.chart("lag", texts.lag(), texts.lag_note().to_owned(), svg, alt)
    }

    fn group_lag(&self) -> Chart {
        let (groups, texts) = (&self.view.groups, self.texts);
        let drawn = groups.iter().enumerate().rev().map(|(place, group)| Line {
            pieces: vec![group.points.clone()],
            rank: rank(place),
            name: group.name.to_string(),
        });
        let svg = self.over_time(drawn.collect(), false, (Vec::new(), String::new()));
        let now: Vec<String> =
            groups.iter().map(|group| format!("{} {}", group.name, number(group.now))).collect();
        let alt = texts.group_lag_alt(&now.join(", "));
        self.chart("group-lag", texts.group_lag(), texts.group_lag_note().to_owned(), svg, alt)
    }

    fn latency(&self) -> Chart {
        let (view, texts) = (self.view, self.texts);
        let line = |rank, name: &str, pick: &dyn Fn(&Bucket) -> Option<u32>| Line {
            pieces: pieces(&view.latencies, pick),
            rank,
            name: name.to_owned(),
        };
        let of = |f: fn(Quantiles) -> u32| move |bucket: &Bucket| bucket.latency.map(f);
        let drawn = vec![
            line(Rank::Rest, texts.calls(), &|bucket| bucket.calls.map(|q| q.p50)),
            line(Rank::Rest, texts.max(), &of(|q| q.max)),
            line(Rank::Second, "p95", &of(|q| q.p95)),
            line(Rank::First, "p50", &of(|q| q.p50)),
        ];
        let svg = self.over_time(drawn, true, self.stalls());
        let last = view.latencies.iter().rev().find_map(|bucket| bucket.latency);
        let alt = last.map_or(texts.latency().to_owned(), |q| {
            texts.latency_alt(&left(q.p50.into()), &left(q.max.into()))
        });
        self.chart("latency", texts.latency(), texts.latency_note().to_owned(), svg, alt)
    }

    fn rate(&self) -> Chart {
        let (view, texts) = (self.view, self.texts);
        let line = |rank, name: &str, pick: fn(&Bucket) -> u32| Line {
            pieces: vec![per_second(&view.buckets, pick)],
            rank,
            name: name.to_owned(),
        };
        let drawn = vec![
            line(Rank::Second, texts.stored(), |bucket| bucket.stored),
            line(Rank::First, texts.handled(), |bucket| bucket.handled),
        ];
        let svg = self.over_time(drawn, false, (Vec::new(), String::new()));
        let sum = |pick: fn(&Bucket) -> u32| {
            number(view.buckets.iter().map(|bucket| i64::from(pick(bucket))).sum())
        };
        let alt = texts.rate_alt(&sum(|b| b.stored), &sum(|b| b.handled));
        self.chart("rate", texts.rate(), texts.rate_note().to_owned(), svg, alt)
    }

    fn time(&self) -> Chart {
        let (view, texts) = (self.view, self.texts);
        let span_ms = view.now_ms - view.from_ms;
        let rows = view.time.iter().map(|time| {
            let spent = time.spent;
            Share {
                name: time.name.to_string(),
                parts: [spent.handling_ms, spent.suspended_ms, spent.unowned_ms],
                note: left(without_progress(spent)),
            }
        });
        let chart = Shares {
            width: self.width,
            margins: Margins { left: 48, top: 2, right: 66, bottom: 26 },
            end_ms: span_ms,
            rows: rows.collect(),
        };
        let worst = view.time.iter().max_by_key(|time| without_progress(time.spent));
        let alt = worst.map_or(String::new(), |time| {
            texts.time_alt(&time.name, &left(without_progress(time.spent)))
        });
        let note = texts.time_note(&ticks::duration(span_ms / 1_000 * 1_000));
        let size = chart.size();
        let drawn = self.chart("time", texts.time(), note, shares(&chart), alt);
        Chart { size, over_time: None, ..drawn }
    }

    fn load(&self) -> Chart {
        let (view, texts) = (self.view, self.texts);
        let fullest = view.load.iter().max_by_key(|load| load.messages);
        let hot = fullest.and_then(|load| {
            let (_, letter, hue, count) = load.hottest.as_ref()?;
            let part = count * 100 / load.messages.max(1);
            (view.load.len() > 1 && part >= HOT_GROUP_MIN_PERCENT)
                .then(|| (load.queue, (i64::from(*count), *hue, letter.to_string()), part))
        });
        let bars = view.load.iter().map(|load| Column {
            name: load.name.to_string(),
            value: load.messages.into(),
            part: hot
                .as_ref()
                .filter(|(queue, ..)| *queue == load.queue)
                .map(|(_, p, _)| p.clone()),
        });
        let sum: i64 = view.load.iter().map(|load| i64::from(load.messages)).sum();
        let mean = sum / view.load.len().max(1) as i64;
        let svg = columns(&Columns {
            size: (self.width, HEIGHT_PX),
            margins: Margins { left: 48, top: 24, right: 4, bottom: 26 },
            columns: bars.collect(),
            mean: (sum > 0).then_some(mean),
            axis: true,
        });
        let mut alt = fullest.map_or(String::new(), |load| {
            texts.load_alt(&load.name, &number(load.messages.into()))
        });
        let mut note = texts.load_note(&number(mean));
        if let (Some((_, (_, _, group), part)), Some(load)) = (&hot, fullest) {
            let hot = texts.hot(group, *part, &load.name);
            let stop = self.frame.locale.pick(". ", "。");
            note = format!("{note}{stop}{hot}");
            alt = format!("{alt} {hot}");
        }
        Chart { over_time: None, ..self.chart("load", texts.load(), note, svg, alt) }
    }

    fn waiting(&self) -> Chart {
        let (view, texts) = (self.view, self.texts);
        let bars = view.waiting.iter().map(|waiting| {
            let count = i64::from(waiting.messages);
            let letter = waiting.letter.to_string();
            Column { name: letter.clone(), value: count, part: Some((count, waiting.hue, letter)) }
        });
        let svg = columns(&Columns {
            size: (self.width, HEIGHT_PX),
            margins: Margins { left: 48, top: 24, right: 4, bottom: 26 },
            columns: bars.collect(),
            mean: None,
            axis: true,
        });
        let alt = match view.waiting.first() {
            Some(most) => texts.waiting_alt(&most.letter, &number(most.messages.into())),
            None => texts.none_waits().to_owned(),
        };
        let note = match (view.waiting.is_empty(), view.waiting_hidden) {
            (true, _) => texts.none_waits().to_owned(),
            (false, 0) => texts.waiting_note().to_owned(),
            (false, more) => {
                let more =
                    crate::web::screens::workbench::panel::views_text::ViewsText(self.frame.locale)
                        .more(&number(more as i64));
                format!("{} · {more}", texts.waiting_note())
            }
        };
        Chart { over_time: None, ..self.chart("waiting", texts.waiting(), note, svg, alt) }
    }
}

/// Splits a series into segments without gaps, with one point in the middle of each bucket.
fn pieces(buckets: &[Bucket], pick: &dyn Fn(&Bucket) -> Option<u32>) -> Vec<Vec<(Ms, i64)>> {
    let known: Vec<(&Bucket, i64)> =
        buckets.iter().filter_map(|b| Some((b, pick(b)?.into()))).collect();
    // Bridge a single empty bucket; anything longer is a gap.
    let stretches = known.chunk_by(|(a, _), (b, _)| b.from_ms - a.to_ms <= a.to_ms - a.from_ms);
    let points = |stretch: &[(&Bucket, i64)]| match *stretch {
        // Widen a single point to a short line so that it is visible.
        [(bucket, value)] => vec![(bucket.from_ms, value), (bucket.to_ms, value)],
        _ => stretch.iter().map(|(b, value)| ((b.from_ms + b.to_ms) / 2, *value)).collect(),
    };
    stretches.map(points).collect()
}

/// Minimum window for a meaningful rate, in ms.
const MIN_RATE_WINDOW_MS: Ms = 1_000;

/// Returns the rate per second as a step line, over windows of at least [`MIN_RATE_WINDOW_MS`].
fn per_second(buckets: &[Bucket], pick: fn(&Bucket) -> u32) -> Vec<(Ms, i64)> {
    let width = buckets.first().map_or(1, |bucket| (bucket.to_ms - bucket.from_ms).max(1));
    let together = usize::try_from((MIN_RATE_WINDOW_MS + width - 1) / width).unwrap_or(1).max(1);
    let mut points = Vec::new();
    for chunk in buckets.chunks(together) {
        let (Some(first), Some(last)) = (chunk.first(), chunk.last()) else { continue };
        let count: i64 = chunk.iter().map(|bucket| i64::from(pick(bucket))).sum();
        let span_ms = (last.to_ms - first.from_ms).max(if chunk.len() < together {
            MIN_RATE_WINDOW_MS
        } else {
            1
        });
        let rate = (count * 1_000 + span_ms / 2) / span_ms;
        points.push((first.from_ms, rate));
        points.push((last.to_ms, rate));
    }
    points
}
