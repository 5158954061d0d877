//! The WebAssembly module of the JavaScript API. The public interface is the npm package in
//! `package/`, which validates arguments and turns a thrown array of issues into a `LockstepError`.

#[cfg(target_arch = "wasm32")]
pub mod engine;
