//! The generated code of an event.

use proc_macro2::{Ident, Span, TokenStream};
use quote::{ToTokens, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Item, LitStr, Type};

use crate::item::{compare_fields, error_span, serde_defaults, unraw};
use crate::output::{describe, option, register};
use crate::runtime_path::RuntimePath;
use crate::template::{access, fill, member, refuse_offsets};

use super::model::{Event, EventKey};
use super::stored_enum;

pub(super) fn expand(event: &Event, item: &Item, runtime: &RuntimePath) -> TokenStream {
    let Event {
        ident,
        name,
        version,
        ..
    } = event;
    let business_key = event.key.as_ref().map(|key| business_key(key, runtime));
    let checked_key = event.key.as_ref().filter(|_| !event.allows_offset);
    let offsets = checked_key.map(|key| offsets(ident, key, runtime));
    let upcast = event.upcast_from.as_ref().map(|old| upcast(old, runtime));
    let assertions = event
        .upcast_from
        .as_ref()
        .map(|old| assertions(event, old, runtime));
    let comparison = match event.has_custom_serde {
        true => quote!(
            const __HAS_CUSTOM_SERDE: ::core::primitive::bool = true;
        ),
        false => compare_fields(item, runtime),
    };
    let registration = registration(event, runtime);
    let in_variants = stored_enum::register_fields(item, name, runtime);
    let standalone = event
        .is_standalone
        .then(|| register(runtime, quote!(#runtime::StandaloneEvent(#name))));
    let is_unique = event.is_unique_across_tenants;
    let keyed = quote!(#runtime::KeyedEvent { name: #name, is_unique_across_tenants: #is_unique });
    let keyed = event.key.as_ref().map(|_| register(runtime, keyed));
    let decoder = cfg!(feature = "contracts")
        .then(|| register(runtime, quote!(#runtime::EventDecoder::of::<#ident>())));
    let facts = describe(runtime, &unraw(ident), |path| {
        let key = option(event.key.as_ref().map(|key| key.literal.value()));
        let defaults = serde_defaults(item);
        quote!(EventFacts::of::<#ident>(#path, #key, #is_unique, #defaults))
    });
    quote! {
        #[automatically_derived]
        impl #runtime::DomainEvent for #ident {
            const NAME: &'static ::core::primitive::str = #name;
            const VERSION: ::core::primitive::u32 = #version;
            #upcast
            #business_key
            #comparison
        }
        #offsets
        #assertions
        #registration
        #in_variants
        #standalone
        #keyed
        #decoder
        #facts
    }
}

fn business_key(key: &EventKey, runtime: &RuntimePath) -> TokenStream {
    let fields = first_segments(key);
    let bindings: Vec<Ident> = (0..fields.len())
        .map(|index| Ident::new(&format!("field_{index}"), Span::mixed_site()))
        .collect();
    let members: Vec<_> = fields
        .iter()
        .map(|field| member(field, &key.literal))
        .collect();
    let text = fill(&key.template, &key.literal, runtime, |path| {
        let Some((first, rest)) = path.split_first() else {
            return TokenStream::new();
        };
        let binding = fields
            .iter()
            .zip(&bindings)
            .find(|(field, _)| **field == first)
            .map(|(_, binding)| binding);
        field_of(&binding, rest, &key.literal)
    });
    let arms = key
        .patterns
        .iter()
        .map(|pattern| quote!(#pattern { #(#members: #bindings,)* .. } => #text,));
    let (literals, without_values) = (key.template.literals(), key.template.without_values());
    quote! {
        const KEY_LITERALS: &'static [&'static ::core::primitive::str] = &[#(#literals),*];

        fn business_key(&self) -> ::core::result::Result<
            ::core::option::Option<#runtime::String>,
            #runtime::KeyError,
        > {
            let text = match self {
                #(#arms)*
            };
            text.map(|text| #runtime::key_with_values(text, #without_values))
        }
    }
}

/// A field can have another type in each variant.
fn offsets(ident: &Ident, key: &EventKey, runtime: &RuntimePath) -> TokenStream {
    refuse_offsets(&key.template, &key.literal, |path| {
        let (first, rest) = path.split_first()?;
        let (first, patterns) = (member(first, &key.literal), &key.patterns);
        let binding = Ident::new("field", Span::mixed_site());
        let value = field_of(&binding, rest, &key.literal);
        Some(
            quote!(#(#runtime::has_offset!(#ident, #patterns { #first: #binding, .. } => #value))||*),
        )
    })
}

/// A reference to the field at `path` in `binding`, which is a reference.
fn field_of(binding: &impl ToTokens, path: &[String], literal: &LitStr) -> TokenStream {
    if path.is_empty() {
        return binding.to_token_stream();
    }
    let path = access(path, literal);
    quote!(&#binding #path)
}

/// The fields in the template, without duplicates.
fn first_segments(key: &EventKey) -> Vec<&String> {
    let mut fields: Vec<&String> = Vec::new();
    for first in key.template.placeholders().filter_map(<[String]>::first) {
        if !fields.contains(&first) {
            fields.push(first);
        }
    }
    fields
}

fn upcast(old: &Type, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(old.span());
    let runtime = &runtime.at(span);
    let decode = quote_spanned! {span=>
        #runtime::upcast::<#old, Self>(
            schema_version,
            payload,
            <#old as #runtime::DomainEvent>::decode,
        )
    };
    let older = cfg!(feature = "event-versions").then(|| {
        quote! {
            #[inline]
            fn __older() -> ::core::option::Option<#runtime::EventVersion> {
                <#old as #runtime::DomainEvent>::__version(#runtime::SchemaOf::<#old>::NEW.__schema())
            }
        }
    });
    quote! {
        #older

        const OLDEST_VERSION: ::core::primitive::u32 =
            <#old as #runtime::DomainEvent>::OLDEST_VERSION;

        fn decode(
            schema_version: ::core::primitive::u32,
            payload: &::core::primitive::str,
        ) -> ::core::result::Result<Self, #runtime::DecodeError> {
            #decode
        }
    }
}

/// Compile-time checks of the older type: it must have the previous version and the same name.
fn assertions(event: &Event, old: &Type, runtime: &RuntimePath) -> TokenStream {
    let Event {
        ident,
        name,
        version,
        ..
    } = event;
    let before = version.saturating_sub(1);
    let old_text = old.to_token_stream().to_string().replace(' ', "");
    let gap = format!(
        "`upcast_from` must name the type of version {before}, but `{old_text}` has another version"
    );
    let other_name =
        format!("`{old_text}` has another event name; write `name = \"{name}\"` on both types");
    let span = error_span(old.span());
    let runtime = &runtime.at(span);
    quote_spanned! {span=>
        const _: () = ::core::assert!(
            <#old as #runtime::DomainEvent>::VERSION == #before,
            #gap
        );
        const _: () = ::core::assert!(
            #runtime::str_eq(
                <#old as #runtime::DomainEvent>::NAME,
                <#ident as #runtime::DomainEvent>::NAME,
            ),
            #other_name
        );
    }
}

fn registration(event: &Event, runtime: &RuntimePath) -> TokenStream {
    let Event {
        ident,
        name,
        version,
        fields,
        ..
    } = event;
    let rust_name = unraw(ident);
    let key = event.key.as_ref().map(|key| key.literal.value());
    let key = key.unwrap_or_default();
    register(
        runtime,
        quote! {
            #runtime::EventRegistration {
                name: #name,
                version: #version,
                key: #key,
                fields: &[#(#fields),*],
                trace: #runtime::trace::<#ident>,
                rust_type: ::core::concat!(::core::module_path!(), "::", #rust_name),
                file: ::core::file!(),
                line: ::core::line!(),
            }
        },
    )
}
