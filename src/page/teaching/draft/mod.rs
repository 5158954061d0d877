//! The draft of "Make a lesson": a title and steps that a form edits, over the source of a run.

mod keep;
mod names;
mod read;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod write;

use lockstep_scenario::{Text, load};
use lockstep_sim::base::ids::Ms;
use serde::{Deserialize, Serialize};

use crate::base::storage;
use crate::base::storage::{Area, File, Kind, title_of};
use crate::i18n::Locale;
use crate::lesson::scenario::Scenario;
use crate::playground::{Proposal, is_shop, moved_step_ms};
pub(crate) use keep::FinishedLesson;
pub(crate) use names::Name;
pub(crate) use write::{DraftError, Problem};

/// The start of a storage key. The title of the run's scenario follows, and a `+` for each
/// other run of that title.
const KEY_PREFIX: &str = "lockstep.lesson-draft.";

const DRAFT: Kind = Kind {
    area: Area::Tab,
    merge: |ours, _| Some(ours.to_owned()),
    export: |_, value| match serde_json::from_str::<Draft>(value) {
        Ok(draft) => File::titled(&draft.print(), "scn"),
        Err(_) => File::titled(value, "json"),
    },
};

/// The copy that outlasts the tab. Each tab also has its own, which no other overwrites.
const SHARED_DRAFT: Kind = Kind { area: Area::Shared, ..DRAFT };

/// A text in the author's language, with the translation of a lesson that has one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Prose {
    text: String,
    chinese: Option<String>,
}

impl Prose {
    pub(crate) fn get(&self, locale: Locale) -> &str {
        self.chinese.as_ref().filter(|_| locale == Locale::Zh).unwrap_or(&self.text)
    }

    pub(crate) fn set(&mut self, locale: Locale, text: String) {
        match &mut self.chinese {
            Some(chinese) if locale == Locale::Zh => *chinese = text,
            _ => self.text = text,
        }
    }

    fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }
}

