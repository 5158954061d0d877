//! Prints broker, proxy, network, clock, offset reset and gRPC client commands as scenario source.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, ResetTarget};
use lockstep_sim::protocol::fact::BrokerStop;
use lockstep_sim::protocol::pop::{PopCommand, ProducerSetting};
use lockstep_sim::protocol::property::Property;

use crate::syntax::keywords::{PACKETS, REQUESTS, SDKS, word_of};
use crate::syntax::lex::quote;
use crate::syntax::names::BROKER;
use crate::syntax::value::write_time;

/// Prints an optional phrase such as ` from c1`; empty if there is no name.
fn phrase(word: &str, name: &Option<String>) -> String {
    name.as_ref().map_or(String::new(), |name| format!(" {word} {}", quote(name)))
}

/// Prints a fault injection or another infrastructure command.
pub(super) fn fault(command: &Command) -> String {
    match command {
        Command::Cut { a, b } => format!("cut {} from {}", quote(a), quote(b)),
        Command::Heal { a, b } => format!("heal {} and {}", quote(a), quote(b)),
        Command::SetLatency { from, to, ms } => {
            format!("latency{}{} {}", phrase("from", from), phrase("to", to), write_time(*ms))
        }
        Command::DropNext { from, to, kind, count, noticed } => {
            let noticed = if *noticed { ", noticed" } else { "" };
            let packet = word_of(PACKETS, kind);
            let (from, to) = (phrase("from", from), phrase("to", to));
            format!("lose next {count} {packet}{from}{to}{noticed}")
        }
        Command::SetClock { party, ahead_ms } => {
            let to = match ahead_ms {
                0 => "right".to_owned(),
                ms if *ms > 0 => format!("{} ahead", write_time(*ms)),
                ms => format!("{} behind", write_time(-ms)),
            };
            format!("clock of {} {to}", quote(party))
        }
        Command::SetDelayLevels { table } => format!("delay-levels {}", table_words(table)),
        Command::AddBroker { name } => format!("add broker {}", quote(name)),
        Command::AddSlave { name, master, lag_ms } => {
            let statement = format!("add slave {} of {}", quote(name), quote(master));
            match lag_ms {
                0 => statement,
                _ => format!("{statement}, lag {}", write_time(*lag_ms)),
            }
        }
        Command::StopBroker { broker, how } => {
            let how = match how {
                BrokerStop::Clean => "stops",
                BrokerStop::Crash => "crashes",
                BrokerStop::PowerLoss => "loses power",
                BrokerStop::DiskLoss => "loses its disk",
            };
            format!("{} {how}", quote(broker.as_deref().unwrap_or(BROKER)))
        }
        Command::StartBroker { broker } => {
            format!("{} starts", quote(broker.as_deref().unwrap_or(BROKER)))
        }
        Command::SetDisk { broker, used_percent } => {
            format!("disk{} {used_percent}% full", phrase("of", broker))
        }
        Command::SetOrderConf { topic, conf: Some(conf) } => {
            format!("order-conf of {} is {}", quote(topic), quote(conf))
        }
        Command::SetOrderConf { topic, conf: None } => {
            format!("order-conf of {} removed", quote(topic))
        }
        Command::ResetOffset { .. } => reset(command),
        Command::Set(property) => self::property(property),
        Command::SetConstant { name, value } => {
            format!("set {} {}", crate::quote(name), crate::write_constant(name, *value))
        }
        _ => String::new(),
    }
}

fn reset(command: &Command) -> String {
    let Command::ResetOffset { group, topic, broker, queue, target, force } = command else {
        return String::new();
    };
    let queue = queue.map_or(String::new(), |id| format!(" q{id}"));
    let to = match target {
        ResetTarget::Latest => "latest".to_owned(),
        ResetTarget::Time(ms) => format!("time {}", write_time(*ms)),
        ResetTarget::Offset(offset) => format!("offset {offset}"),
    };
    let force = if *force { "" } else { ", without force" };
    let (group, topic, broker) = (quote(group), quote(topic), phrase("on", broker));
    format!("reset {group} in {topic}{queue}{broker} to {to}{force}")
}

/// Prints a gRPC/POP command.
pub(super) fn pop(command: &PopCommand) -> String {
    match command {
        PopCommand::Start { name, .. } => {
            let started = super::declarations::consumer(&Command::Pop(command.clone()));
            format!("consumer {} in {started}", quote(name))
        }
        PopCommand::Receive { consumer, max, invisible_ms, await_ms } => format!(
            "{} receives max-message-num {max}, invisible-duration {}, await-duration {}",
            quote(consumer),
            write_time(*invisible_ms),
            write_time(*await_ms)
        ),
        PopCommand::Ack { consumer, message } => {
            let what = message.as_ref().map_or("everything".to_owned(), ToString::to_string);
            format!("{} acks {what}", quote(consumer))
        }
        PopCommand::ChangeInvisible { consumer, message, invisible_ms } => {
            changed(consumer, &message.to_string(), *invisible_ms)
        }
        PopCommand::AddProxy { name } => format!("add proxy {}", quote(name)),
        PopCommand::UseProxy { party, proxy } => format!("{} uses {}", quote(party), quote(proxy)),
        PopCommand::RunProxy { proxy, up: true } => format!("{} starts", quote(proxy)),
        PopCommand::RunProxy { proxy, up: false } => format!("{} stops", quote(proxy)),
        PopCommand::FailRequests { proxy, request, code } => {
            let (proxy, request) = (quote(proxy), word_of(REQUESTS, request));
            match code {
                Some(code) => format!("{proxy} answers {request} with {}", code.named().1),
                None => format!("{proxy} serves {request}"),
            }
        }
        PopCommand::SetProducer { producer, setting } => {
            format!("{} {}", quote(producer), producer_setting(*setting))
        }
        PopCommand::SendTogether { producer, topic, thread, messages } => {
            super::sends::together(producer, topic.as_deref(), *thread, messages)
        }
    }
}

/// Prints a producer setting.
pub(super) fn producer_setting(setting: ProducerSetting) -> String {
    match setting {
        ProducerSetting::Sdk(sdk) => format!("sdk {}", word_of(SDKS, &sdk)),
        ProducerSetting::ChecksTypes(true) => "type-check on".to_owned(),
        ProducerSetting::ChecksTypes(false) => "type-check off".to_owned(),
    }
}

fn changed(consumer: &str, label: &str, invisible_ms: Ms) -> String {
    let to = write_time(invisible_ms);
    format!("{} changes invisible-duration of {label} to {to}", quote(consumer))
}

/// Prints a delay level table, quoted unless it parses back unchanged without quotes.
fn table_words(table: &str) -> String {
    let words: Vec<&str> = table.split_whitespace().collect();
    let plain =
        words.len() > 1 && words.join(" ") == table && words.iter().all(|w| quote(w) == **w);
    if plain {
        table.to_owned()
    } else {
        format!("\"{}\"", table.replace('\\', "\\\\").replace('"', "\\\""))
    }
}

fn property(property: &Property) -> String {
    let (descriptor, owner) = (property.kind().descriptor(), quote(property.owner()));
    match property {
        _ if let Some(option) = option(property) => format!("{owner} {option}"),
        Property::BrokerSetting { .. } => format!("set {} {}", descriptor.name, property.value()),
        _ => format!("{} of {owner} is {}", descriptor.keyword, quote(&property.value())),
    }
}

/// Prints a property as an option of its consumer group, if it is one.
pub(super) fn option(property: &Property) -> Option<String> {
    let descriptor = property.kind().descriptor();
    descriptor.is_option.then(|| format!("{} {}", descriptor.keyword, property.value()))
}
