//! Released texts that the product no longer shows.

use crate::actions::DeedText;
use crate::cli::CliText;
use crate::commit_log::CommitLogText;
use crate::compare::CompareText;
use crate::course::CourseText;
use crate::explain::{GuaranteeText, RuleText};
use crate::focus_view::SceneText;
use crate::import::ImportText;
use crate::live::ConsequenceText;
use crate::log::Log;
use crate::offline::OfflineText;
use crate::panel::PanelText;
use crate::presenter::PresenterText;
use crate::setup::SetupText;
use crate::shell::Shell;
use crate::stage::StageText;
use crate::summary::SummaryText;
use crate::symptoms::ObservationText;
use crate::timeline::TimelineText;
use crate::tools::ToolsText;
use crate::tracks::AddStepText;

crate::catalogue! {
    impl DeedText;
    plain {
        #[deprecated = "unused by Lockstep"]
        mend = "Recover", "恢复";
        zoomed = "Timeline zoomed to the selected item", "时间线已缩放到所选对象";
    }
    with {}
}

crate::catalogue! {
    impl CliText;
    plain {}
    with {
        #[deprecated = "unused by Lockstep"]
        at_place(file: &str, line: u32, column: u32, what: &str) = "{file}:{line}:{column}: error: {what}", "{file}:{line}:{column}: 错误：{what}";
        #[deprecated = "unused by Lockstep"]
        one_mistake(file: &str) = "{file}: 1 error", "{file}：1 处错误";
        #[deprecated = "unused by Lockstep"]
        long_heading(file: &str, line: u32, count: usize, most: usize, heading: &str) = "{file}:{line}: warning: the first sentence of a lesson step is its heading; shorten it from {count} to at most {most} ‹character|characters›: {heading}", "{file}:{line}: 警告：讲解步骤的第一句话用作标题，请将其从 {count} 个字符缩短到 {most} 个以内：{heading}";
    }
}

crate::catalogue! {
    impl CommitLogText;
    plain {
        next_record = "next", "下一条";
        index_note = "Queue ID = level − 1; a queue is created on first use. tagsCode stores the due time, not the tag hash. The broker checks only the first message at each level.", "队列 ID = 延迟级别 − 1，队列在首次使用时创建。tagsCode 存放到期时间，而不是 Tag 的哈希值。每个级别的定时任务只检查队首消息。";
    }
    with {}
}

crate::catalogue! {
    impl CompareText;
    plain {
        #[deprecated = "unused by Lockstep"]
        first_divergence = "First divergence", "首次分歧";
    }
    with {}
}

crate::catalogue! {
    impl CourseText;
    plain {
        nothing_found = "No lesson matches. Try fewer words, or choose a symptom.", "没有匹配的课程。请缩短关键词、用空格分隔关键词，或选择一种故障现象。";
    }
    with {}
}

crate::catalogue! {
    impl GuaranteeText;
    plain {}
    with {
        #[deprecated = "unused by Lockstep"]
        not_promised_broken(count: u32, needs: &str) = "not guaranteed; violated {count} ‹time|times›. Required change: {needs}", "无法保证，已违反 {count} 次。所需修改：{needs}";
        #[deprecated = "unused by Lockstep"]
        longest_by(queue: &str, span: &str, from: &str, msg: &str) = "longest stall: {span} on {queue}, starting at {from}, caused by {msg}", "最长停滞：{queue}，自 {from} 起持续 {span}，由 {msg} 引起";
    }
}

crate::catalogue! {
    impl SceneText;
    plain {
        slot_done = "processed", "已处理";
        slot_done_short = "done", "已处理";
        slot_away = "in flight", "消费中";
        slot_ready = "ready", "待消费";
        slot_dead = "dead", "死信";
        killed = "killed", "已终止";
    }
    with {
        retry_of(number: u32, limit: u32) = "Retry {number} of {limit}", "重试 {number}/{limit}";
    }
}

crate::catalogue! {
    impl ImportText;
    plain {
        #[deprecated = "unused by Lockstep"]
        private = "Addresses and credentials are not copied.", "地址和凭据不会被复制。";
    }
    with {
        #[deprecated = "unused by Lockstep"]
        no_destination(key: &str) = "The binding of `{key}` has no `destination`, so it is left out.", "`{key}` 所属的绑定没有 `destination`，已略去。";
        #[deprecated = "unused by Lockstep"]
        illegal_name(name: &str) = "`{name}` is not a name that RocketMQ accepts, so it is left out. Use letters, digits, - and _.", "`{name}` 不是 RocketMQ 允许的名称，已略去。请使用字母、数字、- 和 _。";
        #[deprecated = "unused by Lockstep"]
        inactive_profile(name: &str) = "The profile `{name}` is not active.", "profile `{name}` 未启用。";
        #[deprecated = "unused by Lockstep"]
        too_many_to_review(most: usize) = "At most {most} ‹item|items› of this kind can be reviewed, so the rest is left out. Import one module at a time.", "这类对象最多只能检查 {most} 个，其余已略去。请每次导入一个模块。";
    }
}

crate::catalogue! {
    impl ConsequenceText;
    plain {
        cannot_compare = "Lockstep cannot tell its effect, because the run without it reaches a limit.", "无法判断其影响：不含此操作的运行达到了上限。";
    }
    with {}
}

crate::catalogue! {
    impl Log;
    plain {
        #[deprecated = "unused by Lockstep"]
        filter_hint = "Node, message group, message or text (e.g. c1, A, A2, lock)", "节点、消息组、消息或关键词（如 c1、A、A2、锁）";
    }
    with {}
}

