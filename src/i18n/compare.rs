//! Texts of the comparison of two runs.

use lockstep_scenario::Variant;
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_view::compare::{
    Comparison, Did, Difference, Divergence, How, OrderRow, Side, Standing, State,
};

use crate::sentence::Speaker;
use crate::{Locale, clock};

crate::catalogue! {
    /// Texts of the comparison view.
    CompareText;
    plain {
        title = "Side-by-side comparison of two runs", "两次运行的同步对比";
        first = "Run 1", "运行 1";
        second = "Run 2", "运行 2";
        open = "Compare", "对比";
        open_menu = "Compare with…", "选择对比对象…";
        close = "Close comparison", "关闭对比";
        what_differs = "Current differences", "当前差异";
        what_differs_at_end = "Final differences", "最终差异";
        message = "Message", "消息";
        order = "Processing order", "开始处理的顺序";
        nothing_differs_at_end = "No differences in the final state.", "最终状态没有差异。";
        nothing_differs = "No differences so far.", "目前没有差异。";
        go_there = "Go to the first divergence", "跳转到首次分歧";
        never_part = "The runs do not diverge: every message has the same history in both, to within 0.1 s.", "两次运行没有分歧：每条消息的处理过程都相同，时间相差不到 0.1 秒。";
        looking = "Simulating both runs to completion…", "正在计算两次运行的最终结果…";
        not_stored = "not stored yet", "尚未存储";
        before = "Previous run", "上一次运行";
        close_menu = "Close", "关闭";
        own_text = "Untitled scenario", "未命名场景";
        one_of = "Select a run", "选择要显示的运行";
        choose = "Choose what to compare this run with", "选择要与本次运行对比的对象";
        nothing_to_vary = "This change has no effect on the scenario.", "此修改对当前场景没有影响。";
        concurrent = "Concurrent listener", "并发监听器";
        orderly = "Orderly listener", "顺序监听器";
        blocks_queue = "A failed message blocks its queue", "失败消息阻塞整个队列";
        blocks_message_group = "A failed message blocks only its message group", "失败消息只阻塞所属消息组";
        documents = "Behaviour described in RocketMQ's documentation", "RocketMQ 文档描述的行为";
        damaged = "The comparison in this link is invalid: the link was truncated or modified. Only the first run is shown.", "链接中的对比参数无效，链接可能已被截断或修改。当前仅显示“运行 1”。";
        not_now = "Cannot compare: this change causes errors in the scenario.", "无法对比：此修改会导致场景出错。";
    }
    with {
        run(number: usize, title: &str) = "Run {number}: {title}", "运行 {number}：{title}";
        repaired(title: &str) = "{title}", "{title}";
        text_before(title: &str) = "{title} (previous version)", "{title}（上一版本）";
        text_now(title: &str) = "{title} (your version)", "{title}（你的版本）";
        model(name: &str) = "RocketMQ {name}", "RocketMQ {name}";
        at(clock: &str) = "First divergence: {clock}", "首次分歧：{clock}";
        side(number: usize, what: &str) = "Run {number}: {what}", "运行 {number}：{what}";
        later(gap: &str, what: &str) = "This event occurs {gap} later: {what}", "该事件推迟 {gap} 发生：{what}";
        earlier(gap: &str, what: &str) = "This event occurs {gap} earlier: {what}", "该事件提前 {gap} 发生：{what}";
        not_at_all(what: &str) = "Does not occur in this run: {what}", "本次运行中未发生：{what}";
        not_started(client: &str, why: &str) = "{client} fails to start: {why}.", "{client} 启动失败：{why}。";
        next(clock: &str, what: &str) = "No event occurs at that time in this run. The next event is at {clock}: {what}", "该时刻没有对应事件。下一个事件发生在 {clock}：{what}";
        scheduled(clock: &str) = "in a delay queue since {clock}", "自 {clock} 起在延迟队列中等待";
        not_sent(clock: &str) = "send failed at {clock}", "于 {clock} 发送失败";
        waiting(clock: &str) = "waiting since {clock}", "自 {clock} 起等待";
        in_hand(client: &str, clock: &str) = "in flight on {client} since {clock}", "自 {clock} 起由 {client} 处理";
        in_two_hands(client: &str, clock: &str, other: &str) = "in flight on {client} since {clock}, while {other} is still processing it", "自 {clock} 起由 {client} 处理，同时 {other} 仍在处理该消息";
        retrying(clock: &str) = "failed at {clock}, waiting for retry", "于 {clock} 消费失败，等待重试";
        done(clock: &str) = "acknowledged at {clock}", "已于 {clock} 确认";
        dead(clock: &str) = "moved to the DLQ at {clock}", "于 {clock} 进入死信队列";
        gone(clock: &str) = "deleted or lost at {clock}", "于 {clock} 被删除或丢失";
        attempts(what: &str, count: u32) = "{what}, attempt {count}", "{what}，第 {count} 次尝试";
        in_queue(what: &str, queue: &str) = "{queue}: {what}", "{queue}：{what}";
        no_group(group: &str) = "consumer group {group} does not exist in this run", "本次运行中不存在消费组 {group}";
        more(count: usize) = "and {count} more", "另有 {count} 条";
        shown_run(number: usize) = "This tab shows run {number}.", "此标签页显示的是运行 {number}。";
        same(count: usize) = "Messages with the same status in both runs: {count}", "两次运行中状态相同的消息：{count} 条";
        in_group(msg: &str, group: &str) = "{msg} in {group}", "{msg}（{group}）";
    }
}

