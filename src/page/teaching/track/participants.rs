//! What participants get of a track: its title, lessons and challenges, and never a note.
//!
//! The `track` parameter of their address is `CHECK~C1-5.1-X3~TITLE`, where `X3` is challenge 3. The
//! title may be left out. A track that does not fit there travels in a file beside the page, which
//! the parameter names.

use lockstep_scenario::{Text, without_notes};
use lockstep_sim::base::hash::StableHasher;

use super::link::LinkError;
use super::{Content, Item, Track};
use crate::i18n::Locale;
use crate::lesson::format::{canonical, find_lesson};
use crate::lesson::scenario::lang;
use crate::playground::Challenge;

pub(crate) const SEPARATOR: char = '~';
const ITEM_SEPARATOR: &str = "-";
const CHALLENGE: char = 'X';
const FILE_ENDING: &str = ".track";

/// With these limits, the QR code has at most about 85 modules a side.
const MAX_TITLE_BYTES: usize = 72;
const MAX_LISTED_ITEMS: usize = 30;

/// How a track reaches its participants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Delivery {
    /// The address holds this list.
    List(String),
    /// The address names a file, which the teacher has to host.
    File { name: String, text: String },
}

impl Delivery {
    /// Returns the value of the `track` parameter.
    pub(crate) fn value(&self) -> &str {
        match self {
            Self::List(value) | Self::File { name: value, .. } => value,
        }
    }
}

impl Track {
    pub(crate) fn delivery(&self, locale: Locale) -> Delivery {
        let contents: Vec<Content> = self.items.iter().filter_map(shared_content).collect();
        let codes: Option<Vec<String>> = contents.iter().map(code).collect();

        if let Some(codes) = codes.filter(|codes| codes.len() <= MAX_LISTED_ITEMS) {
            let list = codes.join(ITEM_SEPARATOR);
            let title = shortened(self.title.get(lang(locale)));
            return Delivery::List(format!("{}{SEPARATOR}{list}{SEPARATOR}{title}", check(&list)));
        }

        // Each version has its own name, so that no address shows an outdated list.
        let text = of_contents(self.title.clone(), contents).print();
        let name = format!("lessons-{:08x}{FILE_ENDING}", StableHasher::of(&text) as u32);
        Delivery::File { name, text }
    }

    /// Returns the track that others may see: without speaker notes and comments. A built-in track
    /// travels by its id, so it stays as it is.
    pub(crate) fn without_notes(&self) -> Self {
        if self.is_built_in() {
            return self.clone();
        }

        let public = |item: &Item| Item {
            content: public_content(&item.content),
            notes: Vec::new(),
            comments: Vec::new(),
            ..item.clone()
        };
        Self {
            title: self.title.clone(),
            items: self.items.iter().map(public).collect(),
            comments: Vec::new(),
        }
    }

    /// Whether the track has speaker notes or comments of its teacher.
    pub(crate) fn has_notes(&self) -> bool {
        *self != self.without_notes()
    }
}

fn of_contents(title: Text, contents: Vec<Content>) -> Track {
    Track { title, items: contents.into_iter().map(Item::new).collect(), comments: Vec::new() }
}

fn shared_content(item: &Item) -> Option<Content> {
    (item.content.is_lesson() || item.challenge().is_some()).then(|| public_content(&item.content))
}

pub(super) fn public_content(content: &Content) -> Content {
    let stripped = content.own_source().and_then(without_notes);
    // Neither a note nor a comment makes a source valid.
    let public = stripped.and_then(|source| Content::own(&source).ok());
    public.map_or_else(|| content.clone(), |own| own.with_id(content.kept_id().map(str::to_owned)))
}

/// Returns the name of a built-in lesson or challenge in a list.
fn code(content: &Content) -> Option<String> {
    match content {
        // A lesson's fix has no number of its own.
        Content::Lesson(position) => {
            let number = position.number_text();
            (find_lesson(&number) == Some(*position)).then_some(number)
        }
        Content::Challenge(challenge) => Some(format!("{CHALLENGE}{}", challenge.number?)),
        _ => None,
    }
}

fn content_of(code: &str) -> Option<Content> {
    match code.strip_prefix([CHALLENGE, CHALLENGE.to_ascii_lowercase()]) {
        Some(number) => Some(Content::Challenge(Challenge::built_in(number.parse().ok()?)?.into())),
        None => find_lesson(code).map(Content::Lesson),
    }
}

/// The list may have been typed, in either case.
fn check(list: &str) -> String {
    format!("{:04x}", StableHasher::of(&canonical(list)) as u16)
}

fn shortened(title: &str) -> String {
    if title.len() <= MAX_TITLE_BYTES {
        return title.to_owned();
    }

    let end = (0..=MAX_TITLE_BYTES).rfind(|end| title.is_char_boundary(*end)).unwrap_or(0);
    format!("{}…", &title[..end])
}

