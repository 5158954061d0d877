//! The root Yew component, [`Root`].

use super::welcome::{is_first_visit, start_tour};
use crate::lesson::scenario::{FIRST, FIRST_TEXT, Scenario, lang};
use crate::lesson::scenes::SceneId;
use crate::lesson::stops::Stop;
use std::rc::Rc;

use gloo_events::EventListener;
use yew::prelude::*;

use super::build_frame::frame;
use super::chunk::{Chunk, Code};
use super::comparison::ComparisonState;
use super::course::{CourseState, Resumed};
use super::fetch::LatestRequest;
use super::focus_view::FocusState;
use super::link::Link;
use super::persistence::Persistence;
use super::slices::Slices;
use super::startup::StartupPhase;
use super::teaching::TeachingState;
use super::view_state::ViewState;
use crate::app::focus_view::context as focus_view;
use crate::app::focus_view::context::FocusView;
use crate::app::frame::Frame;
use crate::app::msg::{Msg, Notice};
use crate::app::settings::Settings;
use crate::app::setup::SetupState;
use crate::app::setup::context as setup;
use crate::app::teaching::context as teaching;
use crate::app::teaching::context::Teaching;
use crate::base::render_schedule::{RenderSchedule, RenderScope};
use crate::lesson::follower::Follower;
use crate::player::{Player, Viewer};
use crate::web::platform::animation_frame::Frames;
use crate::web::platform::body_attributes::Published;
use crate::web::platform::embed::is_embedded;
use crate::web::platform::flush_render;
use crate::web::platform::paint::{Instant, Painter};
use crate::web::screens::workbench::MAX_QUEUES;
use crate::web::screens::workbench::splitter;
use crate::web::widgets::focus;
use crate::web::widgets::focus::FocusKeeper;
use crate::web::widgets::storage::PageWarning;

/// Diagram size in the reference window, used until it is measured.
const DEFAULT_SIZE: (u32, u32) = (1_064, 612);

