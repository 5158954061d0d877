//! Combines changes to one journal.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;

use crate::counterfactual::Change;

/// Returns changes in an order in which they can be applied one after another; `None` if two
/// conflict. Replacements come first and removals second, because the indices of a scenario shift
/// when a line is added or removed.
pub(super) fn combined<'a>(
    journal: &[(Ms, Command)],
    changes: impl IntoIterator<Item = &'a Change>,
) -> Option<Vec<Change>> {
    let (mut indexed, mut others): (Option<Change>, Vec<Change>) = (None, Vec::new());
    let mut removed: Vec<u32> = Vec::new();
    for change in changes {
        match (&mut indexed, change) {
            (_, Change::Now(_)) => return None,
            (_, Change::From { .. } | Change::Blocking(_) | Change::Release(_)) => {
                others.extend((!others.contains(change)).then(|| change.clone()));
            }
            (_, Change::Without(new)) => {
                removed.retain(|index| !new.contains(index));
                removed.extend(new);
            }
            (None, _) => indexed = Some(change.clone()),
            (Some(Change::Instead(known)), Change::Instead(new)) => {
                for (index, command) in new {
                    match known.iter_mut().find(|(of, _)| of == index) {
                        Some((_, own)) => {
                            *own = merged(&journal.get(*index as usize)?.1, own, command)?
                        }
                        None => known.push((*index, command.clone())),
                    }
                }
            }

            (Some(known), _) if known == change => {}
            _ => return None,
        }
    }

    let removal = (!removed.is_empty()).then_some(Change::Without(removed));
    if removal.is_some() && matches!(indexed, Some(Change::Moved(_))) {
        return None;
    }
    Some(indexed.into_iter().chain(removal).chain(others).collect())
}

/// Merges two edits of one value; `None` if they differ.
fn one_edit<T: Clone + PartialEq>(original: &T, first: &T, second: &T) -> Option<T> {
    if first == original {
        Some(second.clone())
    } else {
        (second == original || second == first).then(|| first.clone())
    }
}

/// Merges two edits of one command, field by field where remedies edit different fields.
fn merged(original: &Command, first: &Command, second: &Command) -> Option<Command> {
    match (original, first, second) {
        (
            Command::CreateProducer { name, topic, selector, mode, threads },
            Command::CreateProducer {
                selector: selector_1, mode: mode_1, threads: threads_1, ..
            },
            Command::CreateProducer {
                selector: selector_2, mode: mode_2, threads: threads_2, ..
            },
        ) => Some(Command::CreateProducer {
            name: name.clone(),
            topic: topic.clone(),
            selector: one_edit(selector, selector_1, selector_2)?,
            mode: one_edit(mode, mode_1, mode_2)?,
            threads: one_edit(threads, threads_1, threads_2)?,
        }),
        (
            Command::CreateGroup { name, subscriptions, listener },
            Command::CreateGroup { subscriptions: subscriptions_1, listener: listener_1, .. },
            Command::CreateGroup { subscriptions: subscriptions_2, listener: listener_2, .. },
        ) => Some(Command::CreateGroup {
            name: name.clone(),
            subscriptions: one_edit(subscriptions, subscriptions_1, subscriptions_2)?,
            listener: one_edit(listener, listener_1, listener_2)?,
        }),
        _ => one_edit(original, first, second),
    }
}
