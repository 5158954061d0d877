//! Violation report in the Why tab: the messages and time involved, their cause chains, the
//! enabling condition and the rule.

use std::rc::Rc;

use lockstep_analysis::explain::CausalFact;
use lockstep_sim::base::ids::MsgId;
use yew::prelude::*;

use super::cause_chain::step;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::i18n::clock;
use crate::i18n::explain::{BrokenText, RuleText};
use crate::i18n::sentence::Speaker;
use crate::run::data::RunData;
use crate::run::selected_violation::SelectedViolation;
use crate::web::widgets::icon::broken_mark;

/// Renders the report for a guarantee violation.
pub(crate) fn broken(frame: &Frame, violation: &Rc<SelectedViolation>, on: &Callback<Msg>) -> Html {
    let text = BrokenText(frame.locale);
    let core = frame.core.read();
    let speaker = Speaker { world: &violation.world, locale: frame.locale };
    let story = &violation.story;
    let two = !story.earlier.is_empty();
    let back = {
        let (on, event) = (on.clone(), violation.event());
        Callback::from(move |_: MouseEvent| on.emit(Msg::Run(RunMsg::SeekEvent(event))))
    };
    // Show the root cause in only one of the two chains.
    let is_new = |cause: &&CausalFact| !(cause.fact == story.step && story.later.contains(cause));
    let earlier: Vec<CausalFact> = story.earlier.iter().filter(is_new).copied().collect();
    let chains = [(Some(story.breach.msg), &story.later), (story.breach.earlier, &earlier)];
    html! {
        <div key="broken" data-testid="broken">
            <header key="head" class="subject"><h2>{ speaker.story_title(story) }</h2></header>
            <p key="hint" class="small muted">{ text.upwards() }{ two.then(|| frame.locale.pick(" ", "")) }{ two.then(|| text.two_met()) }</p>
            <div key="effect" class="effect">
                { broken_mark(26) }
                <p>{ speaker.story(story) }</p>
                <button class="link tick-link" onclick={back}>{ clock(story.breach.at_ms) }</button>
            </div>
            <div key="chains" class="chains">
                { for chains.into_iter().filter(|(_, facts)| !facts.is_empty()).filter_map(|(msg, facts)| {
                    Some(chain(&core, &speaker, violation, (msg?, facts), on))
                }) }
            </div>
            if let Some(problem) = &story.cause {
                <p key="problem" class="read" data-testid="problem">{ speaker.cause(problem) }</p>
            }
            <div key="rule" class="rule">
                <p class="rule-head"><span class="section-label">{ RuleText(frame.locale).heading_rule() }</span><code>{ story.rule.source_in(speaker.world.shared.model.version) }</code></p>
                <p class="rule-name">{ speaker.rule(story.rule) }</p>
            </div>
        </div>
    }
}

/// Renders the cause chain of one message, newest first.
fn chain(
    core: &RunData,
    speaker: &Speaker<'_>,
    violation: &SelectedViolation,
    (msg, facts): (MsgId, &[CausalFact]),
    on: &Callback<Msg>,
) -> Html {
    let root_cause_label = BrokenText(speaker.locale).root_cause();
    let cards = facts.iter().filter_map(|cause| {
        let step = step(core, speaker, cause.fact, on)?;
        let is_root_cause = cause.fact == violation.story.step;
        Some(html! {
            <li key={cause.fact} class={classes!("step", is_root_cause.then_some("is-guilty"))}
                onpointerenter={step.enter} onpointerleave={step.leave} onfocusin={step.focus} onfocusout={step.blur}>
                { step.link }
                <p>{ step.sentence }</p>
                if is_root_cause { <p class="tick">{ root_cause_label }</p> }
            </li>
        })
    });
    let name = speaker.msg(msg);
    html! { <ol key={name.clone()} class="chain" aria-label={name}>{ for cards }</ol> }
}
