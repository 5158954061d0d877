//! A ready question plays to its answer, and stays there.

use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};

use super::Tab;
use crate::fixtures::Page;
use crate::i18n::Locale;
use crate::player::Controller;
use crate::playground::fix::find;
use crate::playground::{Clients, Headline, NEW_SHOP, Question};

const MAX_WORDS: usize = 20;
/// The real time within which every question is answered.
const PATIENCE_MS: f64 = 45_000.0;

struct Asker {
    tab: Tab,
    controller: Controller,
    /// Every text that has stood below the diagram.
    read: Vec<String>,
}

impl Asker {
    fn new(question: Question, clients: Clients) -> Self {
        let (source, at_ms) = question.scenario(clients).unwrap();
        let Page { player, controller, .. } = Page::with_script(NEW_SHOP, &source, at_ms);
        Self { tab: Tab::of(player), controller, read: Vec::new() }
    }

    /// Presses Play, and returns the headline at which playback pauses.
    fn play(&mut self) -> Headline {
        let end_ms = self.tab.real_ms + PATIENCE_MS;
        self.tab.player.play();

        while self.tab.player.is_playing() || !self.controller.is_report_complete() {
            assert!(self.tab.real_ms < end_ms, "no answer after {:#?}", self.read);
            self.tab.frame();
            self.controller.follow(&mut self.tab.player, false, self.tab.real_ms);

            self.read.push(self.controller.report().headline.texts().join(" "));
            self.read.dedup();
        }
        self.controller.report().headline.clone()
    }
}

fn cases() -> impl Iterator<Item = (Question, Clients)> {
    Question::all().iter().flat_map(|question| {
        let count = if question.clients().is_some() { 1 } else { 2 };
        [Clients::Remoting, Clients::Grpc].into_iter().take(count).map(|one| (*question, one))
    })
}

#[test]
fn every_question_pauses_at_its_answer_and_play_repeats_it() {
    for (question, clients) in cases() {
        let mut asker = Asker::new(question, clients);
        let answer = asker.play();
        let answer_ms = asker.tab.player.now();
        assert_eq!(answer.kind, Headline::ANSWER, "{}", question.id);
        assert!(answer.word_count() <= MAX_WORDS, "{answer:?}");

        let source = asker.tab.player.text();
        let mut page = Page::new(&source, answer_ms);
        assert!(page.holds(question.condition()), "{}", question.id);
        page.controller.viewpoint.locale = Locale::Zh;
        let chinese = page.report().headline;
        assert!(
            chinese.outcome.ends_with('。') && chinese.word_count() <= MAX_WORDS,
            "{chinese:?}"
        );

        let texts = asker.read.len();
        assert_eq!((asker.play(), asker.tab.player.now()), (answer, answer_ms));
        assert!(asker.read.len() > texts + 1, "{}", question.id);
    }
}

#[test]
fn only_a_question_about_routing_tells_the_choice_of_a_queue() {
    for (id, is_told) in [("round-robin", true), ("poison-message", false)] {
        let mut asker = Asker::new(Question::with_id(id).unwrap(), Clients::Remoting);
        asker.play();
        assert_eq!(asker.read.iter().any(|text| text.contains("selects")), is_told, "{id}");
    }
}

#[test]
fn fix_it_leads_with_the_first_advice_of_diagnose() {
    let mut faults = Vec::new();
    for (question, clients) in cases() {
        let mut asker = Asker::new(question, clients);
        asker.play();
        let source = asker.tab.player.text();
        let concern = asker.controller.report().board.concern.expect("an answer has Fix it");
        let fixes = find(&source, concern, asker.tab.player.now(), Locale::En).unwrap();

        let program = load(&source).unwrap();
        let session = play(&program);
        let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), program.until_ms);
        let speaker = Speaker { world: session.world(), locale: Locale::En };
        let printed = speaker.diagnosis_answer(&session, &diagnosis);

        // Without a remedy, the diagnosis has at most the general advice that Fix it gives too.
        let first = printed.iter().skip_while(|line| *line != "What to do:").nth(1);
        let first =
            first.map(|line| line.trim().trim_start_matches("A trade-off, not a recommendation: "));
        let setting = fixes[0].setting.trim_start_matches("A trade-off, not a recommendation: ");
        if first.is_some_and(|line| !setting.starts_with(line) && !line.ends_with(setting)) {
            faults.push(format!("{} {clients:?}: {setting} / {first:?}", question.id));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
