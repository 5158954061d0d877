//! Alternative spellings give the same run as the canonical one, and errors keep their position.

use super::*;

const HEAD: &str = "topic orders FIFO 8 queues\nproducer p1\n";
const GROUP: &str = "group g reads orders orderly\n";

fn run(text: &str) -> impl PartialEq + std::fmt::Debug + use<> {
    let program = load(text).unwrap_or_else(|problems| panic!("{text}\n{problems:#?}"));
    let expected: Vec<_> = program.expectations.iter().map(|e| (e.line, e.text.clone())).collect();
    let steps: Vec<_> = program.steps.iter().map(|step| step.at_ms).collect();
    (program.commands, program.model, program.until_ms, expected, steps, program.asks)
}

#[track_caller]
fn same(before: &str, cases: &[(&str, &str)]) {
    for (written, clean) in cases {
        let text = |line: &str| format!("{HEAD}{before}{line}\n");
        assert_eq!(run(&text(written)), run(&text(clean)), "{written}");
    }
}

#[test]
fn any_line_ending_separates_lines() {
    let text = format!("# comment\n{SAMPLE}");
    for ending in ["\r", "\r\n", "\r\r\n", "\u{b}", "\u{c}", "\u{85}", "\u{2028}", "\u{2029}"] {
        assert_eq!(run(&text.replace('\n', ending)), run(&text), "{ending:?}");
    }
    assert_eq!(problem("# comment\rtopik orders\r").span.line, 2);
}

#[test]
fn a_soft_line_break_ends_a_comment() {
    for ending in ['\u{2028}', '\u{b}'] {
        let text = format!("{HEAD}at 5s p1 sends A1 # first{ending}expect A1 dead-lettered\n");
        assert_eq!(run(&text), run(&text.replace(ending, "\n")));
        let wrong = format!("topic t{ending}producer p{ending}seed x\n");
        let span = problem(&wrong).span;
        assert_eq!((span.line, span.column, &wrong[span.start..span.end]), (3, 6, "x"));
    }
    // Valid only if the line break is a space, as it was in the first releases.
    same("", &[("at 5s p1 sends A1\u{2028}A2 # a\u{b}comment", "at 5s p1 sends A1 A2")]);
}

#[test]
fn a_comma_after_a_zero_is_a_decimal_comma() {
    same(
        GROUP,
        &[
            ("at 0 g handles in 0,250s", "at 0 g handles in 250ms"),
            ("beat 0,250s Go.", "beat 250ms Go."),
        ],
    );
}

#[test]
fn natural_word_orders_and_separators_are_accepted() {
    same(
        GROUP,
        &[
            ("topic t 4 queues FIFO", "topic t FIFO 4 queues"),
            (
                "at 1s topic t, 4 read queues, fifo, 2 write queues",
                "at 1s topic t FIFO 4 read queues 2 write queues",
            ),
            ("at 1m 30s p1 sends A1", "at 90s p1 sends A1"),
            ("at 1 hour 2 min 3 sec p1 sends A1", "at 1h2m3s p1 sends A1"),
            (
                "at 1s g max-reconsume-times=3, suspend = 2s",
                "at 1s g max-reconsume-times 3, suspend 2s",
            ),
            (
                "at 1s p1 sends 900 messages, 200 per second",
                "at 1s p1 sends 900 messages, 200 a second",
            ),
            ("group h reads orders, orderly", "group h reads orders orderly"),
            (
                "group h reads orders tagged a, b, concurrent",
                "group h reads orders tagged a or b concurrent",
            ),
            ("delay-levels 1s, 5s，10s", "delay-levels 1s 5s 10s"),
            ("at 1s g retry-policy customized 1m, 30s", "at 1s g retry-policy customized 60s 30s"),
            (
                "at 1s g retry-policy customized 1 min 30s",
                "at 1s g retry-policy customized 60s 30s",
            ),
            ("at 1s p1 sends A1 to A3 and B1", "at 1s p1 sends A1..A3 B1"),
            ("at 1s cut p1 and broker", "at 1s cut p1 from broker"),
            ("at 1s heal p1 from broker", "at 1s heal p1 and broker"),
        ],
    );
    let values = "delay-levels \"1s, 5s\"\nat 1s p1 sends A1 tag batch=3 key =\n\
                  client-id of c1 is threads=4\nbeat 1m 30s later, it stops.\n";
    assert_eq!(normalize(values), values);
}

#[test]
fn markdown_fences_are_skipped() {
    let fenced = format!("```scenario\n{SAMPLE}```\n");
    assert_eq!(run(&fenced), run(&format!("\n{SAMPLE}")));
    assert_eq!(format(&fenced), format!("```scenario\n{}```\n", format(SAMPLE)));
}

#[test]
fn full_width_and_invisible_characters_are_respelled() {
    same(
        "",
        &[
            (
                "group g reads orders orderly，handles in 400ms",
                "group g reads orders orderly, handles in 400ms",
            ),
            ("topic t FIFO ２ queues ＃ 注释", "topic t FIFO 2 queues"),
            ("at 1。5s p1 sends A1、A2 Ａ3 B1…B3", "at 1.5s p1 sends A1 A2 A3 B1..B3"),
            ("at 1s p\u{200b}1 sends A1", "at 1s p1 sends A1"),
            ("\u{200b}series A message–group order－１", "series A message-group order-1"),
            ("ask 1s Which? one＊ ｜ two", "ask 1s Which? one * | two"),
        ],
    );
}

#[test]
fn every_kind_of_quote_delimits_a_value() {
    let clean = "series A message-group \"order 1002\"";
    for quoted in
        ["“order 1002”", "'order 1002'", "‘order 1002’", "「order 1002」", "“order 1002\""]
    {
        same("", &[(&format!("series A message-group {quoted}"), clean)]);
    }
}

