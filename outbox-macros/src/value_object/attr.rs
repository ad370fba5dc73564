//! `#[value_object]` on the struct, and `#[value_object(json)]` and others on its fields.

use proc_macro2::TokenStream;
use syn::Ident;

use crate::attribute::{Arguments, Syntax};
use crate::diagnostics::Diagnostics;
use crate::item::{read_rule, read_runtime, reject_keys};
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "value_object",
    keys: &[
        "id",
        "children",
        "stored_as = i32",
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
    pub(super) wraps_children: bool,
    /// `String`, or an integer type.
    pub(super) stored_as: Option<Ident>,
    pub(super) rename_all: String,
    pub(super) runtime: RuntimePath,
}

impl ValueObjectAttribute {
    /// The type in which an enum's discriminant is stored.
    pub(super) fn integer(&self) -> Option<&Ident> {
        self.stored_as.as_ref().filter(|ty| *ty != "String")
    }

    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        let wraps_children = !arguments.is_missing("children");
        if arguments.flag("children", diagnostics).is_some() {
            let reason = "has no effect with `children`; remove it";
            reject_keys(
                &arguments,
                &["id", "stored_as", "rename_all"],
                reason,
                diagnostics,
            );
        }
        Self {
            wraps_children,
            stored_as: read_stored_as(&arguments, diagnostics),
            is_id: arguments.flag("id", diagnostics).is_some(),
            rename_all: read_rule(&arguments, diagnostics),
            runtime: read_runtime(&arguments, diagnostics),
        }
    }
}

fn read_stored_as(arguments: &Arguments, diagnostics: &Diagnostics) -> Option<Ident> {
    const INTEGERS: [&str; 8] = ["i8", "i16", "i32", "i64", "u8", "u16", "u32", "u64"];
    let ty: Ident = arguments
        .get("stored_as")?
        .assigned(diagnostics, "an integer type or `String`")?;
    if INTEGERS.iter().any(|name| ty == name) {
        let reason = "has no effect on an enum that is stored as an integer; remove it";
        reject_keys(arguments, &["rename_all"], reason, diagnostics);
    } else if ty != "String" {
        diagnostics.error(
            &ty,
            format!("an enum can't be stored as `{ty}`; write `i16`, `i32`, `i64` or `String`"),
        );
        return None;
    }
    Some(ty)
}
