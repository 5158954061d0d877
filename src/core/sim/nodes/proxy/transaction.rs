//! Transactions at the proxy, which relays commits, rollbacks and the broker's checks. An end
//! request does not carry the half message's location, so the proxy caches it for a limited time.
//! Source: proxy `TransactionProcessor`, `TransactionDataManager`, `AbstractProxyRelayService`.

use super::Proxy;
use crate::base::compact_sort::CompactSort as _;
use crate::base::ids::{BrokerId, Ms, MsgId, Party};
use crate::protocol::event::Packet;
use crate::protocol::fact::{Decision, Fact};
use crate::protocol::pop::PopFact;
use crate::runtime::shared::Shared;

/// Maximum number of cached copies of one half message (`transactionDataMaxNum`).
const MAX_COPIES: usize = 15;

/// Location of a copy of a half message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct HalfLocation {
    /// Time at which it was cached.
    since_ms: Ms,
    broker: BrokerId,
    /// Offset in the half topic.
    offset: i64,
}

impl Proxy {
    /// Caches the location of a half message that was stored or checked.
    pub(super) fn remember_half(
        &mut self,
        shared: &Shared,
        msg: MsgId,
        (broker, offset): (BrokerId, i64),
    ) {
        let copies = self.halves.entry(msg).or_default();
        copies.push(HalfLocation { offset, broker, since_ms: shared.now_ms });
        copies.order();
        if copies.len() > MAX_COPIES {
            copies.remove(0);
        }
    }

    /// Relays a broker's transaction check to the producer.
    pub(super) fn on_check(
        &mut self,
        shared: &mut Shared,
        broker: BrokerId,
        (msg, half): (MsgId, i64),
        count: u8,
    ) {
        self.remember_half(shared, msg, (broker, half));
        let producer = Party::Producer(shared.message(msg).producer);
        shared.send(self.party(), producer, Packet::CheckTransaction { msg, half, count });
    }

    /// Relays the end of a transaction for the most recently cached copy. Without one the request
    /// fails, and is not retried until the broker's next check.
    pub(super) fn on_end_transaction(
        &mut self,
        shared: &mut Shared,
        msg: MsgId,
        decision: Decision,
    ) {
        let limit_ms = shared.model.proxy_transaction_data_expire_ms;
        let mut copies = self.halves.remove(&msg).unwrap_or_default();
        copies.retain(|copy| shared.now_ms - copy.since_ms <= limit_ms);
        let Some(HalfLocation { offset, broker, .. }) = copies.pop() else {
            let proxy = self.id;
            return shared.fact(Fact::Pop(PopFact::TransactionUnknown { proxy, msg }));
        };
        if !copies.is_empty() {
            self.halves.insert(msg, copies);
        }
        let packet = Packet::EndTransaction { msg, half: offset, decision };
        shared.send(self.party(), Party::Broker(broker), packet);
    }
}
