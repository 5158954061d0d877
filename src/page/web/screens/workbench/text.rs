//! The texts of the workbench's own controls.

use crate::i18n::catalogue;

catalogue! {
    WorkbenchText;
    plain {
        tools = "Tools", "工具";
        group = "Consumer group", "消费组";
        topic = "Topic", "主题";
        panel = "Panel", "面板";
        add_bookmark = "Add a bookmark", "添加书签";
        remove_bookmark = "Remove the bookmark", "移除书签";
        previous_bookmark = "Previous bookmark", "上一个书签";
        next_bookmark = "Next bookmark", "下一个书签";
        notes = "Hints and notes", "提示与说明";
        check_to_end = "Check to the end of the run", "检查到运行结束";
        all_states = "All states", "全部状态";
        fields = "Fields", "字段";
        fields_hint = "under RocketMQ's names", "使用 RocketMQ 中的名称";
        answer_first = "Answer the question first. An explanation could give it away.", "请先回答问题，解释可能会透露答案。";
    }
    with {
        guarantees_until(time: &str) = "Guarantees up to {time}", "截至 {time} 的各项保证";
    }
}
