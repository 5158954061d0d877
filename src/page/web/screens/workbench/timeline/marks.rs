//! Marks below the timeline rows: lesson steps, bookmarks, faults and due times of delayed
//! messages.

use std::ops::Range;

use lockstep_sim::base::ids::{Ms, MsgId, Party};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_view::timeline::{Mark, MarkKind};
use yew::prelude::*;

use super::geometry::{Px, View, clusters, label_px};
use super::row::Sheet;
use super::rows::TimerView;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::i18n::clock;
use crate::i18n::panel::PanelText;
use crate::i18n::sentence::Speaker;
use crate::lesson::scenario::lang;
use crate::run::data::RunData;
use crate::web::screens::workbench::timeline::text::TimelineText;
use crate::web::widgets::icon::{Icon, icon};

/// Maximum number of labelled marks; further ones are unlabelled ticks.
const MAX_WORDS: usize = 40;

/// Lesson steps closer than this share a mark, in pixels: one disc plus a small gap.
const STEP_PX: f64 = 19.0;

/// Overhang of the marks row to the left of the tracks, in pixels.
pub(crate) const MARGIN_PX: f64 = 12.0;

/// Half-widths of a single step's mark, a merged mark and a bookmark.
const HALF_PX: [f64; 3] = [8.5, 15.5, 9.0];

/// One mark.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MarkView {
    /// Time of the mark.
    pub at_ms: Ms,
    /// Kind and content.
    pub look: MarkLook,
}

/// Kind and content of a mark.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum MarkLook {
    /// One or more lesson steps.
    StepMark(StepMark),
    /// A labelled tick; the label is empty if it does not fit.
    Tick(Word),
    /// A user's bookmark.
    Bookmark,
    /// A labelled tick for a pending timer.
    Due(Word),
}

/// Label of a tick.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Word {
    text: AttrValue,
    /// Offset of the label's centre to the right of the tick, in pixels.
    aside: f64,
}

/// A lesson step, or several that are too close together for separate marks.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StepMark {
    /// Zero-based index of the first step.
    pub first: usize,
    /// Zero-based index of the last step.
    pub last: usize,
    /// Number of these steps already reached.
    pub seen: usize,
    /// Their headings, one per line.
    pub text: AttrValue,
}

impl StepMark {
    /// Returns the step to seek to on click: the next one not reached, or else the first.
    fn next(&self) -> usize {
        self.first + if self.seen > self.last - self.first { 0 } else { self.seen }
    }
}

/// Like [`word`], but names the broker if the run has several.
pub(super) fn label(
    mark: &Mark,
    core: &RunData,
    frame: &Frame,
    speaker: &Speaker<'_>,
) -> Option<String> {
    let texts = TimelineText(frame.locale);
    let record = core.session.recorded_facts().get(mark.fact as usize);
    let name = |broker| speaker.party(Party::Broker(broker));
    match record.filter(|_| speaker.world.brokers.len() > 1).map(|record| record.fact) {
        Some(Fact::BrokerStopped { broker, .. }) => Some(texts.named_broker_down(name(broker))),
        Some(Fact::BrokerStarted { broker, .. }) => Some(texts.named_broker_up(name(broker))),
        _ => word(&mark.what, core, frame, speaker),
    }
}

/// Returns the label of a mark, or `None` if the event is not shown.
pub(crate) fn word(
    kind: &MarkKind,
    core: &RunData,
    frame: &Frame,
    speaker: &Speaker<'_>,
) -> Option<String> {
    let texts = TimelineText(frame.locale);
    Some(match *kind {
        MarkKind::Started(client) => texts.starts(speaker.client(client)),
        MarkKind::Stopped(client, StopKind::Clean) => texts.stops(speaker.client(client)),
        MarkKind::Stopped(client, StopKind::Crash) => texts.crashes(speaker.client(client)),
        MarkKind::Stopped(client, StopKind::Silent) => texts.vanishes(speaker.client(client)),
        MarkKind::Stopped(client, StopKind::Hang) => texts.hangs(speaker.client(client)),
        MarkKind::Resumed(client) => texts.resumes(speaker.client(client)),
        MarkKind::BrokerDown => texts.broker_down().to_owned(),
        MarkKind::BrokerUp => texts.broker_up().to_owned(),
        MarkKind::DeadLetter(msg) => texts.dead_letter(&speaker.msg(msg)),
        MarkKind::Command(index) => match command_of(core, index)? {
            Command::UpdateTopic { name, write_queues, .. } => {
                texts.queue_count(name, *write_queues)
            }
            Command::Cut { a, b } => texts.cut(a, b),
            Command::Heal { a, b } => texts.heal(a, b),
            command @ (Command::SetGroup { .. }
            | Command::AddSlave { .. }
            | Command::Set(_)
            | Command::SetConstant { .. }) => speaker.command(command),
            _ => return None,
        },
    })
}

