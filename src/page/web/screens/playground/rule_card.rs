//! The card of a rule: a sentence whose words are selects.

use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::write_time;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::Props;
use crate::app::frame::Frame;
use crate::app::playground::context::Request;
use crate::i18n::catalogue;
use crate::i18n::focus_view::FocusText;
use crate::lesson::scenario::lang;
use crate::playground::{Control, Event, EventRule, RuleEdit, Rules};
use crate::web::context::use_playground;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::select::{Choice, Select};

const STYLE: &str = include_str!("../../../../../www/styles/rule-card.css");
/// The delay that a rule gets first: 30 minutes, in RocketMQ's default table.
const TIMEOUT_LEVEL: u8 = 16;

catalogue! {
    /// The words around the selects.
    RuleCardText;
    plain {
        rule = "Rule", "规则";
        remove = "Remove rule", "删除规则";
        cause = "Cause", "触发事件";
        producer = "Producer", "生产者";
        sends = "sends", "发送";
        effect = "Caused event", "发送的事件";
        delay = "Delay", "延迟";
        delayed = "delayed by", "延迟";
        no_delay = "No delay", "不延迟";
        unless = "Unless", "除非";
        before_unless = "unless it has processed", "除非已处理";
        checked_at_send = "This is checked before the delay. A timeout needs a second rule for it.", "该条件在延迟开始前检查。要实现超时，请把它放在第二条规则中。";
        no_condition = "No condition", "无条件";
        in_source = "Edit this rule in the source.", "请在场景源码中编辑这条规则。";
    }
    with {
        rule_of(group: &str) = "Rule of {group}", "{group} 的规则";
        before_cause(group: &str) = "After {group} has processed", "每当 {group} 处理完";
        new_event(name: &str) = "{name} (new)", "{name}（新建）";
    }
}

#[component]
pub(super) fn RuleCard(Props { frame, .. }: &Props) -> Html {
    let playground = use_playground().unwrap_or_default();
    let text = RuleCardText(frame.locale);
    let rules = playground.open_rule.map(|_| Rules::of(&frame.scenario.program));
    let open = playground
        .open_rule
        .zip(rules.as_ref())
        .and_then(|(position, rules)| Some((position, rules, rules.iter().nth(position)?.1)));

    let popover = use_node_ref();
    let node = popover.clone();
    // The browser may have closed the card, and report that only after the next request.
    use_effect_with((open.is_some(), playground.rule_requests), move |(is_open, _)| {
        if let Some(popover) = node.cast::<HtmlElement>() {
            // Fails only for an element that is not a popover.
            let _ = popover.toggle_popover_with_force(*is_open);
        }
    });

    let close = playground.send.reform(|()| Request::OpenRule(None));
    let (node, on_closed) = (popover.clone(), close.clone());
    let ontoggle = move |_| {
        let popover = node.cast::<HtmlElement>();
        if popover.is_some_and(|popover| popover.matches(":popover-open") == Ok(false)) {
            on_closed.emit(());
        }
    };

    let content = open.map(|(position, rules, rule)| {
        let edit = playground.send.reform(|edit| Request::Use(Control::Rule(edit)));
        let set = edit.reform(move |form| RuleEdit::Set(position, form));
        let form = rules.form(rule);
        let title = form.as_ref().map_or(text.rule().to_owned(), |form| text.rule_of(name(frame, &form.group)));

        let (sentence, additions) = match &form {
            Some(form) => {
                let delays_ms = &playground.report.board.delays_ms;
                (sentence(frame, rules, form, delays_ms, &set), additions(frame, rules, form, delays_ms, &set))
            }
            None => {
                let run = frame.core.read();
                let rule = Speaker { world: run.session.world(), locale: frame.locale }.send_rule(rule);
                let rule = frame.scenario.with_labels(&rule, frame.locale);
                (html! { <><span>{ rule }</span><small>{ text.in_source() }</small></> }, html! {})
            }
        };

        let close_name = FocusText(frame.locale).close();
        html! {<>
            <header>
                <b>{ title }</b>
                <button class="icon-button" autofocus=true aria-label={close_name} title={close_name} onclick={close.reform(|_| ())}>{ icon(Icon::Cross) }</button>
            </header>
            <p>{ sentence }</p>
            <footer>
                <span>{ additions }</span>
                <button class="button" onclick={edit.reform(move |_| RuleEdit::Remove(position))}>{ text.remove() }</button>
            </footer>
        </>}
    });

    // The page's shortcuts do not apply in the card.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {
        <section ref={popover} class="rule-card" popover="auto" aria-label={text.rule()} {ontoggle} {onkeydown}>
            <style>{ STYLE }</style>
            <>{ for content }</>
        </section>
    }
}

