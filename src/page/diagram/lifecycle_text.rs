//! Texts of the lifecycle diagram. States that tokens also have are named in [`crate::diagram::label_text`].

crate::i18n::catalogue! {
    /// Texts of the lifecycle diagram.
    LifecycleText;
    plain {
        title = "Lifecycle", "生命周期";
        hint = "Select a state to jump to the time the message entered it.", "选择一个状态，跳转到进入该状态的时刻。";
        skipped = "skipped", "已跳过";
        discarded = "discarded", "已丢弃";
        deleted = "deleted", "已删除";
    }
    with {
        title_for(group: &str) = "Lifecycle in consumer group {group}", "在消费组 {group} 中的生命周期";
        visited(state: &str, count: usize, time: &str) = "{state}: entered {count} ‹time|times›, {time} in total", "{state}：进入 {count} 次，共 {time}";
    }
}
