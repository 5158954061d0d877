//! Texts of tracks, handouts, a learner's results and the diagram export.

crate::catalogue! {
    /// Texts of the tracks dialog.
    TrackText;
    plain {
        tracks = "Tracks", "学习路线";
        close = "Close", "关闭";
        built_in = "Built-in tracks", "内置路线";
        own = "Your tracks", "我的路线";
        untitled = "Untitled track", "未命名路线";
        untitled_lesson = "Untitled lesson", "未命名课程";
        untitled_slide = "Untitled slide", "未命名文字页";
        pause = "Break", "休息";
        create = "New track", "新建路线";
        open_file = "Open track file", "打开路线文件";
        present_from_here = "Present from this slide", "从本页开始演示";
        present = "Present", "演示";
        handout = "Print handout", "打印讲义";
        share = "Copy link", "复制链接";
        link = "Link to this track", "此路线的链接";
        long_link = "Some chat and mail programs cut off links of this length. Send the track as a file instead.", "部分聊天和邮件软件会截断这么长的链接，建议改为发送路线文件。";
        save_file = "Save as file", "保存为文件";
        duplicate = "Edit a copy", "编辑副本";
        edit = "Edit track", "编辑路线";
        done = "Finish editing", "完成编辑";
        delete = "Delete track", "删除路线";
        confirm_delete = "Confirm deletion", "确认删除";
        leave = "Leave this track", "退出此路线";
        name = "Track name", "路线名称";
        empty = "This track has no lessons yet.", "此路线还没有课程。";
        lesson_to_add = "Lesson to add", "要添加的课程";
        add_lesson = "Add lesson", "添加课程";
        add_slide = "Add text slide", "添加文字页";
        add_break = "Add break", "添加休息";
        add_open = "Add the open scenario", "添加当前场景";
        add_file = "Add scenario file", "添加场景文件";
        minutes_unit = "min", "分钟";
        notes = "Speaker notes", "演讲者备注";
        slides_and_notes = "Slides and notes", "页面与备注";
        edit_slide = "Edit slide", "编辑文字页";
        heading = "Heading", "标题";
        show_address = "Show an address and its QR code", "显示访问地址及其二维码";
        address = "Address (empty for this page's own)", "访问地址（留空则使用本页面的地址）";
        invalid_address = "Write the address without spaces, as in https://example.com/lockstep.", "地址中不能有空格，例如 https://example.com/lockstep。";
        ending = "Slides after the last step", "最后一个步骤之后的页面";
        loading = "Loading lessons…", "正在加载课程…";
    }
    with {
        length(lessons: usize, minutes: u32) = "{lessons} ‹lesson|lessons› · {minutes} min", "{lessons} 课 · {minutes} 分钟";
        line(number: usize) = "Line {number}", "第 {number} 行";
        note_on(slide: &str) = "Note: {slide}", "备注：{slide}";
        copy_of(title: &str) = "{title} (copy)", "{title}（副本）";
        move_up(title: &str) = "Move up: {title}", "上移：{title}";
        move_down(title: &str) = "Move down: {title}", "下移：{title}";
        remove(title: &str) = "Remove: {title}", "移除：{title}";
        undo_remove(title: &str) = "Undo removing {title}", "撤销移除：{title}";
        minutes_for(title: &str) = "Minutes for {title}", "{title}的分钟数";
        not_loaded(title: &str) = "Could not load the lesson “{title}”. Check your connection and try again.", "无法加载课程“{title}”。请检查网络连接后重试。";
    }
}

crate::catalogue! {
    /// Texts of a learner's results.
    ResultsText;
    plain {
        title = "My progress", "我的进度";
        lesson = "Lesson", "课程";
        status = "Status", "状态";
        questions = "Questions", "答题结果";
        started = "Started", "已开始";
        completed = "Completed", "已完成";
        correct = "Correct", "回答正确";
        retried = "Correct on retry", "重试后答对";
        wrong = "Incorrect", "回答错误";
        nothing = "You have not started a lesson yet.", "你还没有开始任何课程。";
        export = "Export progress", "导出进度";
        import = "Import progress", "导入进度";
        local = "Progress is stored only in this browser. Importing a file adds to it.", "进度仅保存在此浏览器中。导入的文件会与现有进度合并。";
    }
    with {
        lessons_completed(done: usize, count: usize) = "{done} of {count} ‹lesson|lessons› completed", "已完成 {done}/{count} 课";
        first_try(correct: usize, count: usize) = "{correct} of {count} ‹answer|answers› correct on the first try", "已答 {count} 题，首次答对 {correct} 题";
        imported(count: usize) = "Imported the results of {count} ‹lesson|lessons›.", "已导入 {count} 节课程的结果。";
    }
}

crate::catalogue! {
    /// Texts of the printable handout.
    HandoutText;
    plain {
        title = "Handout", "讲义";
        answers = "Include answers", "包含答案";
        notes = "Include speaker notes", "包含演讲者备注";
        print = "Print", "打印";
        drawing = "Drawing diagrams…", "正在生成拓扑图…";
        start = "Start", "开始时间";
        minutes = "Minutes", "分钟";
        correct = "correct answer", "正确答案";
        takeaway = "Takeaway", "要点";
        practice = "In practice", "实践建议";
    }
    with {
        online(address: &str) = "The lessons are at {address}", "课程地址：{address}";
        try_at(address: &str) = "Try it at {address}", "练习地址：{address}";
        diagram_at(time: &str) = "The system at {time}", "{time} 时的系统状态";
    }
}

crate::catalogue! {
    /// Texts of the dialog that adds a lesson step.
    AddStepText;
    plain {
        no_caption = "Type a caption for the step.", "请输入步骤的字幕。";
        title_taken = "A built-in lesson has this title. Type another lesson title.", "已有内置课程使用此标题。请输入其他课程标题。";
        comment = "A “#” on its own would hide the rest of the text. Remove it, or join it to the next word, as in “#7”.", "单独的 “#” 会使其后的文字被忽略。请删除它，或与后面的词连写，例如 “#7”。";
        too_long = "The text is too long for this scenario. Shorten it.", "文字过长，场景无法容纳。请缩短后重试。";
    }
    with {
    }
}

crate::catalogue! {
    /// Texts of the diagram export.
    ExportText;
    plain {
        title = "Save picture", "保存图片";
        about = "Saves the diagram at the current time, in the current theme and language, with its title and a lesson's caption.", "按当前主题和语言保存当前时刻的拓扑图，并附带标题和课程字幕。";
        svg = "Save as SVG", "保存为 SVG";
        png = "Save as PNG", "保存为 PNG";
        failed = "The browser could not create the image. Try the other format.", "浏览器无法生成图片。请尝试另一种格式。";
    }
    with {}
}
