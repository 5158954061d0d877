//! Playback state as data attributes of `<body>`, for tests and embedding pages.

/// The attribute names.
const NAMES: [&str; 6] =
    ["data-event", "data-time", "data-playing", "data-run", "data-scenario", "data-hash"];

/// The last written attribute values.
#[derive(Default)]
pub(crate) struct Published([Option<String>; 6]);

impl Published {
    /// Clears the hash to signal that the other attributes are about to change.
    pub(crate) fn withdraw_hash(&mut self) {
        if let [Some(event), Some(time), Some(playing), Some(run), Some(scenario), _] =
            self.0.clone()
        {
            self.write([event, time, playing, run, scenario, String::new()]);
        }
    }

    /// Writes the values that changed. In order: event number, virtual time in ms, playing flag,
    /// run number, scenario id and run hash.
    pub(crate) fn write(&mut self, values: [String; 6]) {
        let document = web_sys::window().and_then(|window| window.document());
        let Some(body) = document.and_then(|document| document.body()) else { return };
        for ((name, value), last) in NAMES.into_iter().zip(values).zip(&mut self.0) {
            if last.as_ref() != Some(&value) {
                // Fails only for an invalid attribute name.
                let _ = body.set_attribute(name, &value);
                *last = Some(value);
            }
        }
    }
}
