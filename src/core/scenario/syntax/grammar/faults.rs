//! Grammar of broker, proxy, network, clock and offset reset actions.

use lockstep_sim::protocol::command::ResetTarget;
use lockstep_sim::protocol::fact::BrokerStop;

use super::options::producer_settings;
use super::{Make, Section, form};
use crate::syntax::action::{Action, ResetScope};
use crate::syntax::captures::Captures;
use crate::syntax::keywords::{PACKETS, REQUESTS, grpc_code_of, value_of};

/// Infrastructure actions that follow `at <time>`.
pub(super) const FAULTS: Section = Section {
    name: "faults",
    title: "Brokers, proxies, network faults and offset resets",
    intro: "",
    forms: &[
        form(
            "<broker> (stops | crashes | loses power | starts)",
            "`stops`: flushes data and shuts down. `crashes`: the process dies, losing the latest consumer offsets and delay queue progress. `loses power`: the host fails without closing its connections, and unflushed messages are lost.",
            "",
            "at 5s broker crashes",
            Make::Action(broker),
        ),
        form(
            "<broker> loses its disk",
            "The host fails as with `loses power`, and all its files are lost. When the broker starts, it has its topics, but no messages and no consumer offsets. A slave's copy can be read until then; it is not copied back.",
            "",
            "at 5s broker loses its disk",
            Make::Action(broker),
        ),
        form(
            "<proxy> (stops | starts)",
            "Stops or restarts a proxy.",
            "",
            "at 5s proxy stops",
            Make::Action(|c| {
                Some(Action::RunProxy { proxy: c.name("proxy")?, up: c.has("starts") })
            }),
        ),
        form(
            "<proxy> answers <request> with <grpc-code>",
            "Makes the proxy reject requests of this type with a status code.",
            "",
            "at 5s proxy answers receive with TOO_MANY_REQUESTS",
            Make::Action(fail),
        ),
        form(
            "<proxy> serves <request>",
            "Makes the proxy accept requests of this type again.",
            "",
            "at 9s proxy serves receive",
            Make::Action(fail),
        ),
        form(
            "<party> uses <proxy>",
            "Switches a producer or consumer to another proxy.",
            "",
            "at 5s p1 uses proxy",
            Make::Action(|c| {
                Some(Action::UseProxy { party: c.name("party")?, proxy: c.name("proxy")? })
            }),
        ),
        form(
            "<producer> {sdk}+",
            "Changes the settings of a gRPC producer.",
            "",
            "at 5s p1 sdk node",
            Make::Action(|c| {
                Some(Action::ProducerSettings {
                    producer: c.name("producer")?,
                    settings: producer_settings(c),
                })
            }),
        ),
        form(
            "cut <party:a> from <party:b>",
            "Creates a network partition between two nodes. Packets in flight are dropped.",
            "",
            "at 20s cut c1 from broker",
            Make::Action(|c| Some(Action::Cut { a: c.name("a")?, b: c.name("b")? })),
        ),
        form(
            "heal <party:a> and <party:b>",
            "Ends a network partition.",
            "",
            "at 65s heal c1 and broker",
            Make::Action(|c| Some(Action::Heal { a: c.name("a")?, b: c.name("b")? })),
        ),
        form(
            "lose next [<count>] <packet> [from <party:from>] [to <party:to>] [[,] noticed]",
            "Drops the next packets of a type, optionally only for a given source or destination. With `noticed`, the connection breaks and the request fails immediately; otherwise the request times out.",
            "one packet, not noticed",
            "at 5s lose next 2 pull-answer from broker to c1",
            Make::Action(lose),
        ),
        form(
            "clock of <party> (<duration:ahead> ahead | <duration:behind> behind | right)",
            "Sets the system clock of a broker, consumer or producer relative to simulation time. A gRPC producer computes delivery times from its own clock.",
            "right",
            "at 20s clock of c1 40s ahead",
            Make::Action(|c| {
                let ahead_ms = c.ms("ahead").unwrap_or(0) - c.ms("behind").unwrap_or(0);
                Some(Action::Clock { party: c.name("party")?, ahead_ms })
            }),
        ),
        form(
            "disk [of <broker>] <percent> full",
            "Sets a broker's disk usage. High usage triggers earlier file deletion, and writes are rejected above 90%. The broker checks every 10s.",
            "all brokers",
            "at 5s disk of broker 92% full",
            Make::Action(|c| {
                Some(Action::Disk { broker: c.name("broker"), used_percent: c.number("percent")? })
            }),
        ),
        form(
            "reset <group> [in (<queue> | <topic>)] [on <broker>] to (latest | time <time:to> | offset <number:offset>) [[,] without force]",
            "Resets consumer offsets with the admin tool: to the max offset, to the first message stored at or after a time, or to an offset (one queue only). useServerSideResetOffset selects a server-side or legacy reset. With `without force`, a legacy reset only moves offsets backwards.",
            "all queues of the only topic, on all brokers (for a single queue, the first broker)",
            "at 30s reset billing in orders q1 to offset 5",
            Make::Action(reset),
        ),
    ],
};

fn broker(c: &Captures) -> Option<Action> {
    let broker = c.name("broker")?;
    let how = match () {
        _ if c.has("starts") => return Some(Action::StartBroker { broker }),
        _ if c.has("stops") => BrokerStop::Clean,
        _ if c.has("crashes") => BrokerStop::Crash,
        _ if c.has("disk") => BrokerStop::DiskLoss,
        _ => BrokerStop::PowerLoss,
    };
    Some(Action::StopBroker { broker, how })
}

fn fail(c: &Captures) -> Option<Action> {
    let request = value_of(REQUESTS, &c.text("request")?)?;
    let code = c.number("grpc-code").and_then(grpc_code_of);
    Some(Action::FailRequests { proxy: c.name("proxy")?, request, code })
}

fn lose(c: &Captures) -> Option<Action> {
    Some(Action::DropNext {
        from: c.name("from"),
        to: c.name("to"),
        packet: value_of(PACKETS, &c.text("packet")?)?,
        count: c.number("count").unwrap_or(1),
        noticed: c.has("noticed"),
    })
}

fn reset(c: &Captures) -> Option<Action> {
    let target = match (c.ms("to"), c.number("offset")) {
        (Some(ms), _) => ResetTarget::Time(ms),
        (_, Some(offset)) => ResetTarget::Offset(offset),
        _ => ResetTarget::Latest,
    };
    let scope = ResetScope {
        group: c.name("group")?,
        topic: c.name("topic"),
        queue: c.queue("queue"),
        broker: c.name("broker"),
    };
    Some(Action::Reset { scope, target, force: !c.has("force") })
}
