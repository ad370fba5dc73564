//! The generated code around a handler.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Generics, Ident};

use crate::item::{error_span, of_events, unraw};
use crate::output::{
    describe, option, optional_duration, register, required_states, state_argument,
};
use crate::runtime_path::RuntimePath;
use crate::template::message_function;

use super::after;
use super::assertions;
use super::attr::Start;
use super::model::{Database, Handler};

pub(super) fn expand(handler: &Handler, runtime: &RuntimePath) -> TokenStream {
    let key = message_function(
        "__key",
        (&handler.template, &handler.literal),
        &handler.signature.event,
        runtime,
    );
    let states = required_states(&handler.signature.states, runtime);
    let after = handler
        .after
        .as_ref()
        .map(|path| after::declare(path, runtime));
    let call = call(handler, runtime);
    let assertions = assertions::of(handler, runtime);
    let registration = registration(handler, runtime);
    let facts = facts(handler, runtime);
    // Names in this block hide a handler of the same name, so they begin with `__`.
    quote! {
        const _: () = {
            #after
            #key
            #states
            #call
            #assertions
            #registration
            #facts
        };
    }
}

fn facts(handler: &Handler, runtime: &RuntimePath) -> Option<TokenStream> {
    describe(runtime, &unraw(&handler.ident), |path| {
        let (consumer, key) = (&handler.consumer, handler.literal.value());
        let (sequence, waits) = handler
            .check
            .as_ref()
            .and_then(|check| check.facts())
            .unzip();
        let (sequence, waits) = (option(sequence), waits.unwrap_or_default());
        quote! {
            HandlerFacts {
                path: #path,
                line: ::core::line!(),
                consumer: #consumer,
                key: #key,
                sequence: #sequence,
                waits_for_gaps: #waits,
            }
        }
    })
}

