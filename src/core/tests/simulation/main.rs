//! Tests of the simulation through its public API, without the scenario language.

mod pop;
mod replay;
mod rules;
