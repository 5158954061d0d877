//! Order by luck, as the exercises, the challenges and the playground show it. The verdicts come from
//! [`lockstep_analysis::order`].

mod goal_check;
mod text;
mod variation;

use std::collections::BTreeSet;
use std::rc::Rc;

use lockstep_analysis::order::{Flaw, FlawKind, GroupOrder, Link, WeakLinks};
use lockstep_sim::base::ids::{GroupId, SeriesId};
use lockstep_sim::session::Session;

use crate::i18n::Locale;
use crate::i18n::order::OrderWords;
pub(crate) use goal_check::{GoalCheck, Standing, WholeRun};
pub(crate) use text::LuckText;
pub(crate) use variation::Variation;

/// The reason why a good outcome does not count.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Doubt {
    /// `None` if the lesson's own variation has raised it.
    pub flaw: Option<Flaw>,
    /// The variation that breaks the run, if one is known.
    pub variation: Option<Rc<Variation>>,
}

impl Doubt {
    /// Returns the doubt about a verdict, if its order rests on a link without a guarantee.
    pub(crate) fn of(order: &GroupOrder) -> Option<Self> {
        let flaw = order.flaws.iter().find(|flaw| flaw.kind.link().is_some())?;
        let found = order.counterexample.as_ref();
        Some(Self {
            flaw: Some(flaw.clone()),
            variation: found.map(|found| Rc::new(Variation::Found(found.variation.clone()))),
        })
    }

    pub(crate) fn heading(&self, locale: Locale) -> &'static str {
        let text = LuckText(locale);
        if self.variation.is_some() { text.only_this_time() } else { text.not_guaranteed() }
    }

    /// Says what can happen.
    pub(crate) fn risk(&self, locale: Locale) -> String {
        let text = LuckText(locale);
        let (flaw, found) = match (&self.flaw, self.variation.as_deref()) {
            (Some(flaw), Some(Variation::Found(found))) => (flaw, found),
            (Some(flaw), _) => return OrderWords(locale).reason(flaw),
            (None, variation) => {
                return variation.map(|own| own.effect(locale)).unwrap_or_default();
            }
        };

        let later = &found.later.to_string();
        let earlier = &found.earlier.to_string();
        match (flaw.kind, flaw.kind.link()) {
            (FlawKind::ConcurrentListener, _) => text.listener_lets(later, earlier),
            (FlawKind::UnorderedGroup, _) => text.group_lets(later, earlier),
            (FlawKind::NoRetry | FlawKind::ShortInvisibleTime, _) => {
                OrderWords(locale).counterexample(found)
            }
            (FlawKind::Delay, _) => text.delay_lets(later, earlier),
            (_, Some(Link::Producer)) => text.senders_let(later, earlier),
            _ => text.queues_let(later, earlier),
        }
    }
}

/// The marks of a diagram whose outcome is not what it seems.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct OrderMarks {
    /// The links without a guarantee, by consumer group.
    weak: Vec<(GroupId, WeakLinks)>,
    /// The mark of the rows that are in order, although no weak link affects them.
    pub rows: RowMark,
}

/// The sign of a row that is in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum RowMark {
    #[default]
    Tick,
    /// Its order is luck.
    Die,
    /// The luck is in something else, such as the absence of a duplicate.
    OtherDie,
    /// The caption warns, so a tick would contradict it.
    Plain,
}

impl OrderMarks {
    /// Marks the links of a run that have no guarantee.
    pub(crate) fn of(session: &Session) -> Self {
        let all = (0..).map(GroupId).zip(WeakLinks::all(session));
        Self { weak: all.filter(|(_, weak)| !weak.flaws.is_empty()).collect(), rows: RowMark::Tick }
    }

    /// Marks only the rows.
    pub(crate) fn of_rows(rows: RowMark) -> Self {
        Self { weak: Vec::new(), rows }
    }

    pub(crate) fn with_rows(self, rows: RowMark) -> Self {
        Self { rows, ..self }
    }

    pub(crate) fn has_weak_links(&self) -> bool {
        !self.weak.is_empty()
    }

    pub(crate) fn flaws(&self, group: GroupId) -> &[Flaw] {
        self.of_group(group).map_or(&[], |weak| &weak.flaws)
    }

    pub(crate) fn links(&self, group: GroupId) -> BTreeSet<Link> {
        self.flaws(group).iter().filter_map(|flaw| flaw.kind.link()).collect()
    }

    /// Returns the mark of a row that has so many messages in order.
    pub(crate) fn row(&self, group: GroupId, series: SeriesId, count: usize) -> RowMark {
        match self.of_group(group) {
            // One message has no order, by luck or otherwise.
            Some(_) if count < 2 => RowMark::Plain,
            Some(weak) if weak.affects(series) => RowMark::Die,
            _ => self.rows,
        }
    }

    fn of_group(&self, group: GroupId) -> Option<&WeakLinks> {
        self.weak.iter().find(|(own, _)| *own == group).map(|(_, weak)| weak)
    }
}
