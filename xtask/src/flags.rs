//! The commands and their options. The doc comments in the grammar are the help, and the first line
//! of a command's comment is its entry in the list of commands.

use std::ffi::OsString;
use std::path::PathBuf;
use std::str::FromStr;

use crate::real_broker::Release;

xflags::xflags! {
    cmd xtask {
        /// Build the page and serve it on http://127.0.0.1:8080.
        ///
        /// Rebuilds when a source file changes; Ctrl-C stops it. The page is optimized enough
        /// to play smoothly. Needs no browser and, without --release, no Node.js.
        cmd serve {
            /// Serve an unoptimized build, as `trunk serve` does; it rebuilds faster.
            optional --dev
            /// Serve the build of `cargo xtask build`; every rebuild then takes minutes.
            optional --release
            /// Default: 8080.
            optional --port number: Port
        }
        /// Install the missing tools.
        ///
        /// Per user, and shared by all clones:
        /// - the wasm32 standard library, with rustup
        /// - trunk, wasm-bindgen and its test runner: prebuilt, through cargo-binstall,
        ///   conda-forge or their releases on GitHub; otherwise compiled
        /// - Happy DOM, and the tools of the tests and lints, with npm
        /// - wasm-split-cli, compiled
        /// - a native wasm-opt from conda-forge, if a conda client is installed
        ///
        /// With apt, after confirmation:
        /// - Chromium, its headless shell, ChromeDriver and the Noto CJK fonts
        /// - Firefox ESR, Maven, and JDK 25 where apt has it (Debian 12 does not)
        /// - WebKitGTK, its driver and Xvfb; the WebKit tests are skipped without them
        cmd setup {
            /// Only what `trunk serve` needs: the standard library, trunk and wasm-bindgen.
            optional --page
            /// Do not ask; implied for root and when CI=true.
            optional --install-system-packages
        }
        /// Build the release page into dist/ and print its size.
        ///
        /// Any web server can host dist/ under any path. dist/lockstep-offline.html needs none.
        cmd build {}
        /// Build the npm tarball of the JavaScript API in target/npm.
        cmd package {
            /// Instead, test a development tarball in Node.js, TypeScript and Chromium.
            optional --test
        }
        /// Run the native tests and a browser journey for each feature.
        ///
        /// Checks a sample of each long sweep. A failed step does not stop the others. The last
        /// line gives the totals; the exit code is 0 only if nothing failed.
        cmd test {
            /// Only rustfmt, native Clippy and native tests, without set-up.
            optional --quick
            /// Only what CI runs afterwards: the lints, the slow native tests, javac, the wasm
            /// and npm tests, and the release build in Chromium, Firefox and WebKitGTK.
            optional --rest
            /// Both parts without sampling, the browser tests tagged @slow, rustdoc, and Clippy
            /// on the packages outside the workspace.
            optional --full
        }
        /// Run browser tests against the existing dist/.
        ///
        /// LOCKSTEP_LESSONS=04-3,09 selects the lessons whose ids begin with these prefixes.
        cmd e2e {
            /// For `playwright test`, such as part of a file name, `-g TITLE` or `--headed`.
            repeated args: String
            /// Make a development build in target/dev-page and test that instead.
            optional --dev
            /// Test every lesson and display variant instead of a sample.
            optional --full
        }
        /// Check compatibility with the released versions.
        ///
        /// Stored data must open whole, and documented commands and JavaScript calls must keep
        /// their results. `.ci/run` includes these tests.
        cmd compat {
            /// For a release: record the current version and lessons as released.
            optional --freeze
        }
        /// Save the command line's output for every scenario in the repository.
        ///
        /// Run it before and after a change, and compare the two folders with `diff -r`.
        cmd dump {
            required folder: String
            /// Another build of `lockstep`, such as that of a release.
            optional program: String
        }
        /// Rewrite the lesson catalogue from www/lessons.
        ///
        /// Run it after adding or editing a lesson; a test fails while the catalogue in
        /// src/page/lesson/generated or the results on the lessons' cards are out of date.
        cmd lessons {}
        /// Run ESLint and the TypeScript checker.
        cmd lint-js {}
        /// Run the analysis tests without sampling, then random simulations.
        ///
        /// A failing run is shrunk, printed as a scenario and saved to a file. To repeat the
        /// runs of a seed: `LOCKSTEP_RANDOM_SEED=N cargo test -p lockstep-tests random::`.
        cmd soak {
            /// Duration of the random simulations. Default: 10.
            optional --minutes number: Minutes
        }
        /// Record scenarios or check advice on real RocketMQ clusters.
        ///
        /// Gets RocketMQ through Maven and starts it in a network namespace that has only
        /// loopback. Needs Linux, JDK 25 and Maven. The results go to tests/data/real_broker.
        cmd real-broker {
            /// The scenarios to record. Default: all that have a recording.
            repeated files: PathBuf
            /// For recordings and --code: 4.9.7, 5.3.3 or 5.5.0; may be repeated. Default: all.
            repeated --release version: Release
            /// Recorded runs of each scenario. Default: 3.
            optional --runs number: Runs
            /// Write the recordings to <dir>/VERSION, or with --spring to <dir>/KIND.
            optional --out dir: PathBuf
            /// Check the code of the lessons' "In practice" blocks on the releases that they
            /// name. With --code, check the Code pane's commands and configuration entries.
            optional --advice
            /// Run the Code pane's files, and compare their listener calls with the simulation's.
            optional --code
            /// With either --advice or --code: skip what is already recorded as checked.
            optional --changed
            /// Run the two lab projects before and after their fixes.
            optional --labs
            /// With --labs: confirm the predictions with this `lockstep` instead of building it.
            optional --lockstep program: PathBuf
            /// Internal: the part of --labs that runs in the network namespace.
            optional --in-namespace
            /// Record the effective client settings of real Spring starters and binders.
            optional --spring
        }
        /// Benchmark the core, the command line and the page.
        ///
        /// Builds only what has changed, and ends with the targets that were missed. With --full,
        /// it fails if a limit is exceeded.
        cmd bench {
            /// Default: the headline cases, or all with --full.
            repeated cases: String
            /// Measure every input of a case in several rounds, instead of a sample once.
            optional --full
            /// Only the native core, alternating with that of <commit>; prints the ratio.
            optional --against commit: String
        }
        /// Save the documentation's screenshots from the existing dist/.
        ///
        /// Writes docs/pictures, in both languages. No test compares them. Commit only those
        /// that a reader would find outdated, because each version stays in the history.
        cmd pictures {
            /// Such as `two-runs`. Default: all.
            repeated names: String
        }
        /// Save evenly spaced frames from the existing dist/ as a PNG.
        cmd filmstrip {
            /// LESSON STEP    the way to a step, as in `core-07-consumer-crash 4`
            /// FILE FROM..TO  a period of a scenario without steps, as in `crash.scn 20s..90s`
            /// --tour         a newcomer's first five minutes, in one PNG for each step
            /// --out FILE     default: target/filmstrip.png
            /// --frames N     default: 15, or at most 12 for each step of the tour
            /// --size WxH     the window; default: 1366x650
            /// --inside NODE  open a node; not with --tour
            /// --bare         without lines, callouts and time charts; not with --tour
            /// --dark, --zh   the dark theme; Chinese
            repeated args: String
            /// Make a development build and use that instead.
            optional --dev
        }
        /// Record docs/pictures/playing.gif from the existing dist/.
        ///
        /// A busy machine drops frames, so check the file before committing it.
        cmd animation {}
        /// Print the shell commands that put the tools of set-up on PATH.
        ///
        /// Use `eval "$(cargo xtask env)"`, or `cargo xtask env | Invoke-Expression` in
        /// PowerShell. Plain `trunk` needs this only if `cargo xtask setup` says so.
        cmd env {}
        /// Describe a command and its options.
        cmd help {
            optional command: String
        }
        // For Trunk.toml. A command without a doc comment is not listed.
        cmd trunk-hook {
            cmd pre-build {}
            cmd post-build {}
        }
    }
}