fn name<'a>(frame: &'a Frame, name: &'a str) -> &'a str {
    frame.scenario.shown_name(name, frame.locale)
}

/// Returns a select among versions of a rule, each with its name.
fn select(
    label: &'static str,
    form: &EventRule,
    versions: impl Iterator<Item = (String, EventRule)>,
    set: &Callback<EventRule>,
) -> Html {
    let (names, versions): (Vec<String>, Vec<EventRule>) = versions.unzip();
    let choice = |(name, version): (String, &EventRule)| Choice {
        text: name.into(),
        chosen: version == form,
    };
    let choices = Vec::from_iter(names.into_iter().zip(&versions).map(choice));

    let onchoose = set.reform(move |index: usize| versions[index].clone());
    html! { <Select class="framed" {label} {choices} {onchoose} /> }
}

/// Returns the events that a condition of a rule can name.
fn conditions(rules: &Rules<'_>, form: &EventRule) -> impl Iterator<Item = Event> {
    let effect = form.effect.number;
    rules.events().into_iter().filter(move |event| event.number != effect)
}

fn sentence(
    frame: &Frame,
    rules: &Rules<'_>,
    form: &EventRule,
    delays_ms: &[i64],
    set: &Callback<EventRule>,
) -> Html {
    let text = RuleCardText(frame.locale);
    let event_name = |event: &Event| {
        let name = event.name.get(lang(frame.locale));
        if event.is_new { text.new_event(name) } else { name.to_owned() }
    };

    let causes = conditions(rules, form).filter(|event| form.unless != Some(event.number));
    let causes =
        causes.map(|event| (event_name(&event), EventRule { cause: event.number, ..form.clone() }));

    let run = frame.core.read();
    let producers = run.session.world().shared.names.producers.iter().map(|producer| {
        (name(frame, producer).to_owned(), EventRule { producer: producer.clone(), ..form.clone() })
    });

    let effects = [form.effect.clone()].into_iter().chain(rules.free_effects(form.cause));
    let effects = effects.filter(|event| form.unless != Some(event.number));
    let effects = effects.map(|effect| (event_name(&effect), EventRule { effect, ..form.clone() }));

    let delays =
        [text.no_delay().to_owned()].into_iter().chain(delays_ms.iter().map(|ms| write_time(*ms)));
    let delays = delays
        .zip(0..=u8::MAX)
        .map(|(name, delay_level)| (name, EventRule { delay_level, ..form.clone() }));

    let exceptions = conditions(rules, form).filter(|event| event.number != form.cause);
    let exceptions = exceptions.map(|event| (event_name(&event), Some(event.number)));
    let exceptions = exceptions.chain([(text.no_condition().to_owned(), None)]);
    let exceptions = exceptions.map(|(name, unless)| (name, EventRule { unless, ..form.clone() }));

    html! {<>
        <span>{ text.before_cause(name(frame, &form.group)) }{ select(text.cause(), form, causes, set) }</span>
        <span>{ select(text.producer(), form, producers, set) }{ text.sends() }{ select(text.effect(), form, effects, set) }</span>
        <span hidden={form.delay_level == 0}>{ text.delayed() }{ select(text.delay(), form, delays, set) }</span>
        <span hidden={form.unless.is_none()}>{ text.before_unless() }{ select(text.unless(), form, exceptions, set) }</span>
        <small hidden={form.unless.is_none() || form.delay_level == 0}>{ text.checked_at_send() }</small>
    </>}
}

/// Returns the buttons that add a delay and an exception.
fn additions(
    frame: &Frame,
    rules: &Rules<'_>,
    form: &EventRule,
    delays_ms: &[i64],
    set: &Callback<EventRule>,
) -> Html {
    let text = RuleCardText(frame.locale);
    let button = |name: &'static str, version: Option<EventRule>| {
        let onclick = version.map(|version| set.reform(move |_| version.clone()));
        html! { <button class="button" hidden={onclick.is_none()} {onclick}>{ icon(Icon::Plus) }{ name }</button> }
    };

    let delay_level = TIMEOUT_LEVEL.min(u8::try_from(delays_ms.len()).unwrap_or(u8::MAX));
    let delayed = (form.delay_level == 0).then(|| EventRule { delay_level, ..form.clone() });

    // The first event has always been processed.
    let exception = conditions(rules, form).skip(1).find(|event| event.number != form.cause);
    let exception = exception.filter(|_| form.unless.is_none());
    let excepted = exception.map(|event| EventRule { unless: Some(event.number), ..form.clone() });

    html! { <>{ button(text.delay(), delayed) }{ button(text.unless(), excepted) }</> }
}
