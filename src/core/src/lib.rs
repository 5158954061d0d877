//! A deterministic simulation of Apache RocketMQ's ordered (FIFO) messages.
//!
//! A run is defined by a seed, a [`Model`] (the RocketMQ release and its constants) and a journal
//! of [`Command`]s. A [`Session`] executes the journal one event at a time and records a [`Fact`]
//! for everything that happens. Time is virtual and there is no I/O, so the same input gives the
//! same run on every platform, including WebAssembly.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`sim`] | Brokers, proxies, producers, consumers and the session |
//! | [`scenario`] | The scenario language: parser, compiler, printer and expectations |
//! | [`analysis`] | Explanations, guarantees, counterfactuals, diagnosis and fault search |
//! | [`view`] | Projections for display: diagram, timeline, log and charts |
//!
//! # Stability
//!
//! The names that this guide shows are stable: a release changes one only with an upgrade step in
//! the changelog. Other public items serve Lockstep's own crates, and may change in any release.
//! Enums may gain variants, and structs and variants may gain fields, so match them with `_` and
//! `..`. A [hash](Session::hash) compares runs only within one release.
//!
//! # Load a scenario
//!
//! [`load`] compiles scenario text into a [`Program`], or returns every error with its position.
//!
//! ```
//! let program = lockstep_core::load("topic orders FIFO 2 queues\nrun until 10s").unwrap();
//! assert_eq!(program.until_ms, 10_000);
//!
//! let errors = lockstep_core::load("topic orders FIFO 2 queues\nprodcer p1").unwrap_err();
//! assert_eq!(errors[0].span.line, 2);
//! ```
//!
//! # Run it
//!
//! [`play`] runs a program to its end. [`Session::facts`] lists what happened, in order.
//!
//! ```
//! use lockstep_core::{load, play, Fact};
//!
//! let program = load(
//!     "topic orders FIFO 2 queues
//! group billing reads orders orderly, handles in 400ms
//! producer p1
//! consumer c1 in billing
//! at 1s p1 sends A1 A2 A3",
//! )
//! .unwrap();
//! let session = play(&program);
//!
//! let acked = session.facts().iter().filter_map(|record| match record.fact {
//!     Fact::MessageAcknowledged { offset, .. } => Some(offset),
//!     _ => None,
//! });
//! assert_eq!(acked.collect::<Vec<_>>(), [0, 1, 2]);
//! assert!(session.violations().is_empty());
//! ```
//!
//! # Seek
//!
//! A session moves to any time or event, backward as well as forward. Seeking replays from the
//! nearest snapshot, so it always reaches the same state.
//!
//! ```
//! # use lockstep_core::{load, play};
//! # let program = load("topic orders FIFO 2 queues\ngroup billing reads orders orderly\n\
//! #     producer p1\nconsumer c1 in billing\nat 1s p1 sends A1 A2 A3").unwrap();
//! let mut session = play(&program);
//! let (last_event, hash) = (session.event(), session.hash());
//!
//! session.seek_time(500);
//! assert_eq!(session.world().shared.messages.len(), 0);
//!
//! session.seek_event(last_event);
//! assert_eq!(session.hash(), hash);
//! ```
//!
//! # Explain
//!
//! [`why`] explains the state of a message, queue, lock or consumer at the session's present. The
//! result is typed data; the `lockstep-i18n` crate turns it into English or Chinese.
//!
//! ```
//! use lockstep_core::analysis::explain::{resolve_subject, Headline, Reason};
//! use lockstep_core::{load, play, why, FactIndex, Run};
//!
//! let program = load(
//!     "topic orders FIFO 1 queue
//! group billing reads orders orderly
//! producer p1
//! consumer c1 in billing
//! at 1s p1 sends A1 A2
//! at 1s A1 fails always
//! run until 5s",
//! )
//! .unwrap();
//! let session = play(&program);
//! let index = FactIndex::of(session.facts());
//! let run = Run::of(&session, &index);
//!
//! let a2 = resolve_subject(&run, &["A2"], None).unwrap()[0];
//! let Headline::Message { reason: Reason::Behind { head, .. }, .. } = why(&run, a2).unwrap().headline
//! else {
//!     panic!("A2 should be blocked");
//! };
//! assert_eq!(session.world().shared.label(head).to_string(), "A1");
//! ```
//!
//! # Diagnose
//!
//! [`diagnose`] examines a whole run. Each [`Finding`] of its [`Diagnosis`] has one cause, and the
//! same code as in the command line's JSON.
//!
//! ```
//! use lockstep_core::{diagnose, load, play, FactIndex};
//!
//! let program = load(
//!     "topic orders 1 queue
//! group billing reads orders orderly, handles in 70s
//! producer p1 selects by hash
//! consumer c1 in billing
//! at 1s p1 sends A1 A2
//! run until 200s",
//! )
//! .unwrap();
//! let session = play(&program);
//! let index = FactIndex::of(session.facts());
//!
//! let diagnosis = diagnose(&session, &index, program.until_ms);
//! assert_eq!(diagnosis.findings[0].code(), "call-blocks-queue");
//! ```
//!
//! # Limits
//!
//! A session stops at a limit on its number of events, which [`Session::with_event_limit`] changes.
//! [`Session::reached_limit`] returns the limit that stopped it, and
//! [`analysis::limits::limit_report`] adds the cause.
//!
//! ```
//! # use lockstep_core::{analysis::limits::limit_report, load, Session};
//! # let program = load("topic orders FIFO 2 queues\ngroup billing reads orders orderly\n\
//! #     producer p1\nconsumer c1 in billing\nat 1s p1 sends A1 A2 A3").unwrap();
//! let session = Session::new(program.seed, program.model.clone(), program.journal());
//! let mut session = session.with_event_limit(10);
//! session.run_until(program.until_ms);
//!
//! assert!(session.reached_limit().is_some());
//! assert!(limit_report(&session).is_some());
//! ```

pub mod bench;

#[doc(inline)]
pub use lockstep_analysis as analysis;
pub use lockstep_analysis::diagnose::{Diagnosis, Finding, diagnose};
pub use lockstep_analysis::explain::{About, Explanation, Run, why};
pub use lockstep_analysis::index::FactIndex;
#[doc(inline)]
pub use lockstep_scenario as scenario;
pub use lockstep_scenario::{Diagnostic, Program, load, play};
#[doc(inline)]
pub use lockstep_sim as sim;
pub use lockstep_sim::model::Model;
pub use lockstep_sim::protocol::command::Command;
pub use lockstep_sim::protocol::fact::{Fact, FactRecord};
pub use lockstep_sim::session::Session;
pub use lockstep_sim::world::World;
#[doc(inline)]
pub use lockstep_view as view;

/// Runs the example of the crates' README as a doctest.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
struct CratesReadme;
