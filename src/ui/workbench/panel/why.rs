//! Why tab: explains the selected entity's state with a summary, its causes, the RocketMQ rule
//! involved, current values and what else is blocked.

use std::rc::Rc;

use lockstep_analysis::explain::{why, About, Amount, Explanation, Headline, Run, ValueName};
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use lockstep_view::lifecycle::Lifecycle;
use yew::prelude::*;

use super::breakable;
use super::cause_chain::step;
use super::fields::{table, Line};
use super::fixes::{BranchPoint, FixTarget, SuggestedFixes};
use super::inspect::{nothing, values};
use super::inspect_fields::fields_of;
use super::lifecycle::diagram;
use crate::i18n::actions::DeedText;
use crate::i18n::clock;
use crate::i18n::explain::RuleText;
use crate::i18n::panel::PanelText;
use crate::i18n::sentence::Speaker;
use crate::state::actions::{ActionMenu, MenuKind};
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::state::run::RunData;
use crate::ui::diagram::{resting, token_state};
use crate::ui::token::{size, Hue, Look, Token, TokenState};

/// Renders the Why tab.
pub fn why_tab(frame: &Frame, on: &Callback<Msg>) -> Html {
    let texts = PanelText(frame.locale);
    if let Some(violation) = &frame.told {
        return super::violation::broken(frame, violation, on);
    }
    let Some(subject) = frame.selection else {
        return nothing(texts, texts.why_hint());
    };
    let core = frame.core.read();
    let world = core.world_at(frame.now_ms);
    let explanation = about(frame, subject).and_then(|about| {
        let ledger = core.ledger();
        why(&Run { world: &world, ..Run::of(&core.session, &ledger) }, about)
    });
    let Some(explanation) = explanation else {
        let table = table(fields_of(frame, &core, subject));
        return values(frame, &core, subject, table, texts, on);
    };
    let words = RuleText(frame.locale);
    let speaker = Speaker { world: &world, locale: frame.locale };
    let shown = |value: &&lockstep_analysis::explain::Value| value.name != ValueName::Stored;
    let now = explanation.values.iter().filter(shown).map(|value| Line {
        name: speaker.value_name(value).into(),
        value: speaker.amount(value.amount).into(),
    });
    let notes = {
        let ledger = core.ledger();
        let run = Run { world: &world, ..Run::of(&core.session, &ledger) };
        speaker.notes(&core.session, &run, &explanation)
    };
    let with = speaker.collateral(&explanation.collateral);
    html! {
        <div key="why">
            { head(frame, &speaker, &explanation) }
            <p key="sentence" class="read" data-testid="why">{ speaker.said(&explanation, None) }</p>
            <p key="notes" class="read" hidden={notes.is_empty()}>{ notes.join(" ") }</p>
            <div key="lifecycle">{ lifecycle(&core, &speaker, explanation.about, on) }</div>
            <div key="because">{ because(&core, &speaker, &explanation, words, on) }</div>
            <div key="rule">{ rule_card(&speaker, &explanation, words) }</div>
            <h3 key="values" class="section-label">{ words.heading_values() }</h3>
            <div key="fields">{ table(now.collect()) }</div>
            <section key="with" hidden={with.is_none()}>
                <h3 class="section-label">{ words.heading_collateral() }</h3>
                <p class="small">{ with }</p>
            </section>
            <div key="moves">{ suggested_fixes(frame, &core, &explanation, on) }</div>
            <p key="act" class="why-act">{ act(frame, subject, on) }</p>
        </div>
    }
}

/// The explanation of an entity in brief.
#[derive(Default)]
pub struct Summary {
    pub title: String,
    pub sentence: String,
}

/// Explains an entity in brief; `None` if it has no explanation.
pub fn summary(frame: &Frame, subject: Subject) -> Option<Summary> {
    let core = frame.core.read();
    let (world, index) = (core.world_at(frame.now_ms), core.ledger());
    let run = Run { world: &world, ..Run::of(&core.session, &index) };
    let explanation = why(&run, about(frame, subject)?)?;
    let speaker = Speaker { world: &world, locale: frame.locale };
    Some(Summary {
        title: speaker.headline_title(&explanation.headline),
        sentence: speaker.said(&explanation, None),
    })
}

/// Renders the lifecycle diagram, if the subject is a message.
fn lifecycle(core: &RunData, speaker: &Speaker<'_>, about: About, on: &Callback<Msg>) -> Html {
    let About::Message { msg, group } = about else { return Html::default() };
    let ledger = core.ledger();
    let run = Run { world: speaker.world, ..Run::of(&core.session, &ledger) };
    diagram(&Lifecycle::of(&run, msg, group), msg, core.session.event(), speaker, on)
}

/// Renders the button that opens the selected entity's action menu.
fn act(frame: &Frame, subject: Subject, on: &Callback<Msg>) -> Html {
    let menu = ActionMenu::of(MenuKind::To(ActionTarget::Subject(subject)));
    let onclick = on.reform(move |_: MouseEvent| Msg::Hands(Some(menu)));
    html! { <button class="button small" {onclick} aria-haspopup="dialog" data-testid="act">{ DeedText(frame.locale).what_to() }</button> }
}

