//! Input that is refused with a remedy that fits it, and spellings that need none.

use crate::common::Folder;

const BASE: &str = "\
model 4.9
add slave s1 of broker
topic t 1 queue
producer p1 selects by hash
group g reads t concurrent
consumer c1 in g
at 1s p1 sends A1
";

fn folder(line: &str) -> Folder {
    Folder::new(&[("a.scn", &format!("{BASE}{line}\n"))])
}

#[test]
fn an_error_points_at_the_mistake() {
    for (line, remedy) in [
        ("at 30s s1 becomes master", "no slave is ever promoted or elected master"),
        ("at 1s A1 hangs", "write `A1 takes 1h`"),
        ("at 1s C1 hangs", "Did you mean `c1`?"),
        ("set supportActingMaster true", "always behaves as if this setting were on"),
        ("at 2s g fails 0,5%", "expected a percentage"),
        ("set slaveReadEnable 1", "expected `false` or `true`"),
        ("set brokerRole 1", "expected `ASYNC_MASTER` or `SYNC_MASTER`"),
    ] {
        let error = folder(line).run("check a.scn").exits(2).err;
        assert!(error.contains(remedy), "{error}");
    }
}

#[test]
fn another_spelling_gives_the_same_run() {
    for (spelled, canonical) in [
        ("at 0 g fails 50 %", "at 0 g fails 50%"),
        (
            "at 2s p1 sends 50 messages over 9 groups, zipf=1.3",
            "at 2s p1 sends 50 messages over 9 groups, zipf 1.3",
        ),
        (
            "at 2s p1 sends 50 messages over 9 groups, skew=60",
            "at 2s p1 sends 50 messages over 9 groups, skew 60",
        ),
    ] {
        let trace = |line| folder(line).run("summary a.scn --json").exits(0).result();
        assert_eq!(trace(spelled), trace(canonical));
    }
}

#[test]
fn an_expectation_can_name_the_status_of_a_send() {
    let lines = "set brokerRole SYNC_MASTER\nat 5s s1 stops\nat 10s p1 sends A2\n\
        expect A1 sent with SEND_OK\nexpect A2 sent with SLAVE_NOT_AVAILABLE\n";
    folder(lines).run("check a.scn").exits(0);
    folder(&lines.replace("A1 sent with SEND_OK", "A2 sent with SEND_OK"))
        .run("check a.scn")
        .exits(1);
}

#[test]
fn explain_takes_the_label_of_a_generated_message() {
    let text = folder("at 2s p1 sends 5 messages").run("explain a.scn m0-1").exits(0).out;
    assert!(text.contains("m0-1"), "{text}");
}

#[test]
fn a_sequence_diagram_of_a_run_without_stored_messages_says_so() {
    let error = folder("at 0.5s broker stops").run("trace --mermaid a.scn").exits(2).err;
    assert!(error.contains("no queue has a message"), "{error}");
}
