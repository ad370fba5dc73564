//! A private copy of the user's item, from which serde derives functions that build the item without its rule.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Ident, Visibility};

use crate::item::unraw;

use super::has_key;

/// The name of the copy. It differs for each type, because the runtime recognises a recursive type by its name.
pub(super) fn name(ident: &Ident) -> Ident {
    format_ident!("__Unchecked{}", unraw(ident))
}

/// The copy, with `derives` and the item's attributes for serde.
pub(super) fn declare(item: &DeriveInput, derives: &TokenStream) -> TokenStream {
    let mut copy = item.clone();
    (copy.ident, copy.vis) = (name(&item.ident), Visibility::Inherited);
    retain_attributes(&mut copy, |attribute| attribute.path().is_ident("serde"));
    if let Data::Enum(data) = &mut copy.data {
        for variant in &mut data.variants {
            variant.discriminant = None;
        }
    }
    let (remote, name) = (item.ident.to_string(), unraw(&item.ident));
    let rename = (!has_key(&item.attrs, "serde", "rename")).then(|| quote!(rename = #name));
    quote! {
        #derives
        #[serde(remote = #remote, #rename)]
        #[allow(dead_code, nonstandard_style, clippy::all, clippy::pedantic)]
        #copy
    }
}

/// Filters the attributes of the item, its variants and its fields.
pub(super) fn retain_attributes(item: &mut DeriveInput, mut keep: impl FnMut(&Attribute) -> bool) {
    item.attrs.retain(&mut keep);
    let mut fields = Vec::new();
    match &mut item.data {
        Data::Struct(data) => fields.extend(&mut data.fields),
        Data::Enum(data) => {
            for variant in &mut data.variants {
                variant.attrs.retain(&mut keep);
                fields.extend(&mut variant.fields);
            }
        }
        Data::Union(_) => {}
    }
    for field in fields {
        field.attrs.retain(&mut keep);
    }
}
