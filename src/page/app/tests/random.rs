//! Seeded random use, with Back, Forward and reloads.

use fastrand::Rng;
use lockstep_sim::base::ids::ClientId;

use super::actions::{recent_texts, stored_titles};
use super::browser::Tab;
use super::{CRASH, POISON, SECRET, own_scenario};
use crate::app::address::{Address, Against};
use crate::app::focus_view::context::Request;
use crate::app::msg::{CompareMsg, Msg, OpenMsg, PanelMsg};
use crate::app::playground::context as playground;
use crate::app::screen::View;
use crate::app::teaching::context::{self as teaching, LessonUse, Purpose};
use crate::i18n::Locale;
use crate::lesson::stops::Stop;
use crate::playground::Control;
use crate::sample::is_whole;
use crate::teaching::draft::stored_lesson;
use crate::teaching::store;

const SESSIONS: u64 = 3;
const WHOLE_SESSIONS: u64 = 120;
const ACTIONS: usize = 40;

#[derive(Clone, Copy, Debug)]
enum Action {
    Back,
    Forward,
    Reload,
    NewTab,
    Link(&'static str),
    Choose(&'static str),
    Course,
    Next,
    Answer,
    Show(View),
    WhatIf,
    Send,
    Crash,
    Undo,
    Reset,
    LeavePlayground,
    New,
    WriteScenario,
    EditScenario,
    Compare,
    EndComparison,
    Share,
    MakeLesson,
    EditLesson,
    PresentTrack,
    StudyTrack,
    LeavePresentation,
}

const ALL: &[Action] = {
    use Action::*;
    &[
        Back,
        Back,
        Forward,
        Reload,
        NewTab,
        Link("#playground"),
        Link("#challenge=3"),
        Link("#what-if=round-robin"),
        Link("#s=05-2-max-reconsume&t=3000"),
        Link("#track=20-minute-talk&slide=5"),
        Choose(POISON),
        Choose(CRASH),
        Course,
        Next,
        Next,
        Answer,
        Show(View::Diagram),
        Show(View::Workbench),
        WhatIf,
        Send,
        Send,
        Crash,
        Undo,
        Reset,
        LeavePlayground,
        New,
        WriteScenario,
        EditScenario,
        Compare,
        EndComparison,
        Share,
        MakeLesson,
        MakeLesson,
        EditLesson,
        PresentTrack,
        StudyTrack,
        LeavePresentation,
    ]
};

/// A user, and what they have saved.
struct User {
    tab: Tab,
    rng: Rng,
    scenarios: Vec<String>,
    lessons: Vec<String>,
    /// The number of titles that have been used.
    titles: usize,
}

impl User {
    fn new_title(&mut self) -> String {
        self.titles += 1;
        format!("Work {} of mine", self.titles)
    }

    /// Whether the screen has a control for an action.
    fn can(&self, action: Action) -> bool {
        let app = &self.tab.app;
        let has_run = !app.shows_course() && !app.is_welcoming();
        let is_slide = app.screen.is_presenting();
        let is_interlude = is_slide && app.position().interlude().is_some();
        let is_single = has_run && !is_interlude && app.comparison.is_none() && !app.is_challenge();

        match action {
            Action::Back | Action::Forward | Action::Reload | Action::NewTab | Action::Link(_) => {
                true
            }
            Action::Choose(_) | Action::Course | Action::New => !is_slide,
            Action::PresentTrack | Action::StudyTrack => !is_slide && !store::tracks().is_empty(),
            Action::Next | Action::WhatIf => {
                has_run
                    && !app.shows_sentence()
                    && app.comparison.is_none()
                    && (!is_interlude || matches!(action, Action::Next))
            }
            Action::Answer => is_single && self.tab.stop() == Stop::Question(0),
            Action::Send | Action::Crash | Action::Undo | Action::Reset => {
                is_single && app.shows_sentence()
            }
            Action::LeavePlayground => app.playground_origin().is_some(),
            Action::Show(_) | Action::Share => has_run && !is_interlude,
            Action::WriteScenario | Action::EditScenario => is_single && !is_slide,
            Action::Compare => is_single && !is_slide && app.state.previous_text.is_some(),
            Action::EndComparison => app.comparison.is_some() && has_run,
            Action::MakeLesson => is_single && !is_slide,
            Action::EditLesson => {
                is_single && !is_slide && stored_lesson(&[self.tab.text()]).is_some()
            }
            Action::LeavePresentation => is_slide,
        }
    }

    fn act(&mut self, action: Action) {
        let tab = &mut self.tab;
        match action {
            Action::Back => tab.back(),
            Action::Forward => tab.forward(),
            Action::Reload => tab.reload(),
            Action::NewTab => *tab = Tab::open(&tab.location().fragment),
            Action::Link(link) => tab.click(link),
            Action::Choose(lesson) => tab.choose(lesson),
            Action::Course => tab.send(Request::Course),
            Action::Next if tab.app.screen.is_presenting() => tab.next_slide(),
            Action::Next => tab.next(),
            Action::Answer => tab.send(Request::Answer(0, 1)),
            Action::Show(view) => tab.send(Request::Show(view)),
            Action::WhatIf => tab.send(Request::WhatIf),
            Action::Send => tab.send_message("A"),
            Action::Crash => tab.control(Control::Crash(ClientId(0))),
            Action::Undo => tab.undo(),
            Action::Reset => tab.send(playground::Request::Reset),
            Action::LeavePlayground => tab.send(Request::LeavePlayground),
            Action::New => tab.send(Msg::Open(OpenMsg::New)),
            Action::WriteScenario => {
                let title = self.new_title();
                self.tab.run(&own_scenario(&title));
                self.scenarios.push(title);
            }
            Action::EditScenario => tab.run(&format!("{}\n# {SECRET}\n", tab.text())),
            Action::Compare => tab.send(Msg::Compare(CompareMsg::Start(Against::Before))),
            Action::EndComparison => tab.send(Msg::Compare(CompareMsg::End)),
            Action::Share => {
                let link = tab.share();
                tab.clipboard.extend([link, tab.app.shared().unwrap().embed_code.clone()]);
            }
            Action::MakeLesson => self.save_lesson(false),
            Action::EditLesson => self.save_lesson(true),
            Action::PresentTrack | Action::StudyTrack => {
                let (_, track) = self.rng.choice(store::tracks()).unwrap();
                let index = self.rng.usize(..track.items.len());
                let is_study = matches!(action, Action::StudyTrack);
                tab.open_track(
                    track,
                    if is_study { Purpose::Study(index) } else { Purpose::Present(index) },
                );
            }
            Action::LeavePresentation => tab.send(Msg::Panel(PanelMsg::Present(false))),
        }

        if self.tab.app.teaching_context().dialog.is_some() {
            self.tab.send(teaching::Request::Show(None));
        }
        self.tab.rest();
    }

    /// The form names the lesson that it replaces.
    fn save_lesson(&mut self, is_edit: bool) {
        let title = self.new_title();
        let draft = self.tab.draft(is_edit);
        let replaced = stored_lesson(&draft.earlier()).map(|lesson| lesson.title(Locale::En));
        assert!(replaced.is_some() || !is_edit);

        let uses = [LessonUse::Present, LessonUse::Share];
        let uses =
            uses.into_iter().chain(replaced.is_none().then_some(LessonUse::AddToTrack(None)));
        let purpose = self.rng.choice(Vec::from_iter(uses)).unwrap();
        if self.tab.finish(draft, &title, purpose) {
            self.lessons.retain(|known| Some(known) != replaced.as_ref());
            self.lessons.push(title);
            self.lessons.sort();
        }
    }

    fn check(&mut self, log: &str) {
        let tab = &mut self.tab;
        let address = match Address::parse(&tab.location().fragment) {
            // A link that is too long for the address bar is in the entry's state.
            Address::Elsewhere => {
                Address::parse(tab.location().state.as_deref().unwrap_or_default())
            }
            address => address,
        };
        assert_eq!(Address::parse(&address.print()), address, "{log}");
        assert_eq!(tab.shown_after_reload(), tab.shown(), "{log}\n{:?}", tab.location());

        let mut lessons = stored_titles().concat();
        lessons.sort();
        assert_eq!(lessons, self.lessons, "{log}");
        let recent = recent_texts().concat();
        for title in &self.scenarios {
            assert!(recent.contains(&format!("title {title}\n")), "{title} is lost: {log}");
        }

        let address_bar = tab.location().fragment.as_str().into();
        for shared in tab.clipboard.drain(..).chain([address_bar]) {
            assert!(!shared.contains(SECRET), "{shared}: {log}");
        }
    }
}

fn session(seed: u64) {
    let tab = Tab::open("#course");
    let rng = Rng::with_seed(seed);
    let mut user = User { tab, rng, scenarios: Vec::new(), lessons: Vec::new(), titles: 0 };

    let mut log = format!("seed {seed}:");
    for _ in 0..ACTIONS {
        let possible: Vec<Action> =
            ALL.iter().copied().filter(|action| user.can(*action)).collect();
        let action = user.rng.choice(possible).unwrap();
        log += &format!(" {action:?}");
        user.act(action);
        user.check(&log);
    }
}

#[test]
fn a_reload_shows_the_same_screen_and_nothing_is_lost_or_leaked() {
    let count = if is_whole() { WHOLE_SESSIONS } else { SESSIONS };
    // Each thread has its own storage.
    let fails =
        |seed: &u64| std::thread::scope(|scope| scope.spawn(|| session(*seed)).join().is_err());
    assert_eq!(Vec::from_iter((0..count).filter(fails)), [0; 0]);
}
