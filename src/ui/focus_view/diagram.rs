//! The [`Diagram`] component of the focus view.

use std::rc::Rc;

use lockstep_sim::base::ids::Party;
use lockstep_sim::world::subject::Subject;
use lockstep_sim::world::World;
use lockstep_view::actions::ActionTarget;
use lockstep_view::itinerary::{Leg, Station};
use lockstep_view::stage::NO_HUE;
use web_sys::Element;
use yew::prelude::*;

use super::layout::{leg_path, Anchor, Detail, Picture, Viewport};
use super::live::{on_escape, ControlsProps};
use super::overlay::{locate, Overlay};
use super::scene::{named, Chip, Cue, Face, LiveCue, Outline, Scene, Source, Target};
use super::scrolling::{use_scroll_to, use_visible};
use super::shapes;
use crate::i18n::focus_view::SceneText;
use crate::i18n::stage::StageText;
use crate::state::focus_view::{use_focus_view, Opened, Request};
use crate::state::frame::Frame;
use crate::state::lesson::scenario::lang;
use crate::state::lesson::stops::Stop;
use crate::state::msg::Msg;
use crate::state::run::RunData;
use crate::ui::actions;
use crate::ui::focus;
use crate::ui::lazy::{lazy, Part};
use crate::ui::stage::layout::Rect;
use crate::ui::stage::svg::num;
use crate::ui::stage::{
    select_by_arrow, skipping, travelling_state, use_size, use_travellers, Traveller,
};
use crate::ui::token::Look;

/// The part of its delivery for which a message that has just been stored rests in its queue.
const QUEUE_REST: f64 = 0.4;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    /// The throttled frame, for text.
    pub calm: Rc<Frame>,
    /// The stop that the caption shows.
    pub stop: Stop,
    /// The stop that playback is heading for, if it is on its way.
    #[prop_or_default]
    pub heading: Option<Stop>,
    #[prop_or_default]
    pub live: Option<LiveCue>,
    pub on: Callback<Msg>,
}

