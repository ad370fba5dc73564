//! The serde derives that an item still needs.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Attribute, Meta};

use crate::attribute::paths;
use crate::runtime_path::RuntimePath;

/// The serde derives to add to an item.
pub(crate) struct SerdeDerives {
    serialize: bool,
    deserialize: bool,
    crate_path: bool,
}

impl SerdeDerives {
    /// Adds no derives.
    pub(crate) fn none() -> Self {
        Self {
            serialize: false,
            deserialize: false,
            crate_path: false,
        }
    }

    /// Adds the derives that no `#[derive(...)]` of the item has.
    pub(crate) fn missing(attributes: &[Attribute]) -> Self {
        let derived = |name: &str| {
            lists(attributes, "derive")
                .flat_map(paths)
                .any(|path| path.segments.last().is_some_and(|last| last.ident == name))
        };
        let (serialize, deserialize) = (!derived("Serialize"), !derived("Deserialize"));
        let crate_path = (serialize || deserialize)
            && !lists(attributes, "serde")
                .any(|tokens| tokens.into_iter().any(|token| token.to_string() == "crate"));
        Self {
            serialize,
            deserialize,
            crate_path,
        }
    }

    /// Whether the item has neither derive.
    pub(crate) fn adds_both(&self) -> bool {
        self.serialize && self.deserialize
    }

    /// The attributes to add above the item's own: `#[serde(...)]` must come after its derive.
    pub(crate) fn attributes(&self, runtime: &RuntimePath) -> TokenStream {
        let serde = quote!(#runtime::on_conflict_remove_your_derive_of);
        let serialize = self.serialize.then(|| quote!(#[derive(#serde::Serialize)]));
        let deserialize = self
            .deserialize
            .then(|| quote!(#[derive(#serde::Deserialize)]));
        let path = runtime.private_text("serde");
        let crate_path = self.crate_path.then(|| quote!(#[serde(crate = #path)]));
        quote!(#serialize #deserialize #crate_path)
    }
}

/// The arguments of each attribute with this name.
pub(crate) fn lists<'a>(
    attributes: &'a [Attribute],
    name: &'a str,
) -> impl Iterator<Item = TokenStream> + 'a {
    attributes
        .iter()
        .filter_map(move |attribute| match &attribute.meta {
            Meta::List(list) if list.path.is_ident(name) => Some(list.tokens.clone()),
            _ => None,
        })
}

#[cfg(test)]
mod tests {
    use syn::{ItemStruct, parse_quote};

    use super::*;

    fn added(item: &ItemStruct) -> String {
        SerdeDerives::missing(&item.attrs)
            .attributes(&RuntimePath::default())
            .to_string()
    }

    #[test]
    fn both_derives_are_added() {
        let tokens = added(&parse_quote! { #[derive(Debug, Clone)] struct A; });
        assert!(tokens.contains("Serialize") && tokens.contains("Deserialize"));
        assert!(tokens.contains("serde (crate = "));
    }

    #[test]
    fn only_the_missing_derive_is_added() {
        let tokens = added(&parse_quote! { #[derive(Debug, serde::Serialize)] struct A; });
        assert!(!tokens.contains("Serialize)") && tokens.contains("Deserialize"));
    }

    #[test]
    fn existing_derives_are_not_repeated() {
        let tokens = added(&parse_quote! {
            #[derive(Serialize)] #[derive(serde::Deserialize)] struct A;
        });
        assert!(tokens.is_empty());
    }

    #[test]
    fn an_existing_serde_path_is_kept() {
        let tokens = added(&parse_quote! { #[serde(crate = "my_serde")] struct A; });
        assert!(!tokens.contains("crate ="));
    }
}
