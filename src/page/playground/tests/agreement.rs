//! The sentence, "Why?", the diagram and a challenge's bar describe the same outcome.

use lockstep_sim::base::ids::GroupId;

use super::super::{Addition, Behaviour, Challenge, Clients, Observed, Outlook, Present, Question};
use super::Page;
use super::questions::{WATCHED_MS, asked};

#[test]
fn why_explains_the_duplicate_and_not_the_stall_with_the_same_cause() {
    let mut page = asked(Question::with_id("long-pause").unwrap(), Clients::Remoting);
    page.wait(WATCHED_MS);

    assert_eq!(page.report().kind, "duplicate");
    let cause = page.why().unwrap().cause;
    assert!(cause.contains("resumed") && !cause.contains("blocked"), "{cause}");
}

#[test]
fn of_equal_problems_the_sentence_states_that_of_the_shown_group() {
    let mut page = Page::starter();
    page.add(Addition::Group);
    page.send("A");
    page.toggle("A1", Behaviour::FailAlways);
    page.wait(60_000);

    for (group, name) in [(GroupId(0), "billing"), (GroupId(1), "audit")] {
        page.with_present(|experiment, present| {
            let run = Observed { world: present.run.world.clone(), ..present.run };
            let present = Present { run, group, text: present.text.clone(), ..*present };
            let report = experiment.report(&present, &|| false);
            assert_eq!(experiment.why(&present, &report).unwrap().group, group);
            assert!(report.sentence.unwrap().contains(name));
        });
    }
}

#[test]
fn a_reset_before_idempotence_is_not_called_lost() {
    let challenge = Challenge::built_in(13).unwrap();
    let mut page = Page::new(&challenge.source, challenge.start_ms);
    page.press("A2", "reset");
    assert_eq!(page.report().outlook, Some(Outlook::NeedsSetting));
}
