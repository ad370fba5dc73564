//! `#[entity]` on the struct, and `#[entity(id)]` and others on its fields.

use proc_macro2::TokenStream;

use crate::attribute::{Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::{read_rule, read_runtime};
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "entity",
    keys: &["rename_all = \"camelCase\"", "crate = \"::outbox_runtime\""],
    misplaced: &[hints::ENTITY, hints::TABLE],
    remedies: &[],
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
        "unordered",
        "key_column = \"sku\"",
        "archive = \"deleted_at\"",
    ],
    misplaced: &[
        hints::ENTITY_FIELD,
        hints::FIELD,
        hints::COLUMN,
        hints::TABLE,
    ],
    remedies: hints::FIELD_REMEDIES,
};

/// Reads the attribute on the struct: the path of the runtime, and `rename_all`.
pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> (RuntimePath, String) {
    let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
    (
        read_runtime(&arguments, diagnostics),
        read_rule(&arguments, diagnostics),
    )
}
