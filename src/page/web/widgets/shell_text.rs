//! Texts of the page shell: the header and the layout around the regions.

crate::i18n::catalogue! {
    /// Texts of the page shell.
    Shell;
    plain {
        guarantees = "Guarantees", "保证";
        order_kept = "Order preserved", "顺序正常";
        one_owner = "One owner per queue", "队列独占消费";
        stored_open = "Stored out of order", "存储乱序";
        order_open = "Order not guaranteed", "不保证顺序";
        owner_open = "Multiple owners possible", "不保证独占消费";
        order_told = "Ordering: a message is not processed until all earlier messages in its message group have finished processing.", "顺序性：同一消息组内，前一条消息处理完成后，才会开始处理下一条。";
        owner_told = "One owner per queue: two consumers never process messages from the same queue at the same time.", "独占消费：同一队列的消息不会同时由两个消费者处理。";
        loss_told = "No message loss: every stored message is either consumed or moved to the dead-letter queue.", "消息不丢失：存储成功的消息都会被消费，或进入死信队列。";
        open_told = "The current configuration does not provide this guarantee, so a violation is not an error. See the list of guarantees for the reason.", "当前配置不提供这项保证，因此即使违反该保证也不算错误。具体原因见保证列表。";
        until_now = "Evaluated from the start of the run to the current time.", "统计范围：从运行开始到当前时刻。";
        to_the_broker = "From producer to broker", "从生产者到 Broker";
        share = "Share", "分享";
        present = "Present", "演示";
        leave_present = "Exit presentation mode (Esc)", "退出演示模式（Esc）";
        language = "Language", "语言";
        panel = "Panel", "面板";
        open_panel = "Open the panel", "打开面板";
        close_panel = "Close the panel", "关闭面板";
        steps = "Lesson steps", "讲解步骤";
        timeline = "Timeline", "时间线";
        skip = "Skip to the diagram", "跳转到拓扑图";
        previous_step = "Previous step", "上一步";
        next_step = "Next", "下一步";
        link_copied = "Link copied", "链接已复制";
        drag_panel = "Resize the panel: drag or use the arrow keys; double-click or press Home to reset", "调整面板宽度：拖动或使用方向键，双击或按 Home 重置";
        drag_timeline = "Resize the timeline: drag or use the arrow keys; double-click or press Home to reset", "调整时间线高度：拖动或使用方向键，双击或按 Home 重置";
        damaged_link = "This link is invalid: it was truncated or modified. Ask the sender for a new link.", "链接无效：可能已被截断或修改。请向分享者重新获取链接。";
        text_elsewhere = "This scenario is too large for a URL and is stored only in the browser tab where it was run. Ask the sender for a share link or the scenario file.", "该场景过大，无法写入 URL，因此只保存在最初运行该场景的浏览器标签页中。请向此 URL 的发送者索取分享链接或场景文件。";
        link_with_mistakes = "The scenario in this link has errors and cannot run. The errors are marked in the scenario source in the panel.", "链接中的场景有错误，无法运行。请在面板的场景源码中查看标出的错误。";
        dismiss = "Dismiss this notice", "关闭提示";
    }
    with {
        failed_sends(count: &str) = "{count} ‹send|sends› failed", "{count} 次发送失败";
        no_lesson(id: &str) = "Lesson {id} was not found. Choose Course in the header to see all lessons.", "未找到课程 {id}。请点击页面顶部的“课程”查看全部课程。";
        file_too_large(kilobytes: u32) = "Cannot open this file: scenario files are limited to {kilobytes} kB.", "无法打开文件：场景文件不能超过 {kilobytes} kB。";
        order_broken(group: &str) = "Order broken: {group}", "{group} 顺序异常";
        owner_broken(queue: &str) = "{queue} has two owners", "{queue} 有两个持有者";
        lost(count: u32) = "{count} lost", "丢失 {count} 条";
        order_kept_except(count: usize) = "In order, except {count} dead ‹letter|letters›", "顺序正常，{count} 条死信除外";
        waits(queue: &str) = "{queue} stalled", "{queue} 停滞";
        stand_still(count: usize) = "{count} ‹queue|queues› stalled", "{count} 个队列停滞";
        handled_before(later: &str, earlier: &str) = "Processing of {later} started before {earlier} finished.", "{earlier} 尚未处理完成，{later} 就已开始处理。";
        two_at_once(first: &str, second: &str, queue: &str) = "{first} and {second} are processing messages from {queue} at the same time.", "{first} 与 {second} 同时处理 {queue} 的消息。";
        step_of(step: usize, steps: usize) = "step {step} of {steps}", "第 {step}/{steps} 步";
    }
}