/// The diagram, with its text alternative and the details of the selection.
#[component]
pub(crate) fn Diagram(Props { frame, calm, stop, heading, live, on }: &Props) -> Html {
    let host = use_node_ref();
    use_size(&host, on);
    let run = frame.core.read();
    let travel = run.trail().travel();
    let orders = live.as_ref().map(|live| live.orders.clone());
    let outline = use_memo((frame.generation, frame.until_ms, orders), |(.., orders)| {
        let outline = Outline::of(&run.session, frame.until_ms);
        match orders {
            Some(orders) => outline.left_open(orders),
            None => outline,
        }
    });
    let is_settled = travel.is_none() && heading.is_none() && is_at(frame, *stop);
    let cue_stop = heading.unwrap_or(*stop);
    let topic = frame.stage.lanes.first().map(|lane| lane.queue.topic);

    // `Subject` is a released enum without brokers and proxies, so their selection is local.
    let selected_host = use_state_eq(|| None);
    let selection = calm.selection.map(ActionTarget::Subject).or(*selected_host);
    let expansions = use_state_eq(|| 0);
    use_effect_with((frame.scenario.id.clone(), *stop), {
        let selected_host = selected_host.setter();
        let expansions = expansions.setter();
        move |_| {
            selected_host.set(None);
            expansions.set(0);
        }
    });

    let selected = frame.selection.and_then(|subject| Target::Entity(subject).message());
    let key = (frame.generation, cue_stop, is_settled, topic, frame.locale, live.clone());
    let view = use_focus_view();
    let cue = use_memo((key, selected, *expansions, view.opened.clone()), |_| {
        let mut cue = match live {
            Some(live) => Cue::live(&outline, live).with_lesson_parts(&frame.scenario, &outline),
            None => {
                Cue::new(&frame.scenario, &outline, (cue_stop, is_settled), topic, frame.locale)
            }
        };
        match &view.opened {
            Opened::ByStep => {}
            Opened::Closed => cue.open = None,
            Opened::Node(name) => cue.look_inside(Rc::clone(name)),
        }
        Cue { selected, expansions: *expansions, ..cue }
    });

    let open = cue.open_node(run.shown_world());
    use_inner_legs(frame, open);

    let lay_out = |world: &World, legs: &[Leg]| picture(frame, &run, (&outline, &cue), world, legs);
    let (scene, shown) = lay_out(run.shown_world(), travel.map_or(&[], |travel| &travel.wave.legs));
    let tokens = travel.map(|travel| {
        let (_, before) = lay_out(&travel.before, &[]);
        let (_, after) = lay_out(&travel.after, &[]);
        let traveller = |leg: &Leg| traveller(frame, &travel.after, leg, &before, &after);
        travel.wave.legs.iter().filter_map(traveller).collect()
    });
    let travellers = use_travellers(frame, tokens.unwrap_or_default());
    let metrics = shown.metrics;
    let scale = f64::from(frame.size.0) / metrics.width;

    let (visible, onscroll) = use_visible(frame.size.1);
    let subject =
        selection.and_then(|selection| locate(&shown, selection)).or_else(|| subject(&shown, &cue));
    let occasion = (
        cue_stop,
        selection,
        open,
        frame.size,
        metrics.detail,
        live.as_ref().map(|live| live.kind),
    );
    use_scroll_to(&host, occasion, subject.map(|rect| rect.y * scale..rect.bottom() * scale));

    let select =
        use_callback((on.clone(), selected_host.setter()), |target, (on, selected_host)| {
            if let Some(ActionTarget::Subject(subject)) = target {
                selected_host.set(None);
                on.emit(Msg::Select(Some(subject)));
            } else {
                selected_host.set(target);
                on.emit(Msg::Select(None));
            }
        });
    let onclick =
        select.reform(|event: MouseEvent| actions::on_thing(&event.target_dyn_into::<Element>()?));
    let close_host = selected_host.is_some().then(|| {
        on_escape(select.reform(|()| {
            focus::first_seen(&[".diagram-scroll"]);
            None
        }))
    });
    let can_close = scene.inside.is_some() && selection.is_none() && !frame.presenting;
    let close_node = can_close.then(|| {
        on_escape(view.send.reform(|()| {
            focus::first_seen(&[".diagram-scroll"]);
            Request::LookInside(None)
        }))
    });
    let arrow = use_callback((on.clone(), frame.clone()), |event: KeyboardEvent, (on, frame)| {
        // Without a selection, left and right move through the lesson.
        if frame.selection.is_some() || matches!(&*event.key(), "ArrowUp" | "ArrowDown") {
            select_by_arrow(&event, frame, on);
        }
    });
    let menu = use_callback(on.clone(), |event: MouseEvent, on| actions::asked(&event, on));
    actions::use_long_press(&host, &menu);

    let set_expansions = |count: usize| {
        let expansions = expansions.setter();
        Callback::from(move |_: MouseEvent| {
            // The button disappears.
            focus::first_seen(&[".diagram-scroll"]);
            expansions.set(count);
        })
    };
    let expand = use_memo(*expansions, |count| set_expansions(count + 1));
    let controls = ControlsProps {
        frame: calm.clone(),
        slots: shown.slots(),
        metrics,
        expand: (*expand).clone(),
        on: on.clone(),
    };
    let has_controls = !controls.slots.is_empty();

    // One more screen on each side is drawn, so that scrolling shows no gap.
    let screen = f64::from(frame.size.1);
    let drawn = (visible.start - screen) / scale..(visible.end + screen) / scale;
    let collapse = (*expansions > 0).then(|| set_expansions(0));
    let overlay = Overlay {
        scene: &scene,
        cue: &cue,
        is_heading: heading.is_some(),
        picture: &shown,
        scroller: &host,
        visible,
        scale,
        selection,
        select,
        collapse,
    };

    let detail = match metrics.detail {
        _ if scene.inside.is_some() => "inside",
        Detail::Tiles => "tiles",
        Detail::Rows => "rows",
        Detail::Strips => "strips",
    };
    let (width, height) = (num(metrics.width), num(metrics.height));
    // Until a seek has indexed its facts, a processed message looks like a skipped one.
    let class = classes!(
        "stage",
        "diagram",
        travel.is_some().then_some("is-travelling"),
        (!run.is_fed()).then_some("is-incomplete")
    );
    let view_box = AttrValue::from(format!("0 0 {width} {height}"));
    let font = AttrValue::from(format!("font-size:{}px", num(metrics.px)));
    html! {
        <div {class} data-detail={detail} onkeydown={close_host.or(close_node)}>
            <div key="drawing" class="diagram-scroll" ref={&host} tabindex="0" role="group"
                aria-label={StageText(frame.locale).arrows()} onkeydown={arrow} {onclick} {onscroll} oncontextmenu={menu}>
                <div class="stage-canvas" style={format!("height:{}px", (metrics.height * scale) as u32)}>
                    <svg viewBox={view_box.clone()} role="img" aria-label={SceneText(frame.locale).picture()}>
                        <g class="scene" style={font.clone()}>{ shapes::draw(&shown, selection, drawn).finish() }</g>
                    </svg>
                    // A separate element, so that moving tokens do not repaint the rest.
                    <svg class="is-moving" viewBox={view_box} aria-hidden="true">
                        <g class="scene" style={font}>{ travellers }</g>
                    </svg>
                    if has_controls { { lazy(Part::Controls(controls), calm, on) } }
                </div>
            </div>
            <div key="skipping" class="stage-viewport-end">{ skipping(frame) }</div>
            <div key="overlay">{ lazy(Part::Overlay(overlay), calm, on) }</div>
            <div key="list">{ lazy(Part::DiagramList, calm, on) }</div>
        </div>
    }
}

