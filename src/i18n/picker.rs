//! Texts of the scenario picker.

use super::Locale;

crate::catalogue! {
    /// Texts of the scenario picker.
    PickerText;
    plain {
        title = "Scenarios", "场景";
        find = "Search by lesson, symptom or RocketMQ term", "搜索课程、故障现象或 RocketMQ 术语";
        nothing = "No matches found.", "没有匹配项。";
        playing = "playing", "播放中";
        begun = "started", "已开始";
        done = "done", "已完成";
        make_new = "New scenario", "新建场景";
        new_hint = "Start from a small template that you can edit and run", "从简单模板开始，编辑并运行";
        edit = "Edit this scenario", "编辑当前场景";
        edit_hint = "Open the current scenario's source in the editor", "在编辑器中打开当前场景的源码";
    }
    with {
        done_of(done: usize, count: usize) = "{done} of {count}", "{done}/{count}";
        lessons_done(done: usize, count: usize) = "{done} of {count} ‹lesson|lessons› completed", "已完成 {done}/{count} 课";
        minutes(count: usize) = "{count} min", "{count} 分钟";
    }
}

macro_rules! chapters {
    ($($(#[$doc:meta])* $number:literal $chapter:ident = $en:literal, $zh:literal;)*) => {
        /// A chapter of the lessons.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum Chapter {
            $($(#[$doc])* $chapter,)*
            /// Scenarios that belong to no chapter.
            More,
        }

        impl Chapter {
            /// Returns the chapter with this number.
            pub fn of(number: usize) -> Self {
                match number {
                    $($number => Self::$chapter,)*
                    _ => Self::More,
                }
            }

            /// Returns the chapter title.
            pub fn name(self, locale: Locale) -> &'static str {
                match self {
                    $(Self::$chapter => locale.pick($en, $zh),)*
                    Self::More => locale.pick("More", "更多"),
                }
            }
        }
    };
}

chapters! {
    /// Groups, queues, states.
    1 Basics = "The basics", "基础";
    /// Ordering on the producer side.
    2 Producing = "Producing in order", "顺序发送";
    /// Ordering on the consumer side.
    3 Consuming = "Consuming in order", "顺序消费";
    /// Queue ownership.
    4 Locks = "Locks and rebalancing", "锁与重平衡";
    /// Blocking after a failure.
    5 Failure = "Failure and retry", "失败与重试";
    /// POP consumption in 5.x.
    6 Pop = "POP, SimpleConsumer", "POP 与 SimpleConsumer";
    /// Delayed messages.
    7 Delay = "Delay levels", "延迟级别";
    /// Offsets, reset, retention.
    8 Offsets = "Offsets and reset", "位点与重置";
    /// Load and queue counts.
    9 Scaling = "Scaling and hot spots", "扩容与热点";
    /// Behaviour of other message brokers.
    10 Beyond = "Beyond RocketMQ", "与其他消息系统对比";
    /// Outages, replication and transactions.
    11 Brokers = "Broker failures and transactions", "Broker 故障与事务";
}