/// A message to the root component.
pub(super) enum RootMsg {
    Public(Msg),
    Focus(focus_view::Request),
    Playground(crate::app::playground::context::Request),
    Setup(setup::Request),
    Teaching(teaching::Request),
    Resume(Box<Resumed>),
    BookmarksChanged,
    #[cfg(feature = "split")]
    LessonChunk,
    /// The download of the main chunk has ended.
    Chunk(Option<&'static Code>),
}

/// The root component, and the only one that mutates application state.
pub(super) struct Root {
    pub(super) play: Player,
    pub(super) settings: Settings,
    pub(super) state: ViewState,
    /// The frame that the diagram renders.
    pub(super) frame: Rc<Frame>,
    /// The throttled frame that all other components render; lags behind `frame` during playback.
    throttled: Rc<Frame>,
    /// Whether `throttled` describes the session's current position.
    panels_current: bool,
    pub(super) is_first_visit: bool,
    pub(super) schedule: RenderSchedule,
    published: Published,
    pub(super) follower: Follower,
    pub(super) step_views: super::step_view::StepViews,
    pub(super) request: LatestRequest,
    pub(super) painter: Painter,
    pub(super) frames: Frames,
    pub(super) on: Callback<Msg>,
    /// Like `on`, but addresses the second run.
    pub(super) on_second: Callback<Msg>,
    pub(super) comparison: Option<ComparisonState>,
    pub(super) persistence: Persistence,
    pub(super) slices: Slices,
    pub(super) focus: FocusState,
    pub(super) course: CourseState,
    /// Present while the run has the playground's controls.
    pub(super) playground: Option<Box<crate::app::playground::PlaygroundState>>,
    pub(super) setup: SetupState,
    pub(super) teaching: TeachingState,
    pub(super) chunk: Chunk,
    _listeners: Vec<EventListener>,
    keeper: FocusKeeper,
    /// Time of the last animation frame; 0 before the first.
    pub(super) real_ms: f64,
    pub(super) startup: StartupPhase,
    /// False until the first [`Msg::Follow`].
    pub(super) has_read_link: bool,
    /// Whether the scenario was opened by a reload or Back, rather than by a link or a choice.
    pub(super) is_reopened: bool,
}

fn window() -> web_sys::Window {
    web_sys::window().expect("a page has a window")
}

/// Registers the window event listeners.
fn listeners(on: &Callback<Msg>) -> Vec<EventListener> {
    let window = window();
    let listen = |(name, msg): (&'static str, Msg)| {
        let on = on.clone();
        EventListener::new(&window, name, move |_| on.emit(msg.clone()))
    };
    let events = [("hashchange", Msg::Follow), ("pagehide", Msg::Leave)].map(listen);
    flush_render::before_acts(&window).chain(events).collect()
}

impl Component for Root {
    type Message = RootMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let settings = Settings::load();
        let state =
            ViewState { dark: settings.apply(false), size: DEFAULT_SIZE, ..ViewState::default() };
        splitter::restore();
        let is_first_visit = is_first_visit();
        let shows_welcome = is_first_visit || Link::names_welcome();
        let shows_course = Link::names_course() && !shows_welcome;
        let scenario = if shows_welcome || shows_course {
            SceneId::default().scenario()
        } else {
            Scenario::read(FIRST, FIRST_TEXT).expect("a test reads every lesson")
        };
        let mut play = Player::new(Rc::new(scenario));
        let link = ctx.link().clone();
        let send = Callback::from(move |msg: RootMsg| {
            link.send_message(msg);
            flush_render::soon();
        });
        let focus = FocusState::new(send.reform(RootMsg::Focus));
        if shows_welcome {
            start_tour(&mut play);
        } else {
            play.seek_time(0);
        }
        if is_embedded() {
            play.embed();
        }
        let on = send.reform(RootMsg::Public);
        let tick = on.clone();
        let frames = Frames::new(move |real_ms| tick.emit(Msg::Tick(real_ms)));
        ctx.link().send_message(RootMsg::Public(Msg::Follow));
        let keeper = FocusKeeper::default();
        keeper.watch();
        let painter = Painter::default();
        let waker = frames.clone();
        painter.set_waker(move || waker.request());
        let frame = frame(&play, &state, settings, 1, None);
        let mut root = Self {
            focus,
            throttled: Rc::clone(&frame),
            panels_current: true,
            is_first_visit,
            frame,
            schedule: RenderSchedule::default(),
            published: Published::default(),
            follower: Follower::default(),
            step_views: Default::default(),
            request: LatestRequest::default(),
            play,
            settings,
            state,
            painter,
            frames,
            _listeners: listeners(&on),
            course: CourseState::new(shows_course, send.clone()),
            playground: None,
            setup: SetupState::new(send.reform(RootMsg::Setup)),
            teaching: TeachingState::new(send.reform(RootMsg::Teaching)),
            chunk: Chunk::request(send.clone()),
            on_second: on.reform(|msg| Msg::InSecond(Box::new(msg))),
            on,
            comparison: None,
            persistence: Persistence::new(send.reform(|()| RootMsg::BookmarksChanged)),
            slices: Slices::default(),
            keeper,
            real_ms: 0.0,
            startup: StartupPhase::default(),
            has_read_link: false,
            is_reopened: false,
        };
        root.update_focus_view(false);
        root
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: RootMsg) -> bool {
        if let RootMsg::Public(Msg::Tick(real_ms)) = msg {
            let render = self.tick(real_ms) | self.update_progress();
            self.persist();
            return render;
        }
        self.frames.request();
        let walks = matches!(&msg, RootMsg::Public(msg) if msg.walks()) && self.shows_workbench();
        let was_open = self.state.panel_open;
        let awaited_link = self.awaits_link();
        self.has_read_link |= matches!(msg, RootMsg::Public(Msg::Follow));
        let render =
            self.route(msg) | self.update_playground() | (awaited_link != self.awaits_link());
        if let Some(code) = self.chunk.code {
            (code.follow_track)(self);
        }
        self.persist();
        if render {
            self.rebuild_frame();
            if was_open && !self.state.panel_open {
                focus::leave_panel();
            }
            match walks && !self.play.is_playing() && self.throttled.is_past_of(&self.frame) {
                true => self.schedule.hurry(),
                false => self.refresh_throttled(),
            }
            self.keeper.soon();
        }
        render | self.update_progress()
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        let teaching = self.teaching_context();
        let page = self.page(&teaching);
        html! {
            <ContextProvider<Teaching> context={teaching}>
            <ContextProvider<FocusView> context={self.focus.shared.clone()}>
                { page }
                <>{ self.chunk.code.map(|code| (code.teaching)(self, &self.throttled)) }</>
                { self.chunk_indicator() }
                <PageWarning locale={self.throttled.locale} is_hidden={self.throttled.presenting} />
            </ContextProvider<FocusView>>
            </ContextProvider<Teaching>>
        }
    }

