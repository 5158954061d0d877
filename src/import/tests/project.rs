//! The choice of a project's files, and its modules.

use super::*;
use crate::Project;

const LISTENER: &str = r#"@RocketMQMessageListener(topic = "${shop.topic}", consumerGroup = Names.GROUP, consumeMode = ConsumeMode.ORDERLY)
    class Billing { Ledger ledger; void onMessage(String m) { ledger.book(m); } }"#;

fn sources(files: &[(&str, &str)]) -> Vec<Source> {
    let mut project = Project::default();
    files.iter().for_each(|(path, text)| assert!(project.add(path, text)));
    project.sources().expect("a small project")
}

#[test]
fn only_the_code_that_uses_rocketmq_and_what_it_refers_to_is_read() {
    let found = sources(&[
        ("a/src/main/java/Billing.java", LISTENER),
        ("a/src/main/java/Names.java", r#"interface Names { String GROUP = "billing"; }"#),
        ("a/src/main/java/Ledger.java", "interface Ledger { void book(String m); }"),
        (
            "a/src/main/java/LedgerImpl.java",
            "class LedgerImpl implements Ledger { @Async public void book(String m) {} }",
        ),
        ("a/src/main/java/Unrelated.java", "class Unrelated {}"),
        (
            "a/src/main/resources/application.yml",
            "shop:\n  topic: orders\nspring.profiles.active: prod",
        ),
        ("a/src/main/resources/application-dev.yml", "shop.topic: rehearsals"),
        ("b/src/main/resources/application.yml", "broken: [yaml"),
        ("tool/main.go", "import \"github.com/apache/rocketmq-client-go/v2\""),
    ]);
    assert!(
        found
            .iter()
            .all(|source| !source.name().contains("Unrelated") && !source.name().starts_with("b/"))
    );
    let result = import_sources(&found, &[], Locale::En);
    result.has_line(&["group billing reads orders"]).has_entry(
        Status::Missing,
        None,
        "Go is not read",
    );
    assert_eq!(result.verdict(Condition::NoHandOff), Some(Verdict::NotSafe));
}

#[test]
fn each_module_has_its_own_properties_and_constants() {
    let module = |name: &str| {
        [
            (format!("{name}/src/main/java/Billing.java"), LISTENER.to_owned()),
            (
                format!("{name}/src/main/java/Names.java"),
                format!(r#"class Names {{ static final String GROUP = "{name}-group"; }}"#),
            ),
            (
                format!("{name}/src/main/resources/application.properties"),
                format!("shop.topic={name}-topic"),
            ),
        ]
    };
    let files = [module("one"), module("two")].concat();
    let found = sources(&Vec::from_iter(files.iter().map(|(path, text)| (&**path, &**text))));
    import_sources(&found, &[], Locale::En)
        .has_line(&["one-group reads one-topic"])
        .has_line(&["two-group reads two-topic"]);
}

#[test]
fn build_file_answers_the_question_about_the_binder() {
    let pom = "<project><properties><sca>2.2.6.RELEASE</sca></properties><dependency>\
        <artifactId>spring-cloud-alibaba-dependencies</artifactId><version>${sca}</version></dependency></project>";
    let result = import_sources(
        &sources(&[("pom.xml", pom), ("a/src/main/resources/application.yml", STREAM)]),
        &[],
        Locale::En,
    );
    assert!(!result.asks("binder"));
    assert_eq!(result.verdict(Condition::OrderlyListener), Some(Verdict::NotSafe));
}

#[test]
fn build_output_and_tests_are_skipped_but_not_packages_of_their_names() {
    let paths =
        ["a/target", "a/src/test", ".git", "node_modules", "a/src/main/java/com/test", "a/src"];
    assert_eq!(paths.map(Project::skips_directory), [true, true, true, true, false, false]);
    let files =
        ["build/generated/A.java", "tests/A.java", "test/src/main/java/A.java", "logs/A.java"];
    assert_eq!(files.map(Project::wants), [false, false, true, true]);
}

#[test]
fn code_decides_whether_a_binding_is_an_input_an_output_or_unused() {
    let channels = "package shop;\nimport org.springframework.cloud.stream.annotation.Output;\n\
        interface Channels { @Output(\"stock\") MessageChannel stock(); }";
    let keys = ["stock.destination=stock", "stock.group=shop", "spare.destination=spare"];
    let keys = keys.map(|key| format!("spring.cloud.stream.bindings.{key}\n")).concat()
        + "spring.cloud.stream.rocketmq.binder.name-server=x";
    let found = sources(&[
        ("a/src/main/java/Channels.java", channels),
        ("a/src/main/resources/application.properties", &keys),
    ]);
    let result = import_sources(&found, &[], Locale::En);
    result.has_line(&["producer", "to stock"]).lacks("shop: `reads").has_entry(
        Status::Missing,
        Some(3),
        "`spare`",
    );
}

#[test]
fn listener_that_nothing_starts_is_not_judged() {
    let verdict = |head: &str| {
        let found = sources(&[(
            "a/src/main/java/Billing.java",
            &format!("package shop;\n{head} {LISTENER}"),
        )]);
        import_sources(&found, &[], Locale::En).verdict(Condition::OrderlyListener)
    };
    assert_eq!(["@Component", ""].map(verdict), [Some(Verdict::Safe), Some(Verdict::CannotTell)]);
}
