//! Texts for running a workshop.

use super::address::AddressError;
use crate::i18n::catalogue;

catalogue! {
    WorkshopText;
    plain {
        address = "Address for participants", "学员访问地址";
        why_address =
            "Only this computer can open this copy of Lockstep at its current address. Enter one that participants can reach, for the slides, their QR codes and the handout. Try it on a phone first.",
            "当前地址只能在本机打开。请填写学员能访问的地址，用于幻灯片、二维码和讲义。建议先用手机试一下。";
        use_address = "Use this address", "使用此地址";
        build_first =
            "No address yet? `cargo xtask build` writes the folder `dist/`, which you can share in three ways:",
            "还没有地址？`cargo xtask build` 会生成 `dist/` 目录，有三种分享方式：";
        hand_out_file = "I will hand out the file", "我会分发单文件";
        no_address = "Show no address", "不显示地址";
        local_link =
            "This link works only on this computer. Enter an address for participants, or save the track as a file.",
            "此链接只能在本机打开。请填写学员访问地址，或将路线保存为文件。";
        time_left = "Time left", "剩余时间";
        time_is_up = "Time is up", "时间到";
        show_fix = "Show the fix", "演示修复";
        ask_for_fix =
            "Ask the audience what they would change. The next key press plays the fix.",
            "先问问大家会怎么改。再按一次翻页键即可演示修复。";
        notes_disconnected =
            "The notes return when the presentation has reloaded. If you have left it, close this window.",
            "演示页面重新加载后，备注会自动恢复。如果已离开演示，请关闭此窗口。";
        skip = "Skip", "跳过";
        question_skipped =
            "You skipped a question, so this lesson is not completed yet.",
            "你跳过了一个问题，本课尚未完成。";
        answer_question = "Answer the question", "回答问题";
        loopback_link =
            "Only this computer can open this link. For others, replace the part before “#” with the address of a copy that they can reach.",
            "此链接只能在本机打开。如需发给他人，请把“#”之前的部分换成对方能访问的地址。";
    }
    with {
        challenge(number: usize) = "Challenge {number}:", "挑战 {number}：";
    }
}

impl WorkshopText {
    /// Returns the ways to share the page, each with its name.
    pub(super) fn address_options(self) -> [(&'static str, &'static str); 3] {
        let server = self.0.pick(
            "Copy the folder to any static web server, and enter its address.",
            "将该目录复制到任意静态 Web 服务器，然后填写其地址。",
        );
        let network = self.0.pick(
            "Run `python3 -m http.server -d dist`, and enter this computer's network address, such as `http://192.168.1.20:8000`. A firewall or a guest network may block it.",
            "运行 `python3 -m http.server -d dist`，然后填写本机的局域网地址，例如 `http://192.168.1.20:8000`。防火墙或访客网络可能会阻止访问。",
        );
        let file = self.0.pick(
            "Send everyone `lockstep-offline.html`, which a laptop opens without a network. They choose a challenge by its title, or add the slide's `#…` to the file's address.",
            "把 `lockstep-offline.html` 发给学员，在电脑上无需联网即可打开。学员按标题选择挑战，或在文件地址后加上幻灯片中的 `#…`。",
        );

        [
            (self.0.pick("A web server", "Web 服务器"), server),
            (self.0.pick("This computer", "本机"), network),
            (self.0.pick("The single file", "单文件"), file),
        ]
    }

    pub(super) fn address_error(self, error: AddressError) -> &'static str {
        match error {
            AddressError::Invalid => self.0.pick(
                "Enter a web address without spaces, such as http://192.168.1.20:8000.",
                "请填写不含空格的网址，例如 http://192.168.1.20:8000。",
            ),
            AddressError::Local => self.0.pick(
                "Other devices cannot open this address. Use one of the options below.",
                "其他设备无法打开此地址。请改用下面的任一方式。",
            ),
        }
    }
}
