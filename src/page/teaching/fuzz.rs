//! Fuzz targets for track and progress files, called by the fuzzer (`fuzz/`) and by the tests below.
//! They are here because the parsers are private. They panic on failure.

use std::fmt::Debug;

use lockstep_scenario::decode;

use super::track::Track;
use crate::i18n::Locale;
use crate::lesson::format::FormatError;
use crate::lesson::results::Results;

/// Checks a track file.
pub fn track(data: &[u8]) {
    round_trip(data, Track::parse, Track::print);
}

/// Checks a progress file, and that importing it twice changes nothing.
pub fn progress(data: &[u8]) {
    if let Some(results) = round_trip(data, Results::parse, Results::print) {
        let mut twice = results.clone();
        twice.merge(&results);
        assert_eq!(twice, results);
        let _ = results.import_report(|_| false, Locale::En);
    }
}

/// Parses a file. An error must have a line of the file and a message; any other result must
/// survive being printed and parsed, as it is when the browser stores it.
fn round_trip<T: Debug + PartialEq>(
    data: &[u8],
    parse: fn(&str) -> Result<T, FormatError>,
    print: fn(&T) -> String,
) -> Option<T> {
    let file = decode("", data).ok()?;
    let _ = file.notice();
    let text = file.text;
    let parsed = parse(&text).inspect_err(|error| {
        let lines = text.split(lockstep_scenario::spelling::is_line_break).count();
        assert!((1..=lines).contains(&error.line), "{error:?}");
        let _ = Locale::ALL.map(|locale| error.message(locale));
    });
    parsed.ok().inspect(|value| assert_eq!(parse(&print(value)).as_ref(), Ok(value)))
}

#[cfg(test)]
#[allow(clippy::unwrap_used, reason = "a test may fail by panic")]
#[path = "../../../tests/fuzz/mutation.rs"]
mod mutation;
#[cfg(test)]
#[path = "../../../tests/scenarios/rng.rs"]
mod rng;

#[cfg(test)]
use crate::sample::share;

#[test]
fn track_target_survives_corpus_and_mutations() {
    mutation::fuzz("track", track, &mutation::files("tests/data/fuzz/track"));
}

#[test]
fn progress_target_survives_corpus_and_mutations() {
    mutation::fuzz("progress", progress, &mutation::files("tests/data/fuzz/progress"));
}
