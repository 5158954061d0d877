//! Glossary of one-sentence definitions, and detection of the first use of each term in a text.

use super::Locale;

crate::catalogue! {
    /// Labels of the glossary.
    GlossaryText;
    plain {
        all = "Glossary", "术语表";
        here = "covered in this lesson", "本课讲解";
    }
    with {
        taught(number: &str, title: &str) = "Lesson {number}: {title}", "第 {number} 课：{title}";
    }
}

/// The message state that a term names; a token of that shape is drawn beside the term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Built, not stored.
    Initialised,
    /// Can be delivered.
    Ready,
    /// In flight at a consumer.
    InFlight,
    /// Delivered by POP and temporarily invisible.
    Invisible,
    /// Failed and waiting for a retry.
    Retry,
    /// Blocked by another message.
    Blocked,
    /// Delayed until its due time.
    Scheduled,
    /// Consumed.
    Acknowledged,
    /// Dead-lettered.
    Dead,
}

/// A glossary term.
#[derive(Debug, PartialEq, Eq)]
pub struct Term {
    /// English and Chinese spellings, the display name first. English plurals need no entry.
    forms: (&'static [&'static str], &'static [&'static str]),
    definition: (&'static str, &'static str),
    /// Chapter and number of the lesson that teaches it.
    pub lesson: (usize, usize),
    /// The message state that it names, if any.
    pub shape: Option<Shape>,
}

impl Term {
    /// Returns a language-independent id: the first English spelling, hyphenated.
    pub fn id(&self) -> String {
        self.forms.0[0].replace(' ', "-")
    }

    /// Returns the display name.
    pub fn name(&self, locale: Locale) -> &'static str {
        self.forms(locale)[0]
    }

    /// Returns the one-sentence definition.
    pub fn told(&self, locale: Locale) -> &'static str {
        locale.pick(self.definition.0, self.definition.1)
    }

    fn forms(&self, locale: Locale) -> &'static [&'static str] {
        locale.pick(self.forms.0, self.forms.1)
    }

    /// Returns the byte length of this term if `text` starts with it.
    fn begins(&self, locale: Locale, text: &str) -> Option<usize> {
        self.forms(locale).iter().filter_map(|form| begins(form, text)).max()
    }
}

/// Returns the byte length of `form` or its plural if `text` starts with it.
fn begins(form: &str, text: &str) -> Option<usize> {
    let same = text.get(..form.len()).is_some_and(|head| head.eq_ignore_ascii_case(form));
    let ends = |rest: &&str| !(form.ends_with(in_word) && rest.starts_with(in_word));
    let rest = same.then(|| &text[form.len()..])?;
    let plural = form.ends_with(|c: char| c.is_ascii_alphabetic()).then(|| rest.strip_prefix('s'));
    let rest = [Some(rest), plural.flatten()].into_iter().flatten().find(ends)?;
    Some(text.len() - rest.len())
}

/// Whether a character can be part of an English word, constant or name. Chinese has no word
/// boundaries.
fn in_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '%')
}

/// A segment of a text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Piece<'a> {
    /// Plain text.
    Plain(&'a str),
    /// Code between backticks.
    Code(&'a str),
    /// The first use of a term, as spelled in the text.
    Term(&'a str, &'static Term),
}

/// Splits a text into segments, marking the first use of each term outside code. The longest match
/// wins.
pub fn pieces(locale: Locale, text: &str) -> Vec<Piece<'_>> {
    let mut found: Vec<Piece<'_>> = Vec::new();
    for (index, part) in text.split('`').enumerate() {
        if index % 2 == 1 {
            found.push(Piece::Code(part));
            continue;
        }
        let (mut from, mut at) = (0, 0);
        while let Some(c) = part[at..].chars().next() {
            let inside = in_word(c) && part[..at].ends_with(in_word);
            let term = if inside { None } else { longest(locale, &part[at..]) };
            let Some((term, length)) = term else {
                at += c.len_utf8();
                continue;
            };
            // Do not match shorter terms inside a longer one.
            let end = at + length;
            let is_known =
                |piece: &Piece<'_>| matches!(piece, Piece::Term(_, known) if *known == term);
            if !found.iter().any(is_known) {
                found.extend([Piece::Plain(&part[from..at]), Piece::Term(&part[at..end], term)]);
                from = end;
            }
            at = end;
        }
        found.push(Piece::Plain(&part[from..]));
    }
    found.retain(|piece| *piece != Piece::Plain(""));
    found
}