#[test]
fn prose_quoted_values_and_chinese_message_groups_keep_their_spelling() {
    let text = "title 你好，“世界”\n  Topic ２\nseries A message-group 订单（１）\n\
                series B message-group \"Ａ，１\" # ２\nseries C message-group o'clock\n\
                series D message-group ORDERLY\nseries E message-group 30min\n";
    assert_eq!(normalize(text), text);
}

#[test]
fn a_printed_name_is_read_back_unchanged() {
    for name in ["Ａ1", "a，b", "'x'", "“x”", "a\u{200b}b"] {
        let line = format!("series A message-group {}\n", quote(name));
        assert_eq!(normalize(&line), line);
    }
}

#[test]
fn keywords_are_case_insensitive_and_names_are_not() {
    same(
        "",
        &[
            ("Topic t fifo 2 Queues", "topic t FIFO 2 queues"),
            ("GROUP g READS NOTHING FIFO", "group g reads nothing fifo"),
            (
                "AT 1S p1 SENDS A1 IN A TRANSACTION THAT COMMITS",
                "at 1s p1 sends A1 in a transaction that commits",
            ),
            (
                "Producer Producer\nat 1s Producer Sends A1",
                "producer Producer\nat 1s Producer sends A1",
            ),
            ("SET pullbatchsize 8", "set pullBatchSize 8"),
        ],
    );
    assert_eq!(problem(&format!("{HEAD}at 1s P1 sends A1")).code(), "unknown-name");
}

#[test]
fn units_and_thousands_separators_are_respelled() {
    for (written, clean) in [
        ("30min", "30m"),
        ("20sec", "20s"),
        ("20 s", "20s"),
        ("20秒", "20s"),
        ("5 分钟", "5m"),
        ("1m05s", "1m5s"),
        ("1.5 Hours", "90m"),
        ("0.5sec", "500ms"),
        ("2,500ms", "2.5s"),
    ] {
        same("", &[(&format!("at {written} p1 sends A1"), &format!("at {clean} p1 sends A1"))]);
    }
    same(
        GROUP,
        &[
            (
                "at 1s p1 sends 10,000 messages, 1,000 a second",
                "at 1s p1 sends 10000 messages, 1000 a second",
            ),
            ("at 1s g handles in 300millis..1sec", "at 1s g handles in 300ms..1s"),
            ("beat 3sec It stops.", "beat 3s It stops."),
            // Valid as written, so the comma separates two options.
            (
                "consumer c in g simple in a loop max-message-num 10,100 threads",
                "consumer c in g simple in a loop max-message-num 10, 100 threads",
            ),
        ],
    );
}

#[test]
fn options_may_have_their_rocketmq_names() {
    for (written, clean) in [
        ("g suspendCurrentQueueTimeMillis 2000", "g suspend 2s"),
        ("g maxReconsumeTimes=3, autoCommit = false", "g max-reconsume-times 3, autocommit off"),
        ("g consumeMessageBatchMaxSize 10", "g batch 10"),
        ("g consumeThreadMax 8", "g threads 8"),
        ("g consumeThreadMax 64", "g threads 20"),
        ("g consumeThreadMin 4, consumeThreadMax 8", "g threads 4"),
        ("g consumeThreadMax=8, consumeThreadMin=4", "g threads 4"),
        ("g consumeFromWhere CONSUME_FROM_FIRST_OFFSET", "g from first"),
        ("orders readQueueNums=4 writeQueueNums=2", "orders 4 read queues 2 write queues"),
        ("set retryMaxTimes = 3", "set retryMaxTimes 3"),
    ] {
        same(GROUP, &[(&format!("at 1s {written}"), &format!("at 1s {clean}"))]);
    }
    same(
        "",
        &[
            ("messageDelayLevel = 1s 5s", "delay-levels 1s 5s"),
            ("messageDelayLevel=1s 5s", "delay-levels 1s 5s"),
            ("group g reads orders MessageListenerOrderly", "group g reads orders orderly"),
        ],
    );
}

#[test]
fn tag_expressions_follow_rocketmq() {
    let group = |tags: &str| format!("group g reads orders {tags} orderly");
    for all in ["tagged *", "tagged \"*\""] {
        same("", &[(&group(all), &group(""))]);
    }
    for two in ["\"TagA || TagB\"", "TagA||TagB", "TagA || TagB", "TagA，TagB", "“TagA” or “TagB”"]
    {
        same("", &[(&group(&format!("tagged {two}")), &group("tagged TagA or TagB"))]);
    }
    let consumer = |tags: &str| format!("consumer c in g reads orders tagged {tags}, 2 threads");
    same(GROUP, &[(&consumer("A||B"), &consumer("A or B"))]);
}

#[test]
fn an_error_points_into_the_text_as_written() {
    let text = format!("{HEAD}GROUP g reads orders orderly，maxReconsumeTimes=３，suspnd 2s\n");
    let error = problem(&text);
    assert_eq!((&text[error.span.start..error.span.end], error.span.column), ("suspnd", 50));
    assert_eq!(
        error.fix.map(|fix| (fix.span, fix.replacement)),
        Some((error.span, "suspend".into()))
    );
}

#[test]
fn a_label_with_leading_zeros_gets_one_error_with_a_fix() {
    let error = problem(&SAMPLE.replace("B1 B2  ", "B1 B2 order-001"));
    assert_eq!(error.fix.map(|fix| fix.replacement), Some("order-1".into()));
}

#[test]
fn formatting_writes_the_canonical_spelling() {
    assert_eq!(format("Topic t fifo ２ queues\r"), "topic    t FIFO 2 queues\n");
}
