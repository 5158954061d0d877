//! Every lesson question leads to an explanation: of what is blocked when it is asked, or else at
//! the time when its answer is decided.

use lockstep_analysis::explain::{About, Run, why};
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;

use super::catalogue::LESSONS;
use super::follower::Follower;
use super::question::{Relevance, about, decided_ms, tells};
use super::scenario::Scenario;

fn explained(subject: Subject, group: GroupId) -> Option<About> {
    let shown = Some(group);
    Some(match subject {
        Subject::Message(msg) => About::Message { msg, group: shown },
        Subject::Queue(queue) => About::Queue { queue, group },
        Subject::Client(client) => About::Consumer(client),
        _ => return None,
    })
}

/// Expected heading of the explanation, for lessons with one question.
const HEADINGS: &[(&str, &str)] = &[
    ("01-1-orders-on-four-queues", "A2 is waiting for D1"),
    ("01-2-life-of-a-message", "A2 is in the dead-letter queue"),
    ("01-4-topic-types", "P1 was not stored"),
    ("05-1-poison-message", "A2 is waiting for a retry"),
    ("06-8-pause-after-batch", "A2 is waiting"),
    ("08-2-skipped-at-the-start", "A10 was skipped"),
    ("10-2-sqs-message-groups", "N1 is waiting for M1"),
];

#[test]
fn every_question_leads_to_a_reason() {
    let (mut asked, mut reported) = (0, 0);
    for name in LESSONS.iter().map(|lesson| lesson.id) {
        let path = format!("{}/www/lessons/{name}.scn", env!("LOCKSTEP_ROOT"));
        let scenario = Scenario::read(name, &std::fs::read_to_string(path).unwrap()).unwrap();
        let program = &scenario.program;
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        let mut shown = 0;
        for (ask, question) in program.asks.iter().enumerate() {
            asked += 1;
            let decided_ms = decided_ms(program, ask).unwrap();
            assert!(decided_ms >= question.at_ms, "{name}");
            let mut stand = |at_ms: i64| {
                session.seek_time(at_ms);
                let step = program.steps.iter().take_while(|step| step.at_ms <= at_ms).count();
                let place = (1, step.checked_sub(1), None);
                let group = Follower::default().follow(place, &scenario, &session, shown);
                shown = group.unwrap_or(shown);
                let shown = GroupId(shown as u16);
                let subject = about(program, ask, &session, shown);
                let fact_index = FactIndex::of(session.facts());
                (subject, tells(&Run::of(&session, &fact_index), subject, shown))
            };
            let (mut subject, says) = stand(decided_ms);
            if says == Relevance::Little {
                let (before, says) = stand(question.at_ms);
                subject = if says == Relevance::Held { before } else { stand(decided_ms).0 };
            }
            let group = GroupId(shown as u16);
            let fact_index = FactIndex::of(session.facts());
            let world = session.world().clone();
            let run = Run::of(&session, &fact_index);
            let explanation = subject.and_then(|s| explained(s, group)).and_then(|a| why(&run, a));
            let title = explanation.as_ref().map(|explanation| {
                let speaker = Speaker { world: &world, locale: Locale::En };
                speaker.headline_title(&explanation.headline)
            });
            for (lesson, wanted) in HEADINGS.iter().filter(|(lesson, _)| name == *lesson) {
                assert_eq!(title.as_deref(), Some(*wanted), "{lesson}");
                reported += 1;
            }
            assert!(explanation.is_some(), "{name}: {}", question.question.en);
        }
    }
    assert!(asked > 50, "{asked}");
    assert_eq!(reported, HEADINGS.len());
}
