//! Messages about files that cannot be read as scenarios, and warnings about scenario source. The
//! caller adds the position.

use lockstep_scenario::{write_time, InputError, Warning, WarningKind};

use super::diagnostics::ProblemText;
use super::Locale;

crate::catalogue! {
    /// Input errors and warnings. Text between backticks is scenario source.
    InputText;
    plain {
        warning = "warning", "警告";
        warnings = "Warnings", "警告";
        binary = "This is not a text file. Choose a scenario file (.scn)", "这不是文本文件。请选择场景文件（.scn）";
        unreadable = "This file cannot be read as a scenario", "无法将此文件读取为场景";
        no_statements = "The scenario has no declarations or actions, so nothing runs. Start with a line such as `topic orders FIFO 4 queues`", "场景中没有任何声明或操作，没有可运行的内容。请先添加一条语句，例如 `topic orders FIFO 4 queues`";
        thread_max = "In RocketMQ, `consumeThreadMax` alone has no effect, because the thread pool never grows beyond `consumeThreadMin`. This run uses the value as the pool size", "在 RocketMQ 中，单独设置 `consumeThreadMax` 无效，线程池大小始终等于 `consumeThreadMin`。本次模拟则直接将这里设置的值用作线程池大小";
        empty_range = "This time range is empty, because it ends before it starts. Swap the two times", "此时间范围为空：结束时间早于开始时间。请交换这两个时间";
        nothing_delivered = "This expectation passes only because none of the messages it refers to was delivered. Check that the sends succeed and that a consumer subscribes to them", "该预期之所以通过，只是因为相关消息均未投递。请检查发送是否成功，以及是否有消费者订阅了这些消息";
        no_ordered_messages = "This expectation passes only because the delivered messages have no message group, so no ordering applies. Assign message groups, for example with `over 10 groups`", "该预期之所以通过，只是因为已投递的消息均未设置消息组，没有顺序要求。请为它们指定消息组，例如 `over 10 groups`";
        suspicious = "This line may not do what you intend", "这一行的效果可能与预期不符";
    }
    with {
        unknown_encoding(line: u32) = "Line {line} is not valid UTF-8, and the file is not UTF-16 or GBK. Save it as UTF-8", "第 {line} 行不是有效的 UTF-8，文件也不是 UTF-16 或 GBK 编码。请另存为 UTF-8";
        not_a_scenario(line: u32) = "This does not look like a Lockstep scenario: line {line} and most other lines are not statements. Configuration files and logs cannot be imported. A scenario has lines such as `topic orders FIFO 4 queues`", "该文件可能不是 Lockstep 场景：第 {line} 行及其他大多数行都不是场景语句。不支持导入配置文件和日志。场景由 `topic orders FIFO 4 queues` 这样的语句组成";
        too_many_labels(most: &str) = "The label ranges in this scenario exceed the limit of {most} ‹message|messages› in total. Use a load instead, such as `p1 sends 10000 messages`", "场景中按编号范围指定的消息总数超过了 {most} 条的上限。请改用批量生成的写法，例如 `p1 sends 10000 messages`";
        leading_zero(label: &str) = "The number in the message label `{label}` cannot have leading zeros", "消息名称 `{label}` 中的编号不能有前导零";
        absorbed(count: usize) = "{count} indented ‹statement is|statements are› treated as a continuation of the preceding text and not executed. Remove the indentation", "有 {count} 条缩进的语句被当作上方文字的续行，不会执行。请去掉缩进";
        joined_labels(label: &str) = "`{label}` is read as a single message, but it looks like two labels with no space between them", "`{label}` 被解析为一条消息，但它看起来像两个消息名称，中间可能漏了空格";
        invisible(code: &str) = "This quoted value contains the invisible character {code}, so it does not match values that look identical. Delete the character", "引号中的值含有不可见字符 {code}，因此与外观相同的值不匹配。请删除该字符";
        only_classic(option: &str) = "`{option}` has no effect: it applies to 4.x push consumers, and this consumer group has only gRPC consumers", "`{option}` 不起作用：它只适用于 4.x Push 消费者，而该消费组只有 gRPC 消费者";
        only_grpc(option: &str) = "`{option}` has no effect: it applies to gRPC consumers, and this consumer group has only 4.x push consumers", "`{option}` 不起作用：它只适用于 gRPC 消费者，而该消费组只有 4.x Push 消费者";
        use_instead(what: &str, option: &str) = "{what}. Use `{option}` instead", "{what}。请改用 `{option}`";
        after_the_run(until: &str) = "The run ends at {until}, before the time specified in this condition, so the condition cannot be fully checked. Extend the run with `run until TIME`", "模拟于 {until} 结束，此时还未到该条件指定的时间，因此无法完整验证该条件。请用 `run until TIME` 延长运行时间";
        unknown_message(label: &str) = "No message `{label}` is sent in this run. Check the spelling; names are case-sensitive", "本次运行没有发送消息 `{label}`。请检查拼写，名称区分大小写";
        unknown_series(name: &str) = "This run has no message series named `{name}`. Check the spelling; names are case-sensitive", "本次运行中不存在名为 `{name}` 的消息系列。请检查拼写，名称区分大小写";
        unknown_tag(tag: &str) = "This subscription matches nothing: no message has the tag `{tag}`. Check the spelling, or add `tag {tag}` to a send statement", "此订阅匹配不到任何消息：没有消息带有标签 `{tag}`。请检查拼写，或在发送语句中加上 `tag {tag}`";
        unfinished_load(sent: u32, count: u32) = "The run ends after sending only {sent} of {count} ‹message|messages›. Extend it with `run until TIME`, or increase the send rate", "计划发送 {count} 条消息，但运行结束时只发送了 {sent} 条。请用 `run until TIME` 延长运行时间，或提高发送速率";
    }
}

