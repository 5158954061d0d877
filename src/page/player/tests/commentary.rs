//! The playground's sentence, frame by frame.

use std::collections::BTreeSet;

use fastrand::Rng;
use lockstep_scenario::{SetupItem, SetupKey, load};
use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::protocol::command::Command;

use super::Tab;
use crate::fixtures::Page;
use crate::i18n::Locale;
use crate::player::Controller;
use crate::player::commentary::READING_MS;
use crate::playground::{
    Clients, Control, Counters, Headline, NEW_SHOP, Observed, Question, STARTER_READY_MS,
};
use crate::sample::sample;

const MAX_WORDS: usize = 25;
const WATCHED_MS: f64 = 30_000.0;

/// A tab with the playground's sentence, and the faults of that in each frame.
struct Reader {
    tab: Tab,
    controller: Controller,
    /// The headline on the screen, and the real time at which it appeared.
    shown: (Headline, f64),
    /// Whether the user has acted since then.
    has_acted: bool,
    read: Vec<String>,
    faults: BTreeSet<String>,
}

impl Reader {
    fn new(source: &str, at_ms: Ms, locale: Locale) -> Self {
        let Page { mut player, mut controller, .. } = Page::with_script(NEW_SHOP, source, at_ms);
        controller.viewpoint.locale = locale;
        player.play();

        let mut reader = Self {
            tab: Tab::of(player),
            controller,
            shown: (Headline::default(), 0.0),
            has_acted: true,
            read: Vec::new(),
            faults: BTreeSet::new(),
        };
        reader.follow();
        reader
    }

    fn shop() -> Self {
        Self::new(NEW_SHOP, STARTER_READY_MS, Locale::En)
    }

    fn use_control(&mut self, control: &Control) {
        self.controller.use_control(&mut self.tab.player, control);
        self.has_acted |= self.controller.error.take().is_none();
        self.follow();
    }

    fn send(&mut self, series: &str) {
        self.use_control(&send(series));
    }

    fn watch(&mut self, real_ms: f64) {
        let end_ms = self.tab.real_ms + real_ms;
        while self.tab.real_ms < end_ms {
            self.tab.frame();
            self.follow();
        }
    }

    fn follow(&mut self) {
        self.controller.follow(&mut self.tab.player, false, self.tab.real_ms);

        let headline = self.controller.report().headline.clone();
        if headline.is_blank() {
            self.faults.insert(format!("blank after {:?}", self.read.last()));
        }
        if headline.texts() != self.shown.0.texts() {
            self.check_new(&headline);
            self.read.push(headline.texts().join(" ").trim().to_owned());

            let is_countdown = without_seconds(&headline) == without_seconds(&self.shown.0);
            self.shown = (headline, if is_countdown { self.shown.1 } else { self.tab.real_ms });
            self.has_acted = false;
        }
    }

    fn check_new(&mut self, headline: &Headline) {
        let text = headline.texts().join(" ");
        let labels = Vec::from_iter(headline.labels());

        let mut faults = Vec::new();
        if headline.word_count() > MAX_WORDS {
            faults.push("too long".to_owned());
        }
        if BTreeSet::from_iter(&labels).len() < labels.len() {
            faults.push("a message is named twice".to_owned());
        }
        if text.contains("p1")
            || text.contains("master") && !self.tab.player.text().contains("slave")
        {
            faults.push("a name is not in the picture".to_owned());
        }
        if self.is_ahead_of_picture(headline) {
            faults.push("ahead of the picture".to_owned());
        }
        if self.is_too_soon(headline) {
            faults.push(format!("too soon after {:?}", self.read.last()));
        }
        self.faults.extend(faults.iter().map(|fault| format!("{fault}: {text}")));
    }

    /// Whether an outcome is stated while the picture has not reached the state that it is about.
    fn is_ahead_of_picture(&self, headline: &Headline) -> bool {
        let player = &self.tab.player;
        let drawn = player.data().shown_world().clone();
        let [shown, present] = player.with_present(self.controller.viewpoint, |present| {
            [&Observed { world: drawn, ..present.run }, &present.run].map(Counters::of)
        });
        headline.kind != Headline::MOTION && shown.processed != present.processed
    }

    fn is_too_soon(&self, next: &Headline) -> bool {
        let (last, since_ms) = &self.shown;
        let is_continued = last.outcome.is_empty() && next.lead == last.lead;
        let is_paused = next.kind == Headline::ANSWER;
        if self.has_acted || is_continued || is_paused || self.tab.real_ms - since_ms >= READING_MS
        {
            return false;
        }

        // The line of a passage is true only of its motion.
        if last.kind == Headline::MOTION {
            return last.outcome.is_empty();
        }
        let report = self.controller.report();
        self.tab
            .player
            .with_present(self.controller.viewpoint, |present| last.still_holds(present, report))
    }

    fn counters(&self) -> Counters {
        self.controller.report().counters
    }
}

/// Returns the words of a headline that stay while it counts down.
fn without_seconds(headline: &Headline) -> Vec<String> {
    let text = headline.texts().join(" ");
    let words = Vec::from_iter(text.split(|c: char| !c.is_alphanumeric()));
    let is_seconds = |index: usize| words.get(index + 1) == Some(&"s");

    (0..words.len()).filter(|&i| !is_seconds(i)).map(|i| words[i].to_owned()).collect()
}

fn send(series: &str) -> Control {
    Control::Send { series: series.to_owned(), delay_level: 0 }
}

fn listener(value: &str) -> Control {
    Control::Set(SetupItem::Group("billing".into()), SetupKey::Listener, value.to_owned())
}

