//! Stub implementations for an item with errors.
//!
//! Without them, every use of the item would be a further error that hides the first one.

use std::collections::BTreeSet;

use proc_macro2::TokenStream;
use quote::{ToTokens, format_ident, quote};
use syn::{Field, GenericParam, Generics, Ident, Item, ItemStruct, Meta, Type};

use crate::item::{arguments_of, is_spelled_option, name_hash, unraw};
use crate::runtime_path::RuntimePath;

/// `DomainEvent` for a struct or an enum.
pub(crate) fn domain_event(item: &Item, runtime: &RuntimePath) -> TokenStream {
    let (ident, generics) = match item {
        Item::Struct(item) => (&item.ident, &item.generics),
        Item::Enum(item) => (&item.ident, &item.generics),
        _ => return TokenStream::new(),
    };
    let name = unraw(ident);
    let (parameters, arguments, _) = generics.split_for_impl();
    let bounds = (!generics.params.is_empty()).then(|| {
        quote! {
            Self: #runtime::serde::Serialize
                + #runtime::serde::de::DeserializeOwned
                + ::core::marker::Send
                + ::core::marker::Sync
                + 'static,
        }
    });
    let predicates = predicates(generics);
    quote! {
        #[automatically_derived]
        impl #parameters #runtime::DomainEvent for #ident #arguments
        where
            #predicates
            #bounds
        {
            const NAME: &'static ::core::primitive::str = #name;
            const VERSION: ::core::primitive::u32 = 1;
        }
    }
}

/// `Aggregate`, `Raises`, `Persist` and `raise` for a struct.
pub(crate) fn aggregate(
    item: &Item,
    events: &[Type],
    error: Option<&TokenStream>,
    runtime: &RuntimePath,
) -> TokenStream {
    let Some(stub) = Stub::of(item) else {
        return TokenStream::new();
    };
    let (ident, (parameters, arguments, bounds)) = (stub.ident, stub.generics.split_for_impl());
    let aggregate = stub.header(&quote!(#runtime::Aggregate), None);
    let raises = events
        .iter()
        .map(|event| stub.header(&quote!(#runtime::Raises<#event>), None));
    let persist = stub.header(
        &quote!(#runtime::Persist<__DB>),
        Some(quote!(__DB: #runtime::Backend)),
    );
    // A method for all states of a typestate lacks the bounds of `Aggregate`.
    let is_declared =
        concrete_struct(item).map(|_| quote!(E: #runtime::EventSet + #runtime::RaisedBy<Self>));
    let id = id_type(item, "aggregate", error, runtime);
    let generated_id = generated_id(item, "aggregate", runtime);
    quote! {
        #generated_id

        #aggregate {
            type Id = #id;
            const TYPE: &'static ::core::primitive::str = "";

            fn id(&self) -> &Self::Id {
                ::core::unreachable!()
            }

            fn root(&self) -> &#runtime::AggregateRoot {
                ::core::unreachable!()
            }

            fn root_mut(&mut self) -> &mut #runtime::AggregateRoot {
                ::core::unreachable!()
            }
        }

        impl #parameters #ident #arguments #bounds {
            #[allow(dead_code)]
            fn raise<E>(&mut self, _event: E) where #is_declared {}
        }

        #(#raises {})*

        #persist {
            fn load<'a>(
                _: &'a mut <__DB as #runtime::sqlx::Database>::Connection,
                _: &'a [Self::Id],
                _: #runtime::RowLock,
            ) -> #runtime::BoxFuture<
                'a,
                ::core::result::Result<#runtime::Vec<Self>, #runtime::sqlx::Error>,
            > {
                ::core::unreachable!()
            }

            fn table() -> ::core::option::Option<&'static #runtime::TableMapping> {
                ::core::option::Option::None
            }
        }
    }
}

/// The method `stored_copy`.
pub(crate) fn stored_copy(item: &Item) -> Option<TokenStream> {
    let ItemStruct { ident, .. } = concrete_struct(item)?;
    Some(quote! {
        impl #ident {
            #[allow(dead_code, missing_docs)]
            pub fn stored_copy(&self) -> Self {
                ::core::unreachable!()
            }
        }
    })
}

/// The functions of an aggregate's unique keys, for any arguments.
pub(crate) fn unique_keys(
    item: &Item,
    keys: &[Vec<Vec<Ident>>],
    runtime: &RuntimePath,
) -> TokenStream {
    let Some(ItemStruct { ident, .. }) = concrete_struct(item) else {
        return TokenStream::new();
    };
    let names = |key: &Vec<Vec<Ident>>| {
        key.iter()
            .filter_map(|path| path.last().map(unraw))
            .collect()
    };
    let keys: BTreeSet<Vec<String>> = keys.iter().map(names).collect();
    let functions = keys.iter().map(|names| {
        let function = format_ident!("by_{}", names.join("_and_"));
        let parameters = names.iter().map(|_| quote!(_: impl ::core::marker::Sized));
        quote! {
            #[allow(dead_code, missing_docs)]
            pub fn #function(#(#parameters),*) -> #runtime::UniqueKey<Self> {
                ::core::unreachable!()
            }
        }
    });
    quote!(impl #ident { #(#functions)* })
}

/// `GeneratedId` for a struct that has `generated` or `sequence` on a field, or another library's name for it.
fn generated_id(item: &Item, attribute: &str, runtime: &RuntimePath) -> Option<TokenStream> {
    let ItemStruct { ident, fields, .. } = concrete_struct(item)?;
    let is_source = |argument: &Meta| {
        [
            "generated",
            "sequence",
            "auto_increment",
            "autoincrement",
            "identity",
            "serial",
        ]
        .iter()
        .any(|key| argument.path().is_ident(key))
    };
    let mut fields = fields.iter();
    let ty = &fields
        .find(|field| arguments_of(&field.attrs, attribute).iter().any(is_source))?
        .ty;
    Some(quote! {
        #[automatically_derived]
        impl #runtime::GeneratedId for #ident {
            type Value = #ty;
            const TYPE_NAME: &'static ::core::primitive::str = "";
        }
    })
}

/// `CompositeId`, `IdPart` and `Display` for a struct.
fn composite_id(item: &Item, runtime: &RuntimePath) -> Option<TokenStream> {
    let ItemStruct { ident, fields, .. } = concrete_struct(item)?;
    let count = fields.len();
    let parts = fields.iter().filter_map(|field| {
        let (hash, ty) = (name_hash(field.ident.as_ref()?), &field.ty);
        Some(quote! {
            impl #runtime::IdPart<#hash> for #ident {
                type Value = #ty;
                const INDEX: ::core::primitive::usize = 0;
            }
        })
    });
    Some(quote! {
        #(#parts)*

        impl #runtime::CompositeId for #ident {
            const PARTS: ::core::primitive::usize = #count;
        }

        impl ::core::fmt::Display for #ident {
            fn fmt(&self, _: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                ::core::unreachable!()
            }
        }
    })
}

