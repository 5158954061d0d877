//! Heat-map shading of each queue's lag over time.

use lockstep_sim::base::ids::Ms;
use lockstep_view::history::Run;
use lockstep_view::stage::{LaneView, STRIP_MS};
use yew::prelude::*;

use super::SHADES;
use crate::ui::draw::Draw;
use crate::ui::stage::layout::Rect;
use crate::ui::stage::svg::{num, translate, Path};

/// Draws the shading of a column. It scrolls left as one clipped group, in whole pixels, so it is
/// rendered again only when a shade changes.
pub fn shades<'a>(
    draw: &mut Draw,
    strips: &[Rect],
    lanes: impl Iterator<Item = (&'a LaneView, &'a Rect)>,
    now_ms: Ms,
) {
    let (Some(first), Some(last)) = (strips.first(), strips.last()) else { return };
    let base_ms = now_ms - now_ms.rem_euclid(STRIP_MS);
    let of_lane = |(lane, rect): (&'a LaneView, &'a Rect)| {
        lane.history.iter().map(move |run| (rect.y - first.y, open_ended(run, now_ms)))
    };
    let runs: Vec<(f64, Run)> = lanes.flat_map(of_lane).collect();
    let passed = (now_ms - base_ms) as f64 / STRIP_MS as f64;
    let transform = translate((first.w * (1.0 - passed)).round(), 0.0);
    draw.node(html! {
        <svg key="shades" class="strip-window" x={num(first.x)} y={num(first.y)} width={num(first.w)} height={num(last.bottom() - first.y)}>
            <g {transform}><Shades {runs} {base_ms} w={first.w} h={first.h} /></g>
        </svg>
    });
}

/// Makes an interval unbounded where it touches the strip's edges, so that passing time does not
/// change it.
fn open_ended(run: &Run, now_ms: Ms) -> Run {
    Run {
        from_ms: if run.from_ms <= now_ms - STRIP_MS { Ms::MIN } else { run.from_ms },
        until_ms: if run.until_ms >= now_ms { Ms::MAX } else { run.until_ms },
        step: run.step,
    }
}

/// Properties of [`Shades`].
#[derive(Clone, PartialEq, Properties)]
struct ShadesProps {
    /// Intervals of constant shade, each with the top edge of its strip.
    runs: Vec<(f64, Run)>,
    base_ms: Ms,
    w: f64,
    h: f64,
}

/// One path per shade level, so that seeking neither creates nor removes elements.
#[component]
fn Shades(props: &ShadesProps) -> Html {
    let ShadesProps { runs, base_ms, w, h } = props;
    // Unbounded ends lie outside the clip window at every scroll position.
    let x = |ms: Ms| match ms {
        Ms::MIN => -2.0 * w,
        Ms::MAX => 2.0 * w,
        ms => (w * (ms - base_ms) as f64 / STRIP_MS as f64).round(),
    };
    let add = |path: Path, (y, run): &(f64, Run)| {
        let from = x(run.from_ms);
        path.rect(Rect { x: from, y: *y, w: x(run.until_ms) - from, h: *h })
    };
    let mut draw = Draw::new();
    // The first level is the background itself.
    for (step, shade) in SHADES.into_iter().enumerate().skip(1) {
        let own = runs.iter().filter(|(_, run)| run.step == step);
        draw.path(shade, shade, own.fold(Path::default(), add).done());
    }
    draw.finish()
}
