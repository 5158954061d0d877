//! Level of detail for listener calls: a call wide enough for a label becomes a bar, and narrower
//! ones are merged. Drawing cost thus depends on the screen width, not on the length of the run.

use lockstep_sim::base::ids::{ClientId, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;

use super::Bar;
use super::spans::{OPEN_MS, Span};

/// Display status of a listener call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shade {
    /// Succeeded.
    Handled,
    /// Failed.
    Failed,
    /// Still running.
    Running,
    /// Never returned, because its process terminated.
    Cut,
}

impl Shade {
    fn of(bar: &Bar, end_ms: Ms) -> Self {
        match bar.outcome {
            _ if end_ms == OPEN_MS => Self::Running,
            None => Self::Cut,
            Some(Outcome::Success | Outcome::Commit) => Self::Handled,
            Some(Outcome::Later | Outcome::Rollback | Outcome::Null | Outcome::Exception) => {
                Self::Failed
            }
        }
    }
}

/// A call that is wide enough to carry its label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BarView {
    /// Start.
    pub from_ms: Ms,
    /// End, or [`OPEN_MS`] while it runs.
    pub to_ms: Ms,
    /// Message.
    pub msg: MsgId,
    /// The consumer that ran it.
    pub client: ClientId,
    /// Attempt, from 1.
    pub attempt: u32,
    /// Display status.
    pub shade: Shade,
    /// Stacking position among concurrent calls.
    pub level: u8,
}

/// One or more narrow calls, drawn as one piece.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bit {
    /// Start.
    pub from_ms: Ms,
    /// End.
    pub to_ms: Ms,
    /// A message of the piece; all of one message group unless `mixed`.
    pub msg: MsgId,
    /// Whether it contains several message groups.
    pub mixed: bool,
    /// The worst status among its calls.
    pub shade: Shade,
    /// Stacking position among concurrent calls.
    pub level: u8,
    /// Number of calls.
    pub count: u32,
}

/// Builder that turns calls into labelled bars and merged [`Bit`]s.
pub(super) struct Merger<'a> {
    /// Calls shorter than this become bits.
    pub wide_ms: Ms,
    /// Bits closer than this are drawn as one.
    pub near_ms: Ms,
    /// Maps a message to its series, to keep one colour per piece.
    pub series: &'a dyn Fn(MsgId) -> u16,
    pub bars: Vec<BarView>,
    pub bits: Vec<Bit>,
    open: [Option<usize>; super::MAX_LEVELS as usize],
}

impl<'a> Merger<'a> {
    pub(crate) fn new(wide_ms: Ms, near_ms: Ms, series: &'a dyn Fn(MsgId) -> u16) -> Self {
        let open = [None; super::MAX_LEVELS as usize];
        Self { wide_ms, near_ms, series, bars: Vec::new(), bits: Vec::new(), open }
    }

    pub(crate) fn add(&mut self, span: &Span<Bar>, facts: u32) {
        let (from_ms, to_ms) = (span.life.from_ms, span.life.end_ms(facts));
        let Bar { msg, client, attempt, level, .. } = span.what;
        let shade = Shade::of(&span.what, to_ms);
        if to_ms == OPEN_MS || to_ms - from_ms >= self.wide_ms {
            self.bars.push(BarView { from_ms, to_ms, msg, client, attempt, shade, level });
            self.open[level as usize] = None;
            return;
        }
        if let Some(bit) = self.open[level as usize].map(|index| &mut self.bits[index]) {
            // Limit the width so that a merged piece is not mistaken for a single call.
            let joins = from_ms - bit.to_ms < self.near_ms;
            let fits = to_ms - bit.from_ms < self.wide_ms.max(4 * self.near_ms);
            let one_group = || (self.series)(bit.msg) == (self.series)(msg);
            let tiny = to_ms - from_ms < self.near_ms;
            if joins && fits && (tiny || (bit.shade == shade && one_group())) {
                bit.mixed = bit.mixed || !one_group();
                bit.to_ms = bit.to_ms.max(to_ms);
                bit.shade = bit.shade.max(shade);
                bit.count += 1;
                return;
            }
        }
        self.open[level as usize] = Some(self.bits.len());
        self.bits.push(Bit { from_ms, to_ms, msg, mixed: false, shade, level, count: 1 });
    }
}
