//! The offsets of a selected queue, with the flag that resets its consumer offset.

use std::ops::Range;
use std::rc::Rc;

use lockstep_sim::base::ids::MessageQueue;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram::NO_HUE;
use web_sys::Element;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::diagram::scene::named;
use crate::i18n::number;
use crate::playground::Observed;
use crate::playground::offsets::{OffsetText, Offsets, Slot};
use crate::web::platform::viewport::fraction_of_width;
use crate::web::screens::actions::group;
use crate::web::widgets::element_width::use_width;
use crate::web::widgets::prose::with_code;
use crate::web::widgets::token::{Face, Hue};

/// The width of a slot, as in `selection.css`, and the size of its token.
const PITCH_PX: u32 = 56;
const TOKEN: (f64, f64) = (46.0, 28.0);
const LEAST_SLOTS: u32 = 3;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub queue: MessageQueue,
    /// The state of the queue, which stands until the flag moves.
    pub sentence: Html,
    pub onselect: Callback<Subject>,
    /// `None` if the run cannot be changed.
    pub onreset: Option<Callback<Command>>,
}

/// A move of the flag that is not confirmed yet.
#[derive(Clone, Copy, PartialEq)]
struct Move {
    offset: i64,
    /// While it is dragged: the distance from its pole to the pointer, in slots.
    grip: Option<f64>,
}

#[component]
pub(super) fn QueueOffsets(Props { frame, queue, sentence, onselect, onreset }: &Props) -> Html {
    let text = OffsetText(frame.locale);
    let moved = use_state_eq(|| None::<Move>);
    let first_shown = use_mut_ref(|| None);
    let room = use_node_ref();
    let track = use_node_ref();
    let count = (use_width(&room) / PITCH_PX).max(LEAST_SLOTS);

    let core = frame.core.read();
    let index = core.fact_index();
    let run = Observed::new(&core.session, &index, &core.processed, frame.now_ms);
    let offsets = Offsets::of(&run, *queue, group(frame), frame.locale);

    let flag = moved.map_or(offsets.flag(), |one| one.offset);
    let window = offsets.window(first_shown.take(), flag, count.into());
    first_shown.replace(Some(window.start));
    let reset = moved.and_then(|one| offsets.reset(one.offset));

    let slot = |Slot { offset, content }| {
        let token = content.map(|(msg, state)| {
            let name = named(&run.world, msg);
            let onclick = onselect.reform(move |_| Subject::Message(msg));
            let token = Face::new(
                &name.label,
                Hue(if offset < offsets.min { NO_HUE } else { name.hue }),
                state,
            )
            .standalone(TOKEN);
            html! { <button aria-label={name.label.to_string()} {onclick}>{ token }</button> }
        });
        let class = classes!(
            (offset < offsets.min).then_some("is-deleted"),
            (offset == flag).then_some("is-next")
        );
        html! { <li key={offset} {class}><span>{ (offset <= offsets.max).then(|| number(offset)) }</span>{ token }</li> }
    };
    let slots = offsets.slots(window.clone(), reset.as_ref());

    let onreset = onreset.clone().filter(|_| offsets.can_reset());
    let handlers = onreset.map(|onreset| Handlers {
        moved: moved.clone(),
        track: track.clone(),
        window: window.clone(),
        allowed: offsets.min..offsets.max + 1,
        flag,
        confirm: reset.as_ref().map(|reset| (onreset, reset.command.clone())),
    });

    let name = match (*moved, offsets.consumer) {
        (Some(one), _) if reset.is_some() && one.grip.is_some() => text.release_to_reset(flag),
        (Some(_), _) if reset.is_some() => text.enter_to_reset(flag),
        (_, Some(offset)) => text.consumer_offset(offset),
        (_, None) => text.no_offset().to_owned(),
    };
    let preview = reset.as_ref().map(|reset| reset.preview.clone());
    let note = reset.map_or_else(|| offsets.note(handlers.is_some()), |reset| reset.note);

    let place = flag - window.start;
    let class = classes!("offsets-flag", (2 * place > count.into()).then_some("points-left"));
    let flag_element = html! {
        <div {class} style={format!("--at:{place}")} role="slider" tabindex="0" aria-label={text.flag()} aria-readonly={handlers.is_none().to_string()}
            aria-valuemin={offsets.min.min(flag).to_string()} aria-valuemax={offsets.max.max(flag).to_string()} aria-valuenow={flag.to_string()}
            aria-valuetext={preview.clone().unwrap_or_else(|| name.clone())}
            onkeydown={handlers.clone().map(Handlers::keys)} onblur={handlers.clone().map(Handlers::cancel)}
            onpointerdown={handlers.clone().map(Handlers::pointer)} onpointermove={handlers.clone().map(Handlers::pointer)}
            onpointerup={handlers.clone().map(Handlers::pointer)} onpointercancel={handlers.map(Handlers::cancel)}>
            <b>{ name }</b>
        </div>
    };

    html! {<>
        <p class="selection-text" tabindex="0">
            if let Some(preview) = preview { <b data-testid="reset-preview">{ with_code(frame, &preview, false) }</b> } else { { sentence.clone() } }
            { " " }<small>{ note }</small>
        </p>
        <div class="offsets">
            <p>{ text.minimum() }{ " " }<b data-testid="min-offset">{ number(offsets.min) }</b></p>
            <div ref={room}>
                <div class="offsets-track" ref={track}>
                    <ol aria-label={text.offsets()}>{ for slots.into_iter().map(slot) }</ol>
                    if offsets.has_flag() { { flag_element } }
                </div>
            </div>
            <p>{ text.maximum() }{ " " }<b data-testid="max-offset">{ number(offsets.max) }</b></p>
        </div>
    </>}
}

