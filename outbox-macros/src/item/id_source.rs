//! `sequence = "..."` and `generated` on the id of an aggregate or an entity.

use proc_macro2::TokenStream;
use quote::quote;
use syn::Ident;

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;
use crate::runtime_path::RuntimePath;

use super::{Column, check_qualified};

/// Where ids come from.
pub(crate) enum IdSource {
    /// The program creates them.
    Program,
    /// The sequence with this name.
    Sequence(String),
    /// The sequence of the column.
    Generated,
}

impl IdSource {
    /// Reads the arguments of the id's field.
    pub(crate) fn read(arguments: &Arguments, diagnostics: &Diagnostics) -> Self {
        let generated = arguments.flag("generated");
        let sequence = arguments.get("sequence");
        let key = generated.or(sequence.map(|argument| &argument.key));
        if let (Some(key), Some(_)) = (key, arguments.get("embed")) {
            diagnostics.error(
                key,
                format!("a composite id can't be generated; remove `{key}`, and create the id in your program"),
            );
        } else if let (Some(generated), Some(_)) = (generated, sequence) {
            diagnostics.error(
                generated,
                "an id can't have both `generated` and `sequence`; keep `generated` for an identity or serial column, and `sequence` otherwise",
            );
        }
        match sequence.and_then(|argument| argument.string(diagnostics)) {
            Some(name) => {
                check_qualified(&name, "sequence", diagnostics);
                Self::Sequence(name.value())
            }
            None if generated.is_some() => Self::Generated,
            None => Self::Program,
        }
    }

    /// The value of the type `Option<IdSource>`.
    pub(crate) fn value(&self, runtime: &RuntimePath) -> TokenStream {
        match self {
            Self::Program => quote!(::core::option::Option::None),
            Self::Sequence(name) => {
                quote!(::core::option::Option::Some(#runtime::IdSource::Sequence(#name)))
            }
            Self::Generated => quote!(::core::option::Option::Some(#runtime::IdSource::Generated)),
        }
    }

    /// `GeneratedId` for the type `ident`, if the database generates its ids.
    pub(crate) fn implement(
        &self,
        ident: &Ident,
        name: &str,
        id: &Column,
        runtime: &RuntimePath,
    ) -> TokenStream {
        let ty = &id.ty;
        match self {
            Self::Program => TokenStream::new(),
            Self::Sequence(_) | Self::Generated => quote! {
                #[automatically_derived]
                impl #runtime::GeneratedId for #ident {
                    type Value = #ty;
                    const TYPE_NAME: &'static ::core::primitive::str = #name;
                }
            },
        }
    }
}