/// Lets the pulls and commits of an open consumer travel, for as long as the diagram is shown.
#[hook]
fn use_inner_legs(frame: &Frame, open: Option<Party>) {
    let consumer = match open {
        Some(Party::Client(id)) => Some(id),
        _ => None,
    };
    use_effect_with((frame.core.clone(), frame.generation, consumer), |(run, _, consumer)| {
        run.read().trail().open_consumer.set(*consumer);
        let run = run.clone();
        move || run.read().trail().open_consumer.set(None)
    });
}

/// Draws a frame at rest at a stop, as an `svg` element without interaction.
pub(crate) fn still(frame: &Frame, stop: Stop) -> Html {
    let run = frame.core.read();
    let outline = Outline::of(&run.session, frame.until_ms);
    let topic = frame.stage.lanes.first().map(|lane| lane.queue.topic);
    let cue = Cue::new(&frame.scenario, &outline, (stop, true), topic, frame.locale);
    let (_, shown) = picture(frame, &run, (&outline, &cue), run.shown_world(), &[]);
    let view_box = format!("0 0 {} {}", num(shown.metrics.width), num(shown.metrics.height));
    html! {
        <svg viewBox={view_box} role="img" aria-label={frame.scenario.title(frame.locale).to_owned()}>
            <g class="scene" style={format!("font-size:{}px", num(shown.metrics.px))}>{ shapes::draw(&shown, None, 0.0..shown.metrics.height).finish() }</g>
        </svg>
    }
}

/// Returns the place of what the caption or the playground's sentence is about. Without either,
/// it is the first fault.
fn subject(picture: &Picture, cue: &Cue) -> Option<Rect> {
    let Some(live) = &cue.live else {
        if !cue.is_lesson {
            return picture.all_at(&Anchor::Fault).next();
        }
        return if cue.is_settled {
            cue.targets.iter().find_map(|target| picture.locate(*target))
        } else {
            None
        };
    };

    if let Some(msg) = live.distant_message {
        return picture.locate_outcome(msg);
    }
    let subject = match &live.held_lock {
        Some((queue, _)) => Subject::Lock(*queue),
        None => Subject::Message(cue.targets.first()?.message()?),
    };
    picture.locate(Target::Entity(subject))
}

/// Whether the run is at the instant that a stop describes.
fn is_at(frame: &Frame, stop: Stop) -> bool {
    let program = &frame.scenario.program;
    match stop {
        Stop::Step(index) => {
            program.beats.get(index).is_some_and(|beat| beat.at_ms == frame.now_ms)
        }
        Stop::Question(index) => {
            program.asks.get(index).is_some_and(|ask| ask.at_ms == frame.now_ms)
        }
        _ => !frame.playing,
    }
}

/// Lays out one state of the run, without the tokens that `legs` carry away.
fn picture(
    frame: &Frame,
    run: &RunData,
    (outline, cue): (&Outline, &Cue),
    world: &World,
    legs: &[Leg],
) -> (Scene, Picture) {
    let stage = &frame.stage;
    let scene = Scene::of(&Source {
        scenario: &frame.scenario,
        session: &run.session,
        world,
        now_ms: run.trail().travel().map_or(frame.now_ms, |travel| travel.wave.at_ms),
        history: &run.history,
        processed: &run.processed,
        outline,
        cue,
        group: stage.group.as_ref().map_or(0, |group| group.index),
        topic: stage.lanes.first().map(|lane| lane.queue.topic),
        legs,
        locale: frame.locale,
    });
    let size = (f64::from(frame.size.0.max(1)), f64::from(frame.size.1.max(1)));
    let picture =
        Picture::of(&scene, cue, Viewport { size, is_slide: frame.presenting }, frame.locale);
    (scene, picture)
}

fn traveller(
    frame: &Frame,
    world: &World,
    leg: &Leg,
    before: &Picture,
    after: &Picture,
) -> Option<Traveller> {
    let path = leg_path(leg, &world.shared.label(leg.msg).series, before, after);
    let mut name = named(world, leg.msg);
    if let Station::LocalOffset { offset, .. } = leg.from {
        name.label = offset.to_string().into();
        name.hue = NO_HUE;
    }
    let event = frame.scenario.presentation().event(&name.label);
    let event = event.map(|text| text.get(lang(frame.locale)).to_owned());
    let face = Face::Token(lockstep_view::stage::TokenState::Ready);
    let chip = Chip { name, face, event, is_alert: false, badge: None };
    let (look, lettering) = shapes::appearance(&chip, before.metrics);
    let look = Look { state: travelling_state(leg), ..look };
    (!path.is_empty()).then_some(Traveller {
        leg: *leg,
        path,
        look,
        lettering: Some(lettering),
        is_faded: false,
        rest: if is_new_in_queue(world, leg) { QUEUE_REST } else { 0.0 },
    })
}

/// Whether a leg delivers the newest message of a queue.
fn is_new_in_queue(world: &World, leg: &Leg) -> bool {
    let Station::Queue { queue, offset } = leg.from else { return false };
    let (_, max) = world.brokers[queue.broker.index()].store.range(queue);
    offset + 1 == max
}
