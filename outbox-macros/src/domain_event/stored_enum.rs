//! Checks of an enum that is stored as one event, but looks as if each variant were an event of its own.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::{Attribute, Item, Type};

use crate::diagnostics::Diagnostics;
use crate::item::function::{contains_word, inner_type};
use crate::output::register;
use crate::runtime_path::RuntimePath;

use super::transparent::attribute_on_variant;

/// Reports `#[domain_event]` on a variant.
pub(super) fn check_variants(item: &Item, diagnostics: &Diagnostics) {
    if let Item::Enum(item) = item
        && let Some(attribute) = attribute_on_variant(item)
    {
        diagnostics.error(
            attribute,
            "a variant has no name or version of its own, because the enum is stored as one event; remove this \
             attribute. For an event in each variant, wrap structs in an enum with `#[domain_event(transparent)]`",
        );
    }
}

/// Registers the events in the variants' fields, so that the start can check their handlers. Only rustc knows
/// whether a field is an event, so other types get an empty name.
pub(super) fn register_fields(
    item: &Item,
    name: &str,
    runtime: &RuntimePath,
) -> Option<TokenStream> {
    let Item::Enum(item) = item else {
        return None;
    };
    let is_always = |attributes: &[Attribute]| {
        let mut paths = attributes.iter().map(Attribute::path);
        !paths.any(|path| path.is_ident("cfg") || path.is_ident("cfg_attr"))
    };
    let variants = item.variants.iter().filter(|one| is_always(&one.attrs));
    let types: Vec<_> = variants
        .flat_map(|variant| &variant.fields)
        .filter(|field| is_always(&field.attrs))
        .map(|field| inner_type(&field.ty, "Box").unwrap_or_else(|| field.ty.clone()))
        .filter(|ty| matches!(ty, Type::Path(_) | Type::Group(_)))
        .filter(|ty| !contains_word(ty.to_token_stream(), "Self"))
        .collect();
    let names = quote!({
        #[allow(unused_imports)]
        use #runtime::NotAnEvent as _;
        #[allow(deprecated)]
        const __NAMES: &[&::core::primitive::str] = &[#(#runtime::DeclaredEvent::<#types>::NAME),*];
        __NAMES
    });
    (!types.is_empty())
        .then(|| register(runtime, quote!(#runtime::EventsInVariants(#name, #names))))
}
