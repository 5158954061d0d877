//! The [`Diagram`] component, which every screen uses.

use std::rc::Rc;

use lockstep_sim::base::ids::{MessageQueue, Party, TopicId};
use lockstep_sim::world::subject::Subject;
use lockstep_sim::world::World;
use lockstep_view::actions::ActionTarget;
use yew::prelude::*;

use super::clicks::{is_enter_on_diagram, select, select_by_arrow, use_clicks, WorkbenchHandlers};
use super::drawing::{draw, topic, viewport};
use super::overlay::Overlay;
use super::scrolling::{use_scroll_to, use_size, use_visible};
use super::sections::Sections;
use super::sprites::Sprites;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Anchor, Detail, Picture, Spacing};
use crate::diagram::motion::{Choice, Drawing, ViewConditions};
use crate::diagram::outline::Outline;
use crate::diagram::scene::{inside, Cue, Invitation, PlaygroundCue, Target};
use crate::diagram::svg::num;
use crate::i18n::focus_view::SceneText;
use crate::i18n::stage::StageText;
use crate::platform::media::prefers_reduced_motion;
use crate::platform::paint::use_painter;
use crate::state::focus_view::{use_focus_view, FocusView, Request};
use crate::state::frame::Frame;
use crate::state::lesson::stops::Stop;
use crate::state::msg::{Msg, Tab};
use crate::state::opened::Opened;
use crate::state::teaching::context::{use_teaching, Dialog};
use crate::ui::keys::on_escape;
use crate::ui::lazy::{lazy, Part};
use crate::ui::playground::ControlsProps;
use crate::ui::{actions, focus, welcome};

/// A taller picture is drawn only where it is in view, with a margin that scrolling reaches first.
const MAX_WHOLE_SCREENS: f64 = 2.0;
const MARGIN_SCREENS: f64 = 0.2;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    /// The throttled frame, for text.
    pub throttled: Rc<Frame>,
    /// The stop that the caption shows.
    pub stop: Stop,
    /// The stop that playback is heading for, if it is on its way.
    #[prop_or_default]
    pub heading: Option<Stop>,
    #[prop_or_default]
    pub playground: Option<PlaygroundCue>,
    #[prop_or_default]
    pub onscroll: Option<Callback<Event>>,
    /// Whether the other run of a comparison is too large for tiles.
    #[prop_or_default]
    pub needs_rows: bool,
    /// Is told whether this run fits tiles.
    #[prop_or_default]
    pub onfit: Option<Callback<bool>>,
    pub on: Callback<Msg>,
}