/// Returns the command at an index of the journal.
pub(crate) fn command_of(core: &RunData, index: u32) -> Option<&Command> {
    core.session.journal().get(index as usize).map(|(_, command)| command)
}

/// Like [`layout`], with labels that may depend on a mark's fact.
pub(super) fn layout_labelled(
    frame: &Frame,
    view: &View,
    marks: &[Mark],
    word: &dyn Fn(&Mark) -> Option<String>,
    due: &[(Ms, MsgId)],
    speaker: &Speaker<'_>,
) -> Vec<MarkView> {
    let texts = TimelineText(frame.locale);
    let (from_ms, to_ms) = view.sheet_ms();
    let mut all = steps(frame, view, texts);
    let bookmarks = frame.bookmarks.iter().filter(|at_ms| (from_ms..=to_ms).contains(at_ms));
    all.extend(bookmarks.map(|at_ms| MarkView { at_ms: *at_ms, look: MarkLook::Bookmark }));
    let mut taken: Vec<(f64, f64)> =
        all.iter().map(|mark| around(view.sheet_x(mark.at_ms), 22.0)).collect();
    let mut words = 0;
    let mut add = |at_ms: Ms, text: String, due: bool| {
        let (x, px) = (view.sheet_x(at_ms), word_px(&text));
        let room = |aside: f64| around(x + aside, px + 8.0);
        let is_free = |(from, to): (f64, f64)| taken.iter().all(|t| to <= t.0 || from >= t.1);
        // A lesson step often coincides with a fault, so try placing the label beside its disc.
        let (least, beside) = (nudge(view.base_ms, x, px), px / 2.0 + STEP_PX);
        let mut places = [least, -beside, beside]
            .into_iter()
            .filter(|aside| nudge(view.base_ms, x + aside, px) < 0.5);
        let aside = places.find(|aside| words < MAX_WORDS && is_free(room(*aside)));
        taken.extend(aside.map(room));
        words += usize::from(aside.is_some());
        let word = aside.map(|aside| Word { text: text.into(), aside }).unwrap_or_default();
        let look = if due { MarkLook::Due(word) } else { MarkLook::Tick(word) };
        all.push(MarkView { at_ms, look });
    };
    let mut last_x = f64::MIN;
    for mark in marks {
        if let Some(text) = word(mark) {
            let x = view.sheet_x(mark.at_ms);
            if x - last_x >= 2.0 {
                add(mark.at_ms, text, false);
                last_x = x;
            }
        }
    }
    last_x = f64::MIN;
    let near = 2.0 / view.px_per_ms();
    for (index, (due_ms, msg)) in due.iter().enumerate() {
        let x = view.sheet_x(*due_ms);
        if *due_ms > to_ms || x - last_x < 2.0 {
            continue;
        }
        last_x = x;
        let more =
            due[index + 1..].iter().take_while(|(ms, _)| ((ms - due_ms) as f64) < near).count();
        let msg = speaker.msg(*msg);
        add(*due_ms, if more > 0 { texts.due_more(&msg, more) } else { texts.due(&msg) }, true);
    }
    all
}

/// Returns the lesson steps on the sheet, merging those that would overlap.
fn steps(frame: &Frame, view: &View, texts: TimelineText) -> Vec<MarkView> {
    let (from_ms, to_ms) = view.sheet_ms();
    let steps = &frame.scenario.program.steps;
    let places: Vec<f64> = steps.iter().map(|step| view.sheet_x(step.at_ms)).collect();
    // As in the panel, hide headings that would reveal the answer to an open question.
    let hidden = |at_ms: Ms| at_ms > frame.now_ms && frame.open_ms.is_some_and(|ms| at_ms >= ms);
    let heading = |number: usize| -> String {
        let heading = match hidden(steps[number].at_ms) {
            true => PanelText(frame.locale).after_question(),
            false => steps[number].heading(lang(frame.locale)),
        };
        texts.step(number + 1, &heading.replace('`', ""))
    };
    let mark = |range: Range<usize>| {
        let (first, last) = (range.start, range.end - 1);
        let seen = range.clone().filter(|number| steps[*number].at_ms <= frame.now_ms).count();
        let text = range.map(heading).collect::<Vec<_>>().join("\n").into();
        let at_ms = (steps[first].at_ms + steps[last].at_ms) / 2;
        MarkView { at_ms, look: MarkLook::StepMark(StepMark { first, last, seen, text }) }
    };
    let marks = clusters(&places, STEP_PX).into_iter().map(mark);
    marks.filter(|mark| (from_ms..=to_ms).contains(&mark.at_ms)).collect()
}

/// Estimates the width of a mark's label.
fn word_px(word: &str) -> f64 {
    label_px(word) * 0.94
}

