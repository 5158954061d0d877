//! Rules for the repository itself: dependencies, module layers and style sheets.

mod cause_titles;
mod layers;
mod manifests;
mod plurals;
mod source;
mod styles;
