//! The generated code of an enum: a column for the label, and then those of all variants.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::Ident;

use crate::item::{Column, snake_case, unraw};
use crate::runtime_path::RuntimePath;

use super::expand::{Body, column_count};
use super::one_column;
use super::variants::Variant;

pub(super) fn body(
    ident: &Ident,
    variants: &[Variant],
    columns: &[Column],
    integer: Option<&Ident>,
    runtime: &RuntimePath,
) -> Body {
    let names: Vec<_> = variants.iter().map(|variant| &variant.ident).collect();
    let label = if columns.is_empty() {
        ident.clone()
    } else {
        format_ident!("__{ident}Label")
    };
    let (stored, mut items) = match integer {
        Some(ty) => (
            quote!(::core::primitive::#ty),
            one_column::integers(ident, variants, ty, runtime),
        ),
        None => (
            quote!(#runtime::String),
            one_column::labels(&label, variants, runtime),
        ),
    };
    if !columns.is_empty() {
        items.extend(
            quote!(#[allow(clippy::all, non_camel_case_types)] enum #label { #(#names),* }),
        );
    }
    let add_names = columns.iter().map(|column| {
        let add = column.add_name(&quote!(role), &quote!(prefix), runtime);
        let has_it = |variant: &Variant| {
            variant
                .field_for(column)
                .is_some_and(|(_, own)| is_same_type(own, column))
        };
        match variants.iter().all(has_it) {
            true => add,
            false => quote!(names.with_nulls(|names| { #add });),
        }
    });
    let types = columns.iter().map(|column| column.column_type(runtime));
    let (mut writes, mut reads) = (TokenStream::new(), TokenStream::new());
    for (variant, number) in variants.iter().zip(1_u32..) {
        let (mut fields, mut write, mut read) =
            (Vec::new(), TokenStream::new(), TokenStream::new());
        for (index, column) in columns.iter().enumerate() {
            if let Some((member, own)) = variant.field_for(column) {
                let (value, from_row) = (format_ident!("__field{index}"), own.read_value(runtime));
                fields.push(quote!(#member: #value));
                write.extend(own.write_value(&quote!(#value), runtime));
                read.extend(quote!(let #value = #from_row;));
            } else {
                let (add_type, count) =
                    (column.column_type(runtime), column_count(column, runtime));
                write.extend(quote!(output.add_absent(#number, |types| { #add_type })?;));
                read.extend(quote!(#runtime::Columns::take(columns, #count);));
            }
        }
        let name = &variant.ident;
        let value = quote!(Self::#name { #(#fields),* });
        writes.extend(
            quote!(#value => { #runtime::Output::add(output, &#label::#name {})?; #write }),
        );
        reads.extend(quote!(#label::#name { .. } => { #read #value }));
    }
    let type_name = snake_case(&unraw(ident));
    Body {
        items,
        bounds: quote!(#stored: #runtime::ColumnValue<__DB>,),
        has_required: quote!(true),
        add_names: quote!(names.add_own(role, #type_name); #(#add_names)*),
        write: quote!(match self { #writes }),
        read: quote!(#runtime::require_values::<__DB, Self>(match columns.value::<#label>()? { #reads }, row, first)),
        types: quote!(types.value::<#label>(); #(#types)*),
    }
}

fn is_same_type(Column { ty: a, .. }: &Column, Column { ty: b, .. }: &Column) -> bool {
    quote!(#a).to_string() == quote!(#b).to_string()
}
