//! Texts of the commit log on the stage.

crate::catalogue! {
    /// Texts of the commit log and of the delay levels' index.
    CommitLogText;
    plain {
        title = "Commit log", "CommitLog";
        next_record = "next", "下一条";
        index = "Index of SCHEDULE_TOPIC_XXXX", "SCHEDULE_TOPIC_XXXX 的索引";
        index_note = "Queue ID = level − 1; a queue is created on first use. tagsCode stores the due time, not the tag hash. The broker checks only the first message at each level.", "队列 ID = 延迟级别 − 1，队列在首次使用时创建。tagsCode 存放到期时间，而不是 Tag 的哈希值。每个级别的定时任务只检查队首消息。";
        no_queues = "No queue has been created yet.", "尚未创建任何队列。";
        level_cleared = "delay level cleared", "延迟级别已清除";
        head = "head", "队首";
        drained = "none pending", "无待投递消息";
    }
    with {
        latest(broker: &str) = "{broker}: latest records across all topics", "{broker}：所有主题的最新记录";
        level(level: u8) = "level {level}", "级别 {level}";
    }
}
