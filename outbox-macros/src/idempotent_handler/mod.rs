//! `#[idempotent_handler]`.

pub(crate) mod after;
mod assertions;
mod attr;
mod batch;
mod body;
mod bounds;
mod check;
mod expand;
mod failure_event;
mod function;
mod model;
mod signature;
mod validate;

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::{Ident, Item, LitStr, Type, parse_quote};

use crate::diagnostics::Diagnostics;
use crate::output;
use crate::runtime_path::RuntimePath;

use self::attr::HandlerAttribute;
use self::model::Database;

pub(crate) fn idempotent_handler(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    let item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let attribute = HandlerAttribute::read(arguments, &diagnostics);
    generate(item, &attribute, diagnostics)
}

/// The handler for `handler(..)` of the external call with this function and name.
pub(crate) fn empty_handler(
    arguments: TokenStream,
    call: &Ident,
    name: LitStr,
    event: &Type,
    runtime: RuntimePath,
) -> TokenStream {
    let diagnostics = Diagnostics::new();
    let mut attribute = HandlerAttribute::read(arguments, &diagnostics);
    if let Some(other) = attribute.after.replace(call.clone().into()) {
        diagnostics.error(other, "this handler follows its own call; remove `after`");
    }
    if let Some(check) = attribute.check.take() {
        let message = format!(
            "`{}` can't be combined with an external call, because the call is made before a message is skipped; move \
             it to a handler that raises an event, and make the call for that event",
            check.key
        );
        diagnostics.error(&check.key, message);
    } else if let Some(grouped) = attribute.grouped.take() {
        diagnostics.error(grouped, "an external call is made for one message at a time; remove `grouped`, and set the call's `concurrency` for parallel calls");
    }
    if std::mem::take(&mut attribute.is_key_missing) {
        diagnostics.error(
            call,
            "missing idempotency key; write `handler(key = \"{message_id}\")`",
        );
    }
    attribute.consumer.get_or_insert(name);
    // With the name of the call's function, errors at startup name that function.
    let function = parse_quote! {
        async fn #call<__DB: #runtime::Backend>(
            _: #runtime::Envelope<#event>,
            _: &mut #runtime::UnitOfWork<'_, __DB>,
        ) -> ::core::result::Result<(), #runtime::HandlerError> {
            ::core::result::Result::Ok(())
        }
    };
    (attribute.runtime, attribute.is_empty) = (runtime, true);
    let handler = generate(function, &attribute, diagnostics);
    quote!(const _: () = { #handler };)
}

fn generate(mut item: Item, attribute: &HandlerAttribute, diagnostics: Diagnostics) -> TokenStream {
    let mut model = validate::validate(&item, attribute, &diagnostics);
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