impl From<&Text> for Prose {
    fn from(text: &Text) -> Self {
        Self { text: text.en.clone(), chinese: text.zh.clone() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Answer {
    pub text: Prose,
    pub is_correct: bool,
    #[serde(default)]
    reason: Prose,
}

/// A question that is asked before its step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Quiz {
    pub question: Prose,
    pub answers: Vec<Answer>,
    /// The time that the source gives it, if it was read from one.
    at_ms: Option<Ms>,
    /// Its lines that the form does not edit.
    other_lines: String,
}

impl Quiz {
    pub(crate) fn new() -> Self {
        Self { answers: vec![Answer::default(); 2], ..Self::default() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Step {
    pub at_ms: Ms,
    pub caption: Prose,
    pub notes: Vec<Prose>,
    pub quiz: Option<Quiz>,
    /// Whether the user has changed it in this draft.
    pub is_edited: bool,
    /// The caption as it was proposed, with the run's original names.
    #[serde(default)]
    proposed: Option<String>,
    /// Its `show` and `callout` lines.
    other_lines: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Draft {
    pub title: Prose,
    #[serde(default)]
    pub names: Vec<Name>,
    /// In time order, at most one for each time.
    pub steps: Vec<Step>,
    /// Whether some steps were written for another version of the run.
    pub has_outdated_steps: bool,
    /// The source that it was made from.
    source: String,
    /// That source without the title, the names and the steps.
    body: String,
    /// The time of the run's first action.
    first_action_ms: Ms,
    /// The earliest end of the run, if the lesson's last step decides the end.
    min_end_ms: Option<Ms>,
    /// The lesson that was last saved from it.
    #[serde(default)]
    saved: Option<String>,
}

impl Draft {
    /// Starts a draft with the scenario's own steps, followed by the proposals for later times.
    pub(crate) fn new(scenario: &Scenario, proposals: Vec<Proposal>) -> Self {
        let mut draft = read::read(scenario);
        let last_ms = draft.steps.last().map(|step| step.at_ms);
        for proposal in proposals.into_iter().filter(|proposal| Some(proposal.at_ms) > last_ms) {
            draft.steps.push(Step {
                at_ms: proposal.at_ms,
                proposed: Some(proposal.caption),
                other_lines: if proposal.is_about_lock { "show locks\n" } else { "" }.to_owned(),
                ..Step::default()
            });
        }
        draft.update_captions();
        draft
    }

    /// Returns the stored draft of this run. If the run has changed since, only its title, its
    /// names and its edited steps are carried over.
    pub(crate) fn restored(mut self) -> Self {
        let Some((_, stored)) = self.stored() else { return self };
        if stored.source == self.source {
            // A stored draft without `names` has them in its body.
            if stored.names.is_empty() {
                return Self { names: self.names, body: self.body, ..stored };
            }
            return stored;
        }

        self.saved = stored.saved;
        self.title = stored.title;
        self.keep_names(stored.names);

        let edited: Vec<Step> = stored.steps.into_iter().filter(|step| step.is_edited).collect();
        let mut taken_ms: Vec<Ms> = edited.iter().map(|step| step.at_ms).collect();
        for step in edited {
            // A step follows its action, unless it would displace another edited one.
            let moved_ms = moved_step_ms(&stored.source, &self.source, step.at_ms);
            let at_ms = moved_ms.filter(|ms| !taken_ms.contains(ms)).unwrap_or(step.at_ms);
            taken_ms.push(at_ms);

            let index = self.add_step(at_ms);
            self.steps[index] = Step { at_ms, ..step };
            self.has_outdated_steps = true;
        }
        self
    }

    /// Adds an empty step unless that time has one. Returns the step's index.
    pub(crate) fn add_step(&mut self, at_ms: Ms) -> usize {
        match self.steps.binary_search_by_key(&at_ms, |step| step.at_ms) {
            Ok(index) => index,
            Err(index) => {
                self.steps.insert(index, Step { at_ms, ..Step::default() });
                index
            }
        }
    }

    pub(crate) fn save(&self) {
        // Strings and integers always serialize.
        let json = serde_json::to_string(self).unwrap_or_default();
        let write = if self.is_saved() { storage::write_quietly } else { storage::write };
        let key = self.key();
        for kind in [&DRAFT, &SHARED_DRAFT] {
            write(kind, &key, &json);
        }
    }

    /// Records that its lesson is saved, and returns the version that this replaces.
    pub(crate) fn finish(&self) -> String {
        Self { saved: Some(self.print()), ..self.clone() }.save();
        self.saved.clone().unwrap_or_else(|| self.source.clone())
    }

    fn is_saved(&self) -> bool {
        self.saved.as_ref().is_some_and(|saved| *saved == self.print())
    }

    /// Returns the stored drafts of runs with the same title, this tab's first.
    fn namesakes(&self) -> Vec<(String, Self)> {
        let title = title_of(&self.source);
        let mut all = Vec::new();
        for area in [Area::Tab, Area::Shared] {
            for key in storage::keys(area, &format!("{KEY_PREFIX}{title}")) {
                let draft = storage::read(area, &key)
                    .and_then(|json| serde_json::from_str::<Self>(&json).ok());
                all.extend(
                    draft
                        .filter(|draft| title_of(&draft.source) == title)
                        .map(|draft| (key, draft)),
                );
            }
        }
        all
    }

    /// Returns the stored draft of this run or of an earlier version of it, with its key.
    fn stored(&self) -> Option<(String, Self)> {
        let mut all = self.namesakes();
        let same = all.iter().position(|(_, draft)| draft.source == self.source);
        let index = same.or_else(|| {
            all.iter().position(|(_, draft)| is_same_run(&draft.source, &self.source))
        })?;
        Some(all.swap_remove(index))
    }

    /// The draft of another run gives way only if its lesson is saved.
    fn key(&self) -> String {
        let own = self
            .stored()
            .or_else(|| self.namesakes().into_iter().find(|(_, draft)| draft.is_saved()));
        match own {
            Some((key, _)) => key,
            None => {
                storage::free_key(Area::Shared, &format!("{KEY_PREFIX}{}", title_of(&self.source)))
            }
        }
    }
}

/// Whether two sources with one title are versions of one run. All runs of the shop have the same
/// title, so they must also ask the same question and share half of the actions of the shorter one.
fn is_same_run(first: &str, second: &str) -> bool {
    if !is_shop(first) {
        return true;
    }
    let (Ok(first), Ok(second)) = (load(first), load(second)) else { return false };

    let [mut own, mut other] = [first.journal(), second.journal()];
    own.retain(|(at_ms, _)| *at_ms > 0);
    other.retain(|(at_ms, _)| *at_ms > 0);

    let shared = own.iter().filter(|action| other.contains(action)).count();
    first.framing.question == second.framing.question && 2 * shared >= own.len().min(other.len())
}
