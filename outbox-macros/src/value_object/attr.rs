//! `#[value_object]` on the struct, and `#[value_object(json)]` and others on its fields.

use proc_macro2::TokenStream;
use syn::{ExprPath, Ident, Item, Type};

use crate::attribute::{Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::{read_rule, read_runtime, reject_keys};
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "value_object",
    keys: &[
        "id",
        "children",
        "check = Self::check",
        "stored_as = i32",
        "serde = custom",
        "rename_all = \"camelCase\"",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[hints::VALUE_OBJECT],
    remedies: &[
        (
            "check",
            "write `check = Self::check`, with `fn check(&self) -> Result<(), E>`",
        ),
        (
            "serde",
            "write `serde = custom` if you implement serde's traits, or remove it",
        ),
        (
            "stored_as",
            "write the Rust type of the column without quotes, such as `stored_as = i32` or `stored_as = String`",
        ),
        (
            "children",
            "write `children` alone here, and `#[aggregate(children = \"...\")]` with the table on the aggregate's field",
        ),
        (
            "id",
            "write `id` alone if the whole struct is a composite id, or use `#[entity]` for a struct that has an id",
        ),
    ],
};

pub(super) const FIELD_SYNTAX: Syntax = Syntax {
    attribute: "value_object",
    keys: &[
        "json",
        "embed",
        "column = \"currency\"",
        "prefix = \"price_\"",
    ],
    misplaced: &[hints::VALUE_OBJECT_FIELD, hints::COLUMN],
    remedies: hints::FIELD_REMEDIES,
};

pub(super) const VARIANT_SYNTAX: Syntax = Syntax {
    attribute: "value_object",
    keys: &["rename = \"on_hold\""],
    misplaced: &[hints::VARIANT],
    remedies: &[],
};

/// The arguments of the attribute on the struct.
pub(super) struct ValueObjectAttribute {
    pub(super) is_id: bool,
    pub(super) wraps_children: bool,
    /// Whether an invalid key may stand for `children`.
    pub(super) may_wrap_children: bool,
    /// `stored_as` on an enum: `String`, or an integer type.
    pub(super) stored_as: Option<Ident>,
    /// `stored_as` on a struct.
    pub(super) converts_to: Option<Type>,
    /// Whether `stored_as` is there, or an invalid key may stand for it.
    pub(super) may_convert: bool,
    pub(super) check: Option<ExprPath>,
    /// Whether `check` is there, or `stored_as` on a struct, or an invalid key may stand for them.
    pub(super) may_have_rule: bool,
    pub(super) has_custom_serde: bool,
    pub(super) rename_all: String,
    pub(super) runtime: RuntimePath,
}

impl ValueObjectAttribute {
    /// The type in which an enum's discriminant is stored.
    pub(super) fn integer(&self) -> Option<&Ident> {
        self.stored_as.as_ref().filter(|ty| *ty != "String")
    }

    pub(super) fn read(tokens: TokenStream, item: &Item, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        let wraps_children = arguments.flag("children").is_some();
        if wraps_children {
            let reason = "has no effect with `children`; remove it";
            reject_keys(
                &arguments,
                &["id", "stored_as", "rename_all", "serde"],
                reason,
                diagnostics,
            );
            let reason = "is not supported with `children`; put it on the type of the children, or check the list in the aggregate's methods";
            reject_keys(&arguments, &["check"], reason, diagnostics);
        }
        let (stored_as, converts_to) = match item {
            Item::Enum(_) => (read_stored_as(&arguments, diagnostics), None),
            _ => (None, read_converts_to(&arguments, diagnostics)),
        };
        let may_convert = !arguments.is_missing("stored_as");
        let may_have_rule =
            !arguments.is_missing("check") || may_convert && !matches!(item, Item::Enum(_));
        if !may_have_rule && !wraps_children {
            let reason = "has no effect without `check`, or `stored_as` on a newtype; remove it, and derive or implement serde's traits";
            reject_keys(&arguments, &["serde"], reason, diagnostics);
        }
        let serde = arguments.get("serde");
        Self {
            check: read_check(&arguments, item, diagnostics),
            may_have_rule,
            has_custom_serde: serde.is_some_and(|serde| serde.is_custom(diagnostics)),
            wraps_children,
            may_wrap_children: !arguments.is_missing("children"),
            stored_as,
            converts_to,
            may_convert,
            is_id: arguments.flag("id").is_some(),
            rename_all: read_rule(&arguments, diagnostics),
            runtime: read_runtime(&arguments, diagnostics),
        }
    }
}

fn read_check(arguments: &Arguments, item: &Item, diagnostics: &Diagnostics) -> Option<ExprPath> {
    let check = arguments
        .get("check")?
        .assigned(diagnostics, "the path of a function")?;
    let reason = match item {
        Item::Enum(item) if item.variants.iter().all(|one| one.fields.is_empty()) => {
            "needs data to check, but this enum has none; remove it"
        }
        Item::Struct(item) if item.fields.len() == 1 && arguments.get("stored_as").is_some() => {
            "can't be combined with `stored_as`; remove it, and call the function in your `TryFrom`"
        }
        _ => return Some(check),
    };
    reject_keys(arguments, &["check"], reason, diagnostics);
    Some(check)
}

fn read_converts_to(arguments: &Arguments, diagnostics: &Diagnostics) -> Option<Type> {
    let ty = arguments
        .get("stored_as")?
        .assigned(diagnostics, "a type")?;
    let is_borrowed = match &ty {
        Type::Reference(_) | Type::Slice(_) => true,
        Type::Path(path) => path.path.is_ident("str"),
        _ => false,
    };
    if is_borrowed {
        diagnostics.error(
            &ty,
            "a load needs an owned type; write `stored_as = String` or `stored_as = Vec<u8>`",
        );
    }
    Some(ty)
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
            format!("an enum can't be stored as `{ty}`; write `i16`, `i32`, `i64` or `String`, or remove `stored_as` and write `json` on the field"),
        );
        return None;
    }
    Some(ty)
}
