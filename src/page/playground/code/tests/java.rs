//! The generated Java does what the run does, or the pane lists the difference.

use lockstep_i18n::code::{Call, Omission};
use lockstep_sim::base::ids::MsgId;

use super::{Code, Part, STARTER, code_of, finished, first_clients, lines};

const SIMPLE: &str =
    "topic t FIFO 1 queue\ngroup g reads t fifo\nproducer p\nconsumer c in g simple in a loop\n";

fn code(source: &str) -> Code {
    let session = finished(source);
    code_of(&session, first_clients(&session))
}

fn file(source: &str, part: Part) -> String {
    code(source).listing(part).file.clone()
}

fn omitted(source: &str, kind: Omission) -> String {
    let all = code(source).omissions.into_iter().filter(|(of, _)| *of == kind);
    all.map(|(_, words)| words + "\n").collect()
}

#[test]
fn only_an_ordered_batch_stops_at_its_first_failure() {
    let after_failure = |source: &str| {
        let lines = code(source).listing(Part::Consumer).lines.clone();
        lines.into_iter().find(|line| line.call == Some(Call::Failure)).unwrap().text
    };
    assert!(after_failure(SIMPLE).contains("break;"));
    assert!(!after_failure(&SIMPLE.replace("t fifo", "t concurrent")).contains("break;"));
}

#[test]
fn a_failure_in_a_batch_of_several_queues_is_listed_as_simulated() {
    let failing = format!("{SIMPLE}at 0s A1 fails once\nat 1s p sends A1\n");
    assert_eq!(omitted(&failing, Omission::Simulation), "");

    let several = failing.replace("1 queue", "2 queues");
    assert!(omitted(&several, Omission::Simulation).contains("other queues"));
}

#[test]
fn a_stop_that_does_not_wait_for_its_batch_is_listed_as_simulated() {
    let words = omitted(&format!("{SIMPLE}at 5s c stops\n"), Omission::Simulation);
    assert_eq!(words, "c closes without waiting for its batch\n");
}

#[test]
fn manual_receives_are_listed() {
    let manual = SIMPLE.replace("in a loop", "by hand");
    assert_eq!(omitted(&manual, Omission::NotShown), "the manual receives and acks of c\n");
    assert_eq!(omitted(SIMPLE, Omission::NotShown), "");
}

#[test]
fn a_set_without_a_time_is_shown_like_one_at_time_zero() {
    let settings = [
        "set sendMsgTimeout 5s",
        "set awaitTerminationMillisWhenShutdown 7s",
        "set rocketmq.client.rebalance.lockInterval 9s",
        "set pollNameServerInterval 500ms",
    ];
    let plain = format!("{STARTER}{}\n", settings.join("\n"));
    let timed = format!("{STARTER}at 0s {}\n", settings.join("\nat 0s "));
    assert_eq!(code(&plain), code(&timed));

    assert!(lines(&plain, Part::Producer).contains("setSendMsgTimeout(5000)"));
    assert!(lines(&plain, Part::Consumer).contains("WhenShutdown(7000)"));
    assert!(lines(&plain, Part::Cluster).contains("lockInterval=9000"));
    assert!(omitted(&plain, Omission::NotShown).contains("pollNameServerInterval"));
}

#[test]
fn a_graceful_stop_has_its_hook_in_the_pane_and_in_the_file() {
    for client in ["", "grpc push", "simple in a loop"] {
        for (stop, has_hook) in [("stops", true), ("crashes", false)] {
            let source = SIMPLE.replace("simple in a loop", client) + &format!("at 5s c {stop}\n");
            for text in [lines(&source, Part::Consumer), file(&source, Part::Consumer)] {
                assert_eq!(text.contains("addShutdownHook"), has_hook, "{text}");
            }
        }
    }
}

#[test]
fn a_shutdown_says_what_it_waits_for() {
    let without_wait = file(STARTER, Part::Consumer);
    assert!(without_wait.contains("To wait, set awaitTerminationMillisWhenShutdown"));

    let with_wait = STARTER.replace("orderly,", "orderly, await-termination 5s,");
    assert!(file(&with_wait, Part::Consumer).contains("Waits up to 5000 ms"));
}

#[test]
fn a_setter_or_a_command_that_the_release_lacks_is_listed_instead() {
    let source = "model MODEL\ntopic t 1 queue\ngroup g reads t orderly, await-termination 5s\n\
                  consumer c in g\nat 5s reset g to latest\n";
    for (model, has_setter, has_command) in
        [("4.7.0", false, false), ("4.7.1", true, false), ("4.9.3", true, true)]
    {
        let source = source.replace("MODEL", model);
        assert_eq!(file(&source, Part::Consumer).contains("setAwaitTermination"), has_setter);
        assert_eq!(file(&source, Part::Cluster).contains("skipAccumulatedMessage"), has_command);

        let missing = usize::from(!has_setter) + usize::from(!has_command);
        assert_eq!(omitted(&source, Omission::NotShown).lines().count(), missing, "{model}");
    }
}

#[test]
fn each_kind_of_message_has_a_send_of_its_own_with_its_tokens() {
    let session = finished(
        "topic orders FIFO 1 queue\ntopic time-outs DELAY 1 queue\n\
         series T without message-group\nproducer p to orders\n\
         at 1s p sends A1 key k\nat 2s p sends T1 delay 5s, to time-outs\n",
    );
    let code = code_of(&session, first_clients(&session));
    let listing = code.listing(Part::Producer);

    for signature in [
        "sendToOrders(String orderId, byte[] body, String keys)",
        "sendToTimeOuts(byte[] body, long deliverAt)",
    ] {
        assert!(listing.file.contains(signature), "{}", listing.file);
    }

    let sends = listing.lines.iter().filter(|line| line.call == Some(Call::Send));
    let tokens: Vec<[bool; 2]> =
        sends.map(|line| [0, 1].map(|id| line.applies_to(session.world(), MsgId(id)))).collect();
    assert_eq!(tokens, [[true, false], [false, true]]);
}

#[test]
fn a_selection_that_the_code_does_not_make_is_listed() {
    let modulo = STARTER.replace("by hash", "by modulo");
    assert!(file(&modulo, Part::Producer).contains("send(long orderId"));
    assert!(omitted(&modulo, Omission::Simulation).contains("not a number"));

    let without_proxy = "model 4.9\ntopic t 2 queues\nproducer p\n";
    assert!(omitted(without_proxy, Omission::Simulation).contains("as a 5.x proxy"));
}

#[test]
fn the_failure_of_an_asynchronous_send_is_logged() {
    for selector in ["hash", "message-group"] {
        let source = format!("topic t FIFO 1 queue\nproducer p selects by {selector}, async\n");
        assert!(file(&source, Part::Producer).contains(r#"LOG.log(ERROR, "Failed to send", e)"#));
    }
}
