//! Released `ask` and `reason` lines keep their meaning. They do not affect the run, so its hash
//! cannot tell.

use lockstep_scenario::load;

const SOURCE: &str = include_str!("../data/compat/scenarios/question-lines.scn");

#[test]
fn reasons_stay_with_their_answers() {
    let line = load(SOURCE).unwrap().asks[0].line;
    let declared = load(SOURCE).unwrap().presentation;
    let reason = |answer| declared.reason(line, answer).map(|text| (&*text.en, text.zh.as_deref()));

    assert_eq!(reason(0), Some(("A2 is behind A1.", Some("A2 排在 A1 后面。"))));
    assert_eq!(reason(1), Some(("A1 was stored first.", None)));
    assert_eq!(reason(2), None);
}

#[test]
fn two_bars_end_a_question_and_a_backslash_escapes() {
    let program = load(SOURCE).unwrap();
    let ask = &program.asks[1];
    assert_eq!(ask.question.en, "Which tags? Choose a filter.");
    assert_eq!(ask.question.zh.as_deref(), Some("哪些标签？请选择过滤条件。"));

    let answers: Vec<_> = ask.choices.iter().map(|one| (&*one.text.en, one.right)).collect();
    assert_eq!(answers, [("paid || shipped", false), ("*", true), (r"a\b", false)]);
    assert_eq!(ask.choices[0].text.zh.as_deref(), Some("支付 || 发货"));
}
