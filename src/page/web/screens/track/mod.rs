//! Tracks: their dialog and editor, the printable handout, and a learner's results.

mod details;
mod dialog;
mod editor;
mod file_button;
mod handout;
mod handout_item;
mod item_form;
mod items;
mod library;
pub(crate) mod participants;
mod results;
mod summary;
mod typing;
mod unreadable;

pub(crate) use dialog::dialog_button;
pub(crate) use dialog::{PickerLinks, TeachingDialog};
pub(crate) use handout::HandoutPage;
pub(crate) use summary::OrderSummaryText;
