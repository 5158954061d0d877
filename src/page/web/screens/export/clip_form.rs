//! The content of the dialog that saves a clip.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::recorder::record;
use crate::app::frame::Frame;
use crate::i18n::catalogue;
use crate::teaching::clip::{ClipRange, ClipStatus, MAX_CLIP_MINUTES};
use crate::web::context::use_focus_view;
use crate::web::screens::presenter::drawing::Task;

/// The length of the period that the form proposes.
const PROPOSED_MS: Ms = 90_000;

catalogue! {
    ClipText;
    plain {
        title = "Save clip", "保存动图";
        lesson = "The whole lesson", "整节课";
        period = "A period of the run", "运行中的一段";
        from = "From second", "起始秒数";
        to = "to second", "结束秒数";
        save = "Save as GIF", "保存为 GIF";
        cancel = "Cancel", "取消";
        recording = "Drawing the clip…", "正在绘制动图…";
        saved = "The clip is saved.", "动图已保存。";
        cut = "The clip is saved, but ends at the maximum length. Save the later steps one by one.", "动图已保存，但在最大时长处结束。请逐个保存后面的步骤。";
        failed = "The browser could not create the clip. Try a shorter one, or save a picture.", "浏览器无法生成动图。请缩短范围，或改为保存图片。";
    }
    with {
        about(minutes: u32) = "Saves an animated GIF of 1280 × 720 pixels, with captions, in the current theme and language. Waiting is fast-forwarded, and a clip lasts at most {minutes} min.", "按当前主题和语言保存 1280 × 720 像素、带字幕的 GIF 动图。等待时间会快进，动图最长 {minutes} 分钟。";
        step(number: usize) = "Step {number}", "第 {number} 步";
        bad_period(end: &str) = "Give two numbers from 0 to {end}, the smaller one first.", "请输入 0 到 {end} 之间的两个数，较小的在前。";
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

#[component]
pub(crate) fn ClipForm(Props { frame }: &Props) -> Html {
    let text = ClipText(frame.locale);
    let opened = use_focus_view().opened.clone();
    let task = use_mut_ref(Task::default);

    let choices = choices(frame);
    let chosen = use_state(|| choices[0].0);
    let end_ms = if frame.now_ms > 0 { frame.now_ms } else { frame.until_ms.min(PROPOSED_MS) };
    let from = use_state(|| seconds((end_ms - PROPOSED_MS).max(0)));
    let to = use_state(|| seconds(end_ms));
    let range = chosen.or_else(|| period(&from, &to, frame.until_ms));

    let status = use_state_eq(|| None);
    let percent = match *status {
        Some(ClipStatus::Recording(percent)) => Some(percent),
        _ => None,
    };
    let set_status = status.setter();
    let recorded = Rc::clone(frame);
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let set_status = set_status.clone();
        if percent.is_some() {
            set_status.set(None);
            task.take();
        } else if let Some(range) = range {
            set_status.set(Some(ClipStatus::Recording(0)));
            let report = Callback::from(move |status| set_status.set(Some(status)));
            task.replace(record(&recorded, opened.clone(), range, report));
        }
    };

    let choice = |(range, label): (Option<ClipRange>, String)| {
        let choose = chosen.setter();
        html! { <label><input type="radio" name="clip" checked={*chosen == range} onchange={move |_| choose.set(range)} />{ label }</label> }
    };
    let message = match *status {
        _ if range.is_none() => &text.bad_period(&seconds(frame.until_ms)),
        None => "",
        Some(ClipStatus::Recording(_)) => text.recording(),
        Some(ClipStatus::Saved) => text.saved(),
        Some(ClipStatus::Cut) => text.cut(),
        Some(ClipStatus::Failed) => text.failed(),
    };
    html! {
        <form class="clip-form" {onsubmit}>
            <p>{ text.about(MAX_CLIP_MINUTES) }</p>
            <fieldset disabled={percent.is_some()}>
                <>if choices.len() > 1 { { for choices.into_iter().map(choice) } }</>
                <div>if chosen.is_none() { <div class="clip-period">{ field(text.from(), &from) }{ field(text.to(), &to) }</div> }</div>
            </fieldset>
            <div class="teaching-actions">
                <button class="button primary" disabled={range.is_none()}>{ if percent.is_some() { text.cancel() } else { text.save() } }</button>
                <progress hidden={percent.is_none()} max="100" value={percent.unwrap_or(0).to_string()} aria-label={text.recording()} />
            </div>
            <p role="status">{ message }</p>
        </form>
    }
}

/// Returns what can be saved, with `None` for a period. Steps describe only the unchanged run.
fn choices(frame: &Frame) -> Vec<(Option<ClipRange>, String)> {
    let text = ClipText(frame.locale);
    let mut all = Vec::new();
    if frame.scenario.program.steps.last().is_some_and(|last| !frame.is_outdated_at(last.at_ms))
        && frame.written.is_none()
    {
        all.extend(frame.step.map(|step| (Some(ClipRange::Step(step)), text.step(step + 1))));
        all.push((Some(ClipRange::Lesson), text.lesson().to_owned()));
    }
    all.push((None, text.period().to_owned()));
    all
}

fn field(label: &'static str, value: &UseStateHandle<String>) -> Html {
    let set = value.setter();
    let oninput =
        move |event: InputEvent| set.set(event.target_unchecked_into::<HtmlInputElement>().value());
    html! { <label>{ label }<input inputmode="decimal" value={String::clone(value)} {oninput} /></label> }
}

fn seconds(ms: Ms) -> String {
    (ms as f64 / 1_000.0).to_string()
}

fn period(from: &str, to: &str, until_ms: Ms) -> Option<ClipRange> {
    let parse = |text: &str| {
        let seconds: f64 = text.trim().parse().ok()?;
        (seconds >= 0.0).then_some((seconds * 1_000.0).round() as Ms)
    };

    let from_ms = parse(from)?;
    let to_ms = parse(to)?;
    (from_ms < to_ms && to_ms <= until_ms).then_some(ClipRange::Period { from_ms, to_ms })
}
