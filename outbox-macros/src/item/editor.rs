//! Code that only rust-analyzer reads. `docs/decisions/editors.md` has the reasons.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::Item;

/// A mention of the user's types in which rust-analyzer completes and renames. rustc drops it, so it adds no error.
pub(crate) fn for_editors(types: impl IntoIterator<Item = impl ToTokens>) -> TokenStream {
    let types = types.into_iter();
    quote! {
        #[cfg(any())]
        type __ForEditors = (#(#types,)*);
    }
}

/// The item, after a mention of the types of its fields.
///
/// rust-analyzer completes at the first mention of a type, but skips an item with a derive. The rest of the generated
/// code depends on the type's spelling, so no later mention is reliable.
pub(crate) fn with_completion(item: &Item) -> TokenStream {
    let fields = match item {
        Item::Struct(item) => Vec::from_iter(&item.fields),
        Item::Enum(item) => Vec::from_iter(item.variants.iter().flat_map(|one| &one.fields)),
        _ => Vec::new(),
    };
    let mention = for_editors(fields.iter().map(|field| &field.ty));
    quote!(#mention #item)
}
