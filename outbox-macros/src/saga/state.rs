//! `#[saga]` on the struct: its checks and its generated code.

use proc_macro2::{TokenStream, TokenTree};
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Attribute, Fields, Ident, Item, ItemStruct, Type, parse_quote};

use crate::diagnostics::Diagnostics;
use crate::item::function::text;
use crate::item::{
    SerdeDerives, check_upcast, compare_fields, error_span, head, kind, lists, reject_generics,
    reject_skipped, serde_defaults, unraw,
};
use crate::output;
use crate::runtime_path::RuntimePath;
use crate::template::refuse_offset_in_id;

use super::attr::StateAttribute;

pub(super) fn state(arguments: TokenStream, mut item: Item) -> TokenStream {
    let diagnostics = Diagnostics::new();
    let attribute = StateAttribute::read(arguments, &diagnostics);
    let runtime = &attribute.runtime;
    let ident = validate(&item, &attribute, &diagnostics);
    let serde = match &mut item {
        Item::Struct(item) => serde(item, runtime, &diagnostics),
        Item::Enum(item) => SerdeDerives::missing(&item.attrs).attributes(runtime),
        _ => TokenStream::new(),
    };
    let error = diagnostics.first_error();
    output::assemble(
        quote!(#serde #item),
        ident,
        diagnostics,
        |ident| expand(ident, &item, &attribute),
        || stubs(&item, error, runtime),
    )
}

fn validate(item: &Item, attribute: &StateAttribute, diagnostics: &Diagnostics) -> Option<Ident> {
    let item = match item {
        Item::Struct(item) if !matches!(item.fields, Fields::Unnamed(_)) => item,
        other => {
            diagnostics.error(
                head(other),
                format!(
                    "`#[saga]` needs a struct with named fields or its `impl`, got {}",
                    kind(other)
                ),
            );
            return None;
        }
    };
    reject_generics(&item.generics, "saga", diagnostics);
    if attribute.is_id_missing {
        diagnostics.error(
            &item.ident,
            "missing id type; write `#[saga(id = OrderId)]`",
        );
    }
    check_upcast(
        attribute.upcast_from.as_ref(),
        attribute.version,
        diagnostics,
    );
    let of_fields = item
        .fields
        .iter()
        .flat_map(|field| serde_keys(&field.attrs));
    for key in serde_keys(&item.attrs).chain(of_fields) {
        if key == "flatten" || key == "tag" {
            let problem = "is not supported, because a saga rejects unknown fields";
            diagnostics.error(&key, format!("`{key}` {problem}; remove it"));
        }
    }
    for field in &item.fields {
        reject_skipped(field, diagnostics);
    }
    Some(item.ident.clone())
}

fn serde_keys(attributes: &[Attribute]) -> impl Iterator<Item = Ident> {
    lists(attributes, "serde")
        .flatten()
        .filter_map(|token| match token {
            TokenTree::Ident(key) => Some(key),
            _ => None,
        })
}

/// The code to add above the struct. Unknown fields are errors, so that an older release never drops a newer field.
fn serde(item: &mut ItemStruct, runtime: &RuntimePath, diagnostics: &Diagnostics) -> TokenStream {
    let derives = SerdeDerives::missing(&item.attrs);
    if derives.is_deserialize_above() {
        diagnostics.error(
            &item.ident,
            "`#[saga]` derives `Serialize` and `Deserialize`; remove them from the `#[derive]` above it",
        );
    }
    let is_plain_unit = matches!(item.fields, Fields::Unit)
        && item.generics.params.is_empty()
        && serde_keys(&item.attrs).next().is_none();
    if is_plain_unit && derives.adds_both() {
        return empty_object(&item.ident, &derives, runtime);
    }
    if !serde_keys(&item.attrs).any(|key| key == "deny_unknown_fields") {
        item.attrs.push(parse_quote!(#[serde(deny_unknown_fields)]));
    }
    derives.attributes(runtime)
}

/// Stores a unit struct as `{}` instead of `null`, so that a later release can add fields with defaults.
fn empty_object(ident: &Ident, derives: &SerdeDerives, runtime: &RuntimePath) -> TokenStream {
    let derives = derives.attributes(runtime);
    quote! {
        const _: () = {
            #derives
            #[serde(deny_unknown_fields)]
            struct __Empty {}

            #[automatically_derived]
            impl #runtime::serde::Serialize for #ident {
                fn serialize<__S: #runtime::serde::Serializer>(
                    &self,
                    __serializer: __S,
                ) -> ::core::result::Result<__S::Ok, __S::Error> {
                    #runtime::serde::Serialize::serialize(&__Empty {}, __serializer)
                }
            }

            #[automatically_derived]
            impl<'de> #runtime::serde::Deserialize<'de> for #ident {
                fn deserialize<__D: #runtime::serde::Deserializer<'de>>(
                    __deserializer: __D,
                ) -> ::core::result::Result<Self, __D::Error> {
                    #runtime::serde::Deserialize::deserialize(__deserializer).map(|__Empty {}| Self)
                }
            }
        };
    }
}

