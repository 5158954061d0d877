//! The random distributions that sizing rests on, and the sweep.

mod distributions;
mod sweep;
