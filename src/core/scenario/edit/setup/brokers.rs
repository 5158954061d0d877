//! The settings of the brokers: their number, their slaves and their properties.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::property::Owner;

use super::read::{field, properties};
use super::source::{Entry, LineEdit, Source};
use super::{SetupField, SetupKey as Key};
use crate::syntax::action::Action;
use crate::syntax::lex::quote;
use crate::syntax::value::write_time;

/// The name of the master that every scenario has.
const FIRST: &str = "broker";

/// The declaration of a slave.
struct Slave {
    line: u32,
    name: String,
    master: String,
    lag_ms: Ms,
}

fn slaves(source: &Source<'_>) -> Vec<Slave> {
    let slave = |entry: Entry<'_>| match entry.action.clone() {
        Action::AddSlave { name, master, lag_ms } if entry.at_ms == 0 => {
            Some(Slave { line: entry.line.number, name: name.value, master: master.value, lag_ms })
        }
        _ => None,
    };
    source.entries().filter_map(slave).collect()
}

fn master_name(entry: &Entry<'_>) -> Option<String> {
    let Action::AddBroker { name } = entry.action else { return None };
    Some(name.value.clone())
}

/// Returns the number of slaves of the first master, and their longest lag.
fn replication(source: &Source<'_>) -> (usize, Ms) {
    let all = slaves(source);
    let lag_ms = all.iter().map(|slave| slave.lag_ms).max().unwrap_or(0);
    (all.iter().filter(|slave| slave.master == FIRST).count(), lag_ms)
}

/// Returns the fields that follow the number of brokers. A setting of replication is offered if
/// there is a slave and the release has it, or if the source sets it.
pub(super) fn fields(source: &Source<'_>) -> Vec<SetupField> {
    let (has_slaves, (count, lag_ms)) = (!slaves(source).is_empty(), replication(source));
    let mut fields = vec![field(Key::Slaves, Some(&count.to_string()), has_slaves)];
    fields.extend(has_slaves.then(|| field(Key::ReplicationLag, Some(&write_time(lag_ms)), false)));
    fields.extend(properties(Owner::Brokers).filter_map(|key| {
        let at_start = source.program.commands.iter().filter(|planned| planned.at_ms == 0);
        let mut set = at_start.filter_map(|planned| planned.command.property());
        let own = set.rfind(|property| Some(property.kind()) == key.property());
        let applies = has_slaves && source.program.model.version >= key.descriptor()?.since;
        (own.is_some() || applies || key == Key::FlushDiskType)
            .then(|| field(key, own.map(|property| property.value()).as_deref(), false))
    }));
    fields
}

/// Returns the words of a slave's declaration after `add`.
fn words(name: &str, master: &str, lag_ms: Ms) -> String {
    let lag = (lag_ms > 0).then(|| format!(", lag {}", write_time(lag_ms)));
    format!("slave {} of {}{}", quote(name), quote(master), lag.unwrap_or_default())
}

/// Sets the number of masters. A new one gets as many slaves as the first.
pub(super) fn set_masters(source: &Source<'_>, count: usize) -> Vec<LineEdit> {
    let added = source.added_brokers();
    let surplus = added.get(count - 1..).unwrap_or_default();
    let removed: Vec<String> = surplus.iter().filter_map(master_name).collect();
    let orphans = slaves(source).into_iter().filter(|slave| removed.contains(&slave.master));
    let lines =
        surplus.iter().map(|entry| entry.line.number).chain(orphans.map(|slave| slave.line));
    let mut edits: Vec<_> = lines.map(LineEdit::Delete).collect();
    // The first broker has no number.
    let names = source.free_names("broker-").filter(|name| name != "broker-1");
    let ((slaves, lag_ms), mut slave_names) = (replication(source), source.free_names("s"));
    for master in names.take((count - 1).saturating_sub(added.len())) {
        edits.push(source.declare("add", &format!("broker {master}")));
        let new = slave_names.by_ref().take(slaves);
        edits.extend(new.map(|name| source.declare("add", &words(&name, &master, lag_ms))));
    }
    edits
}

/// Gives every master this many slaves.
pub(super) fn set_slaves(source: &Source<'_>, count: usize) -> Vec<LineEdit> {
    let (all, (_, lag_ms), added) = (slaves(source), replication(source), source.added_brokers());
    let (mut edits, mut names) = (Vec::new(), source.free_names("s"));
    for master in [FIRST.to_owned()].into_iter().chain(added.iter().filter_map(master_name)) {
        let own: Vec<&Slave> = all.iter().filter(|slave| slave.master == master).collect();
        edits.extend(own.iter().skip(count).map(|slave| LineEdit::Delete(slave.line)));
        let new = names.by_ref().take(count.saturating_sub(own.len()));
        edits.extend(new.map(|name| source.declare("add", &words(&name, &master, lag_ms))));
    }
    edits
}

/// Gives every slave this lag.
pub(super) fn set_lag(source: &Source<'_>, lag_ms: Ms) -> Vec<LineEdit> {
    let replace = |slave: Slave| {
        LineEdit::Replace(
            slave.line,
            source.aligned("add", &words(&slave.name, &slave.master, lag_ms)),
        )
    };
    slaves(source).into_iter().map(replace).collect()
}
