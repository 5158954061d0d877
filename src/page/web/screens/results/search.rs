//! Fault search view: the user picks guarantees, faults and a budget, and opens what is found.

use std::cell::RefCell;
use std::rc::Rc;

use lockstep_analysis::explore::{FaultKind, Goal};
use lockstep_analysis::guarantee::verdicts;
use lockstep_sim::base::ids::Ms;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{CompareMsg, PlaybackMsg, RunMsg};
use crate::i18n::explore::ExploreText;
use crate::i18n::{number, span};
use crate::playground::job::text::ToolsText;
use crate::playground::job::{Job, SearchSettings, Task};
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::focus;
use crate::web::widgets::job::{Finding, JobHandle, use_job};

/// Maximum number of schedules in one search.
const MAX_RUNS: u32 = 1_000_000;

/// The guarantees on offer. RocketMQ does not promise the absence of duplicates.
const GOALS: [Goal; 3] = [Goal::Order, Goal::OneOwner, Goal::NoLoss];

/// The form, with the numbers as they are typed.
#[derive(Clone, Debug, PartialEq)]
struct Form {
    goals: Vec<Goal>,
    faults: Vec<FaultKind>,
    runs: String,
    seed: String,
}

impl Default for Form {
    fn default() -> Self {
        let (goals, mut faults) = (vec![Goal::Order, Goal::OneOwner], FaultKind::ALL.to_vec());
        // A queue count is changed on purpose, and breaks the order of nearly every scenario.
        faults.retain(|kind| *kind != FaultKind::Resize);
        Self { goals, faults, runs: "1000".into(), seed: "1".into() }
    }
}

impl Form {
    fn settings(&self, texts: ToolsText) -> Result<SearchSettings, String> {
        if self.goals.is_empty() || self.faults.is_empty() {
            return Err(texts.choose_one().into());
        }
        let runs = self.runs.trim().replace(',', "").parse().ok();
        let runs = runs.filter(|runs| (1..=MAX_RUNS).contains(runs));
        Ok(SearchSettings {
            goals: self.goals.clone(),
            faults: self.faults.clone(),
            runs: runs.ok_or_else(|| texts.bad_runs(MAX_RUNS))?,
            seed: self.seed.trim().parse().map_err(|_| texts.bad_seed())?,
        })
    }
}

/// A found scenario that is being opened, and the time of its violation.
type Opening = Rc<RefCell<Option<(Rc<str>, Ms)>>>;

pub(super) struct SearchState {
    form: UseStateHandle<Form>,
    job: JobHandle,
    opening: Opening,
}

#[hook]
pub(super) fn use_search(frame: &Rc<Frame>, on: &Callback<Msg>) -> SearchState {
    let opening: Opening = use_mut_ref(|| None);
    {
        // Explain the violation once the opened scenario has reached it.
        let (opening, frame, on) = (Rc::clone(&opening), Rc::clone(frame), on.clone());
        use_effect_with((Rc::clone(frame.text()), frame.now_ms), move |(text, now_ms)| {
            let has_arrived =
                |(source, at_ms): &mut (Rc<str>, Ms)| source == text && *at_ms <= *now_ms;
            let Some((_, at_ms)) = opening.borrow_mut().take_if(has_arrived) else { return };
            let all = verdicts(&frame.core.read().session);
            let mut breaches = all.iter().filter_map(|verdict| verdict.first);
            if let Some(breach) = breaches.find(|breach| breach.at_ms == at_ms) {
                on.emit(Msg::Run(RunMsg::Explain(breach)));
            }
        });
    }
    SearchState { form: use_state(Form::default), job: use_job(), opening }
}

