//! Texts of the progress indicator for long work.

crate::i18n::catalogue! {
    /// Texts of long seeks, comparisons and checks.
    ProgressText;
    plain {
        seeking = "Simulating…", "正在模拟…";
        comparing = "Comparing the runs…", "正在对比两次运行…";
        checking = "Checking…", "正在校验…";
        cancel = "Cancel", "取消";
        check_cancelled = "The check was cancelled.", "校验已取消。";
        check_again = "Check again", "重新校验";
    }
    with {
        check_cut_short(events: &str, at: &str) = "The run reached the simulation limit after {events} ‹event|events›, at {at}. Expectations that depend on the rest of the run could not be evaluated.", "模拟于 {at} 达到上限并停止（共 {events} 个事件）。依赖后续事件的预期结果无法校验。";
    }
}
