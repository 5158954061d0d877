//! An animated GIF in which each frame holds only the pixels that have changed.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};

/// The palette index of a pixel that stays.
const UNCHANGED: u8 = u8::MAX;
const DELAY_UNIT_MS: u32 = 10;

/// The number of pixels that are compared at once.
const BLOCK: usize = 128;

type Pixel = [u8; 4];

pub(super) struct Gif {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    shown: Vec<Pixel>,
    /// The latest frame, which lasts longer if the next one is the same.
    pending: Option<Frame<'static>>,
}

impl Gif {
    pub(super) fn new(width: u16, height: u16) -> Result<Self, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;

        let shown = vec![Pixel::default(); usize::from(width) * usize::from(height)];
        Ok(Self { encoder, width: width.into(), shown, pending: None })
    }

    /// Adds an opaque image of the clip's size.
    pub(super) fn add(&mut self, rgba: &[u8], duration_ms: u32) -> Result<(), EncodingError> {
        let mut changed = Vec::new();
        let blocks = self.shown.chunks_mut(BLOCK).zip(rgba.as_chunks().0.chunks(BLOCK));
        for (block, (shown, pixels)) in blocks.enumerate() {
            if shown != pixels {
                changed.extend(
                    (0..pixels.len())
                        .filter(|index| shown[*index] != pixels[*index])
                        .map(|index| block * BLOCK + index),
                );
                shown.copy_from_slice(pixels);
            }
        }

        if let Some(frame) = self.frame_of(&changed) {
            self.flush()?;
            self.pending = Some(frame);
        }
        if let Some(frame) = &mut self.pending {
            frame.delay = frame.delay.saturating_add((duration_ms / DELAY_UNIT_MS) as u16);
        }
        Ok(())
    }

    pub(super) fn finish(mut self) -> Result<Vec<u8>, EncodingError> {
        self.flush()?;
        self.encoder.into_inner()
    }

    fn flush(&mut self) -> Result<(), EncodingError> {
        self.pending.take().map_or(Ok(()), |frame| self.encoder.write_frame(&frame))
    }

    /// Returns the smallest frame that has the pixels at these ascending indices.
    fn frame_of(&self, changed: &[usize]) -> Option<Frame<'static>> {
        let columns = changed.iter().map(|index| index % self.width);
        let left = columns.clone().min()?;
        let top = changed.first()? / self.width;
        let width = columns.max()? - left + 1;
        let height = changed.last()? / self.width - top + 1;

        let runs = || changed.chunk_by(|one, next| self.shown[*one] == self.shown[*next]);
        let palette = palette(runs().map(|run| (self.shown[run[0]], run.len())));
        let mut entries = BTreeMap::new();
        let mut buffer = vec![UNCHANGED; width * height];
        for run in runs() {
            let entry = *entries
                .entry(self.shown[run[0]])
                .or_insert_with_key(|pixel| nearest(&palette, *pixel));
            for index in run {
                buffer[(index / self.width - top) * width + index % self.width - left] = entry;
            }
        }

        let mut colours: Vec<u8> = palette.iter().flat_map(|&[r, g, b, _]| [r, g, b]).collect();
        colours.resize(3 * (usize::from(UNCHANGED) + 1), 0);
        Some(Frame {
            left: left as u16,
            top: top as u16,
            width: width as u16,
            height: height as u16,
            dispose: DisposalMethod::Keep,
            transparent: Some(UNCHANGED),
            palette: Some(colours),
            buffer: buffer.into(),
            ..Frame::default()
        })
    }
}

/// Returns the most common colours. A quantizer would shift the flat ones, and every token would then
/// leave a trail.
fn palette(runs: impl Iterator<Item = (Pixel, usize)>) -> Vec<Pixel> {
    let mut counts: BTreeMap<Pixel, usize> = BTreeMap::new();
    for (pixel, count) in runs {
        *counts.entry(pixel).or_default() += count;
    }

    let mut counts = Vec::from_iter(counts);
    counts.sort_unstable_by_key(|(_, count)| Reverse(*count));
    counts.into_iter().map(|(pixel, _)| pixel).take(UNCHANGED.into()).collect()
}

fn nearest(palette: &[Pixel], pixel: Pixel) -> u8 {
    let distance = |other: &Pixel| -> u32 {
        other.iter().zip(pixel).map(|(one, own)| u32::from(one.abs_diff(own)).pow(2)).sum()
    };
    (0..UNCHANGED)
        .zip(palette)
        .min_by_key(|(_, other)| distance(other))
        .map_or(0, |(index, _)| index)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::*;

    #[test]
    fn a_frame_has_the_exact_colour_of_what_changed_and_lasts_until_the_next_change() {
        let mut image = [[250, 250, 250, 255]; 12];
        let mut gif = Gif::new(4, 3).unwrap();
        gif.add(image.as_flattened(), 100).unwrap();
        gif.add(image.as_flattened(), 200).unwrap();
        image[6] = [9, 99, 199, 255];
        gif.add(image.as_flattened(), 50).unwrap();

        let bytes = gif.finish().unwrap();
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let frames: Vec<Frame<'_>> =
            options.read_info(&*bytes).unwrap().into_iter().map(Result::unwrap).collect();

        assert_eq!(
            Vec::from_iter(frames.iter().map(|frame| (frame.left, frame.top, frame.delay))),
            [(0, 0, 30), (2, 1, 5)]
        );
        assert_eq!(*frames[1].buffer, image[6]);
    }
}
