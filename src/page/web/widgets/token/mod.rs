//! Message token: colour and letter show the message group, and shape shows the state.

mod paint;

use yew::prelude::*;

use crate::base::message::MessageState;

pub(crate) use paint::{Face, tick};

/// Palette index from 0 to 7; any other value is the neutral colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Hue(pub u8);

impl Hue {
    /// No message group.
    pub(crate) const NONE: Self = Self(u8::MAX);

    /// The CSS class that sets `--fill`, `--edge` and `--on-fill`.
    pub(crate) fn class(self) -> &'static str {
        const CLASSES: [&str; 8] = ["g0", "g1", "g2", "g3", "g4", "g5", "g6", "g7"];
        CLASSES.get(usize::from(self.0)).copied().unwrap_or("gn")
    }

    /// Returns the inline style that fills a shape with this colour's stripes.
    fn stripes(self) -> &'static str {
        const STRIPES: [&str; 8] = [
            "fill:url(#stripes-g0)",
            "fill:url(#stripes-g1)",
            "fill:url(#stripes-g2)",
            "fill:url(#stripes-g3)",
            "fill:url(#stripes-g4)",
            "fill:url(#stripes-g5)",
            "fill:url(#stripes-g6)",
            "fill:url(#stripes-g7)",
        ];
        STRIPES.get(usize::from(self.0)).copied().unwrap_or("fill:url(#stripes-gn)")
    }
}

/// Standard token sizes, as width and height.
pub(crate) mod size {
    /// In the panel's heading.
    pub(crate) const HEAD: (f64, f64) = (46.0, 38.0);
}

/// Returns the corner radius for a token height.
pub(crate) fn radius(height: f64) -> f64 {
    (height * 0.24).min(7.0).max(height * 0.17)
}

/// Renders the look of a state, for a legend.
pub(crate) fn sample(state: MessageState) -> Html {
    const SIZE: (f64, f64) = (30.0, 24.0);

    Face::new("A", Hue(0), state).standalone(SIZE)
}

/// SVG patterns referenced by tokens and charts. Mount it once.
#[component]
pub(crate) fn Patterns() -> Html {
    const HUES: [u8; 9] = [0, 1, 2, 3, 4, 5, 6, 7, u8::MAX];
    html! {
        <svg class="patterns" width="0" height="0" aria-hidden="true" focusable="false">
            <defs>
                { for HUES.into_iter().map(|hue| {
                    let class = Hue(hue).class();
                    html! {
                        <pattern key={class} id={format!("stripes-{class}")} {class} width="9" height="9"
                            patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                            <rect class="stripe-ground" width="9" height="9" /><rect class="stripe" width="4" height="9" />
                        </pattern>
                    }
                }) }
                <pattern key="hatch-plot" id="hatch-plot" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)">
                    <rect class="hatch-plot-line" width="1.4" height="5" />
                </pattern>
            </defs>
        </svg>
    }
}
