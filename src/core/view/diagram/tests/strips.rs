//! Tests that strips report the same state as full rows.

use super::{POISON, diagram};
use crate::diagram::StallCause;

#[test]
fn strip_is_stalled_while_its_head_is_retried() {
    let mut retried = 0;
    for at_ms in (3_000..9_000).step_by(200) {
        let [queues, strips] = [8, 0].map(|columns| diagram(POISON, at_ms, columns).queues);
        for (queue, strip) in queues.iter().zip(&strips) {
            assert_eq!((&strip.stands, strip.since_ms), (&queue.stands, queue.since_ms), "{at_ms}");
            retried += u32::from(matches!(strip.stands, Some(StallCause::Retrying { .. })));
        }
    }
    assert!(retried > 0);
}

#[test]
fn strip_shows_backlog_before_any_consumer_starts() {
    let alone = "topic orders FIFO 1 queue\nproducer p1 selects by hash\n\
        at 1s p1 sends 60 messages over 6 groups, 400 a second\nrun until 30s\n";
    let unread = format!("{alone}group billing reads orders orderly, handles in 10ms\n");
    let read_late = format!("{unread}at 10s c1 joins billing\n");
    for text in [alone, &unread, &read_late] {
        let history = &diagram(text, 20_000, 0).queues[0].history;
        let at_5s = history.iter().find(|run| (run.from_ms..run.until_ms).contains(&5_000));
        assert_eq!(at_5s.map(|run| run.step), Some(2), "{text}");
    }
}