fn expand(ident: &Ident, item: &Item, attribute: &StateAttribute) -> TokenStream {
    let StateAttribute {
        id,
        version,
        runtime,
        ..
    } = attribute;
    let old = attribute.upcast_from.as_ref();
    let upcast = old.map(|old| upcast(old, runtime));
    let assertion = old
        .zip(*version)
        .map(|(old, version)| assert_previous_version(old, version, runtime));
    let events = &attribute.events;
    let raises = attribute.events.iter().map(|event| {
        let span = error_span(event.span());
        let runtime = runtime.at(span);
        quote_spanned! {span=>
            #[automatically_derived]
            impl #runtime::SagaRaises<#event> for #ident {}
        }
    });
    let checked_id = quote!(<#ident as #runtime::SagaState>::Id);
    let offset =
        (!attribute.allows_offset).then(|| refuse_offset_in_id(&checked_id, id.span(), runtime));
    let declaration = declaration(ident, item, attribute);
    let comparison = compare_fields(item, runtime);
    quote! {
        #[automatically_derived]
        impl #runtime::SagaState for #ident {
            type Id = #id;
            const VERSION: ::core::primitive::u32 = #version;
            const EVENTS: &'static [&'static [&'static ::core::primitive::str]] = {
                #[allow(unused_imports)]
                use #runtime::NotAnEvent as _;
                &[#(#runtime::DeclaredEvent::<#events>::NAMES),*]
            };
            #upcast
            #comparison
        }
        #offset
        #assertion
        #(#raises)*
        #declaration
    }
}

/// Registers the state, so that the app can report a missing `#[saga]` on its `impl`.
fn declaration(ident: &Ident, item: &Item, attribute: &StateAttribute) -> TokenStream {
    let StateAttribute {
        upcast_from: old,
        needs_methods,
        runtime,
        ..
    } = attribute;
    let rust_name = unraw(ident);
    let upcast_from = match old {
        Some(old) => quote!(::core::option::Option::Some(::core::any::TypeId::of::<#old>)),
        None => quote!(::core::option::Option::None),
    };
    let facts = output::describe(runtime, &rust_name, |_| {
        let defaults = serde_defaults(item);
        quote!(StateFacts {
            state: ::core::any::TypeId::of::<#ident>,
            upcast_from: #upcast_from,
            trace: #runtime::facts::trace::<#ident>,
            defaults: #defaults,
        })
    });
    let declared = output::register(
        runtime,
        quote! {
            #runtime::DeclaredSaga {
                state: ::core::any::TypeId::of::<#ident>,
                upcast_from: #upcast_from,
                needs_methods: #needs_methods,
                has_methods: {
                    #[allow(unused_imports)]
                    use #runtime::WithoutMethods as _;
                    #runtime::MethodsOf::<#ident>::EXIST
                },
                rust_type: ::core::concat!(::core::module_path!(), "::", #rust_name),
                file: ::core::file!(),
                line: ::core::line!(),
            }
        },
    );
    quote!(#declared #facts)
}

fn upcast(old: &Type, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(old.span());
    let runtime = runtime.at(span);
    quote_spanned! {span=>
        const OLDEST_VERSION: ::core::primitive::u32 = <#old as #runtime::SagaState>::OLDEST_VERSION;

        fn decode(
            __version: ::core::primitive::u32,
            __state: &::core::primitive::str,
        ) -> ::core::result::Result<Self, #runtime::InvalidValue> {
            #runtime::upcast_state::<#old, Self>(__version, __state, <#old as #runtime::SagaState>::decode)
        }
    }
}

fn assert_previous_version(old: &Type, version: u32, runtime: &RuntimePath) -> TokenStream {
    let before = version.saturating_sub(1);
    let gap = format!(
        "`upcast_from` must name the type of version {before}, but `{}` has another version",
        text(old)
    );
    let span = error_span(old.span());
    let runtime = runtime.at(span);
    quote_spanned! {span=>
        const _: () = ::core::assert!(<#old as #runtime::SagaState>::VERSION == #before, #gap);
    }
}

/// Implementations for a state with errors. They accept every id and every event.
fn stubs(item: &Item, error: Option<TokenStream>, runtime: &RuntimePath) -> TokenStream {
    let ident = match item {
        Item::Struct(item) if item.generics.params.is_empty() => &item.ident,
        Item::Enum(item) if item.generics.params.is_empty() => &item.ident,
        _ => return TokenStream::new(),
    };
    quote! {
        #[automatically_derived]
        impl #runtime::SagaState for #ident {
            // rustc reports no errors for a type that contains an invalid expression.
            type Id = [(); #error];
            const VERSION: ::core::primitive::u32 = #error;
        }

        #[automatically_derived]
        impl<__E> #runtime::SagaRaises<__E> for #ident {}
    }
}
