//! Errors in track files, track links and progress files.

crate::i18n::catalogue! {
    /// Errors in track files, track links and progress files.
    FileText;
    plain {
        damaged_list =
            "This address is incomplete or mistyped. Scan the QR code again, or ask your teacher for the link.",
            "这个地址不完整，或者输错了。请重新扫码，或向讲师索取链接。";
        nothing_to_translate = "A “zh” line must come directly after the “title”, “slide”, “text” or “note” line that it translates.", "“zh” 行必须紧跟在它所翻译的 “title”、“slide”、“text” 或 “note” 行之后。";
        misplaced_source = "Lines starting with “|” must follow a “scenario” line. Add that line, or add the missing “|” above.", "以 “|” 开头的行必须跟在 “scenario” 行之后。请添加该行，或补上前面缺少的 “|”。";
        empty_scenario = "Write “scenario” on its own line, followed by the scenario source with each line starting with “|”.", "请将 “scenario” 单独写在一行，其后是场景源码，每行以 “|” 开头。";
        no_fix = "This lesson has no goal whose last hint gives the edit that solves it. Add one, or remove “fix”.", "本课没有在最后一条提示中给出修改方法的目标。请添加这样的目标，或删除 “fix”。";
        no_takeaway = "This lesson has no “about” line to show as its takeaway. Add one, or remove “takeaway”.", "本课没有可作为要点的 “about” 行。请添加该行，或删除 “takeaway”。";
        damaged_link = "This track link is incomplete or damaged. Copy the whole link again, or ask for the track as a file.", "此学习路线链接不完整或已损坏。请重新复制完整链接，或向对方索取路线文件。";
        not_imported = "Browser storage is full or blocked, so the imported progress lasts only until you leave this page.", "浏览器存储已满或被禁用，导入的进度仅保留到离开此页面为止。";
    }
    with {
        missing_list(file: &str) =
            "Could not load {file}. Check your connection, or ask your teacher to put that file beside this page. If you have the file, open it under Teach.",
            "无法加载 {file}。请检查网络，或请讲师把这个文件上传到本页面所在的目录。如果你手上有这个文件，可以在“授课”里打开。";
        unreadable_list(file: &str, why: &str) =
            "{file} is damaged. Ask your teacher to save it again. {why}",
            "{file} 已损坏，请讲师重新保存并上传。{why}";
        at_line(line: usize, what: &str) = "Line {line}: {what}", "第 {line} 行：{what}";
        in_file(name: &str, what: &str) = "Cannot open {name}. {what}", "无法打开 {name}。{what}";
        invalid_link(what: &str) = "Cannot open the track in this link. {what}", "无法打开链接中的学习路线。{what}";
        too_large(limit: u32) = "The file is larger than {limit} kB. Check that you chose the right file.", "文件超过 {limit} kB。请确认选择了正确的文件。";
        missing_header(header: &str) = "The file must begin with “{header}”. Check that you chose the right file.", "文件必须以 “{header}” 开头。请确认选择了正确的文件。";
        newer_version(version: u32) = "This file uses format {version}. Open it in a newer version of Lockstep.", "此文件使用第 {version} 版格式。请使用更新版本的 Lockstep 打开。";
        unknown_statement(word: &str, known: &str) = "Unknown statement “{word}”. Use one of: {known}.", "未知语句 “{word}”。可用的语句有：{known}。";
        malformed(example: &str) = "Write this line as “{example}”.", "请按 “{example}” 的格式书写此行。";
        repeated(keyword: &str) = "“{keyword}” appears twice. Remove one of the lines.", "“{keyword}” 出现了两次。请删除其中一行。";
        outside_lesson(keyword: &str) = "“{keyword}” belongs to a lesson. Move it below a “lesson” line.", "“{keyword}” 必须属于某节课程。请将其移到 “lesson” 行之后。";
        outside_slide(keyword: &str) = "“{keyword}” belongs to a text slide. Move it below a “slide” line.", "“{keyword}” 必须属于某个文字页。请将其移到 “slide” 行之后。";
        unknown_challenge(count: usize) = "There is no such challenge. Use a number from 1 to {count}.", "该挑战不存在。请使用 1 到 {count} 之间的编号。";
        unknown_lesson(id: &str) = "There is no lesson “{id}”. Use a number from the lesson list, such as 5.1.", "课程 “{id}” 不存在。请使用课程列表中的编号，例如 5.1。";
        misspelt_lesson(id: &str, other: &str) = "There is no lesson “{id}”. Did you mean “{other}”?", "课程 “{id}” 不存在。是否应为 “{other}”？";
        unmatched(imported: &str, count: usize, ids: &str) = "{imported} {count} ‹lesson is|lessons are› not in the lesson list or in your tracks: {ids}. Check the spelling, or open the track with these lessons. Their results are kept for the next export.", "{imported}有 {count} 节课程不在课程列表或你的学习路线中：{ids}。请检查拼写，或打开包含这些课程的学习路线。它们的结果会保留到下次导出。";
        minutes(limit: u32) = "Give the minutes as a whole number from 1 to {limit}.", "分钟数必须是 1 到 {limit} 之间的整数。";
        no_such_step(count: usize) = "This lesson has {count} ‹step|steps›. Change the note's step number, or remove the note.", "本课共有 {count} 个步骤。请修改备注的步骤编号，或删除该备注。";
        no_such_part(part: &str) = "This lesson has no {part}. Remove the note, or attach it to a step.", "本课没有 {part}。请删除该备注，或将其改为某个步骤的备注。";
        no_notes(id: &str) = "There is no built-in track “{id}” that contains this lesson. Remove the line, or write “note” lines instead.", "没有包含本课的内置学习路线 “{id}”。请删除此行，或改用 “note” 行。";
    }
}
