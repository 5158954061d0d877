//! The diagram, the timeline, Charts, the sentence and the summary have the same stalls and lag.

mod trace;
mod views;

use fastrand::Rng;
use lockstep_sim::base::ids::Ms;

use super::Fixture;
use crate::playground::{Clients, Question};
use views::{MIN_STALL_MS, Views};

const SEEDS: u64 = 200;

fn three_messages(fault: &str) -> Fixture {
    Fixture::new(&format!(
        "topic t FIFO 1 queue\ngroup g reads t orderly, handles in 1s\nproducer p1 selects by hash\n\
         consumer c1 in g\nat 3s p1 sends A1 A2 A3\n{fault}\nrun until 6m\n"
    ))
}

#[test]
fn each_fault_has_one_stall_and_one_lag() {
    let mut faults = Vec::new();
    for (fault, stall_ms, lag) in [
        ("at 4.5s c1 hangs", 55_500, 2),
        ("at 2.5s c1 hangs", 57_000, 3),
        ("at 2.5s cut c1 from broker", 57_000, 3),
        ("at 2s A2 fails always", 56_000, 2),
        ("at 2s A2 takes 1h", 56_000, 2),
        ("at 4.5s c1 crashes\nat 5s c2 joins g", 55_500, 2),
        ("at 4.5s broker crashes", 0, 0),
    ] {
        let views = Views::at(&mut three_messages(fault), 60_000);
        assert_eq!((views.figures.longest_stall_ms, views.figures.waiting), (stall_ms, lag));

        faults.extend(views.differences().iter().map(|one| format!("{fault}: {one}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn an_abandoned_call_is_part_of_its_stall() {
    for end in ["c1 crashes", "c1 stops", "c1 stops\non-interrupt of g is fail"] {
        let mut fixture = three_messages(&format!(
            "at 2s A1 takes 1h\nat 190s {end}\nat 195s A1 takes 1s\nat 200s c1 starts"
        ));
        let views = Views::at(&mut fixture, 360_000);

        let counted_ms = trace::longest_stall_ms(fixture.session.facts(), 360_000);
        assert!(counted_ms > 197_000);
        assert_eq!(views.figures.longest_stall_ms, counted_ms, "{end}");
        assert_eq!(views.differences(), [""; 0], "{end}");
    }
}

#[test]
fn the_views_of_every_ready_question_agree() {
    let mut faults = Vec::new();
    for question in Question::all() {
        for clients in [Clients::Remoting, Clients::Grpc] {
            let (source, asked_ms) = question.scenario(clients).unwrap();
            let mut fixture = Fixture::new(&source);

            for now_ms in [5_050, 25_050, 50_050, 180_050].map(|ms| asked_ms + ms) {
                let views = Views::at(&mut fixture, now_ms);
                for one in
                    views.differences().into_iter().chain(views.sentence_without_stall(&source))
                {
                    faults.push(format!("{}, {clients:?}, at {now_ms}: {one}", question.id));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{} differences:\n{}", faults.len(), faults.join("\n"));
}

/// Returns a scenario with an ordered consumer group, steady traffic and one fault.
fn seeded(rng: &mut Rng, call_ms: Ms) -> String {
    let (model, listener, selector, client, peer) = match rng.u8(..3) {
        0 => ("4.9", "orderly", "selects by hash", "", "broker"),
        1 => ("5.3", "orderly", "selects by hash", "", "broker"),
        _ => ("5.5", "fifo", "", "grpc push", "proxy"),
    };

    let from = rng.u32(30_000..45_000);
    let until = from + rng.u32(5_000..70_000);
    let during = |start: &str, end: &str| format!("at {from}ms {start}\nat {until}ms {end}");
    let with_rule = |rule: &str| format!("at 1s ZZ1 {rule}\nat {from}ms p1 sends ZZ1 ZZ2");
    let fault = match rng.u8(..9) {
        0 => during("c1 crashes", "c1 starts"),
        1 => during("c1 vanishes", "c1 starts"),
        2 => during("c1 stops", "c1 starts"),
        3 => during("c1 hangs", "c1 resumes"),
        4 => during(&format!("cut c1 from {peer}"), &format!("heal c1 and {peer}")),
        5 => during("broker crashes", "broker starts"),
        6 => with_rule("fails always"),
        7 => with_rule(&format!("fails {} times", rng.u8(2..20))),
        _ => with_rule(&format!("takes {}s", rng.u8(31..55))),
    };

    format!(
        "model {model}\nseed {}\ntopic t FIFO {} queues\nseries ZZ message-group z\n\
         group g reads t {listener}, handles in {call_ms}ms\nproducer p1 {selector}\n\
         consumer c1 in g {client}\nconsumer c2 in g {client}\n\
         at 25s p1 sends 40 messages over 8 groups, 1 a second\n{fault}\nrun until 3m\n",
        rng.u16(..),
        rng.u8(2..5)
    )
}

#[test]
fn the_views_of_seeded_runs_agree_with_each_other_and_with_the_trace() {
    const END_MS: Ms = 180_000;

    let mut faults = Vec::new();
    let mut stalled_runs = 0;
    for seed in 0..SEEDS {
        let mut rng = Rng::with_seed(seed);
        let call_ms = rng.i64(20..300);
        let source = seeded(&mut rng, call_ms);
        let mut fixture = Fixture::new(&source);

        let midway = Views::at(&mut fixture, rng.i64(45_000..90_000));
        let mut found = midway.differences();
        found.extend(midway.sentence_without_stall(&source));

        let at_end = Views::at(&mut fixture, END_MS);
        found.extend(at_end.differences());

        let longest_ms = at_end.figures.longest_stall_ms;
        let counted_ms = trace::longest_stall_ms(fixture.session.facts(), END_MS);
        if !(longest_ms..=longest_ms + 2 * call_ms).contains(&counted_ms) {
            found.push(format!("the summary has {longest_ms} ms, the trace {counted_ms}"));
        }

        stalled_runs += u64::from(counted_ms >= MIN_STALL_MS);
        if !found.is_empty() {
            faults.push(format!("{source}{found:?}"));
        }
    }
    assert!(faults.is_empty(), "{} runs differ:\n{}", faults.len(), faults.join("\n\n"));
    assert!(stalled_runs > SEEDS / 2, "{stalled_runs}");
}
