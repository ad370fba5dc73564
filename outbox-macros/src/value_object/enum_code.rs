//! The generated code of an enum: a column for the label, and then those of all variants.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::Ident;

use crate::item::{Column, ColumnKind, is_option, snake_case, unraw};
use crate::runtime_path::RuntimePath;

use super::expand::{Body, column_count};
use super::one_column;
use super::variants::{Variant, inside_option};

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
    let is_described = cfg!(feature = "event-versions") && !columns.is_empty();
    let keep_label = is_described.then(|| quote!(let __label_column = names.last_written();));
    let add_names = columns.iter().map(|column| {
        let add = match is_described {
            true => add_described_name(column, variants, runtime),
            false => column.add_name(&quote!(role), &quote!(prefix), runtime),
        };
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
        add_names: quote!(names.add_own(role, #type_name); #keep_label #(#add_names)*),
        write: quote!(match self { #writes }),
        read: quote!(::core::result::Result::Ok(match columns.value::<#label>()? { #reads })),
        types: quote!(types.value::<#label>(); #(#types)*),
    }
}

/// Adds the columns of a field, and notes for the service description which variants need them.
fn add_described_name(column: &Column, variants: &[Variant], runtime: &RuntimePath) -> TokenStream {
    let own_fields = || {
        variants
            .iter()
            .map(|variant| Some(&variant.field_for(column)?.1))
    };
    let labels = variants.iter().zip(own_fields()).map(|(variant, own)| {
        let label = &variant.label;
        match own.map(|own| is_option(&own.ty, runtime)) {
            Some(is_option) => quote!((#label, !#is_option)),
            None => quote!((#label, false)),
        }
    });
    // The `Option` of one variant would make the columns optional for all.
    let required = own_fields()
        .flatten()
        .find(|own| inside_option(&own.ty).is_none());
    let Column { field, ty, .. } = required.unwrap_or(column).clone();
    let add = Column {
        field,
        ty,
        ..column.clone()
    }
    .add_name(&quote!(role), &quote!(prefix), runtime);
    let is_embedded = column.kind == ColumnKind::Embedded;
    quote! {
        let __variants = #runtime::Variants {
            label_column: ::core::clone::Clone::clone(&__label_column),
            labels: const { &[#(#labels),*] },
            is_embedded: #is_embedded,
        };
        names.with_variants(&__variants, |names| { #add });
    }
}

fn is_same_type(Column { ty: a, .. }: &Column, Column { ty: b, .. }: &Column) -> bool {
    quote!(#a).to_string() == quote!(#b).to_string()
}
