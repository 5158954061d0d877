//! Warnings about `model` and `set` statements whose effect differs from what they seem to say.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::{Constant, Model, THREAD_MAX, Unit};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::protocol::property::{Property, PropertyKind};

use super::{Warning, WarningKind, lines};
use crate::program::{Planned, Program};
use crate::syntax::action::Action;
use crate::syntax::ast::{LineKind, Scenario, Statement};
use crate::syntax::constant::{is_rounded, write_constant};
use crate::syntax::parse_values::integer;
use crate::syntax::prose::lex_statement;
use crate::syntax::span::{Name, Spanned};
use crate::syntax::value::time;

pub(super) fn check(scenario: &Scenario, program: &Program) -> Vec<Warning> {
    let model = &program.model;
    let is_min = |(name, _): (&Name, _)| name.value == "consumeThreadMin";
    let sets_min =
        scenario.statements().any(|(_, statement)| as_set(statement).is_some_and(is_min));
    let mut found = Vec::new();
    for (line, place) in lines(scenario) {
        let LineKind::Statement(statement) = &line.kind else { continue };
        let set = as_set(statement);
        let is_unmodelled = matches!(**statement, Statement::Model(_))
            && model.version.simulated() != model.version;
        if set.is_none() && !is_unmodelled {
            continue;
        }
        // Both statements end in their value.
        let Some(last) = lex_statement(place.text).tokens.pop() else { continue };
        let span = place.span(last.start, last.end);
        found.extend(match set {
            None => Some(Warning::new(span, WarningKind::ReleaseNotModelled(model.version))),
            Some((name, _)) if name.value == THREAD_MAX && !sets_min => {
                let warning = Warning::new(name.span, WarningKind::ThreadMax);
                Some(warning.with_fix("consumeThreadMin".to_owned()))
            }
            Some((name, value))
                if let Some(kind) = PropertyKind::of_broker_setting(&name.value) =>
            {
                of_broker_setting(program, kind, value.value)
                    .map(|kind| Warning::new(name.span, kind))
            }
            Some((name, value)) => {
                let kind =
                    last.text().and_then(|word| of_value(model, &name.value, word, value.value));
                kind.map(|kind| Warning::new(span, kind))
            }
        });
    }
    found
}

/// Returns the name and value of a `set` statement, timed or not.
fn as_set(statement: &Statement) -> Option<(&Name, &Spanned<i64>)> {
    match statement {
        Statement::Set(name, value) => Some((name, value)),
        Statement::Do(_, action) => match &**action {
            Action::Set { constant, value } => Some((constant, value)),
            _ => None,
        },
        _ => None,
    }
}

fn of_broker_setting(program: &Program, kind: PropertyKind, value: i64) -> Option<WarningKind> {
    let setting = kind.descriptor();
    let is_grpc =
        |planned: &Planned| matches!(planned.command, Command::Pop(PopCommand::Start { .. }));
    if value == setting.default {
        None
    } else if program.model.version < setting.since {
        Some(WarningKind::NewerSetting(setting.name, setting.since))
    } else if kind == PropertyKind::LockInStrictMode {
        let lacks_peers = |planned: &Planned| has_strict_locks_alone(program, planned.at_ms);
        let mut settings = program.commands.iter().filter(|p| broker_setting(p).is_some());
        settings.any(lacks_peers).then_some(WarningKind::StrictLocksWithoutActingMaster)
    } else {
        (kind == PropertyKind::ActingMaster && program.commands.iter().any(is_grpc))
            .then_some(WarningKind::ActingMasterWithGrpc)
    }
}

fn broker_setting(planned: &Planned) -> Option<(PropertyKind, i64)> {
    match planned.command.property()? {
        Property::BrokerSetting { kind, value } => Some((*kind, (*value).into())),
        _ => None,
    }
}

/// Whether a broker that starts at this time needs other replicas for a lock, but knows of none.
fn has_strict_locks_alone(program: &Program, at_ms: Ms) -> bool {
    let value_of = |wanted: PropertyKind| {
        let earlier = program.commands.iter().filter(|planned| planned.at_ms <= at_ms);
        let last = earlier.filter_map(broker_setting).rfind(|(kind, _)| *kind == wanted);
        last.map_or(wanted.descriptor().default, |(_, value)| value)
    };
    value_of(PropertyKind::LockInStrictMode) == 1
        && value_of(PropertyKind::TotalReplicas) > 1
        && value_of(PropertyKind::ActingMaster) == 0
}

/// Returns the warning about a constant's value, which is written as `word`.
fn of_value(model: &Model, name: &str, word: &str, value: i64) -> Option<WarningKind> {
    let constant = Constant::named(name)?;
    let (name, unit) = (constant.name, constant.unit());
    let is_time = matches!(unit, Unit::Milliseconds | Unit::Seconds | Unit::Minutes | Unit::Hours);
    let clamp = constant.clamp(model.version).filter(|(min, max)| !(*min..=*max).contains(&value));
    Some(match (integer(word), clamp) {
        (_, Some((min, max))) => WarningKind::Clamped(name, min..=max, value.clamp(min, max)),
        (Some(number @ 1..), _) if matches!(unit, Unit::Seconds | Unit::Minutes) => {
            WarningKind::NotMilliseconds(name, number, value)
        }
        (None, _) if !is_time && time(word).is_some() => {
            WarningKind::NotADuration(name, write_constant(name, value))
        }
        _ if is_rounded(unit, word) => WarningKind::RoundedUp(name, value),
        _ => return None,
    })
}