fn concrete_struct(item: &Item) -> Option<&ItemStruct> {
    match item {
        Item::Struct(item) if item.generics.params.is_empty() => Some(item),
        _ => None,
    }
}

/// `ValueObject` and `ValueObjectRow` for a struct, and the traits of a composite id.
pub(crate) fn value_object(item: &Item, is_id: bool, runtime: &RuntimePath) -> TokenStream {
    let (ident, generics) = match item {
        Item::Struct(item) => (&item.ident, &item.generics),
        Item::Enum(item) => (&item.ident, &item.generics),
        _ => return TokenStream::new(),
    };
    if !generics.params.is_empty() {
        return TokenStream::new();
    }
    let composite_id = composite_id(item, runtime).filter(|_| is_id);
    quote! {
        #composite_id

        #[automatically_derived]
        impl #runtime::ValueObject for #ident {
            const COLUMNS: &'static [&'static ::core::primitive::str] = &[];
            const __HAS_OWN_COLUMN: ::core::primitive::bool = true;
        }

        #[automatically_derived]
        impl<__DB: #runtime::Values> #runtime::ValueObjectRow<__DB> for #ident {
            const COLUMN_COUNT: ::core::primitive::usize = 0;

            fn bind(
                &self,
                _: &mut <__DB as #runtime::sqlx::Database>::Arguments,
            ) -> ::core::result::Result<(), #runtime::BoxDynError> {
                ::core::unreachable!()
            }

            fn read(
                _: &<__DB as #runtime::sqlx::Database>::Row,
                _: ::core::primitive::usize,
            ) -> ::core::result::Result<Self, #runtime::sqlx::Error> {
                ::core::unreachable!()
            }

            fn column_types(_: &mut #runtime::ColumnTypes<__DB>) {}
        }
    }
}

