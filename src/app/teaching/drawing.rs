//! Diagrams of slides for the handout and the notes window. Each comes from a run of its own, so the
//! open run is not affected.

use std::rc::{Rc, Weak};
use std::time::Duration;

use yew::Callback;

use crate::app::build_frame::frame;
use crate::app::lesson_focus::Follower;
use crate::app::playback::Playback;
use crate::app::view_state::ViewState;
use crate::app::Root;
use crate::state::lesson::focus;
use crate::state::lesson::scenario::Scenario;
use crate::state::settings::Settings;
use crate::state::teaching::context::Drawing;
use crate::state::teaching::slides::Slide;
use crate::ui::diagram::still;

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
    let pause = || async {
        yew::platform::time::sleep(Duration::ZERO).await;
        task.upgrade().map(drop)
    };
    pause().await?;
    let mut play = Playback::new(Rc::clone(scenario));
    let mut state = ViewState { size: SLIDE_SIZE, presenting: true, ..ViewState::default() };
    let mut follower = Follower::default();
    // A step that names no consumer group keeps that of the step before it.
    let steps = scenario.program.beats.iter().map(|beat| beat.at_ms);
    for ms in steps.filter(|ms| *ms < slide.at_ms).chain([slide.at_ms]) {
        play.seek_time(ms);
        while play.is_seeking() {
            pause().await?;
            play.continue_seek();
        }
        let (place, core) = ((play.run, play.beat(), play.asked()), play.core.read());
        let group = follower.follow(place, scenario, &core.session, state.group);
        state.group = group.unwrap_or(state.group);
        let declared = scenario.focus(place.1, place.2);
        state.topic = declared.and_then(|declared| focus::topic(declared, core.session.world()));
    }
    play.core.write().end_animation();
    let svg = still(&frame(&play, &state, settings, 1, None), slide.kind.into());
    Some(Drawing { svg, at_ms: slide.at_ms })
}
