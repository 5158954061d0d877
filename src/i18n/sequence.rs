//! A sequence diagram in words, and its export as Mermaid.

use std::fmt::Write as _;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{Ms, Party};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::StopKind;
use lockstep_view::sequence::{Label, Line, Row, Scope};

use crate::sentence::Speaker;
use crate::{clock, number};

crate::catalogue! {
    /// Texts of the sequence diagram.
    SequenceText;
    plain {
        views = "Log views", "日志视图";
        events = "Events", "事件";
        requests = "Requests", "请求";
        subject = "Queue or message", "队列或消息";
        empty = "No requests yet. Play the run.", "目前还没有请求，请播放场景。";
        no_queue = "The scenario has no queue.", "场景中没有队列。";
        recording = "Replaying the run…", "正在回放运行过程…";
        save_svg = "Save SVG", "保存 SVG";
        copy_mermaid = "Copy Mermaid", "复制 Mermaid";
        copied = "Copied", "已复制";
        mermaid_hint = "Copy the diagram as Mermaid source", "以 Mermaid 源码形式复制时序图";
        granted = "granted", "加锁成功";
        refused = "refused", "加锁被拒";
        failed = "failed", "失败";
        closed = "connection closed", "连接关闭";
        lost = "packet lost", "数据包丢失";
        starts = "starts", "启动";
        stops = "stops", "正常停止";
        crashes = "crashes", "崩溃";
        vanishes = "host fails", "主机故障";
        hangs = "hangs", "假死";
        processes = "listener succeeds", "消费成功";
        fails = "listener fails", "消费失败";
        rolls_back = "listener rolls back", "消费回滚";
        option_mermaid = "Print the requests of a queue or a message as a Mermaid sequence diagram", "将某个队列或消息的请求输出为 Mermaid 时序图";
        option_of = "With --mermaid: the queue or message, such as q1 or A2 (default: the first queue with a message)", "与 --mermaid 连用：队列或消息，例如 q1 或 A2（默认为第一个有消息的队列）";
        option_in = "With --mermaid: show only this consumer group", "与 --mermaid 连用：只显示该消费组";
        needs_mermaid = "`--of` and `--in` require `--mermaid`", "`--of` 和 `--in` 必须与 `--mermaid` 连用";
        mermaid_alone = "`--mermaid` cannot be combined with `--json` or `--client-log`", "`--mermaid` 不能与 `--json` 或 `--client-log` 同时使用";
        nothing_stored = "no queue has a message in this run, so there is none to draw; `lockstep diagnose` says why sends fail, and `--of A1` draws a failed send", "本次运行中没有任何队列存有消息，因此没有可绘制的队列；可用 `lockstep diagnose` 查看发送失败的原因，或用 `--of A1` 绘制失败的发送";
        needs_subject = "a sequence diagram shows one queue or message; name one, as in `--of q1` or `--of A2`", "时序图只显示一个队列或一条消息，请指定对象，例如 `--of q1` 或 `--of A2`";
    }
    with {
        title(subject: &str) = "Requests for {subject}", "{subject} 的请求";
        offset(offset: i64) = "offset {offset}", "位点 {offset}";
        repeats(times: &str, until: &str) = "×{times} until {until}", "×{times}，至 {until}";
        earlier(count: usize) = "{count} earlier ‹row is|rows are› only in the exports.", "更早的 {count} 行仅包含在导出内容中。";
    }
}

/// A sequence diagram whose parts are texts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagram {
    /// The heading, which names the queue or message.
    pub title: String,
    /// The names of the nodes, from left to right. A restarted consumer keeps its lifeline.
    pub lifelines: Vec<String>,
    /// The rows.
    pub steps: Vec<Step>,
}

/// One row of a [`Diagram`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The lifelines of the sender and the receiver.
    pub ends: (usize, usize),
    /// The way it is drawn.
    pub line: Line,
    /// Its time, in ms.
    pub at_ms: Ms,
    /// The request, its result or the note.
    pub text: String,
    /// Its message or offset or, if it is repeated, how often and until when.
    pub detail: String,
}

