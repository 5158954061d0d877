//! Records a clip from the positions of its passages, on a copy of the open run.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use yew::Callback;

use crate::app::frame::Frame;
use crate::lesson::scenario::Scenario;
use crate::lesson::stops::Stop;
use crate::run::opened::Opened;
use crate::teaching::clip::{Caption, ClipRange, ClipStatus, MAX_CLIP_MINUTES, title};
use crate::web::diagram::motion_text;
use crate::web::screens::export::ClipWriter;
use crate::web::screens::presenter::drawing::{OffscreenRun, Task};

const FRAME_MS: u32 = 80;

/// Records a part of the open run, and reports on it until it is saved or the task is dropped.
pub(super) fn record(
    frame: &Frame,
    opened: Opened,
    range: ClipRange,
    report: Callback<ClipStatus>,
) -> Task {
    let task = Task::default();
    let watched = Rc::downgrade(&task);
    let recorder = Recorder::new(frame, opened, &task, report.clone());

    yew::platform::spawn_local(async move {
        let status = async { recorder?.record(range).await }.await;
        if watched.strong_count() > 0 {
            report.emit(status.unwrap_or(ClipStatus::Failed));
        }
    });
    task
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
    fn new(
        frame: &Frame,
        opened: Opened,
        task: &Task,
        report: Callback<ClipStatus>,
    ) -> Option<Self> {
        // Only the text has the user's actions.
        let scenario = Rc::new(Scenario::read(&frame.scenario.id, frame.text()).ok()?);
        let mut run = OffscreenRun::new(&scenario, frame.locale, opened, Rc::downgrade(task));
        run.still.show(frame.shown.0, frame.shown.1);

        let writer = ClipWriter::new(title(&scenario, frame.locale), frame.locale)?;
        let left_ms = MAX_CLIP_MINUTES * 60_000;
        Some(Self { run, writer, caption: Caption::default(), left_ms, report })
    }

    async fn record(mut self, range: ClipRange) -> Option<ClipStatus> {
        let stops = range.stops(self.run.still.play.scenario());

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
        self.run.still.play.play_to(from.0, to);

        let frames = self
            .run
            .still
            .play
            .playhead()
            .map_or(0, |playhead| playhead.passage.duration_ms() as u32 / FRAME_MS);
        for frame in 0..frames {
            let share = f64::from(frame) / f64::from(frames);
            self.run.still.play.drag(share);
            self.run.complete_seek().await?;

            self.report.emit(ClipStatus::Recording(percent(share)));
            self.add_frame(to.0).await?;
        }
        Some(())
    }

    async fn add_frame(&mut self, stop: Stop) -> Option<()> {
        let frame = self.run.still.frame();
        let is_moving = self.run.still.play.playhead().is_some();
        let caption = if is_moving {
            motion_text(&frame).map(|line| Caption::new(&line, ""))
        } else {
            Caption::of(&frame.scenario, (stop, frame.now_ms), frame.locale)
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
