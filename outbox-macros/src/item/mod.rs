//! Checks and helpers for the annotated item, shared by the attributes.

mod checked;
mod children;
mod children_code;
mod children_key;
mod column;
mod column_code;
mod comparison;
mod conditional;
mod defaults;
mod derives;
mod discriminator;
mod editor;
mod field;
mod field_check;
mod foreign_attributes;
pub(crate) mod function;
mod id_source;
mod names;
mod rename_all;
mod repeated;
mod source;
mod stored_struct;
mod type_shape;
mod variant_attributes;

use proc_macro2::{Span, TokenStream};
use syn::{Attribute, Field, Generics, Item, Meta, Type};

use crate::attribute::{Arguments, Syntax};
use crate::diagnostics::Diagnostics;

pub(crate) use checked::{behind_alias, checked, of_events, with_fields};
pub(crate) use children::{CHILD_KEYS, ChildField};
pub(crate) use children_code::ChildrenCode;
pub(crate) use column::{Column, ColumnKind, Role, check_distinct, reject_keys};
pub(crate) use column_code::{add_names, bounds, default_fields, is_option, probe};
pub(crate) use comparison::{compare_fields, reject_skipped};
pub(crate) use defaults::serde_defaults;
pub(crate) use derives::{SerdeDerives, lists};
pub(crate) use editor::{for_editors, with_completion};
pub(crate) use field::{AnnotatedField, COLUMN_KEYS, find_id, read_runtime};
pub(crate) use field_check::{FieldChecks, alias, declare_checked};
pub(crate) use foreign_attributes::{
    arguments_of, check_renames, names_its_column, renamed_to, validate_own,
    without_field_attributes,
};
pub(crate) use id_source::IdSource;
pub(crate) use names::{
    check_consumer, check_identifier, check_name, check_qualified, name_hash, snake_case, unraw,
};
pub(crate) use rename_all::{label, read_rule};
pub(crate) use repeated::expand_once;
pub(crate) use source::Source;
pub(crate) use stored_struct::stored_struct;
pub(crate) use type_shape::{is_spelled_option, name_and_argument};
pub(crate) use variant_attributes::EnumAttribute;

/// The item's kind for error messages, such as "an enum".
pub(crate) fn kind(item: &Item) -> &'static str {
    match item {
        Item::Struct(item) => match item.fields {
            syn::Fields::Named(_) => "a struct with named fields",
            syn::Fields::Unnamed(_) => "a tuple struct",
            syn::Fields::Unit => "a struct without fields",
        },
        Item::Enum(_) => "an enum",
        Item::Union(_) => "a union",
        Item::Fn(_) => "a function",
        Item::Trait(_) => "a trait",
        Item::Impl(_) => "an impl block",
        Item::Mod(_) => "a module",
        Item::Type(_) => "a type alias",
        Item::Const(_) => "a constant",
        Item::Static(_) => "a static",
        Item::Use(_) => "a `use`",
        _ => "another item",
    }
}

/// The item's keyword and name, to report errors on instead of the whole body.
pub(crate) fn head(item: &Item) -> TokenStream {
    use quote::quote;
    match item {
        Item::Struct(item) => {
            let (keyword, name) = (item.struct_token, &item.ident);
            quote!(#keyword #name)
        }
        Item::Enum(item) => {
            let (keyword, name) = (item.enum_token, &item.ident);
            quote!(#keyword #name)
        }
        Item::Union(item) => {
            let (keyword, name) = (item.union_token, &item.ident);
            quote!(#keyword #name)
        }
        Item::Fn(item) => {
            let (keyword, name) = (item.sig.fn_token, &item.sig.ident);
            quote!(#keyword #name)
        }
        Item::Trait(item) => {
            let (keyword, name) = (item.trait_token, &item.ident);
            quote!(#keyword #name)
        }
        Item::Impl(item) => {
            let keyword = item.impl_token;
            quote!(#keyword)
        }
        Item::Mod(item) => {
            let (keyword, name) = (item.mod_token, &item.ident);
            quote!(#keyword #name)
        }
        other => quote!(#other),
    }
}

/// Reports type, lifetime and const parameters.
pub(crate) fn reject_generics(generics: &Generics, attribute: &str, diagnostics: &Diagnostics) {
    if !generics.params.is_empty() {
        diagnostics.error(
            &generics.params,
            format!("`#[{attribute}]` does not support generic parameters; use concrete types"),
        );
    }
}

/// Reports `upcast_from` on version 1.
pub(crate) fn check_upcast(old: Option<&Type>, version: Option<u32>, diagnostics: &Diagnostics) {
    if let (Some(old), Some(1)) = (old, version) {
        diagnostics.error(
            old,
            "version 1 has no older version; remove `upcast_from`, or increase `version`",
        );
    }
}

/// Reads all `#[attribute(...)]` of a field.
pub(crate) fn field_arguments(
    field: &Field,
    syntax: &Syntax,
    diagnostics: &Diagnostics,
) -> Arguments {
    own_arguments(&field.attrs, syntax, diagnostics)
}

/// Reads all `#[attribute(...)]` of a field or a variant.
pub(crate) fn own_arguments(
    attributes: &[Attribute],
    syntax: &Syntax,
    diagnostics: &Diagnostics,
) -> Arguments {
    let mut arguments = Arguments::default();
    for attribute in attributes {
        if !attribute.path().is_ident(syntax.attribute) {
            continue;
        }
        match &attribute.meta {
            Meta::List(list) if !list.tokens.is_empty() => {
                arguments.extend(list.tokens.clone(), syntax, diagnostics);
            }
            Meta::List(_) | Meta::Path(_) => diagnostics.error(
                attribute,
                format!("missing arguments; {}", syntax.supported_keys()),
            ),
            Meta::NameValue(_) => diagnostics.error(
                attribute,
                format!(
                    "write the arguments in parentheses; {}",
                    syntax.supported_keys()
                ),
            ),
        }
    }
    arguments
}

/// Reports `#[cfg]` on a field: the attribute on the item runs before `#[cfg]` is evaluated.
pub(crate) fn reject_conditional(field: &Field, diagnostics: &Diagnostics) {
    for attribute in &field.attrs {
        if attribute.path().is_ident("cfg") {
            diagnostics.error(
                attribute,
                "`#[cfg]` is not supported on a stored field; put it on the whole struct",
            );
        }
    }
}

/// Removes the attributes of the fields that only this crate reads.
pub(crate) fn strip_fields(item: &mut Item, attribute: &str) {
    let fields: Vec<&mut Field> = match item {
        Item::Struct(item) => item.fields.iter_mut().collect(),
        Item::Enum(item) => {
            for variant in &mut item.variants {
                strip(&mut variant.attrs, attribute);
            }
            item.variants
                .iter_mut()
                .flat_map(|variant| variant.fields.iter_mut())
                .collect()
        }
        Item::Union(item) => item.fields.named.iter_mut().collect(),
        _ => Vec::new(),
    };
    for field in fields {
        strip(&mut field.attrs, attribute);
    }
}

fn strip(attributes: &mut Vec<Attribute>, name: &str) {
    attributes.retain(|attribute| !attribute.path().is_ident(name));
}

/// A span for generated code, so that rustc reports its errors on the user's token at `span`. Lints
/// still see that a macro generated the code.
pub(crate) fn error_span(span: Span) -> Span {
    Span::call_site().located_at(span)
}
