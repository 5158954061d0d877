//! RocketMQ's names of the packets, and whether they concern a scope. Remoting requests have the
//! names of `RequestCode`, and gRPC requests those of `MessagingService`.

use lockstep_sim::base::code::Code;
use lockstep_sim::base::ids::{GroupId, MessageQueue, MsgId, Party};
use lockstep_sim::protocol::event::{Packet, PullStatus, Refused};
use lockstep_sim::protocol::fact::SendFailure;
use lockstep_sim::protocol::pop_packet::{AckCode, Act, Delivery, GrpcCode, PopPacket, PopStatus};

use super::{Label, Row, Scope};

const SEND: &str = "SEND_MESSAGE_V2";
const SUCCESS: &str = "SUCCESS";

/// The relation of a packet to a scope.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relevance {
    /// None, unless its response concerns the scope.
    Unrelated,
    /// It is shown if its nodes have other rows.
    Context,
    Related,
}

/// Describes a request or a one-way packet in `row`.
pub(super) fn request(packet: &Packet, scope: Scope, row: &mut Row) -> Relevance {
    let is_grpc = matches!(row.from, Party::Proxy(_)) && !matches!(row.to, Party::Broker(_))
        || matches!(row.to, Party::Proxy(_)) && !matches!(row.from, Party::Broker(_));
    let any = |queues: &[MessageQueue]| queues.iter().any(|queue| scope.has_queue(*queue));
    let own = |offsets: &[(MessageQueue, i64)]| {
        offsets.iter().find(|(queue, _)| scope.has_queue(*queue)).map(|(_, offset)| *offset)
    };
    let (name, is_related, msg, offset) = match packet {
        Packet::Pop(packet) => return pop_request(packet, scope, row),
        Packet::Send { msg, queue, .. } => (SEND, scope.has(*queue, *msg), Some(*msg), None),
        Packet::SendRetry { msg, .. } => (SEND, scope.has_message(*msg), Some(*msg), None),
        Packet::SendBack { msg, at, .. } => {
            ("CONSUMER_SEND_MSG_BACK", scope.has(at.0, *msg), Some(*msg), None)
        }
        Packet::Lock { queues, .. } => ("LOCK_BATCH_MQ", any(queues), None, None),
        Packet::Unlock { queues, .. } => ("UNLOCK_BATCH_MQ", any(queues), None, None),
        Packet::PushOffsets { offsets, .. } => {
            ("UPDATE_CONSUMER_OFFSET", own(offsets).is_some(), None, own(offsets))
        }
        Packet::ResetOffsets { offsets, .. } => {
            ("RESET_CONSUMER_CLIENT_OFFSET", own(offsets).is_some(), None, own(offsets))
        }
        Packet::QueryOffset { queue, .. } => ("QUERY_CONSUMER_OFFSET", any(&[*queue]), None, None),
        Packet::QueryMaxOffset { queue, .. } => ("GET_MAX_OFFSET", any(&[*queue]), None, None),
        Packet::SearchOffset { queue, .. } => {
            ("SEARCH_OFFSET_BY_TIMESTAMP", any(&[*queue]), None, None)
        }
        Packet::Pull { queue, offset, .. } => ("PULL_MESSAGE", any(&[*queue]), None, Some(*offset)),
        Packet::EndTransaction { msg, .. } => {
            let name = if is_grpc { "EndTransaction" } else { "END_TRANSACTION" };
            (name, scope.has_message(*msg), Some(*msg), None)
        }
        Packet::CheckTransaction { msg, .. } => {
            let name = if is_grpc {
                "RecoverOrphanedTransactionCommand"
            } else {
                "CHECK_TRANSACTION_STATE"
            };
            (name, scope.has_message(*msg), Some(*msg), None)
        }
        Packet::MembersChanged { .. } => return context("NOTIFY_CONSUMER_IDS_CHANGED", scope, row),
        Packet::Unregister { .. } => return context("UNREGISTER_CLIENT", scope, row),
        Packet::Closed { .. } | Packet::Hung { .. } => {
            row.label = Some(Label::Closed);
            return Relevance::Context;
        }
        _ => return Relevance::Unrelated,
    };
    (row.request, row.msg, row.offset) = (name, msg, offset);
    related(is_related)
}

