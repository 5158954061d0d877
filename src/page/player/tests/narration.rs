//! The lines of a passage, and the motions that it leaves out.

use std::rc::Rc;

use super::film::Film;
use crate::diagram::tests::{Fixture, one_queue};
use crate::lesson::stops::Stop;
use crate::run::motion::{Line, Motion, Playhead};

fn lines(commands: &str) -> Vec<String> {
    lines_of(one_queue(&format!("consumer c1 in g\nat 0 g handles in 1s\n{commands}\n")))
}

/// Returns the lines on the way from the start to the only step.
fn lines_of(fixture: Fixture) -> Vec<String> {
    let mut film = Film::of(fixture);
    let passage = film.start_to_step(0, 0);
    let narrator = film.narrator();

    let narrated = passage.motions.iter().filter(|motion| motion.line == Line::Begins);
    let playheads = narrated
        .map(|motion| Playhead { passage: Rc::clone(&passage), position_ms: motion.start_ms });
    playheads.filter_map(|playhead| narrator.line(&playhead)).collect()
}

#[test]
fn a_routine_journey_has_no_line() {
    assert_eq!(lines("at 3s p1 sends A1 A2\nbeat 9s The end."), [""; 0]);
}

#[test]
fn a_retry_a_deletion_a_partition_and_a_resize_have_lines() {
    let cases = [
        ("at 0s A1 fails once\nat 3s p1 sends A1\nbeat 9s End.", "c1 retries A1"),
        ("at 3s cut c1 from broker\nbeat 9s End.", "A network partition separates c1 from broker"),
        ("at 3s t 2 queues\nbeat 9s End.", "Topic t now has 2 queues"),
    ];
    for (commands, line) in cases {
        let all = lines(commands);
        assert!(all.iter().any(|own| own == line), "no {line:?} in {all:?}");
    }

    let mut film = Film::lesson("core-05-consumer-offsets");
    let passage = film.start((Stop::Step(3), 17_000), (Stop::Step(4), 60_000));
    let end = Playhead { position_ms: passage.duration_ms(), passage };
    assert_eq!(film.narrator().line(&end).unwrap(), "The broker deletes A1, A2, A3, A4");
}

#[test]
fn the_producer_commits_a_half_message() {
    let mut film = Film::lesson("11-6-check-and-commit");
    let passage = film.start_to_step(3_000, 1);
    let first = passage.motions.iter().find(|motion| !motion.legs().is_empty()).unwrap();

    let playhead = Playhead { position_ms: first.start_ms, passage: Rc::clone(&passage) };
    assert_eq!(film.narrator().line(&playhead).unwrap(), "p1 commits A1");
}

#[test]
fn a_first_attempt_is_no_retry() {
    let all = lines(
        "at 0s A1 fails once\nat 3s p1 sends A1\nat 4.5s c1 stops\nat 6s c2 joins g\nbeat 12s End.",
    );

    // The count of attempts was in c1's memory.
    let of_c2 = all.iter().filter(|line| line.starts_with("c2") && line.ends_with("A1"));
    assert_eq!(Vec::from_iter(of_c2), ["c2 fails to process A1", "c2 retries A1"]);
}

#[test]
fn a_scripted_acknowledgement_is_no_listener_call() {
    let all = lines_of(Fixture::new(
        "topic t FIFO 1 queue\ngroup g reads t fifo\nproducer p1\n\
         consumer c1 in g simple\nconsumer c2 in g simple\nat 0s p1 sends A1\n\
         at 1s c1 receives invisible-duration 10s\nat 12s c2 receives invisible-duration 10s\n\
         at 15s c1 acks A1\nat 19s c2 acks A1\nbeat 19.5s A1 is done.\n",
    ));

    let is_about_call = |line: &String| line.contains("finishes") || line.contains("already");
    assert!(all.iter().any(|line| line == "c2 acknowledges A1"), "{all:?}");
    assert!(!all.iter().any(is_about_call), "{all:?}");
}

#[test]
fn a_line_ends_when_other_messages_go_on_moving() {
    let mut film = Film::of(one_queue(
        "at 1s p1 sends A1..A3\nat 2s c1 joins g\nat 0 g handles in 1s\nbeat 7s The end.\n",
    ));
    let passage = film.start_to_step(0, 0);
    let changes =
        passage.motions.iter().map(|motion| motion.line).filter(|line| *line != Line::Stays);
    assert_eq!(Vec::from_iter(changes), [Line::Begins, Line::Ends]);
}

#[test]
fn a_long_passage_shows_two_routine_journeys_and_its_subject() {
    let mut film = Film::of(one_queue(
        "consumer c1 in g\nat 0 g handles in 100ms\nat 3s p1 sends A1..A9, every 1s\nbeat 15s A7 is done.\n",
    ));
    let passage = film.start_to_step(0, 0);

    let legs = passage.motions.iter().flat_map(Motion::legs);
    let mut labels: Vec<String> =
        legs.map(|leg| film.fixture.outline.world.shared.label(leg.msg).to_string()).collect();
    labels.dedup();
    assert_eq!(labels, ["A1", "A2", "A7"]);
}

#[test]
fn a_lesson_opens_without_a_fast_forward() {
    let fixture = one_queue("consumer c1 in g\nat 3s p1 sends A1\nbeat 3s A1 is sent.\n");
    let passage = Film::of(fixture).start_to_step(0, 0);
    assert!(!passage.motions[1].legs().is_empty(), "{:?}", passage.motions[1].action);
}

#[test]
fn the_question_takes_the_place_of_a_line_that_is_out_of_date() {
    let mut film = Film::lesson("02-2-sends-in-flight");
    let from_ms = film.fixture.scenario.program.steps[1].at_ms;
    let passage = film.start_to_step(from_ms, 2);

    let outdated = passage.motions.iter().find(|motion| motion.line == Line::Ends).unwrap();
    let playhead = Playhead { position_ms: outdated.start_ms, passage: Rc::clone(&passage) };
    let question = &film.fixture.scenario.program.framing.question.en;
    assert_eq!(film.narrator().line(&playhead).as_ref(), Some(question));
}
