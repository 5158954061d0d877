//! The printable page with which the course and the talks end.

use yew::prelude::*;

use super::handout::{print, use_page};
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::i18n::catalogue;
use crate::i18n::tracks::{HandoutText, TrackText};
use crate::lesson::catalogue::listed;
use crate::teaching::order_conditions::CONDITIONS;
use crate::web::context::use_teaching;
use crate::web::screens::presenter::{AddressButton, web_address};
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};

catalogue! {
    OrderSummaryText;
    plain {
        name = "Summary page", "要点总结";
        title = "Keeping messages in order", "如何保证消息顺序";
        lead = "RocketMQ orders the messages of one message group, such as one order (partition order). It does so only while all these conditions hold.", "RocketMQ 保证的是同一个消息组（例如同一个订单）内的顺序，即分区顺序，而且只在以下条件全部成立时才有保证。";
        broken_by = "Broken by", "破坏因素";
        remoting = "4.x client", "4.x 客户端";
        grpc = "5.x client", "5.x 客户端";
        lessons = "Lessons", "相关课程";
        to_challenges = "Try the challenges", "去做挑战";
    }
    with {
        online(page: &str) = "This page is at {page}#summary", "本页地址：{page}#summary";
    }
}

/// The button that opens the summary, on the course page or on a slide.
const OPENER: &str = ".course-summary, .present-card [aria-haspopup=dialog]";
const FIRST_CHALLENGE: &str = ".course-challenges a";

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
}

#[component]
pub(crate) fn SummaryPage(Props { locale }: &Props) -> Html {
    let teaching = use_teaching();
    let close = focus::after_sending(OPENER, &teaching.send, Request::Show(None));
    let to_challenges = focus::after_sending(FIRST_CHALLENGE, &teaching.send, Request::Show(None));
    let is_presented = teaching.position.is_some();
    let address = web_address();
    let dialog = use_dialog(true);
    use_page(close.clone(), None);

    html! {
        <dialog class="handout-page" ref={dialog} aria-label={OrderSummaryText(*locale).name()} tabindex="-1" oncancel={on_cancel(close.clone())}>
            <div class="handout-tools">
                <span></span>
                if address.is_none() { <AddressButton locale={*locale} /> }
                <button class={classes!("button", is_presented.then_some("primary"))} onclick={print}>{ HandoutText(*locale).print() }</button>
                if !is_presented { <button class="button primary" onclick={to_challenges}>{ OrderSummaryText(*locale).to_challenges() }{ icon(Icon::Right) }</button> }
                <button class="button" onclick={close.reform(drop)}>{ TrackText(*locale).close() }</button>
            </div>
            <article class="handout">{ summary(*locale, address.as_deref()) }</article>
        </dialog>
    }
}

/// `address` is that of a copy of Lockstep that readers of the printed page can open.
pub(super) fn summary(locale: Locale, address: Option<&str>) -> Html {
    let text = OrderSummaryText(locale);
    let say = |[english, chinese]: [&'static str; 2]| prose(locale.pick(english, chinese));
    let link = |number: &&str| {
        let lesson = listed().find(|place| place.number_text() == *number)?.lesson;
        Some(
            html! { <a href={format!("#s={}", lesson.id)} target="_blank">{ format!("{number} {}", lesson.title(locale)) }</a> },
        )
    };

    html! {
        <section class="order-summary">
            <h2>{ text.title() }</h2>
            if let Some(address) = address { <p class="summary-address">{ text.online(address) }</p> }
            <p>{ text.lead() }</p>
            { for (1..).zip(&CONDITIONS).map(|(number, condition)| html! {<>
                <h3>{ format!("{number}. ") }{ say(condition.name) }</h3>
                <dl>
                    <dt>{ text.broken_by() }</dt><dd>{ say(condition.broken_by) }</dd>
                    <dt>{ text.remoting() }</dt><dd>{ say(condition.remoting) }</dd>
                    <dt>{ text.grpc() }</dt><dd>{ say(condition.grpc) }</dd>
                    <dt>{ text.lessons() }</dt><dd>{ for condition.lessons.iter().filter_map(link) }</dd>
                </dl>
            </>}) }
        </section>
    }
}
