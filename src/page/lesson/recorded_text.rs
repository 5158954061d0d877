//! Texts about recordings of real RocketMQ clusters.

crate::i18n::catalogue! {
    /// Texts of the line that says which recordings a lesson matches.
    RecordedText;
    plain {
        separator = ", ", "、";
    }
    with {
        matches(releases: &str) = "Matches recordings of real RocketMQ: {releases}.", "与真实 RocketMQ 的实测结果一致：{releases}。";
        release(release: &str, matching: &str, runs: &str) = "{release} ({matching} of {runs} ‹run|runs›)", "{release}（{runs} 次中 {matching} 次一致）";
    }
}
