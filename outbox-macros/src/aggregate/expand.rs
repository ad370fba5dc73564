//! The generated code of an aggregate.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote, quote_spanned};
use syn::spanned::Spanned;

use crate::item::{error_span, unraw};
use crate::output::{describe, describe_skipped, register};
use crate::runtime_path::RuntimePath;
use crate::template::refuse_offset_in_id;

use super::model::Aggregate;
use super::persist::{functions, persist};

pub(super) fn expand(aggregate: &Aggregate, runtime: &RuntimePath) -> TokenStream {
    let Aggregate {
        ident,
        type_name,
        root,
        requires_event,
        is_without_tenant,
        is_unordered,
        ..
    } = aggregate;
    let id = &aggregate.id.field;
    let id_type = aggregate.id.id_type();
    let raises = aggregate.events.iter().map(|event| {
        let span = error_span(event.span());
        let runtime = &runtime.at(span);
        quote_spanned! {span=>
            #[automatically_derived]
            impl #runtime::Raises<#event> for #ident {}
        }
    });
    let mapping = aggregate.mapping.as_ref();
    let functions = mapping.map(|mapping| functions(aggregate, mapping, runtime));
    let persist = persist(aggregate, runtime);
    let registration = match mapping {
        Some(_) => registration(aggregate, runtime),
        None => register(runtime, quote!(#runtime::CustomAggregate(#type_name))),
    };
    let stored_copy = stored_copy(aggregate, runtime);
    let facts = facts(aggregate, runtime);
    let skipped = mapping.and_then(|mapping| describe_skipped(ident, &mapping.skipped, runtime));
    let names = event_names(aggregate, runtime);
    let raised = quote! {
        #runtime::RaisedEvents {
            aggregate: #type_name,
            events: #names,
            is_unordered: #is_unordered,
            module: ::core::module_path!(),
            file: ::core::file!(),
            line: ::core::line!(),
        }
    };
    let raised = (!aggregate.events.is_empty()).then(|| register(runtime, raised));
    // The text of the id is the ordering key of the aggregate's events.
    let offset = (!aggregate.allows_offset).then(|| {
        let id = aggregate.id.ty.to_token_stream();
        refuse_offset_in_id(&id, aggregate.id.ty.span(), runtime)
    });
    let code = quote! {
        #[automatically_derived]
        impl #runtime::Aggregate for #ident {
            #id_type
            const TYPE: &'static ::core::primitive::str = #type_name;
            const __REQUIRES_EVENT: ::core::primitive::bool = #requires_event;
            const __IS_WITHOUT_TENANT: ::core::primitive::bool = #is_without_tenant;

            #[allow(clippy::misnamed_getters)]
            fn id(&self) -> &Self::Id {
                &self.#id
            }

            fn root(&self) -> &#runtime::AggregateRoot {
                &self.#root
            }

            fn root_mut(&mut self) -> &mut #runtime::AggregateRoot {
                &mut self.#root
            }
        }

        impl #ident {
            #functions
            #stored_copy
        }

        #offset
        #(#raises)*
        #persist
        #registration
        #raised
        #skipped
        #facts
    };
    // `raise` is outside of the constant, so that errors name it `Order::raise`.
    quote! {
        impl #ident {
            /// Raises an event. It is stored when this aggregate is saved and committed.
            #[allow(dead_code)]
            fn raise<E>(&mut self, event: E)
            where
                E: #runtime::EventSet + #runtime::RaisedBy<Self>,
            {
                #runtime::AggregateRoot::record(&mut self.#root, event);
            }
        }

        const _: () = { #code };
    }
}

fn stored_copy(aggregate: &Aggregate, runtime: &RuntimePath) -> Option<TokenStream> {
    let root = &aggregate.root;
    let original = quote!(self);
    let fields = aggregate.copied.as_ref()?.iter().map(|field| {
        quote_spanned!(error_span(field.span())=> #field: ::core::clone::Clone::clone(&#original.#field))
    });
    Some(quote! {
        /// A copy without the pending events, as if it was saved and loaded. It is for a fake repository, and a unit of
        /// work refuses it.
        #[allow(dead_code, unreachable_pub)]
        pub fn stored_copy(&self) -> Self {
            Self { #(#fields,)* #root: #runtime::AggregateRoot::__stored_copy(&self.#root) }
        }
    })
}

/// Registers the table, so that `App` can compare it with the database at startup.
fn registration(aggregate: &Aggregate, runtime: &RuntimePath) -> TokenStream {
    let Aggregate {
        ident, type_name, ..
    } = aggregate;
    let rust_name = unraw(ident);
    register(
        runtime,
        quote! {
            #runtime::AggregateRegistration {
                aggregate_type: #type_name,
                table: #ident::__outbox_table,
                column_types: #ident::__outbox_column_types,
                rust_type: ::core::concat!(::core::module_path!(), "::", #rust_name),
                file: ::core::file!(),
                line: ::core::line!(),
            }
        },
    )
}

fn event_names(aggregate: &Aggregate, runtime: &RuntimePath) -> TokenStream {
    let events = &aggregate.events;
    quote!({
        #[allow(unused_imports)]
        use #runtime::NotAnEvent as _;
        &[#(#runtime::DeclaredEvent::<#events>::NAMES),*]
    })
}

fn facts(aggregate: &Aggregate, runtime: &RuntimePath) -> Option<TokenStream> {
    let ident = &aggregate.ident;
    let type_name = &aggregate.type_name;
    let events = event_names(aggregate, runtime);
    describe(runtime, &unraw(ident), |path| {
        quote! {
            AggregateFacts {
                path: #path,
                type_name: #type_name,
                events: #events,
                id: || #runtime::facts::IdOf::<<#ident as #runtime::Aggregate>::Id>(::core::marker::PhantomData).__id(),
            }
        }
    })
}
