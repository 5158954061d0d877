//! The texts of the header.

use crate::i18n::catalogue;

catalogue! {
    HeaderText;
    plain {
        list = "Your workshop", "本次课程";
        forget_list = "Remove this workshop from the course page", "从课程页移除本次课程";
        course = "Course", "课程";
        lesson = "Lesson", "本课";
        workbench = "Workbench", "工作台";
        menu = "Menu", "菜单";
        copy_link = "Copy link", "复制链接";
        copy_link_hint = "to this moment", "指向当前时刻";
        save_picture = "Save picture", "保存图片";
        save_picture_hint = "PNG or SVG", "PNG 或 SVG";
        save_clip = "Save clip", "保存动图";
        save_clip_hint = "of this run or step", "本次运行或本步";
        embed = "Embed", "嵌入";
        embed_hint = "in your own page", "放进你的网页";
        make_lesson = "Make a lesson", "制作课程";
        make_lesson_hint = "from your actions", "根据你的操作";
        setup_hint = "this system as a form", "用表单修改系统";
        import = "Import", "导入";
        import_hint = "a project or files", "项目或文件";
        open = "Open", "打开";
        open_hint = "another scenario", "其他场景";
        present = "Present", "演示";
        present_hint = "as slides", "以幻灯片形式";
        dark = "Dark theme", "深色主题";
        light = "Light theme", "浅色主题";
        help = "Help", "帮助";
        help_hint = "shortcuts and glossary", "快捷键和术语";
    }
    with {
        numbered_lesson(number: &str) = "Lesson {number}", "第 {number} 课";
        slide(number: usize) = "Slide {number}", "第 {number} 页";
    }
}