/// Returns the longest term that a text starts with, and its byte length.
fn longest(locale: Locale, text: &str) -> Option<(&'static Term, usize)> {
    let found = TERMS.iter().filter_map(|term| Some((term, term.begins(locale, text)?)));
    found.max_by_key(|(_, length)| *length)
}

macro_rules! terms {
    ($(($chapter:literal . $number:literal $($shape:ident)?) $en:expr, $zh:expr; $definition_en:literal, $definition_zh:literal;)*) => {
        /// All terms, in the order in which the lessons introduce them.
        pub static TERMS: &[Term] = &[$(Term {
            forms: (&$en, &$zh),
            definition: ($definition_en, $definition_zh),
            lesson: ($chapter, $number),
            shape: shape!($($shape)?),
        }),*];
    };
}

macro_rules! shape {
    () => {
        None
    };
    ($shape:ident) => {
        Some(Shape::$shape)
    };
}

terms! {
    (1 . 1) ["message group"], ["消息组"];
        "A key that identifies messages that must be consumed in the order they were sent, such as all events for one order ID.",
        "用于标识一组需要按发送顺序消费的消息，例如同一订单的所有消息。";
    (1 . 1) ["producer"], ["生产者"];
        "An application that sends messages to a topic.",
        "向主题发送消息的应用。";
    (1 . 1) ["consumer"], ["消费者"];
        "An application that receives messages from a topic and processes them.",
        "从主题接收并处理消息的应用。";
    (1 . 4) ["topic"], ["主题"];
        "A named category that producers send messages to and consumers subscribe to; it consists of one or more queues.",
        "消息的逻辑分类，由一个或多个队列组成；生产者向主题发送消息，消费者订阅主题。";
    (1 . 1) ["queue", "lane"], ["队列", "泳道"];
        "A partition of a topic that stores messages in arrival order (left to right in the diagram); ordering is guaranteed only within a queue.",
        "主题的分区，按写入顺序存储消息（拓扑图中从左到右排列）；只有同一队列内的消息才保证顺序。";
    (1 . 2) ["consumer group"], ["消费组", "消费者组", "消费者分组"];
        "A named set of consumers that share the queues of a topic; each consumer group consumes all messages independently.",
        "共同消费主题的一组消费者，队列在组内分配；每个消费组都独立消费全部消息。";
    (1 . 2) ["broker"], ["Broker"];
        "The server that stores messages and delivers them to consumers.",
        "负责存储消息并向消费者投递消息的服务器。";
    (1 . 1) ["selector", "MessageQueueSelector"], ["选择器", "MessageQueueSelector"];
        "The MessageQueueSelector that a 4.x producer uses to choose a queue for each message, for example by hashing its message group.",
        "4.x 生产者用于为消息选择队列的 MessageQueueSelector，例如按消息组的哈希值选择。";
    (1 . 1) ["sharding key"], ["分区键"];
        "The value, such as an order ID, from which a 4.x producer's selector chooses the queue; the 5.x client calls it the message group.",
        "4.x 生产者的选择器据以选择队列的值（Sharding Key），例如订单号；5.x 客户端称之为消息组。";
    (1 . 2 Initialised) ["initialized"], ["初始化"];
        "The producer has built the message, but the broker has not stored it yet, so no consumer group can see it.",
        "消息已由生产者构建，但尚未写入 Broker，因此对消费组不可见。";
    (1 . 2 Ready) ["ready"], ["待消费"];
        "The message is stored and can be delivered to this consumer group.",
        "消息已存储，可以投递给该消费组。";
    (1 . 2 InFlight) ["in flight", "in-flight", "inflight"], ["消费中"];
        "The message has been delivered to a consumer that has not returned a result yet; a dotted outline in the diagram marks its position in the queue.",
        "消息已投递给消费者，但消费者尚未返回消费结果；拓扑图用虚线框标出该消息在队列中的位置。";
    (1 . 2 Acknowledged) ["acknowledged", "acked"], ["已确认", "消费提交"];
        "The message has been processed and marked as consumed for this consumer group; it remains stored in the queue.",
        "消息已处理完成，在该消费组中标记为已消费，官方文档称为“消费提交”；消息本身仍保留在队列中。";
    (1 . 2 Retry) ["waiting for a retry", "waiting for retry", "waits for its retry"], ["待重试", "等待重试"];
        "Processing failed and the message will be retried.",
        "消息消费失败，稍后将重试。";
    (1 . 2 Blocked) ["blocked"], ["阻塞"];
        "The message cannot be processed until an earlier message in the same queue has been processed.",
        "同一队列中靠前的消息尚未处理完成，该消息暂时无法消费。";
    (1 . 2 Scheduled) ["scheduled"], ["定时中", "定时状态", "在定时"];
        "The broker holds the message until its delivery time; consumers cannot see it before then.",
        "消息暂存在 Broker 中，到达投递时间之前对消费者不可见。";
    (1 . 3) ["offset"], ["位点"];
        "The position of a message in its queue, starting at 0.",
        "消息在队列中的位置，从 0 开始编号。";
    (1 . 3) ["consumer offset", "committed offset"], ["消费位点"];
        "The offset of the next message that a consumer group will consume from a queue; a 4.x consumer's local offset can be ahead of the broker's committed offset.",
        "消费组在某个队列中下一条待消费消息的位点；4.x 消费者的本地位点可能领先于 Broker 上的已提交位点。";
    (1 . 3) ["commit"], ["提交位点", "提交消费位点"];
        "A consumer commits its offset by reporting it to the broker, and a replacement resumes there; a producer commits a transaction to make its message visible.",
        "消费者把自己的位点上报给 Broker，接替它的消费者会从这个位点继续消费。";
    (1 . 3) ["lag", "backlog"], ["堆积量", "堆积", "积压"];
        "The number of messages in a queue that a consumer group has yet to consume (max offset minus consumer offset); the diagram uses the consumer's local offset, while the broker's diffTotal is updated a few seconds later.",
        "消费组在某个队列中尚未消费的消息数，即最大位点减去消费位点；拓扑图按消费者的本地位点计算该值，Broker 统计的 diffTotal 则会滞后几秒。";
    (1 . 3) ["pull"], ["拉取"];
        "A 4.x consumer's request for messages from a queue; if there are none, the broker holds the request for up to 20 s (long polling).",
        "4.x 消费者从队列获取消息的请求；没有新消息时，Broker 最多将请求挂起 20 秒（长轮询）。";
    (1 . 2) ["commit log", "CommitLog"], ["CommitLog", "commit log"];
        "The files to which the broker appends the messages of all topics; a queue is an index into them.",
        "Broker 追加写入所有主题消息的文件；队列是指向这些文件的索引。";
    (1 . 4) ["FIFO"], ["FIFO"];
        "First in, first out: RocketMQ's name for ordered messages, and the type of a topic that holds them.",
        "先进先出，即 RocketMQ 的顺序消息，也是存放顺序消息的主题的类型。";
    (1 . 4) ["topic type", "type of a topic"], ["主题类型", "主题的类型"];
        "The type of message that a topic accepts: NORMAL, FIFO, DELAY, TRANSACTION or any (MIXED); it is enforced by the proxy, not the broker.",
        "主题允许的消息类型：NORMAL、FIFO、DELAY、TRANSACTION 或不限（MIXED）；由 Proxy 校验，Broker 不校验。";
    (1 . 4) ["proxy"], ["Proxy"];
        "The server between gRPC clients and the broker; it validates message types and selects the queue for each message.",
        "位于 gRPC 客户端与 Broker 之间的服务，负责校验消息类型并为消息选择队列。";
    (1 . 4) ["4.x client", "classic client", "Remoting client"], ["4.x 客户端", "经典客户端", "Remoting 客户端"];
        "A client that uses the Remoting protocol; it connects directly to the broker and uses queue locks to preserve order.",
        "使用 Remoting 协议的客户端，直接与 Broker 通信，通过队列锁保证顺序。";
    (1 . 4) ["gRPC client", "5.x client"], ["gRPC 客户端", "5.x 客户端"];
        "A client built on a 5.x SDK; it connects to a proxy and relies on the broker to enforce ordering.",
        "使用 5.x SDK 的客户端，与 Proxy 通信，顺序由 Broker 保证。";
    (1 . 5) ["half message"], ["半消息", "半事务消息"];
        "A transactional message that is stored but invisible to consumers until the transaction is committed.",
        "已存储但尚未提交的事务消息，提交之前对消费者不可见。";
    (1 . 5) ["timer wheel", "timing wheel"], ["时间轮"];
        "The broker's data structure for holding messages with an arbitrary delay until their delivery time.",
        "Broker 用于暂存定时消息的数据结构，支持任意延迟时长，消息到期后才会投递。";
    (2 . 6) ["route"], ["路由"];
        "The list of a topic's brokers and queues; clients refresh it every 30 s by default, so they do not see changes immediately.",
        "主题的 Broker 和队列列表；客户端默认每 30 秒刷新一次，因此感知变更会有延迟。";
    (2 . 6) ["name server", "NameServer"], ["NameServer", "名字服务"];
        "The registry that brokers register with and clients query for routes; messages do not pass through it.",
        "路由注册中心：Broker 向其注册，客户端从中查询路由；NameServer 不参与消息传输。";
    (3 . 2) ["listener"], ["监听器"];
        "The application callback that a consumer invokes to process messages; its return value indicates success or failure.",
        "消费者收到消息后调用的业务回调，回调的返回值表示消费是否成功。";
    (3 . 7) ["tag"], ["标签", "Tag"];
        "A label that the producer sets on a message; a consumer group can subscribe to specific tags and filter out the rest.",
        "生产者为消息设置的分类标记；消费组可以只订阅指定标签，过滤其余消息。";
    (3 . 7) ["heartbeat"], ["心跳"];
        "A periodic request that signals that a client is alive; a 4.x consumer sends one to the broker every 30 s to report its consumer group and subscriptions.",
        "客户端定期发送的保活请求；4.x 消费者每 30 秒向 Broker 发送一次心跳，上报消费组和订阅关系。";
    (4 . 1) ["lock"], ["锁"];
        "A queue lock, managed by the broker, gives one consumer in an orderly consumer group exclusive access to a queue.",
        "由 Broker 管理的队列锁，保证顺序消费时一个队列只由消费组中的一个消费者消费。";
    (4 . 1) ["lease"], ["租约"];
        "The validity period of a queue lock: it lasts 60 s, is renewed every 20 s, and expires if the owner stops renewing it.",
        "队列锁的有效期，时长 60 秒，持有者每 20 秒续期一次；停止续期后锁会过期。";
    (4 . 5) ["rebalance", "rebalancing"], ["重平衡"];
        "The reassignment of queues among the consumers in a consumer group; each consumer recomputes its assignment every 20 s and whenever a consumer joins or leaves.",
        "在消费组内重新分配队列的过程；各消费者每 20 秒独立计算一次分配结果，有消费者加入或退出时也会重新计算。";
    (4 . 1) ["idempotent", "idempotence"], ["幂等"];
        "Processing a message again has no further effect; the application must ensure this, because RocketMQ can deliver a message more than once.",
        "重复处理同一条消息不会再次生效；RocketMQ 可能多次投递同一条消息，所以需要由应用保证幂等。";
    (5 . 1) ["suspended", "suspend", "SUSPEND_CURRENT_QUEUE_A_MOMENT"], ["暂停", "队列挂起", "挂起队列", "SUSPEND_CURRENT_QUEUE_A_MOMENT"];
        "After a failure, an orderly consumer pauses the queue (1 s by default) and then retries the same message.",
        "消费失败后，顺序消费者暂停消费该队列（默认 1 秒），然后重试同一条消息。";
    (5 . 2) ["max-reconsume-times", "maxReconsumeTimes", "retry limit"], ["max-reconsume-times", "maxReconsumeTimes", "最大重试次数", "重试上限"];
        "The maximum number of retries for a failed message (maxReconsumeTimes); if it is not set, a 4.x orderly consumer retries indefinitely.",
        "消息消费失败后的最大重试次数（maxReconsumeTimes）；未设置时，4.x 顺序消费者会无限重试。";
    (5 . 2 Dead) ["dead letter", "dead-letter queue", "dead-lettered", "DLQ"], ["死信", "死信队列", "DLQ"];
        "A message that has exhausted its retries; a copy is stored in the consumer group's dead-letter queue (DLQ), the %DLQ% topic.",
        "重试次数耗尽后仍消费失败的消息，其副本存入消费组的死信队列（%DLQ% 主题）。";
    (10 . 1) ["retry topic", "retry queue"], ["重试主题", "重试队列"];
        "A consumer group's %RETRY% topic, which holds messages that failed in a concurrent listener so that they can be redelivered.",
        "消费组的 %RETRY% 主题，用于重新投递并发消费时处理失败的消息。";
    (6 . 1) ["POP"], ["POP"];
        "The consumption mode of gRPC clients: the broker delivers messages from any queue and makes them temporarily invisible.",
        "gRPC 客户端的消费模式：Broker 从任意队列投递消息，已投递的消息在一段时间内不可见。";
    (6 . 1) ["SimpleConsumer"], ["SimpleConsumer"];
        "A type of gRPC consumer that leaves it to the application to receive and acknowledge each message.",
        "一种 gRPC 消费者，由应用主动接收消息并逐条确认。";
    (6 . 2 Invisible) ["invisible time", "invisible duration"], ["不可见时间"];
        "The period during which a received message is hidden from consumers; if it is not acknowledged in time, it is redelivered.",
        "消息被接收后对消费者不可见的时长；超时仍未确认，消息将重新投递。";
    (6 . 2) ["receipt handle"], ["句柄"];
        "The token that a consumer needs to acknowledge a specific delivery of a message; it expires when the invisible time ends.",
        "消费者确认某次投递时使用的凭据，不可见时间结束后失效。";
    (6 . 4) ["PushConsumer", "push consumer"], ["PushConsumer"];
        "A consumer type that fetches messages automatically, calls the listener, and acknowledges or retries based on its return value.",
        "一种消费者类型：自动获取消息并调用监听器，再根据返回值确认或重试。";
    (7 . 3) ["delay level"], ["延迟级别"];
        "An index into the broker's table of delays (messageDelayLevel); by default there are 18 levels, from 1 s to 2 h.",
        "Broker 预设延迟时长（messageDelayLevel）的编号；默认共 18 级，从 1 秒到 2 小时。";
    (8 . 3) ["reset"], ["重置"];
        "An admin operation that moves a consumer group's offset to a different position.",
        "通过管理工具将消费组的消费位点调整到指定位置。";
    (9 . 4) ["partition order", "partitioned ordering"], ["分区有序", "分区顺序", "局部顺序"];
        "Order within each message group, on a topic with several queues; global order covers all messages of a topic, and needs a single queue.",
        "主题有多个队列，只保证每个消息组内部有序，也叫局部顺序；全局顺序则涵盖主题的所有消息，只能使用一个队列。";
}

#[cfg(test)]
mod tests;
