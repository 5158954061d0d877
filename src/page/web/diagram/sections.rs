//! The picture below the sprites, in sections that are rendered only when they change.

use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

use lockstep_view::actions::ActionTarget;
use yew::prelude::*;

use super::shapes;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Item, Metrics, Picture, Shape, Slot};
use crate::diagram::motion::{Continuity, Drawing, ViewConditions};
use crate::diagram::svg::{num, subject_id};
use crate::run::data::RunHandle;
use crate::run::trail::MAX_FRAME_MS;
use crate::web::platform::paint::use_painter;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub drawing: Rc<Drawing>,
    pub conditions: ViewConditions,
    pub run: RunHandle,
    pub selection: Option<ActionTarget>,
    /// The vertical range to draw.
    pub drawn: Range<f64>,
    pub view_box: AttrValue,
    pub label: &'static str,
    /// Renders the controls at their places in the picture.
    pub controls: Callback<Vec<(Slot, Rect)>, Html>,
}

/// The picture of a drawing, and its controls. During a transition, it renders in every animation frame.
#[component]
pub(super) fn Sections(
    Props { drawing, conditions, run, selection, drawn, view_box, label, controls }: &Props,
) -> Html {
    let position_ms = |run: &RunHandle| run.read().playhead().map_or(0.0, |at| at.position_ms);
    let continuity = use_mut_ref(Continuity::default);
    let last_real_ms = use_mut_ref(|| 0.0);
    let is_own_render = use_ref(Cell::<bool>::default);
    let painter = use_painter();
    let render = use_force_update();

    use_effect({
        let continuity = Rc::clone(&continuity);
        let drawing = Rc::clone(drawing);
        let run = run.clone();
        let drawn_ms = drawing.entry_ms(position_ms(&run));
        move || {
            // The page paints only after its own renders.
            if is_own_render.take() {
                painter.repaint_timers();
            }
            if continuity.borrow().is_changing() {
                painter.wake();
            }
            let painting = painter.add(move |at| {
                let passed_ms = at.real_ms - last_real_ms.replace(at.real_ms);
                let is_changing = continuity.borrow().is_changing();
                continuity.borrow_mut().advance(passed_ms.min(MAX_FRAME_MS));
                if is_changing && passed_ms > 0.0 || drawing.entry_ms(position_ms(&run)) != drawn_ms
                {
                    is_own_render.set(true);
                    render.force_update();
                }
                is_changing
            });
            move || drop(painting)
        }
    });

    let mut continuity = continuity.borrow_mut();
    let picture = continuity.picture(drawing, conditions, position_ms(run));
    let style = format!("font-size:{}px", num(picture.metrics.px));
    let sections = sections(picture, *selection, drawn);
    let slots = picture.slots();
    let is_entering = drawing.entry_ms(position_ms(run)).is_some();
    let class = classes!(
        continuity.is_changing().then_some("is-changing"),
        is_entering.then_some("is-entering")
    );
    html! {<>
        <svg {class} viewBox={view_box} role="img" aria-label={*label}><g class="scene" {style}>{ sections }</g></svg>
        <>if !slots.is_empty() { { controls.emit(slots) } }</>
    </>}
}

fn sections(picture: &Picture, selection: Option<ActionTarget>, drawn: &Range<f64>) -> Html {
    let mut sections = Vec::new();
    let mut names: Vec<String> = Vec::new();
    for items in picture.items.chunk_by(is_same_section) {
        if !items.iter().any(|item| shapes::reaches(item, drawn)) {
            continue;
        }

        // Unlike its index, the name of a section stays when shapes come and go before it.
        let first = &items[0];
        let name = match first.shape {
            Shape::Path(..) => num(first.rect.y),
            _ => first.subject.into_iter().chain(first.related).map(subject_id).collect(),
        };
        let key = format!("{name} {}", names.iter().filter(|other| **other == name).count());
        names.push(name);
        sections.push(html! { <Section {key} items={Rc::from(items)} metrics={picture.metrics} {selection} /> });
    }
    Html::from_iter(sections)
}

/// A section is a panel with the shapes that follow it, or the wires at one height.
fn is_same_section(last: &Item, next: &Item) -> bool {
    match next.shape {
        Shape::Panel(..) | Shape::Host(..) => false,
        Shape::Path(..) => last.rect == next.rect,
        _ => !matches!(last.shape, Shape::Path(..)),
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct SectionProps {
    pub items: Rc<[Item]>,
    pub metrics: Metrics,
    #[prop_or_default]
    pub selection: Option<ActionTarget>,
}

#[component]
pub(super) fn Section(SectionProps { items, metrics, selection }: &SectionProps) -> Html {
    shapes::draw_items(items, *metrics, *selection, f64::MIN..f64::MAX).finish()
}
