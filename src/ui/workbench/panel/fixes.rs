//! Suggested fixes for the selected entity or violation. On request, each fix is simulated in a
//! branch and its outcome is compared with the original. The run is unchanged until the user
//! applies a fix.

use std::rc::Rc;

use lockstep_analysis::counterfactual::{verified_fixes_at, Attempt, Change, Counterfactual};
use lockstep_analysis::explain::{why, About, Run};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::world::World;
use lockstep_view::compare::Side;
use web_sys::Element;
use yew::prelude::*;

use super::lesson_intro::prose;
use crate::i18n::compare::CompareText;
use crate::i18n::explain::{BrokenText, ChangeText, RuleText};
use crate::i18n::sentence::Speaker;
use crate::i18n::Locale;
use crate::state::lesson::scenario::Scenario;
use crate::state::msg::{Against, Msg};
use crate::state::run::{RunData, RunHandle};
use crate::state::selected_violation::SelectedViolation;
use crate::ui::focus;

/// The target of the suggested fixes.
#[derive(Clone, Debug)]
pub enum FixTarget {
    /// An entity at the current time.
    About(About),
    /// A guarantee violation, at the time it occurred.
    Told(Rc<SelectedViolation>),
}

impl PartialEq for FixTarget {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::About(a), Self::About(b)) => a == b,
            (Self::Told(a), Self::Told(b)) => Rc::ptr_eq(a, b),
            _ => false,
        }
    }
}

impl FixTarget {
    /// Returns the world at `now_ms`, or at the time of the violation.
    fn world(&self, core: &RunData, now_ms: Ms) -> World {
        match self {
            Self::About(_) => core.world_at(now_ms),
            Self::Told(violation) => violation.world.clone(),
        }
    }

    /// Returns the fixes that have their predicted effect. Immediate commands are applied at
    /// `now_ms`.
    fn fixes(&self, core: &RunData, now_ms: Ms) -> Vec<(Counterfactual, Attempt)> {
        let world = self.world(core, now_ms);
        match self {
            Self::About(about) => {
                let ledger = core.ledger();
                let run = Run { world: &world, ..Run::of(&core.session, &ledger) };
                let changes = why(&run, *about).map(|e| e.counterfactuals).unwrap_or_default();
                verified_fixes_at(&core.session, &world, &changes)
            }
            Self::Told(violation) => {
                verified_fixes_at(&core.session, &world, &violation.story.would_keep)
            }
        }
    }
}

/// The point at which trial runs branch off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BranchPoint {
    /// Generation of the run.
    pub generation: u32,
    /// Event index.
    pub event: u32,
    /// Time at which immediate commands are applied, in ms; at or after that event.
    pub now_ms: Ms,
}

/// Properties of the suggested fixes section.
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The run.
    pub core: RunHandle,
    /// The running scenario.
    pub scenario: Rc<Scenario>,
    /// Language.
    pub locale: Locale,
    /// Target of the fixes.
    pub of: FixTarget,
    /// Branch point. Results are valid only for this point.
    pub at: BranchPoint,
    /// Side of the comparison, if any. Fixes to the second run cannot be compared with it.
    pub side: Option<Side>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// Verified fixes, with the target and branch point they were computed for.
struct VerifiedFixes {
    of: FixTarget,
    at: BranchPoint,
    fixes: Vec<(Counterfactual, Attempt)>,
}

/// The suggested fixes section of the Why tab.
#[function_component]
pub fn SuggestedFixes(props: &Props) -> Html {
    let Props { core, scenario, locale, of, at, side, on } = props;
    let section = use_node_ref();
    let texts = ChangeText(*locale);
    let tried = use_state(|| None::<Rc<VerifiedFixes>>);
    let onclick = {
        let (core, of, at) = (core.clone(), of.clone(), *at);
        let (on, tried, section) = (on.clone(), tried.clone(), section.clone());
        Callback::from(move |_: MouseEvent| {
            // The results replace the button, so move the focus to the section.
            if let Some(section) = section.cast::<Element>() {
                focus::focus(&section);
            }
            on.emit(Msg::Pause);
            let core = core.read();
            // The clock may have advanced since the last render.
            let at = match of {
                FixTarget::About(_) => BranchPoint {
                    generation: core.generation,
                    event: core.session.event(),
                    now_ms: core.now_ms.get(),
                },
                FixTarget::Told(_) => at,
            };
            let fixes = of.fixes(&core, at.now_ms);
            tried.set(Some(Rc::new(VerifiedFixes { of: of.clone(), at, fixes })));
        })
    };
    let known = tried.as_ref().filter(|t| t.of == *of && t.at == *at);
    let (heading, nothing) = match of {
        FixTarget::About(_) => (RuleText(*locale).heading_moves(), texts.none()),
        FixTarget::Told(_) => {
            (BrokenText(*locale).would_keep(), BrokenText(*locale).nothing_keeps())
        }
    };
    let core = core.read();
    let body = match known {
        None => html! {
            <button class="button small" {onclick} data-testid="try">{ texts.attempt() }</button>
        },
        Some(tried) if tried.fixes.is_empty() => html! { <p class="small">{ nothing }</p> },
        Some(tried) => {
            let world = of.world(&core, at.now_ms);
            let speaker = Speaker { world: &world, locale: *locale };
            let journal = core.session.journal();
            let quoted = |index| scenario.quote(journal, index);
            let items = tried.fixes.iter().enumerate().map(|(place, (one, attempt))| {
                html! {
                    <li key={place}>
                        <p class="move-change">{ prose(&speaker.change_of(&one.change, journal, &quoted)) }</p>
                        <p class="small muted">{ speaker.effect(one, attempt) }</p>
                        <p class="move-deeds">{ carry_out(&one.change, texts, on) }{ (*side != Some(Side::Second)).then(|| beside(&one.change, *locale, on)) }</p>
                    </li>
                }
            });
            let beside = side.map(|side| match side {
                Side::First => CompareText(*locale).takes_place(),
                Side::Second => CompareText(*locale).of_second(),
            });
            html! {<>
                <ol key="moves" class="moves" data-testid="moves">{ for items }</ol>
                <p key="beside" class="small muted" hidden={beside.is_none()} data-testid="beside">{ beside }</p>
            </>}
        }
    };
    html! {
        <section ref={section} class="moves-section" tabindex="-1">
            <h3 class="section-label">{ heading }</h3>
            { body }
        </section>
    }
}

/// Renders a button that compares the fixed run with the current one.
fn beside(change: &Change, locale: Locale, on: &Callback<Msg>) -> Html {
    let (change, on) = (change.clone(), on.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        on.emit(Msg::Compare(Against::Tried(Box::new(change.clone()))));
    });
    html! { <button class="button small" {onclick}>{ CompareText(locale).tried() }</button> }
}

/// Renders a button that applies a fix to the current run, if it consists of immediate commands.
fn carry_out(change: &Change, texts: ChangeText, on: &Callback<Msg>) -> Html {
    let Change::Now(commands) = change else { return Html::default() };
    let (commands, on) = (commands.clone(), on.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        // Applying a fix invalidates the results and removes this button, so move the focus.
        focus::panel();
        on.emit(Msg::Do(commands.as_slice().into()));
    });
    html! { <button class="button small" {onclick}>{ texts.carry_out() }</button> }
}
