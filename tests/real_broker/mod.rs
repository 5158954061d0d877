//! Compares the engine with recordings of real RocketMQ clusters. See `docs/fidelity.md`.

mod code;
mod code_runs;
mod compare;
mod coverage;
mod differences;
mod drawn;
mod generator;
mod lesson_index;
mod observe;
mod plan;
mod recording;
mod sensitivity;
mod staleness;
