//! The printable page with which the course and the talks end.

use yew::prelude::*;

use super::handout::{print, use_page};
use crate::i18n::catalogue;
use crate::i18n::tracks::{HandoutText, TrackText};
use crate::i18n::Locale;
use crate::state::lesson::catalogue::listed;
use crate::state::teaching::context::{use_teaching, Request};
use crate::ui::dialog::use_dialog;
use crate::ui::workbench::panel::prose;

catalogue! {
    OrderSummaryText;
    plain {
        name = "Summary page", "要点总结";
        title = "Keeping messages in order", "如何保证消息顺序";
        lead = "RocketMQ orders the messages of one message group, such as one order. It does so only while all these conditions hold.", "RocketMQ 保证的是同一个消息组（例如同一个订单）内的顺序，而且只在以下条件全部成立时才有保证。";
        broken_by = "Broken by", "破坏因素";
        remoting = "4.x client", "4.x 客户端";
        grpc = "5.x client", "5.x 客户端";
        lessons = "Lessons", "相关课程";
    }
    with {}
}

/// Each text is in English and in Chinese.
struct Condition {
    name: [&'static str; 2],
    broken_by: [&'static str; 2],
    remoting: [&'static str; 2],
    grpc: [&'static str; 2],
    lessons: &'static [&'static str],
}

const CONDITIONS: [Condition; 6] = [
    Condition {
        name: ["Send one at a time", "逐条发送"],
        broken_by: ["Two producers or threads for one message group; asynchronous sends; going on after a failed send.", "同一消息组由两个生产者或线程发送；异步发送；发送失败后继续发送下一条。"],
        remoting: ["Call the synchronous `send` from one thread. Resend a failed message before the next.", "在一个线程中同步调用 `send`。先重发失败的消息，再发下一条。"],
        grpc: ["The same: `send`, not `sendAsync`.", "同上：使用 `send`，不用 `sendAsync`。"],
        lessons: &["C3", "2.2"],
    },
    Condition {
        name: ["Keep a message group in one queue", "同一消息组进入同一队列"],
        broken_by: ["Round-robin; a change in the number of queues; a broker that leaves the route.", "轮询选择队列；队列数量变化；Broker 从路由中消失。"],
        remoting: ["Pass `SelectMessageQueueByHash` and the key to `send`.", "向 `send` 传入 `SelectMessageQueueByHash` 和分区键。"],
        grpc: ["Call `setMessageGroup`, and create the topic with `message.type=FIFO`.", "调用 `setMessageGroup`，并以 `message.type=FIFO` 创建主题。"],
        lessons: &["C2", "9.3", "2.6"],
    },
    Condition {
        name: ["Do not delay ordered messages", "顺序消息不要延迟"],
        broken_by: ["A delay: the message joins its queue only when it is due.", "延迟：消息到期后才进入队列。"],
        remoting: ["Use `setDelayTimeLevel` only for messages that need no order.", "只对不要求顺序的消息使用 `setDelayTimeLevel`。"],
        grpc: ["The builder rejects `setDeliveryTimestamp` together with a message group.", "消息构建器不允许同时设置消息组和 `setDeliveryTimestamp`。"],
        lessons: &["C12", "7.4"],
    },
    Condition {
        name: ["Process one at a time", "逐条处理"],
        broken_by: ["A concurrent listener; returning while another thread does the work.", "并发监听器；把工作交给其他线程后立即返回。"],
        remoting: ["Register a `MessageListenerOrderly`.", "注册 `MessageListenerOrderly`。"],
        grpc: ["Set `consumeMessageOrderly` on the consumer group. Process a batch in sequence.", "为消费组开启 `consumeMessageOrderly`。一批消息要依次处理。"],
        lessons: &["C1", "3.3"],
    },
    Condition {
        name: ["Skip nothing", "不跳过消息"],
        broken_by: ["The retry limit, after which later messages go ahead; an offset reset that moves forward.", "达到重试上限后，后续消息继续处理；向前重置位点。"],
        remoting: ["With `maxReconsumeTimes` at -1, an orderly listener retries forever and blocks the queue. Alert on that.", "`maxReconsumeTimes` 为 -1 时，顺序监听器会无限重试并阻塞队列，请为此设置告警。"],
        grpc: ["The group's `retryMaxTimes` is 16 by default. Monitor the dead-letter queue.", "消费组的 `retryMaxTimes` 默认为 16。请监控死信队列。"],
        lessons: &["C8", "C9"],
    },
    Condition {
        name: ["Make a repeat harmless", "让重复消息无害"],
        broken_by: ["A listener that is not idempotent. Crashes, rebalances and resends all repeat messages.", "监听器不幂等。崩溃、重平衡和重发都会造成消息重复。"],
        remoting: ["Deduplicate by a business key. Stop with `shutdown()`, which commits and releases the locks.", "按业务键去重。用 `shutdown()` 停止，它会提交位点并释放锁。"],
        grpc: ["Deduplicate too. Give `receive` an invisible time that is longer than the work.", "同样需要去重。传给 `receive` 的不可见时间要长于处理耗时。"],
        lessons: &["C10", "C7", "C11"],
    },
];

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
}

#[component]
pub(crate) fn SummaryPage(Props { locale }: &Props) -> Html {
    let close = use_teaching().on::<()>(Request::Show(None));
    let dialog = use_dialog(true);
    use_page(close.clone(), None);

    html! {
        <dialog class="handout-page" ref={dialog} aria-label={OrderSummaryText(*locale).name()} tabindex="-1" onclose={close.reform(drop)}>
            <div class="handout-tools">
                <span></span>
                <button class="button primary" onclick={print}>{ HandoutText(*locale).print() }</button>
                <button class="button" onclick={close.reform(drop)}>{ TrackText(*locale).close() }</button>
            </div>
            <article class="handout">{ summary(*locale) }</article>
        </dialog>
    }
}

pub(super) fn summary(locale: Locale) -> Html {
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
