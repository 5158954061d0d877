//! Random sequences of controls, in the starter, in the challenges and from the steps of lessons.

use std::collections::BTreeSet;

use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::Summary;
use lockstep_scenario::{SetupItem, SetupKey, load};
use lockstep_sim::base::ids::{BrokerId, ClientId, Ms, MsgId, ProducerId};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::{ActionTarget, available_actions};

use super::super::{Addition, Behaviour, Challenge, Clients, Control, SendStyle};
use super::{Page, claims, run_until};
use crate::i18n::Locale;
use crate::lesson::catalogue::LESSONS;
use crate::sample::{is_whole, sample};

const SEQUENCES: u64 = 200;
const CONTROLS: usize = 7;
const FAULT_SEQUENCES: u64 = 300;
const FAULTS: usize = 3;

/// Opens a step of a lesson for odd seeds, and the starter or a challenge for even ones.
fn open(random: &mut fastrand::Rng, seed: u64) -> Page {
    if seed.is_multiple_of(6) {
        let challenge = Challenge::built_in(seed as usize / 6 % Challenge::COUNT + 1).unwrap();
        return Page::new(&challenge.source, challenge.start_ms);
    }
    if seed.is_multiple_of(2) {
        return Page::starter();
    }
    let id = LESSONS[random.usize(..LESSONS.len())].id;
    let text = std::fs::read_to_string(format!("www/lessons/{id}.scn")).unwrap();
    let steps = load(&text).unwrap().steps;
    Page::new(&text, steps[random.usize(..steps.len())].at_ms)
}

/// Chooses one of the controls that the playground shows.
fn control(random: &mut fastrand::Rng, page: &mut Page) -> Option<Control> {
    let board = page.with_present(|experiment, present| experiment.report(present, &|| true).board);
    let world = page.world();
    let group = SetupItem::Group(world.shared.names.groups.first()?.name.clone());
    let client = ClientId(random.choice(0..world.clients.len())? as u16);
    Some(match random.u8(..16) {
        0..=5 => {
            let delay_level = if !board.delays_ms.is_empty() && random.u8(..5) == 0 {
                random.u8(1..4)
            } else {
                0
            };
            Control::Send { series: random.choice(board.orders)?.next.series, delay_level }
        }
        6 => Control::Traffic(random.u32(..3)),
        7 => Control::Queues(random.u16(1..5)),
        8 => random.choice([Control::AddConsumer, Control::RemoveConsumer])?,
        9 | 10 => Control::Crash(client),
        11 => Control::Restart(client),
        12 => Control::Set(
            group,
            SetupKey::Listener,
            random.choice(["orderly", "concurrent"])?.into(),
        ),
        _ => {
            let msg = MsgId(random.choice(0..world.shared.messages.len())? as u32);
            Control::Toggle(msg, random.choice(Behaviour::ALL)?)
        }
    })
}

/// Plays the sequence of a seed, and calls `check` after each control and the wait behind it.
pub(crate) fn play_randomly(seed: u64, mut check: impl FnMut(&mut Page)) {
    let mut random = fastrand::Rng::with_seed(seed);
    let mut page = open(&mut random, seed);
    page.controller.viewpoint.locale = Locale::ALL[random.usize(..Locale::ALL.len())];
    for _ in 0..CONTROLS {
        if let Some(control) = control(&mut random, &mut page) {
            page.try_use(&control);
        }
        let wait_ms = random.choice([200, 500, 2_500, 6_000, 30_000, 90_000, -1_000]).unwrap();
        page.wait(wait_ms.max(1 - page.now_ms()));
        check(&mut page);
    }
}

/// Returns a run's facts, except those that number its commands. The source has them in time order,
/// and the journal in the order of the user's clicks.
fn outcome(session: &Session) -> impl Iterator<Item = &FactRecord> {
    session.facts().iter().filter(|record| {
        !matches!(record.fact, Fact::CommandApplied { .. } | Fact::CommandRefused { .. })
    })
}