fn related(is_related: bool) -> Relevance {
    if is_related { Relevance::Related } else { Relevance::Unrelated }
}

/// Changes of membership explain what happens to a queue, but not to one message.
fn context(name: &'static str, scope: Scope, row: &mut Row) -> Relevance {
    row.request = name;
    match scope {
        Scope::Queue(..) => Relevance::Context,
        Scope::Message(..) => Relevance::Unrelated,
    }
}

fn pop_request(packet: &PopPacket, scope: Scope, row: &mut Row) -> Relevance {
    let own = |msgs: &[MsgId]| msgs.iter().copied().find(|msg| scope.has_message(*msg));
    let reads = |topic, broker, id: Option<u16>| {
        id.is_some_and(|id| scope.has_queue(MessageQueue { topic, broker, id }))
    };
    let (name, is_related, msg) = match packet {
        PopPacket::Submit { msg, .. } => ("SendMessage", scope.has_message(*msg), Some(*msg)),
        PopPacket::SubmitMany { msgs, .. } => ("SendMessage", own(msgs).is_some(), own(msgs)),
        PopPacket::SubmitTo { msg, queue, .. } => (SEND, scope.has(*queue, *msg), Some(*msg)),
        PopPacket::SendBatch { msgs, queue, .. } => {
            ("SEND_BATCH_MESSAGE", scope.has_queue(*queue) || own(msgs).is_some(), own(msgs))
        }
        PopPacket::Receive(request) => {
            let from = request.from;
            ("ReceiveMessage", reads(from.topic, from.broker, from.queue), None)
        }
        PopPacket::Pop(request) => {
            let Party::Broker(broker) = row.to else { return Relevance::Unrelated };
            ("POP_MESSAGE", reads(request.topic, broker, request.queue), None)
        }
        PopPacket::Act { handle: Some(handle), act, .. } => {
            let name = match act {
                Act::Ack => "AckMessage",
                Act::Change(_) => "ChangeInvisibleDuration",
                Act::Dead => "ForwardMessageToDeadLetterQueue",
            };
            (name, scope.has(handle.queue, handle.msg), Some(handle.msg))
        }
        PopPacket::Settle { handle, change_ms, .. } => {
            let name =
                if change_ms.is_some() { "CHANGE_MESSAGE_INVISIBLETIME" } else { "ACK_MESSAGE" };
            (name, scope.has(handle.queue, handle.msg), Some(handle.msg))
        }
        PopPacket::Terminate { .. } => return context("NotifyClientTermination", scope, row),
        _ => return Relevance::Unrelated,
    };
    (row.request, row.msg) = (name, msg);
    related(is_related)
}

/// Returns the consumer group for which a proxy sends a request.
pub(super) fn proxied_group(packet: &Packet) -> Option<GroupId> {
    match packet {
        Packet::SendBack { group, .. } | Packet::Pop(PopPacket::Settle { group, .. }) => {
            Some(*group)
        }
        Packet::Pop(PopPacket::Pop(request)) => Some(request.group),
        _ => None,
    }
}

