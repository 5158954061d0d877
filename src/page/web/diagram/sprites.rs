//! The sprites above the picture: travelling tokens, pills and badges.

use std::rc::Rc;

use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use super::sections::Section;
use crate::diagram::layout::Metrics;
use crate::diagram::motion::{Cause, Drawing, Sprite};
use crate::diagram::svg::{num, subject_id, translate};
use crate::run::data::{RunData, RunHandle};
use crate::web::platform::paint::use_painter;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub drawing: Rc<Drawing>,
    pub run: RunHandle,
    pub is_reduced: bool,
    /// Whether a passage is paused, so that only chevrons can show a direction.
    pub is_paused: bool,
}

/// The animations of a drawing. It renders whenever one of them has advanced.
#[component]
pub(super) fn Sprites(Props { drawing, run, is_reduced, is_paused }: &Props) -> Html {
    let drawn = progress(drawing, &run.read());
    let sprites = at(drawing, &drawn, *is_reduced, *is_paused);

    let painter = use_painter();
    let render = use_force_update();
    let inputs = (Rc::clone(drawing), run.clone());
    use_effect(move || {
        let (drawing, run) = inputs;
        let painting = painter.add(move |_| {
            if progress(&drawing, &run.read()) != drawn {
                render.force_update();
            }
            false
        });
        move || drop(painting)
    });

    sprites
}

/// Renders each animation at its progress.
pub(super) fn at(
    drawing: &Drawing,
    progress: &[Option<f64>],
    is_reduced: bool,
    is_paused: bool,
) -> Html {
    let metrics = drawing.picture.metrics;

    let mut all = Vec::new();
    for (animation, progress) in drawing.animations.iter().zip(progress) {
        let Some(progress) = *progress else { continue };
        let subject = match animation.cause {
            Cause::Leg(leg) => Some(Subject::Message(leg.msg)),
            _ => None,
        };

        let (sprite, chevrons) = animation.sprites(progress, is_reduced);
        for sprite in chevrons.filter(|_| is_paused).into_iter().chain([sprite]) {
            all.push(view(all.len(), sprite, subject, metrics));
        }
    }
    html! { <g class="travellers">{ for all }</g> }
}

/// Returns the progress of each animation, unless it has ended.
pub(super) fn progress(drawing: &Drawing, run: &RunData) -> Vec<Option<f64>> {
    let of = |cause| {
        let planned = run.playhead().and_then(|at| drawing.progress(cause, at.position_ms));
        planned.or_else(|| match cause {
            Cause::Leg(leg) => run.trail().progress_of(&leg),
            Cause::Decision(decision) => run.recent().progress_of(decision),
            Cause::Wait => None,
        })
    };
    drawing.animations.iter().map(|animation| of(animation.cause)).collect()
}

fn view(key: usize, sprite: Sprite, subject: Option<Subject>, metrics: Metrics) -> Html {
    let Sprite { class, items, at: (x, y), scale, opacity } = sprite;
    let transform = format!("{} scale({})", translate(x, y), num(scale));
    let subject = subject.filter(|_| class == "traveller").map(subject_id);
    html! {
        <g {key} {class} {transform} opacity={num(opacity)} data-subject={subject}><Section {items} {metrics} /></g>
    }
}
