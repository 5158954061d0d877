//! Comparison of two runs, side by side on a shared clock.

mod menu;
mod summary;
mod view;

use lockstep_scenario::Variant;
use lockstep_view::compare::Side;
pub(crate) use menu::CompareMenu;
pub(crate) use view::ComparisonView;
use yew::prelude::*;

use crate::app::address::Against;
use crate::app::comparison::frame::ComparisonFrame;
use crate::app::frame::Frame;
use crate::i18n::Locale;
use crate::i18n::compare::CompareText;
use crate::i18n::panel::PanelText;
use crate::lesson::scenario::Scenario;

/// Renders a run's badge: a black or white numbered square. Colour is reserved for message groups.
pub(crate) fn sign(side: Side) -> Html {
    let number = side.index() + 1;
    html! { <span class="run-sign" data-run={number.to_string()} aria-hidden="true">{ number }</span> }
}

/// Returns the titles of the two runs.
fn titles(frame: &Frame, pair: &ComparisonFrame) -> [String; 2] {
    let texts = CompareText(frame.locale);
    let release = |frame: &Frame| frame.scenario.program.model.version;
    // Lessons have their own titles, and the `documents` model is not a release.
    let is_named =
        matches!(pair.against, Against::Lesson(_) | Against::Variant(Variant::Documents));
    if let Some(releases) =
        texts.releases(release(frame), release(&pair.second)).filter(|_| !is_named)
    {
        return releases;
    }
    if pair.is_newer {
        let title = |scenario: &Scenario| titled(scenario, false, frame.locale);
        return [
            texts.text_before(&title(&frame.scenario)),
            texts.text_now(&title(&pair.second.scenario)),
        ];
    }
    [
        titled(&frame.scenario, frame.changed().is_some(), frame.locale),
        second_title(frame, &pair.against, &pair.second.scenario),
    ]
}

/// Returns the title of the second run.
fn second_title(frame: &Frame, against: &Against, second: &Scenario) -> String {
    let texts = CompareText(frame.locale);
    match against {
        Against::Variant(variant) => texts.variant(*variant),
        Against::Lesson(_) => second.title(frame.locale).to_owned(),
        Against::Text(_) | Against::Before => {
            titled(second, second.changed.is_some(), frame.locale)
        }
    }
}

/// Returns a scenario's title, marked if it was edited, or a placeholder if it has none.
fn titled(scenario: &Scenario, changed: bool, locale: Locale) -> String {
    match scenario.title(locale) {
        "" => CompareText(locale).own_text().to_owned(),
        title if changed => PanelText(locale).changed(title),
        title => title.to_owned(),
    }
}