impl SearchState {
    pub(crate) fn render(&self, frame: &Frame, on: &Callback<Msg>) -> Html {
        let (texts, locale) = (ToolsText(frame.locale), frame.locale);
        let settings = self.form.settings(texts);
        let onsubmit = {
            let (job, settings, source) =
                (self.job.clone(), settings.clone(), Rc::clone(frame.text()));
            Callback::from(move |event: SubmitEvent| {
                event.prevent_default();
                if let Ok(settings) = settings.clone() {
                    job.start(Job {
                        source: source.to_string(),
                        locale,
                        task: Task::Search(settings),
                    });
                }
            })
        };
        let goals = GOALS.map(|goal| {
            self.checkbox(goal, ExploreText(locale).goal(goal), |form| &mut form.goals)
        });
        let faults = FaultKind::ALL.map(|kind| {
            self.checkbox(kind, ExploreText(locale).fault(kind), |form| &mut form.faults)
        });
        let state = &self.job.state;
        let is_found = |text: &Rc<str>| {
            state.findings.iter().flat_map(|found| &found.sources).any(|(_, source)| source == text)
        };
        let progress = self.job.progress().map(|(done, of, left_ms)| {
            let words = ExploreText(locale);
            let unit_ms = if left_ms > 90_000 { 60_000 } else { 1_000 };
            let left = span((left_ms / unit_ms + 1) * unit_ms);
            words.remaining(&words.progress(&number(done.into()), &number(of.into())), &left)
        });
        let is_outdated = state.job.as_ref().is_some_and(|job| *job.source != **frame.text())
            && !is_found(frame.text());
        html! {
            <form class="tool" data-testid="search" {onsubmit}>
                <p class="small muted">{ texts.search_intro() }</p>
                <fieldset><legend class="section-label">{ texts.goals() }</legend>{ for goals }</fieldset>
                <fieldset><legend class="section-label">{ texts.faults() }</legend>{ for faults }</fieldset>
                <div class="tool-actions">
                    { self.number(texts.runs(), |form| &mut form.runs) }
                    { self.number(texts.seed(), |form| &mut form.seed) }
                    <button class="button primary" type="submit" disabled={settings.is_err()}>{ texts.start_search() }</button>
                </div>
                <p class="small" role="alert">{ settings.err() }</p>
                { self.job.status(texts, texts.searching()) }
                <p class="small muted" data-testid="search-progress" hidden={progress.is_none()}>{ progress }</p>
                <p class="small muted" hidden={!is_outdated}>{ texts.outdated() }</p>
                { for state.findings.iter().map(|found| self.result(found, texts, on)) }
            </form>
        }
    }

    fn checkbox<T: Copy + PartialEq + 'static>(
        &self,
        item: T,
        label: &'static str,
        list: fn(&mut Form) -> &mut Vec<T>,
    ) -> Html {
        let mut toggled = (*self.form).clone();
        let chosen = list(&mut toggled);
        let checked = chosen.contains(&item);
        match checked {
            true => chosen.retain(|other| *other != item),
            false => chosen.push(item),
        }
        let form = self.form.clone();
        let onchange = Callback::from(move |_: Event| form.set(toggled.clone()));
        html! { <label><input type="checkbox" {checked} {onchange} />{ label }</label> }
    }

    fn number(&self, label: &'static str, field: fn(&mut Form) -> &mut String) -> Html {
        let value = std::mem::take(field(&mut (*self.form).clone()));
        let form = self.form.clone();
        let oninput = Callback::from(move |event: InputEvent| {
            let mut edited = (*form).clone();
            *field(&mut edited) = event.target_unchecked_into::<HtmlInputElement>().value();
            form.set(edited);
        });
        html! { <label>{ label }<input type="text" inputmode="numeric" {value} {oninput} /></label> }
    }

    fn result(&self, found: &Finding, texts: ToolsText, on: &Callback<Msg>) -> Html {
        let target = found.sources.first().zip(found.evidence.first());
        let target = target.map(|((_, source), (at_ms, ..))| (Rc::clone(source), *at_ms));
        let (opening, on) = (Rc::clone(&self.opening), on.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let Some((source, at_ms)) = target.clone() else { return };
            focus::when_drawn("#panel-body");
            opening.replace(target.clone());
            for msg in [
                Msg::Compare(CompareMsg::End),
                Msg::Run(RunMsg::RunText(source)),
                Msg::Playback(PlaybackMsg::Pause),
                Msg::Playback(PlaybackMsg::SeekTime(at_ms)),
            ] {
                on.emit(msg);
            }
        });
        html! {
            <section class="finding" data-testid="finding">
                <h2>{ found.heading.clone() }</h2>
                <p class="read">{ prose(&found.text) }</p>
                <p class="small muted">{ for found.evidence.iter().map(|(.., text)| text.clone()) }</p>
                <ul>{ for found.notes.iter().map(|line| html! { <li><code>{ line.clone() }</code></li> }) }</ul>
                <button class="button small" type="button" {onclick}>{ texts.open_found() }</button>
            </section>
        }
    }
}
