//! `Guide`, which the page no longer uses, still paces a clock for other programs.

use lockstep::state::guide::Guide;
use lockstep_sim::session::Session;

const SOURCE: &str = "topic t 1 queue\ngroup g reads t concurrent\nproducer p1 selects by hash\n\
    consumer c1 in g\nat 1s p1 sends A1, delay level 5\n";

fn session() -> Session {
    let program = lockstep_scenario::load(SOURCE).expect("the scenario is valid");
    Session::new(program.seed, program.model.clone(), program.journal())
}

#[test]
fn a_caption_holds_the_clock_for_its_reading_time() {
    let session = session();
    let mut guide = Guide::default();
    guide.read("A1 goes to q0.");

    let held = (0..).take_while(|_| guide.advance(&[&session], 0.0, 100.0, 1_000) == 0.0);
    assert_eq!(held.count(), 18);
}

#[test]
fn idle_time_is_marked_and_passes_quickly() {
    let mut session = session();
    let mut guide = Guide::default();
    let mut now_ms = 0.0;
    let mut frames = 0;
    let mut longest_ms = None;

    while now_ms < 62_000.0 {
        now_ms = guide.advance(&[&session], now_ms, 100.0, 62_000);
        session.run_until(now_ms as i64);
        longest_ms = longest_ms.max(guide.skipping_ms());
        frames += 1;
    }
    assert_eq!(longest_ms, Some(60_000));
    assert!(frames < 60, "{frames}");
}