/// Whether the value of a `track` parameter names a file beside the page.
pub(crate) fn is_file(value: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    value
        .strip_suffix(FILE_ENDING)
        .is_some_and(|stem| !stem.is_empty() && stem.bytes().all(is_allowed))
}

/// Reads the value of a `track` parameter; `None` if it is not a list.
pub(crate) fn parse_list(value: &str) -> Option<Result<Track, LinkError>> {
    let (sum, rest) = value.split_once(SEPARATOR).filter(|(sum, _)| !sum.contains('.'))?;
    let (list, title) = rest.split_once(SEPARATOR).unwrap_or((rest, ""));

    let codes = list.split(ITEM_SEPARATOR).filter(|code| !code.is_empty());
    let contents: Option<Vec<Content>> = codes.map(content_of).collect();
    let Some(contents) = contents.filter(|_| sum.eq_ignore_ascii_case(&check(list))) else {
        return Some(Err(LinkError::Damaged));
    };

    let mut track = of_contents(Text::default(), contents);
    super::set_text(&mut track.title, title, Locale::En);
    Some(Ok(track))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::*;

    const EDITED: &str = "track 3\ntitle 退款 ~ refunds\nslide Welcome\nnote SECRET\nlesson C8\n\
        note intro SECRET\n# SECRET\nbreak 5\nchallenge 3\nlesson 5.1\n";
    const OWN: &str = "scenario\n| title Mine\n| topic t 1 queue\n| producer p1\n\
        | at 1s p1 sends A1\n| beat 2s Sent.\n| note SECRET\n| zh SECRET\n| beat 3s Stored.\n";

    fn titles(track: &Track) -> Vec<String> {
        let shared = track.items.iter().filter(|item| shared_content(item).is_some());
        shared.map(|item| item.content.title(Locale::En)).collect()
    }

    #[test]
    fn a_list_has_the_title_the_lessons_and_the_challenges() {
        let track = Track::parse(EDITED).unwrap();
        let Delivery::List(value) = track.delivery(Locale::Zh) else { panic!("no list") };
        assert!(value.ends_with("~C8-X3-5.1~退款 ~ refunds"), "{value}");

        let opened = parse_list(&value).unwrap().unwrap();
        assert_eq!((&opened.title, titles(&opened)), (&track.title, titles(&track)));
        assert!(track.has_notes() && !opened.has_notes());

        let typed = value.split("~退款").next().unwrap().to_lowercase();
        assert_eq!(parse_list(&typed).unwrap().unwrap().items, opened.items);
    }

    #[test]
    fn a_cut_or_changed_list_is_damaged() {
        let value = Track::parse(EDITED).unwrap().delivery(Locale::En).value().to_owned();
        let cut = value.split("-5.1").next().unwrap();
        for damaged in [cut, &value.replace("C8", "C9"), &value.replace("X3", "X99")] {
            assert_eq!(parse_list(damaged), Some(Err(LinkError::Damaged)), "{damaged}");
        }
    }

    #[test]
    fn an_own_lesson_travels_in_a_file_without_notes() {
        let track = Track::parse(&format!("{EDITED}{OWN}")).unwrap();
        let Delivery::File { name, text } = track.delivery(Locale::En) else { panic!("no file") };
        assert!(is_file(&name) && !text.contains("SECRET"), "{name}\n{text}");

        let opened = Track::parse(&text).unwrap();
        assert_eq!(titles(&opened), titles(&track));
        assert_eq!(opened.items[3].content.parts().unwrap().steps, 2);
        assert!(Track::parse(&format!("track 1\n{OWN}")).unwrap().has_notes());
    }

    #[test]
    fn a_note_does_not_change_the_address() {
        let delivery = |text: &str| Track::parse(text).unwrap().delivery(Locale::En);
        for text in [EDITED.to_owned(), format!("{EDITED}{OWN}")] {
            assert_eq!(delivery(&text), delivery(&text.replace("SECRET", "Other")));
        }
    }

    #[test]
    fn a_long_title_is_shortened_and_a_long_list_becomes_a_file() {
        let delivery = |text: String| Track::parse(&text).unwrap().delivery(Locale::En);
        let titled = delivery(format!("track 1\ntitle {}\nlesson C1", "序".repeat(100)));
        assert!(titled.value().ends_with(&format!("~C1~{}…", "序".repeat(24))));
        assert!(is_file(delivery(format!("track 1\n{}", "lesson C1\n".repeat(31))).value()));
    }

    #[test]
    fn only_a_plain_name_is_a_file_and_a_released_link_is_no_list() {
        for value in ["../a.track", "//host/a.track", "a:b.track", ".track", "workshop"] {
            assert!(!is_file(value), "{value}");
        }
        assert_eq!(parse_list(&super::super::link::value(&Track::parse(EDITED).unwrap())), None);
    }
}
