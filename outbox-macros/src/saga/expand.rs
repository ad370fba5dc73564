//! The generated code of a saga's `impl`.

use std::time::Duration;

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote, quote_spanned};
use syn::Ident;
use syn::spanned::Spanned;

use crate::item::function::text;
use crate::item::{checked, error_span, unraw};
use crate::output::{describe, option, register, required_states, state_argument};
use crate::runtime_path::RuntimePath;

use super::attr::SagaAttribute;
use super::checked_state::state_type;
use super::model::{Event, Role, Saga};

pub(super) fn expand(saga: &Saga, attribute: &SagaAttribute) -> TokenStream {
    let Saga { ty, rust_name, .. } = saga;
    let runtime = &attribute.runtime;
    let state = state_type(ty, runtime);
    let constants = constants(saga, runtime);
    let registration = registration(saga, attribute);
    let timeouts = saga
        .timeouts
        .iter()
        .map(|timeout| closure(saga, &timeout.method, &quote!(__state), runtime));
    let mut states = Vec::from_iter(saga.states.values().flatten().cloned());
    states.sort_by_key(text);
    states.dedup_by_key(|state| text(state));
    let states = required_states(&states, runtime);
    let events = saga
        .events
        .iter()
        .map(|event| on_event(saga, event, attribute));
    let handlers = saga
        .events
        .iter()
        .map(|event| register_handler(saga, event, attribute));
    let register_saga = register(runtime, quote!(<__State as #runtime::Saga>::REGISTRATION));
    let location = location(rust_name);
    let register_timeouts = register(
        runtime,
        quote!(#runtime::saga_timeouts::<__State>(#location)),
    );
    let facts = facts(saga, attribute);
    quote! {
        #constants

        const _: () = {
            type __State = #state;

            // An `impl` for `__State` would conflict with those of all sagas in dependent crates.
            #[automatically_derived]
            impl #runtime::Saga for #ty where __State: #runtime::SagaState {
                const REGISTRATION: #runtime::SagaRegistration = #registration;
                const TIMEOUTS: &'static [#runtime::TimeoutMethod<Self>] = &[#(#timeouts),*];
            }

            #states
            #(#events)*
            #register_saga
            #register_timeouts
            #(#handlers)*
            #facts
        };
    }
}

/// Implementations for a saga with errors. They accept every event.
pub(super) fn stubs(
    saga: &Saga,
    ty: &TokenStream,
    error: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    let constants = constants(saga, runtime);
    quote! {
        #constants

        #[automatically_derived]
        impl #runtime::Saga for #ty {
            const REGISTRATION: #runtime::SagaRegistration = #error;
            const TIMEOUTS: &'static [#runtime::TimeoutMethod<Self>] = &[];
        }

        #[automatically_derived]
        impl<__E> #runtime::On<__E> for #ty {
            const METHOD: ::core::option::Option<#runtime::Method<Self, __E>> = #error;
            const AFTER_END: ::core::option::Option<#runtime::AfterEndMethod<Self, __E>> = #error;

            fn correlate(_: &__E) -> Self::Id {
                ::core::unreachable!()
            }
        }
    }
}

