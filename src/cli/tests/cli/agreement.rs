//! `summary`, `compare`, `diagnose`, `sweep`, the JavaScript API and the page's report give the same
//! figures for the same run.

use std::path::Path;

use lockstep_api::Simulation;
use lockstep_i18n::Locale;
use lockstep_i18n::summary::Reporter;
use lockstep_scenario::{load, play};
use lockstep_sim::base::rng::{Stream, Streams};
use serde_json::{Value, json};

use crate::common::{Folder, assert_contains};
use crate::sample::{sample, share};

const SEEDED_RUNS: u64 = 200;

/// Compares all interfaces but `sweep`, and returns the summary.
fn agreed_summary(folder: &Folder, source: &str) -> Value {
    folder.write("run.scn", source);
    let summary = folder.run("summary --json run.scn").exits(0).result();

    let comparison = folder.run("compare --json run.scn run.scn").json();
    assert_eq!(comparison["comparison"]["summaries"], json!([summary, summary]), "{source}");

    let diagnosis = folder.run("diagnose --json run.scn").result();
    assert_eq!(diagnosis["summary"], summary, "{source}");

    let mut simulation = Simulation::load(source).unwrap();
    assert_eq!(simulation.summary().unwrap(), summary, "{source}");

    let program = load(source).unwrap();
    let session = play(&program);
    let page = Reporter::new(source, &program, &session, program.until_ms, Locale::En).summary();
    assert_eq!(page.verdicts[0], summary["text"], "{source}");
    for (index, table) in page.groups.iter().enumerate() {
        for label in ["Processed", "Out of order", "Duplicates", "Lost", "Dead letters", "Peak lag"]
        {
            let row = table.rows.iter().find(|row| row.label == label).unwrap();
            let digits: String = row.values[0].chars().filter(char::is_ascii_digit).collect();
            let field = match label {
                "Out of order" => "overtaken".to_owned(),
                _ => label.to_lowercase().replace(' ', "_"),
            };
            assert_eq!(digits, summary["groups"][index][field].to_string(), "{label}: {source}");
        }
    }
    summary
}

/// Returns the summary of a sweep of `run.scn` over one queue count.
fn swept_summary(folder: &Folder, queues: u16) -> Value {
    let call = folder.run(&format!("sweep --json run.scn --vary queues={queues} --seeds 1"));
    call.exits(0).result()["values"][0]["runs"][0]["summary"].take()
}

/// Returns the queue count with which a sweep leaves the run as it is.
fn own_queue_count(source: &str) -> Option<u16> {
    let group = lockstep_analysis::sweep::consumer_groups(source).into_iter().next()?;
    let journal = load(source).unwrap().journal();
    (1..=16).find(|count: &u16| {
        let varied = lockstep_scenario::Parameter::Queues.vary(source, &group, &count.to_string());
        varied.is_ok_and(|varied| load(&varied.source).unwrap().journal() == journal)
    })
}

#[test]
fn on_every_lesson() {
    let folder = Folder::new(&[]);
    let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/lessons");
    let mut count = 0;
    let mut swept = 0;

    let entries = std::fs::read_dir(lessons).unwrap();
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "scn"));
    paths.sort();

    for path in sample(paths) {
        let source = std::fs::read_to_string(&path).unwrap();
        let summary = agreed_summary(&folder, &source);
        count += 1;

        if let Some(queues) = own_queue_count(&source) {
            assert_eq!(swept_summary(&folder, queues), summary, "{path:?}");
            swept += 1;
        }
    }
    assert!(10 * swept > 9 * count, "{swept} of {count} lessons were swept");
}

fn seeded_run(seed: u64) -> String {
    let mut rng = Streams::new(seed);
    let mut pick =
        |all: &[&'static str]| all[rng.between(Stream::Load, 0, all.len() as i64 - 1) as usize];

    let listener = pick(&["fifo", "concurrent"]);
    let client = pick(&["push", "grpc push"]);
    let selector = pick(&["hash", "round-robin"]);
    let fault = pick(&[
        "c1 crashes",
        "c1 stops",
        "c1 hangs",
        "broker loses power",
        "g fails 30%",
        "A9 fails always",
        "reset g to time 0",
    ]);
    format!(
        "seed {seed}\ntopic t 4 queues\ngroup g reads t {listener}, handles in 50ms..600ms\n\
         producer p selects by {selector}\nconsumer c1 in g {client}\nconsumer c2 in g {client}\n\
         at 3s p sends 40 messages over 4 groups, 10 a second\nat 5s {fault}\nrun until 90s\n"
    )
}

#[test]
fn on_seeded_runs() {
    let folder = Folder::new(&[]);
    let mut disordered = 0;

    for source in sample(0..SEEDED_RUNS).map(seeded_run) {
        let summary = agreed_summary(&folder, &source);
        assert_eq!(swept_summary(&folder, 4), summary, "{source}");
        disordered += u64::from(summary["total"]["out_of_order"] != 0);
    }
    assert!(disordered > share(SEEDED_RUNS) / 4, "{disordered}");
}

#[test]
fn a_comparison_reports_the_disorder_of_a_variant() {
    let source = "topic orders 4 queues\ngroup billing reads orders orderly, handles in 100ms..500ms\n\
                  producer p1 selects by hash\nconsumer c1 in billing\n\
                  at 3s p1 sends 200 messages over 8 groups, 8 a second\nrun until 90s\n";
    let call = Folder::new(&[]).pipe(source, "compare - --with concurrent").exits(1);
    assert_contains(&call.out, "9 messages were out of order and 40 messages overlapped");
}
