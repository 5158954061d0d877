//! The [`Still`] component.

use web_sys::Element;
use yew::prelude::*;

use crate::web::platform::paint::paint_still;
use crate::web::screens::presenter::drawing::Drawing;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub drawing: Drawing,
}

/// A drawing with its countdowns. They are painted once, so another drawing needs another key.
#[component]
pub(crate) fn Still(Props { drawing }: &Props) -> Html {
    let host = use_node_ref();
    use_effect_with((host.clone(), drawing.at_ms), |(host, at_ms)| {
        host.cast::<Element>().inspect(|host| paint_still(host, *at_ms));
    });
    html! { <div class="still" ref={host}>{ drawing.svg.clone() }</div> }
}
