//! Texts of the keyboard shortcut help.

crate::i18n::catalogue! {
    /// Descriptions of the keyboard shortcuts.
    KeysText;
    plain {
        title = "Keyboard shortcuts", "快捷键";
        close = "Close", "关闭";
        note = "Shortcuts are disabled while you type in a text field.", "在输入框中输入时，快捷键不生效。";
        play = "Play or pause", "播放或暂停";
        step = "Previous / next event", "上一个 / 下一个事件";
        decision = "Previous / next decision (an event that affects ordering or queue ownership, such as a delivery, lock change or retry)", "上一个 / 下一个决策点（影响顺序或队列归属的事件，如投递、锁变更、重试）";
        lesson_step = "Previous / next lesson step", "上一个 / 下一个讲解步骤";
        ends = "Jump to the start / end", "跳转到开头 / 结尾";
        next_due = "Skip to the next timer", "跳转到下一个定时事件";
        steps = "Go to the previous / next lesson step", "跳转到上一个 / 下一个讲解步骤";
        bookmark = "Add or remove a bookmark at the current time", "在当前时刻添加或删除书签";
        bookmarks = "Previous / next bookmark", "上一个 / 下一个书签";
        zoom = "Timeline: zoom in / out", "时间线：放大 / 缩小";
        tabs = "Caption, Why, Fields, Log, Charts, Scenario", "说明文字、原因、字段、日志、图表、场景";
        why = "Explain the state of the selected item", "解释所选对象处于当前状态的原因";
        group = "Show the next consumer group in the diagram", "在拓扑图中切换到下一个消费组";
        send = "Open the producer's card, to send", "打开生产者的卡片以发送消息";
        fault = "Open the card of the selection or the broker", "打开所选对象或 Broker 的卡片";
        menu = "Open the action menu for the selected item (or right-click it)", "打开所选对象的操作菜单（也可右键单击）";
        take_back = "Undo the last action or edit", "撤销上一次操作或修改";
        branch = "Open Fix it", "打开“修复”";
        zoom_to = "Timeline: zoom to the selected item (or double-click it)", "时间线：缩放到所选对象（也可双击）";
        legend = "Show or hide the diagram legend", "显示或隐藏图例";
        present = "Enter presentation mode: larger diagram, captions and playback controls (Esc to exit)", "进入演示模式：放大拓扑图、字幕和播放控件（按 Esc 退出）";
        compare = "Compare with another run, or close the comparison", "与另一次运行对比，或关闭对比";
        search = "Find a scenario", "查找场景";
        next_problem = "Editor: go to the next error", "编辑器：跳转到下一个错误";
        run_text = "Editor: run the scenario", "编辑器：运行场景";
        answer = "Answer the current question", "回答当前问题";
        escape = "Close the dialog, restore the zoom level or clear the selection", "关闭对话框、还原缩放或取消选择";
        this = "Show keyboard shortcuts", "显示快捷键列表";
    }
    with {}
}