/// `Child` and `ChildRow` for a struct or an enum.
pub(crate) fn entity(
    item: &Item,
    error: Option<&TokenStream>,
    runtime: &RuntimePath,
) -> TokenStream {
    let Some(stub) = Stub::of(item) else {
        return TokenStream::new();
    };
    let id = id_type(item, "entity", error, runtime);
    let generated_id = generated_id(item, "entity", runtime);
    let child = stub.header(&quote!(#runtime::Child), None);
    let row = stub.header(
        &quote!(#runtime::ChildRow<__DB>),
        Some(quote!(__DB: #runtime::Values)),
    );
    let written = quote!(::core::result::Result<(), #runtime::BoxDynError>);
    quote! {
        #generated_id

        #child {
            type Id = #id;

            fn child_id(_: &Self) -> &Self::Id {
                ::core::unreachable!()
            }

            fn table(_: &::core::primitive::str) -> #runtime::Table {
                ::core::unreachable!()
            }
        }

        #row {
            fn write_id(_: &Self::Id, _: &mut #runtime::Output<'_, __DB>) -> #written {
                ::core::unreachable!()
            }

            fn write_fields(&self, _: &mut #runtime::Output<'_, __DB>) -> #written {
                ::core::unreachable!()
            }

            fn read_child(
                _: &#runtime::AggregateRows<'_, __DB>,
            ) -> ::core::result::Result<Self, #runtime::sqlx::Error> {
                ::core::unreachable!()
            }

            fn child_types(_: &mut #runtime::ColumnTypes<__DB>) {}
        }
    }
}

/// A struct or an enum that can have generic parameters.
struct Stub<'a> {
    ident: &'a Ident,
    generics: &'a Generics,
}

impl<'a> Stub<'a> {
    fn of(item: &'a Item) -> Option<Self> {
        let (ident, generics) = match item {
            Item::Struct(item) => (&item.ident, &item.generics),
            Item::Enum(item) => (&item.ident, &item.generics),
            _ => return None,
        };
        Some(Self { ident, generics })
    }

    /// The `impl` of a trait up to its brace. `parameter` is a further generic parameter.
    fn header(&self, of_trait: &TokenStream, parameter: Option<TokenStream>) -> TokenStream {
        let (ident, (_, arguments, _)) = (self.ident, self.generics.split_for_impl());
        let mut generics = self.generics.clone();
        generics
            .params
            .extend(parameter.and_then(|tokens| syn::parse2::<GenericParam>(tokens).ok()));
        let (parameters, predicates) = (generics.split_for_impl().0, predicates(self.generics));
        let bounds = (!self.generics.params.is_empty())
            .then(|| quote!(Self: ::core::marker::Send + ::core::marker::Sync + 'static));
        quote! {
            #[automatically_derived]
            impl #parameters #of_trait for #ident #arguments where #predicates #bounds
        }
    }
}

/// The type of the field that is probably the id, so that code that uses the id still compiles.
fn id_type(
    item: &Item,
    own: &str,
    error: Option<&TokenStream>,
    runtime: &RuntimePath,
) -> TokenStream {
    let fields: Vec<&Field> = concrete_struct(item)
        .into_iter()
        .flat_map(|item| &item.fields)
        .collect();
    let annotated = fields.iter().find(|field| {
        field.attrs.iter().any(|attribute| {
            attribute.path().is_ident(own)
                && attribute.parse_args::<Ident>().is_ok_and(|key| key == "id")
        })
    });
    let named = fields
        .iter()
        .find(|field| field.ident.as_ref().is_some_and(|ident| ident == "id"));
    match annotated
        .or(named)
        .filter(|field| !is_spelled_option(&field.ty))
    {
        Some(field) => field.ty.to_token_stream(),
        None => invalid_type(error, runtime),
    }
}

/// A type that repeats the item's error, so that rustc reports nothing for its uses.
pub(crate) fn invalid_type(error: Option<&TokenStream>, runtime: &RuntimePath) -> TokenStream {
    quote!(<() as #runtime::Checked<{ let __error: ::core::primitive::bool = #error; __error }>>::Type)
}

fn predicates(generics: &Generics) -> TokenStream {
    let Some(clause) = &generics.where_clause else {
        return TokenStream::new();
    };
    clause
        .predicates
        .iter()
        .map(|predicate| quote!(#predicate,))
        .collect()
}
