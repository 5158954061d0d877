//! A run with its indexes, seeking, and the plans of its animations.

pub(crate) mod actions;
pub(crate) mod activity;
pub(crate) mod data;
pub(crate) mod flow;
pub(crate) mod guide;
pub(crate) mod motion;
pub(crate) mod opened;
pub(crate) mod seek;
pub(crate) mod selected_violation;
pub(crate) mod system;
pub(crate) mod timeline_stalls;
pub(crate) mod trail;
