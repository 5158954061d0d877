//! Every lesson has the same run hash natively and in wasm: both are compared with
//! `tests/data/golden/hashes.txt`. The hash covers every event and fact.
//!
//! `LOCKSTEP_BLESS=1 cargo test -p lockstep-tests --test wasm_suite` regenerates the list.

use lockstep_core::bench;
use lockstep_sim::session::Session;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lesson_texts.rs"));
const GOLDEN: &str = include_str!("../data/golden/hashes.txt");

/// A scenario with the features that draw random numbers or use floating point.
const RANDOM: (&str, &str) = (
    "failure rate and Zipf load",
    "topic orders FIFO 8 queues\ngroup billing reads orders orderly, fails 5%, max-attempts 2\n\
     producer p1\nconsumer c1 in billing\nconsumer c2 in billing\n\
     at 1s p1 sends 600 messages over 3000 groups, 20 a second, zipf 1.37\n\
     at 10s rolling-restart of billing\n",
);

/// One line for each scenario and for the benchmark load: name, event count, hash.
fn hashes() -> String {
    let mut lines = String::new();
    let mut line = |name: &str, session: &Session| {
        lines += &format!("{name} {} {:016x}\n", session.event(), session.hash());
    };
    for (name, text) in LESSONS.iter().chain([&RANDOM]) {
        let program = lockstep_scenario::load(text).unwrap();
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        session.run_until(program.until_ms);
        line(name, &session);
        // Seeking back and forward restores the same state.
        let (last, hash, digest) = (session.event(), session.hash(), session.world().digest());
        session.seek_event(last / 2);
        session.seek_event(last);
        assert_eq!((session.hash(), session.world().digest()), (hash, digest), "{name}");
    }
    let mut session = bench::load(2_000);
    session.run_until(5_000);
    line("load of 2000 messages", &session);
    lines
}

#[test]
fn lesson_hashes_match_the_golden_list() {
    let found = hashes();
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("LOCKSTEP_BLESS").is_some() {
        std::fs::write(concat!(env!("LOCKSTEP_ROOT"), "/tests/data/golden/hashes.txt"), &found)
            .unwrap();
        return;
    }
    assert_eq!(found, GOLDEN);
}
