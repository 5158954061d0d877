//! English text for facts about the proxy, POP and gRPC consumers.

use lockstep_sim::base::ids::ProxyId;
use lockstep_sim::protocol::pop::{AckResult, ActKind, Cache, PopFact, RenewalEnd, Wake};
use lockstep_sim::protocol::pop_packet::GrpcCode;

use super::{time, FactFormatter};

/// Formats a status code as number and name. `None` means that the request timed out.
fn code_words(code: Option<GrpcCode>) -> String {
    match code.map(GrpcCode::named) {
        Some((number, name)) => format!("{number} {name}"),
        None => "no response".to_owned(),
    }
}

impl FactFormatter<'_> {
    fn proxy(&self, proxy: ProxyId) -> &str {
        &self.world.shared.names.proxies[proxy.index()]
    }

    /// Formats broker-side POP facts.
    pub(super) fn pop(&self, fact: &PopFact) -> Option<String> {
        let party = |party| self.world.shared.names.party_name(party);
        let which =
            |queue: Option<u16>| queue.map_or("any queue".to_owned(), |id| format!("q{id}"));
        Some(match *fact {
            PopFact::Popped { group, queue, offset, msg, attempt, until_ms } => format!(
                "{} popped for {} from {} at offset {offset} (attempt {attempt}), invisible until {}",
                self.label(msg),
                self.group(group),
                self.queue(queue),
                time(until_ms)
            ),
            PopFact::PopBlocked { group, queue, offset, until_ms } => format!(
                "{} blocked for {} until {}: offset {offset} is unacknowledged",
                self.queue(queue),
                self.group(group),
                time(until_ms)
            ),
            PopFact::PollParked { group, from, queue, until_ms } => format!(
                "receive request from {} through {} held on {} until {}",
                self.group(group),
                party(from),
                which(queue),
                time(until_ms)
            ),
            PopFact::PollWoken { group, from, queue, why } => {
                let why = match why {
                    Wake::Arrival => "a new message arrived",
                    Wake::Acked => "an ack unblocked the queue",
                    Wake::LockFree => "the queue is unblocked",
                    Wake::Chain => "messages remain after another receive request",
                    Wake::Expiry => "long polling is about to time out",
                };
                let (group, from, queue) = (self.group(group), party(from), which(queue));
                format!("receive request from {group} through {from} rechecked {queue} ({why})")
            }
            PopFact::Acked { group, queue, offset, msg, result } => {
                let result = match result {
                    AckResult::Next(next) => format!("the consumer offset is {next}"),
                    AckResult::Nothing => {
                        "no effect, the message was redelivered or its batch is incomplete".to_owned()
                    },
                    AckResult::Below => "no effect, the offset is already past it".to_owned(),
                    AckResult::Noted => "recorded".to_owned(),
                    AckResult::Illegal => "rejected with code 13: it was not popped".to_owned(),
                    AckResult::Unwritten => {
                        "not recorded, the disk is full".to_owned()
                    }
                    AckResult::Unreadable => "rejected with code 13: the queue is not readable".to_owned(),
                    AckResult::NoMessage => "rejected with code 208: the offset is out of range".to_owned(),
                };
                let (msg, group, queue) = (self.label(msg), self.group(group), self.queue(queue));
                format!("{msg} acked for {group} in {queue} at offset {offset}: {result}")
            }
            PopFact::InvisibleChanged { group, queue, msg, until_ms, .. } => format!(
                "{} invisible for {} in {} until {}",
                self.label(msg),
                self.group(group),
                self.queue(queue),
                time(until_ms)
            ),
            PopFact::PopOffsetChosen { group, queue, offset } => {
                format!("{} started consuming {} at offset {offset}", self.group(group), self.queue(queue))
            }
            PopFact::Revived { group, queue, msg, .. } => format!(
                "{} from {} copied to the retry topic of {}",
                self.label(msg),
                self.queue(queue),
                self.group(group)
            ),
            PopFact::OrderInfoSaved => "ordered POP state persisted to disk".to_owned(),
            PopFact::DeadOnReceive { group, msg, attempt, .. } => format!(
                "{} reached the retry limit (attempt {attempt}): dead-lettered for {}",
                self.label(msg),
                self.group(group)
            ),
            PopFact::FilteredOnReceive { group, msg, .. } => {
                format!("{} acked by the proxy: {} does not subscribe to its tag", self.label(msg), self.group(group))
            }
            _ => return None,
        })
    }

    /// Formats facts about proxies, gRPC consumers and gRPC producers.
    pub(super) fn grpc(&self, fact: &PopFact) -> Option<String> {
        let topic =
            |id: lockstep_sim::base::ids::TopicId| &self.world.shared.names.topics[id.index()].name;
        Some(match *fact {
            PopFact::EndpointChosen { producer, msg, queue, attempt } => format!(
                "{} chose the endpoint of {} for {} (attempt {attempt})",
                self.producer(producer),
                self.queue(queue),
                self.label(msg)
            ),
            PopFact::SendAttemptFailed { msg, attempt, code, next_ms, .. } => format!(
                "attempt {attempt} to send {} failed ({}), next at {}",
                self.label(msg),
                code_words(code),
                time(next_ms)
            ),
            PopFact::ClientRegistered { proxy, client } => {
                format!("{} registered with {}", self.client(client), self.proxy(proxy))
            }
            PopFact::ClientDropped { proxy, client, silent } => {
                let why = if silent { "heartbeat timeout" } else { "unregistered" };
                format!("{} dropped by {} ({why})", self.client(client), self.proxy(proxy))
            }
            PopFact::CacheStale { proxy, what } => {
                let what = match what {
                    Cache::Route(id) => format!("route of {}", topic(id)),
                    Cache::Type(id) => format!("type of {}", topic(id)),
                    Cache::Group(id) => format!("settings of {}", self.group(id)),
                    Cache::Broker(id) => format!("address of {}", self.broker(id)),
                };
                format!("{} used stale cached {what}", self.proxy(proxy))
            }
            PopFact::Received { client, queue, msg, attempt, .. } => format!(
                "{} received by {} from {} (attempt {attempt})",
                self.label(msg),
                self.client(client),
                self.queue(queue)
            ),
            PopFact::ReceivedNothing { client, code } => {
                format!("{} received nothing ({})", self.client(client), code_words(Some(code)))
            }
            _ => return None,
        })
    }

    /// Formats facts about messages in flight at a gRPC consumer.
    pub(super) fn held(&self, fact: &PopFact) -> Option<String> {
        Some(match *fact {
            PopFact::Renewed { proxy, client, msg, times, until_ms } => format!(
                "{} of {} renewed by {} until {} (renewal {times})",
                self.label(msg),
                self.client(client),
                self.proxy(proxy),
                time(until_ms)
            ),
            PopFact::RenewalEnded { proxy, msg, why, until_ms, .. } => {
                let why = match why {
                    RenewalEnd::TooLong => "renewal time limit reached",
                    RenewalEnd::ClientGone => "the consumer is offline",
                    RenewalEnd::Failed => "the broker did not renew it",
                };
                let (msg, proxy) = (self.label(msg), self.proxy(proxy));
                format!(
                    "{msg} no longer renewed by {proxy} ({why}), invisible until {}",
                    time(until_ms)
                )
            }
            PopFact::BrokerUnknown { proxy, broker, client, msg } => format!(
                "{} cannot find {} for the receipt handle of {} for {}",
                self.proxy(proxy),
                self.broker(broker),
                self.client(client),
                self.label(msg)
            ),
            PopFact::TransactionUnknown { proxy, msg } => {
                format!("{} has no record of half message {}", self.proxy(proxy), self.label(msg))
            }
            PopFact::HandleExpired { client, msg, .. } => {
                format!("receipt handle of {} for {} expired", self.client(client), self.label(msg))
            }
            PopFact::ActFailed { client, msg, act, code, next_ms } => {
                let act = match act {
                    ActKind::Ack => "acknowledgement",
                    ActKind::Change => "change of the invisible duration",
                    ActKind::DeadLetter => "dead-letter forwarding",
                };
                let next = next_ms.map_or(String::new(), |ms| format!(", next at {}", time(ms)));
                let (msg, client) = (self.label(msg), self.client(client));
                format!("{act} of {msg} by {client} failed ({}){next}", code_words(code))
            }
            PopFact::AttemptFailed { client, msg, attempt, next_ms, .. } => format!(
                "attempt {attempt} by {} to process {} failed, next at {}",
                self.client(client),
                self.label(msg),
                time(next_ms)
            ),
            PopFact::ForwardedToDeadLetter { client, msg, attempt } => format!(
                "{} forwarded to the dead-letter queue by {} after attempt {attempt}",
                self.label(msg),
                self.client(client)
            ),
            _ => return None,
        })
    }
}
