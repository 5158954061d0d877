//! Names of network packet types.

use lockstep_sim::protocol::event::PacketKind;

use super::Speaker;

crate::catalogue! {
    /// Names of the packet types that can be dropped.
    PacketText;
    plain {
        any = "any type", "任意类型";
        send = "send request", "发送请求";
        send_answer = "send response", "发送响应";
        pull = "pull request", "拉取请求";
        pull_answer = "pull response", "拉取响应";
        lock = "lock request", "加锁请求";
        lock_answer = "lock response", "加锁响应";
        unlock = "unlock request", "解锁请求";
        offsets = "offset commit", "位点提交";
        query = "query request", "查询请求";
        query_answer = "query response", "查询响应";
        send_back = "request to return a failed message", "发回失败消息的请求";
        send_back_answer = "response to a returned message", "对发回消息的响应";
        heartbeat = "heartbeat", "心跳";
        unregister = "unregister request", "注销请求";
        notification = "notification", "通知";
        end_transaction = "end-transaction request", "结束事务请求";
        check_transaction = "transaction status check", "事务回查";
        reset = "offset reset", "位点重置";
        receive = "receive request", "接收请求";
        receive_answer = "receive response", "接收响应";
        ack = "ack request", "确认请求";
        ack_answer = "ack response", "确认响应";
        settings = "settings request", "配置同步请求";
        settings_answer = "settings response", "配置同步响应";
        other = "other", "其他";
    }
    with {}
}

impl Speaker<'_> {
    /// Returns the name of a packet type.
    pub(super) fn packet(&self, kind: PacketKind) -> &'static str {
        let text = PacketText(self.locale);
        match kind {
            PacketKind::Any => text.any(),
            PacketKind::Send => text.send(),
            PacketKind::SendAnswer => text.send_answer(),
            PacketKind::Pull => text.pull(),
            PacketKind::PullAnswer => text.pull_answer(),
            PacketKind::Lock => text.lock(),
            PacketKind::LockAnswer => text.lock_answer(),
            PacketKind::Unlock => text.unlock(),
            PacketKind::Offsets => text.offsets(),
            PacketKind::Query => text.query(),
            PacketKind::QueryAnswer => text.query_answer(),
            PacketKind::SendBack => text.send_back(),
            PacketKind::SendBackAnswer => text.send_back_answer(),
            PacketKind::Heartbeat => text.heartbeat(),
            PacketKind::Unregister => text.unregister(),
            PacketKind::Notification => text.notification(),
            PacketKind::EndTransaction => text.end_transaction(),
            PacketKind::CheckTransaction => text.check_transaction(),
            PacketKind::Reset => text.reset(),
            PacketKind::Receive => text.receive(),
            PacketKind::ReceiveAnswer => text.receive_answer(),
            PacketKind::Ack => text.ack(),
            PacketKind::AckAnswer => text.ack_answer(),
            PacketKind::Settings => text.settings(),
            PacketKind::SettingsAnswer => text.settings_answer(),
            PacketKind::Other => text.other(),
        }
    }
}