impl CompareText {
    /// Returns the display name of a run.
    pub fn name(self, side: Side) -> &'static str {
        match side {
            Side::First => self.first(),
            Side::Second => self.second(),
        }
    }

    /// Describes the change that a variant makes.
    pub fn variant(self, variant: Variant) -> String {
        match variant {
            Variant::Concurrent => self.concurrent().to_owned(),
            Variant::Orderly => self.orderly().to_owned(),
            Variant::BlocksQueue => self.blocks_queue().to_owned(),
            Variant::BlocksMessageGroup => self.blocks_message_group().to_owned(),
            Variant::Model49 => self.model("4.9"),
            Variant::Model51 => self.model("5.1"),
            Variant::Model53 => self.model("5.3"),
            Variant::Model55 => self.model("5.5"),
            Variant::Documents => self.documents().to_owned(),
        }
    }

    /// Names two runs by their releases, if those differ.
    pub fn releases(self, first: Version, second: Version) -> Option<[String; 2]> {
        let is_same_series = (first.0, first.1) == (second.0, second.1);
        let name = |version: Version| match is_same_series {
            true => self.model(&version.to_string()),
            false => self.model(&format!("{}.{}", version.0, version.1)),
        };
        (first != second).then(|| [first, second].map(name))
    }
}

/// Formatter of a comparison in one language.
#[derive(Clone, Copy)]
pub struct Contrast<'a> {
    /// The comparison.
    pub compared: &'a Comparison,
    /// The language.
    pub locale: Locale,
}