/// Renders the suggested fixes section, if there are candidates.
fn suggested_fixes(
    frame: &Frame,
    core: &RunData,
    explanation: &Explanation,
    on: &Callback<Msg>,
) -> Html {
    if explanation.counterfactuals.is_empty() {
        return Html::default();
    }
    let (generation, event) = (core.generation, core.session.event());
    let at = BranchPoint { generation, event, now_ms: frame.now_ms };
    html! {
        <SuggestedFixes core={frame.core.clone()} scenario={Rc::clone(&frame.scenario)} locale={frame.locale} of={FixTarget::About(explanation.about)} {at} side={frame.side} on={on.clone()} />
    }
}

/// Maps a selection to the subject of an explanation, for the consumer group on the stage.
fn about(frame: &Frame, subject: Subject) -> Option<About> {
    let group = frame.stage.group.as_ref().map(|g| GroupId(g.index as u16));
    Some(match subject {
        Subject::Message(msg) => About::Message { msg, group },
        Subject::Queue(queue) => About::Queue { queue, group: group? },
        Subject::Lock(queue) => About::Lock { queue, group: group? },
        Subject::Client(client) => About::Consumer(client),
        Subject::MessageGroup(series) => About::MessageGroup { series, group: group? },
        Subject::Level(level) => About::Level(level),
        Subject::Producer(_) => return None,
    })
}

/// Renders the title, with a token if the subject is a message.
fn head(frame: &Frame, speaker: &Speaker<'_>, explanation: &Explanation) -> Html {
    let title = speaker.headline_title(&explanation.headline);
    let stored = explanation.values.iter().find_map(|v| match (v.name, v.amount) {
        (ValueName::Stored, Amount::Instant(at_ms)) => {
            Some(format!("{} {}", speaker.value_name(v), clock(at_ms)))
        }
        _ => None,
    });
    let Headline::Message { msg, .. } = explanation.headline else {
        return html! { <header key="head" class="subject"><h2>{ title }</h2></header> };
    };
    html! {
        <header key="head" class="subject with-token">
            <Token look={look(frame, speaker, msg)} />
            <div><h2>{ title }</h2><p class="small muted">{ stored }</p></div>
        </header>
    }
}

/// Returns a message's current appearance from its stage token or queue slot, defaulting to
/// acknowledged.
fn look(frame: &Frame, speaker: &Speaker<'_>, msg: MsgId) -> Look {
    let token = frame.stage.tokens.iter().find(|token| token.name.msg == msg);
    let slot = || {
        let slots = frame.stage.lanes.iter().flat_map(|lane| &lane.slots);
        slots.into_iter().find(|slot| slot.name.msg == msg)
    };
    let slot = slot();
    Look {
        label: AttrValue::from(speaker.msg(msg)),
        hue: Hue(token.map(|t| t.name.hue).or(slot.map(|s| s.name.hue)).unwrap_or_default()),
        state: token.map(|token| token_state(token.state)).unwrap_or_else(|| {
            slot.and_then(|slot| resting(slot.state)).unwrap_or(TokenState::Acknowledged)
        }),
        size: size::HEAD,
        again: false,
    }
}

/// Renders the causes, newest first. Each links to its time and highlights its subjects.
fn because(
    core: &RunData,
    speaker: &Speaker<'_>,
    explanation: &Explanation,
    words: RuleText,
    on: &Callback<Msg>,
) -> Html {
    let causes = explanation.causes.iter().filter_map(|cause| {
        let step = step(core, speaker, cause.fact, on)?;
        Some(html! {
            <li key={cause.fact} onpointerenter={step.enter} onpointerleave={step.leave} onfocusin={step.focus} onfocusout={step.blur}>
                <span>{ step.sentence }</span>
                { step.link }
            </li>
        })
    });
    let causes: Vec<Html> = causes.collect();
    html! {
        <section class="lately" hidden={causes.is_empty()}>
            <h3 class="section-label">{ words.heading_because() }</h3>
            <ol>{ for causes }</ol>
        </section>
    }
}

/// Renders the rules that apply, with their RocketMQ source locations and constants.
fn rule_card(speaker: &Speaker<'_>, explanation: &Explanation, words: RuleText) -> Html {
    let first = (explanation.rule, &explanation.constants);
    let others = explanation.other_rules().map(|also| (also.rule, &also.constants));
    let cards = [first].into_iter().chain(others).map(|(rule, constants)| {
        let lines = constants.iter().map(|constant| Line {
            name: constant.name.into(),
            value: speaker.constant_value(constant).into(),
        });
        html! {
            <div class="rule">
                <p class="rule-head"><span class="section-label">{ words.heading_rule() }</span><code>{ breakable(rule.source_in(speaker.world.shared.model.version)) }</code></p>
                <p class="rule-name">{ speaker.rule(rule) }</p>
                { table(lines.collect()) }
            </div>
        }
    });
    html! { <>{ for cards }</> }
}
