//! libFuzzer entry point for the progress target in `src/page/teaching/fuzz.rs`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| lockstep::fuzz::progress(data));
