//! Texts of the Processed column, in the focus view and the workbench.

crate::i18n::catalogue! {
    /// Texts of the Processed column.
    ProcessedText;
    plain {
        title = "Processed", "处理结果";
        title_hint = "Messages in the order in which the application finished them", "按应用处理完成的先后排列的消息";
        nothing = "nothing yet", "暂无消息";
        dead_lettered = "dead-lettered", "进入死信队列";
        missing = "not processed", "未被处理";
    }
    with {
        before(later: &str, earlier: &str) = "{later} before {earlier}", "{later} 先于 {earlier}";
        duplicates(count: usize) = "{count} ‹duplicate|duplicates›", "{count} 条重复";
        ignored(count: usize) = "{count} ‹repeat|repeats› ignored", "忽略 {count} 条重复";
        dead_letters(count: usize) = "{count} ‹dead letter|dead letters›", "{count} 条死信";
        missed(count: usize) = "{count} missing", "缺 {count} 条";
        waiting(count: usize) = "{count} unfinished", "未完成 {count} 条";
        earlier(count: usize) = "{count} earlier", "此前 {count} 条";
        entry(name: &str, remarks: &str) = "{name} ({remarks})", "{name}（{remarks}）";
        row(name: &str, entries: &str) = "{name}: {entries}", "{name}：{entries}";
    }
}