fn constants(saga: &Saga, runtime: &RuntimePath) -> TokenStream {
    let ty = &saga.ty;
    let constants = saga.timeouts.iter().map(|timeout| {
        let (name, constant) = (unraw(&timeout.method), &timeout.constant);
        let documentation = format!("The timeout that calls `{name}`.");
        // A release can handle a timeout that only earlier releases schedule.
        quote! {
            #[doc = #documentation]
            #[allow(dead_code)]
            pub const #constant: #runtime::Timeout<Self> = #runtime::Timeout::new(#name);
        }
    });
    quote!(impl #ty { #(#constants)* })
}

fn registration(saga: &Saga, attribute: &SagaAttribute) -> TokenStream {
    let SagaAttribute {
        consumer,
        is_restartable,
        is_unique_across_tenants,
        needs_tenant,
        ignores_after_end,
        runtime,
        ..
    } = attribute;
    let duration = |duration: Duration| {
        let (seconds, nanos) = (duration.as_secs(), duration.subsec_nanos());
        quote!(::core::time::Duration::new(#seconds, #nanos))
    };
    let overdue_after = option(attribute.overdue_after.map(duration));
    let ignores_without_start = option(attribute.ignores_without_start.map(duration));
    let timeouts = saga.timeouts.iter().map(|timeout| {
        let (name, former) = (unraw(&timeout.method), &timeout.renamed_from);
        quote!((#name, &[#(#former),*]))
    });
    let undos = saga
        .undos
        .iter()
        .filter(|_| !attribute.is_unordered)
        .map(|(request, undo)| quote!((#request, #undo)));
    quote! {
        #runtime::SagaRegistration {
            name: #consumer,
            versions: (
                <Self as #runtime::SagaState>::OLDEST_VERSION,
                <Self as #runtime::SagaState>::VERSION,
            ),
            is_restartable: #is_restartable,
            ignores_after_end: #ignores_after_end,
            ignores_without_start: #ignores_without_start,
            overdue_after: #overdue_after,
            is_unique_across_tenants: #is_unique_across_tenants,
            needs_tenant: #needs_tenant,
            decode: |__version, __json| <Self as #runtime::SagaState>::decode(__version, __json).map(::core::mem::drop),
            trace: #runtime::trace::<Self>,
            id_text: #runtime::id_text::<Self>,
            events: <Self as #runtime::SagaState>::EVENTS,
            states: __states,
            timeouts: &[#(#timeouts),*],
            undos: &[#(#undos),*],
            file: ::core::file!(),
            line: ::core::line!(),
        }
    }
}

/// Calls a method with the arguments `first`, the context and its states. It also accepts a method with `&self`.
fn closure(saga: &Saga, name: &Ident, first: &TokenStream, runtime: &RuntimePath) -> TokenStream {
    let states = saga.states.get(name).into_iter().flatten();
    let states = states.map(|state| state_argument(state, &quote!(__given), runtime));
    quote! {
        |#first, __saga, __given| ::core::result::Result::Ok(Self::#name(#first, __saga, #(#states),*))
    }
}

fn on_event(saga: &Saga, event: &Event, attribute: &SagaAttribute) -> TokenStream {
    let ty = &event.ty;
    let span = error_span(ty.span());
    let runtime = &attribute.runtime.at(span);
    let step = |name| closure(saga, name, &quote!(__state, __event), runtime);
    let method = option(event.method.as_ref().map(|(role, name)| {
        let (variant, closure) = match role {
            Role::Start => (
                quote!(Start),
                closure(saga, name, &quote!(__event), runtime),
            ),
            _ => (quote!(Step), step(name)),
        };
        quote!(#runtime::Method::#variant(#closure))
    }));
    let after_end = option(event.after_end.as_ref().map(step));
    let saga = &saga.ty;
    let correlate = correlate(event, attribute.correlate.clone(), runtime);
    quote_spanned! {span=>
        #[automatically_derived]
        impl #runtime::On<#ty> for #saga where __State: #runtime::SagaState {
            const METHOD: ::core::option::Option<#runtime::Method<Self, #ty>> = #method;
            const AFTER_END: ::core::option::Option<#runtime::AfterEndMethod<Self, #ty>> = #after_end;
            #correlate
        }
    }
}

fn correlate(event: &Event, mut field: Option<Ident>, runtime: &RuntimePath) -> TokenStream {
    let ty = &event.ty;
    let span = error_span(ty.span());
    if let Some(expression) = &event.correlate {
        let argument = event_variable(expression.to_token_stream())
            .unwrap_or_else(|| Ident::new("event", span));
        return quote! {
            #[allow(unused_variables)]
            fn correlate(#argument: &#ty) -> Self::Id {
                #expression
            }
        };
    }
    if let Some(field) = &mut field {
        field.set_span(span);
    }
    quote_spanned! {span=>
        fn correlate(__event: &#ty) -> Self::Id {
            let __event = #runtime::AddFieldOrCorrelateAttribute::new(__event);
            #runtime::CorrelationField::<Self::Id>::to_id(&__event.#field)
        }
    }
}

/// The user's own `event` token. Another one would not resolve if the expression is an argument of `macro_rules!`.
fn event_variable(tokens: TokenStream) -> Option<Ident> {
    tokens.into_iter().find_map(|token| match token {
        TokenTree::Ident(ident) if ident == "event" => Some(ident),
        TokenTree::Group(group) => event_variable(group.stream()),
        _ => None,
    })
}

fn register_handler(saga: &Saga, event: &Event, attribute: &SagaAttribute) -> TokenStream {
    let runtime = &attribute.runtime;
    let key = correlation_text(event, attribute);
    // Another expression can change without changing its result.
    let key = if key.contains(['(', ':', '!']) {
        ""
    } else {
        &key
    };
    let method = event.method.as_ref().map(|(_, name)| name);
    let method = method
        .or(event.after_end.as_ref())
        .map(unraw)
        .unwrap_or_default();
    let location = location(&format!("{}::{method}", saga.rust_name));
    let event = checked(&event.ty, "DomainEvent", "VERSION", runtime);
    register(
        runtime,
        quote!(#runtime::saga_handler::<__State, #event>(#key, #location)),
    )
}

/// The arguments `function`, `file` and `line` of a handler.
fn location(name: &str) -> TokenStream {
    quote!(
        ::core::concat!(::core::module_path!(), "::", #name),
        ::core::file!(),
        ::core::line!()
    )
}

/// The expression of `correlate`, as a template.
fn correlation_text(event: &Event, attribute: &SagaAttribute) -> String {
    let field = &attribute.correlate;
    let expression = event
        .correlate
        .as_ref()
        .map_or_else(|| quote!(event.#field), ToTokens::to_token_stream);
    // The spaces between tokens depend on the compiler's version.
    format!("{{{expression}}}").replace(char::is_whitespace, "")
}

fn facts(saga: &Saga, attribute: &SagaAttribute) -> Option<TokenStream> {
    let runtime = &attribute.runtime;
    let steps = saga.events.iter().map(|event| {
        let template = correlation_text(event, attribute);
        let event = checked(&event.ty, "DomainEvent", "VERSION", runtime);
        quote!(#runtime::facts::StepFacts::of::<__State, #event>(#template))
    });
    describe(
        runtime,
        &saga.rust_name,
        |path| quote!(SagaFacts::of::<__State>(#path, &[#(#steps),*])),
    )
}
