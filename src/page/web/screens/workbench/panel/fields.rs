//! Name/value table for RocketMQ fields.

use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use super::breakable;

/// One row of the table.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Line {
    /// Name, as RocketMQ spells it where it has one.
    pub name: AttrValue,
    /// Value with its unit.
    pub value: AttrValue,
}

impl Line {
    /// Creates a row.
    pub(crate) fn new(name: &'static str, value: impl Into<AttrValue>) -> Self {
        Self { name: AttrValue::Static(name), value: value.into() }
    }
}

/// Fields of the selected entity before and after the last step, used to mark changed values.
#[derive(Default)]
pub(crate) struct FieldHistory {
    of: Option<(Subject, u32)>,
    event: u32,
    now: Vec<Line>,
    before: Vec<Line>,
}

impl FieldHistory {
    /// Records the fields at `event`. `of` is the entity and the run's generation.
    pub(crate) fn update(&mut self, of: (Subject, u32), event: u32, lines: &[Line]) {
        if self.of != Some(of) {
            *self = Self { of: Some(of), event, now: lines.to_vec(), before: Vec::new() };
        } else if self.event != event {
            self.event = event;
            self.before = std::mem::replace(&mut self.now, lines.to_vec());
        }
    }

    /// Whether the last step added or changed this field.
    pub(crate) fn is_new(&self, line: &Line) -> bool {
        !self.before.is_empty() && !self.before.contains(line)
    }
}

/// Renders a table of fields.
pub(crate) fn table(lines: Vec<Line>) -> Html {
    marked(lines, &|_| false)
}

/// Renders a table of fields, marking those for which `changed` returns true.
pub(crate) fn marked(lines: Vec<Line>, changed: &dyn Fn(&Line) -> bool) -> Html {
    html! {
        <dl class="fields">
            { for lines.into_iter().enumerate().map(|(index, line)| {
                let class = changed(&line).then_some("is-changed");
                html! { <div key={index} {class}><dt>{ breakable(&line.name) }</dt><dd>{ line.value }</dd></div> }
            }) }
        </dl>
    }
}
