//! The generated code of a value object.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;

use crate::item::{
    Column, ColumnKind, FieldChecks, bounds, error_span, is_option, name_hash, snake_case, unraw,
};
use crate::runtime_path::RuntimePath;

use super::model::{Kind, ValueObject};
use super::{converted, enum_code, one_column, rule};

/// The code that depends on the kind of value object.
pub(super) struct Body {
    pub(super) items: TokenStream,
    pub(super) bounds: TokenStream,
    pub(super) has_required: TokenStream,
    pub(super) add_names: TokenStream,
    pub(super) write: TokenStream,
    pub(super) read: TokenStream,
    pub(super) types: TokenStream,
}

/// `serde` implements serde's traits, and can use the aliases of the checked types.
pub(super) fn expand(
    value_object: &ValueObject,
    serde: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    let ValueObject {
        ident,
        kind,
        columns,
        integer,
        check,
    } = value_object;
    let (mut body, fields): (_, Vec<_>) = match (kind, columns.as_slice()) {
        (Kind::Converted(stored), [column]) => (
            converted::body(ident, stored, column, runtime),
            vec![column],
        ),
        (Kind::Enum(variants), _) => {
            let fields = variants
                .iter()
                .flat_map(|variant| &variant.fields)
                .map(|(_, column)| column);
            (
                enum_code::body(ident, variants, columns, integer.as_ref(), runtime),
                fields.collect(),
            )
        }
        _ => (struct_body(value_object, runtime), columns.iter().collect()),
    };
    if let Some(check) = check {
        rule::add_to(&mut body, ident, check, runtime);
    }
    let Body {
        items: own_items,
        bounds: own_bounds,
        has_required,
        add_names,
        write,
        read,
        types,
    } = body;
    let has_own_column = !matches!(kind, Kind::Struct { .. });
    let is_newtype = matches!(kind, Kind::Newtype | Kind::Converted(_));
    let named = columns
        .iter()
        .filter(|column| column.kind != ColumnKind::Embedded && !is_newtype);
    let names = named.map(|column| &column.name);
    let label = matches!(kind, Kind::Enum(_)).then(|| quote!(1));
    let counts = columns
        .iter()
        .map(|column| column_count(column, runtime))
        .chain(label);
    let bounds = bounds(fields.iter().copied(), runtime);
    let FieldChecks {
        items,
        refuse,
        is_storable,
    } = FieldChecks::new(ident, "value_object", fields, runtime);
    let code = quote! {
        #items
        #own_items
        #serde

        #[automatically_derived]
        impl #runtime::ValueObject for #ident {
            const COLUMNS: &'static [&'static ::core::primitive::str] = &[#(#names),*];
            const HAS_REQUIRED: ::core::primitive::bool = #has_required;
            const __HAS_OWN_COLUMN: ::core::primitive::bool = #has_own_column;

            fn add_columns(
                names: &mut #runtime::ColumnNames,
                role: #runtime::ColumnRole,
                prefix: &::core::primitive::str,
            ) {
                #add_names
            }
        }

        #[doc(hidden)]
        #[automatically_derived]
        impl<__DB: #runtime::Values> #runtime::ValueObjectRow<__DB> for #ident
        where
            #bounds #own_bounds
        {
            const COLUMN_COUNT: ::core::primitive::usize = #(#counts)+*;
            const __IS_STORABLE: ::core::primitive::bool = #is_storable;

            fn write(
                &self,
                output: &mut #runtime::Output<'_, __DB>,
            ) -> ::core::result::Result<(), #runtime::BoxDynError> {
                #refuse
                #write
                ::core::result::Result::Ok(())
            }

            fn read(
                row: &<__DB as #runtime::sqlx::Database>::Row,
                first: ::core::primitive::usize,
            ) -> ::core::result::Result<Self, #runtime::sqlx::Error> {
                #refuse
                let columns = &mut #runtime::Columns::<__DB>::starting_at(row, first);
                #read
            }

            fn column_types(types: &mut #runtime::ColumnTypes<__DB>) {
                #types
            }
        }
    };
    quote!(const _: () = { #code };)
}

fn struct_body(value_object: &ValueObject, runtime: &RuntimePath) -> Body {
    let ValueObject {
        ident,
        kind,
        columns,
        check,
        ..
    } = value_object;
    let required = columns.iter().map(|column| is_required(column, runtime));
    let reads = columns.iter().map(|column| column.read_from_row(runtime));
    let mut body = Body {
        items: TokenStream::new(),
        bounds: TokenStream::new(),
        has_required: quote!(#((#required))|*),
        add_names: columns
            .iter()
            .map(|column| column.add_name(&quote!(role), &quote!(prefix), runtime))
            .collect(),
        write: columns.iter().map(|column| column.write(runtime)).collect(),
        read: quote!(::core::result::Result::Ok(Self { #(#reads,)* })),
        types: columns
            .iter()
            .map(|column| column.column_type(runtime))
            .collect(),
    };
    if let Kind::Struct { is_id, rename_all } = kind {
        body.items
            .extend(is_id.then(|| composite_id(value_object, runtime)));
        if !rename_all.is_empty() {
            let add_names = body.add_names;
            body.add_names = quote!(names.with_rule(#rename_all, |names| { #add_names }););
        }
    } else if let [column] = columns.as_slice() {
        let (type_name, value) = (snake_case(&unraw(ident)), column.read_value(runtime));
        body.items = column.declare_inner(ident, runtime);
        body.items.extend(one_column::newtype(
            ident,
            &quote!(__OutboxInner),
            check.is_some(),
            runtime,
        ));
        body.add_names = quote!(names.add_own(role, #type_name););
        body.write = column.write_value(&quote!(&self.0), runtime);
        body.read = quote!(::core::result::Result::Ok(Self(#value)));
    }
    body
}

/// A constant expression for the number of a field's columns.
pub(super) fn column_count(column: &Column, runtime: &RuntimePath) -> TokenStream {
    let ty = column.checked();
    match column.kind {
        ColumnKind::Embedded => quote!(<#ty as #runtime::ValueObjectRow<__DB>>::COLUMN_COUNT),
        ColumnKind::Plain | ColumnKind::Json => quote!(1),
    }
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
    let parts = columns
        .iter()
        .enumerate()
        .map(|(index, Column { field, ty, .. })| {
            let hash = name_hash(field);
            quote! {
                #[doc(hidden)]
                #[automatically_derived]
                impl #runtime::IdPart<#hash> for #ident {
                    type Value = #ty;
                    const INDEX: ::core::primitive::usize = #index;
                }
            }
        });
    let fields = columns.iter().map(|column| &column.field);
    // `Option` has no `Display`, so a part can't be optional.
    quote! {
        #[automatically_derived]
        impl #runtime::CompositeId for #ident {
            const PARTS: ::core::primitive::usize = #count;
        }

        #[doc(hidden)]
        #[automatically_derived]
        impl #runtime::IdParts for #ident {
            const HAS_OFFSET: ::core::primitive::bool = #(#runtime::has_offset!(#ident, __id => &__id.#fields))||*;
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
