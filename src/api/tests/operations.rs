//! The operations behind the JavaScript API. `tests/e2e/package/` compares the packaged API with
//! the command line.

use lockstep_api::{Issue, Simulation};
use serde_json::{Value, json};

const SOURCE: &str = "title Orders
topic orders FIFO 1 queue
group billing reads orders orderly, handles in 400ms
producer p1
consumer c1 in billing
at 1s p1 sends A1 A2 A3
run until 20s
expect every message handled
";

fn at(source: &str, at_ms: i64) -> Simulation {
    let mut simulation = Simulation::load(source).expect("the source is valid");
    simulation.seek(at_ms).expect("the run is short");
    simulation
}

fn facts(simulation: &Simulation) -> Vec<Value> {
    simulation.facts(0).collect()
}

/// Returns the code, line and column of the first error.
fn place<T>(result: Result<T, Vec<Issue>>) -> Value {
    let error = result.err().expect("an error")[0].to_json();
    json!([error["code"], error["line"], error["column"]])
}

#[test]
fn stepping_and_seeking_give_the_same_facts() {
    let mut stepped = Simulation::load(SOURCE).unwrap();
    let (mut collected, mut event) = (Vec::new(), 0);
    while stepped.step().unwrap() {
        collected.extend(stepped.facts(event));
        event += 1;
    }
    let mut sought = at(SOURCE, i64::MAX);
    assert_eq!(sought.state()["at_ms"], 20_000);
    assert_eq!(sought.state()["event"], event);
    assert_eq!(facts(&sought), collected);
    sought.seek(1_500).unwrap();
    assert_eq!(sought.state(), at(SOURCE, 1_500).state());
    assert!(facts(&sought).len() < collected.len());
}

#[test]
fn state_shows_offsets_and_a_lock_until_its_lease_expires() {
    let mut simulation = at(&SOURCE.replace("20s", "2m"), 19_000);
    let queue = |locked_by: Value| {
        json!([{
            "topic": "orders", "broker": "broker", "queue": 0, "min_offset": 0, "max_offset": 3,
            "groups": [{ "group": "billing", "offset": 3, "locked_by": locked_by }],
        }])
    };
    assert_eq!(simulation.state()["consumers"][0]["status"], "running");
    simulation.apply("c1 crashes").unwrap();
    assert_eq!(simulation.state()["consumers"][0]["status"], "stopped");
    assert_eq!(simulation.state()["queues"], queue("c1".into()));
    simulation.seek(90_000).unwrap();
    assert_eq!(simulation.state()["queues"], queue(Value::Null));
}

#[test]
fn analyses_keep_the_position() {
    let mut simulation = at(SOURCE, 1_234);
    let (state, explained) = (simulation.state(), simulation.explain("A3", None).unwrap());
    assert_eq!(simulation.check().unwrap()["passed"], true);
    assert_eq!(simulation.summary().unwrap()["groups"][0]["processed"], 3);
    assert_eq!(simulation.diagnose().unwrap()["findings"], json!([]));
    assert_eq!(simulation.explain("A9", None).unwrap_err().to_json()["code"], "unknown-subject");
    assert_eq!(simulation.state(), state);
    assert_eq!(simulation.explain("A3", None).unwrap(), explained);
}

#[test]
fn applied_statement_keeps_the_past_and_is_in_the_source() {
    let mut simulation = at(SOURCE, 1_234);
    let past = facts(&simulation);
    simulation.apply("c1 crashes").unwrap();
    assert_eq!(simulation.source(), format!("{SOURCE}at 1.234s c1 crashes\n"));
    assert!(facts(&simulation).starts_with(&past));
    assert_eq!(simulation.check().unwrap()["failures"][0]["line"], 8);
}

#[test]
fn statement_after_an_event_of_the_same_millisecond_runs_in_the_next() {
    let mut simulation = at(SOURCE, 1_000);
    simulation.apply("c2 joins billing").unwrap();
    simulation.apply("c2 crashes").unwrap();
    assert!(simulation.source().ends_with("at 1.001s c2 joins billing\nat 1.002s c2 crashes\n"));
}

#[test]
fn statement_at_the_end_extends_the_run() {
    let mut simulation = at(SOURCE, 20_000);
    simulation.apply("p1 sends A4").unwrap();
    assert!(simulation.state()["until_ms"].as_i64().unwrap() >= 30_000);
    assert_eq!(simulation.check().unwrap()["passed"], true);
}

#[test]
fn statement_is_applied_to_every_layout_of_the_source() {
    let with_prose = format!("{SOURCE}beat 1s Three messages\n   are sent.");
    let indented: String = with_prose.lines().map(|line| format!("\n    {line}")).collect();
    for source in [
        format!("{indented}\n  "),
        format!("\u{feff}{}", SOURCE.replace('\n', "\r\n")),
        SOURCE.replace('\n', "\r"),
        format!("```\n{SOURCE}```"),
        with_prose,
    ] {
        let mut simulation = at(&source, 1_234);
        assert_eq!(
            place(simulation.apply("c9 crashes")),
            json!(["unknown-name", 1, 1]),
            "{source}"
        );
        simulation.apply("c1 crashes").unwrap();
        assert_eq!(simulation.state()["consumers"][0]["status"], "stopped", "{source}");
    }
}

#[test]
fn failed_statement_has_a_position_and_changes_nothing() {
    let mut simulation = at(SOURCE, 1_234);
    simulation.apply("c1 crashes").unwrap();
    let (source, state) = (simulation.source().to_owned(), simulation.state());
    for (statement, expected) in [
        ("c2 joins biling", json!(["unknown-name", 1, 10])),
        ("c1 crashes", json!(["statement-rejected", 1, null])),
        ("p1 sends A4\nseed 2", json!(["invalid-argument", null, null])),
    ] {
        assert_eq!(place(simulation.apply(statement)), expected, "{statement}");
    }
    for statement in ["", "# comment", "seed 2", "at 5s p1 sends A4", "expect order kept"] {
        assert_eq!(place(simulation.apply(statement))[1], 1, "{statement}");
    }
    assert_eq!((simulation.source(), simulation.state()), (&*source, state));
}

#[test]
fn invalid_source_has_a_code_and_a_position() {
    let misspelled = SOURCE.replace("in billing", "in biling");
    assert_eq!(place(Simulation::load(&misspelled)), json!(["unknown-name", 5, 16]));
    let yaml = "server:\n  port: 80\n  host: a\n";
    assert_eq!(place(Simulation::load(yaml)), json!(["not-a-scenario", 1, null]));
}

#[test]
fn empty_subject_is_an_error() {
    let error = at(SOURCE, 1_234).explain(" ", None).unwrap_err();
    assert_eq!(error.to_json()["code"], "unknown-subject");
}
