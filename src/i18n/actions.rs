//! Texts of manual actions: menu items, the send form and confirmations.

use lockstep_view::actions::{DraftError, Field, MAX_AT_ONCE};

crate::catalogue! {
    /// Texts of manual actions.
    ManualActionText;
    plain {
        send = "Send a message", "发送消息";
        send_short = "Send", "发送";
        send_form = "Send a message…", "发送消息…";
        play_on = "Resume playback", "继续播放";
        act = "Send a message or inject a fault", "发送消息或注入故障";
        what_to = "Actions", "操作";
        to_what = "Target", "操作对象";
        nothing = "No actions are available for this item right now.", "该对象当前没有可用的操作。";
        close = "Close", "关闭";
        producer = "Producer", "生产者";
        topic = "Topic", "主题";
        series = "Message group", "消息组";
        count = "Count", "数量";
        tag = "Tag", "Tag";
        key = "Key", "Key";
        delay = "Delay", "延迟";
        delay_hint = "level (3) or duration (5s)", "级别（3）或时长（5s）";
        optional = "none", "无";
        decision = "Transaction", "事务";
        commits = "commit", "提交";
        rolls_back = "roll back", "回滚";
        stays_open = "leave pending", "暂不提交或回滚";
        line = "Equivalent scenario statement", "对应的场景语句";
        nobody = "Sending requires a producer and a topic. Add them to the scenario source.", "发送消息需要生产者和主题，请先在场景源码中添加。";
        no_series = "Enter a letter such as A or a message group name such as order-1007, not a message name such as A1.", "请输入字母（如 A）或消息组名称（如 order-1007），不要输入消息名（如 A1）。";
        goes_to = "Target queue", "目标队列";
        in_turn = "round robin", "轮询各队列";
        of_load = "This message group is already used by generated traffic. Choose another, such as Z.", "该消息组已被自动生成的消息占用，请改用其他消息组，例如 Z。";
        taken = "That name is already in use. Choose another letter.", "名称已被占用，请改用其他字母。";
        no_word = "Enter a single line without quotes or backslashes.", "请输入单行文本，不能包含引号或反斜杠。";
        no_delay = "Enter a delay level such as 3 or a duration such as 5s.", "请输入延迟级别（如 3）或时长（如 5s）。";
        take_back = "Undo", "撤销";
        taken_back = "Action undone.", "操作已撤销。";
        dismiss = "Close", "关闭";
    }
    with {
        take_back_what(what: &str) = "Undo: {what}", "撤销：{what}";
        level(level: u8) = "delay level {level}", "延迟级别 {level}";
        title(name: &str) = "Actions for {name}", "{name} 的可用操作";
        unknown(name: &str) = "{name} does not exist at this time. Choose from the list.", "当前时刻不存在 {name}，请从列表中选择。";
        number(most: u32) = "Enter a number from 1 to {most}.", "请输入 1 到 {most} 之间的整数。";
        done(at: &str, what: &str) = "{at}: {what}.", "{at}：{what}。";
        refused(at: &str, why: &str) = "Rejected at {at}: {why}.", "操作在 {at} 被拒绝：{why}。";
        send_next(what: &str) = "Send {what}", "发送 {what}";
        send_transaction(what: &str) = "Send {what} in a transaction", "发送事务消息 {what}";
        kill(name: &str) = "Crash {name} (kill -9)", "让 {name} 崩溃（kill -9）";
        vanish(name: &str) = "Crash {name}'s host (connections stay open)", "模拟 {name} 所在主机宕机（连接未关闭）";
        hang(name: &str) = "Hang {name} (long GC pause)", "模拟 {name} 进程假死（长时间 GC 停顿）";
        stop(name: &str) = "Shut down {name} gracefully", "正常停止 {name}";
        resume(name: &str) = "Resume {name}", "恢复 {name}";
        start(name: &str) = "Restart {name}", "重启 {name}";
        add(name: &str, group: &str) = "Add {name} to {group}", "将 {name} 加入 {group}";
        fails(what: &str) = "Make processing of {what} fail from now on", "从现在起让 {what} 消费失败";
        succeeds(what: &str) = "Make processing of {what} succeed from now on", "从现在起让 {what} 消费成功";
        takes(what: &str, time: &str) = "Set the processing time of {what} to {time}", "将 {what} 的处理耗时设为 {time}";
        all_take(name: &str, time: &str) = "Set {name}'s processing time to {time} per message", "将 {name} 处理每条消息的耗时设为 {time}";
        cut(a: &str, b: &str) = "Partition {a} from {b}", "断开 {a} 与 {b} 之间的网络";
        heal(a: &str, b: &str) = "Reconnect {a} and {b}", "恢复 {a} 与 {b} 之间的网络";
        lose(kind: &str, from: &str, to: &str) = "Drop the next packet ({kind}) from {from} to {to}", "丢弃 {from} 发往 {to} 的下一个网络包（{kind}）";
        power(name: &str) = "Cut power to {name}", "模拟 {name} 断电";
        disk(name: &str, percent: u8) = "Fill {name}'s disk to {percent} %", "将 {name} 的磁盘使用率升至 {percent}%";
        disk_free(name: &str, percent: u8) = "Reduce {name}'s disk usage to {percent} %", "将 {name} 的磁盘使用率降至 {percent}%";
        ahead(name: &str, time: &str) = "Move {name}'s clock forward by {time}", "将 {name} 的时钟调快 {time}";
        right(name: &str) = "Resynchronize {name}'s clock", "校准 {name} 的时钟";
        refuse(name: &str, request: &str, code: &str) = "Make {name} reject requests ({request}) with {code}", "使 {name} 拒绝请求（{request}）并返回 {code}";
        serve(name: &str, request: &str) = "Make {name} accept requests ({request}) again", "使 {name} 恢复处理请求（{request}）";
        queues(topic: &str, count: u16) = "Resize {topic} to {count} ‹queue|queues›", "将 {topic} 的队列数调整为 {count}";
        latest(group: &str, place: &str) = "Reset {group} to the latest offset on {place}", "将 {group} 在 {place} 上的位点重置到最新位点";
        offset(group: &str, place: &str, offset: &str) = "Reset {group}'s offset on {place} to {offset}", "将 {group} 在 {place} 上的位点重置为 {offset}";
        pause(group: &str) = "Pause {group}", "暂停 {group}";
        receive(name: &str, count: u32) = "Receive up to {count} ‹message|messages› on {name}", "由 {name} 接收最多 {count} 条消息";
        ack(name: &str, what: &str) = "Ack {what} on {name}", "由 {name} 确认 {what}";
        ack_all(name: &str) = "Ack all messages received by {name}", "确认 {name} 已接收的全部消息";
        hide(name: &str, what: &str, time: &str) = "Set the invisible time of {what} to {time} on {name}", "由 {name} 将 {what} 的不可见时间改为 {time}";
    }
}

impl ManualActionText {
    /// Returns the validation message for a form error.
    pub fn wrong(self, wrong: DraftError, name: &str) -> String {
        match wrong {
            DraftError::Unknown(_) => self.unknown(name),
            DraftError::NoSeries => self.no_series().to_owned(),
            DraftError::OfLoad => self.of_load().to_owned(),
            DraftError::Taken => self.taken().to_owned(),
            DraftError::Count => self.number(MAX_AT_ONCE),
            DraftError::NoWord(_) => self.no_word().to_owned(),
            DraftError::NoDelay => self.no_delay().to_owned(),
        }
    }

    /// Returns the label of a form field.
    pub fn field(self, field: Field) -> &'static str {
        match field {
            Field::Producer => self.producer(),
            Field::Topic => self.topic(),
            Field::Series => self.series(),
            Field::Count => self.count(),
            Field::Tag => self.tag(),
            Field::Key => self.key(),
            Field::Delay => self.delay(),
        }
    }
}
