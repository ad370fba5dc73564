//! The output of a macro.

use std::time::Duration;

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Ident, Type};

use crate::diagnostics::Diagnostics;
use crate::item::{error_span, expand_once, unraw};
use crate::runtime_path::RuntimePath;

/// Runs `generate` for the attribute `name`, with the steps that all attributes share.
pub(crate) fn expand(
    name: &'static str,
    arguments: proc_macro::TokenStream,
    item: proc_macro::TokenStream,
    generate: fn(TokenStream, TokenStream) -> TokenStream,
) -> proc_macro::TokenStream {
    expand_once(name, arguments.into(), item.into(), generate).into()
}

/// The item with its generated code, or, if it has errors, with the errors and stub implementations.
pub(crate) fn assemble<M>(
    item: TokenStream,
    model: Option<M>,
    diagnostics: Diagnostics,
    expand: impl FnOnce(&M) -> TokenStream,
    stubs: impl FnOnce() -> TokenStream,
) -> TokenStream {
    match model {
        Some(model) if diagnostics.is_empty() => {
            let generated = expand(&model);
            quote!(#item #generated)
        }
        _ => {
            let errors = diagnostics.into_compile_errors();
            let stubs = stubs();
            quote!(#errors #item #stubs)
        }
    }
}

/// An item that syn can't parse, unchanged, with the error.
pub(crate) fn unparsable(item: TokenStream, error: &syn::Error) -> TokenStream {
    let error = error.to_compile_error();
    quote!(#error #item)
}

/// Registers a value in the runtime's inventory, where `App` finds it at startup.
pub(crate) fn register(runtime: &RuntimePath, registration: TokenStream) -> TokenStream {
    quote! {
        #runtime::inventory::submit! { #registration }
    }
}

/// Registers facts for the service description, if the program has `outbox-contracts`. `facts` gets the item's path.
pub(crate) fn describe(
    runtime: &RuntimePath,
    name: &str,
    facts: impl FnOnce(TokenStream) -> TokenStream,
) -> Option<TokenStream> {
    cfg!(feature = "event-versions").then(|| {
        let facts = facts(quote!(::core::concat!(::core::module_path!(), "::", #name)));
        register(runtime, quote!(#runtime::facts::#facts))
    })
}

/// Registers the fields with `skip` for the service description.
pub(crate) fn describe_skipped(
    owner: &Ident,
    fields: &[(Ident, Type)],
    runtime: &RuntimePath,
) -> Option<TokenStream> {
    let names = fields.iter().map(|(name, _)| unraw(name));
    describe(
        runtime,
        &unraw(owner),
        |path| quote!(SkippedFacts(#path, &[#(#names),*])),
    )
    .filter(|_| !fields.is_empty())
}

/// An expression of the type `Option`.
pub(crate) fn option(value: Option<impl quote::ToTokens>) -> TokenStream {
    match value {
        Some(value) => quote!(::core::option::Option::Some(#value)),
        None => quote!(::core::option::Option::None),
    }
}

/// An expression of the type `Duration`.
pub(crate) fn duration(duration: Duration) -> TokenStream {
    let (seconds, nanos) = (duration.as_secs(), duration.subsec_nanos());
    quote!(::core::time::Duration::new(#seconds, #nanos))
}

/// An expression of the type `Option<Duration>`.
pub(crate) fn optional_duration(value: Option<Duration>) -> TokenStream {
    option(value.map(duration))
}

/// The argument `State<#state>`, taken from the `States` in `states`.
pub(crate) fn state_argument(
    state: &Type,
    states: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    let span = error_span(state.span());
    let runtime = runtime.at(span);
    quote_spanned!(span=> #runtime::StateArgument::new(<#state as #runtime::StateValue>::extract(#states)?))
}

/// The function `__states`, which lists the states that a function needs.
pub(crate) fn required_states(states: &[Type], runtime: &RuntimePath) -> TokenStream {
    let states = states.iter().map(|state| {
        let span = error_span(state.span());
        let runtime = &runtime.at(span);
        quote_spanned!(span=> #runtime::StateRequirement::of::<#state>())
    });
    quote! {
        fn __states() -> #runtime::Vec<#runtime::StateRequirement> {
            <#runtime::Vec<_> as ::core::convert::From<_>>::from([#(#states),*])
        }
    }
}
