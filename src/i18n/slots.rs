//! Chinese descriptions of the scenario language's value types. The English ones are in
//! `lockstep-scenario`.

/// Returns the Chinese description of a value type, by its name in the slot table.
pub(super) fn chinese(kind: &str) -> &'static str {
    match kind {
        "time" => "模拟时刻，最大 1000 天",
        "duration" => "时长，最长 1000 天",
        "durations" => "时长（最长 1000 天）或用 .. 连接的时长范围",
        "count" => "不小于 1 的整数",
        "number" | "seed" => "不小于 0 的整数",
        "limit" => "不小于 -1 的整数",
        "queues" => "1 至 1024 的队列数",
        "batch" => "1 至 1024 的消息数",
        "threads" => "1 至 1000 的线程数",
        "senders" => "1 至 64 的发送线程数",
        "messages" => "1 至 10000000 的消息数",
        "groups" => "1 至 10000 的消息组数",
        "rate" => "每秒消息数，范围为 1 至 1000000",
        "percent" => "0% 至 100% 的百分比",
        "share" => "0% 至 100% 的百分比，最多两位小数",
        "attempts" => "1 至 100 的尝试次数",
        "next-level" => "-1 至 127 的整数",
        "exponent" => "0 至 9 的数字，最多两位小数",
        "code" => "状态码（数字或 gRPC 状态码名称）",
        "grpc-code" => "gRPC 状态码（名称或数字）",
        "level" => "延迟级别，从 1 开始",
        "queue-id" => "队列 ID，从 0 开始",
        "factor" => "1 至 100 的整数",
        "decimal" => "最多两位小数的数字",
        "value" => "数字、时长、never、开关值 true、false，或 SYNC_FLUSH、SYNC_MASTER 这样的模式",
        "topic" => "主题名称",
        "group" => "消费组名称",
        "producer" => "生产者名称",
        "consumer" => "消费者名称",
        "broker" => "Broker 名称，第一个 Broker 名为 broker",
        "proxy" => "Proxy 名称，第一个 Proxy 名为 proxy",
        "party" => "消费者、生产者、Broker 或 Proxy",
        "new-topic" => "新主题的名称",
        "new-group" => "新消费组的名称",
        "new-producer" => "新生产者的名称",
        "new-consumer" => "新消费者的名称",
        "new-broker" => "新 Broker 的名称",
        "new-proxy" => "新 Proxy 的名称",
        "series" => "消息系列名称，由字母组成，不能以数字结尾",
        "labels" => "消息编号或编号范围，每个范围最多 10000 条",
        "label" => "消息编号",
        "queue" => "队列；有多个主题时需指定主题，不在第一个 Broker 上时需指定 Broker",
        "word" => "单词或带引号的字符串",
        "words" => "本行剩余的所有单词，或带引号的字符串",
        "text" => "本行剩余的文本",
        "model" => "4.9、5.1、5.3、5.5、documents 或其他 4.x、5.x 版本号",
        "type" => "主题类型",
        "constant" => "模型常量，名称与 RocketMQ 一致",
        "event" => "消息事件",
        "queue-event" => "队列事件",
        "consumer-event" => "消费者事件",
        "party-event" => "节点事件",
        "reason" => "发送失败的原因",
        "refusal" => "语句被拒绝的原因",
        "packet" => "网络包类型",
        "request" => "请求类型",
        "sdk" => "gRPC 客户端 SDK",
        _ => "值",
    }
}

#[cfg(test)]
mod tests {
    use lockstep_scenario::SLOTS;

    use super::chinese;

    #[test]
    fn every_kind_of_value_has_its_own_words() {
        for row in SLOTS {
            assert_ne!(chinese(row.kind), "值", "{}", row.kind);
        }
    }

    /// Both languages state the same bounds.
    #[test]
    fn the_numbers_are_those_of_the_english() {
        let numbers = |text: &str| -> Vec<u64> {
            text.split(|c: char| !c.is_ascii_digit()).filter_map(|n| n.parse().ok()).collect()
        };
        for row in SLOTS {
            assert_eq!(numbers(chinese(row.kind)), numbers(row.meaning), "{}", row.kind);
        }
    }
}
