//! Diagrams of slides for the handout, previews and clips, drawn between the page's events.

use std::rc::{Rc, Weak};
use std::time::Duration;

use lockstep_sim::base::ids::Ms;
use yew::Html;

use crate::app::frame::Frame;
use crate::app::still::StillRun;
use crate::diagram::outline::Outline;
use crate::i18n::Locale;
use crate::lesson::follower::Follower;
use crate::lesson::scenario::Scenario;
use crate::lesson::slides::Slide;
use crate::lesson::stops::Stop;
use crate::run::opened::Opened;
use crate::web::diagram::Stills;
use crate::web::platform::host::host;

/// Work that goes on until this is dropped.
pub(crate) type Task = Rc<()>;

/// A diagram that does not follow the open run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Drawing {
    pub svg: Html,
    /// The time that its countdowns show.
    pub at_ms: Ms,
}

/// Draws a slide in the background.
pub(crate) fn draw_then(
    scenario: Rc<Scenario>,
    slide: Slide,
    locale: Locale,
    done: impl FnOnce(Drawing) + 'static,
) -> Task {
    let task = Task::default();
    let watched = Rc::downgrade(&task);
    yew::platform::spawn_local(async move {
        if let Some(drawing) = draw(&scenario, slide, locale, &watched).await {
            done(drawing);
        }
    });
    task
}

/// Draws a slide, with the consumer group and topic of its step. Gives up when `task` is dropped.
pub(crate) async fn draw(
    scenario: &Rc<Scenario>,
    slide: Slide,
    locale: Locale,
    task: &Weak<()>,
) -> Option<Drawing> {
    let mut run = OffscreenRun::new(scenario, locale, Opened::ByStep, Weak::clone(task));
    run.pause().await?;
    run.go_to(slide.at_ms).await?;
    Some(run.draw(&run.still.frame(), slide.kind.into()))
}

/// A run at the size of a slide. Its futures give `None` once its task is dropped.
pub(crate) struct OffscreenRun {
    pub still: StillRun,
    stills: Stills,
    task: Weak<()>,
}

impl OffscreenRun {
    pub(crate) fn new(
        scenario: &Rc<Scenario>,
        locale: Locale,
        opened: Opened,
        task: Weak<()>,
    ) -> Self {
        let mut still = StillRun::new(host(), scenario, locale);
        still.play.set_opened(opened.clone());

        let outline = Outline::of(&still.play.data().session, still.play.until_ms());
        Self { still, stills: Stills::new(outline, opened), task }
    }

    /// Lets the page handle its events.
    pub(crate) async fn pause(&self) -> Option<()> {
        yew::platform::time::sleep(Duration::ZERO).await;
        self.task.upgrade().map(drop)
    }

    pub(crate) async fn complete_seek(&mut self) -> Option<()> {
        while self.still.play.is_seeking() {
            self.pause().await?;
            self.still.play.continue_seek();
        }
        Some(())
    }

    pub(crate) async fn seek(&mut self, at_ms: Ms) -> Option<()> {
        self.still.play.seek_time(at_ms);
        self.complete_seek().await?;
        self.still.play.end_animation();
        Some(())
    }

    /// Goes to a time, and to the consumer group and topic of its step.
    pub(crate) async fn go_to(&mut self, at_ms: Ms) -> Option<()> {
        let scenario = Rc::clone(self.still.play.scenario());
        let mut follower = Follower::default();

        // A step that names no consumer group keeps that of the step before it.
        let steps = scenario.program.steps.iter().map(|step| step.at_ms);
        for ms in steps.filter(|ms| *ms < at_ms).chain([at_ms]) {
            self.seek(ms).await?;
            self.still.follow_step(&mut follower);
        }
        Some(())
    }

    pub(crate) fn draw(&self, frame: &Frame, stop: Stop) -> Drawing {
        Drawing { svg: self.stills.draw(frame, stop), at_ms: frame.now_ms }
    }
}
