//! The Code pane's files ran on real releases, and made the calls that the simulation makes.

use std::fs;

use super::code_runs::Run;
use super::recording::path;

#[test]
fn the_generated_files_are_those_that_ran_and_made_the_simulated_calls() {
    for release in ["4.9.7", "5.3.3", "5.5.0"] {
        let file = path(&format!("tests/data/real_broker/code/{release}.txt"));
        let record = fs::read_to_string(file).unwrap();
        let (_header, recorded) = record.split_once("\n\n").unwrap();

        let simulated: String = Run::all(release).iter().map(Run::expected).collect();
        assert_eq!(recorded, simulated, "Run `cargo xtask real-broker --code --release {release}`");
    }
}
