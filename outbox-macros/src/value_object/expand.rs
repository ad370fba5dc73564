//! The generated code of a value object.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;

use crate::item::{Column, ColumnKind, FieldChecks, bounds, error_span, is_option, name_hash};
use crate::runtime_path::RuntimePath;

use super::model::ValueObject;

pub(super) fn expand(value_object: &ValueObject, runtime: &RuntimePath) -> TokenStream {
    let ValueObject { ident, columns, .. } = value_object;
    let (embedded, own): (Vec<_>, Vec<_>) = columns
        .iter()
        .partition(|column| column.kind == ColumnKind::Embedded);
    let count = own.len();
    let names = own.iter().map(|column| &column.name);
    let nested_types = embedded.iter().map(|column| column.checked());
    let required = columns.iter().map(|column| is_required(column, runtime));
    let (role, prefix) = (quote!(role), quote!(prefix));
    let add_names = columns
        .iter()
        .map(|column| column.add_name(&role, &prefix, runtime));
    let bounds = bounds(columns, runtime);
    let writes = columns.iter().map(|column| column.write(runtime));
    let types = columns.iter().map(|column| column.column_type(runtime));
    let reads = columns.iter().map(|column| column.read_from_row(runtime));
    let FieldChecks { items, refuse } = FieldChecks::new(ident, "value_object", columns, runtime);
    let composite_id = value_object
        .is_id
        .then(|| composite_id(value_object, runtime));
    let code = quote! {
        #items
        #composite_id

        #[automatically_derived]
        impl #runtime::ValueObject for #ident {
            const COLUMNS: &'static [&'static ::core::primitive::str] = &[#(#names),*];
            const HAS_REQUIRED: ::core::primitive::bool = #((#required))|*;

            fn add_columns(
                names: &mut #runtime::ColumnNames,
                role: #runtime::ColumnRole,
                prefix: &::core::primitive::str,
            ) {
                #(#add_names)*
            }
        }

        #[automatically_derived]
        impl<__DB: #runtime::Values> #runtime::ValueObjectRow<__DB> for #ident
        where
            #bounds
        {
            const COLUMN_COUNT: ::core::primitive::usize = #count #(+ <#nested_types as #runtime::ValueObjectRow<__DB>>::COLUMN_COUNT)*;

            fn write(
                &self,
                output: &mut #runtime::Output<'_, __DB>,
            ) -> ::core::result::Result<(), #runtime::BoxDynError> {
                #refuse
                #(#writes)*
                ::core::result::Result::Ok(())
            }

            fn read(
                row: &<__DB as #runtime::sqlx::Database>::Row,
                first: ::core::primitive::usize,
            ) -> ::core::result::Result<Self, #runtime::sqlx::Error> {
                #refuse
                let columns = &mut #runtime::Columns::<__DB>::starting_at(row, first);
                ::core::result::Result::Ok(Self { #(#reads,)* })
            }

            fn column_types(types: &mut #runtime::ColumnTypes<__DB>) {
                #(#types)*
            }
        }
    };
    quote!(const _: () = { #code };)
}

/// A constant expression that is true if one of the field's columns is never written as `NULL`.
fn is_required(column: &Column, runtime: &RuntimePath) -> TokenStream {
    let ty = &column.ty;
    match column.kind {
        ColumnKind::Plain => {
            let is_option = is_option(ty, runtime);
            quote!(!#is_option)
        }
        ColumnKind::Json => quote!(true),
        ColumnKind::Embedded => {
            let ty = column.checked();
            quote!(<#ty as #runtime::ValueObject>::HAS_REQUIRED)
        }
    }
}

/// What `#[value_object(id)]` adds.
fn composite_id(value_object: &ValueObject, runtime: &RuntimePath) -> TokenStream {
    let ValueObject { ident, columns, .. } = value_object;
    let count = columns.len();
    let values = columns
        .iter()
        .map(|Column { field, ty, .. }| quote_spanned!(error_span(ty.span())=> &self.#field));
    let parts = columns.iter().map(
        |Column {
             field, ty, name, ..
         }| {
            let hash = name_hash(field);
            quote! {
                #[automatically_derived]
                impl #runtime::IdPart<#hash> for #ident {
                    type Value = #ty;
                    const COLUMN: &'static ::core::primitive::str = #name;
                }
            }
        },
    );
    // `Option` has no `Display`, so a part can't be optional.
    quote! {
        #[automatically_derived]
        impl #runtime::CompositeId for #ident {
            const PARTS: ::core::primitive::usize = #count;
        }

        #[automatically_derived]
        impl ::core::fmt::Display for #ident {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                #runtime::write_composite_id(f, &[#(#values),*])
            }
        }

        #(#parts)*
    }
}
