//! The visible window of the timeline and its row views.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};

use super::merge::{BarView, Bit, Merger};
use super::spans::{OPEN_MS, Span, Spans};
use super::{GapView, MAX_LEVELS, Pause, RowKey, Timeline};

/// Parameters of the visible window.
pub struct Window<'a> {
    /// Start time.
    pub from_ms: Ms,
    /// End time.
    pub to_ms: Ms,
    /// Current time.
    pub now_ms: Ms,
    /// Number of facts up to the current position.
    pub facts: u32,
    /// Simulation time per pixel.
    pub ms_per_px: f64,
    /// The selected consumer group.
    pub group: Option<GroupId>,
    /// Whether a client belongs to the selected group.
    pub shows: &'a dyn Fn(ClientId) -> bool,
    /// Maps a message to its series, which determines its colour.
    pub series: &'a dyn Fn(MsgId) -> u16,
}

/// Narrowest bar that carries a label, in pixels.
const LABEL_PX: f64 = 14.0;
/// Narrowest suspension that is drawn separately, in pixels.
const PAUSE_PX: f64 = 5.0;
/// Minimum distance between renewal ticks, in pixels.
const RENEWAL_PX: f64 = 4.0;
/// Distance below which calls are merged, in pixels.
const NEAR_PX: f64 = 1.5;

/// An interval in which one client owned the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BandView {
    /// Start.
    pub from_ms: Ms,
    /// End, or [`OPEN_MS`].
    pub to_ms: Ms,
    /// Owner.
    pub client: ClientId,
}

/// A suspension of the queue, or several short ones merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PauseView {
    /// Start.
    pub from_ms: Ms,
    /// End, or [`OPEN_MS`].
    pub to_ms: Ms,
    /// The message that failed.
    pub msg: MsgId,
    /// Failures of the message by the end of the suspension.
    pub failures: u32,
    /// Scheduled end.
    pub until_ms: Ms,
}

/// One row: a queue, a message group or a consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowView {
    /// The entity that the row shows.
    pub key: RowKey,
    /// Ownership intervals of the queue; in a consumer's row, the lifetime of its process.
    pub bands: Vec<BandView>,
    /// Intervals without an owner (after the first owner), and invisible times without a listener
    /// call.
    pub gaps: Vec<GapView>,
    /// Lock renewals.
    pub renewals: Vec<Ms>,
    /// Suspensions.
    pub pauses: Vec<PauseView>,
    /// Labelled bars.
    pub bars: Vec<BarView>,
    /// Bars without a label.
    pub bits: Vec<Bit>,
    /// Number of stacking positions in use, at least 1.
    pub levels: u8,
}

impl RowView {
    /// Creates an empty row.
    pub fn empty(key: RowKey) -> Self {
        Self {
            key,
            bands: Vec::new(),
            gaps: Vec::new(),
            renewals: Vec::new(),
            pauses: Vec::new(),
            bars: Vec::new(),
            bits: Vec::new(),
            levels: 1,
        }
    }
}

impl Timeline {
    /// Returns the row of a queue; `None` if the queue has no activity.
    pub fn row_view(&self, queue: MessageQueue, window: &Window<'_>) -> Option<RowView> {
        let row = self.rows.get(&queue)?;
        let mut merger = window.merger();
        let mut levels = 1;
        for span in window.of(&row.bars, |bar| bar.client) {
            levels = levels.max(span.what.level + 1);
            merger.add(span, window.facts);
        }
        let (bands, gaps) = self.bands(queue, window);
        let mut view = RowView {
            key: RowKey::Queue(queue),
            bands,
            gaps,
            renewals: renewals(&row.renewals, window.ms(RENEWAL_PX), window),
            pauses: self.pauses(queue, window.narrow_pause_ms(), window),
            bars: merger.bars,
            bits: merger.bits,
            levels: levels.min(MAX_LEVELS),
        };
        view.gaps.extend(row.invisible(&view, window));
        Some(view)
    }

