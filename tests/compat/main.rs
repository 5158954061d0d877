//! Compatibility with release 0.1.0: programs written against it compile.

mod api;
