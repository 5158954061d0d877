//! Texts about data in browser storage.

crate::i18n::catalogue! {
    /// Texts for unsaved, unreadable and recent data.
    StorageText;
    plain {
        unsaved_changes = "Unsaved changes", "未保存的更改";
        not_saved = "Your changes cannot be saved: browser storage is full or blocked. Download them before you leave.", "浏览器存储已满或被禁用，无法保存更改。请在离开前下载。";
        track_copied = "This track was also changed in another tab. Both versions are in the list, and yours is selected.", "此路线在另一个标签页中也被修改。两个版本都已保留在列表中，当前选中的是你的版本。";
        unreadable = "Cannot be opened", "无法打开";
        delete = "Delete", "删除";
        recent = "Recent", "最近";
        recent_hint = "Return to an earlier draft or scenario", "找回之前的草稿或场景";
        recent_title = "Recent scenarios", "最近的场景";
        recent_note = "Drafts stay in this browser until you run or delete them. Of the other entries, only the latest are kept.", "草稿会保留在此浏览器中，直到你运行或删除它。其他条目只保留最近的若干个。";
        draft_in_recent = " Your previous draft is under Recent.", "之前的草稿可在“最近”中找回。";
        untitled = "Untitled scenario", "未命名场景";
        draft = "Draft", "草稿";
        run = "Run", "已运行";
        download_failed = "Download failed", "下载失败";
        discarded = "Discarded", "已放弃";
    }
    with {
        lines(count: usize) = "{count} ‹line|lines›", "{count} 行";
        copy_instead(file: &str) = "The browser could not start the download. Copy this text and save it as {file}.", "浏览器无法开始下载。请复制以下文本，并将其保存为 {file}。";
        unreadable_track(error: &str) = "This stored track cannot be opened. {error} Save it as a file, correct the file and open it again.", "无法打开这条已保存的路线。{error}请将其保存为文件，修正后重新打开。";
        unreadable_results(error: &str) = "Some stored progress cannot be read and is not shown above. {error} You can save it as a file and import it later.", "部分已保存的进度无法读取，未在上方显示。{error}你可以将其保存为文件，稍后再导入。";
    }
}
