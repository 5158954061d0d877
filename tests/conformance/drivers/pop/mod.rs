//! Drivers for the POP cases.

pub(crate) mod long_polling;
pub(crate) mod order_info;
pub(crate) mod ordered;
pub(crate) mod retry;
