//! The first screen's parts of the page: five scenes, each with a question, a control and a sentence.

mod control;
mod tabs;
pub(crate) mod text;

pub(crate) use control::control;
use tabs::Tabs;
use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::OpenMsg;
use crate::i18n::{Locale, catalogue};
use crate::lesson::catalogue::{FIRST_CORE_LESSON, LessonPosition};
use crate::lesson::progress::Progress;
use crate::lesson::scenario::lang;
use crate::lesson::scenes::{Phase, Tour, Welcome};
use crate::lesson::stops::Stop;
use crate::web::context::use_focus_view;
use crate::web::screens::course::{CourseLink, TeachButton, follow};
use crate::web::screens::page_header::PageHeader;
use crate::web::screens::run_page::{Parts, Props};
use crate::web::screens::welcome::text::WelcomeText;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::prose::with_code;

catalogue! {
    ScenesText;
    plain {
        about = "Apache RocketMQ's ordered messages, simulated in your browser", "在浏览器中模拟 Apache RocketMQ 顺序消息";
        scenes = "Scenes", "场景";
        start_course = "Start lesson 1", "开始第 1 课";
        tour = "One-minute tour", "一分钟导览";
    }
    with {
        paused_try(control: &str) = "Paused here. Try “{control}”.", "已暂停。试试“{control}”。";
        lesson(number: usize, title: &str) = "Lesson {number}: {title}", "第 {number} 课：{title}";
    }
}

pub(crate) fn parts(Props { throttled: frame, on, .. }: &Props, welcome: Welcome) -> Parts {
    let locale = frame.locale;
    let about = html! { <p class="welcome-about">{ ScenesText(locale).about() }</p> };
    let question = frame.scenario.program.framing.question.get(lang(locale));

    let top = html! {<>
        <PageHeader class="welcome-header" frame={frame.clone()} on={on.clone()} has_run=false beside_title={about.clone()}>
            <Ways {locale} on={on.clone()} />
        </PageHeader>
        <section class="welcome" aria-label={WelcomeText(locale).label()}>
            { about }
            <Tabs {welcome} {locale} is_playing={frame.playing} on={on.clone()} />
            <h1>{ question }</h1>
        </section>
    </>};

    Parts {
        class: classes!("with-welcome"),
        top,
        stop: welcome.stop(),
        heading: None,
        playground: None,
        overlay: Html::default(),
        footer: outcome(frame, welcome, on),
    }
}

#[derive(PartialEq, Properties)]
struct WaysProps {
    locale: Locale,
    on: Callback<Msg>,
}

/// The three ways to go on. Whoever has begun the course returns to its page.
#[component]
fn Ways(WaysProps { locale, on }: &WaysProps) -> Html {
    let text = WelcomeText(*locale);
    let is_new = *use_memo((), |()| Progress::load() == Progress::default());
    let learn = on.reform(|_: MouseEvent| Msg::Open(OpenMsg::Lesson(FIRST_CORE_LESSON.into())));
    let playground = use_focus_view().on::<MouseEvent>(Request::OpenPlayground);

    html! {<>
        if is_new {
            <button class="button primary" title={text.learn_note()} onclick={learn}>{ text.learn() }</button>
        } else {
            <CourseLink class="button primary">{ text.learn() }</CourseLink>
        }
        <button class="button" title={text.playground_note()} onclick={playground}>{ text.playground() }</button>
        <TeachButton class="button">{ text.teach() }</TeachButton>
    </>}
}

/// Renders the sentence, and the link to the scene's lesson or, after the tour, to the first.
fn outcome(frame: &Frame, welcome: Welcome, on: &Callback<Msg>) -> Html {
    let sentence = match welcome.stop() {
        Stop::Step(index) => frame.scenario.program.steps.get(index).map(|step| &step.text),
        _ => frame.scenario.presentation().solved(),
    };
    let sentence = sentence.map_or("", |text| text.get(lang(frame.locale)));

    // Without this, a scene that rests looks stuck, and its control goes unnoticed.
    let is_paused = matches!(welcome.tour, Tour::Off | Tour::Held);
    let is_resting = is_paused && welcome.phase == Phase::Ended && !welcome.scene.is_switched;
    let control = frame.scenario.presentation().control().filter(|_| is_resting);
    let invitation =
        control.map(|one| ScenesText(frame.locale).paused_try(one.after.get(lang(frame.locale))));

    let link = LessonPosition::of(welcome.scene.file().lesson).map(|place| {
        let id = place.lesson.id;
        let name = ScenesText(frame.locale).lesson(place.nth, place.lesson.title(frame.locale));
        let on = on.clone();
        let onclick = follow(move || on.emit(Msg::Open(OpenMsg::Lesson(id.into()))));
        html! { <a class="text-link" href={format!("#s={id}")} {onclick}>{ name }{ icon(Icon::Right) }</a> }
    });

    let start = on.reform(|_: MouseEvent| Msg::Open(OpenMsg::Lesson(FIRST_CORE_LESSON.into())));

    // The tour must not talk over whatever a screen reader's user is reading.
    let live = if welcome.tour.is_on() { "off" } else { "polite" };
    html! {
        <footer class="welcome-outcome">
            <p><span aria-live={live} aria-atomic="true" data-testid="outcome">{ with_code(frame, sentence, true) }</span>{ " " }<small>{ invitation }</small></p>
            if welcome.tour == Tour::Over {
                <button class="button primary" onclick={start}>{ ScenesText(frame.locale).start_course() }{ icon(Icon::Right) }</button>
            } else {
                { link }
            }
        </footer>
    }
}
