//! Texts of counterfactuals: proposed changes, their effects and the results of trying them.

use lockstep_analysis::counterfactual::{
    Attempt, Change, Counterfactual, Effect, Lines, Quoted, gets_by_hand,
};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::command::{Command, GroupSetting, HandlerRule};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::rules::retry::suspend_ms;

use crate::clock;
use crate::sentence::Speaker;

crate::catalogue! {
    /// Texts of changes and their effects.
    ChangeText;
    plain {
        blocking_group = "Block only the message group, as RocketMQ's documentation describes (`blocking message-group`)", "只阻塞消息组，即文档描述的行为（`blocking message-group`）";
        blocking_queue = "Block the whole queue, as the open-source broker does (`blocking queue`)", "阻塞整个队列，即开源 Broker 的行为（`blocking queue`）";
        then = ", then ", "，然后";
        and_then = "; ", "；";
        price_auto_commit = "Trade-off: with autoCommit on, ROLLBACK counts as success, so messages that the listener rolls back are still acknowledged.", "代价：开启 autoCommit 后 ROLLBACK 被视为成功，监听器回滚的消息仍会被确认。";
        price_order = "Trade-off: ordering is not guaranteed for message groups that move to another queue.", "代价：消息组一旦被映射到其他队列，组内消息的顺序就无法保证。";
        never = "Without this change, the wait would last at least another ten minutes.", "若不修改，至少还要等待十分钟。";
    }
    with {
        line(line: &str) = "`{line}`", "`{line}`";
        now(what: &str, lines: &str) = "If {what} ({lines})", "如果{what}（{lines}）";
        release(version: &str) = "Use RocketMQ {version} (`model {version}`)", "改用 RocketMQ {version}（`model {version}`）";
        succeeds(what: &str) = "{what} succeeds", "{what} 处理成功";
        takes(what: &str, time: &str) = "{what} takes {time}", "{what} 处理耗时 {time}";
        takes_no_time(what: &str) = "{what} is processed instantly", "{what} 立即处理完成";
        set(group: &str, setting: &str, value: &str) = "{setting} is set to {value} for {group}", "{group} 的 {setting} 设为 {value}";
        all_succeed(by: &str) = "{by} processes messages successfully", "{by} 成功处理消息";
        all_take(by: &str, time: &str) = "{by} takes {time} to process each message", "{by} 处理每条消息耗时 {time}";
        all_take_no_time(by: &str) = "{by} processes messages instantly", "{by} 处理消息的耗时为 0";
        since(at: &str, what: &str, lines: &str) = "Starting at {at}: {what} ({lines})", "从 {at} 起：{what}（{lines}）";
        instead(lines: &str, before: &str) = "Use {lines} instead of {before}", "用 {lines} 代替 {before}";
        without(lines: &str) = "Remove {lines}", "删除 {lines}";
        handled(msg: &str, group: &str, at: &str) = "{group} starts processing {msg} at {at}.", "{group} 将在 {at} 开始处理 {msg}。";
        received(msg: &str, group: &str, at: &str) = "{group} receives {msg} at {at}.", "{group} 将在 {at} 收到 {msg}。";
        finished(msg: &str, group: &str, at: &str) = "{group} finishes or gives up {msg} at {at}.", "{group} 将在 {at} 处理完或放弃 {msg}。";
        sent_back(msg: &str, group: &str, at: &str) = "{group} sends {msg} back to the broker at {at}.", "{group} 将在 {at} 把 {msg} 发回 Broker。";
        stored(msg: &str, at: &str) = "{msg} is stored at {at}.", "{msg} 将在 {at} 写入 Broker。";
        applied(at: &str) = "The command is executed at {at}.", "该命令将在 {at} 执行。";
        kept(series: &str, group: &str) = "{group} consumes message group {series} in order.", "{group} 将按顺序消费消息组 {series}。";
        price_reset(group: &str) = "Trade-off: {group} skips unconsumed messages before the new offset, and messages from that offset onward are redelivered.", "代价：{group} 将跳过新位点之前尚未消费的消息，新位点之后的消息会重新投递。";
        price_limit(group: &str) = "Trade-off: any message that reaches the retry limit in {group} is moved to the dead-letter queue.", "代价：{group} 中达到最大重试次数的消息都会进入死信队列。";
        limit_outlasts(time: &str) = "That includes good messages once the listener has been failing for about {time}. A permanent limit should outlast an outage of at least ten minutes.", "监听器故障持续约 {time} 后，正常消息也会如此。不要长期使用撑不过十分钟故障的最大重试次数。";
        price_stop(client: &str) = "Trade-off: messages that {client} has received but not acknowledged are redelivered.", "代价：{client} 已接收但未确认的消息会重新投递。";
        extend_run(line: &str) = "The statement comes after the end of the scenario, so also set `{line}`.", "该语句位于场景结束之后，因此还需要设置 `{line}`。";
        otherwise(at: &str) = "Without this change, the wait would last until {at}.", "若不修改，等待将持续到 {at}。";
    }
}

