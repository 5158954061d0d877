//! The address for the audience, and its QR code. An address that only this computer can open is
//! never shown; the presenter is asked for another.

use std::net::IpAddr;

use qrcodegen::{QrCode, QrCodeEcc};
use web_sys::Url;
use yew::prelude::*;

use crate::base::storage;
use crate::base::storage::{Area, File, Kind};
use crate::i18n::Locale;
use crate::teaching::challenge_number;
use crate::teaching::track::participants::{SEPARATOR, is_file};
use crate::teaching::track::{Item, TextSlide, Track};

/// The light margin that the QR standard requires, in modules.
const QUIET_ZONE: i32 = 4;

/// The address when each participant has a copy of the single file.
pub(super) const SINGLE_FILE: &str = "lockstep-offline.html";

/// Storage key of the presenter's answer. Each tab asks again, since the network may be another;
/// local storage only suggests the last web address.
const KEY: &str = "lockstep.address";

const ANSWER: Kind = Kind {
    area: Area::Tab,
    merge: |ours, _| Some(ours.to_owned()),
    export: |_, value| File::titled(value, "txt"),
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AddressError {
    Invalid,
    Local,
}

/// Parses an address, whose scheme may be left out.
fn parse_url(address: &str) -> Option<Url> {
    let scheme = if address.contains(":/") { "" } else { "http://" };
    Url::new(&format!("{scheme}{address}")).ok()
}

/// Whether an address leads each device to itself.
pub(crate) fn is_local(address: &str) -> bool {
    let Some(url) = parse_url(address) else { return false };
    let host = url.hostname();
    let host = host.trim_matches(['[', ']', '.']);

    match host.parse::<IpAddr>() {
        Ok(ip) => ip.to_canonical().is_loopback() || ip.is_unspecified(),
        Err(_) => url.protocol() == "file:" || host.rsplit('.').next() == Some("localhost"),
    }
}

/// Returns what the presenter typed as a URL without a fragment.
pub(super) fn parse_entered(input: &str) -> Result<String, AddressError> {
    // A Chinese input method types a full-width colon.
    let input = input.trim().replace('：', ":");
    if input.starts_with('/') || is_local(&input) {
        return Err(AddressError::Local);
    }

    let url = parse_url(&input).ok_or(AddressError::Invalid)?;
    if input.contains(char::is_whitespace) || !matches!(&*url.protocol(), "http:" | "https:") {
        return Err(AddressError::Invalid);
    }
    url.set_hash("");
    Ok(url.href())
}

/// Stores the presenter's answer: a URL, [`SINGLE_FILE`], or an empty text for no address.
pub(super) fn choose(address: &str) {
    storage::write_quietly(&ANSWER, KEY, address);
    if address.starts_with("http") {
        storage::write_marker(Area::Shared, KEY, address);
    }
}

pub(super) fn last_entered() -> String {
    storage::read(Area::Shared, KEY).unwrap_or_default()
}

/// Returns the page's URL without its fragment, if other devices can open it.
fn page_address() -> Option<String> {
    let url = web_sys::window()?.location().href().ok()?;
    let page = url.split('#').next()?;
    (page.starts_with("http") && !is_local(page)).then(|| page.to_owned())
}

/// Returns the URL of a copy of Lockstep that other devices can open.
pub(crate) fn web_address() -> Option<String> {
    let answer = storage::read(Area::Tab, KEY).filter(|answer| answer.starts_with("http"));
    page_address().or(answer)
}

/// Whether the address has to come from the presenter.
pub(crate) fn lacks_address() -> bool {
    page_address().is_none()
}

pub(crate) fn must_ask_address() -> bool {
    lacks_address() && storage::read(Area::Tab, KEY).is_none()
}

/// Returns the address at which the participants open Lockstep.
pub(crate) fn audience_address() -> Option<String> {
    page_address().or_else(|| storage::read(Area::Tab, KEY).filter(|answer| !answer.is_empty()))
}

/// Adds the participants' list to the address of a page, if the track has one. The single file cannot
/// download a list that is in a file.
pub(crate) fn with_list(address: String, track: &Track, locale: Locale) -> String {
    match track.audience_value(locale) {
        Some(value) if address != SINGLE_FILE || !is_file(&value) => track_link(&address, &value),
        _ => address,
    }
}

/// Returns the address of a page with this `track` parameter.
pub(crate) fn track_link(address: &str, value: &str) -> String {
    let page = address.split('#').next().unwrap_or_default();
    format!("{page}#track={}", js_sys::encode_uri_component(value))
}

/// Returns an address without the title of its list, which nobody has to type.
pub(crate) fn readable(address: &str) -> &str {
    let Some(start) = address.find("#track=") else { return address };
    match address[start..].match_indices(SEPARATOR).nth(1) {
        Some((end, _)) => &address[..start + end],
        None => address,
    }
}

/// Returns the address that a text slide shows. The first one before any lesson is that of the page,
/// unless it has a query or a fragment.
pub(crate) fn slide_address(slide: &TextSlide, track: &Track, locale: Locale) -> Option<String> {
    let own = slide.address.as_ref()?;
    if own.is_empty() || is_local(own) {
        return Some(with_list(audience_address()?, track, locale));
    }

    let opening = track.items.iter().take_while(|item| item.text_slide().is_some());
    let first = opening.filter_map(Item::text_slide).find(|slide| slide.address.is_some());
    let is_page = first == Some(slide) && !own.contains(['#', '?']);
    Some(if is_page { with_list(own.clone(), track, locale) } else { own.clone() })
}

/// Returns the address of the built-in challenge at `index`, which opens it under its slide's number.
/// A track with a single address has that instead.
pub(crate) fn challenge_address(track: &Track, index: usize, locale: Locale) -> Option<String> {
    let challenge = track.items.get(index)?.challenge()?;
    let address = audience_address()?;
    if track.audience_value(locale).is_some() {
        return Some(with_list(address, track, locale));
    }

    let page = address.split('#').next()?;
    let fragment = challenge.fragment()?;
    let number = track.challenge_number(index);
    Some(format!("{page}{fragment}{}{number}", challenge_number::PARAMETER))
}

/// Renders an address as a QR code, unless it is a file's or too long. Scanners need dark on light
/// in both themes.
pub(super) fn qr_code(text: &str) -> Option<Html> {
    if text.starts_with(SINGLE_FILE) {
        return None;
    }

    let code = QrCode::encode_text(text, QrCodeEcc::Medium).ok()?;
    let modules = (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y)));
    let dark = modules.filter(|(x, y)| code.get_module(*x, *y));
    let path: String =
        dark.map(|(x, y)| format!("M{} {}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE)).collect();
    let side = code.size() + 2 * QUIET_ZONE;
    Some(html! {
        <svg class="qr-code" viewBox={format!("0 0 {side} {side}")} shape-rendering="crispEdges" aria-hidden="true">
            <rect width="100%" height="100%" fill="#fff" /><path d={path} fill="#000" />
        </svg>
    })
}
