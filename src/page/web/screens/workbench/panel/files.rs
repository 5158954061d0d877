//! Opening local files. Nothing is uploaded.

use gloo_events::EventListener;
use js_sys::Uint8Array;
use lockstep_scenario::spelling::unify_line_breaks;
use lockstep_scenario::{Encoding, InputError, Warning, decode_with, encoding_notice, recognize};
use web_sys::{File, FileReader, HtmlInputElement, TextDecoder, TextDecoderOptions};
use yew::prelude::*;

/// File size limit, far above the size of any lesson. The editor lays out every line.
pub(crate) const MAX_BYTES: u32 = 250_000;

/// The text of a file, and a notice if its encoding was guessed.
pub(crate) type Opened = Result<(String, Option<Warning>), InputError>;

/// Reads the scenario file chosen in `input` and emits it on `done`, or emits `too_large`.
pub(crate) fn read(
    input: &HtmlInputElement,
    done: Callback<Opened>,
    too_large: &Callback<()>,
) -> Option<()> {
    let done = done.reform(|opened: Opened| {
        let (text, notice) = opened?;
        recognize(&text).map(|()| (unify_line_breaks(&text).into_owned(), notice))
    });
    read_text(input, MAX_BYTES, done, too_large)
}

/// Like [`read`], for any text file of up to `max_bytes`.
pub(crate) fn read_text(
    input: &HtmlInputElement,
    max_bytes: u32,
    done: Callback<Opened>,
    too_large: &Callback<()>,
) -> Option<()> {
    let file = input.files()?.item(0)?;
    // Reset the input so that choosing the same file again fires `change`.
    input.set_value("");
    read_file(&file, max_bytes, done, too_large)
}

/// Like [`read_text`], for a file from any source.
pub(crate) fn read_file(
    file: &File,
    max_bytes: u32,
    done: Callback<Opened>,
    too_large: &Callback<()>,
) -> Option<()> {
    if file.size() > f64::from(max_bytes) {
        too_large.emit(());
        return None;
    }
    let reader = FileReader::new().ok()?;
    let source = reader.clone();
    EventListener::once(&reader, "load", move |_| {
        if let Ok(buffer) = source.result() {
            let bytes = Uint8Array::new(&buffer).to_vec();
            done.emit(decode(&bytes).map(|text| {
                let notice = encoding_notice(&bytes, &text);
                (text, notice)
            }));
        }
    })
    .forget();
    reader.read_as_array_buffer(file).ok()
}

/// Decodes a file with the browser's decoders.
pub(crate) fn decode(bytes: &[u8]) -> Result<String, InputError> {
    decode_with(bytes, browser_decoder)
}

fn browser_decoder(encoding: Encoding, bytes: &[u8]) -> Option<String> {
    let options = TextDecoderOptions::new();
    options.set_fatal(true);
    let decoder = TextDecoder::new_with_label_and_options(encoding.label(), &options).ok()?;
    decoder.decode_with_u8_array(bytes).ok()
}