impl Diagram {
    /// Describes the rows of a recording.
    pub fn of(scope: Scope, rows: &[Row], speaker: &Speaker<'_>) -> Self {
        let title = SequenceText(speaker.locale).title(&match scope {
            Scope::Queue(queue, _) => speaker.queue(queue),
            Scope::Message(msg, _) => speaker.msg(msg),
        });
        let rank = |party: &Party| match party {
            Party::Producer(_) => 0,
            Party::Proxy(_) => 1,
            Party::Broker(_) => 2,
            Party::Client(_) => 3,
        };
        let nodes = rows.iter().flat_map(|row| [row.from, row.to]);
        let mut nodes: Vec<_> = nodes.map(|party| (rank(&party), speaker.party(party))).collect();
        nodes.order();
        nodes.dedup();
        let lifeline =
            |party| nodes.iter().position(|(_, name)| *name == speaker.party(party)).unwrap_or(0);
        let step = |(index, row): (usize, &Row)| {
            // A response right below its request need not name it again.
            let above = index.checked_sub(1).map(|above| &rows[above]);
            let is_named = above.is_some_and(|above| {
                (above.line, above.from, above.request) == (Line::Request, row.to, row.request)
            });
            Step {
                ends: (lifeline(row.from), lifeline(row.to)),
                line: row.line,
                at_ms: row.at_ms,
                text: text(
                    row,
                    is_named && row.line == Line::Response,
                    SequenceText(speaker.locale),
                ),
                detail: detail(row, speaker),
            }
        };
        let steps = rows.iter().enumerate().map(step).collect();
        Self { title, lifelines: nodes.iter().map(|(_, name)| (*name).to_owned()).collect(), steps }
    }

    /// Returns the diagram as Mermaid source.
    pub fn mermaid(&self) -> String {
        let mut source = format!("sequenceDiagram\n    %% {}\n", escape(&self.title));
        for (index, name) in self.lifelines.iter().enumerate() {
            let _ = writeln!(source, "    participant n{index} as {}", escape(name));
        }
        for Step { ends: (from, to), line, at_ms, text, detail } in &self.steps {
            let start = match line {
                Line::Note => format!("Note over n{from}"),
                Line::Response => format!("n{from}-->>n{to}"),
                Line::Lost => format!("n{from}-xn{to}"),
                _ => format!("n{from}->>n{to}"),
            };
            let words = escape(format!("{text} {detail}").trim_end());
            let _ = writeln!(source, "    {start}: {} {words}", clock(*at_ms));
        }
        source
    }
}

/// Writes the characters that Mermaid could take for syntax or markup as entity codes.
fn escape(text: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || " _-.,:×，\u{2009}".contains(c);
    text.chars()
        .map(|c| if is_plain(c) { c.to_string() } else { format!("#{};", u32::from(c)) })
        .collect()
}

fn text(row: &Row, omits_request: bool, text: SequenceText) -> String {
    let label = match row.label {
        Some(Label::Code(code)) => code,
        Some(Label::Lock(true)) => text.granted(),
        Some(Label::Lock(false)) => text.refused(),
        Some(Label::Failed) => text.failed(),
        Some(Label::Closed) => text.closed(),
        Some(Label::Started) => text.starts(),
        Some(Label::Stopped(StopKind::Clean)) => text.stops(),
        Some(Label::Stopped(StopKind::Crash)) => text.crashes(),
        Some(Label::Stopped(StopKind::Silent)) => text.vanishes(),
        Some(Label::Stopped(StopKind::Hang)) => text.hangs(),
        Some(Label::Listener(Outcome::Success | Outcome::Commit)) => text.processes(),
        Some(Label::Listener(Outcome::Rollback)) => text.rolls_back(),
        Some(Label::Listener(_)) => text.fails(),
        _ if row.request.is_empty() => text.lost(),
        _ => "",
    };
    match (row.request, label) {
        (request, "") => request.to_owned(),
        (request, label) if omits_request || request.is_empty() => label.to_owned(),
        (request, label) => format!("{request}: {label}"),
    }
}

fn detail(row: &Row, speaker: &Speaker<'_>) -> String {
    let text = SequenceText(speaker.locale);
    match (row.count, row.msg, row.offset) {
        (2.., ..) if row.last_ms == row.at_ms => format!("×{}", number(row.count.into())),
        (2.., ..) => text.repeats(&number(row.count.into()), &clock(row.last_ms)),
        (_, Some(msg), _) => speaker.msg(msg),
        (.., Some(offset)) => text.offset(offset),
        _ => String::new(),
    }
}