/// Replays the journal that the user made, with the actions scheduled from the start. The hash counts
/// scheduled commands, so Share restarts the run in this way.
fn replayed(session: &Session, until_ms: Ms) -> Session {
    let mut journal = session.journal().to_vec();
    journal.sort_by_key(|(at_ms, _)| *at_ms);
    let mut replay = Session::new(session.seed(), session.model().clone(), journal);
    replay.run_until(until_ms);
    replay
}

/// Returns the ways in which the counters or the sentence disagree with the run, and adds the kind of
/// the sentence to `kinds`.
fn check_report(page: &mut Page, kinds: &mut BTreeSet<&'static str>) -> Vec<String> {
    let report = page.report();
    let why = page.with_present(|experiment, present| experiment.why(present, &report));
    kinds.insert(report.kind);

    let mut faults = Vec::new();
    let mut require = |holds: bool, fault: &str| {
        if !holds {
            faults.push(format!(
                "{fault} at {} ms: {} {:?} {}\n{}",
                page.now_ms(),
                report.lead,
                report.sentence,
                report.note,
                page.text()
            ));
        }
    };
    require(report.sentence.is_some() && report.has_why == why.is_some(), "no sentence or cause");

    let session = &page.session();
    let counters = report.counters;
    let total = Summary::of(session, &FactIndex::of(session.facts()), page.now_ms()).total();
    let counted = [counters.processed, counters.duplicates, counters.dead_letters];
    require(
        counted.map(|count| count as u32)
            == [total.processed, total.duplicates, total.dead_letters],
        &format!(
            "the counters {counted:?} differ from {:?}",
            [total.processed, total.duplicates, total.dead_letters]
        ),
    );
    require(
        [counters.out_of_order, counters.overlapped].map(|count| count as u32)
            == [total.disorder.overtaken, total.disorder.overlapped],
        "the counts of disorder differ from the summary",
    );

    let counter = match report.kind {
        "out-of-order" => Some(counters.out_of_order),
        "duplicate" => Some(counters.duplicates),
        "dead-letter" => Some(counters.dead_letters),
        "missing" => Some(counters.missing),
        "send-failed" => Some(counters.failed_sends),
        _ => None,
    };
    require(counter != Some(0), "its counter is 0");

    let narrator = &page.controller.experiment.narrator;
    let Some(statement) = &narrator.statement else { return faults };
    let baseline = narrator.baseline(session).map(|replay| &replay.session);
    let stated = || [&statement.main].into_iter().chain(&statement.other);
    for claim in stated() {
        require(claims::holds(&claim.consequence, claim.group, session, baseline), "false");
    }

    let harms = counters.out_of_order
        + counters.duplicates
        + counters.dead_letters
        + counters.missing
        + counters.failed_sends
        + session.violations().len();
    let is_mentioned = stated().any(|claim| claim.consequence.is_harm());
    require(harms == 0 || is_mentioned || report.kind == "refused", "harm is not mentioned");

    for index in &statement.blamed {
        let mut journal = session.journal().to_vec();
        journal.remove(*index);
        let mut replay = Session::new(session.seed(), session.model().clone(), journal);
        replay.run_until(page.now_ms());
        require(claims::differs(&statement.main, session, &replay), "an action is not needed");
        kinds.insert("blame");
    }
    if statement.is_of_last_change && statement.main.consequence.is_harm() {
        require(
            claims::differs(&statement.main, session, baseline.unwrap()),
            "the last change is not needed",
        );
    }
    faults
}

/// Opens the starter on 4.x or 5.x, with some of the nodes that Add offers.
fn open_system(random: &mut fastrand::Rng) -> Page {
    let mut page = Page::starter();
    if random.u8(..3) == 0 {
        page.use_control(&Control::Clients(Clients::Grpc));
    }
    for addition in [Addition::Producer, Addition::Broker, Addition::Slave, Addition::Group] {
        if random.u8(..4) == 0 {
            page.use_control(&Control::Add(addition));
        }
    }
    page
}

