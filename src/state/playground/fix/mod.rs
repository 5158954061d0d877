//! "Fix it": the diagnosis's remedies for the problem that the sentence reports, each as a source
//! with its figures.

mod figures;
mod text;

pub(crate) use figures::Figure;
use lockstep_analysis::counterfactual::{source_with_change, Change};
use lockstep_analysis::diagnose::{Diagnosis, Issue, Remedy, RemedyKind};
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::sentence::Speaker;
use lockstep_i18n::Locale;
use lockstep_scenario::{extend_run, load, play};
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use serde::{Deserialize, Serialize};
pub(crate) use text::FixText;

use super::Concern;

const MAX_FIXES: usize = 3;
/// A replay starts this long before its first difference.
const LEAD_IN_MS: Ms = 1_000;
/// A run goes on for this long after a retry limit has been reached.
const AFTER_LIMIT_MS: Ms = 60_000;

/// A remedy in words. Backticks mark code.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Fix {
    pub title: String,
    pub rating: Rating,
    /// RocketMQ's settings, or else what to do.
    pub setting: String,
    /// The steps that have no Java snippet.
    pub instructions: String,
    pub cost: String,
    pub code: String,
    /// Empty for advice, which cannot be replayed.
    pub source: String,
    pub figures: Vec<Figure>,
    /// The time from which the replay is worth watching.
    pub from_ms: Ms,
    /// The time at which the figures were taken.
    pub until_ms: Ms,
}

/// A fix that is being tried, as a browser tab stores it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct TriedFix {
    pub fix: Fix,
    /// The source without it.
    pub before: String,
}

/// The kinds of fix, best first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Rating {
    Recommended,
    Alternative,
    TradeOff,
    Partial,
    #[default]
    Advice,
}

struct Finder<'a> {
    source: &'a str,
    session: &'a Session,
    diagnosis: &'a Diagnosis,
    speaker: Speaker<'a>,
    text: FixText,
    now_ms: Ms,
}

/// Returns at least one fix or piece of advice; `None` if the source is invalid or its run too long.
pub(crate) fn find(source: &str, concern: Concern, now_ms: Ms, locale: Locale) -> Option<Vec<Fix>> {
    let (session, until_ms) = played(source)?;
    let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), until_ms);
    let speaker = Speaker { world: session.world(), locale };
    let text = FixText(locale);
    let finder = Finder { source, session: &session, diagnosis: &diagnosis, speaker, text, now_ms };

    let [issues, related] = issues_of(&diagnosis, concern);
    let mut fixes = Vec::from_iter(finder.plan(&issues));
    let mut seen: Vec<&Remedy> =
        diagnosis.plan.steps.iter().filter(|_| !fixes.is_empty()).collect();
    fixes.extend(finder.singles(&issues, &mut seen));
    fixes.extend(finder.singles(&related, &mut seen));

    let is_helped = fixes.iter().any(|fix| {
        matches!(fix.rating, Rating::Recommended | Rating::Advice)
            || !fix.figures.iter().any(Figure::remains)
    });
    if !is_helped {
        let advice = issues.first().and_then(|issue| finder.speaker.general_advice(issue));
        let [setting, cost] =
            advice.map_or(text.without_issue(concern), |advice| [advice, ""]).map(str::to_owned);
        fixes.push(Fix {
            title: text.in_application().to_owned(),
            setting,
            cost,
            ..Fix::default()
        });
    }

    fixes.truncate(MAX_FIXES);
    Some(fixes)
}

/// Returns the run of a source and its end, unless a limit cuts it short.
fn played(source: &str) -> Option<(Session, Ms)> {
    let program = load(source).ok()?;
    let session = play(&program);
    (!session.is_cut_short(program.until_ms)).then_some((session, program.until_ms))
}

/// Returns the issues with the symptoms of a concern, and those that cite one of their facts. A wait
/// that has none of its own symptoms may lead to any other.
fn issues_of(diagnosis: &Diagnosis, concern: Concern) -> [Vec<&Issue>; 2] {
    let is_own =
        |issue: &&Issue| issue.symptoms.iter().any(|one| concern.symptoms().contains(&one.kind));
    let (own, mut others): (Vec<&Issue>, Vec<&Issue>) = diagnosis.issues.iter().partition(is_own);
    if own.is_empty() && matches!(concern, Concern::Stall | Concern::Backlog | Concern::Failures) {
        return [others, Vec::new()];
    }

    let is_cited = |fact: &u32| own.iter().any(|issue| issue.evidence.contains(fact));
    others.retain(|other| other.evidence.iter().any(is_cited));
    [own, others]
}