impl Contrast<'_> {
    fn texts(&self) -> CompareText {
        CompareText(self.locale)
    }

    fn speaker(&self, side: Side) -> Speaker<'_> {
        Speaker { world: self.compared.world(side), locale: self.locale }
    }

    /// Describes what a run does at the divergence.
    pub fn did(&self, first: &Divergence, side: Side) -> String {
        let Did { how, record, .. } = first.sides[side.index()];
        let (texts, speaker) = (self.texts(), self.speaker(side));
        let Some(record) = record else {
            let theirs = first.sides[side.other().index()].record;
            let what = theirs.map(|theirs| self.speaker(side.other()).record(&theirs, None));
            return texts.not_at_all(&what.unwrap_or_default());
        };
        let fact = self
            .not_started(side, &record.fact)
            .unwrap_or_else(|| speaker.record(&record, self.compared.command(side, &record.fact)));
        match how {
            How::Later if record.at_ms >= first.at_ms => {
                texts.later(&self.locale.left(record.at_ms - first.at_ms), &fact)
            }
            How::Later => texts.earlier(&self.locale.left(first.at_ms - record.at_ms), &fact),
            How::Next => texts.next(&clock(record.at_ms), &fact),
            How::Does | How::Nothing => fact,
        }
    }

    /// Describes a rejected consumer start and its reason.
    fn not_started(&self, side: Side, fact: &Fact) -> Option<String> {
        let Fact::CommandRefused { index } = fact else { return None };
        let (Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. })) =
            self.compared.command(side, fact)?
        else {
            return None;
        };
        let speaker = self.speaker(side);
        let why = speaker.refusal(speaker.world.shared.refusals.get(index)?);
        Some(self.texts().not_started(name, &why))
    }

    /// Explains why a run does not do what the other does at the divergence.
    pub fn why(&self, first: &Divergence, side: Side) -> Option<String> {
        let why = first.sides[side.index()].why?;
        Some(self.speaker(side).headline(&why, None))
    }

    /// Describes the status of a message in one run.
    pub fn standing(&self, side: Side, row: &Difference) -> String {
        let Standing { state, at_ms, queue, attempts, also, .. } = row.sides[side.index()];
        let (texts, at) = (self.texts(), clock(at_ms));
        let speaker = self.speaker(side);
        let mut said = match state {
            State::NotStored => return texts.not_stored().to_owned(),
            State::Scheduled => texts.scheduled(&at),
            State::NotSent => texts.not_sent(&at),
            State::Waiting => texts.waiting(&at),
            State::InHand(client) => match also {
                Some(other) => {
                    texts.in_two_hands(speaker.client(client), &at, speaker.client(other))
                }
                None => texts.in_hand(speaker.client(client), &at),
            },
            State::Retrying => texts.retrying(&at),
            State::Done => texts.done(&at),
            State::Dead => texts.dead(&at),
            State::Gone => texts.gone(&at),
            State::NoGroup => {
                let group = self.group(row).unwrap_or_default();
                return texts.no_group(&group);
            }
        };
        if row.sides.iter().any(|side| side.attempts > 1) && attempts > 0 {
            said = texts.attempts(&said, attempts);
        }
        match queue.filter(|_| row.elsewhere) {
            Some(queue) => texts.in_queue(&said, &speaker.queue(queue)),
            None => said,
        }
    }

    /// Returns the name of a row's consumer group, from whichever run has it.
    fn group(&self, row: &Difference) -> Option<String> {
        let in_run = |side: Side| {
            let group = row.group[side.index()]?;
            Some(self.speaker(side).group(group).to_owned())
        };
        Side::BOTH.into_iter().find_map(in_run)
    }

    /// Returns the label of a row's message, with its consumer group if a run has several.
    pub fn message(&self, row: &Difference) -> String {
        let in_run = |side: Side| Some(self.speaker(side).msg(row.sides[side.index()].msg?));
        let msg = Side::BOTH.into_iter().find_map(in_run).unwrap_or_default();
        let groups = |side: Side| self.compared.world(side).shared.names.groups.len();
        let several = Side::BOTH.into_iter().any(|side| groups(side) > 1);
        match self.group(row) {
            Some(group) if several => self.texts().in_group(&msg, &group),
            _ => msg,
        }
    }

    /// Lists a row's messages in the order of one run.
    pub fn order(&self, side: Side, row: &OrderRow) -> String {
        let speaker = self.speaker(side);
        let msgs = row.sides[side.index()].iter().map(|msg| speaker.msg(*msg));
        msgs.collect::<Vec<String>>().join(" ")
    }
}
