//! Every explanation, diagnosis and verdict is formatted in both languages with no missing
//! argument.
//!
//! By default explanations are checked at a sample of each run's events. `LOCKSTEP_WHOLE=1` checks
//! them at every event that contains a decision.

use std::collections::BTreeSet;

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::explain::{About, Explanation, Reason, Refusing, Rule, Run, waiting, why};
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::print_command;
use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, SeriesId, TopicId};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::protocol::command::{Command, GroupSetting, Refusal};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_view::log::is_decision;

use crate::analysis::helpers::{
    LESSONS, REPORTS, SYMPTOMS, Scenario, fault, map_lessons_and_reports, map_scenarios, played,
};
use crate::support::sample::is_whole;

/// Maximum number of sampled events per run.
const LOOKS: u32 = 12;

/// Subjects to explain at the current event.
fn things(session: &Session, run: &Run<'_>) -> Vec<About> {
    let shared = &session.world().shared;
    let names = &shared.names;
    let mut things: Vec<About> =
        waiting(run).map(|(msg, group)| About::Message { msg, group }).take(60).collect();
    let groups: Vec<GroupId> = (0..names.groups.len() as u16).map(GroupId).collect();
    for group in &groups {
        things.push(About::ConsumerGroup(*group));
        for (index, topic) in names.topics.iter().enumerate() {
            if topic.usage != TopicUse::User {
                continue;
            }
            for id in 0..topic.read_queues.min(4) {
                let queue = MessageQueue { topic: TopicId(index as u16), broker: BrokerId(0), id };
                let group = *group;
                things.push(About::Queue { queue, group });
                things.push(About::Lock { queue, group });
            }
        }
        for series in (0..names.series.len().min(4) as u16).map(SeriesId) {
            things.push(About::MessageGroup { series, group: *group });
        }
    }
    for client in (0..session.world().clients.len() as u16).map(ClientId) {
        things.push(About::Consumer(client));
        things.push(About::Thread { client, number: 0 });
    }
    things.extend((1..=18).map(About::Level));
    things.extend((0..session.journal().len().min(40) as u32).map(About::Command));
    things
}

fn formatted(session: &Session, explanation: &Explanation) -> Vec<String> {
    let mut faults = Vec::new();
    let world = session.world();
    for locale in Locale::ALL {
        let speaker = Speaker { world, locale };
        let command = match explanation.about {
            About::Command(index) => session.journal().get(index as usize).map(|(_, c)| c),
            _ => None,
        };
        faults.extend(fault(locale, &speaker.headline(&explanation.headline, command)));
        let title = speaker.headline_title(&explanation.headline);
        if title.is_empty() || title.contains(['{', '}']) || title.ends_with(['.', '。']) {
            faults.push(title);
        }
        for constant in &explanation.constants {
            assert!(!speaker.amount(constant.amount).is_empty());
        }
        for value in &explanation.values {
            assert!(!speaker.value_name(value).is_empty());
            assert!(!speaker.amount(value.amount).is_empty());
        }
        faults.extend(speaker.collateral(&explanation.collateral).and_then(|t| fault(locale, &t)));
        for one in &explanation.counterfactuals {
            let change = speaker.change(&one.change, session.journal());
            if change.is_empty() {
                faults.push(format!("{one:?}"));
            }
        }
    }
    faults
}