fn call(handler: &Handler, runtime: &RuntimePath) -> TokenStream {
    let Handler {
        ident, signature, ..
    } = handler;
    let event = &signature.event;
    let event_span = error_span(event.span());
    let at_event = runtime.at(event_span);
    let decode = quote_spanned!(event_span=> <#event as #at_event::EventSet>::__open);
    let (open, first) = match signature.takes_batch {
        true => (
            quote_spanned!(event_span=> #at_event::open_all(&__call.messages, #decode)?),
            quote_spanned!(error_span(ident.span())=> &__event),
        ),
        false => (
            quote_spanned!(event_span=> #at_event::open(__call.message, #decode)?),
            match signature.takes_reference {
                true => quote_spanned!(error_span(ident.span())=> &__event.event),
                false => quote_spanned!(error_span(ident.span())=> __event),
            },
        ),
    };
    let states = signature.states.iter().map(|state| {
        let states = quote_spanned!(error_span(state.span())=> __call.states);
        state_argument(state, &states, runtime)
    });
    let answer = signature.answer.iter().map(|answer| {
        let span = error_span(answer.span());
        let runtime = runtime.at(span);
        quote_spanned!(span=> <__After as #runtime::Returns<#answer>>::CODEC.decode(__call.answer)?)
    });
    let (generics, bounds, database) = match &signature.database {
        Database::Concrete(database) => (TokenStream::new(), None, database.to_token_stream()),
        Database::Generic(ident, generics) => (
            generics.params.to_token_stream(),
            generics.where_clause.as_ref(),
            ident.to_token_stream(),
        ),
    };
    let database_span = error_span(database.span());
    let at_database = runtime.at(database_span);
    let argument = quote_spanned!(database_span=> #at_database::HandlerCall<'call, #database>);
    // rustc reports a future that is not `Send` on the function's name, and an invalid error type on
    // the return type.
    let function_span = error_span(ident.span());
    let output_span = error_span(signature.output.span());
    let at_output = runtime.at(output_span);
    let outcome = quote_spanned! {output_span=>
        match #at_output::HandlerOutput::into_result(__outcome) {
            ::core::result::Result::Ok(()) => ::core::result::Result::Ok(()),
            ::core::result::Result::Err(error) => {
                let kind = (&#at_output::KindOf(&error)).failure_kind();
                ::core::result::Result::Err(#at_output::failed(kind, error))
            }
        }
    };
    let at_function = runtime.at(function_span);
    let body = quote_spanned! {function_span=>
        #at_function::Box::pin(async move {
            #[allow(unused_imports)]
            use #runtime::{KindUnknown as _, KindKnown as _};
            let __event = #open;
            let __outcome = #ident(#first, __call.unit_of_work, #(#answer,)* #(#states),*).await;
            #outcome
        })
    };
    let output =
        quote!(#runtime::BoxFuture<'call, ::core::result::Result<(), #runtime::HandlerError>>);
    if !signature.takes_batch {
        return quote! {
            fn __handle<'call, #generics>(__call: #argument) -> #output #bounds { #body }
        };
    }
    let batch = quote_spanned!(database_span=> #at_database::BatchCall<'call, #database>);
    quote! {
        fn __handle_all<'call, #generics>(__call: #batch) -> #output #bounds { #body }
        fn __handle<'call, #generics>(__call: #argument) -> #output #bounds {
            __handle_all(#runtime::BatchCall::alone(__call))
        }
    }
}

fn registration(handler: &Handler, runtime: &RuntimePath) -> TokenStream {
    let Handler {
        ident,
        consumer,
        renamed_from,
        is_unique_across_tenants,
        needs_tenant,
        is_grouped,
        signature,
        ..
    } = handler;
    let event = &signature.event;
    let name = unraw(ident);
    let key_has_sequence = key_has(handler, "sequence");
    let (key_text, template) = (handler.literal.value(), key_template(handler, runtime));
    let (first, wrapped) = (
        of_events(event, "__FIRST", runtime),
        of_events(event, "__WRAPPED", runtime),
    );
    let versions = match &handler.versions {
        Some((versions, _)) => {
            let (start, end) = (versions.start(), versions.end());
            quote!((#start, #end))
        }
        None => quote!(#first.version_range()),
    };
    let start = match &handler.start {
        Some(Start(variant)) => quote!(::core::option::Option::Some(#runtime::Start::#variant)),
        None => quote!(::core::option::Option::None),
    };
    let (timeout, is_timeout_set) = (optional_duration(handler.timeout), handler.is_timeout_set);
    let after = match &handler.after {
        Some(after) => {
            let span = error_span(after.span());
            let runtime = runtime.at(span);
            quote_spanned!(span=> ::core::option::Option::Some(<__After as #runtime::CallFor<#event>>::REGISTRATION))
        }
        None => quote!(::core::option::Option::None),
    };
    let check = handler
        .check
        .iter()
        .map(|check| check.expand(event, runtime));
    let failure = handler
        .failure_event
        .iter()
        .map(|failure| failure.expand(event, runtime));
    let empty = handler.is_empty.then(|| quote!(&#runtime::EmptyHandler));
    let retry = handler.retry.map(|retry| retry.expand(runtime));
    let retry = retry.map(|rule| quote!(&#rule));
    let others = check.chain(failure).chain(empty).chain(retry);
    let entries = match &signature.database {
        Database::Concrete(database) => {
            let span = error_span(database.span());
            let runtime = runtime.at(span);
            let batch = signature.takes_batch.then(
                || quote_spanned!(span=> , &#runtime::BatchEntry::<#database> { call: __handle_all }),
            );
            quote_spanned!(span=> &[&#runtime::HandlerEntry::<#database> { call: __handle } #batch #(, #others)*])
        }
        Database::Generic(database, generics) => {
            let optional = |entry, call| optional_entry(database, generics, &entry, &call, runtime);
            let one = optional(quote!(HandlerEntry), quote!(__handle));
            if signature.takes_batch {
                let all = optional(quote!(BatchEntry), quote!(__handle_all));
                quote!(#runtime::handler_entries!(HandlerEntry = __handle, BatchEntry = __handle_all; #one; #all #(; #others)*))
            } else {
                quote!(#runtime::handler_entries!(HandlerEntry = __handle; #one #(; #others)*))
            }
        }
    };
    register(
        runtime,
        quote! {
            #runtime::HandlerRegistration {
                consumer: #consumer,
                renamed_from: &[#(#renamed_from),*],
                start: #start,
                event_type: #first.name,
                versions: #versions,
                timeout: #timeout,
                is_timeout_set: #is_timeout_set,
                after: #after,
                key: __key,
                key_text: #key_text,
                key_has_sequence: #key_has_sequence,
                template: #template,
                is_unique_across_tenants: #is_unique_across_tenants,
                needs_tenant: #needs_tenant,
                is_grouped: #is_grouped,
                decode: #first.decode,
                wrapped: #wrapped,
                states: __states,
                entries: #entries,
                function: ::core::concat!(::core::module_path!(), "::", #name),
                file: ::core::file!(),
                line: ::core::line!(),
            }
        },
    )
}

/// The entry for MySQL if the handler's bounds hold for it, so that enabling its feature fails no build. rustc prefers
/// an inherent constant to that of a trait.
fn optional_entry(
    database: &Ident,
    generics: &Generics,
    entry: &TokenStream,
    call: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    let (parameters, bounds) = (&generics.params, &generics.where_clause);
    let any = quote!(&'static (dyn ::core::any::Any + ::core::marker::Send + ::core::marker::Sync));
    quote! {
        #runtime::with_mysql!({
            struct __On<__T>(::core::marker::PhantomData<__T>);
            trait __Unsupported {
                const __ENTRY: #any = &();
            }
            impl<__T> __Unsupported for __On<__T> {}
            impl<#parameters> __On<#database> #bounds {
                const __ENTRY: #any = &#runtime::#entry::<#database> { call: #call::<#database> };
            }
            <__On<#runtime::MaybeMySql>>::__ENTRY
        })
    }
}

pub(super) fn key_has(handler: &Handler, field: &str) -> bool {
    handler.template.placeholders().any(|path| path == [field])
}

fn key_template(handler: &Handler, runtime: &RuntimePath) -> TokenStream {
    if key_has(handler, "message_id") {
        return quote!(::core::option::Option::None);
    }
    let (text, without_values) = (handler.literal.value(), handler.template.without_values());
    let is_shared = handler.is_key_shared;
    let can_collide =
        !(is_shared || key_has(handler, "event_type") || key_has(handler, "sequence"));
    quote! {
        ::core::option::Option::Some(#runtime::KeyTemplate {
            text: #text,
            without_values: #without_values,
            can_collide: #can_collide,
            is_shared: #is_shared,
        })
    }
}
