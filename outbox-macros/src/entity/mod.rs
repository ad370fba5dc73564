//! `#[entity]`.

mod attr;
mod expand;
mod model;
mod validate;

use proc_macro2::TokenStream;
use quote::ToTokens;
use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::item::strip_fields;
use crate::{fallback, output};

use self::attr::EntityAttribute;

pub(crate) fn entity(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    let item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let attribute = EntityAttribute::read(arguments, &diagnostics);
    let model = validate::validate(&item, &diagnostics);
    let mut bare = item.clone();
    strip_fields(&mut bare, "entity");
    output::assemble(
        bare.to_token_stream(),
        model,
        diagnostics,
        |entity| expand::expand(entity, &attribute.runtime),
        || fallback::entity(&item, &attribute.runtime),
    )
}
