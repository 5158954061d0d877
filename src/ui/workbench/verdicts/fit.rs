//! Overflow handling for the header's guarantee chips. A chip that does not fit is hidden entirely,
//! so that it is neither clipped nor focusable. The full list still shows it.

use wasm_bindgen::closure::Closure;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

/// Attribute set on a chip that does not fit.
const CUT: &str = "data-cut";

/// Hides the chips that do not fit on the row's first line. Runs again when the parent or a sibling
/// is resized, or when the content (`words`) changes.
#[hook]
pub fn use_fit(row: &NodeRef, words: String) {
    let (itself, on_size, on_words) = (row.clone(), row.clone(), row.clone());
    use_effect_with(words, move |_| fit(&on_words));
    use_effect_with((), move |()| {
        let room = on_size.cast::<Element>().and_then(|row| row.parent_element());
        let changed = Closure::<dyn FnMut()>::new(move || fit(&on_size));
        let observer = ResizeObserver::new(changed.as_ref().unchecked_ref()).ok();
        if let Some((observer, room)) = observer.as_ref().zip(room) {
            observer.observe(&room);
            // Do not observe the row itself, because fitting changes its size.
            let mut beside = room.first_element_child();
            while let Some(element) = beside {
                beside = element.next_element_sibling();
                if itself.cast::<Element>().as_ref() != Some(&element) {
                    observer.observe(&element);
                }
            }
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(changed);
        }
    });
}

/// Shows all chips, then hides them from the end until none wraps.
fn fit(row: &NodeRef) {
    let Some(chips) = row.cast::<Element>().map(|row| row.children()) else { return };
    let chips = (0..chips.length()).filter_map(|index| chips.item(index)?.dyn_into().ok());
    let chips: Vec<HtmlElement> = chips.collect();
    // These calls fail only for an invalid attribute name.
    for chip in &chips {
        let _ = chip.remove_attribute(CUT);
    }
    let Some(line) = chips.first().map(HtmlElement::offset_top) else { return };
    // Hiding a chip can narrow the row, so measure again each time.
    for chip in chips.iter().rev() {
        if chips.iter().all(|chip| chip.offset_top() <= line) {
            break;
        }
        let _ = chip.set_attribute(CUT, "");
    }
}
