//! Edits of the actions on the timeline.

use super::super::{Behaviour, Clients, Control, Question, Revision, replacements};
use super::Page;
use super::questions::asked;

fn revise_last(page: &mut Page, revision: Revision) {
    let action = page.report().marks.pop().unwrap();
    page.use_control(&Control::Revise(action.into(), revision));
}

#[test]
fn a_crash_is_replaced_moved_and_removed_in_its_place() {
    let mut page = Page::starter();
    page.send_each("AA");
    page.use_control(&Control::Crash(page.client("c1")));
    page.expect_after(90, "A2 handled after 60s");

    let stop = replacements(&page.report().marks[2].command).remove(0);
    revise_last(&mut page, Revision::Replace(stop));
    page.expect_after(0, "A1 handled twice and A2 handled before 10s");

    revise_last(&mut page, Revision::Move(20_000));
    page.expect_after(0, "A1 handled once and q0 locked by c2");

    revise_last(&mut page, Revision::Remove);
    assert_eq!(page.report().marks.len(), 2);
}

#[test]
fn the_rules_for_a_message_go_with_its_send() {
    let mut page = Page::starter();
    page.wait(20_000);
    page.send("A");
    page.toggle("A1", Behaviour::FailOnce);

    revise_last(&mut page, Revision::Move(5_000));
    page.expect_after(0, "A1 failed once and A1 handled");

    revise_last(&mut page, Revision::Remove);
    assert_eq!(page.report().marks, []);
}

#[test]
fn every_action_of_a_question_can_be_moved_and_replaced() {
    for question in Question::all() {
        let mut page = asked(*question, Clients::Remoting);
        for action in page.report().marks {
            let others = replacements(&action.command).into_iter().map(Revision::Replace);
            for revision in others.chain([Revision::Move(action.at_ms + 100)]) {
                assert!(
                    revision.apply(&page.text(), &action).is_some(),
                    "{}: {revision:?}",
                    question.id
                );
            }
        }
    }
}