impl Finder<'_> {
    /// Returns the diagnosis's plan, if it reduces a symptom of the issues.
    fn plan(&self, issues: &[&Issue]) -> Option<Fix> {
        // A plan can escape by its timing what only the application can prevent.
        let remedies = &issues.first()?.remedies;
        if remedies.iter().any(|one| one.change.is_none())
            && !remedies.iter().any(|one| one.is_recommended)
        {
            return None;
        }

        let plan = &self.diagnosis.plan;
        let mut symptoms = issues.iter().flat_map(|issue| &issue.symptoms);
        symptoms.find(|symptom| plan.effects.iter().any(|effect| effect.kind == symptom.kind))?;

        let fix =
            self.measure(self.describe(&plan.steps), self.diagnosis.planned_source(self.source)?)?;
        let is_partial = fix.figures.iter().any(|one| one.before == one.after);
        Some(Fix { rating: if is_partial { Rating::Partial } else { Rating::Recommended }, ..fix })
    }

    /// Returns the remedies of some issues that have not been `seen`, best first.
    fn singles<'r>(&self, issues: &[&'r Issue], seen: &mut Vec<&'r Remedy>) -> Vec<Fix> {
        let mut fixes = Vec::new();
        for remedy in issues.iter().flat_map(|issue| &issue.remedies) {
            if seen.iter().all(|known| (known.kind, &known.change) != (remedy.kind, &remedy.change))
            {
                fixes.extend(self.single(remedy));
                seen.push(remedy);
            }
        }
        fixes.order_by_key(|fix| fix.rating);
        fixes
    }

    fn single(&self, remedy: &Remedy) -> Option<Fix> {
        let fix = self.describe(std::slice::from_ref(remedy));
        let Some(change) = &remedy.change else { return Some(fix) };

        let mut source = source_with_change(self.source, change, self.now_ms)?;
        if let Some(at_ms) = remedy.resumes_at_ms.filter(|_| !change.is_now()) {
            source = extend_run(&source, at_ms + AFTER_LIMIT_MS).unwrap_or(source);
        }

        let fix = self.measure(fix, source)?;
        let rating = if remedy.is_harmful
            || remedy.kind.is_trade_off()
            || fix.figures.iter().any(Figure::is_worse)
        {
            Rating::TradeOff
        } else if fix.figures.iter().any(Figure::remains) {
            Rating::Partial
        } else {
            Rating::Alternative
        };
        Some(Fix { rating, ..fix })
    }

    fn describe(&self, steps: &[Remedy]) -> Fix {
        let mut titles = Vec::new();
        let mut settings = Vec::new();
        let mut instructions = Vec::new();
        let mut costs = Vec::new();
        let mut code = Vec::new();

        for step in steps {
            let words = if steps.len() > 1 {
                self.speaker.step_of(&self.diagnosis.plan, step)
            } else {
                self.speaker.plan_step(step)
            };
            // The wait is part of a graceful shutdown.
            if titles.is_empty() || step.kind != RemedyKind::AwaitTermination {
                titles.push(self.text.title(step.kind));
            }
            let is_setting =
                step.change.as_ref().is_some_and(|change| !matches!(change, Change::Now(_)));
            let name = self.text.setting(step, words.code_label).filter(|_| is_setting);
            settings.push(name.unwrap_or_else(|| words.setting.clone()));
            if words.code_label != "Java" {
                instructions.push(words.setting);
            }
            costs.extend(words.trade_off);
            code.extend(words.code);
        }
        code.dedup();

        let space = self.text.0.pick(" ", "");
        Fix {
            title: titles.join(" + "),
            setting: settings.join(" · "),
            instructions: instructions.join(space),
            cost: costs.join(space),
            code: code.join("\n"),
            ..Fix::default()
        }
    }

    /// Adds the figures of the very source that "Try it" opens. Returns `None` if none improves.
    fn measure(&self, fix: Fix, source: String) -> Option<Fix> {
        let (after, until_ms) = played(&source)?;
        let longer;
        let mut before = self.session;
        if until_ms > self.diagnosis.summary.until_ms {
            (longer, _) = played(&extend_run(self.source, until_ms).ok()?)?;
            before = &longer;
        }

        let figures = Figure::all([before, &after], until_ms, self.text);
        if !figures.iter().any(Figure::is_improved) {
            return None;
        }

        // An idempotent listener gets the same calls, so it differs only in its first duplicate.
        let first_repeat =
            || self.diagnosis.symptoms().find_map(|one| second_call_ms(before, one.example));
        let at_ms =
            first_difference_ms(before, &after).or_else(first_repeat).unwrap_or(self.now_ms);
        Some(Fix { source, figures, from_ms: (at_ms - LEAD_IN_MS).max(0), until_ms, ..fix })
    }
}

/// Iterates over the facts that move a message or stop a node.
fn visible(session: &Session) -> impl Iterator<Item = &FactRecord> {
    session.facts().iter().filter(|record| {
        matches!(
            record.fact,
            Fact::MessageStored { .. }
                | Fact::MessageLost { .. }
                | Fact::SendFailed { .. }
                | Fact::HandlingStarted { .. }
                | Fact::HandlingEnded { .. }
                | Fact::ConsumerStopped { .. }
                | Fact::BrokerStarted { .. }
        )
    })
}

fn first_difference_ms(before: &Session, after: &Session) -> Option<Ms> {
    let pairs = visible(before).zip(visible(after));
    let shared = pairs.take_while(|(a, b)| (a.at_ms, a.fact) == (b.at_ms, b.fact)).count();
    [before, after].into_iter().filter_map(|run| Some(visible(run).nth(shared)?.at_ms)).min()
}

fn second_call_ms(session: &Session, message: MsgId) -> Option<Ms> {
    let mut calls = session
        .facts()
        .iter()
        .filter(|one| matches!(one.fact, Fact::HandlingStarted { msg, .. } if msg == message));
    Some(calls.nth(1)?.at_ms)
}
