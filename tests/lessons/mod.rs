//! The lessons in `www/lessons`: structure, texts, hints, variations and golden traces.

mod catalogue;
mod core_course;
mod focus_view;
mod hints;
mod options;
mod practice;
mod structure;
mod texts;
mod traces;
mod variations;