impl Speaker<'_> {
    /// Describes a change, with its scenario lines between backticks. `journal` holds the run's
    /// commands; immediate commands use the world's current time.
    pub fn change(&self, change: &Change, journal: &[(Ms, Command)]) -> String {
        self.change_of(change, journal, &|_| None)
    }

    /// Like [`Self::change`], for a run with scenario source: an affected line is quoted verbatim
    /// and replaced as a whole.
    pub fn change_of(
        &self,
        change: &Change,
        journal: &[(Ms, Command)],
        quoted: Quoted<'_>,
    ) -> String {
        let text = ChangeText(self.locale);
        let all = |commands: &[Command]| {
            let clauses = commands.iter().map(|c| self.clause(c));
            clauses.reduce(|all, next| all + text.then() + &self.spaced(next)).unwrap_or_default()
        };
        let code = |lines: Vec<String>| {
            let lines: Vec<String> = lines.iter().map(|line| text.line(line)).collect();
            lines.join(self.locale.pick(", ", "、"))
        };
        let given = |at_ms: Ms, commands: &[Command]| {
            let lines = commands
                .iter()
                .flat_map(|c| lines(&lockstep_scenario::say_behind(journal, at_ms, c)));
            code(lines.collect())
        };
        match change {
            Change::Now(commands) => {
                text.now(&self.spaced(all(commands)), &given(self.world.line_ms(), commands))
            }
            Change::From { at_ms, commands } => {
                text.since(&clock(*at_ms), &all(commands), &given(*at_ms, commands))
            }
            Change::Instead(_) | Change::Moved(_) | Change::Without(_) => {
                let changed = change.of_commands(journal).unwrap_or_default();
                let Lines { before, after, gone, .. } = Lines::of(journal, &changed, quoted);
                let instead =
                    (!before.is_empty()).then(|| text.instead(&code(after), &code(before)));
                let without = (!gone.is_empty()).then(|| text.without(&code(gone)));
                let said: Vec<String> = instead.into_iter().chain(without).collect();
                said.join(text.and_then())
            }
            Change::Blocking(Blocking::MessageGroup) => text.blocking_group().to_owned(),
            Change::Blocking(Blocking::Queue) => text.blocking_queue().to_owned(),
            Change::Release(version) => text.release(&version.to_string()),
        }
    }

    /// Adds the space that separates a name from the Chinese word before it.
    fn spaced(&self, clause: String) -> String {
        match clause.starts_with(|c: char| c.is_ascii()) {
            true => format!("{}{clause}", self.locale.pick("", " ")),
            false => clause,
        }
    }

    /// Phrases a command as a condition.
    fn clause(&self, command: &Command) -> String {
        let text = ChangeText(self.locale);
        match command {
            Command::Handle(HandlerRule { label: Some(label), outcome, handle_ms, .. }) => {
                match (outcome, handle_ms) {
                    (Some(Outcome::Success | Outcome::Commit), _) => {
                        text.succeeds(&label.to_string())
                    }
                    (None, Some(0)) => text.takes_no_time(&label.to_string()),
                    (None, Some(ms)) => text.takes(&label.to_string(), &self.locale.span(*ms)),
                    _ => self.command(command),
                }
            }
            Command::Handle(HandlerRule { client, group, outcome, handle_ms, .. }) => {
                let Some(by) = client.as_ref().or(group.as_ref()) else {
                    return self.command(command);
                };
                match (outcome, handle_ms) {
                    (Some(Outcome::Success | Outcome::Commit), _) => text.all_succeed(by),
                    (None, Some(0)) => text.all_take_no_time(by),
                    (None, Some(ms)) => text.all_take(by, &self.locale.span(*ms)),
                    _ => self.command(command),
                }
            }
            Command::SetGroup { group, setting }
                if !matches!(setting, GroupSetting::Paused(_) | GroupSetting::HandleMs(..)) =>
            {
                let (name, value) = self.group_setting(setting);
                text.set(group, name, &value)
            }
            _ => self.command(command),
        }
    }

    /// Describes the result of trying a counterfactual.
    pub fn effect(&self, one: &Counterfactual, attempt: &Attempt) -> String {
        let text = ChangeText(self.locale);
        let at = &attempt.with_ms.map(clock).unwrap_or_default();
        let said = match one.effect {
            Effect::Handled { msg, group } if gets_by_hand(self.world, group) => {
                text.received(&self.msg(msg), self.group(group), at)
            }
            Effect::Handled { msg, group } => text.handled(&self.msg(msg), self.group(group), at),
            Effect::Finished { msg, group } => text.finished(&self.msg(msg), self.group(group), at),
            Effect::SentBack { msg, group } => {
                text.sent_back(&self.msg(msg), self.group(group), at)
            }
            Effect::Stored { msg } => text.stored(&self.msg(msg), at),
            Effect::Applied { .. } => text.applied(at),
            Effect::OrderKept { series, group } => {
                let series = &self.world.shared.names.series[series.index()].name;
                return text.kept(series, self.group(group));
            }
        };
        let otherwise = match attempt.without_ms {
            Some(at_ms) => text.otherwise(&clock(at_ms)),
            None => text.never().to_owned(),
        };
        let said = self.two(said, otherwise);
        match self.drawback(&one.change) {
            Some(drawback) => self.two(said, drawback),
            None => said,
        }
    }

    /// Like [`Self::effect`], for a scenario that ends at `until_ms`. A statement after the end is
    /// an error, so it comes with an end time that includes its effect.
    pub fn effect_within(&self, one: &Counterfactual, attempt: &Attempt, until_ms: Ms) -> String {
        let effect = self.effect(one, attempt);
        let at_ms = match one.change {
            Change::Now(_) => self.world.line_ms(),
            Change::From { at_ms, .. } => at_ms,
            _ => return effect,
        };
        if at_ms <= until_ms {
            return effect;
        }
        let end_ms = (attempt.with_ms.unwrap_or(at_ms).max(at_ms) / 1_000 + 1) * 1_000;
        let line = format!("run until {}", lockstep_scenario::write_time(end_ms));
        self.two(effect, ChangeText(self.locale).extend_run(&line))
    }

    /// Describes the drawback of a change, if it has one.
    fn drawback(&self, change: &Change) -> Option<String> {
        let text = ChangeText(self.locale);
        let commands: Vec<&Command> = match change {
            Change::Now(commands) | Change::From { commands, .. } => commands.iter().collect(),
            Change::Instead(others) => others.iter().map(|(_, command)| command).collect(),
            _ => return None,
        };
        commands.into_iter().find_map(|command| match command {
            Command::ResetOffset { group, .. } => Some(text.price_reset(group)),
            Command::SetGroup { group, setting: GroupSetting::MaxReconsumeTimes(limit) } => {
                Some(self.drawback_of_limit(group, *limit))
            }
            Command::StopConsumer { name, how } if *how != StopKind::Clean => {
                Some(text.price_stop(name))
            }
            Command::SetGroup { group, setting: GroupSetting::AutoCommit(true) }
                if self.rolls_back(group) =>
            {
                Some(text.price_auto_commit().to_owned())
            }
            Command::UpdateTopic { .. } => Some(text.price_order().to_owned()),
            _ => None,
        })
    }
}

impl Speaker<'_> {
    /// Describes the drawback of a retry limit, with the outage that an orderly listener survives.
    fn drawback_of_limit(&self, name: &str, limit: i32) -> String {
        let text = ChangeText(self.locale);
        let shared = &self.world.shared;
        let group = shared.names.group(name).map(|id| shared.group(id));
        let Some(group) =
            group.filter(|group| group.listener == ListenerKind::Orderly && limit >= 0)
        else {
            return text.price_limit(name);
        };

        let pause_ms =
            suspend_ms(&shared.model, group.suspend_ms, shared.model.suspend_current_queue_time_ms);
        let outage = self.locale.span(pause_ms.saturating_mul(limit.into()));
        self.two(text.price_limit(name), text.limit_outlasts(&outage))
    }

    /// Whether a group's listener returns `ROLLBACK` for any message.
    fn rolls_back(&self, group: &str) -> bool {
        let shared = &self.world.shared;
        shared.rules.iter().any(|rule| {
            let its = rule.group.as_deref().is_none_or(|of| of == group);
            its && rule.outcome == Some(Outcome::Rollback)
        })
    }
}

fn lines(said: &str) -> Vec<String> {
    said.lines().map(str::to_owned).collect()
}
