//! The readers of a run, by consumer group, so that a fact costs the same however many groups exist.

use std::mem;
use std::ops::Range;

use crate::base::ids::GroupId;
use crate::base::work;

use super::reader::{Reader, ReaderId};

#[derive(Clone, Debug, Default)]
pub(super) struct Readers {
    /// By group id.
    groups: Vec<Vec<Reader>>,
    /// Includes each group whose readers may have changed since [`Self::take_changed`].
    changed: Range<usize>,
}

impl Readers {
    pub(super) fn iter(&self) -> impl Iterator<Item = &Reader> {
        self.groups.iter().flatten()
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Reader> {
        self.mark_all();
        self.groups.iter_mut().flatten()
    }

    pub(super) fn of_group(&self, group: GroupId) -> &[Reader] {
        self.groups.get(group.index()).map_or(&[], Vec::as_slice)
    }

    pub(super) fn of_group_mut(&mut self, group: GroupId) -> &mut [Reader] {
        self.mark(group);
        &mut self.groups[group.index()]
    }

    pub(super) fn get(&self, id: ReaderId) -> Option<&Reader> {
        self.of_group(id.0).iter().find(|reader| reader.id == id)
    }

    pub(super) fn get_or_insert(&mut self, id: ReaderId) -> &mut Reader {
        self.mark(id.0);
        let readers = &mut self.groups[id.0.index()];
        match readers.iter().position(|reader| reader.id == id) {
            Some(index) => &mut readers[index],
            None => readers.push_mut(Reader::new(id)),
        }
    }

    /// Marks the readers of a consumer group as changed.
    pub(super) fn mark(&mut self, group: GroupId) {
        let (start, end) = (group.index(), group.index() + 1);
        if self.groups.len() < end {
            self.groups.resize_with(end, Vec::new);
        }
        self.changed = match self.changed.is_empty() {
            true => start..end,
            false => self.changed.start.min(start)..self.changed.end.max(end),
        };
    }

    pub(super) fn mark_all(&mut self) {
        self.changed = 0..self.groups.len();
    }

    /// Iterates over the readers that may have changed since the last call.
    pub(super) fn take_changed(&mut self) -> impl Iterator<Item = &mut Reader> {
        self.groups[mem::take(&mut self.changed)].iter_mut().flatten().inspect(|_| work::step())
    }
}

#[cfg(test)]
mod tests {
    use crate::base::work::steps_of;
    use crate::processed::Processed;
    use crate::session::scaling_tests::run_with_many_groups;

    #[test]
    fn a_fact_does_not_visit_the_other_consumer_groups() {
        let session = run_with_many_groups();
        let steps = steps_of(|| drop(Processed::of(&session))) / session.facts().len() as u64;
        assert!(steps <= 5, "{steps} readers per fact");
    }
}
