//! `#[value_object]` on the struct, and `#[value_object(json)]` and others on its fields.

use proc_macro2::TokenStream;

use crate::attribute::{Arguments, Syntax};
use crate::diagnostics::Diagnostics;
use crate::item::{read_rule, read_runtime};
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "value_object",
    keys: &[
        "id",
        "rename_all = \"camelCase\"",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[
        (
            "prefix",
            "write `#[aggregate(embed, prefix = \"...\")]` on the aggregate's field",
        ),
        (
            "table",
            "a value object is stored in the table of its aggregate, or in the one of `#[aggregate(children = \"...\")]`",
        ),
        ("json", "write `#[value_object(json)]` on a field"),
        (
            "column",
            "write `#[value_object(column = \"...\")]` on a field",
        ),
    ],
};

const NOT_GENERATED: &str = "the database can't generate a part of a composite id; remove the key, and create the id in your program";

pub(super) const FIELD_SYNTAX: Syntax = Syntax {
    attribute: "value_object",
    keys: &[
        "json",
        "embed",
        "column = \"currency\"",
        "prefix = \"price_\"",
    ],
    misplaced: &[
        ("generated", NOT_GENERATED),
        ("sequence", NOT_GENERATED),
        ("skip", "all fields of a value object are stored"),
        (
            "id",
            "a value object has no id; write `#[entity]` on the struct",
        ),
        (
            "read_only",
            "all fields of a value object are written; write it on the field of an aggregate or an entity",
        ),
        (
            "children",
            "only an aggregate or an entity can have children; write `json` to store a list in one column",
        ),
        (
            "rename_all",
            "write it on the struct, or `column = \"...\"` for one column",
        ),
        ("rename", "write `column = \"...\"` to rename the column"),
    ],
};

pub(super) const VARIANT_SYNTAX: Syntax = Syntax {
    attribute: "value_object",
    keys: &["rename = \"on_hold\""],
    misplaced: &[],
};

/// The arguments of the attribute on the struct.
pub(super) struct ValueObjectAttribute {
    pub(super) is_id: bool,
    pub(super) rename_all: String,
    pub(super) runtime: RuntimePath,
}

impl ValueObjectAttribute {
    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        Self {
            is_id: arguments.flag("id", diagnostics).is_some(),
            rename_all: read_rule(&arguments, diagnostics),
            runtime: read_runtime(&arguments, diagnostics),
        }
    }
}
