//! Slides the carriers of the lanes when their windows move.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_sim::base::ids::{MessageQueue, Ms};
use yew::prelude::*;

use super::rests::Rests;
use super::route::NO_TRAVEL_SPEED;
use super::slide::Slide;
use crate::platform::media::prefers_reduced_motion;
use crate::platform::paint::use_painter;
use crate::state::frame::Frame;

/// After a jump of more than this many virtual ms, carriers are placed without sliding.
const JUMP_MS: Ms = 5_000;

/// Retargets the carriers after each render and moves them in each animation frame.
#[hook]
pub fn use_carriers(frame: &Rc<Frame>, rests: &Rc<Rests>) {
    let painter = use_painter();
    let slides = use_memo((), |()| RefCell::new(BTreeMap::<MessageQueue, Slide>::new()));
    let last = use_mut_ref(|| None::<Rc<Frame>>);
    use_effect_with((), {
        let (painter, slides) = (painter.clone(), slides.clone());
        move |()| {
            let handle = painter.add(move |at| {
                let mut slides = slides.borrow_mut();
                slides.values_mut().fold(false, |busy, slide| slide.step(at.real_ms) | busy)
            });
            move || drop(handle)
        }
    });
    let (frame, rests) = (frame.clone(), rests.clone());
    use_effect_with(frame.revision, move |_| {
        let continues = last.replace(Some(Rc::clone(&frame))).is_some_and(|before| {
            (before.generation, before.size) == (frame.generation, frame.size)
                && (frame.stage.now_ms - before.stage.now_ms).abs() <= JUMP_MS
        });
        let still = !continues || frame.speed >= NO_TRAVEL_SPEED || prefers_reduced_motion();
        let mut old = slides.take();
        for carrier in &rests.carriers {
            let known = old.remove(&carrier.queue).filter(Slide::is_there);
            let Some(mut slide) = known.or_else(|| Slide::of(carrier)) else { continue };
            slide.go(carrier, still, frame.speed);
            slides.borrow_mut().insert(carrier.queue, slide);
        }
        painter.renew();
        painter.wake();
    });
}
