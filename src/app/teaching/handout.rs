//! The diagrams of a handout. Each comes from a run of its own, so the open run is not affected.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use crate::app::build_frame::frame;
use crate::app::lesson_focus::Follower;
use crate::app::playback::Playback;
use crate::app::view_state::ViewState;
use crate::app::Root;
use crate::state::frame::Frame;
use crate::state::lesson::focus;
use crate::state::lesson::scenario::Scenario;
use crate::state::msg::{Msg, Theme};
use crate::state::settings::Settings;
use crate::state::teaching::context::{Diagrams, Dialog, Handout, Request};
use crate::state::teaching::course::Course;
use crate::ui::export::{draw_off_screen, next_task, paper_size};
use crate::ui::track::diagram_times;

impl Root {
    pub(super) fn open_handout(&mut self, course: Rc<Course>) {
        self.dispatch(Msg::Present(false));
        // Diagrams take their colours from the page, and paper is white.
        let settings = Settings { theme: Theme::Light, ..self.settings };
        settings.apply(false);
        let teaching = &mut self.teaching;
        teaching.shared.dialog = None;
        teaching.shared.handout = Some(Handout { course: Rc::clone(&course), diagrams: None });
        let (task, send) = (Rc::downgrade(&teaching.task), teaching.shared.send.clone());
        yew::platform::spawn_local(async move {
            let mut diagrams = Diagrams::new();
            for (index, scenario) in course.scenarios.iter().enumerate() {
                let Some(scenario) = scenario else { continue };
                for at_ms in diagram_times(&scenario.program) {
                    let frame = still(scenario, at_ms, settings).await;
                    let svg = draw_off_screen(frame, &format!("d{index}-{at_ms}-")).await;
                    if task.upgrade().is_none() {
                        return;
                    }
                    diagrams.extend(svg.map(|svg| ((index, at_ms), svg.into())));
                }
            }
            send.emit(Request::Drawn(Rc::new(diagrams)));
        });
    }

    pub(super) fn close_handout(&mut self) {
        self.teaching.task = Rc::default();
        self.settings.apply(false);
        let shared = &mut self.teaching.shared;
        let track = shared.handout.take().map(|handout| Ok(handout.course.track.clone()));
        shared.dialog = Some(Dialog::Tracks(track));
    }
}

/// Builds the frame of a scenario at a time, with the consumer group and topic of its lesson step.
async fn still(scenario: &Rc<Scenario>, at_ms: Ms, settings: Settings) -> Rc<Frame> {
    let mut play = Playback::new(Rc::clone(scenario));
    let (mut state, mut follower) = (ViewState::default(), Follower::default());
    // A step that names no consumer group keeps that of the step before it.
    let steps = scenario.program.beats.iter().map(|beat| beat.at_ms).filter(|ms| *ms < at_ms);
    for ms in steps.chain([at_ms]) {
        play.seek_time(ms);
        while play.is_seeking() {
            next_task().await;
            play.continue_seek();
        }
        let (place, core) = ((play.run, play.beat(), play.asked()), play.core.read());
        let group = follower.follow(place, scenario, &core.session, state.group);
        state.group = group.unwrap_or(state.group);
        let declared = scenario.focus(place.1, place.2);
        state.topic = declared.and_then(|declared| focus::topic(declared, core.session.world()));
    }
    play.core.write().end_animation();
    state.size = paper_size(None);
    state.size = paper_size(Some(&frame(&play, &state, settings, 1, None).stage));
    frame(&play, &state, settings, 1, None)
}