/// Returns how far to shift a label near the start of the run so that it is not clipped.
fn nudge(base_ms: f64, x: f64, px: f64) -> f64 {
    if base_ms > 0.0 {
        return 0.0;
    }
    (px / 2.0 - MARGIN_PX - x).max(0.0)
}

fn around(x: f64, width: f64) -> (f64, f64) {
    (x - width / 2.0, x + width / 2.0)
}

/// Renders the rows' pending timers as labelled dotted lines.
pub(crate) fn row_timers(timers: &[(&TimerView, f64)], view: &Sheet) -> Html {
    html! {<>
        { for timers.iter().enumerate().map(|(index, (timer, top))| html! {
            <div key={format!("{index}-{}", timer.due_ms)} class="tl-timer"
                style={format!("left:{}px;top:{}px", Px(view.x(timer.due_ms)), Px(*top))}>
                <i></i><span>{ timer.text.clone() }</span>
            </div>
        }) }
    </>}
}

/// Renders the row of marks.
pub(crate) fn marks(
    view: &Sheet,
    marks: &[MarkView],
    marked: bool,
    texts: TimelineText,
    (on, onfocusin): (&Callback<Msg>, &Callback<FocusEvent>),
) -> Html {
    html! {
        <div class="tl-marks">
            <span key="name" class="tl-marks-name">{ texts.steps() }</span>
            <button key="mark" class="tl-mark-now" aria-label={texts.bookmark_now()} title={texts.bookmark_now()}
                aria-pressed={marked.to_string()} onclick={on.reform(|_: MouseEvent| Msg::Playback(PlaybackMsg::Bookmark))}>{ icon(Icon::Flag) }</button>
            <div key="window" class="tl-marks-window" onfocusin={onfocusin.clone()}>
                <div class="tl-sheet">
                    { for marks.iter().enumerate().map(|(index, mark)| render_mark(view, texts, on, index, mark)) }
                </div>
            </div>
        </div>
    }
}

fn render_mark(
    view: &Sheet,
    texts: TimelineText,
    on: &Callback<Msg>,
    index: usize,
    mark: &MarkView,
) -> Html {
    let x = view.x(mark.at_ms);
    let style = AttrValue::from(format!("left:{}px", Px(x)));
    // Position and half-width, which the paint loop uses to hide clipped marks.
    let place = |half: f64| format!("{} {}", Px(x), Px(half));
    let tick = |Word { text, aside }: &Word, key: String, class: &'static str| {
        let word = (*aside != 0.0).then(|| format!("margin-left:{}px", Px(*aside)));
        // Understate the width slightly, so that rounding does not hide a label at the edge.
        let place = format!("{} {}", Px(x + aside), Px((word_px(text) / 2.0 - 0.5).max(1.0)));
        html! {
            <span {key} {class} style={style.clone()} data-mark={place}><i></i><span style={word}>{ text.clone() }</span></span>
        }
    };
    match &mark.look {
        MarkLook::StepMark(steps) => {
            let (on, next) = (on.clone(), steps.next());
            let all = steps.seen > steps.last - steps.first;
            let name = match steps.first == steps.last {
                true => (steps.first + 1).to_string(),
                false => format!("{}–{}", steps.first + 1, steps.last + 1),
            };
            let class = classes!(
                "tl-beat",
                all.then_some("is-seen"),
                (steps.first < steps.last).then_some("is-several")
            );
            let half = HALF_PX[usize::from(steps.first < steps.last)];
            let x = if view.base_ms > 0.0 { x } else { x.max(half - MARGIN_PX) };
            let (style, place) = (format!("left:{}px", Px(x)), format!("{} {}", Px(x), Px(half)));
            html! {
                <button key={format!("b{}", steps.first)} {class} {style} data-mark={place} data-at={mark.at_ms.to_string()}
                    aria-label={steps.text.clone()} title={steps.text.clone()} onclick={Callback::from(move |_: MouseEvent| on.emit(Msg::Playback(PlaybackMsg::SeekStep(next))))}>
                    { name }
                </button>
            }
        }
        MarkLook::Bookmark => {
            let (on, at_ms) = (on.clone(), mark.at_ms);
            let title = texts.bookmark(&clock(at_ms));
            html! {
                <button key={format!("m{at_ms}")} class="tl-bookmark" {style} data-mark={place(HALF_PX[2])} data-at={at_ms.to_string()} aria-label={title.clone()} {title}
                    onclick={Callback::from(move |_: MouseEvent| on.emit(Msg::Playback(PlaybackMsg::SeekTime(at_ms))))}>{ icon(Icon::Flag) }</button>
            }
        }
        MarkLook::Tick(word) => tick(word, format!("t{index}-{}", mark.at_ms), "tl-mark"),
        MarkLook::Due(word) => tick(word, format!("d{index}-{}", mark.at_ms), "tl-mark is-due"),
    }
}
