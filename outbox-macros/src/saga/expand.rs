//! The generated code of a saga's `impl`.

use std::time::Duration;

use proc_macro2::TokenStream;
use quote::quote;

use crate::item::function::text;
use crate::item::{of_events, unraw};
use crate::output::{describe, option, register, required_states};
use crate::runtime_path::RuntimePath;

use super::attr::SagaAttribute;
use super::checked_state::state_type;
use super::events::{assert_separate_enums, call, correlation_text, methods};
use super::model::{Event, Saga};

pub(super) fn expand(saga: &Saga, attribute: &SagaAttribute) -> TokenStream {
    let Saga { ty, rust_name, .. } = saga;
    let runtime = &attribute.runtime;
    let state = state_type(ty, runtime);
    let constants = constants(saga, runtime);
    let registration = registration(saga, attribute);
    let timeouts = saga
        .timeouts
        .iter()
        .map(|timeout| call(saga, &timeout.method, &quote!(__state), runtime));
    let mut states = Vec::from_iter(saga.states.values().flatten().cloned());
    states.sort_by_key(text);
    states.dedup_by_key(|state| text(state));
    let states = required_states(&states, runtime);
    let events = saga
        .events
        .iter()
        .map(|event| methods(saga, event, attribute));
    let assertion = assert_separate_enums(saga, runtime);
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
    let facts = describe(
        runtime,
        rust_name,
        |path| quote!(SagaFacts::of::<__State>(#path)),
    );
    quote! {
        #constants

        const _: () = {
            type __State = #state;

            // An `impl` for `__State` would conflict with those of all sagas in dependent crates.
            #[automatically_derived]
            impl #runtime::Saga for #ty where __State: #runtime::SagaState {
                const REGISTRATION: #runtime::SagaRegistration = #registration;
                const TIMEOUTS: &'static [#runtime::TimeoutMethod<Self>] = &[#(|__state, __saga, __given| #timeouts),*];
                const METHODS: &'static [#runtime::EventMethods<Self>] = &[#(#events),*];
            }

            #states
            #assertion
            #register_saga
            #register_timeouts
            #(#handlers)*
            #facts
        };
    }
}

/// Implementations for a saga with errors.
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
            const METHODS: &'static [#runtime::EventMethods<Self>] = &[];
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

fn register_handler(saga: &Saga, event: &Event, attribute: &SagaAttribute) -> TokenStream {
    let runtime = &attribute.runtime;
    let key = correlation_text(event, attribute);
    // Another expression can change without changing its result.
    let key = if key.contains(['(', ':', '!']) {
        ""
    } else {
        &key
    };
    let mut names = [&event.start, &event.step, &event.after_end]
        .into_iter()
        .flatten();
    let method = names.next().map(unraw).unwrap_or_default();
    let location = location(&format!("{}::{method}", saga.rust_name));
    let [first, wrapped] = ["__FIRST", "__WRAPPED"].map(|item| of_events(&event.ty, item, runtime));
    register(
        runtime,
        quote!(#runtime::saga_handler::<__State>(&#first, #wrapped, #key, #location)),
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
