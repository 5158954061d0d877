//! Warnings about labels, names, values and numbers that may have been read differently than meant.

use super::*;

const HEAD: &str = "topic orders FIFO 4 queues\ngroup billing reads orders orderly\n\
                    producer p1\nconsumer c1 in billing\n";

/// Returns the code, the marked source and the fix of each warning about the lines after [`HEAD`].
fn found(lines: &str) -> Vec<(&'static str, String, Option<String>)> {
    let text = format!("{HEAD}{lines}\n");
    let program = load(&text).unwrap_or_else(|problems| panic!("{lines}: {problems:#?}"));
    let session = play(&program);
    let all = warnings(&text, Some(&Evidence::of(&session, program.until_ms, true)));
    let marked = |span: Span| text[span.start..span.end].to_owned();
    all.into_iter().map(|w| (w.code(), marked(w.span), w.fix.map(|f| f.replacement))).collect()
}

#[track_caller]
fn warns(lines: &str, code: &'static str, marked: &str, fix: Option<&str>) {
    assert_eq!(found(lines), [(code, marked.to_owned(), fix.map(str::to_owned))], "{lines}");
}

#[test]
fn a_label_that_contains_another_is_reported_unless_quoted() {
    for (label, fix) in [
        ("A1至A3", Some("A1..A3")),
        ("A1toA3", Some("A1..A3")),
        ("A1.A2.A3", Some("A1 A2 A3")),
        ("A1和B1", Some("A1 B1")),
        ("order-1:order-2", Some("order-1 order-2")),
        ("A1到3", None),
        ("v2x1", None),
    ] {
        warns(&format!("at 5s p1 sends {label}"), "joined-labels", label, fix);
        assert_eq!(found(&format!("at 5s p1 sends \"{label}\"")), []);
    }
}

#[test]
fn punctuation_in_a_value_is_reported_unless_quoted() {
    let series = |value: &str| format!("series A message-group {value}\nat 5s p1 sends A1");
    for value in ["order-1001，", "order-1001;", "order—1001", "order-1001。", "(order-1001)"] {
        warns(&series(value), "unusual-value", value, Some("order-1001"));
        assert_eq!(found(&series(&format!("\"{value}\""))), []);
    }
    for (line, marked, fix) in [
        ("at 5s p1 sends A1 tag paid，", "paid，", Some("paid")),
        ("at 5s p1 sends A1 key (-8)", "(-8)", Some("-8")),
        ("at 5s p1 sends A1 key k{n}.", "k{n}.", Some("k{n}")),
        ("at 5s p1 sends A1 tag paid或shipped", "paid或shipped", None),
        ("at 5s p1 sends A1 和A2", "和A2", None),
        ("delay-levels 1s -5s", "1s -5s", None),
        ("producer p2;\nat 5s p2; sends A1", "p2;", Some("p2")),
        ("client-id of c1 is 10.0.0.7@app.", "10.0.0.7@app.", Some("10.0.0.7@app")),
    ] {
        warns(line, "unusual-value", marked, fix);
    }
}

#[test]
fn usual_values_have_no_warning() {
    for value in
        ["order-1001", "-8", "user_7", "eu.west/2", "tenant:42", "北京", "订单-1001", "Größe"]
    {
        let lines = format!("series A message-group {value}\nat 5s p1 sends A1 tag {value}");
        assert_eq!(found(&lines), [], "{value}");
    }
    let lines = "at 2,500ms p1 sends order-1 订单2 key {n}\ngroup g reads %DLQ%billing orderly\n\
                 order-conf of orders is broker:2;broker:2\nat 1.500s set pullBatchSize 1,000";
    assert_eq!(found(lines), []);
}

#[test]
fn a_number_with_two_readings_is_reported_with_the_one_that_was_used() {
    // `1,500s` gets no fix, because one click would confirm a reading that may be 1,000 times off.
    for (written, reading, is_fixed) in [
        ("0,250s", "0.250s", true),
        ("1,500s", "1500s", false),
        ("1，500 seconds", "1500s", false),
        ("0,250ms", "250ms", true),
    ] {
        let line = format!("at 0 billing handles in {written}");
        warns(&line, "unusual-number", written, is_fixed.then_some(reading));
        let kind = WarningKind::UnusualNumber(written.to_owned(), reading.to_owned());
        assert!(warnings(&format!("{HEAD}{line}"), None).iter().any(|w| w.kind == kind));
    }
    warns("at 0 billing handles in 2.000ms", "unusual-number", "2.000ms", Some("2ms"));
    warns("at 0 billing batch 0,010", "unusual-number", "0,010", Some("10"));
}

#[test]
fn each_tag_and_series_without_a_message_is_reported() {
    let sends = "at 5s p1 sends A1 tag paid\nat 6s p1 sends A2 tag shipped";
    let tags = format!("group g reads orders tagged paid or shiped orderly\n{sends}");
    warns(&tags, "unused-name", "shiped", Some("shipped"));
    warns(&tags.replace("shiped", "refunded"), "unused-name", "refunded", None);
    warns(&format!("series a message-group order-1001\n{sends}"), "unused-name", "a", None);
    assert_eq!(found("series a message-group order-1001"), [], "nothing is sent yet");
}

#[test]
fn a_line_break_that_is_read_as_a_space_is_reported() {
    for lines in ["about One\u{2028}two", "at 5s p1 sends A1 # first\u{2028}expect A1 handeld"] {
        warns(lines, "ignored-line-break", "\u{2028}", None);
    }
}
