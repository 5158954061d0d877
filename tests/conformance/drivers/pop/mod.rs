//! Drivers for the POP cases.

pub mod long_polling;
pub mod order_info;
pub mod ordered;
pub mod retry;
