//! The lock of a consumer group on a queue, or the order block of POP.

use lockstep_view::diagram::{DiagramView, LockView, QueueView};

use super::{Lock, Source, Status, Tone, Words, group_of};

pub(super) fn lock(source: &Source<'_>, view: &DiagramView, queue: &QueueView) -> Option<Lock> {
    let group = group_of(view)?;
    let lock = &queue.lock;
    let is_order_block = matches!(lock, LockView::Open | LockView::Block { .. });
    let text = source.text();
    let (lease, owner, note) = match lock {
        LockView::None => return None,
        LockView::Free | LockView::Open => {
            let is_served = source.system().serving(queue.queue).serves_lock(queue.queue);
            let words = match is_served {
                _ if is_order_block => Vec::new(),
                true => vec![text.lock_free()],
                // Without room for the word, its queue says that it is down.
                false => vec![text.lock_unavailable(), ""],
            };
            let left = Status::new(Tone::Quiet, words);
            return Some(Lock {
                group,
                names: Vec::new(),
                lease: None,
                owner: None,
                is_order_block,
                left,
                note: Status::default(),
            });
        }
        LockView::Held { owner, name, from_ms, until_ms, .. } => {
            let names = &source.world.shared.names;
            // The broker cannot tell two processes with one client ID apart.
            let process = source.system().started(*owner);
            let twins = process.and_then(|process| source.world.same_client_id(process.group));
            let twins = twins.map(<[_; 2]>::from).filter(|twins| twins.contains(owner));
            let name = twins.map_or_else(
                || source.display_name(name),
                |twins| twins.map(|id| source.display_name(&names.clients[id.index()])).join(", "),
            );
            let holder = if *until_ms < source.now_ms {
                source.diagram_text().free_to_take().to_owned()
            } else {
                text.held_by(&name)
            };
            ((*from_ms, *until_ms), Some(*owner), [holder, name])
        }
        LockView::Block { name, from_ms, until_ms } => {
            let label = name.label.to_string();
            let has_expired = *until_ms <= source.now_ms;
            let long = if has_expired { label.clone() } else { text.invisible(&label) };
            let since_ms = source.past.invisible_since(group, name.msg, *from_ms);
            ((since_ms, *until_ms), None, [long, label])
        }
    };
    let left = match lease.1 < source.now_ms {
        true => Status::new(Tone::Waiting, [text.lock_expired()]),
        false => source.time_left(Tone::Quiet, lease.1),
    };

    let mut names = vec![Words::from(&note[1])];
    if let LockView::Block { name, until_ms, .. } = lock {
        let receiver = view.consumers.iter().find(|consumer| {
            let mut held = consumer.holds.iter().flat_map(|hold| &hold.messages);
            held.any(|held| held.name.msg == name.msg && held.until_ms == *until_ms)
        });
        if let Some(receiver) = receiver {
            let consumer = source.display_name(&receiver.name);
            names.insert(0, source.diagram_text().held_at(&name.label, &consumer).into());
        }
    }

    Some(Lock {
        group,
        names,
        lease: Some(lease),
        owner,
        is_order_block,
        left,
        note: Status::new(Tone::Quiet, note),
    })
}
