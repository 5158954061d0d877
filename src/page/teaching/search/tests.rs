use super::*;

/// Asserts that each query has one of its lessons among the first three results.
fn assert_found(cases: &[(&str, &str)]) {
    let mut missed = Vec::new();
    for (query, fitting) in cases {
        let hits = find(query, Locale::En);
        let lessons = hits.iter().take(3).filter_map(|hit| hit.target.lesson());
        let numbers: Vec<String> = lessons.map(|place| place.number_text()).collect();
        if !fitting.split(' ').any(|wanted| numbers.iter().any(|number| number == wanted)) {
            missed.push(format!("{query}: {numbers:?}"));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn an_english_symptom_finds_its_lesson() {
    assert_found(&[
        ("messages disappeared", "3.5 3.7 3.8 6.6 8.2 8.5"),
        ("one consumer gets no messages", "4.7 9.8"),
        ("same message consumed twice", "C10 4.4 4.5"),
        ("out of order after scaling up", "9.3"),
        ("stuck after a restart", "C7 4.1 4.9"),
        ("messages piling up", "1.3 9.1"),
        ("refund handled before the payment", "C1"),
        ("customer got two emails after a deploy", "C10"),
        ("it retries forever", "5.1 C8"),
    ]);
}

#[test]
fn a_chinese_symptom_finds_its_lesson() {
    assert_found(&[
        ("消息乱序", "C1 2.1 2.3 3.1 3.4"),
        ("消息积压", "1.3 9.1"),
        ("重启后不消费", "C7 4.1 4.9"),
        ("一直重试", "5.1 C8"),
        ("消息丢了", "3.5 3.7 3.8 6.6 8.2 8.5"),
        ("消费太慢", "9.5 6.5"),
        ("延时消息不生效", "7.5 7.4"),
        ("扩容后顺序乱了", "9.3"),
        ("有的消费者收不到消息", "4.7 3.7 9.8"),
    ]);
}

#[test]
fn a_setting_an_exception_or_a_log_line_finds_its_lesson() {
    assert_found(&[
        ("maxReconsumeTimes", "5.2"),
        ("flushdisktype", "11.4"),
        ("max-reconsume-times: 3", "5.2"),
        ("ＤＬＱ", "5.2 C9"),
        ("40013", "6.2"),
        ("Message listener raised an exception while consuming messages", "6.4"),
        ("sendKernelImpl exception, resend at once", "2.3"),
        ("lockBatchMQ exception", "4.3"),
        ("java.lang.IndexOutOfBoundsException: Index -3 out of bounds for length 8", "2.5"),
        (
            "2026-01-05 10:15:01,113 WARN RocketmqClient - doRebalance, ledger_cg, add a new mq failed, \
             MessageQueue [topic=ledger, brokerName=broker-b, queueId=6], because lock failed",
            "4.1",
        ),
        ("CODE: 24 DESC: the consumer's subscription not exist", "3.7"),
    ]);
}

#[test]
fn an_unfinished_word_is_completed() {
    assert_found(&[("broadc", "3.9"), ("idempote", "C10"), ("flushDiskT", "11.4")]);
}

#[test]
fn a_lesson_is_found_by_its_number_and_its_titles() {
    for place in listed() {
        assert_eq!(find_lessons(&place.number_text(), Locale::En), [place]);
        for locale in Locale::ALL {
            let title = place.lesson.title(locale);
            assert!(find_lessons(title, locale).contains(&place), "{title}");
        }
    }
    assert_eq!(find_lessons("7", Locale::En).len(), 5);
    assert_eq!(find_lessons(" ", Locale::En).len(), listed().count());
}

#[test]
fn challenges_and_ready_questions_are_found_by_their_titles() {
    for document in Document::all().iter().filter(|document| document.target.lesson().is_none()) {
        for locale in Locale::ALL {
            let title = document.target.title(locale);
            assert!(
                find(&title, locale).iter().any(|hit| hit.target == document.target),
                "{title}"
            );
        }
    }
}

#[test]
fn an_unrelated_query_finds_nothing() {
    let mut queries = vec![
        "zebra",
        "how do I bake sourdough bread",
        "order a pizza near me",
        "cheap flights to Lisbon",
        "python list comprehension",
        "center a div with css",
        "今天天气怎么样",
        "红烧肉的做法",
        "附近的电影院",
        "如何学习英语",
        "5.99",
        "???",
        "🙂",
        "привет",
    ];
    queries.retain(|query| !find(query, Locale::En).is_empty());
    assert!(queries.is_empty(), "{queries:?}");
}

#[test]
fn a_result_marks_the_synonym_that_matched() {
    let hit = &find("积压", Locale::Zh)[0];
    assert_eq!(&hit.passage.text[hit.passage.matches[0].clone()], "堆积");
}

#[test]
fn only_the_start_of_a_long_query_is_read() {
    let padding = "。".repeat(MAX_QUERY_CHARS);
    assert!(!find(&format!("broadcasting{padding}"), Locale::En).is_empty());
    assert!(find(&format!("{padding}broadcasting"), Locale::En).is_empty());
}

#[test]
fn a_track_is_found_by_its_purpose() {
    for query in ["slides for a talk", "幻灯片"] {
        assert!(
            find(query, Locale::En)
                .iter()
                .any(|hit| matches!(hit.target, Target::Track("20-minute-talk", _))),
            "{query}"
        );
    }
}

#[test]
fn a_question_about_terms_finds_their_definitions() {
    let ids = |query| Vec::from_iter(super::find_terms(query).iter().map(|term| term.id()));

    assert_eq!(
        ids("difference between message group and consumer group"),
        ["consumer-group", "message-group"]
    );
    assert_eq!(ids("What is a lease?"), ["lease"]);
    assert_eq!(ids("什么是消费组"), ["consumer-group"]);
    assert!(ids("refund handled before the payment in one queue").is_empty());
}
