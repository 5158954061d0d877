//! Texts for an unavailable network or storage. The loading screen, which must work without
//! WebAssembly, has its texts in `www/loader/screen.html`.

crate::i18n::catalogue! {
    /// Texts for failed downloads and writes.
    OfflineText;
    plain {
        loading = "Loading…", "正在加载…";
        part_not_downloaded = "The workbench, dialogs and exercises could not be downloaded. Check your network connection and reload the page.",
            "工作台、对话框和练习下载失败。请检查网络连接后重新加载页面。";
    }
    with {
        lesson_not_downloaded(title: &str) = "The lesson “{title}” could not be downloaded. Check your network connection and open it again.",
            "课程“{title}”下载失败。请检查网络连接后重新打开。";
    }
}
