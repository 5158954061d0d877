//! Texts of presentation mode and the notes window.

crate::i18n::catalogue! {
    /// Texts of presentation mode and the notes window.
    PresenterText;
    plain {
        previous = "Previous slide", "上一页";
        next = "Next slide", "下一页";
        notes = "Speaker notes", "演讲者备注";
        open_notes = "Open speaker notes in a second window", "在第二个窗口中打开演讲者备注";
        popup_blocked = "The browser blocked the notes window. Allow pop-ups for this page and try again.", "浏览器拦截了备注窗口。请允许此页面弹出窗口后重试。";
        slides_key = "Presentation mode: previous / next slide", "演示模式：上一页 / 下一页";
        slides = "Slides", "幻灯片列表";
        go_to_slide = "Go to slide", "跳转到幻灯片";
        intro = "Introduction", "课程导入";
        question = "Question", "问题";
        answer = "Answer", "答案";
        outcome = "End of the run", "运行结束";
        exercise = "Exercise", "练习";
        exercise_how = "Open this lesson in Lockstep and go to its exercise.", "请在 Lockstep 中打开本课程并进入练习。";
        solution = "Solution", "参考解法";
        fix = "Fixed run", "修复后的运行";
        takeaway = "Takeaway", "要点";
        end = "End of the track", "学习路线已结束";
        on_screen = "On screen", "当前画面";
        no_notes = "This slide has no speaker notes.", "本页没有演讲者备注。";
        last_slide = "This is the last slide.", "这是最后一页。";
        elapsed = "Elapsed time", "已用时间";
        pause_timer = "Pause timer", "暂停计时";
        resume_timer = "Resume timer", "继续计时";
        reset_timer = "Reset timer", "重置计时";
    }
    with {
        step(number: usize) = "Step {number}", "步骤 {number}";
        pause(minutes: u32) = "{minutes}-minute break", "休息 {minutes} 分钟";
        switched(name: &str, value: &str) = "{name}: {value}", "{name}：{value}";
        then(title: &str) = "Up next: {title}", "接下来：{title}";
        left_of(left: &str, total: &str) = "{left} left of {total}", "剩余 {left}，共 {total}";
        overrun(time: &str) = "{time} over the planned time", "已超时 {time}";
        planned(from: &str, to: &str) = "Planned for {from} to {to}", "计划时段：{from} 至 {to}";
    }
}
