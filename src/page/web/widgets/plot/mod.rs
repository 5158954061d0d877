//! Browser-independent SVG charts, drawn with plotters on a custom backend. Shapes carry CSS
//! classes, so the style sheet sets their colours and widths in both themes, and no text needs to
//! be measured.

mod bars;
mod export;
mod lines;
mod svg_backend;
pub(crate) mod ticks;

pub(crate) use bars::{Column, Columns, Share, Shares, columns, shares};
pub(crate) use export::{Drawn, csv, svg_file};
pub(crate) use lines::{Line, Lines, Rank, lines};

/// Margins between a chart's edges and its plot area, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Margins {
    /// Space for the labels of the vertical axis.
    pub left: u32,
    /// Space for labels above the values.
    pub top: u32,
    /// Space for the labels at the ends of lines.
    pub right: u32,
    /// Space for the labels of the horizontal axis.
    pub bottom: u32,
}

#[cfg(test)]
mod tests;
