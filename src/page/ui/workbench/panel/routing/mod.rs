//! Routing microscope: shows which queue each message group is routed to by each routing function,
//! and the effect of changing the queue count.

use std::rc::Rc;

use lockstep_sim::rules::routing::Sdk;
use lockstep_view::diagram::{NO_HUE, Rule, hue};
use lockstep_view::routing::{
    Function, Landing, Load, MAX_QUEUES, Names, NamesProblem, Row, hot_load, load, moving, names,
    rows,
};
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::views::fits_two_columns;
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::ui::element_width::use_width;
use crate::ui::workbench::panel::views_text::RoutingText;

mod charts;
mod controls;
mod links;
mod list;

/// Maximum number of groups in the table and diagram. The load charts count all groups.
const MAX_LISTED: usize = 24;

/// User inputs of the routing microscope. Unset values default to those of the run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Bench {
    text: Option<String>,
    from: Option<u32>,
    to: Option<u32>,
    function: Option<Function>,
    /// Index of the selected group in the list.
    chosen: u32,
    /// The selected group's share of all messages, in percent.
    share: Option<u32>,
}

/// Properties of [`RoutingTab`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
    /// User inputs.
    pub bench: UseStateHandle<Bench>,
}

/// Resolved inputs and the routing results computed from them.
#[derive(Clone, Debug, PartialEq)]
struct RoutingResults {
    text: String,
    list: Vec<String>,
    problem: Option<NamesProblem>,
    function: Function,
    from: u32,
    to: u32,
    chosen: u32,
    share: u32,
    rows: Vec<Row>,
    /// Letter and colour of each row.
    looks: Vec<(String, u8)>,
    loads: [Option<Load>; 2],
    hot: [Option<Load>; 2],
    /// Queue counts to compare with `from`. For each, `moving` holds the share of groups that move
    /// per function, in ten-thousandths.
    changes: Vec<u32>,
    moving: Vec<(Function, Vec<Option<u32>>)>,
}

/// Defaults taken from the run: its message groups, queue count and first producer's selector.
#[derive(Clone, PartialEq)]
struct RunDefaults {
    keys: Vec<(String, String, u8)>,
    queues: u32,
    function: Function,
}

fn of_run(frame: &Frame) -> RunDefaults {
    let core = frame.core.read();
    let names = &core.session.world().shared.names;
    let keyed = (0..).zip(&names.series).filter_map(|(id, series)| {
        let hue = hue(names, lockstep_sim::base::ids::SeriesId(id));
        Some((series.key.clone()?, series.name.clone(), hue))
    });
    let mut keys: Vec<(String, String, u8)> = keyed.collect();
    if keys.is_empty() {
        // Before the run starts no groups are known, so take them from the diagram's ports.
        let port = |port: &lockstep_view::diagram::PortView| {
            (port.key.to_string(), port.letter.to_string(), port.hue)
        };
        keys = frame.diagram.ports.iter().map(port).filter(|(key, ..)| !key.is_empty()).collect();
    }
    let consistent =
        |port: &lockstep_view::diagram::PortView| matches!(port.rule, Rule::Consistent { .. });
    RunDefaults {
        keys,
        queues: frame.diagram.topic.as_ref().map_or(4, |topic| topic.write_queues.max(1)),
        function: match frame.diagram.ports.first() {
            Some(port) if consistent(port) => Function::Proxy,
            _ => Function::ByHash,
        },
    }
}

/// Resolves the inputs and computes the routing results.
fn look(bench: &Bench, run: &RunDefaults) -> RoutingResults {
    let text = bench.text.clone().unwrap_or_else(|| {
        run.keys.iter().map(|(key, ..)| key.as_str()).collect::<Vec<_>>().join("\n")
    });
    let Names { list, problem } = names(&text);
    let function = bench.function.unwrap_or(run.function);
    let from = bench.from.unwrap_or(run.queues).clamp(1, MAX_QUEUES);
    let to = bench.to.unwrap_or(run.queues * 2).clamp(1, MAX_QUEUES);
    let chosen = bench.chosen.min((list.len() as u32).saturating_sub(1));
    let share = bench.share.unwrap_or(20);
    let mut compared = vec![Function::ByHash, Function::Proxy, Function::Sdk(Sdk::Java)];
    if !compared.contains(&function) {
        compared.insert(0, function);
    }
    let mut changes = vec![from + 1, to];
    changes.extend((from > 1).then(|| from - 1));
    changes.dedup();
    let part = |function, to| moving(&list, function, from, to).map(|m| m.per_ten_thousand());
    let moving = compared
        .into_iter()
        .map(|function| (function, changes.iter().map(|to| part(function, *to)).collect()))
        .collect();
    let rows = rows(&list, MAX_LISTED, function, from, to);
    let both = |f: &dyn Fn(u32) -> Option<Load>| [f(from), f(to)];
    RoutingResults {
        looks: looks(&rows, run),
        loads: both(&|n| load(&list, function, n)),
        hot: both(&|n| hot_load(&list, function, n, (chosen, share))),
        text,
        list,
        problem,
        function,
        from,
        to,
        chosen,
        share,
        rows,
        changes,
        moving,
    }
}