    /// Returns the ownership intervals and the gaps between them. The time before the first owner
    /// is not a gap, because the group had not requested the queue yet. Owners before the window
    /// count.
    fn bands(&self, queue: MessageQueue, window: &Window<'_>) -> (Vec<BandView>, Vec<GapView>) {
        let (mut bands, mut gaps): (Vec<BandView>, Vec<GapView>) = (Vec::new(), Vec::new());
        let Some(row) = self.rows.get(&queue) else { return (bands, gaps) };
        let mut covered_ms = None;
        let known = row.owners.touching(Ms::MIN, window.to_ms.min(window.now_ms));
        for Span { life, what: client } in known {
            if !life.begun(window.facts) || !(window.shows)(*client) {
                continue;
            }
            let (from_ms, to_ms) = (life.from_ms, life.end_ms(window.facts));
            if let Some(before_ms) = covered_ms.filter(|ms| *ms < from_ms) {
                gaps.push(row.unowned(before_ms, from_ms, window));
            }
            covered_ms = covered_ms.max(Some(to_ms));
            // Dropping and regaining the queue at the same time yields one interval.
            match bands.last_mut() {
                Some(band) if band.client == *client && band.to_ms >= from_ms => {
                    band.to_ms = band.to_ms.max(to_ms);
                }
                _ => bands.push(BandView { from_ms, to_ms, client: *client }),
            }
        }
        if let Some(before_ms) = covered_ms.filter(|ms| *ms != OPEN_MS) {
            gaps.push(row.unowned(before_ms, OPEN_MS, window));
        }
        bands.retain(|band| band.to_ms >= window.from_ms);
        gaps.retain(|gap| gap.to_ms >= window.from_ms);
        (bands, gaps)
    }

    /// Returns the suspensions, merging narrow ones that follow each other closely.
    fn pauses(&self, queue: MessageQueue, wide_ms: Ms, window: &Window<'_>) -> Vec<PauseView> {
        let mut pauses = Vec::new();
        let Some(row) = self.rows.get(&queue) else { return pauses };
        for span in window.of(&row.pauses, |pause| pause.client) {
            add_pause(&mut pauses, span, wide_ms, window.facts);
        }
        pauses
    }
}

impl Window<'_> {
    /// Converts pixels to simulation time, rounding up.
    pub(super) fn ms(&self, pixels: f64) -> Ms {
        (pixels * self.ms_per_px).ceil() as Ms
    }

    /// Returns the shown clients' spans that overlap the window and have started by the current
    /// position.
    pub(super) fn of<'s, T>(
        &'s self,
        spans: &'s Spans<T>,
        client: impl Fn(&T) -> ClientId + 's,
    ) -> impl Iterator<Item = &'s Span<T>> + 's {
        let touching = spans.touching(self.from_ms, self.to_ms.min(self.now_ms));
        touching.filter(move |s| s.life.begun(self.facts) && (self.shows)(client(&s.what)))
    }

    /// Creates the [`Merger`] for one row.
    pub(super) fn merger(&self) -> Merger<'_> {
        Merger::new(self.ms(LABEL_PX), self.ms(NEAR_PX), self.series)
    }

    /// Returns the duration below which suspensions are merged.
    pub(super) fn narrow_pause_ms(&self) -> Ms {
        self.ms(PAUSE_PX)
    }
}

/// Appends a suspension to a row, merging it with the previous one if it is narrow and close.
pub(super) fn add_pause(
    pauses: &mut Vec<PauseView>,
    Span { life, what }: &Span<Pause>,
    wide_ms: Ms,
    facts: u32,
) {
    let (from_ms, to_ms) = (life.from_ms, life.end_ms(facts));
    match pauses.last_mut() {
        Some(last)
            if last.to_ms != OPEN_MS
                && to_ms != OPEN_MS
                && to_ms - from_ms < wide_ms
                && from_ms - last.to_ms < wide_ms =>
        {
            last.to_ms = to_ms;
            last.msg = what.msg;
            last.failures = what.failures;
            last.until_ms = what.until_ms;
        }
        _ => pauses.push(PauseView {
            from_ms,
            to_ms,
            msg: what.msg,
            failures: what.failures,
            until_ms: what.until_ms,
        }),
    }
}

/// Returns the renewal ticks of the window, at least `near_ms` apart.
fn renewals(all: &[(Ms, u32, ClientId)], near_ms: Ms, window: &Window<'_>) -> Vec<Ms> {
    let start = all.partition_point(|(at_ms, ..)| *at_ms < window.from_ms);
    let mut ticks: Vec<Ms> = Vec::new();
    for (at_ms, fact, client) in &all[start..] {
        if *at_ms > window.to_ms || *fact >= window.facts {
            break;
        }
        let apart = ticks.last().is_none_or(|last| at_ms - last >= near_ms);
        if apart && (window.shows)(*client) {
            ticks.push(*at_ms);
        }
    }
    ticks
}
