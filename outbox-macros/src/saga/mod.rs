//! `#[saga]`. `state.rs` handles the struct, and the other files handle the `impl`.

mod attr;
mod body;
mod checked_state;
mod events;
mod expand;
mod method;
mod model;
mod state;
#[cfg(test)]
mod tests;
mod validate;

use proc_macro2::TokenStream;
use quote::ToTokens;
use syn::{Item, ItemImpl};

use crate::diagnostics::Diagnostics;
use crate::output;

use self::attr::SagaAttribute;

pub(crate) fn saga(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    match syn::parse2(tokens.clone()) {
        Ok(Item::Impl(item)) => methods(arguments, item),
        Ok(item) => state::state(arguments, item),
        Err(error) => output::unparsable(tokens, &error),
    }
}

fn methods(arguments: TokenStream, mut item: ItemImpl) -> TokenStream {
    let diagnostics = Diagnostics::new();
    let attribute = SagaAttribute::read(arguments, &diagnostics);
    let saga = validate::validate(&mut item, &attribute, &diagnostics);
    let error = diagnostics.first_error();
    let state = match &error {
        Some(error) => checked_state::invalid_type(&item.self_ty, error, &attribute.runtime),
        None => checked_state::state_type(&item.self_ty, &attribute.runtime),
    };
    if saga.is_some() {
        checked_state::use_in_contexts(&mut item, &state);
    }
    output::assemble(
        item.to_token_stream(),
        saga.as_ref(),
        diagnostics,
        |saga| expand::expand(saga, &attribute),
        || match (&saga, &error) {
            (Some(saga), Some(error)) => expand::stubs(saga, &state, error, &attribute.runtime),
            _ => TokenStream::new(),
        },
    )
}
