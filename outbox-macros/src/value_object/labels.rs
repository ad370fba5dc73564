//! Refuses an enum whose definition suggests other stored values than its labels.

use proc_macro2::TokenStream;
use quote::ToTokens;
use syn::{Attribute, Expr, ExprLit, Item, ItemEnum, Lit, Path};

use crate::diagnostics::Diagnostics;
use crate::item::{arguments_of, label, unraw};

use super::attr::ValueObjectAttribute;

const INTEGERS: &str = "this enum would be stored as text, not as its integers; write `#[value_object(stored_as = i32)]` for an integer column, or `stored_as = String` for the names of the variants";
const SERDE_NAMES: &str = "serde's names do not apply to the column; repeat serde's `rename_all` or `rename` in `#[value_object]`, or write `#[value_object(rename_all = \"PascalCase\")]` if the rows have the names of the variants";

/// Labels that the user has chosen pass.
pub(super) fn check(item: &Item, attribute: &ValueObjectAttribute, diagnostics: &Diagnostics) {
    let Item::Enum(item) = item else {
        return;
    };
    if attribute.integer().is_some() || !attribute.rename_all.is_empty() {
        return;
    }
    if let Some(integer) = integers(item).filter(|_| attribute.stored_as.is_none()) {
        diagnostics.error(integer, INTEGERS);
    } else if let Some(key) = serde_rename(item) {
        diagnostics.error(key, SERDE_NAMES);
    }
}

/// The first discriminant or the `repr` of an enum without data.
fn integers(item: &ItemEnum) -> Option<TokenStream> {
    let first = item
        .variants
        .iter()
        .find_map(|variant| Some(variant.discriminant.as_ref()?.1.to_token_stream()));
    let found = first.or_else(|| {
        arguments_of(&item.attrs, "repr")
            .first()
            .map(ToTokens::to_token_stream)
    });
    found.filter(|_| {
        item.variants
            .iter()
            .all(|variant| variant.fields.is_empty())
    })
}

/// The first key that gives a variant another name in serde than in the column.
fn serde_rename(item: &ItemEnum) -> Option<Path> {
    let rule = serde_value(&item.attrs, "rename_all");
    item.variants.iter().find_map(|variant| {
        let name = unraw(&variant.ident);
        let by_rule = || {
            rule.as_ref()
                .map(|(rule, key)| (label(rule, &name), key.clone()))
        };
        let (renamed, key) = serde_value(&variant.attrs, "rename").or_else(by_rule)?;
        (renamed != name && arguments_of(&variant.attrs, "value_object").is_empty()).then_some(key)
    })
}

fn serde_value(attributes: &[Attribute], key: &str) -> Option<(String, Path)> {
    let argument = arguments_of(attributes, "serde")
        .into_iter()
        .find(|one| one.path().is_ident(key))?;
    match &argument.require_name_value().ok()?.value {
        Expr::Lit(ExprLit {
            lit: Lit::Str(text),
            ..
        }) => Some((text.value(), argument.path().clone())),
        _ => None,
    }
}
