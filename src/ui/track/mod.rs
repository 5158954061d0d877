//! Tracks: their dialog and editor, the printable handout, adding a step, and a learner's results.

mod add_step;
mod details;
mod dialog;
mod editor;
mod file_button;
mod handout;
mod handout_item;
mod item_form;
mod library;
mod results;
mod typing;
mod unreadable;

pub(crate) use add_step::AddStepButton;
pub use dialog::{PickerLinks, TeachingDialog};
pub use handout::HandoutPage;
pub(crate) use handout_item::illustrated;
