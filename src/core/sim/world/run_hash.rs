//! The hash of a run: the time of each event, and the code and the fields of each fact.

use std::hash::Hasher;

use crate::base::hash::StableHasher;
use crate::base::ids::{Ms, Party};
use crate::protocol::fact::Fact;
use crate::protocol::fields::{Field, FieldVisitor};

/// Returns the hash of a run after one more event.
pub(super) fn extend(hash: u64, at_ms: Ms, facts: &[Fact]) -> u64 {
    let mut hasher = StableHasher::from(hash);
    hasher.write_i64(at_ms);

    for fact in facts {
        hasher.write(fact.code().as_bytes());
        fact.visit_fields(&mut hasher);
    }
    hasher.finish()
}

impl FieldVisitor for StableHasher {
    // Each caller passes a known variant, so inlining removes the match.
    #[inline(always)]
    fn field(&mut self, _key: &'static str, value: Field<'_>) {
        let pair = |high: u32, low: u32| u64::from(high) << 32 | u64::from(low);

        self.write_u64(match value {
            Field::Message(msg) => msg.0.into(),
            Field::Queue(queue) => {
                pair(queue.topic.0.into(), u32::from(queue.broker.0) << 16 | u32::from(queue.id))
            }
            Field::Topic(topic) => topic.0.into(),
            Field::Group(group) => group.0.into(),
            Field::Party(Party::Broker(id)) => pair(0, id.0.into()),
            Field::Party(Party::Proxy(id)) => pair(1, id.0.into()),
            Field::Party(Party::Producer(id)) => pair(2, id.0.into()),
            Field::Party(Party::Client(id)) => pair(3, id.0.into()),
            Field::Number(number) => number as u64,
            Field::Flag(flag) => flag.into(),
            Field::Code(value) => return self.write(value.code().as_bytes()),
            Field::Null | Field::Absent => return,
        });
    }
}