/// Runs one of the actions in the menus of the nodes, the queues and the messages.
fn use_menu(random: &mut fastrand::Rng, page: &mut Page) {
    let command = page.with_present(|_, present| {
        let world = &present.run.world;
        let names = &world.shared.names;
        let target = match random.u8(..6) {
            0 | 1 => ActionTarget::Broker(BrokerId(random.usize(..names.brokers.len()) as _)),
            2 => ActionTarget::Subject(Subject::Producer(ProducerId(
                random.usize(..names.producers.len()) as _,
            ))),
            3 => ActionTarget::Subject(Subject::Message(
                random.choice(0..world.shared.messages.len() as u32).map(MsgId)?,
            )),
            _ => ActionTarget::Subject(Subject::Client(random.choice(world.clients.iter())?.id())),
        };
        Some(
            random
                .choice(available_actions(&present.run.run(), target, Some(present.group)))?
                .command,
        )
    });
    if let Some(command) = command {
        page.run_command(command);
    }
}

#[test]
fn after_several_faults_the_sentence_is_true_and_blames_only_needed_actions() {
    let mut faults = Vec::new();
    let mut kinds = BTreeSet::new();
    for seed in sample(0..FAULT_SEQUENCES) {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut page = open_system(&mut random);
        let mut check = |page: &mut Page, wait_ms| {
            page.wait(wait_ms);
            faults.extend(
                check_report(page, &mut kinds).iter().map(|fault| format!("seed {seed}: {fault}")),
            );
        };

        for _ in 0..FAULTS {
            let producers = page.world().shared.names.producers.len();
            page.use_control(&Control::SendFrom {
                producer: ProducerId(random.usize(..producers) as _),
                series: random.choice(["A", "A", "B"]).unwrap().to_owned(),
                style: SendStyle::Level(0),
            });
            // Traffic makes a sequence ten times as costly, so only some have it.
            let is_wanted =
                |control: &Control| seed % 5 == 0 || !matches!(control, Control::Traffic(_));
            if let Some(control) = control(&mut random, &mut page).filter(is_wanted) {
                page.try_use(&control);
            }
            page.wait(300);
            use_menu(&mut random, &mut page);
            check(&mut page, random.choice([500, 2_500, 8_000, 35_000]).unwrap());
        }

        page.send("A");
        for wait_ms in [3_000, 30_000, 120_000] {
            check(&mut page, wait_ms);
        }
    }

    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    for kind in [
        "blame",
        "out-of-order",
        "duplicate",
        "dead-letter",
        "missing",
        "send-failed",
        "overlap",
        "blocked",
        "stalled",
        "rerouted",
        "awaiting",
    ] {
        // The sample is too small for the rare kinds.
        assert!(kinds.contains(kind) || !is_whole(), "no sequence led to {kind}: {kinds:?}");
    }
}

#[test]
fn counters_sentences_and_links_agree_with_the_run() {
    let (mut faults, mut checked_kinds) = (Vec::new(), BTreeSet::new());
    for seed in sample(0..SEQUENCES) {
        play_randomly(seed, |page| {
            faults.extend(
                check_report(page, &mut checked_kinds)
                    .iter()
                    .map(|fault| format!("seed {seed}: {fault}")),
            );
            let session = &page.session();
            let linked = run_until(&page.text(), page.now_ms());
            if !outcome(&linked).eq(outcome(session)) {
                let difference = outcome(&linked).zip(outcome(session)).find(|(a, b)| a != b);
                faults.push(format!("seed {seed}: the source gives another run: {difference:?}"));
            }
            if linked.hash() != replayed(session, page.now_ms()).hash() {
                faults.push(format!("seed {seed}: the link has another hash"));
            }
        });
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    for kind in ["out-of-order", "duplicate", "dead-letter", "blocked", "taken-over", "released"] {
        assert!(checked_kinds.contains(kind), "no sequence led to {kind}: {checked_kinds:?}");
    }
}
