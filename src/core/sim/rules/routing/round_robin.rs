//! Round-robin queue selection.

/// The point at which the index is incremented.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Step {
    /// Before it is used; the sign bit is masked away.
    BeforeMasked,
    /// After it is used; floor modulo.
    After,
}

/// A round-robin index over a list of queues. The start is random in the real clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RoundRobin {
    index: i32,
    step: Step,
}

impl RoundRobin {
    /// The classic producer's: pre-increment, mask 0x7fffffff, modulo.
    /// Source: client `TopicPublishInfo.selectOneMessageQueue`, `ThreadLocalIndex`.
    pub fn classic(start: i32) -> Self {
        Self { index: start, step: Step::BeforeMasked }
    }

    /// The gRPC client's for messages without a message group: post-increment, floor modulo.
    /// Source: clients java `PublishingLoadBalancer.takeMessageQueues`.
    pub fn grpc_client(start: i32) -> Self {
        Self { index: start, step: Step::After }
    }

    /// The current index, from which a constructor continues the sequence.
    pub(crate) fn index(self) -> i32 {
        self.index
    }

    /// The next of `n` queues.
    pub fn next(&mut self, n: u32) -> u32 {
        let used = match self.step {
            Step::BeforeMasked => {
                self.index = self.index.wrapping_add(1) & i32::MAX;
                self.index
            }
            Step::After => {
                let used = self.index;
                self.index = used.wrapping_add(1);
                used
            }
        };
        i64::from(used).checked_rem_euclid(i64::from(n)).unwrap_or(0) as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn draw(mut turn: RoundRobin, n: u32) -> Vec<u32> {
        (0..5).map(|_| turn.next(n)).collect()
    }

    #[test]
    fn clients_differ_in_pre_or_post_increment() {
        assert_eq!(draw(RoundRobin::classic(7), 4), [0, 1, 2, 3, 0]);
        assert_eq!(draw(RoundRobin::grpc_client(7), 4), [3, 0, 1, 2, 3]);
    }

    #[test]
    fn the_index_wraps() {
        assert_eq!(draw(RoundRobin::classic(i32::MAX - 1), 3), [1, 0, 1, 2, 0]);
        assert_eq!(draw(RoundRobin::grpc_client(i32::MAX), 3), [1, 1, 2, 0, 1]);
        assert_eq!(RoundRobin::classic(0).next(0), 0);
    }
}
