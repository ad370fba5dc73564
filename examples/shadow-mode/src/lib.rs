//! A shop replaces its direct publishing by the outbox, and compares both streams before it switches.
//!
//! To compare the streams of your own service, copy [`compare`], and adapt [`streams`].

pub mod billing;
pub mod compare;
pub mod database;
pub mod demo;
pub mod shop;
pub mod streams;
