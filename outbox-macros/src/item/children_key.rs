//! The code for the keys of a field with `children`. Only rustc knows whether the field is a map, and of what.

use proc_macro2::TokenStream;
use quote::{format_ident, quote, quote_spanned};
use syn::Ident;
use syn::spanned::Spanned;

use crate::runtime_path::RuntimePath;

use super::{ChildField, alias, error_span, unraw};

impl ChildField {
    /// The name of the field's `MapKey`.
    pub(super) fn key_alias(&self) -> Ident {
        let span = error_span(self.ty.span());
        format_ident!("__OutboxKey_{}", unraw(&self.field), span = span)
    }

    /// Declares the field's `MapKey`. It uses the field's alias, so it is silent if that has an error.
    pub(super) fn declare_key(&self, runtime: &RuntimePath) -> TokenStream {
        let (name, list) = (self.key_alias(), alias(&self.field, &self.ty));
        let (element, span) = match &self.key_column {
            Some(column) => (quote!(AsColumn), column.span()),
            None => (quote!(AsRow), self.ty.span()),
        };
        let (has_rows, has_key_column) = (self.column.is_none(), self.key_column.is_some());
        let facts = format_ident!("__facts");
        let unordered = self.unordered.as_ref().map(|key| quote_spanned! {error_span(key.span())=>
            ::core::assert!(!#facts.has_columns(), "a map has no order to declare; remove `unordered`");
        });
        // In a column that ignores case, two new keys could restore the same row.
        let archive = self.archive.as_ref().map(|column| quote_spanned! {error_span(column.span())=>
            ::core::assert!(!#facts.has_columns(), "a map of values keeps no removed entries; remove `archive`, or use entities");
        });
        let place = {
            let span = error_span(span);
            let runtime = runtime.at(span);
            quote_spanned!(span=> #runtime::KeyFacts::place(&#facts))
        };
        quote! {
            type #name = #runtime::KeyIn<{
                #[allow(unused_imports)]
                use #runtime::{KeyProbeDefaults as _, ProbeDefaults as _};
                type __Keys = #runtime::KeyProbe<#list>;
                type __Key = #runtime::Probe<<#list as #runtime::Children>::Key>;
                type __Child = #runtime::Probe<<#list as #runtime::Children>::Child>;
                let #facts = #runtime::KeyFacts {
                    collection: <#list as #runtime::Children>::COLLECTION,
                    has_entities: #has_rows & !__Child::IS_VALUE_OBJECT,
                    has_key_column: #has_key_column,
                    is_id: __Keys::IS_ID,
                    is_one_column: __Key::ON_SQLITE | __Key::ON_POSTGRES | __Key::ON_MYSQL,
                    is_value_object: __Key::IS_VALUE_OBJECT,
                    is_composite: __Keys::IS_COMPOSITE,
                    can_be_null: __Key::IS_OPTION | __Keys::CAN_BE_NULL,
                };
                #unordered
                #archive
                #place
            }, #runtime::#element>;
        }
    }

    /// The expression for the names of the key's columns.
    pub(super) fn key_columns(&self, runtime: &RuntimePath) -> TokenStream {
        let list = alias(&self.field, &self.ty);
        match &self.key_column {
            Some(column) => {
                quote!(<#runtime::Vec<_> as ::core::convert::From<_>>::from([#runtime::ToOwned::to_owned(#column)]))
            }
            None => quote!({
                #[allow(unused_imports)]
                use #runtime::KeyProbeDefaults as _;
                <#runtime::KeyProbe<#list>>::columns()
            }),
        }
    }
}
