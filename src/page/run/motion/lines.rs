//! The choice of the motions that get a line: decisions and the step's subject, if there is time to read it.

use lockstep_sim::base::compact_sort::CompactSort as _;

use super::highlights::is_commit;
use super::{Action, Interest, Kind, Motion, Request};

/// The least real time for which a line stays.
pub(super) const LEAST_LINE_MS: f64 = 1_200.0;

/// The effect of a motion on the line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Line {
    Stays,
    Begins,
    Ends,
}

/// The claim of a motion to a line, strongest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Claim {
    Decision,
    Repetition,
    Commit,
    Subject,
}

/// Marks the motions at which a line begins or ends.
pub(super) fn choose(motions: &mut [Motion], interest: &Interest) {
    let claims = (0..motions.len()).filter_map(|index| Some((claim(&motions[..=index])?, index)));
    let mut claims: Vec<(Claim, usize)> = claims.collect();

    // Of two decisions that follow closely, the second is the consequence.
    claims.order_by_key(|&(claim, index)| (claim, motions.len() - index));

    for (_, index) in claims {
        let start_ms = motions[index].start_ms;
        let is_near = |other: &Motion| (other.start_ms - start_ms).abs() < LEAST_LINE_MS;
        let is_crowded = motions.iter().any(|other| other.line == Line::Begins && is_near(other));

        // The playground's sentence returns whenever the picture rests.
        let rest = motions[index..].iter().find(|other| interest.is_live && other.is_at_rest());
        let end_ms = rest.map_or(motions[motions.len() - 1].end_ms(), |rest| rest.start_ms);
        if !is_crowded && end_ms - start_ms >= LEAST_LINE_MS {
            motions[index].line = Line::Begins;
        }
    }

    for stretch in motions.chunk_by_mut(|_, next| next.line != Line::Begins) {
        end_outdated(stretch);
    }
}

/// Ends the line of the first motion once it has been read and the picture has gone on to something
/// else, unless another line or the end follows soon anyway.
fn end_outdated(motions: &mut [Motion]) {
    let [first, later @ ..] = motions else { return };
    let Some(end_ms) = later.last().map(Motion::end_ms).filter(|_| first.line == Line::Begins)
    else {
        return;
    };

    let goes_on = |motion: &&mut Motion| {
        motion.start_ms >= first.start_ms + LEAST_LINE_MS
            && motion.part.start == 0.0
            && !motion.is_at_rest()
    };
    if let Some(next) =
        later.iter_mut().find(goes_on).filter(|next| end_ms - next.start_ms >= LEAST_LINE_MS)
    {
        next.line = Line::Ends;
    }
}

/// Returns the claim of the last of some motions.
fn claim(motions: &[Motion]) -> Option<Claim> {
    let (motion, earlier) = motions.split_last()?;
    let is_repeating = |motion: &Motion| motion.is_fast_forward() && motion.repeated().is_some();

    match &motion.action {
        Action::Depart(Some(_)) => Some(Claim::Decision),
        Action::Decide(decisions) => {
            // A line that reports an answer waits for it.
            let reports_answer = matches!(
                decisions[0].kind,
                Kind::Request(Request::Lock | Request::LockRefused | Request::AckRejected)
            );
            (reports_answer == (motion.part.start > 0.0)).then_some(Claim::Decision)
        }
        Action::Wait(_) if is_repeating(motion) && !earlier.last().is_some_and(is_repeating) => {
            Some(Claim::Repetition)
        }
        Action::Travel { legs, .. } if legs.iter().any(is_commit) => Some(Claim::Commit),
        Action::Travel { subject: Some(_), .. } => Some(Claim::Subject),
        _ => None,
    }
}