    fn rendered(&mut self, _ctx: &Context<Self>, _first: bool) {
        self.painter.renew();
        self.paint();
        self.publish();
    }
}

impl Root {
    /// Passes a message to its handler. Returns whether to render.
    fn route(&mut self, msg: RootMsg) -> bool {
        let (scenario, was_playground) =
            (Rc::clone(self.play.scenario()), self.play.is_playground());
        let render = match msg {
            RootMsg::Public(msg) => self.handle_public(msg),
            RootMsg::Focus(request) => {
                self.handle_focus(request);
                true
            }
            RootMsg::Resume(resumed) => {
                self.resume(*resumed);
                true
            }
            RootMsg::Playground(_) | RootMsg::Setup(_) => self.send_to_chunk(msg),
            RootMsg::Teaching(_) => return self.send_to_chunk(msg),
            #[cfg(feature = "split")]
            RootMsg::LessonChunk => true,
            RootMsg::Chunk(code) => {
                self.receive_chunk(code);
                true
            }
            RootMsg::BookmarksChanged => return self.play.bookmarks_mut().reload(),
        };
        // The playground leaves the position in a track as it is.
        if !Rc::ptr_eq(&scenario, self.play.scenario())
            && !was_playground
            && !self.play.is_playground()
        {
            self.find_in_course();
        }
        self.record_own_lesson();
        render
    }

    /// Handles a public message, and animates it if it is a step. Returns whether to render.
    fn handle_public(&mut self, msg: Msg) -> bool {
        let is_animated = matches!(msg.inner(), Msg::StepForward(_) | Msg::NextDue | Msg::Do(_))
            || matches!(msg, Msg::SeekStep(step) if self.play.is_next_step(step));
        self.follow_message(&msg);
        self.leave_results_for(&msg);
        self.plan_seek_to_divergence(&msg);
        let render = self.dispatch(msg);
        if is_animated {
            self.play.animate_step();
        }
        render
    }

    fn page(&self, teaching: &Teaching) -> Html {
        if self.awaits_link() {
            return Html::default();
        }

        let frame = &self.throttled;
        let page = self.embed_view(frame).or_else(|| self.course_page(frame, teaching));
        page.unwrap_or_else(|| self.run_page(frame, teaching))
    }

    /// Handles an animation frame. Returns whether to render.
    fn tick(&mut self, real_ms: f64) -> bool {
        self.real_ms = real_ms;
        let playing = self.play.is_playing();
        let was_seeking = self.play.is_seeking();
        let sliced = self.run_slice();
        // Playback waits for a seek, and resumes after the frame that shows its result.
        let advances = !was_seeking && !self.play.is_seeking() && !self.awaits_link();
        let second = self.comparison.as_ref().and_then(|comparison| comparison.selection);
        let viewer =
            Viewer { lang: lang(self.settings.locale), selection: [self.state.selection, second] };
        let changes = if advances { self.play.frame(real_ms, viewer) } else { Default::default() };

        let stops = playing != self.play.is_playing();
        let started = self.advance_startup();
        let is_reported = self.update_playground();
        let step = self.play.scenario().step_at(self.play.caption_ms());
        let is_new_step = advances && self.frame.step != step || changes.has_new_scene;
        let turn = if stops || sliced || started || is_reported || is_new_step {
            RenderScope::All
        } else if changes.has_new_picture {
            RenderScope::Diagram
        } else {
            self.schedule.turn(real_ms, changes.has_run_events)
        };
        let mut is_throttled_due = turn != RenderScope::Diagram;
        match turn {
            // Painting the clock would take time from a seek.
            RenderScope::Paint if self.play.is_seeking() => return false,
            RenderScope::Paint => {
                self.paint();
                return false;
            }
            RenderScope::Calm => {}
            RenderScope::Diagram | RenderScope::All => {
                // A wave changes the picture, but not the position that the panels describe.
                let was_current = self.panels_current && !playing;
                is_throttled_due |= self.rebuild_frame();
                self.panels_current = was_current;
            }
        }
        if is_throttled_due {
            self.refresh_throttled();
            if !playing {
                // The step may have removed the focused element.
                self.keeper.soon();
            }
        }
        true
    }

