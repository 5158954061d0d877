//! Components for the animated message tokens.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{TokenState as State, TokenView};
use yew::prelude::*;

use super::lane::ring;
use super::rests::Rest;
use super::route::Point;
use super::svg::{subject_id, Path};
use crate::ui::draw::{classes, Draw};
use crate::ui::token::{shape_at, Hue, Look, TokenState};

/// Highlights applied to a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Marks {
    /// Whether the message is selected.
    pub selected: bool,
    /// Whether the message is hovered, here or in another view.
    pub hovered: bool,
    /// Whether the message is one of the two in an order violation.
    pub broken: bool,
    /// Whether the message is being sent and is the first on its wire.
    pub under_way: bool,
    /// Whether the message's state differs in the other run.
    pub differs: bool,
}

/// Properties of [`Node`].
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The message.
    pub msg: MsgId,
    /// The copy number.
    pub copy: u32,
    /// Appearance.
    pub look: Look,
    /// Top-left corner at rest.
    pub at: Point,
    /// Highlights.
    pub marks: Marks,
}

/// One token. It renders only when its appearance or rest position changes; movement is painted.
#[component]
pub fn Node(props: &Props) -> Html {
    let Props { msg, look, at, marks, .. } = props;
    let (x, y) = *at;
    let (w, h) = look.size;
    let class = classes(
        "tok",
        &[
            (marks.selected, "is-selected"),
            (marks.hovered, "is-hovered"),
            (marks.broken, "is-broken"),
            (marks.under_way, "is-under-way"),
            (marks.differs, "is-different"),
        ],
    );
    let mut draw = Draw::new();
    if marks.selected || marks.hovered || marks.broken {
        // The two messages of a violation may be adjacent, so use tighter rings that do not
        // overlap.
        ring(&mut draw, *at, look.size, if marks.broken { 1.6 } else { 3.0 });
    }
    shape_at(&mut draw, look, *at);
    if marks.under_way {
        let (x, y) = (x + w + 9.0, y + h / 2.0 - 20.0);
        let chevrons =
            Path::at(x, y).l(4.0, 4.0).l(-4.0, 4.0).m(x + 5.0, y).l(4.0, 4.0).l(-4.0, 4.0);
        draw.path("chevrons", "chevrons", chevrons.done());
    }
    if marks.differs {
        draw.path("differs", "differs", Path::at(x + 2.0, y + h + 3.5).l(w - 4.0, 0.0).done());
    }
    html! {
        <g {class} data-subject={subject_id(Subject::Message(*msg))}>{ draw.finish() }</g>
    }
}

/// Properties of [`Carried`].
#[derive(Clone, PartialEq, Properties)]
pub struct CarriedProps {
    /// The tokens.
    pub tokens: Vec<Props>,
    /// The SVG `viewBox`.
    pub view_box: AttrValue,
    /// The carrier's element.
    pub node: NodeRef,
}

/// The tokens of a lane on their carrier.
#[component]
pub fn Carried(props: &CarriedProps) -> Html {
    let mut draw = Draw::new();
    for token in &props.tokens {
        draw.node(node(token.clone()));
    }
    html! {
        <svg class="stage-svg is-moving" viewBox={props.view_box.clone()} aria-hidden="true">
            <g ref={props.node.clone()}>{ draw.finish() }</g>
        </svg>
    }
}

/// Renders a keyed token.
pub fn node(props: Props) -> Html {
    let key = format!("{}-{}", props.msg.0, props.copy);
    html! { <Node {key} ..props /> }
}

/// Builds the properties of a token.
pub fn props(token: &TokenView, rest: &Rest, marks: Marks) -> Props {
    let look = Look {
        label: AttrValue::from(token.name.label.clone()),
        hue: Hue(token.name.hue),
        state: state(token.state),
        size: rest.size,
        again: matches!(token.state, State::InFlight { again: true, .. }),
    };
    let (msg, copy) = rest.key;
    Props { msg, copy, look, at: rest.corner(), marks }
}

/// Maps a message state to its token appearance.
pub fn state(state: State) -> TokenState {
    match state {
        State::Initialised => TokenState::Initialised,
        State::Ready => TokenState::Ready,
        State::InFlight { from_ms, until_ms, .. } => {
            TokenState::InFlight(Some((from_ms, until_ms)))
        }
        State::Held => TokenState::InFlight(None),
        State::Invisible { from_ms, until_ms } => TokenState::Invisible(Some((from_ms, until_ms))),
        State::Retry(failures) => TokenState::Retry(failures),
        State::Blocked => TokenState::Blocked,
        State::Scheduled => TokenState::Scheduled,
        State::Dead => TokenState::Dead,
    }
}