/// Describes a response in `row`. Returns whether it concerns the scope whatever its request was.
pub(super) fn response(packet: &Packet, scope: Scope, row: &mut Row) -> bool {
    let mut is_related = false;
    let code = match packet {
        Packet::Pop(packet) => return pop_response(packet, scope, row),
        Packet::Sent { result: Ok(offset), status: Some(status), .. } => {
            row.offset = Some(*offset);
            status.code()
        }
        Packet::Sent { result: Ok(offset), .. }
        | Packet::MaxOffset { offset, .. }
        | Packet::Offset { offset: Some(offset), .. } => {
            row.offset = Some(*offset);
            SUCCESS
        }
        Packet::Sent { result: Err(Refused::DiskFull), .. } => "SERVICE_NOT_AVAILABLE",
        Packet::Sent { result: Err(Refused::TooFewReplicas), .. } => SendFailure::TOO_FEW_REPLICAS,
        Packet::Sent { result: Err(_), .. } | Packet::BackTaken { taken: None, .. } => {
            row.label = Some(Label::Failed);
            return false;
        }
        Packet::Offset { offset: None, .. } => "QUERY_NOT_FOUND",
        Packet::Locked { granted, .. } => {
            row.label = Some(Label::Lock(granted.iter().any(|queue| scope.has_queue(*queue))));
            return false;
        }
        Packet::Pulled { status, messages, .. } => {
            let own = messages.iter().find(|message| scope.has_message(message.msg));
            (is_related, row.msg) = (own.is_some(), own.or(messages.first()).map(|m| m.msg));
            match status {
                PullStatus::Found => "FOUND",
                PullStatus::NotFound => "PULL_NOT_FOUND",
                PullStatus::RetryImmediately => "PULL_RETRY_IMMEDIATELY",
                PullStatus::OffsetMoved => "PULL_OFFSET_MOVED",
                PullStatus::SubscriptionNotExist => "SUBSCRIPTION_NOT_EXIST",
                PullStatus::SubscriptionNotLatest => "SUBSCRIPTION_NOT_LATEST",
                PullStatus::Busy => "SYSTEM_BUSY",
                PullStatus::IllegalQueue => {
                    row.label = Some(Label::Failed);
                    return false;
                }
            }
        }
        _ => SUCCESS,
    };
    row.label = Some(Label::Code(code));
    is_related
}

fn pop_response(packet: &PopPacket, scope: Scope, row: &mut Row) -> bool {
    let own = |deliveries: &[Delivery]| {
        deliveries.iter().map(|one| one.handle).find(|h| scope.has(h.queue, h.msg)).map(|h| h.msg)
    };
    let grpc = |code: GrpcCode| Label::Code(code.named().1);
    let (label, msg) = match packet {
        PopPacket::Submitted { result: Ok((queue, offset)), .. } => {
            let label = if row.request == SEND { Label::Code(SUCCESS) } else { grpc(GrpcCode::Ok) };
            (row.label, row.offset) = (Some(label), Some(*offset));
            return scope.has_queue(*queue);
        }
        PopPacket::Submitted { result: Err(_), .. } if row.request == SEND => (Label::Failed, None),
        PopPacket::Submitted { result: Err(refusal), .. } => (grpc(refusal.code), None),
        PopPacket::Received { result: Ok(deliveries), .. } if deliveries.is_empty() => {
            (grpc(GrpcCode::MessageNotFound), None)
        }
        PopPacket::Received { result: Ok(deliveries), .. } => (grpc(GrpcCode::Ok), own(deliveries)),
        PopPacket::Received { result: Err(code), .. }
        | PopPacket::Acted { result: Err(code), .. } => (grpc(*code), None),
        PopPacket::Popped { status, deliveries, .. } => {
            let label = match status {
                PopStatus::Found => Label::Code("FOUND"),
                PopStatus::PollingTimeout => Label::Code("POLLING_TIMEOUT"),
                PopStatus::PollingFull => Label::Code("POLLING_FULL"),
                PopStatus::Illegal => Label::Failed,
            };
            (label, own(deliveries))
        }
        PopPacket::Settled { code, .. } => {
            let code = match code {
                AckCode::Success => SUCCESS,
                AckCode::MessageIllegal => "MESSAGE_ILLEGAL",
                AckCode::NoMessage => "NO_MESSAGE",
                AckCode::SystemError => "SYSTEM_ERROR",
            };
            (Label::Code(code), None)
        }
        _ => (grpc(GrpcCode::Ok), None),
    };
    (row.label, row.msg) = (Some(label), msg);
    msg.is_some()
}
