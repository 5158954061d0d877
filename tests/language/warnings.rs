//! Warnings about valid source that probably does not do what was meant.

use WarningKind as W;

use super::*;

/// A scenario without warnings, up to its sends.
const HEAD: &str = "topic orders FIFO 1 queue\ngroup g reads orders fifo, handles in 400ms\n\
                    producer p1\nconsumer c1 in g\n";
const SEND: &str = "at 2s p1 sends A1 A2\n";

/// Returns each warning with the source that it marks.
fn found(text: &str) -> Vec<(WarningKind, &str)> {
    let program = load(text).unwrap_or_else(|problems| panic!("{problems:#?}"));
    let session = play(&program);
    let run = Evidence::of(&session, program.until_ms, true);
    let all = warnings(text, Some(&run)).into_iter();
    all.map(|warning| (warning.kind, &text[warning.span.start..warning.span.end])).collect()
}

#[test]
fn a_scenario_that_tests_what_it_says_has_no_warning() {
    let expected = "expect order kept in A\nexpect one owner per queue\nexpect A1 handled before 1h\n\
                    expect no message dead-lettered\nbeat 1s A text\n  at the end, see below.\n";
    assert_eq!(found(&format!("{HEAD}{SEND}{expected}")), []);
}

#[test]
fn one_delivered_series_is_evidence_for_an_order() {
    let blocked = "at 1s A2 fails always\nat 3s p1 sends B1\nexpect order kept in A, B\n";
    assert_eq!(found(&format!("{HEAD}{SEND}{blocked}run until 13s\n")), []);
}

#[test]
fn a_source_without_statements_is_reported() {
    for text in ["", "# a comment\n", "title Only a title\n"] {
        assert_eq!(found(text), [(W::NoStatements, "")]);
    }
}

#[test]
fn statements_that_continue_a_text_are_reported_once_per_text() {
    let text = format!("{HEAD}{SEND}beat 2s It dies.\n  at 2s c1 crashes\n  Expect A2 handled\n");
    assert_eq!(found(&text), [(W::AbsorbedStatements(2), "at 2s c1 crashes")]);
    let pasted = format!("title Pasted\n    {}", HEAD.replace('\n', "\n    "));
    assert_eq!(found(&pasted), [(W::AbsorbedStatements(4), "topic orders FIFO 1 queue")]);
}

#[test]
fn labels_without_a_space_are_reported_with_a_fix() {
    let text = format!("{HEAD}at 2s p1 sends A1 A2B1\n");
    assert_eq!(found(&text), [(W::JoinedLabels("A2B1".into()), "A2B1")]);
    assert_eq!(warnings(&text, None)[0].fix.as_ref().map(|fix| &*fix.replacement), Some("A2 B1"));
}

#[test]
fn an_invisible_character_in_quotes_is_reported() {
    let text = format!("{HEAD}series A message-group \"a\u{200b}\"\n");
    assert_eq!(found(&text), [(W::InvisibleCharacter('\u{200b}'), "\u{200b}")]);
}

#[test]
fn concurrent_listener_is_not_pointed_to_options_of_orderly_ones() {
    let with =
        |option: &str| format!("topic t\ngroup g reads t concurrent, {option}\nconsumer c1 in g\n");
    let kinds = |option| found(&with(option)).into_iter().map(|(kind, _)| kind).collect::<Vec<_>>();
    let levels = Some("delay-levels");
    assert_eq!(kinds("retry-policy customized 1s"), [W::OnlyForGrpc("retry-policy", levels)]);
    assert_eq!(kinds("suspend 1s"), [W::OnlyForOrderly("suspend", levels)]);
    assert_eq!(kinds("autocommit off"), [W::OnlyForOrderly("autocommit", None)]);
}

