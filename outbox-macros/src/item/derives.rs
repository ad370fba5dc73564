//! The serde derives that an item still needs.

use proc_macro2::{Span, TokenStream};
use quote::quote;
use syn::{Attribute, Meta};

use crate::attribute::paths;
use crate::runtime_path::RuntimePath;

use super::Source;

/// The serde derives to add to an item.
pub(crate) struct SerdeDerives {
    serialize: bool,
    deserialize: bool,
    crate_path: bool,
    is_deserialize_above: bool,
}

impl SerdeDerives {
    /// Adds no derives.
    pub(crate) fn none() -> Self {
        Self {
            serialize: false,
            deserialize: false,
            crate_path: false,
            is_deserialize_above: false,
        }
    }

    /// Adds the derives that no `#[derive(...)]` of the item has.
    pub(crate) fn missing(attributes: &[Attribute]) -> Self {
        let above = serde_derives_above().unwrap_or_default();
        let is_above = |name: &str| above.iter().any(|derive| derive == name);
        let derived = |name: &str| {
            is_above(name)
                || lists(attributes, "derive")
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
            is_deserialize_above: is_above("Deserialize"),
        }
    }

    /// Whether `Deserialize` is derived above the attribute, where it ignores what the attribute adds to the item.
    pub(crate) fn is_deserialize_above(&self) -> bool {
        self.is_deserialize_above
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

/// The names of serde's derives above the running attribute.
fn serde_derives_above() -> Option<Vec<String>> {
    let source = Source::at(Span::call_site())?;
    let scopes = source
        .is_preceded_by("erialize")
        .then(|| source.scopes())??;
    let of_serde = |path| match scopes.resolve(path).split_once("::")? {
        ("serde" | "serde_derive", name) => Some(name.to_owned()),
        _ => None,
    };
    let derives = scopes.derives_above()?;
    Some(derives.iter().filter_map(of_serde).collect())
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
