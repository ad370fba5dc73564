//! What rust-analyzer and rustdoc make of the generated code. `docs/decisions/editors.md` has the reasons.

#![allow(clippy::expect_used, clippy::indexing_slicing)]

#[path = "../built/mod.rs"]
mod built;

#[path = ""]
mod slow {
    mod client;
    mod rust_analyzer;
    mod rustdoc;
}

const PROGRAM: &str = include_str!("program.rs");
