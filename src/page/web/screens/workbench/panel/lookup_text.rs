//! Texts of the message lookup in the log.

crate::i18n::catalogue! {
    /// Texts of the lookup by key, tag or message group key.
    LookupText;
    plain {
        placeholder = "Message key, tag, name (A2, c1) or text", "消息 Key、Tag、名称（A2、c1）或关键字";
        not_stored = "not stored", "尚未存储";
        timer_wheel = "waiting in the timer wheel", "在时间轮中等待";
        key = "key", "Key";
        tag = "tag", "Tag";
        message_group = "message group", "消息组";
    }
    with {
        found(count: &str) = "{count} ‹message|messages› found", "找到 {count} 条消息";
        found_first(count: &str, shown: usize) = "{count} ‹message|messages› found; showing the first {shown}", "找到 {count} 条消息，显示前 {shown} 条";
        stored(queue: &str, offset: u32) = "{queue}, offset {offset}", "{queue}，位点 {offset}";
        scheduled(level: u8) = "scheduled at delay level {level}", "在延迟队列（级别 {level}）中等待";
    }
}