#[test]
fn explanations_are_formatted_in_both_languages() {
    let results = map_lessons_and_reports(|Scenario { name, program, .. }| {
        let mut faults: BTreeSet<String> = BTreeSet::new();
        let mut rules: BTreeSet<Rule> = BTreeSet::new();
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        let mut fact_index = FactIndex::default();
        let mut looks = 0;
        let mut decisions = 0_u32;
        while session.next_event_at().is_some_and(|at| at <= program.until_ms) && session.step() {
            let decides = session.facts_of(session.event()).iter().any(|r| is_decision(&r.fact));
            decisions += u32::from(decides);
            // Sample more densely at the start, where most changes happen.
            let due = decisions.is_power_of_two() || decisions.is_multiple_of(50);
            if !decides || !is_whole() && (!due || looks >= LOOKS) {
                continue;
            }
            looks += 1;
            fact_index.update(session.facts(), session.generation());
            let run = Run::of(&session, &fact_index);
            for about in things(&session, &run) {
                let Some(explanation) = why(&run, about) else { continue };
                rules.insert(explanation.rule);
                faults.extend(
                    formatted(&session, &explanation).iter().map(|f| format!("{name}: {f}")),
                );
                for cause in &explanation.causes {
                    assert!((cause.fact as usize) < session.facts().len(), "{name}: {about:?}");
                }
            }
        }
        (faults, rules)
    });
    let rules: BTreeSet<Rule> = results.iter().flat_map(|(_, rules)| rules).copied().collect();
    let faults = results.into_iter().flat_map(|(faults, _)| faults);
    let faults: Vec<String> = faults.take(20).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert!(rules.len() > 30, "only {} rules are ever named", rules.len());
    for locale in Locale::ALL {
        let session =
            Session::new(1, lockstep_sim::model::Model::named("5.3").unwrap(), Vec::new());
        let speaker = Speaker { world: session.world(), locale };
        for rule in Rule::ALL {
            assert!(!speaker.rule(*rule).is_empty());
        }
        for guarantee in Guarantee::ALL {
            assert!(!speaker.guarantee(guarantee).is_empty());
        }
    }
}

#[test]
fn diagnoses_and_verdicts_are_formatted_in_both_languages() {
    let checked = map_scenarios(&[LESSONS, REPORTS, SYMPTOMS], |scenario| {
        let (name, session) = (&scenario.name, scenario.session());
        for locale in Locale::ALL {
            let speaker = Speaker { world: session.world(), locale };
            for finding in scenario.findings() {
                let text = speaker.cause(&finding.cause);
                assert_eq!(fault(locale, &text), None, "{name}");
                if let Some(missing) = &finding.advice {
                    assert_eq!(fault(locale, &speaker.missing(missing)), None, "{name}");
                }
            }
            for verdict in verdicts(session) {
                let text = speaker.verdict(&verdict);
                assert!(!text.is_empty() && !text.contains(['{', '}']), "{name}: {text}");
                // What happened comes before what the configuration does not provide.
                let why = text.split_once(locale.pick("not guaranteed", "无法保证"));
                let detail = locale.pick("first violation", "首次违反");
                assert!(why.is_none_or(|(_, why)| !why.contains(detail)), "{name}: {text}");
            }
        }
    });
    assert!(checked.len() > 100, "the scenarios are missing");
}

fn sentences(session: &Session, predicate: impl Fn(&Fact) -> bool) -> [String; 2] {
    let record = session.facts().iter().find(|r| predicate(&r.fact));
    let record = record.unwrap_or_else(|| panic!("no such fact"));
    Locale::ALL.map(|locale| Speaker { world: session.world(), locale }.record(record, None))
}

#[test]
fn version_refusal_names_the_feature_and_its_first_release() {
    let session = played("model 5.1.0\ntopic orders MIXED 1 queue\nrun until 5s\n");
    let refusal = session.world().refusal(0).unwrap();
    assert!(matches!(refusal, Refusal::NotInThisVersion { .. }), "{refusal:?}");
    for locale in Locale::ALL {
        let words = Speaker { world: session.world(), locale }.refusal(refusal);
        for wanted in ["MIXED", "5.1.4", "5.1.0"] {
            assert!(words.contains(wanted), "{words}");
        }
    }
}

