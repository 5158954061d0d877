//! The help. xflags generates one text for all commands, so this selects a part of it.

use crate::bench;
use crate::flags::Xtask;

/// Returns the help of a command, or the list of commands if there is no such command.
pub(crate) fn text(command: &str) -> String {
    let all = Xtask::from_vec(vec!["--help".into()]).err().map(|help| help.to_string());
    // xflags leaves the quotes of doc comments escaped.
    let all = all.unwrap_or_default().replace("\\\"", "\"");

    let mut list = String::from("Usage: cargo xtask COMMAND [OPTION...]\n\n");
    for (name, body) in all.split("\nxtask ").skip(1).filter_map(|part| part.split_once('\n')) {
        if name == command {
            let help = format!("cargo xtask {name}\n{}", body.trim_end());
            return if name == "bench" { format!("{help}\n\n{}", bench::list()) } else { help };
        }
        if let Some(summary) = body.lines().next().filter(|line| !line.is_empty()) {
            list += &format!("  {name:<12}{summary}\n");
        }
    }
    list + "\n`cargo xtask help COMMAND` gives the options. Each command runs the set-up that it needs."
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_has_one_line_for_each_public_command() {
        let list = text("--help");
        assert!(list.contains("\n  lint-js       Run ESLint and the TypeScript checker.\n  soak "));
        assert!(!list.contains("trunk-hook") && !list.contains("--port"), "{list}");
    }

    #[test]
    fn the_help_of_a_command_has_only_its_own_options() {
        let help = text("serve");
        assert!(help.contains("--port <number>") && !help.contains("--page"), "{help}");
        assert!(text("env").contains(r#"eval "$(cargo xtask env)""#));
    }
}
