//! `order kept`, `order broken` and the `order` of `explore` mean the sending order.

use crate::common::{Folder, assert_contains};

const SHOP: &str = "\
topic    orders FIFO 2 queues
group    billing reads orders orderly, handles in 100ms
consumer c1 in billing
";

/// Ways in which A2 reaches the queue before A1.
const OVERTAKINGS: [&str; 3] = [
    "producer p1 selects by hash, async\nat 2s p1 sends A1 travel 500ms\nat 2.1s p1 sends A2",
    "producer p1 selects by hash\nat 2s p1 sends A1 delay level 2\nat 2.1s p1 sends A2",
    "producer p1 2 threads\nat 2s p1 sends A1 travel 500ms\nat 2.1s p1 sends A2 on thread 2",
];

fn scenario(sends: &str, condition: &str) -> Folder {
    Folder::new(&[("a.scn", &format!("{SHOP}{sends}\nexpect {condition}\n"))])
}

#[test]
fn sends_that_overtake_each_other_break_the_order() {
    for sends in OVERTAKINGS {
        for kept in ["order kept", "order kept in A", "order kept in billing"] {
            let text = scenario(sends, kept).run("check a.scn").exits(1).out;
            assert_contains(&text, "billing processed A2 before A1");
        }

        scenario(sends, "order broken").run("check a.scn").exits(0);
        scenario(sends, "order broken in A at A2 in billing").run("check a.scn").exits(0);
        scenario(sends, "order broken in A at A1").run("check a.scn").exits(1);
    }
}

#[test]
fn two_series_of_one_message_group_have_one_sending_order() {
    let sends = "series A message-group k
series B message-group k
producer p1 selects by hash
producer p2 selects by hash
at 3s p1 sends A1, travel 2s
at 3.5s p2 sends B1";
    let text = scenario(sends, "order kept").run("check a.scn").exits(1).out;
    assert_contains(&text, "billing processed B1 before A1");

    for kept in [sends.replace("2s", "100ms"), sends.replace(", travel 2s", " delay level 2")] {
        scenario(&kept, "order kept").run("check a.scn").exits(0);
    }
}

#[test]
fn they_keep_the_stored_order() {
    for sends in OVERTAKINGS {
        scenario(sends, "stored order kept in A").run("check a.scn").exits(0);
        scenario(sends, "stored order broken").run("check a.scn").exits(1);
    }
}

#[test]
fn explore_finds_them_without_a_fault() {
    for sends in OVERTAKINGS {
        let folder = scenario(sends, "A1 handled");
        let text = folder.run("explore a.scn --guarantee order").exits(1).out;

        assert_contains(&text, "order broken in A at A2");
        assert!(!text.contains("No violation found"), "{text}");
    }
}
