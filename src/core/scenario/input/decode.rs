//! Detects the encoding of a file and decodes it.

use super::InputError;
use super::line_breaks::without_lone_returns;

/// An encoding other than UTF-8 that scenario files may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// UTF-16, little-endian: "Unicode" in Windows programs.
    Utf16Le,
    /// UTF-16, big-endian.
    Utf16Be,
    /// GBK, decoded as its superset GB18030: "ANSI" on Chinese Windows.
    Gbk,
}

impl Encoding {
    /// Returns the encoding's label in the WHATWG Encoding Standard.
    pub fn label(self) -> &'static str {
        match self {
            Self::Utf16Le => "utf-16le",
            Self::Utf16Be => "utf-16be",
            Self::Gbk => "gb18030",
        }
    }
}

/// Decodes a file in UTF-8, UTF-16 or GBK. The text has no byte order mark.
///
/// # Errors
/// Returns an error if the bytes are not text in one of these encodings.
#[cfg(not(target_arch = "wasm32"))]
pub fn decode(bytes: &[u8]) -> Result<String, InputError> {
    decode_with(bytes, |encoding, bytes| {
        let decoder = encoding_rs::Encoding::for_label(encoding.label().as_bytes())?;
        decoder.decode_without_bom_handling_and_without_replacement(bytes).map(Into::into)
    })
}

/// Like `decode`, with a decoder supplied by the platform, such as a browser's `TextDecoder`. The
/// decoder returns `None` for malformed input.
///
/// # Errors
/// Returns an error if the bytes are not text in one of the supported encodings.
pub fn decode_with(
    bytes: &[u8],
    decoder: impl FnOnce(Encoding, &[u8]) -> Option<String>,
) -> Result<String, InputError> {
    let text = match (utf16(bytes), std::str::from_utf8(bytes)) {
        (Some(encoding), _) => decoder(encoding, bytes).ok_or(InputError::Binary)?,
        _ if bytes.contains(&0) => return Err(InputError::Binary),
        (None, Ok(text)) => text.to_owned(),
        (None, Err(error)) => {
            let breaks = bytes[..error.valid_up_to()].iter().filter(|b| **b == b'\n').count();
            let line = u32::try_from(breaks + 1).unwrap_or(u32::MAX);
            let text = is_gbk(bytes).then(|| decoder(Encoding::Gbk, bytes)).flatten();
            text.ok_or(InputError::UnknownEncoding { line })?
        }
    };
    match text.contains('\0') {
        true => Err(InputError::Binary),
        false => Ok(without_lone_returns(text.trim_start_matches('\u{feff}')).into_owned()),
    }
}

/// Whether a file that could be decoded is read as GBK.
pub(crate) fn is_read_as_gbk(bytes: &[u8]) -> bool {
    utf16(bytes).is_none() && std::str::from_utf8(bytes).is_err()
}

/// Detects UTF-16 by its byte order mark, or by the zero bytes of the ASCII keywords.
fn utf16(bytes: &[u8]) -> Option<Encoding> {
    let zeros = |side: usize| bytes.iter().skip(side).step_by(2).filter(|b| **b == 0).count();
    match bytes {
        [0xff, 0xfe, ..] => Some(Encoding::Utf16Le),
        [0xfe, 0xff, ..] => Some(Encoding::Utf16Be),
        _ if zeros(1) * 8 > bytes.len() && zeros(1) > zeros(0) => Some(Encoding::Utf16Le),
        _ if zeros(0) * 8 > bytes.len() => Some(Encoding::Utf16Be),
        _ => None,
    }
}

/// Whether most non-ASCII bytes pair up as common Chinese characters. Western encodings also decode
/// as GBK without an error, but their accented letters and quotes stand next to ASCII; damaged
/// UTF-8 still has mostly valid sequences.
fn is_gbk(bytes: &[u8]) -> bool {
    let (mut common, mut other) = (0, 0);
    let mut rest = bytes.iter();
    while let Some(lead) = rest.find(|byte| !byte.is_ascii()) {
        match rest.next() {
            Some(trail) if *lead >= 0xa1 && *trail >= 0xa1 => common += 1,
            _ => other += 1,
        }
    }
    let in_utf8 = |chunk: std::str::Utf8Chunk<'_>| {
        chunk.valid().chars().filter(|c| c.len_utf8() == 3).count() * 3
    };
    let valid: usize = bytes.utf8_chunks().map(in_utf8).sum();
    common > other && valid < common + other
}