/// Assigns letters and colours. Groups from the run keep theirs; others get unused letters.
fn looks(rows: &[Row], run: &RunDefaults) -> Vec<(String, u8)> {
    let of_run = |group: &str| run.keys.iter().find(|(key, ..)| key == group);
    let taken = |letter: &String| {
        rows.iter().filter_map(|row| of_run(&row.group)).any(|(_, name, _)| name == letter)
    };
    let mut free = (b'A'..=b'Z').map(|c| (char::from(c).to_string(), (c - b'A') % 8));
    let mut next = || free.find(|(letter, _)| !taken(letter)).unwrap_or((String::new(), NO_HUE));
    rows.iter()
        .map(|row| match of_run(&row.group) {
            Some((_, letter, hue)) => (letter.clone(), *hue),
            None => next(),
        })
        .collect()
}

/// Returns the localised name of a routing function.
fn function_name(function: Function, texts: RoutingText) -> &'static str {
    match function {
        Function::ByHash => texts.by_hash(),
        Function::AbsHash => texts.abs_hash(),
        Function::Modulo => texts.modulo(),
        Function::RoundRobin => texts.round_robin(),
        Function::Proxy => texts.proxy(),
        Function::Sdk(Sdk::Java | Sdk::Go) => texts.java(),
        Function::Sdk(Sdk::Node) => texts.node(),
        Function::Sdk(Sdk::Rust) => texts.rust(),
        Function::Sdk(Sdk::Python) => texts.python(),
        Function::Sdk(Sdk::Cpp) => texts.cpp(),
        Function::Sdk(Sdk::CSharp) => texts.csharp(),
    }
}

/// Formats a routing result.
fn landing(landing: Landing, texts: RoutingText) -> String {
    match landing {
        Landing::Queue(queue) => format!("q{queue}"),
        Landing::Throws(index) => format!("{} ({})", crate::i18n::number(index), texts.nowhere()),
        Landing::Platform => "–".to_owned(),
    }
}

/// The routing microscope.
#[component]
pub(crate) fn RoutingTab(props: &Props) -> Html {
    let Props { frame, on, bench } = props;
    let node = use_node_ref();
    let width = use_width(&node);
    let run = of_run(frame);
    let results = use_memo(((**bench).clone(), run), |(bench, run)| look(bench, run));
    let texts = RoutingText(frame.locale);
    let view = View { results: &results, texts, width, bench };
    html! {<>
        <div key="head" class="routing-head">{ controls::head(&view, on) }</div>
        <div key="grid" class={classes!("view-grid", "is-routing", fits_two_columns(width).then_some("is-two"))} ref={node}>
            { if width > 0 { cards(&view) } else { Html::default() } }
        </div>
    </>}
}

/// Context shared by the cards.
struct View<'a> {
    results: &'a RoutingResults,
    texts: RoutingText,
    width: u32,
    bench: &'a UseStateHandle<Bench>,
}

impl View<'_> {
    /// Width inside a card, in pixels.
    fn inner(&self) -> u32 {
        let columns = if fits_two_columns(self.width) { 2 } else { 1 };
        ((self.width - 14 * (columns - 1)) / columns).saturating_sub(34)
    }

    /// Returns a callback that updates the inputs with `f`.
    fn change<T: 'static>(&self, f: impl Fn(&mut Bench, T) + 'static) -> Callback<T> {
        let bench = (*self.bench).clone();
        Callback::from(move |value: T| {
            let mut next = (*bench).clone();
            f(&mut next, value);
            bench.set(next);
        })
    }
}

fn cards(view: &View<'_>) -> Html {
    html! {<>
        <div key="left" class="view-column">
            { controls::groups(view) }
            { list::list_card(view) }
            { list::every(view) }
        </div>
        <div key="right" class="view-column">
            { links::card(view) }
            { charts::load_card(view) }
        </div>
        { charts::trap_card(view) }
    </>}
}

/// Returns the value of the `select` element that fired an event.
fn value_of(event: &Event) -> String {
    event.target_unchecked_into::<HtmlSelectElement>().value()
}

fn text_of(event: &InputEvent) -> String {
    event.target_unchecked_into::<HtmlTextAreaElement>().value()
}
