//! libFuzzer entry point for the track target in `src/page/teaching/fuzz.rs`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| lockstep::fuzz::track(data));