/// The diagram, with its text alternative and the details of the selection.
#[component]
pub(crate) fn Diagram(props: &Props) -> Html {
    let Props { frame, throttled, stop, heading, playground, onscroll, on, .. } = props;
    let view = use_focus_view();
    let is_workbench = view.is_workbench;
    let has_panel = is_workbench && frame.shows_panel();
    let host = use_node_ref();
    use_size(&host, on);
    let run = frame.core.read();
    let is_moving = run.stage_ms().is_some();
    let orders = playground.as_ref().map(|playground| playground.orders.clone());
    // Each second run of a comparison counts its generations from the start.
    let version = (frame.core.clone(), frame.generation);
    let outline = use_memo((version.clone(), frame.until_ms, orders), |(.., orders)| {
        let outline = Outline::of(&run.session, frame.until_ms);
        match orders {
            Some(orders) => outline.left_open(orders),
            None => outline,
        }
    });
    let heading = run.playhead().map(|playhead| playhead.passage.to.0).or(*heading);
    let is_settled = !is_moving && heading.is_none() && is_at(frame, *stop);
    let cue_stop = heading.unwrap_or(*stop);
    let topic = topic(frame);

    let side = frame.side;
    let entity = throttled.selection.map(ActionTarget::Subject);
    let clicked = view.card.filter(|(_, own)| *own == side).map(|(target, _)| target);
    let selection = entity.or(clicked.filter(|target| !matches!(target, ActionTarget::Subject(_))));
    // The workbench also selects from its timeline and its panel, where a card would be in the way.
    let has_card = selection.is_some() && (selection == clicked || !is_workbench && side.is_none());

    let expansions = use_state_eq(|| 0);
    use_effect_with((frame.scenario.id.clone(), *stop), {
        let expansions = expansions.setter();
        move |_| expansions.set(0)
    });

    let selected = frame.selection.and_then(|subject| Target::Entity(subject).message());
    let key =
        (version, cue_stop, is_settled, topic, frame.locale, playground.clone(), props.needs_rows);
    let cue_at = |stop, is_settled| {
        let mut cue = match playground {
            Some(playground) => {
                Cue::playground(&outline, playground).with_lesson_parts(&frame.scenario, &outline)
            }
            None => Cue::new(&frame.scenario, &outline, (stop, is_settled), topic, frame.locale),
        };
        cue.apply(&view.opened);

        // A comparison draws the queues that diverge, and dims nothing else for them.
        cue.targets
            .extend(frame.parting.iter().map(|queue| Target::Entity(Subject::Queue(*queue))));
        cue.is_settled &= frame.parting.is_empty();

        Cue { selected, expansions: *expansions, needs_rows: props.needs_rows, ..cue }
    };
    let invitation = invitation(frame, &view, &outline.world, topic);
    let key = (key, selected, *expansions, view.opened.clone(), Rc::clone(&frame.parting));
    let cue = use_memo((key, invitation), |(_, invitation)| Cue {
        invitation: invitation.clone(),
        ..cue_at(cue_stop, is_settled)
    });

    let open = cue.open_node(run.shown_world());
    use_inner_legs(frame, open);

    let inputs = (frame.revision, Rc::clone(&cue), inside::is_installed(), run.is_fed());
    let resting_cue =
        |(stop, at_ms): (Stop, _)| cue_at(stop, stop.describes(&frame.scenario.program, at_ms));
    let last_drawing = use_mut_ref(|| None::<Rc<Drawing>>);
    let drawing = use_memo(inputs, |_| {
        let last = last_drawing.take().filter(|_| playground.is_some());
        draw(frame, &outline, viewport(frame), &cue, &resting_cue, last.as_deref())
    });
    last_drawing.replace(Some(Rc::clone(&drawing)));
    let Drawing { scene, picture: shown, .. } = &*drawing;
    use_effect_with((shown.fits_tiles, props.onfit.clone()), |(fits, onfit)| {
        if let Some(onfit) = onfit {
            onfit.emit(*fits);
        }
    });

    let is_reduced = prefers_reduced_motion();
    let opened_name = if view.opened == Opened::ByStep {
        None
    } else {
        Some(cue.open.clone().unwrap_or_default())
    };

    // The workbench can step through the creation of the nodes. The first token must not
    // leave one that is still fading in.
    let is_setting_up = is_workbench && scene.now_ms == 0;
    let conditions = ViewConditions {
        title: frame.scenario.title(frame.locale).to_owned(),
        width: frame.size.0,
        can_move: !is_reduced && !is_setting_up && inside::is_installed(),
        height: frame.size.1,
        choice: Choice { group: scene.group, topic, open: opened_name, expansions: *expansions },
        now_ms: frame.now_ms,
        is_running: frame.playing || is_moving,
    };
    let metrics = shown.metrics;
    let scale = f64::from(frame.size.0) / metrics.width;

    let (visible, onscroll) = use_visible(frame.size.1, onscroll.clone());
    // A comparison keeps the first queue that diverges in view.
    let queue =
        scene.lanes.iter().map(|lane| lane.queue).find(|queue| frame.parting.contains(queue));
    let opened = shown.at(&Anchor::Open).filter(|_| matches!(view.opened, Opened::Node(_)));
    // Following the motion would scroll the playground's controls away from the pointer.
    let followed = drawing.subject().filter(|_| playground.is_none());
    let subject = selection
        .and_then(|selection| shown.locate_object(selection))
        .or(followed)
        .or(opened)
        .or_else(|| subject(shown, &cue, queue));
    let reason = (
        cue_stop,
        followed,
        selection,
        open,
        queue,
        scene.group,
        frame.size,
        metrics.detail,
        playground.as_ref().map(|playground| playground.kind),
    );
    use_scroll_to(&host, reason, subject.map(|rect| rect.y * scale..rect.bottom() * scale));

    let opens_why = has_panel && frame.tab != Tab::Inspect;
    let inputs = (on.clone(), view.send.clone(), side, opens_why);
    let select =
        use_callback(inputs, |target: Option<ActionTarget>, (on, send, side, opens_why)| {
            select(target, *side, on, send);
            if *opens_why && matches!(target, Some(ActionTarget::Subject(_))) {
                on.emit(Msg::OpenTab(Tab::Why));
            }
        });
    let handlers = use_memo(is_workbench.then(|| on.clone()), |on| {
        on.as_ref().map(WorkbenchHandlers::new).unwrap_or_default()
    });
    let WorkbenchHandlers { onpointerover, onpointerleave, ondblclick } = (*handlers).clone();
    let onclick = use_clicks(select.clone());
    // The focus may be in the lifecycle strip, which disappears with the selection.
    let has_strip = scene.inside.is_some() && selected.is_some();
    let deselect = (has_card && clicked.is_some() || has_strip).then(|| {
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
    let inputs = (on.clone(), frame.clone(), Rc::clone(&drawing), is_workbench);
    let arrow =
        use_callback(inputs, move |event: KeyboardEvent, (on, frame, drawing, is_workbench)| {
            if *is_workbench && frame.selection.is_some() && is_enter_on_diagram(&event) {
                event.prevent_default();
                return on.emit(Msg::OpenTab(Tab::Why));
            }

            // Without a selection, left and right move through the run.
            if frame.selection.is_some() || matches!(&*event.key(), "ArrowUp" | "ArrowDown") {
                select_by_arrow(&event, frame, &drawing.scene, on);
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
    // Without controls, a render of the text leaves the picture alone.
    let inputs =
        (!shown.slots().is_empty()).then(|| (throttled.clone(), metrics, expand, on.clone()));
    let controls = use_callback((inputs, view.welcome), |slots: Vec<_>, (inputs, welcome)| {
        let Some((frame, metrics, expand, on)) = inputs else { return Html::default() };
        // The control of the first screen must not wait for a chunk.
        if let Some(welcome) = welcome {
            return welcome::control(frame, *welcome, *metrics, &slots);
        }

        let props = ControlsProps {
            frame: frame.clone(),
            slots,
            metrics: *metrics,
            expand: (**expand).clone(),
            on: on.clone(),
        };
        lazy(Part::Controls(props), frame, on)
    });

    // An export copies what is drawn.
    let is_exporting = use_teaching().dialog == Some(Dialog::Export);
    let screen = f64::from(frame.size.1);
    let is_whole = is_exporting || metrics.height * scale <= MAX_WHOLE_SCREENS * screen;
    let margin = if is_whole { f64::INFINITY } else { MARGIN_SCREENS * screen };
    let drawn = (visible.start - margin) / scale..(visible.end + margin) / scale;
    use_repaint((drawn.clone(), *expansions));

    let collapse = (*expansions > 0).then(|| set_expansions(0));
    let overlay = Overlay {
        scene,
        cue: &cue,
        outline: &outline,
        has_panel,
        has_card,
        picture: shown,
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
        is_moving.then_some("is-travelling"),
        (drawing.motion.is_some() && frame.playing).then_some("is-following"),
        (!run.is_fed()).then_some("is-incomplete")
    );
    let is_paused = drawing.motion.is_some() && !frame.playing;
    let has_marks =
        is_workbench || side.is_some() || playground.is_some() && !run.trail().flow().is_empty();
    let view_box = AttrValue::from(format!("0 0 {width} {height}"));
    let font = AttrValue::from(format!("font-size:{}px", num(metrics.px)));
    html! {
        <div {class} data-detail={detail} data-dense={(metrics.spacing != Spacing::Roomy).then_some("")} onkeydown={deselect.or(close_node)}
            {onpointerover} {onpointerleave} {ondblclick}>
            <div key="drawing" class="diagram-scroll" ref={&host} tabindex="0" role="group"
                aria-label={StageText(frame.locale).arrows()} onkeydown={arrow} onmousedown={&onclick} onmouseup={&onclick} onclick={&onclick} {onscroll} oncontextmenu={menu}>
                <div class="stage-canvas" style={format!("height:{}px", (metrics.height * scale) as u32)}>
                    <Sections drawing={Rc::clone(&drawing)} {conditions} run={frame.core.clone()} {selection} {drawn} {controls}
                        view_box={&view_box} label={SceneText(frame.locale).picture()} />
                    // A separate element, so that moving tokens do not repaint the rest.
                    <svg class="is-moving" viewBox={view_box} aria-hidden="true">
                        <g class="marks">if has_marks { { lazy(Part::Marks(shown), frame, on) } }</g>
                        <g class="scene" style={font}>
                            <Sprites drawing={Rc::clone(&drawing)} run={frame.core.clone()} {is_reduced} {is_paused} />
                        </g>
                    </svg>
                </div>
            </div>
            <div key="overlay">{ lazy(Part::Overlay(overlay), throttled, on) }</div>
            <div key="list">{ lazy(Part::DiagramList(scene), throttled, on) }</div>
        </div>
    }
}

fn invitation(
    frame: &Frame,
    view: &FocusView,
    world: &World,
    topic: Option<TopicId>,
) -> Invitation {
    if let Some(action) = &view.action {
        return Invitation::to_act(
            &action.node,
            action.short_label(&frame.scenario, frame.locale),
            world,
        );
    }

    let ask = view.open_question.and_then(|index| frame.scenario.program.asks.get(index));
    ask.map_or(Invitation::None, |ask| Invitation::to_answer(ask, world, topic))
}

/// Paints the countdowns and rings that appear without a new frame, whenever `key` changes.
#[hook]
fn use_repaint<K>(key: K)
where
    K: PartialEq + 'static,
{
    let painter = use_painter();
    use_effect_with(key, move |_| {
        painter.renew();
        painter.wake();
    });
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

/// Returns the place of what the caption or the playground's sentence is about. Without either,
/// it is `queue`, or else the first fault.
fn subject(picture: &Picture, cue: &Cue, queue: Option<MessageQueue>) -> Option<Rect> {
    let Some(playground) = &cue.playground else {
        if !cue.is_lesson || queue.is_some() {
            let shelved = cue.messages().next().and_then(|msg| picture.at(&Anchor::Shelved(msg)));
            return shelved
                .or_else(|| picture.at(&Anchor::Lane(queue?)))
                .or_else(|| picture.all_at(&Anchor::Fault).next());
        }
        return if cue.is_settled {
            cue.targets.iter().find_map(|target| picture.locate(*target))
        } else {
            None
        };
    };

    if let Some(msg) = playground.distant_message {
        return picture.locate_outcome(msg);
    }
    let subject = match &playground.held_lock {
        Some((queue, _)) => Subject::Lock(*queue),
        None => Subject::Message(cue.targets.first()?.message()?),
    };
    picture.locate(Target::Entity(subject))
}

/// Whether the run is at the instant that a stop describes.
fn is_at(frame: &Frame, stop: Stop) -> bool {
    match stop {
        Stop::Step(_) | Stop::Question(_) => stop.describes(&frame.scenario.program, frame.now_ms),
        _ => !frame.playing,
    }
}
