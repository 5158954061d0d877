//! One folding part of the Code pane.

use std::rc::Rc;

use lockstep_i18n::code::{Call, Line};
use yew::prelude::*;

use super::highlight::{self, HighlightedFile};
use super::text::CodeText;
use crate::app::frame::Frame;
use crate::i18n::focus_view::FocusText;
use crate::i18n::summary::SummaryText;
use crate::playground::code::{Code, Marker, Part};
use crate::web::widgets::copy::CopyButton;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::prose::{chip, prose};

/// The number of tokens beside a line. More become a count.
const MAX_TOKENS: usize = 2;
/// The number of messages that the sentence names.
const MAX_NAMED: usize = 3;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub part: Part,
    /// The producer or the consumer group.
    pub subject: String,
    pub code: Rc<Code>,
    /// The code before the last change, if that affected this part.
    pub before: Option<Rc<Code>>,
    pub markers: Vec<Marker>,
    pub is_open: bool,
    pub ontoggle: Callback<()>,
}

#[component]
pub(super) fn CodePart(props: &Props) -> Html {
    let Props { frame, part, subject, code, before, is_open, ontoggle, .. } = props;
    let text = CodeText(frame.locale);
    let earlier = use_state_eq(|| None::<Rc<Code>>);
    let shows_before = before.is_some() && *earlier == *before;

    let (shown, other) = match before {
        Some(before) if shows_before => (before, Some(code)),
        _ => (code, before.as_ref()),
    };
    let changed = other.map(|other| shown.changed_lines(other, *part)).unwrap_or_default();
    let lines = &shown.listing(*part).lines;
    let labels_in = |line, call| if shows_before { Vec::new() } else { labels(props, line, call) };

    // Without a `catch`, a failed call ends where the exception was thrown.
    let last_call = if catches(lines) { Call::Failure } else { Call::Process };
    let row = |index: usize| {
        let line = &lines[index];
        let ends_here = line.call == Some(last_call);
        let running =
            line.call.filter(|call| *call != Call::Failure).map(|call| labels_in(line, call));
        let failed = ends_here.then(|| labels_in(line, Call::Failure));
        code_line(
            props,
            line,
            &running.unwrap_or_default(),
            &failed.unwrap_or_default(),
            changed.contains(&index),
        )
    };

    let change = match changed.len() {
        _ if shows_before => text.was().to_owned(),
        0 => text.removed().to_owned(),
        count => text.changed(count),
    };
    let next = before.clone().filter(|_| !shows_before);
    let switch = move |_| earlier.set(next.clone());
    let file = format!("code-file-{}", *part as usize);

    html! {
        <section class={classes!("code-part", (*part == Part::Cluster).then_some("is-shell"))} data-part={format!("{part:?}")}>
            <header class={classes!(before.is_some().then_some("is-changed"))}>
                <button aria-expanded={is_open.to_string()} onclick={ontoggle.reform(drop)}>
                    { icon(if *is_open { Icon::Chevron } else { Icon::Right }) }
                    <b>{ text.part(*part) }</b>
                    <span>{ subject }</span>
                </button>
                <button class="code-link" hidden={!is_open} popovertarget={file.clone()}>{ text.whole_file() }</button>
            </header>
            if *is_open {
                <div class="code-lines">{ for (0..lines.len()).map(row) }</div>
                { notes(props) }
                if before.is_some() {
                    <p class="code-change is-changed">
                        <span>{ change }</span>
                        <button class="code-link" onclick={switch}>{ if shows_before { text.after() } else { text.before() } }</button>
                    </p>
                }
                { whole_file(props, &file) }
            }
        </section>
    }
}

fn catches(lines: &[Line]) -> bool {
    lines.iter().any(|line| line.call == Some(Call::Failure))
}

/// Returns the label of each message in a call, with its consumer if another one has it too.
fn named(Props { frame, markers, .. }: &Props, call: Call) -> Vec<(String, Option<String>)> {
    let run = frame.core.read();
    let shared = &run.session.world().shared;
    let own = markers
        .iter()
        .filter(|marker| marker.call == call && marker.msg.index() < shared.messages.len());

    let name = |marker: &Marker| {
        let is_shared = own.clone().any(|other| other.msg == marker.msg && other != marker);
        let client = marker.client.filter(|_| is_shared);
        let client = client.and_then(|id| shared.names.clients.get(id.index()).cloned());
        (shared.label(marker.msg).to_string(), client)
    };
    own.clone().map(name).collect()
}

