//! Texts of the side panel: its lesson, explanation, inspector and scenario tabs.

crate::catalogue! {
    /// Texts of the side panel.
    PanelText;
    plain {
        tabs = "Panel", "面板";
        why = "Why", "原因";
        inspect = "Inspect", "详情";
        log = "Log", "日志";
        charts = "Charts", "图表";
        scenario = "Scenario", "场景";
        see_why = "See why", "查看原因";
        answer_again = "Try again", "重新作答";
        goals = "Goals", "目标";
        goal_before = "Goal: ", "目标：";
        goal_done = "achieved", "已达成";
        goal_open = "not achieved", "未达成";
        nothing_selected = "Select an item in the diagram or on the timeline.", "请在拓扑图或时间线中选择一个对象。";
        why_hint = "This panel explains why the selected item is in its current state.", "此面板会解释所选对象处于当前状态的原因。";
        asked_in = "Question source", "问题出处";
        watch = "Tip:", "观察重点：";
        based_on = "Based on", "参考资料";
        practice = "In practice", "实际应用";
        by_group = "Status by consumer group", "各消费组中的状态";
        twist = "Going further", "拓展思考";
        twist_answer = "Show answer", "查看答案";
        repaired = "Open the fixed version", "打开修复后的版本";
        back_to_broken = "Open the original version", "打开修复前的版本";
        read_on = "Further reading", "延伸阅读";
        next_lesson = "Next lesson", "下一课";
        own_text = "Custom scenario", "自定义场景";
        recent = "Recent events", "最近事件";
        change_nothing = "You edited this lesson's scenario, but the change does not affect any messages.", "你修改了本课的场景源码，但没有消息因此受到影响。";
        back_to_lesson = "Restore the original lesson", "恢复原始课程";
        change_text = "Edit the scenario", "编辑场景";
        goal_by_change = "Your edit achieves the goal.", "你的修改达成了目标。";
        goal_reached = "Goal achieved", "目标达成";
        run_to_see = "Run the scenario to see the result.", "运行场景即可查看结果。";
        after_question = "Hidden until you answer", "答题后显示";
    }
    with {
        hint(number: usize, count: usize) = "Hint {number} of {count}", "提示 {number}/{count}";
        changed(title: &str) = "{title} (edited)", "{title}（已修改）";
        was(text: &str) = "Before your edit: {text}", "修改前：{text}";
        hand_parts(clock: &str) = "You performed a manual action at {clock}. Later lesson steps describe the original run.", "你在 {clock} 执行了手动操作。此后的讲解仍以原始场景为准，可能与实际运行不符。";
        change_parts(clock: &str) = "You edited this lesson's scenario, and the run diverges from the original at {clock}. Later lesson steps describe the original run.", "你修改了本课的场景源码，运行过程从 {clock} 起与原始场景不同。此后的讲解仍以原始场景为准。";
    }
}

crate::catalogue! {
    /// Texts of the scenario editor.
    EditorText;
    plain {
        text = "Scenario source", "场景源码";
        run = "Run", "运行";
        not_tested = "Not tested. The warning about this line says why.", "未能检验，原因见该行的警告。";
        run_hint = "Run this scenario from the start (Ctrl Enter)", "从头运行此场景（Ctrl Enter）";
        before = "Previous version", "上一版本";
        before_hint = "Restore the version from the previous run", "恢复上一次运行的版本";
        reset = "Reset", "重置";
        reset_hint = "Discard the edits made since the last run", "放弃上次运行之后的修改";
        make_new = "New", "新建";
        new_hint = "Start a new scenario (use the browser's Back button to return)", "新建场景（可通过浏览器的后退按钮返回）";
        open = "Open", "打开";
        open_hint = "Open a .scn file", "打开 .scn 文件";
        save = "Save", "保存";
        save_hint = "Save as a .scn file", "保存为 .scn 文件";
        format = "Format", "格式化";
        same = "No pending changes.", "源码自上次运行后未修改。";
        changed = "Edited. The diagram still shows the previous version; click Run to apply your changes.", "源码已修改，但拓扑图仍显示修改前的场景。点击“运行”即可应用修改。";
        told_lines = "Grey lines are lesson text; the other lines define the simulation.", "灰色行是课程讲解，其余行定义模拟过程。";
        last_good = "The diagram shows the last valid version.", "拓扑图显示的是场景源码最近一个没有错误的版本。";
        next_problem = "next error", "下一个错误";
        expectations = "Expectations", "预期结果";
        no_expectations = "This scenario has no expectations. Add a line such as", "此场景未定义预期结果。可添加";
        checks_it = "to check the result after every edit.", "这样的语句，每次修改后会自动校验。";
        checked = "checked after every edit", "每次修改后自动校验";
        holds = "passed", "通过";
        fails = "failed", "未通过";
        open_state = "pending", "待定";
        was_so = "passed before your edit", "修改前通过";
    }
    with {
        place(line: u32, column: u32) = "Line {line}, column {column}", "第 {line} 行，第 {column} 列";
        problems(count: usize) = "{count} ‹error|errors›", "{count} 个错误";
        use_fix(text: &str) = "Use {text}", "改用 {text}";
        add_fix(text: &str) = "Add {text}", "添加 {text}";
        hold(holding: usize, all: usize) = "{holding} of {all} passed", "{holding}/{all} 通过";
        hold_changed(holding: usize, all: usize, before: usize) = "{holding} of {all} passed; your edit broke {before}", "{holding}/{all} 通过，{before} 条在修改后不再通过";
        line(line: u32) = "line {line}", "第 {line} 行";
        of(index: usize, count: usize) = "{index} of {count}", "{index}/{count}";
    }
}

/// Returns the template for a new scenario.
pub fn new_scenario(locale: super::Locale) -> &'static str {
    locale.pick(include_str!("new/en.scn"), include_str!("new/zh.scn"))
}

/// Returns the singular text "1 error".
pub fn one_problem(locale: super::Locale) -> &'static str {
    locale.pick("1 error", "1 个错误")
}
