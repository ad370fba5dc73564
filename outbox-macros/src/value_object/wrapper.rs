//! `#[value_object(children)]`: a struct around a list, which a field with `children` stores like the list.

use proc_macro2::TokenStream;
use quote::{ToTokens, format_ident, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Ident, Item, ItemEnum, ItemStruct, Member, Type};

use crate::diagnostics::Diagnostics;
use crate::item::{
    alias, declare_checked, error_span, head, reject_generics, without_field_attributes,
};
use crate::runtime_path::RuntimePath;
use crate::{fallback, output};

pub(super) fn expand(item: &Item, runtime: &RuntimePath, diagnostics: Diagnostics) -> TokenStream {
    let model = validate(item, &diagnostics);
    let error = diagnostics.first_error();
    output::assemble(
        without_field_attributes(item, "value_object").to_token_stream(),
        model,
        diagnostics,
        |(ident, member, ty)| implement(ident, member, ty, runtime),
        || stub(item, error.as_ref(), runtime),
    )
}

fn validate<'a>(
    item: &'a Item,
    diagnostics: &Diagnostics,
) -> Option<(&'a Ident, Member, &'a Type)> {
    let item = match item {
        Item::Struct(item) if item.fields.len() == 1 => item,
        _ => {
            diagnostics.error(head(item), "`children` needs a struct whose only field is the list, such as `struct Authors(Vec<Author>)`; move other fields to the aggregate");
            return None;
        }
    };
    reject_generics(&item.generics, "value_object", diagnostics);
    let (member, field) = item.fields.members().zip(&item.fields).next()?;
    if let Some(attribute) = field
        .attrs
        .iter()
        .find(|one| one.path().is_ident("value_object"))
    {
        diagnostics.error(attribute, "this attribute has no effect with `children`; write its keys on the field that has this type");
    }
    Some((&item.ident, member, &field.ty))
}

fn implement(ident: &Ident, member: &Member, ty: &Type, runtime: &RuntimePath) -> TokenStream {
    let (name, span) = (format_ident!("list"), error_span(ty.span()));
    let at_type = runtime.at(span);
    let check = quote_spanned!(span=> #at_type::is_children::<#ty>());
    let (declared, list) = (
        declare_checked(ident, &name, ty, &check, runtime),
        alias(&name, ty),
    );
    let list = quote!(<#list as #runtime::Children>);
    quote! {
        const _: () = {
            #declared

            #[doc(hidden)]
            #[automatically_derived]
            impl #runtime::Children for #ident {
                type Key = #list::Key;
                type Child = #list::Child;

                const COLLECTION: #runtime::Collection = #list::COLLECTION;

                fn entries(&self) -> impl ::core::iter::ExactSizeIterator<Item = (&Self::Key, &Self::Child)> {
                    #list::entries(&self.#member)
                }

                #[allow(clippy::init_numbered_fields)]
                fn from_entries(__entries: #runtime::Vec<(Self::Key, Self::Child)>) -> Self {
                    Self { #member: #list::from_entries(__entries) }
                }
            }
        };
    }
}

/// The implementation for an item with an error, so that the fields of its type have none.
pub(super) fn stub(item: &Item, error: Option<&TokenStream>, runtime: &RuntimePath) -> TokenStream {
    let (Item::Struct(ItemStruct {
        ident, generics, ..
    })
    | Item::Enum(ItemEnum {
        ident, generics, ..
    })) = item
    else {
        return TokenStream::new();
    };
    let child = fallback::invalid_type(error, runtime);
    let (parameters, arguments, bounds) = generics.split_for_impl();
    quote! {
        impl #parameters #runtime::Children for #ident #arguments #bounds {
            type Key = ();
            type Child = #child;

            // No argument of a field is an error with this kind.
            const COLLECTION: #runtime::Collection = #runtime::Collection::Optional;

            fn entries(&self) -> impl ::core::iter::ExactSizeIterator<Item = (&Self::Key, &Self::Child)> {
                ::core::iter::empty()
            }

            fn from_entries(_: #runtime::Vec<(Self::Key, Self::Child)>) -> Self {
                ::core::unreachable!()
            }
        }
    }
}