#[test]
fn options_of_the_other_client_stack_are_reported() {
    let classic = format!("{HEAD}at 1s g retryMaxTimes=1, suspend 2s\n");
    let only_grpc = W::OnlyForGrpc("retry-max-times", Some("max-reconsume-times"));
    assert_eq!(found(&classic), [(only_grpc, "retryMaxTimes=1")]);
    let grpc = classic.replace("c1 in g", "c1 in g grpc push");
    assert_eq!(found(&grpc), [(W::OnlyForClassic("suspend", Some("retry-policy")), "suspend 2s")]);
    assert_eq!(found(&format!("{grpc}consumer c2 in g\n")), []);
    let threads = format!("{HEAD}at 1s g consumeThreadMax 64\n");
    assert_eq!(found(&threads), [(W::ThreadMax, "consumeThreadMax")]);
}

#[test]
fn times_that_the_run_cannot_test_are_reported() {
    let reversed = format!("{HEAD}{SEND}expect A1 not handled between 9s and 1s\n");
    assert_eq!(found(&reversed), [(W::EmptyRange, "A1 not handled between 9s and 1s")]);
    let late = format!("{HEAD}{SEND}run until 10s\nexpect A1 not dead-lettered before 60s\n");
    assert_eq!(found(&late), [(W::AfterTheRun(10_000), "A1 not dead-lettered before 60s")]);
}

#[test]
fn guarantees_that_no_message_put_to_the_test_are_reported() {
    let expected =
        ["order kept", "order kept in A", "one owner per queue", "no message dead-lettered"];
    let rejected = HEAD.replace("FIFO ", "");
    let unread = HEAD.replace("consumer c1 in g\n", "");
    for condition in expected {
        let [of_rejected, of_unread] =
            [&rejected, &unread].map(|head| format!("{head}{SEND}expect {condition}\n"));
        let cause = (W::EverySendRejected("orders".to_owned(), "FIFO"), "topic orders 1 queue");
        assert_eq!(found(&of_rejected), [cause, (W::NothingDelivered, condition)]);
        assert_eq!(found(&of_unread), [(W::NothingDelivered, condition)]);
    }
    let unordered = format!("{rejected}at 2s p1 sends 100 messages\nexpect order kept\n");
    assert_eq!(found(&unordered), [(W::NoOrderedMessages, "order kept")]);
}

#[test]
fn names_that_never_occur_are_reported() {
    let text = format!(
        "{HEAD}at 2s p1 sends 10 messages over 2 groups\nat 1s a2 A1 A999 fails once\n\
         expect order kept in Zed\nexpect ZZ7 not dead-lettered\n"
    );
    let message = |label: &'static str| (W::UnknownMessage(label.into()), label);
    let series = (W::UnknownSeries("Zed".into()), "Zed");
    assert_eq!(found(&text), [message("a2"), message("A999"), series, message("ZZ7")]);
    let tagged = HEAD.replace("orders fifo", "orders tagged Paid fifo");
    let text = format!("{tagged}at 2s p1 sends A1 tag paid\n");
    assert_eq!(found(&text), [(W::UnknownTag("Paid".into()), "Paid")]);
}

#[test]
fn a_load_that_the_run_cuts_short_is_reported() {
    let load = "at 1s p1 sends 10000 messages over 5 groups, 1 a second";
    let text = format!("{HEAD}at 0 p1 sends Z1\nrun until 10s\n{load}\n");
    assert_eq!(found(&text), [(W::UnfinishedLoad(10, 10_000), load)]);
}

#[test]
fn a_release_that_is_not_modelled_is_reported() {
    use lockstep_sim::model::Version;
    for (name, version) in [("5.4", Version(5, 4, 0)), ("4.0.0", Version(4, 0, 0))] {
        let text = format!("model {name} # ours\ntopic t\n");
        assert_eq!(found(&text), [(W::ReleaseNotModelled(version), name)]);
    }
    for name in ["4.9.7", "5.2", "5.5", "5.5.0", "documents"] {
        assert_eq!(found(&format!("model {name}\ntopic t\n")), []);
    }
}