    /// Brings the throttled frame up to date with the diagram's frame.
    fn refresh_throttled(&mut self) {
        self.schedule.caught_up(self.real_ms);
        self.throttled = Rc::clone(&self.frame);
        self.panels_current = true;
    }

    /// Rebuilds the diagram's frame from the current state. Returns whether the focus view's caption
    /// has to follow at once.
    fn rebuild_frame(&mut self) -> bool {
        self.schedule.drawn(self.real_ms);
        self.panels_current = false;
        self.play.publish_pacing();
        if let Some(events) = self.play.pause_at_event_limit() {
            self.state.notice = Some(Notice::CutShort(events));
        }
        self.note_welcomed();
        if !self.play.is_seeking() && !self.play.is_playground() {
            self.follow_lesson();
        }
        let last_step = self.frame.step;
        let (revision, comparison) = (self.frame.revision + 1, self.comparison.as_mut());
        self.frame = frame(&self.play, &self.state, self.settings, revision, comparison);
        self.play.note_caption();
        self.schedule.keep_steady(self.frame.diagram.queues.len() > MAX_QUEUES);
        self.schedule.set_travelling(self.play.diagram_ms().is_some());
        if !self.course.is_open && !self.play.is_playground() {
            self.record_progress();
        }
        let has_changed = self.update_focus_view(self.frame.step != last_step);
        self.record_position();
        has_changed
    }

    /// Switches to the consumer group that the lesson discusses when the step or question changes.
    pub(super) fn follow_lesson(&mut self) {
        if let Some(Stop::Step(step)) = self.destination() {
            return self.follow_destination(step);
        }

        let (play, shown) = (&self.play, self.state.group);
        let place = (play.run_number(), play.step(), play.asked());
        // Like a group, a topic that the user chose stays until the next step.
        let moves = self.follower.moves(place);
        self.state.topic = self.state.topic.filter(|_| !moves);
        let core = play.data();
        let followed = self.follower.follow(place, play.scenario(), &core.session, shown);
        drop(core);
        self.state.group = followed.unwrap_or(shown);
        self.follow_declaration(moves);
    }

    fn paint(&self) {
        self.play.tell_now();
        self.painter.set_diagram_ms(self.play.diagram_ms());
        let again = self.painter.paint(&Instant {
            now_ms: self.play.displayed_ms(),
            real_ms: self.real_ms,
            playing: self.play.is_playing(),
            speed: self.play.speed(),
            revision: self.frame.revision,
        });
        if again || self.play.is_playing() || self.play.is_animating() || self.schedule.is_behind()
        {
            self.frames.request();
        }
    }

    /// Publishes the playback state as data attributes of the body, for tests and embedding pages.
    /// The hash is present only while playback is paused, no seek or download is pending and all
    /// components show the current frame.
    fn publish(&mut self) {
        let frame = &self.frame;
        if self.awaits_link() || (!frame.playing && !self.panels_current) {
            return self.published.withdraw_hash();
        }
        let is_settled =
            !frame.playing && !self.play.is_seeking() && self.startup == StartupPhase::Over;
        let hash = is_settled.then(|| format!("{:016x}", self.play.data().session.hash()));
        self.published.write([
            frame.event.to_string(),
            frame.now_ms.to_string(),
            frame.playing.to_string(),
            self.play.run_number().to_string(),
            frame.scenario.id.to_string(),
            hash.unwrap_or_default(),
        ]);
    }
}
