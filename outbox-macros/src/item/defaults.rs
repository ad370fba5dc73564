//! Lists the fields that a payload may lack, for the service description.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Attribute, Expr, ExprLit, Fields, Ident, Item, Lit};

use super::{arguments_of, unraw};

/// An expression of the type `facts::Defaults`. The description needs it if another field rejects all samples.
pub(crate) fn serde_defaults(item: &Item) -> TokenStream {
    let paths = match item {
        Item::Struct(item) => of_fields("", &item.fields),
        Item::Enum(item) => Vec::from_iter(item.variants.iter().flat_map(|variant| {
            let prefix = name(&variant.ident, &variant.attrs) + ".";
            of_fields(&prefix, &variant.fields)
        })),
        _ => Vec::new(),
    };
    quote!(&[#(#paths),*])
}

fn of_fields(prefix: &str, fields: &Fields) -> Vec<String> {
    let mut names = Vec::new();
    for field in fields {
        let arguments = arguments_of(&field.attrs, "serde");
        if arguments.iter().any(|one| one.path().is_ident("default")) {
            names.extend(field.ident.as_ref().map(|ident| name(ident, &field.attrs)));
        }
        names.extend(values(&field.attrs, "alias"));
    }
    Vec::from_iter(names.iter().map(|name| format!("{prefix}{name}")))
}

fn name(ident: &Ident, attributes: &[Attribute]) -> String {
    let renamed = values(attributes, "rename").next();
    renamed.unwrap_or_else(|| unraw(ident))
}

fn values(attributes: &[Attribute], key: &'static str) -> impl Iterator<Item = String> {
    let arguments = arguments_of(attributes, "serde").into_iter();
    arguments
        .filter(move |one| one.path().is_ident(key))
        .filter_map(|one| match &one.require_name_value().ok()?.value {
            Expr::Lit(ExprLit {
                lit: Lit::Str(text),
                ..
            }) => Some(text.value()),
            _ => None,
        })
}
