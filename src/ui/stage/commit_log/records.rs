//! Rendering of the commit log's records and of the index entries that point to them.

use lockstep_sim::world::subject::Subject;
use lockstep_view::commit_log::{CommitLogView, EntryView, LevelQueueView, RecordView};
use lockstep_view::stage::Named;
use yew::prelude::*;

use crate::i18n::clock;
use crate::i18n::commit_log::CommitLogText;
use crate::ui::stage::svg::{num, subject_id};
use crate::ui::token::Hue;

/// Renders the records, the caption of the index, and the level queues.
pub fn body(view: &CommitLogView, caption_h: f64, text: CommitLogText) -> Html {
    let next = html! { <li key="next" class="cl-next">{ text.next_record() }</li> };
    let records = view.records.iter().map(|each| record(each, text)).chain([next]);
    let none = html! { <li key="none" class="cl-none">{ text.no_queues() }</li> };
    let queues = view.levels.iter().map(|level| queue(level, text));
    let queues = queues.chain(view.levels.is_empty().then_some(none));
    html! {<>
        <ol class="cl-records" aria-label={text.title()}>{ for records }</ol>
        <p class="cl-caption" style={format!("height:{}px", num(caption_h))}>
            <b>{ text.index() }</b>{ " " }{ text.index_note() }
        </p>
        <ul class="cl-queues" aria-label={text.index()}>{ for queues }</ul>
    </>}
}

fn record(record: &RecordView, text: CommitLogText) -> Html {
    let RecordView { number, topic, queue, delay_level, .. } = record;
    // The name of the schedule topic fills a line, so the queue id goes with the level.
    let (detail, address) = match (record.copy_of, *delay_level) {
        (Some(first), _) => {
            (text.level_cleared().to_owned(), format!("{topic} q{queue} ← #{first}"))
        }
        (None, 0) => (format!("q{queue}"), topic.clone()),
        (None, level) => (format!("q{queue} · {}", text.level(level)), topic.clone()),
    };
    let title = format!("#{number} {} {detail} {address}", record.name.label);
    let class = classes!(
        "cl-record",
        (*delay_level > 0).then_some("is-delayed"),
        record.copy_of.map(|_| "is-copy"),
    );
    html! {
        <li key={*number} {class} {title} data-subject={subject_id(Subject::Message(record.name.msg))}>
            <span class="cl-line">{ format!("#{number} ") }{ chip(&record.name) }{ " " }<b>{ detail }</b></span>
            <span class="cl-line cl-address">{ address }</span>
        </li>
    }
}

fn queue(level: &LevelQueueView, text: CommitLogText) -> Html {
    let entries = level.entries.iter().enumerate().map(|(nth, each)| entry(each, nth == 0, text));
    html! {
        <li key={level.level} class="cl-queue">
            <span key="name" class="cl-queue-name" data-subject={subject_id(Subject::Level(level.level))}>
                <b class="cl-line">{ format!("q{} ", level.level - 1) }</b>
                <span class="cl-line">{ text.level(level.level) }</span>
            </span>
            <span key="entries" class="cl-entries">{ for entries }</span>
            <span key="drained" class="cl-drained" hidden={!level.entries.is_empty()}>{ text.drained() }</span>
            <span key="more" class="cl-more" hidden={level.more == 0}>{ format!("+{}", level.more) }</span>
        </li>
    }
}

fn entry(entry: &EntryView, is_head: bool, text: CommitLogText) -> Html {
    html! {
        <span key={entry.record} class={classes!("cl-entry", is_head.then_some("is-head"))} data-subject={subject_id(Subject::Message(entry.name.msg))}>
            <span class="cl-line">{ format!("→ #{} ", entry.record) }{ chip(&entry.name) }{ " " }<b>{ if is_head { text.head() } else { "" } }</b></span>
            <span class="cl-line">{ "tagsCode " }<b>{ clock(entry.due_ms) }</b></span>
        </span>
    }
}

fn chip(name: &Named) -> Html {
    html! { <span class={classes!("cl-chip", Hue(name.hue).class())}>{ name.label.to_string() }</span> }
}
