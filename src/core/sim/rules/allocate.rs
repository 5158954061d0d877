//! Queue allocation strategies of the classic client. Each member of a consumer group computes its
//! own share from the same sorted queue and member lists; there is no coordinator.

use std::fmt;

/// Invalid input to a strategy. The texts are those of RocketMQ's `IllegalArgumentException`s.
/// Source: `AbstractAllocateMessageQueueStrategy.check`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AllocateError {
    /// The current member has no id.
    CurrentCidEmpty,
    /// There are no queues.
    QueuesEmpty,
    /// There are no members.
    MembersEmpty,
}

impl fmt::Display for AllocateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::CurrentCidEmpty => "currentCID is empty",
            Self::QueuesEmpty => "mqAll is null or mqAll empty",
            Self::MembersEmpty => "cidAll is null or cidAll empty",
        })
    }
}

impl std::error::Error for AllocateError {}

/// Returns the index of `me` in the sorted `members`; `None` if it is absent and so gets no queues.
///
/// # Errors
/// An empty id, queue list or member list, checked in this order.
pub fn check<S: AsRef<str>>(
    me: &str,
    queue_count: usize,
    members: &[S],
) -> Result<Option<usize>, AllocateError> {
    if me.is_empty() {
        return Err(AllocateError::CurrentCidEmpty);
    }
    if queue_count == 0 {
        return Err(AllocateError::QueuesEmpty);
    }
    if members.is_empty() {
        return Err(AllocateError::MembersEmpty);
    }
    Ok(members.iter().position(|member| member.as_ref() == me))
}

/// Returns the share of member `index` under the default strategy: a contiguous range, with the
/// remainder spread over the first members. Empty for an index outside the list. Source:
/// `AllocateMessageQueueAveragely`.
pub fn averagely<Q>(queues: &[Q], members: usize, index: usize) -> &[Q] {
    if index >= members {
        return &[];
    }
    let spare = queues.len() % members;
    let size = if queues.len() <= members {
        1
    } else {
        queues.len() / members + usize::from(index < spare)
    };
    let start = if index < spare { index * size } else { index * size + spare };
    let start = start.min(queues.len());
    let end = (start + size).min(queues.len());
    queues.get(start..end).unwrap_or(&[])
}

/// The share under the circle strategy: every `members`-th queue. Source:
/// `AllocateMessageQueueAveragelyByCircle`.
pub fn by_circle<Q: Clone>(queues: &[Q], members: usize, index: usize) -> Vec<Q> {
    if index >= members {
        return Vec::new();
    }
    queues.iter().skip(index).step_by(members).cloned().collect()
}

/// Returns the share under the machine-room strategy: the queues of `rooms` are split into equal
/// ranges, with the remainder spread over the first members. `room_of` gives a queue's machine room
/// (in RocketMQ, the broker name before `@`). Source: `AllocateMessageQueueByMachineRoom`.
pub fn by_machine_room<Q: Clone>(
    queues: &[Q],
    members: usize,
    index: usize,
    rooms: &[&str],
    room_of: impl Fn(&Q) -> Option<&str>,
) -> Vec<Q> {
    if index >= members {
        return Vec::new();
    }
    let served: Vec<&Q> = queues
        .iter()
        .filter(|queue| room_of(queue).is_some_and(|room| rooms.contains(&room)))
        .collect();
    let run = served.len() / members;
    let left_over = served.len() % members;
    let own = served.iter().skip(run * index).take(run);
    let extra = (index < left_over).then(|| served.get(run * members + index)).flatten();
    own.chain(extra).map(|queue| (*queue).clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shares(queues: u16, members: usize) -> Vec<Vec<u16>> {
        let queues: Vec<u16> = (0..queues).collect();
        (0..members).map(|index| averagely(&queues, members, index).to_vec()).collect()
    }

    #[test]
    fn averagely_gives_contiguous_ranges() {
        assert_eq!(shares(10, 4), [vec![0, 1, 2], vec![3, 4, 5], vec![6, 7], vec![8, 9]]);
        assert_eq!(shares(8, 3), [vec![0, 1, 2], vec![3, 4, 5], vec![6, 7]]);
        assert_eq!(shares(3, 5), [vec![0], vec![1], vec![2], vec![], vec![]]);
        assert_eq!(shares(1, 2), [vec![0], vec![]]);
        assert_eq!(averagely(&[0, 1], 1, 1), []);
        assert_eq!(averagely(&[0, 1], 0, 0), []);
    }

    #[test]
    fn every_queue_has_one_owner() {
        for queues in 0..20 {
            for members in 1..8 {
                let all: Vec<u16> = shares(queues, members).concat();
                assert_eq!(
                    all,
                    (0..queues).collect::<Vec<_>>(),
                    "{queues} queues, {members} members"
                );
            }
        }
    }

    #[test]
    fn circle_takes_every_nth() {
        let queues: Vec<u16> = (0..10).collect();
        let shares: Vec<_> = (0..4).map(|index| by_circle(&queues, 4, index)).collect();
        assert_eq!(shares, [vec![0, 4, 8], vec![1, 5, 9], vec![2, 6], vec![3, 7]]);
        assert_eq!(by_circle(&queues, 4, 4), Vec::<u16>::new());
    }

    #[test]
    fn machine_room_appends_what_is_left() {
        let queues: Vec<(&str, u16)> =
            (0..5).map(|id| ("room1", id)).chain([("room2", 9)]).collect();
        let share = |index| -> Vec<u16> {
            by_machine_room(&queues, 2, index, &["room1"], |queue| Some(queue.0))
                .iter()
                .map(|q| q.1)
                .collect()
        };
        assert_eq!((share(0), share(1), share(2)), (vec![0, 1, 4], vec![2, 3], vec![]));
    }

    #[test]
    fn the_lists_must_not_be_empty() {
        let nobody: [&str; 0] = [];
        assert_eq!(check("", 0, &nobody), Err(AllocateError::CurrentCidEmpty));
        assert_eq!(check("A", 0, &nobody), Err(AllocateError::QueuesEmpty));
        assert_eq!(check("A", 1, &nobody), Err(AllocateError::MembersEmpty));
        assert_eq!(check("A", 1, &["B"]), Ok(None));
        assert_eq!(check("B", 1, &["A", "B"]), Ok(Some(1)));
        assert_eq!(AllocateError::QueuesEmpty.to_string(), "mqAll is null or mqAll empty");
    }
}