/// Returns the labels of the messages in a call of one line.
fn labels(Props { frame, markers, .. }: &Props, line: &Line, call: Call) -> Vec<String> {
    let run = frame.core.read();
    let world = run.session.world();

    let in_call = markers.iter().filter(|marker| marker.call == call).map(|marker| marker.msg);
    let known = in_call.filter(|msg| msg.index() < world.shared.messages.len());
    let own = known.filter(|msg| line.applies_to(world, *msg));
    own.map(|msg| world.shared.label(msg).to_string()).collect()
}

fn code_line(
    Props { frame, part, .. }: &Props,
    line: &Line,
    running: &[String],
    failed: &[String],
    is_changed: bool,
) -> Html {
    let count = running.len() + failed.len();
    let named = if count > MAX_TOKENS { MAX_TOKENS - 1 } else { count };
    let all = running
        .iter()
        .map(|label| (label, "is-running"))
        .chain(failed.iter().map(|label| (label, "is-failed")));
    let tokens = all
        .take(named)
        .map(|(label, class)| html! { <span {class}>{ chip(frame, label, false) }</span> });

    html! {
        <div class={classes!("code-row", (count > 0).then_some("has-call"), is_changed.then_some("is-changed"))}>
            <span class="code-tokens" aria-hidden="true">
                { for tokens }
                if count > named { <small>{ format!("+{}", count - named) }</small> }
            </span>
            <code>{ highlight::line(*part, &line.text) }</code>
        </div>
    }
}

/// Says in words what the tokens show, and what the lines do not.
fn notes(props: &Props) -> Html {
    let Props { frame, part, code, .. } = props;
    let text = CodeText(frame.locale);
    let sentence = |call, words: fn(CodeText, &str) -> String| {
        let mut names = Vec::new();
        for (label, client) in named(props, call) {
            names.push(client.map(|client| text.on_consumer(&label, &client)).unwrap_or(label));
        }
        (!names.is_empty()).then(|| words(text, &text.list(&names, MAX_NAMED)))
    };

    let has_many = named(props, Call::Process).len() > 1;
    let processing = if has_many { CodeText::processing_at_once } else { CodeText::processing };
    let sentences = match part {
        Part::Producer => vec![sentence(Call::Send, CodeText::sending)],
        Part::Consumer => vec![
            sentence(Call::Process, processing),
            sentence(Call::Ack, CodeText::acknowledging),
            sentence(Call::Failure, CodeText::failed),
        ],
        Part::Cluster => return html! { <p>{ prose(text.existing()) }</p> },
    };
    let sentences: Vec<String> = sentences.into_iter().flatten().collect();

    let listing = code.listing(*part);
    let is_consumer = *part == Part::Consumer;
    let is_idempotent = listing.lines.iter().any(|line| line.text.contains("processOnce"));
    html! {<>
        <p class="code-sentence">
            if sentences.is_empty() { { text.idle() } } else { <b>{ sentences.join(frame.locale.pick(" ", "")) }</b> }
        </p>
        if is_consumer && listing.is_grpc { <p>{ prose(text.group_decides()) }</p> }
        if is_consumer && !catches(&listing.lines) { <p>{ text.no_catch() }</p> }
        if is_idempotent { <p>{ prose(text.own_code()) }</p> }
    </>}
}

fn whole_file(Props { frame, part, code, .. }: &Props, id: &str) -> Html {
    let text = SummaryText(frame.locale);
    let close = FocusText(frame.locale).close();
    let file = &code.listing(*part).file;

    html! {
        <div id={id.to_owned()} class="code-file" popover="auto">
            <header>
                <h2>{ CodeText(frame.locale).part(*part) }</h2>
                <CopyButton text={file.clone()} name={text.code()} label={text.copy()} done={text.copied()} hint={text.copy_hint()} />
                <button class="icon-button" popovertarget={id.to_owned()} aria-label={close} title={close}>{ icon(Icon::Cross) }</button>
            </header>
            <HighlightedFile part={*part} code={file.clone()} />
        </div>
    }
}
