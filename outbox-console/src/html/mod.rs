//! The parts of pages. `maud` escapes all text, and `layout.rs` also escapes invisible characters.

pub(crate) mod chart;
pub(crate) mod flow;
pub(crate) mod history;
pub(crate) mod layout;
pub(crate) mod parts;
pub(crate) mod values;
