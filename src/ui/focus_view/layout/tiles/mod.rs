//! The layout of small systems, with one large tile for each node.

mod consumer;
mod horizontal;
mod processed;
mod producer;
mod queue;
mod route;
mod shelf;
mod vertical;
mod wires;

use super::{Context, Picture};

pub(super) fn place(context: &Context<'_>, picture: &mut Picture) {
    if !picture.metrics.is_vertical {
        horizontal::place(context, picture);
    } else if context.cue.live.is_some() {
        vertical::place_live(context, picture);
    } else {
        vertical::place(context, picture);
    }

    wires::draw(context, picture);
    vertical::count_hidden_consumers(context, picture);
}