#[derive(Clone)]
struct Handlers {
    moved: UseStateHandle<Option<Move>>,
    /// The element that shows the offsets of `window`.
    track: NodeRef,
    window: Range<i64>,
    allowed: Range<i64>,
    flag: i64,
    confirm: Option<(Callback<Command>, Command)>,
}

impl Handlers {
    fn move_to(&self, offset: i64, grip: Option<f64>) {
        let offset = offset.clamp(self.allowed.start, self.allowed.end - 1);
        self.moved.set(Some(Move { offset, grip }));
    }

    fn finish(&self) {
        self.moved.set(None);
        if let Some((onreset, command)) = &self.confirm {
            onreset.emit(command.clone());
        }
    }

    fn cancel<E: 'static>(self) -> Callback<E> {
        Callback::from(move |_| self.moved.set(None))
    }

    fn keys(self) -> Callback<KeyboardEvent> {
        Callback::from(move |event: KeyboardEvent| {
            let page = self.window.end - self.window.start;
            match &*event.key() {
                "ArrowLeft" | "ArrowDown" => self.move_to(self.flag - 1, None),
                "ArrowRight" | "ArrowUp" => self.move_to(self.flag + 1, None),
                "PageDown" => self.move_to(self.flag - page, None),
                "PageUp" => self.move_to(self.flag + page, None),
                "Home" => self.move_to(i64::MIN, None),
                "End" => self.move_to(i64::MAX, None),
                "Enter" => self.finish(),
                "Escape" if self.moved.is_some() => self.moved.set(None),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    }

    fn pointer(self) -> Callback<PointerEvent> {
        Callback::from(move |event: PointerEvent| {
            let Some(track) = self.track.cast::<Element>() else { return };
            let slots = (self.window.end - self.window.start) as f64;
            let at = self.window.start as f64 + fraction_of_width(&track, event.client_x()) * slots;

            match (&*event.type_(), self.moved.and_then(|one| one.grip)) {
                ("pointerdown", _) if event.button() == 0 => {
                    // Without the capture, the drag only ends at the edge of the flag.
                    let _ = event
                        .target_unchecked_into::<Element>()
                        .set_pointer_capture(event.pointer_id());
                    self.moved
                        .set(Some(Move { offset: self.flag, grip: Some(at - self.flag as f64) }));
                }
                ("pointermove", Some(grip)) => self.move_to((at - grip).round() as i64, Some(grip)),
                ("pointerup", Some(_)) => self.finish(),
                _ => {}
            }
        })
    }
}
