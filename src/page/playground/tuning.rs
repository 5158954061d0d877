//! The settings that remedies change and Setup has no field for.

use lockstep_analysis::counterfactual::{Change, source_with_change};
use lockstep_scenario::load;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand, SimpleMode};
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

/// A duration, with RocketMQ's name for it and the values that a card offers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Tuning {
    pub name: &'static str,
    /// In English and Chinese.
    pub label: [&'static str; 2],
    pub values_ms: &'static [Ms],
}

const fn tuning(name: &'static str, label: [&'static str; 2], values_ms: &'static [Ms]) -> Tuning {
    Tuning { name, label, values_ms }
}

pub(super) const LEASE: Tuning = tuning(
    "rocketmq.broker.rebalance.lockMaxLiveTime",
    ["Lock lease", "锁的租期"],
    &[15_000, 30_000, 60_000],
);
pub(super) const INVISIBLE_DURATION: Tuning = tuning(
    "invisibleDuration",
    ["Invisible time", "不可见时间"],
    &[10_000, 30_000, 60_000, 300_000],
);
pub(super) const PROXY_INVISIBLE_TIME: Tuning = tuning(
    "defaultInvisibleTimeMills",
    ["Invisible time", "不可见时间"],
    &[15_000, 60_000, 180_000, 600_000],
);
const SEND_TIMEOUT: Tuning =
    tuning("sendMsgTimeout", ["Send timeout", "发送超时"], &[1_000, 3_000, 6_000]);
const OF_CLASSIC_CONSUMERS: [Tuning; 5] = [
    tuning(
        "rocketmq.client.rebalance.lockInterval",
        ["Lock renewal", "锁的续期间隔"],
        &[5_000, 10_000, 20_000],
    ),
    tuning(
        "rocketmq.client.rebalance.lockMaxLiveTime",
        ["Local lock lease", "本地锁的租期"],
        &[7_500, 15_000, 30_000],
    ),
    tuning(
        "rocketmq.client.rebalance.waitInterval",
        ["Rebalance interval", "重平衡间隔"],
        &[1_000, 5_000, 20_000],
    ),
    tuning("rocketmq.client.unlockDelayTimeMills", ["Unlock delay", "解锁延迟"], &[0, 20_000]),
    tuning(
        "rocketmq.client.pull.pullMaxIdleTime",
        ["Idle time of a queue", "队列的最长空闲时间"],
        &[30_000, 120_000],
    ),
];

/// Only a concurrent listener's calls time out.
const CONSUME_TIMEOUT: Tuning =
    tuning("consumeTimeout", ["Consume timeout", "消费超时"], &[60_000, 900_000, 3_600_000]);

impl Tuning {
    /// Returns those that an object has in the run's release, each with its value.
    pub(super) fn of(world: &World, target: ActionTarget) -> Vec<(Self, Ms)> {
        let constants: &[Self] = match target {
            ActionTarget::Broker(_) | ActionTarget::Subject(Subject::Lock(_))
                if world.clients.iter().any(|one| one.classic().is_some()) =>
            {
                &[LEASE]
            }
            ActionTarget::Proxy(_) => &[PROXY_INVISIBLE_TIME],
            ActionTarget::Subject(Subject::Producer(id))
                if !world.producers[id.index()].is_grpc(&world.shared) =>
            {
                &[SEND_TIMEOUT]
            }
            ActionTarget::Subject(Subject::Client(id)) => {
                match world.clients[id.index()].grpc().map(|client| client.kind) {
                    None if world.shared.group(world.clients[id.index()].group()).listener
                        == ListenerKind::Concurrent =>
                    {
                        &[&OF_CLASSIC_CONSUMERS[..], &[CONSUME_TIMEOUT]].concat()
                    }
                    None => &OF_CLASSIC_CONSUMERS,
                    Some(GrpcKind::Simple(SimpleMode::Loops { invisible_ms, .. })) => {
                        return vec![(INVISIBLE_DURATION, invisible_ms)];
                    }
                    Some(_) => &[],
                }
            }
            _ => &[],
        };

        let with_value =
            |one: &Self| Some((*one, world.shared.model.constant(one.name).filter(|ms| *ms >= 0)?));
        constants.iter().filter_map(with_value).collect()
    }
}

/// Returns a source in which a constant has a value from the start; `None` if it has that already.
pub(super) fn with_constant(text: &str, constant: &str, wanted: i64) -> Option<String> {
    let mut replaced = Vec::new();
    for (index, (_, mut command)) in (0..).zip(load(text).ok()?.journal()) {
        match &mut command {
            Command::SetConstant { name, value } if name == constant => *value = wanted,
            Command::Pop(PopCommand::Start {
                kind: GrpcKind::Simple(SimpleMode::Loops { invisible_ms, .. }),
                ..
            }) if constant == INVISIBLE_DURATION.name => *invisible_ms = wanted,
            _ => continue,
        }
        replaced.push((index, command));
    }

    let change = if replaced.is_empty() {
        let command = Command::SetConstant { name: constant.to_owned(), value: wanted };
        Change::From { at_ms: 0, commands: vec![command] }
    } else {
        Change::Instead(replaced)
    };
    source_with_change(text, &change, 0)
}
