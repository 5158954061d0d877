//! Records a clip from the positions of its passages, on a copy of the open run.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use yew::Callback;

use super::drawing::OffscreenRun;
use crate::app::Root;
use crate::lesson::scenario::Scenario;
use crate::lesson::stops::Stop;
use crate::teaching::clip::{Caption, ClipRange, ClipStatus, MAX_CLIP_MINUTES};
use crate::web::diagram::motion_text;
use crate::web::screens::export::ClipWriter;

const FRAME_MS: u32 = 80;

impl Root {
    pub(super) fn save_clip(&mut self, range: ClipRange, report: Callback<ClipStatus>) {
        self.teaching.clip_task = Rc::default();
        let task = Rc::downgrade(&self.teaching.clip_task);
        let Some(recorder) = self.recorder(report.clone()) else {
            return report.emit(ClipStatus::Failed);
        };

        yew::platform::spawn_local(async move {
            let status = recorder.record(range).await;
            if task.strong_count() > 0 {
                report.emit(status.unwrap_or(ClipStatus::Failed));
            }
        });
    }

    fn recorder(&self, report: Callback<ClipStatus>) -> Option<Recorder> {
        // Only the text has the user's actions.
        let scenario = Rc::new(Scenario::read(&self.play.scenario().id, &self.play.text()).ok()?);
        let mut run = OffscreenRun::new(
            &scenario,
            self.settings,
            self.focus.opened.clone(),
            Rc::downgrade(&self.teaching.clip_task),
        );
        run.state.group = self.state.group;
        run.state.topic = self.state.topic;

        let locale = self.settings.locale;
        let writer = ClipWriter::new(scenario.title(locale), locale)?;
        Some(Recorder {
            run,
            writer,
            caption: Caption::default(),
            left_ms: MAX_CLIP_MINUTES * 60_000,
            report,
        })
    }
}

struct Recorder {
    run: OffscreenRun,
    writer: ClipWriter,
    /// It stays until a frame has another.
    caption: Caption,
    left_ms: u32,
    report: Callback<ClipStatus>,
}

impl Recorder {
    async fn record(mut self, range: ClipRange) -> Option<ClipStatus> {
        let stops = range.stops(self.run.play.scenario());

        for (index, &(stop, at_ms)) in stops.iter().enumerate() {
            if stop != Stop::Outcome {
                self.run.go_to(at_ms).await?;
            }
            if let Some(before) = index.checked_sub(1) {
                let percent =
                    |share| (100.0 * (before as f64 + share) / (stops.len() - 1) as f64) as u8;
                self.add_passage(stops[before], (stop, at_ms), percent).await?;
            }
            if range == ClipRange::Lesson || index + 1 == stops.len() {
                self.run.seek(at_ms).await?;
                self.add_frame(stop).await?;
            }
            if self.left_ms == 0 {
                break;
            }
        }

        self.writer.save()?;
        Some(if self.left_ms == 0 { ClipStatus::Cut } else { ClipStatus::Saved })
    }

    async fn add_passage(
        &mut self,
        from: (Stop, Ms),
        to: (Stop, Ms),
        percent: impl Fn(f64) -> u8,
    ) -> Option<()> {
        self.run.seek(from.1).await?;
        self.run.play.play_to(from.0, to);

        let frames = self
            .run
            .play
            .playhead()
            .map_or(0, |playhead| playhead.passage.duration_ms() as u32 / FRAME_MS);
        for frame in 0..frames {
            let share = f64::from(frame) / f64::from(frames);
            self.run.play.drag(share);
            self.run.complete_seek().await?;

            self.report.emit(ClipStatus::Recording(percent(share)));
            self.add_frame(to.0).await?;
        }
        Some(())
    }

    async fn add_frame(&mut self, stop: Stop) -> Option<()> {
        let frame = self.run.frame();
        let is_moving = self.run.play.playhead().is_some();
        let caption = if is_moving {
            motion_text(&frame).map(|line| Caption::new(&line, ""))
        } else {
            Caption::of(&frame.scenario, stop, frame.locale)
        };
        if let Some(caption) = caption {
            self.caption = caption;
        }

        let duration_ms =
            self.left_ms.min(if is_moving { FRAME_MS } else { self.caption.rest_ms() });
        if duration_ms > 0 {
            self.left_ms -= duration_ms;
            self.writer.add(self.run.draw(&frame, stop), &self.caption, duration_ms).await?;
        }
        self.run.pause().await
    }
}