#[track_caller]
fn assert_no_faults(faults: BTreeSet<String>) {
    assert!(faults.is_empty(), "{}", Vec::from_iter(faults).join("\n"));
}

#[test]
fn the_sentence_of_every_ready_question_can_be_read() {
    let mut faults = BTreeSet::new();
    for question in Question::all() {
        for (clients, locale) in [
            (Clients::Remoting, Locale::En),
            (Clients::Grpc, Locale::En),
            (Clients::Remoting, Locale::Zh),
        ] {
            let (source, at_ms) = question.scenario(clients).unwrap();
            let mut reader = Reader::new(&source, at_ms, locale);
            reader.watch(WATCHED_MS);

            for _ in 0..3 {
                if reader.controller.report().wait_until_ms.is_none() {
                    break;
                }
                reader.controller.skip_wait(&mut reader.tab.player);
                reader.has_acted = true;
                reader.follow();
                reader.has_acted = true;
                reader.watch(WATCHED_MS / 4.0);
            }
            faults.extend(reader.faults);
        }
    }
    assert_no_faults(faults);
}

#[test]
fn a_skipped_wait_takes_its_sentence_with_it() {
    let question = Question::with_id("consumer-crash").unwrap();
    let (source, at_ms) = question.scenario(Clients::Remoting).unwrap();

    for uses_button in [true, false] {
        let mut reader = Reader::new(&source, at_ms, Locale::En);
        let mut last_stated_ms = 0;
        while reader.tab.player.is_playing() {
            reader.watch(1.0);
            if uses_button {
                reader.controller.skip_wait(&mut reader.tab.player);
            }
            if reader.controller.report().headline.outcome.contains("must wait at least 5") {
                last_stated_ms = reader.tab.player.now();
            }
        }

        // The question itself skips the wait at 7 s, and c2 takes over at 62 s.
        assert!((4_000..=7_100).contains(&last_stated_ms), "{uses_button}: {last_stated_ms}");
        assert!(reader.read.iter().any(|text| text.contains("c2 took over")), "{:#?}", reader.read);
    }
}

#[test]
fn the_sentence_can_be_read_whatever_the_user_does() {
    let mut faults = BTreeSet::new();
    for seed in sample(0..100) {
        let mut rng = Rng::with_seed(seed);
        let mut reader = Reader::shop();
        for _ in 0..8 {
            let series = rng.char('A'..='C').to_string();
            let control = match rng.u8(..14) {
                0 => Control::Crash(ClientId(rng.u16(..2))),
                1 => Control::AddConsumer,
                2 => Control::Queues(rng.u16(1..=4)),
                3 => Control::Send { series, delay_level: 2 },
                4 => listener("concurrent"),
                5 => Control::Clients(Clients::Grpc),
                _ => send(&series),
            };
            reader.use_control(&control);
            reader.watch(rng.f64() * 4_000.0);
        }
        faults.extend(reader.faults.iter().map(|fault| format!("seed {seed}: {fault}")));
    }
    assert_no_faults(faults);
}

#[test]
fn a_concurrent_listener_ships_before_the_payment_at_any_ordinary_pace() {
    for pause_ms in [300.0, 1_000.0, 2_000.0] {
        for (value, expected) in [("concurrent", 1), ("orderly", 0)] {
            let mut reader = Reader::shop();
            reader.use_control(&listener(value));
            for _ in 0..3 {
                reader.watch(pause_ms);
                reader.send("A");
            }
            reader.watch(15_000.0);

            let is_stated = reader.read.iter().any(|text| {
                text.contains("A3 was processed before A2") && text.contains("concurrent listener")
            });
            assert_eq!(is_stated, expected > 0, "{value} {pause_ms}: {:#?}", reader.read);
            assert_eq!(reader.counters().out_of_order.min(1), expected, "{value} {pause_ms}");
            assert_eq!(reader.counters().processed, 3);
        }
    }
}

#[test]
fn a_switch_replays_from_the_first_difference() {
    let mut reader = Reader::shop();
    reader.watch(5_000.0);
    let first_send_ms = reader.tab.player.now();
    for _ in 0..3 {
        reader.send("A");
        reader.watch(300.0);
    }
    reader.watch(20_000.0);

    reader.read.clear();
    reader.use_control(&listener("concurrent"));
    assert!((first_send_ms - 1_000..=first_send_ms).contains(&reader.tab.player.now()));
    assert_eq!(reader.read, ["Same actions, replayed with Concurrent."]);

    reader.watch(15_000.0);
    assert!(reader.counters().out_of_order > 0);
    assert!(reader.read.iter().all(|text| !text.contains("difference")), "{:#?}", reader.read);
}

#[test]
fn a_send_during_a_replay_follows_the_replayed_sends_of_its_order() {
    let mut reader = Reader::shop();
    for pause_ms in [300.0, 12_000.0, 5_000.0] {
        reader.send("A");
        reader.watch(pause_ms);
    }
    reader.use_control(&listener("concurrent"));
    reader.send("A");

    let source = reader.tab.player.text();
    let journal = load(&source).unwrap().journal();
    let mut sends: Vec<_> = journal
        .iter()
        .filter_map(|(at_ms, command)| match command {
            Command::Send { messages, .. } => Some((*at_ms, messages[0].label.number)),
            _ => None,
        })
        .collect();
    sends.sort_unstable();
    assert_eq!(Vec::from_iter(sends.iter().map(|(_, number)| *number)), [1, 2, 3, 4]);
}
