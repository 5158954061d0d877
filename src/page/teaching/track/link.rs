//! Track links: `#track=half-day` for a built-in track, and `#track=CHECKSUM.FILE` for any other.
//! The checksum comes first, so that a truncated link is recognized. This module handles the
//! parameter's value after percent-decoding. `&slide=21` after it names a slide. The forms for
//! participants are in [`super::participants`].

use lockstep_sim::base::hash::StableHasher;

use super::{Track, WORKSHOP, built_in};
use crate::i18n::Locale;
use crate::lesson::file_text::FileText;
use crate::lesson::format::FormatError;

/// In released links, this slide of the workshop is a challenge, which a lesson has replaced. A link
/// to a later slide counts the lesson's further slides only if it has [`SECOND_EDITION`].
const REPLACED_SLIDE: usize = 80;
const ADDED_SLIDES: usize = 8;
const SECOND_EDITION: &str = "edition=2";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LinkError {
    Damaged,
    Invalid(FormatError),
}

impl LinkError {
    pub(crate) fn message(&self, locale: Locale) -> String {
        match self {
            Self::Damaged => FileText(locale).damaged_link().to_owned(),
            Self::Invalid(error) => FileText(locale).invalid_link(&error.message(locale)),
        }
    }
}

/// The slide that a link names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LinkedSlide {
    /// Its number in the track, from 1.
    pub number: usize,
    /// Whether it is a fix slide that is past its pause.
    pub is_fixed: bool,
}

impl LinkedSlide {
    /// Returns the parameters that follow the track with this `value`.
    pub(crate) fn parameters(self, value: &str) -> String {
        let mut parameters = format!("&slide={}", self.number);
        if self.is_fixed {
            parameters += "&fixed";
        }
        if has_moved(value, self.number) {
            parameters += &format!("&{SECOND_EDITION}");
        }
        parameters
    }
}

fn has_moved(value: &str, number: usize) -> bool {
    value == WORKSHOP && number > REPLACED_SLIDE
}

/// Splits the text after `#track=` into the encoded value and the slide, if it names a valid one.
pub(crate) fn split(parameters: &str) -> (&str, Option<LinkedSlide>) {
    let Some((value, rest)) = parameters.split_once("&slide=") else { return (parameters, None) };
    let parts: Vec<&str> = rest.split('&').collect();
    let Ok(mut number @ 1..) = parts[0].parse::<usize>() else { return (value, None) };
    if has_moved(value, number) && !parts.contains(&SECOND_EDITION) {
        number = number.saturating_add(ADDED_SLIDES);
    }

    (value, Some(LinkedSlide { number, is_fixed: parts.contains(&"fixed") }))
}

fn checksum(text: &str) -> String {
    format!("{:016x}", StableHasher::of(&text))
}

/// Returns the value of the `track` parameter.
pub(crate) fn value(track: &Track) -> String {
    if let Some((id, _)) = built_in().find(|(_, known)| known == track) {
        return id.to_owned();
    }
    let text = track.print_short();
    format!("{}.{text}", checksum(&text))
}

/// Reads the value of the `track` parameter.
///
/// # Errors
/// Fails if the value was cut or changed, or if it holds an invalid track.
pub(crate) fn parse(value: &str) -> Result<Track, LinkError> {
    match value.split_once('.') {
        Some((sum, text)) if sum == checksum(text) => {
            Track::parse(text).map_err(LinkError::Invalid)
        }
        _ => Track::built_in(value).ok_or(LinkError::Damaged),
    }
}