crate::catalogue! {
    impl OfflineText;
    plain {
        #[deprecated = "unused by Lockstep"]
        draft_not_saved = "This draft cannot be saved because browser storage is full or disabled. Copy or download the source before you reload or leave the page.",
            "浏览器存储已满或被禁用，无法保存草稿。刷新或离开页面前，请先复制或下载场景源码。";
    }
    with {}
}

crate::catalogue! {
    impl PanelText;
    plain {
        #[deprecated = "unused by Lockstep"]
        clear_selection = "Clear the selection", "取消选择";
        #[deprecated = "unused by Lockstep"]
        show_in_log = "Show all in the log", "在日志中查看全部";
    }
    with {
        #[deprecated = "unused by Lockstep"]
        lesson_minutes(minutes: u32) = "{minutes} min", "{minutes} 分钟";
    }
}

crate::catalogue! {
    impl PresenterText;
    plain {
        local_address = "Only this computer can open this copy of Lockstep. Edit a copy of the track and give this slide a public address.", "此 Lockstep 只能在本机打开。请编辑路线副本，为本页填写公开地址。";
        #[deprecated = "unused by Lockstep"]
        up_next = "Up next", "接下来";
    }
    with {}
}

crate::catalogue! {
    impl SetupText;
    plain {
        apply_traffic = "Send at this rate now", "立即按此设置发送";
    }
    with {}
}

crate::catalogue! {
    impl Shell;
    plain {
        #[deprecated = "unused by Lockstep"]
        choose_scenario = "Choose a scenario", "选择场景";
    }
    with {}
}

crate::catalogue! {
    impl StageText;
    plain {
        choose_group = "Select the consumer group shown in the diagram (G)", "选择拓扑图中显示的消费组（G）";
        all_deleted = "all deleted", "已全部删除";
        handling_before = "running ", "处理中 ";
        ack_again_before = "resend in ", "";
        ack_again_after = "", " 后重发请求";
        invisible_before = "invisible ", "不可见 ";
        handle_over = "expired", "已过期";
        lease_before = "lease ", "租约 ";
        resumes_before = "resumes in ", "";
        resumes_after = "", " 后恢复";
        already_acked = "already acked", "消息已确认";
        running_before = "running, ", "运行中，剩 ";
        relock_before = "lock retry in ", "";
        relock_after = "", " 后重试加锁";
        not_pulled = "not pulled yet", "尚未拉取";
        not_pulled_brief = "no pull", "未拉取";
        not_committed_brief = "no commit", "未提交";
        no_queue_brief = "idle", "空闲";
        waits_lock = "waiting for lock", "等待锁";
        nothing_planned = "no pending sends", "无待发消息";
        after_answer = "after ack", "等待响应";
        nothing_scheduled = "nothing scheduled", "无定时消息";
        next_due_after = "", " 后到期";
        waiting_word = "waiting", "等待";
    }
    with {
        slave_of(master: &str) = "slave of {master}", "{master} 的从节点";
        #[deprecated = "unused by Lockstep"]
        again_before(label: &str) = "retry {label} in ", "{label} ";
        load_before(count: &str) = "{count} ‹message|messages› in ", "{count} 条消息 ";
        handled_by(label: &str, client: &str) = "{label} on {client}, ", "{client} 处理 {label}，";
        held_levels(levels: &str) = "scheduled: {levels}", "定时中：{levels}";
        next_due_before(label: &str) = "{label} due in ", "下一条 {label}，";
        consistent(hash: &str, queues: u32, queue: &str) = "{hash} → q{queue} of {queues}", "{hash} → q{queue}/共 {queues}";
        tray_limit(limit: u32) = "Max retries: {limit}.", "最多重试 {limit} 次。";
    }
}

crate::catalogue! {
    impl SummaryText;
    plain {
        included = "Included in After", "已计入“修改后”";
    }
    with {}
}

crate::catalogue! {
    impl ObservationText;
    plain {
        title_duplicated = "Messages are processed more than once", "消息重复消费";
        title_early = "Delayed messages are delivered early", "延迟消息提前投递";
        title_late = "Delayed messages are delivered late", "延迟消息未按时投递";
    }
    with {}
}

crate::catalogue! {
    impl TimelineText;
    plain {}
    with {
        #[deprecated = "unused by Lockstep"]
        retry_row(queue: &str) = "retry {queue}", "重试 {queue}";
    }
}

crate::catalogue! {
    impl ToolsText;
    plain {
        #[deprecated = "unused by Lockstep"]
        diagnosis_intro = "Checks the run for known problems, such as out-of-order, lost or stalled messages, and suggests fixes.", "检查本次运行是否存在乱序、消息丢失、消费停滞等已知问题，并给出修复建议。";
        #[deprecated = "unused by Lockstep"]
        diagnose_all = "Diagnose the whole run", "诊断整个运行过程";
        #[deprecated = "unused by Lockstep"]
        diagnose_now = "Diagnose up to the current time", "诊断到当前时刻";
    }
    with {}
}

crate::catalogue! {
    impl AddStepText;
    plain {
        lesson_title = "Lesson title (optional)", "课程标题（可选）";
        occupied = "There is already a step at this time. Close this dialog and go to another time.", "此时刻已有步骤。请关闭对话框，然后跳转到其他时刻。";
    }
    with {}
}

crate::catalogue! {
    impl RuleText;
    plain {
        heading_moves = "Ways to unblock", "如何解除阻塞";
    }
    with {}
}