/// Returns the message for a file that cannot be read as a scenario.
pub fn error(locale: Locale, error: InputError) -> String {
    let text = InputText(locale);
    ProblemText(locale).full_stop(&match error {
        InputError::Binary => text.binary().to_owned(),
        InputError::UnknownEncoding { line } => text.unknown_encoding(line),
        InputError::NotAScenario { line } => text.not_a_scenario(line),
        _ => text.unreadable().to_owned(),
    })
}

/// Returns the message of a warning.
pub fn warning(locale: Locale, warning: &Warning) -> String {
    let text = InputText(locale);
    let instead = |what: String, other: Option<&str>| match other {
        Some(option) => text.use_instead(&what, option),
        None => what,
    };
    let what = match &warning.kind {
        WarningKind::NoStatements => text.no_statements().to_owned(),
        WarningKind::AbsorbedStatements(count) => text.absorbed(*count),
        WarningKind::JoinedLabels(label) => text.joined_labels(label),
        WarningKind::InvisibleCharacter(c) => text.invisible(&format!("U+{:04X}", u32::from(*c))),
        WarningKind::ThreadMax => text.thread_max().to_owned(),
        WarningKind::OnlyForClassic(option, other) => instead(text.only_classic(option), *other),
        WarningKind::OnlyForGrpc(option, other) => instead(text.only_grpc(option), *other),
        WarningKind::EmptyRange => text.empty_range().to_owned(),
        WarningKind::AfterTheRun(until_ms) => text.after_the_run(&write_time(*until_ms)),
        WarningKind::NothingDelivered => text.nothing_delivered().to_owned(),
        WarningKind::NoOrderedMessages => text.no_ordered_messages().to_owned(),
        WarningKind::UnknownMessage(label) => text.unknown_message(label),
        WarningKind::UnknownSeries(name) => text.unknown_series(name),
        WarningKind::UnknownTag(tag) => text.unknown_tag(tag),
        WarningKind::UnfinishedLoad(sent, count) => text.unfinished_load(*sent, *count),
        _ => text.suspicious().to_owned(),
    };
    match &warning.fix {
        Some(fix) => ProblemText(locale).did_you_mean(&what, &fix.replacement),
        None => ProblemText(locale).full_stop(&what),
    }
}
