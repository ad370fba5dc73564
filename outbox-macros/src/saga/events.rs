//! The generated code that passes a message to the methods of a saga.

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote, quote_spanned};
use syn::Ident;
use syn::spanned::Spanned;

use crate::item::{error_span, of_events, with_fields};
use crate::output::{option, state_argument};
use crate::runtime_path::RuntimePath;

use super::attr::SagaAttribute;
use super::model::{Event, Saga};

/// Calls a method with the arguments `first`, the context and its states. It also accepts a method with `&self`.
pub(super) fn call(
    saga: &Saga,
    name: &Ident,
    first: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    let states = saga.states.get(name).into_iter().flatten();
    let states = states.map(|state| state_argument(state, &quote!(__given), runtime));
    quote!(::core::result::Result::Ok(Self::#name(#first, __saga, #(#states),*)))
}

/// The `EventMethods` for one type of event.
pub(super) fn methods(saga: &Saga, event: &Event, attribute: &SagaAttribute) -> TokenStream {
    let runtime = &attribute.runtime;
    let [first, wrapped, open] =
        ["__FIRST", "__WRAPPED", "__open"].map(|item| of_events(&event.ty, item, runtime));
    let decoded = quote!(&#runtime::open(__message, #open)?.event);
    let closure = |name: &Option<Ident>, state: TokenStream| {
        option(name.as_ref().map(|name| {
            let call = call(saga, name, &quote!(#state #decoded), runtime);
            quote!(|#state __message, __saga, __given| #call)
        }))
    };
    let start = closure(&event.start, TokenStream::new());
    let step = closure(&event.step, quote!(__state,));
    let after_end = closure(&event.after_end, quote!(__state,));
    let (correlation, correlate) = (
        correlation_text(event, attribute),
        correlate(event, attribute),
    );
    quote! {
        #runtime::EventMethods {
            first: &#first,
            wrapped: #wrapped,
            correlation: #correlation,
            correlate: |__message| {
                #correlate
                ::core::result::Result::Ok(__correlate(#decoded))
            },
            start: #start,
            step: #step,
            after_end: #after_end,
        }
    }
}

/// No rule could say which of two enums gets an event that both wrap.
pub(super) fn assert_separate_enums(saga: &Saga, runtime: &RuntimePath) -> Option<TokenStream> {
    let enums = saga
        .events
        .iter()
        .map(|event| of_events(&event.ty, "__WRAPPED", runtime));
    let is_separate = quote!(!#runtime::share_an_event(&[#(#enums),*]));
    let message = "two enums in the methods of this saga wrap the same event; take one of the enums, and the remaining \
                   events as structs";
    let span = error_span(saga.ty.span());
    (saga.events.len() > 1)
        .then(|| quote_spanned!(span=> const _: () = ::core::assert!(#is_separate, #message);))
}

/// Declares the variable `__correlate`, a function from the event to the id.
fn correlate(event: &Event, attribute: &SagaAttribute) -> TokenStream {
    let ty = &event.ty;
    let span = error_span(ty.span());
    let runtime = &attribute.runtime.at(span);
    if let Some(expression) = &event.correlate {
        let argument = event_variable(expression.to_token_stream())
            .unwrap_or_else(|| Ident::new("event", span));
        return quote! {
            #[allow(unused_variables, clippy::redundant_closure, clippy::redundant_closure_for_method_calls)]
            let __correlate: fn(&#ty) -> Self::Id = |#argument| #expression;
        };
    }
    let mut field = attribute.correlate.clone();
    if let Some(field) = &mut field {
        field.set_span(span);
    }
    let ty = with_fields(ty, "CorrelatedByField", runtime);
    let function = quote_spanned! {span=>
        |__event: &#ty| {
            let __event = #runtime::AddFieldOrCorrelateAttribute::new(__event);
            #runtime::CorrelationField::<Self::Id>::to_id(&__event.#field)
        }
    };
    quote!(let __correlate = #function;)
}

/// The user's own `event` token. Another one would not resolve if the expression is an argument of `macro_rules!`.
fn event_variable(tokens: TokenStream) -> Option<Ident> {
    tokens.into_iter().find_map(|token| match token {
        TokenTree::Ident(ident) if ident == "event" => Some(ident),
        TokenTree::Group(group) => event_variable(group.stream()),
        _ => None,
    })
}

/// The expression of `correlate`, as a template.
pub(super) fn correlation_text(event: &Event, attribute: &SagaAttribute) -> String {
    let field = &attribute.correlate;
    let expression = event
        .correlate
        .as_ref()
        .map_or_else(|| quote!(event.#field), ToTokens::to_token_stream);
    // The spaces between tokens depend on the compiler's version.
    format!("{{{expression}}}").replace(char::is_whitespace, "")
}
