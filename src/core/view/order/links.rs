//! Links between adjacent strips, and detection of reordered messages.

use std::collections::BTreeSet;

use lockstep_sim::base::ids::MsgId;

use super::{Cell, Link, Overtaken, Strip};

/// Links each cell of the lower strip to the same occurrence of its message in the upper one, or
/// else to the last earlier occurrence.
pub(super) fn linked(upper: &[Cell], lower: &[Cell]) -> Vec<Link> {
    let from = |cell: &Cell| {
        let same = upper.iter().enumerate().filter(|(_, u)| u.name.msg == cell.name.msg);
        same.take_while(|(_, u)| u.nth <= cell.nth).last().map(|(place, _)| place)
    };
    let link = |(to, cell): (usize, &Cell)| {
        let from = from(cell)?;
        let failures = if upper[from].nth == cell.nth { cell.failures } else { 0 };
        Some(Link { from, to, again: cell.nth > 0, broken: false, failures })
    };
    lower.iter().enumerate().filter_map(link).collect()
}

/// Finds crossing links and marks those that violate a guarantee.
pub(super) fn cross(
    strips: &mut [Vec<Cell>; 5],
    links: &mut [Link],
    strip: Strip,
    late: &BTreeSet<MsgId>,
    overtaken: &mut Vec<Overtaken>,
) {
    let at = strip as usize;
    // Consumers must preserve the stored order; an acknowledgement only follows a result that was
    // already checked.
    let judged = matches!(strip, Strip::Delivered | Strip::Handled);
    for i in 0..links.len() {
        let (a, first) = (links[i], &strips[at][links[i].to]);
        let msg = first.name.msg;
        let over = links.iter().filter(|b| !b.again && !a.again && b.from > a.from && b.to < a.to);
        let broken = judged && late.contains(&msg);
        let rows = over.map(|b| Overtaken {
            earlier: first.clone(),
            later: strips[at][b.to].clone(),
            strip,
            broken,
            crosses: true,
        });
        let before = overtaken.len();
        overtaken.extend(rows);
        let crossed = overtaken.len() > before && broken;
        links[i].broken = crossed;
        if crossed {
            for cell in strips[at..].iter_mut().flatten().filter(|cell| cell.name.msg == msg) {
                cell.late = true;
            }
        }
    }
}

/// Adds the violations without crossing links, where the later message started before the earlier
/// one finished.
pub(super) fn add_early_starts(
    strips: &[Vec<Cell>; 5],
    pairs: &BTreeSet<(MsgId, MsgId)>,
    overtaken: &mut Vec<Overtaken>,
) {
    let delivered = &strips[Strip::Delivered as usize];
    let find = |msg: MsgId| delivered.iter().find(|cell| cell.name.msg == msg).cloned();
    for (earlier, later) in pairs {
        let known = |row: &Overtaken| {
            row.broken && row.earlier.name.msg == *earlier && row.later.name.msg == *later
        };
        if overtaken.iter().any(known) {
            continue;
        }
        if let (Some(earlier), Some(later)) = (find(*earlier), find(*later)) {
            let strip = Strip::Delivered;
            overtaken.push(Overtaken { earlier, later, strip, broken: true, crosses: false });
        }
    }
}