#[test]
fn rejected_pull_names_its_response_code() {
    let session = played("group billing reads orders orderly\nconsumer c1 in billing\n");
    let (client, broker) = (ClientId(0), BrokerId(0));
    for (locale, at_ms) in Locale::ALL.into_iter().flat_map(|l| [(l, None), (l, Some(31_000))]) {
        let unregistered = Refusing::Unregistered { broker, replaced: false, again: None, at_ms };
        for (by, name, code) in [
            (unregistered, "SUBSCRIPTION_NOT_EXIST", 24),
            (Refusing::Outdated { broker, at_ms }, "SUBSCRIPTION_NOT_LATEST", 25),
        ] {
            let speaker = Speaker { world: session.world(), locale };
            let text = speaker.reason(None, &Reason::Refused { client, by });
            assert!(text.contains(&format!("{name}{}{code}", locale.pick(", ", "，"))), "{text}");
            assert_eq!(text.matches("SUBSCRIPTION_").count(), 1, "{text}");
            assert_eq!(text.contains("00:31"), at_ms.is_some(), "{text}");
        }
    }
}

#[test]
fn rejection_names_its_subject_in_plain_words() {
    let session = played("run until 1s\n");
    let every = Refusal::OutOfRange { what: "every", value: -1, min: 0, max: 9 };
    let reset =
        Refusal::NotInThisVersion { what: "resets that the broker carries out", since: None };
    let constant = Refusal::OutOfRange { what: "pullBatchSize", value: 0, min: 1, max: 9 };
    for (refusal, english, chinese) in [
        (every, "send interval", "发送间隔"),
        (reset, "server-side offset resets", "服务端位点重置"),
        (constant, "pullBatchSize", "pullBatchSize"),
    ] {
        for locale in Locale::ALL {
            let text = Speaker { world: session.world(), locale }.refusal(&refusal);
            assert!(text.contains(locale.pick(english, chinese)), "{text}");
        }
    }
}

#[test]
fn immediate_fix_reads_as_a_condition() {
    let session = played("group billing reads orders orderly\n");
    let set = |setting| Command::SetGroup { group: "billing".into(), setting };
    let commands =
        vec![set(GroupSetting::MaxReconsumeTimes(3)), Command::AddBroker { name: "b2".into() }];
    let change = Change::Now(commands);
    let [english, chinese] = Locale::ALL.map(|locale| {
        Speaker { world: session.world(), locale }.change(&change, session.journal())
    });
    let wanted = "If maxReconsumeTimes is set to 3 for billing, then broker b2 is added (";
    assert!(english.starts_with(wanted), "{english}");
    let wanted = "如果 billing 的 maxReconsumeTimes 设为 3，然后新增 Broker b2（";
    assert!(chinese.starts_with(wanted), "{chinese}");
}

#[test]
fn failed_consumer_action_has_correct_word_order() {
    let session = played(
        "\
series A message-group order-1
group billing reads orders fifo, handles in 100ms, retry-max-times 1, retry-policy customized 1s
consumer c1 in billing grpc push
at 2s A1 fails always
at 59.9s p1 sends A1
at 59.95s disk 92% full
run until 80s
",
    );
    use lockstep_sim::protocol::pop::PopFact;
    let [english, chinese] =
        sentences(&session, |f| matches!(f, Fact::Pop(PopFact::ActFailed { .. })));
    assert!(english.contains("failed to move A1 to the dead-letter queue"), "{english}");
    assert!(chinese.contains("未能将 A1 转入死信队列"), "{chinese}");
    let [_, parked] =
        sentences(&session, |f| matches!(f, Fact::Pop(PopFact::PollParked { queue: None, .. })));
    assert!(parked.contains("所有队列") && !parked.contains(" 所有队列"), "{parked}");
}

#[test]
fn one_thread_and_one_tag_use_the_singular() {
    let session = played(
        "\
series A message-group order-1
group billing reads orders tagged b orderly
consumer c1 in billing 1 thread
at 3s p1 sends A1, tag a
run until 20s
",
    );
    let [english, _] = sentences(&session, |f| matches!(f, Fact::MessagesFiltered { .. }));
    assert!(english.contains("filtered out 1 message in "), "{english}");
    let (at_ms, start) =
        session.journal().iter().find(|(_, c)| matches!(c, Command::StartConsumer { .. })).unwrap();
    assert_eq!(print_command(*at_ms, start), "at 0 consumer c1 in billing 1 thread");
}
