//! `#[entity]` on the struct, and `#[entity(id)]` and others on its fields.

use proc_macro2::TokenStream;

use crate::attribute::{Arguments, Syntax};
use crate::diagnostics::Diagnostics;
use crate::item::{read_rule, read_runtime};
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "entity",
    keys: &["rename_all = \"camelCase\"", "crate = \"::outbox_runtime\""],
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
        (
            "archive",
            "write it after `children = \"...\"`, on the field that contains the entity",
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
        "children = \"line_discounts\"",
        "parent = \"line_id\"",
        "references = \"id\"",
        "discriminator(owner_type = \"Order\")",
        "position = \"position\"",
        "first_position = 1",
        "order_by = \"created_at\"",
        "archive = \"deleted_at\"",
    ],
    misplaced: &[
        (
            "root",
            "only an aggregate has a root; its version also protects the entity",
        ),
        (
            "rename_all",
            "write it on the struct, or `column = \"...\"` for one column",
        ),
        ("rename", "write `column = \"...\"` to rename the column"),
    ],
};

/// Reads the attribute on the struct: the path of the runtime, and `rename_all`.
pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> (RuntimePath, String) {
    let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
    (
        read_runtime(&arguments, diagnostics),
        read_rule(&arguments, diagnostics),
    )
}
