//! The track whose address a participant has opened. The course page leads back to it.

use lockstep_scenario::Text;

use crate::base::storage;
use crate::base::storage::Area;

/// Storage key of the encoded `track` parameter, the title and its translation, by line.
const KEY: &str = "lockstep.joined-track";
const AREAS: [Area; 2] = [Area::Tab, Area::Shared];

pub(crate) struct JoinedTrack {
    /// With its `#`.
    pub fragment: String,
    pub title: Text,
}

impl JoinedTrack {
    pub(crate) fn save(value: &str, title: &Text) {
        let chinese = title.zh.as_deref().unwrap_or_default();
        for area in AREAS {
            storage::write_marker(area, KEY, &format!("{value}\n{}\n{chinese}", title.en));
        }
    }

    pub(crate) fn forget() {
        for area in AREAS {
            storage::remove(area, KEY);
        }
    }

    /// Returns the track that this tab has opened.
    pub(crate) fn of_tab() -> Option<Self> {
        Self::read(Area::Tab)
    }

    /// Returns the track of this tab, or else the last one in this browser.
    pub(crate) fn latest() -> Option<Self> {
        AREAS.into_iter().find_map(Self::read)
    }

    fn read(area: Area) -> Option<Self> {
        let stored = storage::read(area, KEY)?;
        let mut lines = stored.lines();

        let fragment = format!("#track={}", lines.next()?);
        let en = lines.next().unwrap_or_default().to_owned();
        Some(Self { fragment, title: Text { en, zh: lines.next().map(str::to_owned) } })
    }
}
