//! Reads the stalls and the lag of the first consumer group from each view.

use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::{Figures, Summary};
use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::processed::Processed;
use lockstep_view::charts::{Charts, ChartsView};
use lockstep_view::timeline::{RowKey, Window};

use crate::diagram::scene::Scene;
use crate::diagram::tests::Fixture;
use crate::fixtures::Page;
use crate::i18n::Locale;
use crate::lesson::stops::Stop;
use crate::playground;
use crate::playground::Concern;
use crate::run::timeline_stalls::timeline_stalls;

/// The summary also measures shorter waits, which are drawn only if they have an evident cause.
pub(super) const MIN_STALL_MS: Ms = 10_000;

pub(super) struct Views {
    pub figures: Figures,
    scene: Scene,
    charts: ChartsView,
    timeline: Vec<Vec<(Ms, Ms)>>,
}

impl Views {
    pub(super) fn at(fixture: &mut Fixture, now_ms: Ms) -> Self {
        // As after a seek backwards, this index has read further than those of the scene and the summary.
        let mut processed = Processed::default();
        fixture.session.seek_time(now_ms + MIN_STALL_MS);
        processed.feed(&fixture.session);

        let (_, cue) = fixture.scene((Stop::Outcome, now_ms), Locale::En);
        let scene = fixture.scene_with(&cue, (0, None), now_ms, Locale::En);
        let queues: Vec<_> = scene.queues.iter().map(|queue_row| queue_row.queue).collect();

        let session = &fixture.session;
        let summary = Summary::of(session, &FactIndex::of(session.facts()), now_ms);

        let mut charts = Charts::default();
        charts.update(session.facts(), 0, session.world(), GroupId(0), 0);
        let charts = charts.view(&processed, session.world(), &queues, now_ms);

        let window = Window {
            from_ms: 0,
            to_ms: now_ms,
            now_ms,
            facts: session.facts().len() as u32,
            ms_per_px: 1.0,
            group: Some(GroupId(0)),
            shows: &|_| true,
            series: &|_| 0,
        };
        let row =
            |queue| timeline_stalls(&processed, session.world(), RowKey::Queue(queue), &window);
        let timeline = queues.into_iter().map(row).collect();

        Self { figures: summary.groups[0].figures, scene, charts, timeline }
    }

    /// Returns the playground's words for the same run if they leave out a stall of the diagram.
    pub(super) fn sentence_without_stall(&self, source: &str) -> Option<String> {
        if !self.scene.queues.iter().any(|queue| queue.is_stalled) {
            return None;
        }

        let report = Page::new(source, self.charts.now_ms).report();
        let words = format!("{} {}", report.sentence.unwrap(), report.note);
        let is_stated = report.kind == "stalled"
            || matches!(report.board.concern, Some(Concern::Stall | Concern::Backlog))
            || ["stalled", "has failed", "No consumer reads"].iter().any(|one| words.contains(one));
        (!is_stated).then_some(words)
    }

    pub(super) fn differences(&self) -> Vec<String> {
        let Self { figures, scene, charts, timeline } = self;
        let mut found = Vec::new();
        let mut compare = |what: &str, own: i64, charted: i64| {
            if own != charted {
                found.push(format!("{what} is {own}, but {charted} in Charts"));
            }
        };

        for (index, queue) in scene.queues.iter().enumerate() {
            let line = &charts.lag[index];
            let mut parts = queue.lag.words[0].text.split(" · ");
            match parts.find_map(|part| part.strip_prefix("lag ")) {
                Some(lag) => compare("the diagram's lag", lag.parse().unwrap(), line.now),
                None => assert!(queue.reset.is_some()),
            }

            let is_stalled = line.stood.last().is_some_and(|stall| stall.1 == charts.now_ms);
            compare("the diagram's stall", queue.is_stalled.into(), is_stalled.into());

            let spent = charts.time[index].spent;
            let stalled_ms = total_ms(&line.stood, charts.now_ms);
            compare(
                "the timeline's stalled time",
                total_ms(&timeline[index], charts.now_ms),
                stalled_ms,
            );
            compare("the stalled time", spent.suspended_ms + spent.unowned_ms, stalled_ms);
        }

        let stalls = charts.lag.iter().flat_map(|line| &line.stood);
        let longest_ms = stalls.map(|(from_ms, to_ms)| to_ms - from_ms).max().unwrap_or(0);
        if longest_ms.max(figures.longest_stall_ms) >= MIN_STALL_MS {
            compare("the summary's longest stall", figures.longest_stall_ms, longest_ms);
        }
        compare("the summary's lag", figures.waiting.into(), charts.groups[0].now);
        found
    }
}

fn total_ms(stalls: &[(Ms, Ms)], now_ms: Ms) -> Ms {
    stalls.iter().map(|&(from_ms, to_ms)| to_ms.min(now_ms) - from_ms).sum()
}
