//! The browser, as the app knows it.

use js_sys::{Date, Reflect};

use super::{embed, media, real_time};
use crate::app::host::{Host, Media};

pub(crate) fn host() -> Host {
    let language = web_sys::window().and_then(|window| window.navigator().language());
    Host {
        real_time: real_time::now_ms,
        date: Date::now,
        matches,
        url: embed::url(),
        language: language.unwrap_or_default().into(),
        is_reload: is_reload() == Some(true),
    }
}

fn matches(media: Media) -> bool {
    match media {
        Media::Narrow => media::is_narrow(),
        Media::Phone => media::is_phone(),
        Media::ReducedMotion => media::prefers_reduced_motion(),
        Media::Dark => media::prefers("(prefers-color-scheme: dark)"),
    }
}

fn is_reload() -> Option<bool> {
    let navigation = web_sys::window()?.performance()?.get_entries_by_type("navigation").get(0);
    Some(Reflect::get(&navigation, &"type".into()).ok()? == "reload")
}
