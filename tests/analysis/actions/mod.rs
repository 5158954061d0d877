//! Manual actions offered in the menus of the page.

mod fixture;
mod menus;
mod recording;
