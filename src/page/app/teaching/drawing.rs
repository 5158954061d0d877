//! Diagrams of slides for the handout and the notes window. Each comes from a run of its own, so the
//! open run is not affected.

use std::rc::{Rc, Weak};
use std::time::Duration;

use lockstep_sim::base::ids::Ms;
use yew::Callback;

use crate::app::Root;
use crate::app::build_frame::frame;
use crate::app::frame::Frame;
use crate::app::settings::Settings;
use crate::app::teaching::context::Drawing;
use crate::app::view_state::ViewState;
use crate::diagram::outline::Outline;
use crate::lesson::focus;
use crate::lesson::follower::Follower;
use crate::lesson::scenario::Scenario;
use crate::lesson::slides::Slide;
use crate::lesson::stops::Stop;
use crate::player::Player;
use crate::run::opened::Opened;
use crate::web::diagram::Stills;

/// The diagram area of a 1280 x 720 slide, in px.
const SLIDE_SIZE: (u32, u32) = (1_280, 480);

impl Root {
    pub(super) fn preview(
        &mut self,
        scenario: Rc<Scenario>,
        slide: Slide,
        done: Callback<Drawing>,
    ) {
        self.teaching.preview_task = Rc::default();
        let (task, settings) = (Rc::downgrade(&self.teaching.preview_task), self.settings);
        yew::platform::spawn_local(async move {
            if let Some(drawing) = draw(&scenario, slide, settings, &task).await {
                done.emit(drawing);
            }
        });
    }
}

/// Draws a slide, with the consumer group and topic of its step. Gives up when `task` is dropped.
pub(super) async fn draw(
    scenario: &Rc<Scenario>,
    slide: Slide,
    settings: Settings,
    task: &Weak<()>,
) -> Option<Drawing> {
    let mut run = OffscreenRun::new(scenario, settings, Opened::ByStep, Weak::clone(task));
    run.pause().await?;
    run.go_to(slide.at_ms).await?;
    Some(run.draw(&run.frame(), slide.kind.into()))
}

/// A run at the size of a slide. Its futures give `None` once its task is dropped.
pub(super) struct OffscreenRun {
    pub play: Player,
    pub state: ViewState,
    settings: Settings,
    stills: Stills,
    task: Weak<()>,
}

impl OffscreenRun {
    pub(super) fn new(
        scenario: &Rc<Scenario>,
        settings: Settings,
        opened: Opened,
        task: Weak<()>,
    ) -> Self {
        let mut play = Player::new(Rc::clone(scenario));
        play.set_opened(opened.clone());

        let outline = Outline::of(&play.data().session, play.until_ms());
        let state = ViewState { size: SLIDE_SIZE, presenting: true, ..ViewState::default() };
        Self { play, state, settings, stills: Stills::new(outline, opened), task }
    }

    /// Lets the page handle its events.
    pub(super) async fn pause(&self) -> Option<()> {
        yew::platform::time::sleep(Duration::ZERO).await;
        self.task.upgrade().map(drop)
    }

    pub(super) async fn complete_seek(&mut self) -> Option<()> {
        while self.play.is_seeking() {
            self.pause().await?;
            self.play.continue_seek();
        }
        Some(())
    }

    pub(super) async fn seek(&mut self, at_ms: Ms) -> Option<()> {
        self.play.seek_time(at_ms);
        self.complete_seek().await?;
        self.play.end_animation();
        Some(())
    }

    /// Goes to a time, and to the consumer group and topic of its step.
    pub(super) async fn go_to(&mut self, at_ms: Ms) -> Option<()> {
        let scenario = Rc::clone(self.play.scenario());
        let mut follower = Follower::default();

        // A step that names no consumer group keeps that of the step before it.
        let steps = scenario.program.steps.iter().map(|step| step.at_ms);
        for ms in steps.filter(|ms| *ms < at_ms).chain([at_ms]) {
            self.seek(ms).await?;

            let Self { play, state, .. } = self;
            let place = (play.run_number(), play.step(), play.asked());
            let session = &play.data().session;
            state.group =
                follower.follow(place, &scenario, session, state.group).unwrap_or(state.group);
            state.topic = scenario
                .focus(place.1, place.2)
                .and_then(|declared| focus::topic(declared, session.world()));
        }
        Some(())
    }

    pub(super) fn frame(&self) -> Rc<Frame> {
        frame(&self.play, &self.state, self.settings, 1, None)
    }

    pub(super) fn draw(&self, frame: &Frame, stop: Stop) -> Drawing {
        Drawing { svg: self.stills.draw(frame, stop), at_ms: frame.now_ms }
    }
}
