//! `#[entity]` on the struct, and `#[entity(id)]` and others on its fields.

use proc_macro2::TokenStream;

use crate::attribute::{Arguments, Syntax};
use crate::diagnostics::Diagnostics;
use crate::item::read_runtime;
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "entity",
    keys: &["crate = \"::outbox_runtime\""],
    misplaced: &[
        (
            "table",
            "write `#[aggregate(children = \"...\")]` on the aggregate's field",
        ),
        (
            "parent",
            "write `#[aggregate(children = \"...\", parent = \"...\")]` on the aggregate's field",
        ),
        (
            "events",
            "only an aggregate raises events; write `events(...)` in its attribute",
        ),
        ("id", "write `#[entity(id)]` on the field"),
        ("generated", "write `#[entity(generated)]` on the id"),
        (
            "sequence",
            "write `#[entity(sequence = \"...\")]` on the id",
        ),
    ],
};

pub(super) const FIELD_SYNTAX: Syntax = Syntax {
    attribute: "entity",
    keys: &[
        "id",
        "json",
        "embed",
        "skip",
        "read_only",
        "generated",
        "column = \"unit_price\"",
        "prefix = \"price_\"",
        "sequence = \"line_ids\"",
    ],
    misplaced: &[
        (
            "children",
            "only an aggregate can have children; write `json` to store a list in one column",
        ),
        (
            "parent",
            "write it on the aggregate's field, and remove this field or make it `read_only`",
        ),
        (
            "position",
            "write it on the aggregate's field, and remove this field or make it `read_only`",
        ),
        (
            "root",
            "only an aggregate has a root; its version also protects the entity",
        ),
        ("rename", "write `column = \"...\"` to rename the column"),
    ],
};

/// Reads the attribute on the struct, whose only argument is the path of the runtime.
pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> RuntimePath {
    read_runtime(&Arguments::parse(tokens, &SYNTAX, diagnostics), diagnostics)
}
