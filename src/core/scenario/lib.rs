//! The scenario language: the text format shared by the web page, share links, the command line,
//! lessons and tests.
//!
//! [`parse`] builds a lossless syntax tree, [`compile()`] turns it into a [`Program`] (seed, model,
//! and commands with their source lines), and [`check`] evaluates its expectations against a run.
//! [`load`] does the first two after [`normalize`] has rewritten alternative spellings.

mod compile;
mod diagnostic;
mod edit;
mod expect;
mod focus;
mod input;
mod presentation;
mod print;
mod program;
mod run_end;
mod syntax;
mod warning;

// Enables the features that the importer's dependencies do. Otherwise a build without the importer
// would compile this crate and all above it again.
use memchr as _;

pub use compile::{MARGIN_MS, compile, load, missing_translations};
pub use diagnostic::{Diagnostic, DiagnosticKind, Expected, Fix, RuleError};
pub use edit::completion::{Completion, Mark, MarkKind, completions, marks};
pub use edit::diff::{StatementChange, changed_statements};
pub use edit::format::format;
pub use edit::hint::{HintError, apply_hint, solution, solution_with};
pub use edit::insert_commands::with_injected_commands;
pub use edit::notes::without_notes;
pub use edit::quote::Quote;
pub use edit::setup::{
    MAX_TRAFFIC_RATE, NameError, PLACEHOLDER_ABOUT, Parameter, RUN_EXTENSION_MS, Renamable, Setup,
    SetupEdit, SetupError, SetupField, SetupInput, SetupItem, SetupKey, SetupSection, Traffic,
    Varied, extend_run, live_commands, replace_traffic, set_traffic, traffic_from_start,
    with_title,
};
pub use edit::variants::Variant;
pub use expect::{
    Evaluation, Evidence, Instead, Judged, State, Verdict, achieved, check, evaluate, play,
    unexpected_refusals,
};
pub use focus::{Focus, StepView};
pub use input::{Decoded, InputError, decode, normalize, recognize};
pub use presentation::{
    Callout, Control, ExerciseOption, ExerciseVariation, Part, PlaygroundControl, Presentation,
    Subject,
};
pub use print::{
    CommandStatement, print_command, print_commands, print_rolling_restart, say_behind,
};
pub use program::{
    Ask, Choice, Expectation, Framing, Goal, Lang, LessonStep, Planned, Program, Text,
};
pub use run_end::has_open_outcome;
pub use syntax::action::{
    Action, ConsumerKind, ConsumerOptions, MessageOptions, OwnKey, ProducerOptions, QueueCounts,
    Reads, ReceiveOptions, RequestPart, ResetScope, Restart, SendOptions, Setting,
};
pub use syntax::annotation::Annotations;
pub use syntax::ast::{LessonLine, Line, LineKind, Question, Scenario, Statement};
pub use syntax::condition::{
    Condition, Filter, Moment, OffsetKind, QueueName, Term, Times, When, Who,
};
pub use syntax::constant::write_constant;
pub use syntax::events::{
    CLIENT_EVENTS, ClientEvent, EventRow, MESSAGE_EVENTS, MessageEvent, PARTY_EVENTS, PartyEvent,
    QUEUE_EVENTS, QueueEvent, REASONS, REFUSALS, Reason, RefusalKind,
};
pub use syntax::grammar::{Form, GRAMMAR, PRESENTATION_SYNTAX, Section};
pub use syntax::lex::{quote, trailing_comment};
pub use syntax::nearest::nearest;
pub use syntax::not_modelled::NotModelled;
pub use syntax::parse::{Parsed, parse};
pub use syntax::reference::reference;
pub use syntax::slot::{NameKind, SLOTS, SlotRow};
pub use syntax::span::{Eol, Name, Span, Spanned};
pub use syntax::value::{label as parse_label, time as parse_time, write_time};
pub use warning::{Untested, Warning, WarningKind, fail_untested, warnings};

/// The rules for lines and words of scenario source, for the readers of related text formats.
pub mod spelling {
    pub use crate::input::characters::is_invisible;
    pub use crate::input::line_breaks::{is_line_break, unify_line_breaks};
    pub use crate::input::normalize_value;
    pub use crate::syntax::parse::is_fence;
}

#[cfg(test)]
mod tests;
