//! The words of the time chart.

use crate::i18n::Locale;

#[derive(Clone, Copy)]
pub(super) struct ChartText(pub Locale);

impl ChartText {
    pub(super) fn failed(self) -> &'static str {
        self.0.pick("failed", "失败")
    }

    pub(super) fn timed_out(self) -> &'static str {
        self.0.pick("timed out", "超时")
    }

    pub(super) fn retry(self) -> &'static str {
        self.0.pick("retry", "重试")
    }

    pub(super) fn status_check(self) -> &'static str {
        self.0.pick("status check", "事务回查")
    }

    pub(super) fn result_discarded(self) -> &'static str {
        self.0.pick("result discarded", "结果被丢弃")
    }

    pub(super) fn ack_rejected(self) -> &'static str {
        self.0.pick("ack rejected", "确认被拒绝")
    }

    pub(super) fn no_messages(self) -> &'static str {
        self.0.pick("no messages", "没有消息")
    }

    pub(super) fn pause(self) -> &'static str {
        self.0.pick("pause", "暂停")
    }

    pub(super) fn starts(self) -> &'static str {
        self.0.pick("starts", "启动")
    }

    pub(super) fn shuts_down(self) -> &'static str {
        self.0.pick("shuts down", "关闭")
    }

    pub(super) fn hangs(self) -> &'static str {
        self.0.pick("hangs", "挂起")
    }

    pub(super) fn crashes(self) -> &'static str {
        self.0.pick("crashes", "崩溃")
    }

    pub(super) fn lock_refused(self) -> &'static str {
        self.0.pick("lock refused", "加锁被拒")
    }

    pub(super) fn renewed(self) -> &'static str {
        self.0.pick("renewed", "续期")
    }

    pub(super) fn granted(self) -> &'static str {
        self.0.pick("holds", "持有")
    }

    pub(super) fn free(self) -> &'static str {
        self.0.pick("free", "空闲")
    }

    pub(super) fn broker_down(self) -> &'static str {
        self.0.pick("broker down", "Broker 停机")
    }

    pub(super) fn long_poll(self) -> &'static str {
        self.0.pick("Long poll", "长轮询")
    }

    pub(super) fn held(self) -> &'static str {
        self.0.pick("waits", "等待")
    }

    pub(super) fn awaits_reset(self) -> &'static str {
        self.0.pick("reset pending", "等待重置")
    }

    pub(super) fn partitioned(self) -> &'static str {
        self.0.pick("partitioned", "网络分区")
    }

    pub(super) fn down(self) -> &'static str {
        self.0.pick("down", "停机")
    }

    pub(super) fn renewed_at(self, time: &str) -> String {
        self.0.pick(format!("renewed at {time}"), format!("{time} 时续期"))
    }

    pub(super) fn committed_of(self, queue: u16) -> String {
        self.0.pick(format!("q{queue} commits"), format!("q{queue} 提交位点"))
    }

    pub(super) fn lock_of(self, queue: u16) -> String {
        self.0.pick(format!("q{queue} lock"), format!("q{queue} 的锁"))
    }

    pub(super) fn invisible_in(self, queue: u16) -> String {
        self.0.pick(format!("q{queue} invisible"), format!("q{queue} 不可见"))
    }

    pub(super) fn offset(self, offset: u32) -> String {
        self.0.pick(format!("offset {offset}"), format!("位点 {offset}"))
    }

    pub(super) fn reset_to(self, offset: u32) -> String {
        self.0.pick(format!("reset to {offset}"), format!("重置为 {offset}"))
    }

    pub(super) fn deleted_below(self, offset: u32) -> String {
        self.0.pick(format!("deleted below {offset}"), format!("{offset} 之前已删除"))
    }

    pub(super) fn delivery(self, attempt: u16) -> String {
        self.0.pick(format!("delivery {attempt}"), format!("第 {attempt} 次投递"))
    }
}