/// Port 0 would select an arbitrary port, making the printed URL wrong.
type Port = OneTo<{ u16::MAX }>;
type Minutes = OneTo<{ u16::MAX }>;
type Runs = OneTo<100>;

/// An integer from 1 to `MAX`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OneTo<const MAX: u16>(pub u16);

impl<const MAX: u16> FromStr for OneTo<MAX> {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let number = text.parse().ok().filter(|number| (1..=MAX).contains(number));
        number.map(Self).ok_or_else(|| format!("expected 1 to {MAX}, found `{text}`"))
    }
}

/// Parses the arguments after `cargo xtask`.
pub(crate) fn parse(args: &[&str]) -> xflags::Result<XtaskCmd> {
    let args = match args {
        [] => vec!["help"],
        // Playwright also gets `--help`.
        ["e2e", rest @ ..] => pass_through("e2e", &["--dev", "--full"], rest),
        ["filmstrip", rest @ ..] => pass_through("filmstrip", &["--dev", "--help", "-h"], rest),
        _ => args.to_vec(),
    };
    Ok(Xtask::from_vec(args.into_iter().map(OsString::from).collect())?.subcommand)
}

/// Moves the arguments for another program after `--`, because xflags rejects unknown options.
fn pass_through<'a>(command: &'a str, own_flags: &[&str], args: &[&'a str]) -> Vec<&'a str> {
    let (own, others) = args.iter().partition(|arg| own_flags.contains(arg));
    [vec![command], own, vec!["--"], others].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_line(line: &str) -> xflags::Result<XtaskCmd> {
        parse(&line.split_whitespace().collect::<Vec<_>>())
    }

    #[test]
    fn other_programs_get_their_arguments_in_order() {
        let args = ["e2e", "tour", "-g", "a title", "--dev", "--workers=1", "--help", "--", "x"];
        let Ok(XtaskCmd::E2e(e2e)) = parse(&args) else { panic!("not e2e") };
        assert_eq!(e2e.args, ["tour", "-g", "a title", "--workers=1", "--help", "--", "x"]);
        assert!(e2e.dev && !e2e.full);

        let line = "filmstrip --tour --dev --size 390x844";
        let Ok(XtaskCmd::Filmstrip(filmstrip)) = parse_line(line) else { panic!("not filmstrip") };
        assert_eq!(filmstrip.args, ["--tour", "--size", "390x844"]);
        assert!(filmstrip.dev);
        assert!(parse_line("filmstrip --help").unwrap_err().is_help());
    }

    #[test]
    fn a_number_out_of_range_is_rejected_with_the_range() {
        let options =
            [("serve --port", 65_535), ("soak --minutes", 65_535), ("real-broker --runs", 100)];
        for (option, max) in options {
            for valid in [1, max] {
                assert!(parse_line(&format!("{option} {valid}")).is_ok(), "{option} {valid}");
            }
            for invalid in ["0", "-1", "abc", &(max + 1).to_string()] {
                let error = parse_line(&format!("{option} {invalid}")).unwrap_err().to_string();
                assert!(error.contains(&format!("expected 1 to {max}")), "{error}");
            }
        }
    }

    #[test]
    fn options_and_files_may_be_mixed() {
        let line = "real-broker a.scn --release 5.5.0 --runs 1 --out here b.scn";
        let Ok(XtaskCmd::RealBroker(flags)) = parse_line(line) else { panic!("not real-broker") };
        assert_eq!(flags.files, ["a.scn", "b.scn"].map(PathBuf::from));
        assert_eq!(flags.releases(), ["5.5.0"]);
        assert_eq!((flags.runs.unwrap().0, flags.out.unwrap()), (1, "here".into()));
    }

    #[test]
    fn the_hooks_of_trunk_are_commands() {
        assert!(parse_line("trunk-hook pre-build").is_ok());
        assert!(parse_line("trunk-hook post-build").is_ok());
    }

    #[test]
    fn unknown_or_incomplete_arguments_are_rejected() {
        for line in ["serv", "serve --relaese", "serve --port", "real-broker --release 5.3", "dump"]
        {
            assert!(!parse_line(line).unwrap_err().is_help(), "{line}");
        }
    }
}
