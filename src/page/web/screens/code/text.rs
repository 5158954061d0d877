//! The texts of the Code pane.

use lockstep_i18n::code::Omission;

use crate::i18n::catalogue;
use crate::playground::code::Part;

catalogue! {
    CodeText;
    plain {
        code = "Code", "代码";
        hint = "This run's Java and mqadmin commands", "本次运行的 Java 代码和 mqadmin 命令";
        whole_file = "Whole file", "完整文件";
        classic = "Java, 4.x client API", "Java，4.x 客户端 API";
        grpc = "Java, 5.x gRPC client", "Java，5.x gRPC 客户端";
        lab = "Lab project", "实验项目";
        lab_hint = "A Maven project that plays core lesson 1 on a real RocketMQ. It needs JDK 25.", "在真实的 RocketMQ 上运行核心课程第 1 课的 Maven 项目，需要 JDK 25。";
        before = "Show before", "查看修改前";
        after = "Show after", "查看修改后";
        was = "The code before the change.", "修改前的代码。";
        removed = "The change removed code.", "此次修改删除了部分代码。";
        idle = "No call is running.", "没有正在执行的调用。";
        group_decides = "With this client, order is not a Java setting: `updateSubGroup -o true` decides it.", "使用该客户端时，顺序不由 Java 代码决定，而取决于 `updateSubGroup -o true`。";
        no_catch = "An exception fails the call, just as a failure status does.", "抛出异常与返回失败状态一样，都会使本次调用失败。";
        existing = "These create the topic and the group. On an existing group, `updateSubGroup` resets every option that you omit.", "这些命令用于创建主题和消费组。对已有的消费组，`updateSubGroup` 会重置所有未指定的选项。";
        own_code = "`processOnce` is your own code.", "`processOnce` 需要自行实现。";
    }
    with {
        commands(count: usize) = "{count} ‹line|lines›", "{count} 行";
        changed(count: usize) = "The last change affected {count} ‹line|lines›.", "最近一次修改涉及 {count} 行。";
        sending(labels: &str) = "The send of {labels} is waiting for the broker.", "{labels} 的发送正在等待 Broker 响应。";
        processing(labels: &str) = "{labels} is in your code.", "{labels} 正在你的代码中处理。";
        processing_at_once(labels: &str) = "{labels} are in your code at once.", "{labels} 正同时在你的代码中处理。";
        acknowledging(labels: &str) = "The ack of {labels} is waiting for the broker.", "{labels} 的确认正在等待 Broker 响应。";
        failed(labels: &str) = "The last call for {labels} failed here.", "{labels} 的上一次调用在此处失败。";
        on_consumer(label: &str, client: &str) = "{label} on {client}", "{client} 上的 {label}";
        not_in_code(list: &str) = "Not in the code: {list}.", "不在代码中：{list}。";
        simulation_only(list: &str) = "Simulation only: {list}.", "仅用于模拟：{list}。";
        not_shown(list: &str) = "Not shown: {list}.", "未显示：{list}。";
        and(list: &str, last: &str) = "{list} and {last}", "{list} 和 {last}";
        and_more(list: &str, count: usize) = "{list} and {count} more", "{list} 及另外 {count} 项";
    }
}

impl CodeText {
    pub(super) fn part(self, part: Part) -> &'static str {
        match part {
            Part::Producer => self.0.pick("Producer", "生产者"),
            Part::Consumer => self.0.pick("Consumer", "消费者"),
            Part::Cluster => "mqadmin",
        }
    }

    pub(super) fn omission(self, omission: Omission, list: &str) -> String {
        match omission {
            Omission::Fault => self.not_in_code(list),
            Omission::Simulation => self.simulation_only(list),
            _ => self.not_shown(list),
        }
    }

    /// Lists the first `most` items, and counts the others.
    pub(super) fn list(self, items: &[String], most: usize) -> String {
        let comma = self.0.pick(", ", "、");
        match items {
            _ if items.len() > most => {
                self.and_more(&items[..most].join(comma), items.len() - most)
            }
            [others @ .., last] if !others.is_empty() => self.and(&others.join(comma), last),
            _ => items.concat(),
        }
    }
}
