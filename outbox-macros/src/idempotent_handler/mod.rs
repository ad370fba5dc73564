//! `#[idempotent_handler]`.

pub(crate) mod after;
mod attr;
mod batch;
mod body;
mod bounds;
mod check;
mod expand;
mod function;
mod model;
mod signature;
mod validate;

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::output;

use self::attr::HandlerAttribute;
use self::model::Database;

pub(crate) fn idempotent_handler(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    let mut item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let attribute = HandlerAttribute::read(arguments, &diagnostics);
    let mut model = validate::validate(&item, &attribute, &diagnostics);
    let mut check = None;
    if let (Item::Fn(function), Some(handler)) = (&mut item, &mut model) {
        function::explain_transaction_end(function, &attribute.runtime);
        if let Database::Generic(_, generics) = &mut handler.signature.database {
            check = bounds::complete(function, &attribute.runtime, &diagnostics);
            **generics = function.sig.generics.clone();
        }
    }
    let item = match &mut item {
        Item::Fn(function) => {
            batch::borrow_slice(function);
            function::with_generics(function)
        }
        other => other.to_token_stream(),
    };
    output::assemble(
        quote!(#item #check),
        model,
        diagnostics,
        |handler| expand::expand(handler, &attribute.runtime),
        // No other code uses the generated code, so it needs no stubs.
        TokenStream::new,
    )
}
