//! Rules for the labels of a block, and for the advice that repeats them in both languages.

use super::block::{SHELL, Section};

const LABELS: [&str; 4] = ["DESTRUCTIVE:", "WAIT:", "OR:", "NOTE:"];

/// Labels that the advice repeats, with the text that does so in English and in Chinese.
const REPEATED: [(&str, [&str; 2]); 2] =
    [("DESTRUCTIVE:", ["destructive:", "破坏性操作："]), ("WAIT:", ["wait", "等"])];

/// The `mqadmin` commands that change nothing. Every other one counts as destructive.
const READ_ONLY: [&str; 5] =
    ["clusterList", "consumerConnection", "consumerProgress", "consumerStatus", "topicStatus"];

/// An interactive zsh has no comments by default, so it would interpret these in a pasted one.
const SHELL_SYNTAX: &str = ";&|<>()$`'\"\\!";

/// Returns what a block and its advice, in English and Chinese, must change.
pub(super) fn faults(sections: &[Section<'_>], advice: [&str; 2]) -> Vec<String> {
    let mut faults = Vec::new();
    let mut require = |texts: [&str; 2]| {
        for (advice, text) in advice.iter().zip(texts) {
            if !advice.to_lowercase().contains(text) {
                faults.push(format!("the advice must contain `{text}`"));
            }
        }
    };
    for section in sections {
        require([section.named, &section.named.replace("to", "至").replace("and", "和")]);
        let labels: Vec<&str> = section.lines.iter().filter_map(|line| label(line)).collect();
        REPEATED.iter().filter(|(label, _)| labels.contains(label)).for_each(|(_, t)| require(*t));
    }
    for section in sections {
        let is_shell = *section.target == SHELL;
        for line in &section.lines[1..] {
            let is_command = is_shell && line.starts_with("# mqadmin ");
            if comment(line).is_some() && label(line).is_none() && !is_command {
                faults.push(format!("start `{line}` with one of {}", LABELS.join(" ")));
            }
        }
        if is_shell {
            faults.extend(shell_faults(&section.lines[1..]));
        }
    }
    if sections.iter().filter(|section| *section.target == SHELL).count() > 1 {
        faults.push("a paste would run both shell sections; keep one".to_owned());
    }
    faults
}

/// A paste runs every command that is not commented out, without a pause.
fn shell_faults(lines: &[&str]) -> Vec<String> {
    let mut faults = Vec::new();
    let (mut is_marked, mut has_wait, mut continues) = (false, false, false);
    for line in lines {
        let mut fault = |remedy: &str| faults.push(format!("`{line}`: {remedy}"));
        let is_comment = comment(line).is_some();
        if is_comment && line.contains(|c| SHELL_SYNTAX.contains(c)) {
            fault(&format!("a shell comment must not contain any of {SHELL_SYNTAX}"));
        }
        match (label(line), line.trim_start_matches("# ").strip_prefix("mqadmin ")) {
            (Some("DESTRUCTIVE:"), _) => is_marked = true,
            (Some("WAIT:"), _) => has_wait = true,
            (Some("OR:"), _) => fault("a paste would run both alternatives; keep one"),
            (_, Some(command)) => {
                let changes = !READ_ONLY.contains(&command.split(' ').next().unwrap_or_default());
                if changes && !is_marked {
                    fault("put a `# DESTRUCTIVE:` line above it");
                }
                if is_comment != (changes && has_wait) {
                    fault("comment out exactly the destructive commands that follow a wait");
                }
                is_marked = false;
            }
            _ if is_comment || (continues && line.starts_with(' ')) => {}
            _ => fault("only `mqadmin` commands can be checked"),
        }
        continues = !is_comment;
    }
    faults
}

fn comment(line: &str) -> Option<&str> {
    line.strip_prefix('#').or_else(|| line.strip_prefix("//"))
}

fn label(line: &str) -> Option<&'static str> {
    let text = comment(line)?.strip_prefix(' ')?;
    LABELS.into_iter().find(|label| text.starts_with(label))
}

#[cfg(test)]
mod tests {
    use super::super::block::sections;
    use super::*;

    const ADVICE: [&str; 2] =
        ["Destructive: wait. 5.2.0 to 5.5.0", "破坏性操作：等。5.2.0 至 5.5.0"];
    const VALID: &str = "# Shell, RocketMQ 5.2.0 to 5.5.0\n# DESTRUCTIVE: one.\n\
        mqadmin updateTopic \\\n  -w 2\n# WAIT: 30 s.\nmqadmin consumerProgress\n\
        # DESTRUCTIVE: two.\n# mqadmin updateTopic -r 2";

    #[test]
    fn an_unsafe_or_unlabelled_line_is_reported() {
        assert_eq!(faults(&sections(VALID).unwrap(), ADVICE), [""; 0]);
        for (from, to, expected) in [
            ("# DESTRUCTIVE: two.\n", "", "put a `# DESTRUCTIVE:`"),
            ("# mqadmin", "mqadmin", "comment out exactly"),
            ("# WAIT: 30 s.\n", "", "comment out exactly"),
            ("30 s.", "30 s.\n# OR: skip.", "both alternatives"),
            ("30 s.", "30 s; reboot", "must not contain"),
            ("30 s.", "30 s.\n# shell", "start `# shell` with"),
            ("30 s.", "30 s.\nsleep 30", "only `mqadmin`"),
            ("-r 2", "-r 2\n# Shell, RocketMQ 5.5.0", "both shell sections"),
        ] {
            let found = faults(&sections(&VALID.replace(from, to)).unwrap(), ADVICE);
            assert!(matches!(&found[..], [one] if one.contains(expected)), "{to}: {found:?}");
        }
    }

    #[test]
    fn the_advice_repeats_releases_waits_and_dangers_in_both_languages() {
        let sections = sections(VALID).unwrap();
        assert_eq!(faults(&sections, ["", ADVICE[1]]).len(), 3);
        assert_eq!(faults(&sections, [ADVICE[0], ""]).len(), 3);
    }
}
