//! Warns about an enum whose definition suggests other stored values than its labels.

use proc_macro2::{Span, TokenStream};
use quote::quote_spanned;
use syn::spanned::Spanned;
use syn::{Attribute, Expr, ExprLit, Ident, Item, ItemEnum, Lit};

use crate::item::{arguments_of, error_span, label, unraw};

use super::attr::ValueObjectAttribute;

/// Labels that the user has chosen get no warning.
pub(super) fn of_enum(item: &Item, attribute: &ValueObjectAttribute) -> Option<TokenStream> {
    let Item::Enum(item) = item else {
        return None;
    };
    if attribute.integer().is_some() || !attribute.rename_all.is_empty() {
        return None;
    }
    let (name, span) = match integers(item).filter(|_| attribute.stored_as.is_none()) {
        Some(span) => ("DISCRIMINANTS", span),
        None => ("SERDE_RENAME", serde_rename(item)?),
    };
    let span = error_span(span);
    let (runtime, name) = (attribute.runtime.at(span), Ident::new(name, span));
    Some(quote_spanned!(span=> const _: () = #runtime::#name;))
}

/// The first discriminant or the `repr` of an enum without data.
fn integers(item: &ItemEnum) -> Option<Span> {
    let first = item
        .variants
        .iter()
        .find_map(|variant| Some(variant.discriminant.as_ref()?.1.span()));
    let found = first.or_else(|| arguments_of(&item.attrs, "repr").first().map(Spanned::span));
    found.filter(|_| {
        item.variants
            .iter()
            .all(|variant| variant.fields.is_empty())
    })
}

/// The first key that gives a variant another name in serde than in the column.
fn serde_rename(item: &ItemEnum) -> Option<Span> {
    let rule = serde_value(&item.attrs, "rename_all");
    item.variants.iter().find_map(|variant| {
        let name = unraw(&variant.ident);
        let by_rule = || {
            rule.as_ref()
                .map(|(rule, span)| (label(rule, &name), *span))
        };
        let (renamed, span) = serde_value(&variant.attrs, "rename").or_else(by_rule)?;
        (renamed != name && arguments_of(&variant.attrs, "value_object").is_empty()).then_some(span)
    })
}

fn serde_value(attributes: &[Attribute], key: &str) -> Option<(String, Span)> {
    let argument = arguments_of(attributes, "serde")
        .into_iter()
        .find(|one| one.path().is_ident(key))?;
    match &argument.require_name_value().ok()?.value {
        Expr::Lit(ExprLit {
            lit: Lit::Str(text),
            ..
        }) => Some((text.value(), argument.path().span())),
        _ => None,
    }
}
