//! Attributes on a stored field that have no effect on its column, such as `#[sqlx(..)]`.

use proc_macro2::TokenStream;
use quote::quote_spanned;
use syn::punctuated::Punctuated;
use syn::spanned::Spanned;
use syn::{Attribute, Expr, Item, Lit, Meta, Token};

use crate::diagnostics::Diagnostics;
use crate::runtime_path::RuntimePath;

use super::{error_span, strip_fields, unraw};

/// The arguments of each attribute with this name.
pub(crate) fn arguments_of(attributes: &[Attribute], name: &str) -> Vec<Meta> {
    let named = attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident(name));
    let parse = Punctuated::<Meta, Token![,]>::parse_terminated;
    named
        .flat_map(|attribute| attribute.parse_args_with(parse).unwrap_or_default())
        .collect()
}

/// The name in `rename = "..."`.
pub(crate) fn renamed_to(argument: &Meta) -> Option<String> {
    let pair = argument.require_name_value().ok()?;
    match &pair.value {
        Expr::Lit(value) if pair.path.is_ident("rename") => match &value.lit {
            Lit::Str(name) => Some(name.value()),
            _ => None,
        },
        _ => None,
    }
}

/// Whether the field's own attribute, such as `#[entity(..)]`, says in which column it is.
pub(crate) fn names_its_column(attributes: &[Attribute], attribute: &str) -> bool {
    let keys = ["column", "embed", "skip", "children"];
    let mut arguments = arguments_of(attributes, attribute).into_iter();
    arguments.any(|argument| keys.iter().any(|key| argument.path().is_ident(key)))
}

/// The item without the attributes of its fields. Reports those that belong to another kind of struct, such as
/// `#[aggregate(..)]` in an entity.
pub(crate) fn without_field_attributes(item: &Item, own: &str, diagnostics: &Diagnostics) -> Item {
    let mut bare = item.clone();
    strip_fields(&mut bare, own);
    let Item::Struct(item) = item else {
        return bare;
    };
    for other in ["aggregate", "entity", "value_object"] {
        let is_other = |attribute: &&Attribute| {
            let last = attribute.path().segments.last();
            last.is_some_and(|last| last.ident == other)
        };
        // Another attribute or a derive on the struct can read it.
        if other == own
            || item
                .attrs
                .iter()
                .any(|attribute| is_other(&attribute) || derives_foreign(attribute))
        {
            continue;
        }
        let attributes = item.fields.iter().flat_map(|field| &field.attrs);
        let misplaced = attributes.filter(|attribute| attribute.path().is_ident(other));
        for attribute in misplaced {
            diagnostics.error(
                attribute.path(),
                format!(
                    "`#[{other}]` is not allowed on a field of this struct; write `#[{own}(...)]`"
                ),
            );
        }
        strip_fields(&mut bare, other);
    }
    bare
}

fn derives_foreign(attribute: &Attribute) -> bool {
    const KNOWN: &str =
        "Debug Clone Copy Default PartialEq Eq Hash PartialOrd Ord Serialize Deserialize";
    let is_known = |derive: &Meta| {
        let last = derive.path().segments.last();
        last.is_some_and(|last| KNOWN.split(' ').any(|name| last.ident == name))
    };
    !arguments_of(std::slice::from_ref(attribute), "derive")
        .iter()
        .all(is_known)
}

/// A warning for each `#[sqlx(rename)]` that differs from the column. It is no error, because `FromRow` can need it.
pub(crate) fn warn_of_renames(item: &Item, attribute: &str, runtime: &RuntimePath) -> TokenStream {
    let Item::Struct(item) = item else {
        return TokenStream::new();
    };
    let mut warnings = TokenStream::new();
    for field in &item.fields {
        for argument in arguments_of(&field.attrs, "sqlx") {
            let differs = |name| Some(name) != field.ident.as_ref().map(unraw);
            if renamed_to(&argument).is_some_and(differs)
                && !names_its_column(&field.attrs, attribute)
            {
                let span = error_span(argument.path().span());
                let runtime = runtime.at(span);
                warnings.extend(quote_spanned!(span=> const _: () = #runtime::SQLX_RENAME;));
            }
        }
    }
    warnings
}
