//! Texts of the page's diagnosis and fault search, and of the editor's completion and reference.

crate::i18n::catalogue! {
    /// Texts of the diagnosis, the fault search and the editor's help.
    ToolsText;
    plain {
        search = "Try to break it", "故障搜索";
        search_intro = "Adds random faults to this scenario to break the guarantees that its configuration provides. Lists each distinct cause with only the faults that it needs.", "向当前场景随机注入故障，检验其配置所提供的保证。每种不同的原因只列出一次，并只保留复现所必需的故障。";
        goals = "Guarantees to test", "要检验的保证";
        faults = "Faults to inject", "注入的故障";
        runs = "Number of fault schedules", "故障组合数";
        seed = "Seed", "随机种子";
        start_search = "Start search", "开始搜索";
        searching = "Searching…", "正在搜索…";
        choose_one = "Select at least one item in each list.", "请在每个列表中至少选择一项。";
        bad_seed = "The seed must be a whole number, 0 or greater.", "随机种子必须是不小于 0 的整数。";
        open_found = "Open as scenario", "作为场景打开";
        cancel = "Cancel", "取消";
        cancelled = "Cancelled.", "已取消。";
        outdated = "The scenario has changed since this result was computed.", "场景已修改，此结果可能已过时。";
        invalid = "The scenario has errors. Fix them in the Scenario tab.", "场景有错误，请在“场景”标签页中修正。";
        failed = "The background task failed. Reload the page and try again, or use the `lockstep` command.", "后台任务失败。请刷新页面后重试，或使用 `lockstep` 命令。";
        completions = "Suggestions", "补全建议";
        completion_keys = "Tab to insert, Esc to close", "按 Tab 插入，按 Esc 关闭";
        reference = "Reference", "语法参考";
        reference_hint = "Open the scenario language reference. In the editor, press Ctrl Space for suggestions", "打开场景语言参考。在编辑器中按 Ctrl Space 可查看补全建议";
        reference_title = "Scenario language reference", "场景语言参考";
        notation = "`<…>` is a value, `[…]` is optional, `(a | b)` is a choice, and `{…}` stands for any of the options listed in the named section.", "`<…>` 表示需要填写的值，`[…]` 表示可省略的部分，`(a | b)` 表示任选其一，`{…}` 表示对应小节中的任意选项。";
        filter = "Search for a statement or option", "按关键字查找语句或选项";
        nothing = "No matches found.", "没有匹配项。";
        default = "Default: ", "默认值：";
        example = "Example: ", "示例：";
        events = "Events for use in conditions", "条件中可用的事件";
        close = "Close", "关闭";
    }
    with {
        cut_short(time: &str) = "The run reached its size limit at {time}; the results do not include later events.", "模拟于 {time} 达到规模上限，结果不包含此后的事件。";
        bad_runs(most: u32) = "The number of fault schedules must be between 1 and {most}.", "故障组合数必须在 1 到 {most} 之间。";
        go_to(time: &str) = "Go to {time}", "跳转到 {time}";
    }
}
