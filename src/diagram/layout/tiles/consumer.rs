//! The tile of a consumer, and its tasks.

use lockstep_sim::base::ids::ClientId;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::host::BUTTON_EM;
use crate::diagram::layout::{
    offsets, Align, Anchor, Area as _, Context, Glyph, Metrics, Picture, Shape, Slot, Style,
};
use crate::diagram::scene::inside::InsideText;
use crate::diagram::scene::{Consumer, Progress, Task, Tone};

impl Metrics {
    pub(crate) fn task_height(&self) -> f64 {
        self.token.1.max(2.0 * self.line()) + self.gap() + 1.0
    }

    /// Width of a task whose text is beside its token.
    pub(crate) fn task_width(&self) -> f64 {
        self.token.0 + 3.0 * self.gap() + self.px * 7.2
    }
}

impl Context<'_> {
    /// Draws a consumer's card and returns the area for its tasks, unless it has none to show.
    /// `shown` is the number of tasks that get room; the others are counted.
    pub(crate) fn consumer(
        &self,
        picture: &mut Picture,
        consumer: &Consumer,
        rect: Rect,
        shown: usize,
    ) -> Option<Rect> {
        let metrics = picture.metrics;
        self.consumer_panel(picture, consumer, rect);
        let mut rest = rect.inner(metrics.gap(), 0.0);
        let needed = (consumer.final_tasks + 1) as f64 * (metrics.task_height() + metrics.gap());
        let is_playground = self.cue.playground.is_some();
        let is_roomy = rect.h >= needed && !metrics.is_vertical && !is_playground;
        rest.take_top(if is_roomy { metrics.pad() } else { 0.0 });
        let mut title = rest
            .take_top(self.consumer_title_height(metrics) + metrics.gap())
            .inner(metrics.gap(), 0.0);

        // The playground has a switch for the listener type.
        let has_switch =
            self.cue.playground.as_ref().is_some_and(|playground| playground.has_listener);
        let is_usual = has_switch && !consumer.has_ended && consumer.status.tone == Tone::Quiet;
        let status = if is_usual { &self.no_status } else { &consumer.status };
        if is_playground {
            title = self.consumer_button(picture, consumer, title);
        }
        let hidden = consumer.tasks.len().saturating_sub(shown);
        if hidden > 0 {
            let text_w = metrics.measure(Style::Note, &format!("+{hidden}")) + metrics.pad();
            let cell = title.take_right(if is_playground {
                text_w.max(metrics.least_target())
            } else {
                text_w
            });
            picture.count(cell, hidden, self.text.more_tasks(hidden));
        }
        let name = self.with_role(metrics, self.text.consumer(), &consumer.name);
        Self::title(picture, title, &name, status);
        rest.take_bottom(metrics.gap());
        if consumer.has_no_queue {
            picture.label(rest, Style::Note, Align::Middle, self.text.no_queue());
        }
        if consumer.has_crashed && consumer.tasks.is_empty() {
            let side = rest.h.min(rest.w).min(metrics.token.1 * 1.6);
            picture.add(Shape::Glyph(Glyph::Cross, Tone::Waiting), rest.centred(side, side));
        }
        (!consumer.tasks.is_empty()).then_some(rest)
    }

    /// Returns the height that a consumer's local offset and its cache take, now or later in a lesson.
    pub(super) fn progress_height(&self, metrics: Metrics, consumer: &Consumer) -> f64 {
        let needed =
            consumer.progress.as_ref().map_or(0, |progress| 1 + usize::from(progress.waiting > 0));
        needed.max(consumer.progress_lines) as f64 * metrics.title()
    }

    /// Draws a consumer's progress at the bottom of the area of its tasks, as far as they leave room.
    pub(super) fn progress(
        &self,
        picture: &mut Picture,
        consumer: &Consumer,
        area: &mut Rect,
        tasks_h: f64,
    ) {
        let metrics = picture.metrics;
        let free_lines = ((area.h - tasks_h + 0.5) / metrics.title()).floor().max(0.0);
        let mut band = area
            .take_bottom(self.progress_height(metrics, consumer).min(free_lines * metrics.title()));
        let (Some(progress), Some(id), true) = (&consumer.progress, consumer.id, band.h > 0.0)
        else {
            return;
        };
        band = band.inner(metrics.gap(), 0.0);
        band.y += metrics.gap() / 2.0;

        let mut status = &progress.summary;
        if band.h >= 2.0 * metrics.title() && progress.waiting > 0 {
            self.cache(picture, id, progress, band.take_top(metrics.title()));
            status = &progress.offset;
        }

        let mut line = band.take_top(metrics.title());
        offsets::local_marker(picture, line.take_left(metrics.pad()));
        picture.status(line, Align::Start, status);
    }

    /// Draws the next messages of a cache on one line, and counts the others.
    fn cache(&self, picture: &mut Picture, id: ClientId, progress: &Progress, mut line: Rect) {
        let metrics = picture.metrics;
        picture.lead(&mut line, Style::Note, InsideText(self.text.0).cache());
        let count_w = metrics.measure(Style::Note, &format!("+{}", progress.waiting));

        let mut shown = 0;
        for name in &progress.cached {
            let w = metrics.measure(Style::Strong, &name.label) + metrics.pad();
            if w + count_w > line.w {
                break;
            }

            let cell = line.take_left(w).centred(w, metrics.line());
            picture.add(Shape::SmallToken(name.label.to_string(), name.hue), cell);
            picture.anchor(Anchor::Cached(id, name.msg), cell);
            line.take_left(metrics.gap() / 2.0);
            shown += 1;
        }
        if shown < progress.waiting {
            picture.label(
                line,
                Style::Note,
                Align::Start,
                &format!("+{}", progress.waiting - shown),
            );
        }
    }

    pub(crate) fn consumer_title_height(&self, metrics: Metrics) -> f64 {
        match self.cue.playground {
            Some(_) if metrics.is_vertical || metrics.is_dense => metrics.control(),
            Some(_) => metrics.control() + metrics.gap(),
            None => metrics.title(),
        }
    }

    /// Places the button of a consumer at the end of its title line, and returns the rest.
    pub(crate) fn consumer_button(
        &self,
        picture: &mut Picture,
        consumer: &Consumer,
        mut line: Rect,
    ) -> Rect {
        let Some(slot) = self.consumer_slot(consumer) else { return line };
        let metrics = picture.metrics;

        // A status such as "stopping" needs the room more than the button's label does.
        let is_usual = consumer.status.tone == Tone::Quiet && !consumer.has_ended;
        let name_w = metrics.measure(Style::Title, &consumer.name);
        let labelled_w = metrics.px * BUTTON_EM;
        let has_room =
            name_w + picture.least_width(&consumer.status) + metrics.gap() + labelled_w <= line.w;
        let w =
            if is_usual || consumer.has_ended && has_room { labelled_w } else { metrics.control() };
        let mut rest = line.take_left(line.w + metrics.gap() / 2.0 - w);
        picture.anchor(Anchor::Control(slot), Rect { w, ..line }.centred(w, metrics.control()));
        rest.take_right(metrics.gap());

        // The name, a fault and the count of hidden tasks come first.
        let side = metrics.control();
        let needed = name_w + metrics.least_target();
        if is_usual && !metrics.is_vertical && needed + side <= rest.w {
            self.open_button(picture, consumer, rest.take_right(side).centred(side, side));
        }
        rest
    }

    /// Places the button that opens a running consumer, unless a node is open.
    pub(crate) fn open_button(&self, picture: &mut Picture, consumer: &Consumer, rect: Rect) {
        if let Some(id) = consumer.id.filter(|_| !consumer.has_ended && self.scene.inside.is_none())
        {
            let target = ActionTarget::Subject(Subject::Client(id));
            picture.anchor(Anchor::Control(Slot::Open(target, consumer.name.clone())), rect);
        }
    }

    pub(crate) fn task(
        &self,
        picture: &mut Picture,
        (id, index): (ClientId, usize),
        task: &Task,
        rect: Rect,
    ) {
        let metrics = picture.metrics;
        self.panel(picture, "card", rect, Some(Subject::Client(id)), task.rank);
        picture.relate(task.queue().map(Subject::Queue));
        picture.anchor(Anchor::Task(id, index), rect);
        let (w, h) = metrics.token;
        let mut rest = rect.inner(metrics.gap(), 0.0);
        let (sign, title, note, align) = if rect.w + 0.5 >= metrics.task_width() {
            let sign = rest.take_left(w).centred(w, h);
            rest.take_left(metrics.gap() + 2.0);
            let lines = if task.title.is_empty() { 1.0 } else { 2.0 };
            let mut text = Rect {
                w: rest.w + metrics.gap() / 2.0,
                ..rest.centred(rest.w, lines * metrics.line())
            };
            (sign, text.take_top((lines - 1.0) * metrics.line()), text, Align::Start)
        } else {
            let mut all = rest.centred(rect.w - 4.0, h + 2.0 * metrics.line());
            let (title, note) = (all.take_top(metrics.line()), all.take_bottom(metrics.line()));
            (all.centred(w, h), title, note, Align::Middle)
        };
        self.sign(picture, id, &task.sign, sign);
        let style = if task.note.tone == Tone::Alert { Style::Alert } else { Style::Strong };
        picture.text(title, style, align, &Vec::from_iter(task.titles().map(Into::into)));
        Self::task_note(picture, task, note, align);
    }
}
