//! The public Rust API of release 0.1.0. Nothing here runs: the check is that it compiles, both
//! natively and for wasm32.

// Released names may be deprecated, and the assertions repeat released signatures as they are.
#![allow(deprecated, dead_code, unused_imports, irrefutable_let_patterns)]
#![allow(clippy::type_complexity, clippy::extra_unused_lifetimes, clippy::too_many_arguments)]
#![allow(clippy::extra_unused_type_parameters, clippy::needless_lifetimes)]

#[macro_use]
mod macros;

#[rustfmt::skip]
mod auto_traits;
#[rustfmt::skip]
mod core_analysis;
#[rustfmt::skip]
mod core_engine;
#[rustfmt::skip]
mod core_scenario;
#[rustfmt::skip]
mod core_view;
#[rustfmt::skip]
mod i18n;
#[rustfmt::skip]
mod page;
#[cfg(target_arch = "wasm32")]
#[rustfmt::skip]
mod page_wasm;
#[rustfmt::skip]
mod types;
