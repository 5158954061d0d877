//! Texts of sharing and of the embedded player.

crate::i18n::catalogue! {
    /// Texts of the share card, of copying by hand and of the embedded player.
    EmbedText;
    plain {
        share_title = "Share this run", "分享本次运行";
        link = "Link", "链接";
        title = "Title", "标题";
        title_hint = "What does this run show?", "这次运行说明了什么？";
        copy_with_title = "Copy link with this title", "复制带此标题的链接";
        embed_code = "Embed code", "嵌入代码";
        copy_embed_code = "Copy embed code", "复制嵌入代码";
        embed_code_copied = "Embed code copied", "嵌入代码已复制";
        embed_hint = "Paste this HTML into a web page to show the run in a small player", "将这段 HTML 粘贴到网页中，即可在小型播放器中展示本次运行";
        copy_failed = "The browser did not allow access to the clipboard. Copy the selected text below manually.", "浏览器不允许访问剪贴板，请手动复制下方已选中的文本。";
        local_file = "This link and the embed code point to a file on this computer. To share them, host Lockstep on a web server.", "该链接和嵌入代码指向本机上的文件。如需分享给他人，请将 Lockstep 部署到 Web 服务器。";
        close = "Close", "关闭";
        open_page = "Open in Lockstep (new tab)", "在 Lockstep 中打开（新标签页）";
        full_screen = "Toggle full screen", "切换全屏";
        has_errors = "This scenario has errors and cannot run. Open it in Lockstep to see the errors.", "该场景有错误，无法运行。请在 Lockstep 中打开以查看错误。";
    }
    with {
        no_lesson(id: &str) = "Lesson {id} could not be loaded. Check the lesson id and the network connection.", "无法加载课程 {id}。请检查课程 ID 和网络连接。";
    }
}
