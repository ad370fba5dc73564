//! `#[external_call]`, and its short form `#[job]`.

mod attr;
mod expand;
mod model;
mod queue;
mod rate;
mod validate;

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::idempotent_handler::empty_handler;
use crate::output;

use self::attr::CallAttribute;

pub(crate) fn external_call(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    generate(arguments, tokens, false)
}

pub(crate) fn job(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    generate(arguments, tokens, true)
}

fn generate(arguments: TokenStream, tokens: TokenStream, is_job: bool) -> TokenStream {
    let item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let attribute = CallAttribute::read(arguments, is_job, &diagnostics);
    let model = validate::validate(&item, &attribute, &diagnostics);
    // The handler's `after` needs a type of this name.
    let stub = match (&item, diagnostics.first_error()) {
        (Item::Fn(function), Some(error)) if function.sig.receiver().is_none() => {
            let (visibility, ident) = (&function.vis, &function.sig.ident);
            let runtime = &attribute.runtime;
            quote! {
                #[allow(non_camel_case_types)]
                #visibility enum #ident {}

                impl<__Answer> #runtime::Returns<__Answer> for #ident {
                    const CODEC: #runtime::AnswerCodec<__Answer> = #error;
                }

                impl<__Event> #runtime::CallFor<__Event> for #ident {
                    const REGISTRATION: &'static #runtime::CallRegistration = #error;
                }
            }
        }
        _ => TokenStream::new(),
    };
    output::assemble(
        item.to_token_stream(),
        model,
        diagnostics,
        |call| {
            let mut code = expand::expand(call, &attribute.runtime);
            if let (Some(arguments), Some(name)) = (attribute.handler, attribute.name) {
                code.extend(empty_handler(
                    arguments,
                    &call.ident,
                    name,
                    &call.event,
                    attribute.runtime,
                ));
            }
            code
        },
        || stub,
    )
}