/// Release 0.1.0 accepted all of these and stored the numbers unchanged.
#[test]
fn a_constant_that_is_not_used_as_written_is_reported() {
    let max = lockstep_sim::model::CONSTANT_MAX;
    for (line, kind, marked) in [
        (
            "set consumeTimeout 900000",
            W::NotMilliseconds("consumeTimeout", 900_000, 54_000_000_000),
            "900000",
        ),
        (
            "at 1s set timerMaxDelaySec 259200000",
            W::NotMilliseconds("timerMaxDelaySec", 259_200_000, max),
            "259200000",
        ),
        ("set maxCacheMessageSizeInBytes 64", W::RoundedUp("maxCacheMessageSizeInBytes", 1), "64"),
        ("set fileReservedTime 90m", W::RoundedUp("fileReservedTime", 2), "90m"),
        ("set pullBatchSize 1s", W::NotADuration("pullBatchSize", "1000".to_owned()), "1s"),
        ("set diskMaxUsedSpaceRatio 99", W::Clamped("diskMaxUsedSpaceRatio", 10..=95, 95), "99"),
        ("set consumeThreadMax 64", W::ThreadMax, "consumeThreadMax"),
        (
            "group h reads orders fifo, retry-max-times -1",
            W::RetryMaxTimesMinusOne,
            "retry-max-times -1",
        ),
    ] {
        assert_eq!(found(&format!("{HEAD}{line}\n")), [(kind, marked)], "{line}");
    }
    let unambiguous = "set consumeTimeout 15m\nset fileReservedTime 3d\nset retryMaxTimes -1\n\
                       set consumeThreadMin 64\nset consumeThreadMax 64\n\
                       set CHANNEL_EXPIRED_TIMEOUT 35s\nset useServerSideResetOffset false\n\
                       group h reads orders fifo, retry-max-times default\n";
    assert_eq!(found(&format!("{HEAD}{unambiguous}")), []);
}

#[test]
fn strict_locks_that_can_never_have_a_majority_are_reported() {
    let strict = format!("{HEAD}set lockInStrictMode true\n");
    let warned = [(W::StrictLocksWithoutActingMaster, "lockInStrictMode")];
    assert_eq!(found(&format!("{strict}set totalReplicas 2\n")), warned);
    assert_eq!(found(&format!("{strict}at 5s set totalReplicas 3\n")), warned);
    assert_eq!(found(&strict), []);
    let acting = format!("{strict}set totalReplicas 3\nset enableSlaveActingMaster true\n");
    assert_eq!(found(&acting), []);
}

#[test]
fn bars_that_may_be_a_tag_expression_are_reported() {
    let asked =
        |question: &str| found(&format!("{HEAD}{SEND}ask 4s {question}\nbeat 5s So.\n")).len();
    assert_eq!(asked("Is TagA || TagB valid? yes * | no"), 1);
    assert_eq!(asked("Which? TagA || TagB * | no"), 1);
    assert_eq!(asked(r"Is TagA \|\| TagB valid? || yes * | no"), 0);
    assert_eq!(asked("Choose one || yes * | no"), 0);
}

#[test]
fn a_topic_that_rejects_every_send_is_reported_unless_that_is_expected() {
    let text = format!("{}{SEND}", HEAD.replace("FIFO", "NORMAL"));
    let rejected = W::EverySendRejected("orders".to_owned(), "FIFO");
    assert_eq!(found(&text), [(rejected, "topic orders NORMAL 1 queue")]);
    assert_eq!(found(&format!("{text}expect A1 not stored\n")), []);
}

#[test]
fn an_orderly_group_of_grpc_consumers_is_reported() {
    let text = format!("{HEAD}{SEND}").replace("c1 in g", "c1 in g grpc push");
    assert_eq!(found(&text), []);
    assert_eq!(found(&text.replace("fifo", "orderly")), [(W::OrderlyWithGrpc, "orderly")]);
}

#[test]
fn an_unused_series_is_suspect_only_beside_an_undeclared_one() {
    let declared = format!("{HEAD}series A message-group a\nseries B message-group b\n{SEND}");
    assert_eq!(found(&declared), []);
    assert_eq!(
        found(&format!("{declared}at 3s p1 sends C1\n")),
        [(W::UnusedSeries("B".into()), "B")]
    );
}
