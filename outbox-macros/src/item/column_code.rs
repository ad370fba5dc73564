//! The code that writes and reads a column, and the trait bounds on its type.

use proc_macro2::{Ident, Span, TokenStream};
use quote::{ToTokens, quote, quote_spanned};
use syn::Type;
use syn::spanned::Spanned;

use crate::runtime_path::RuntimePath;

use super::{Column, ColumnKind, Role, error_span, unraw};

impl Column {
    /// The statement that adds the field's value to `output`.
    pub(crate) fn write(&self, runtime: &RuntimePath) -> TokenStream {
        let field = &self.field;
        self.write_value(&quote!(&self.#field), runtime)
    }

    /// The statement that adds `value`, a reference to a value of the field's type, to `output`.
    pub(crate) fn write_value(&self, value: &TokenStream, runtime: &RuntimePath) -> TokenStream {
        let name = unraw(&self.field);
        let span = error_span(self.ty.span());
        let runtime = &runtime.at(span);
        let function = Ident::new(&format!("add_{}", self.method(span)), span);
        let ty = &self.ty;
        quote_spanned!(span=> #runtime::#function::<__DB, #ty>(output, #value, #name)?;)
    }

    /// The statement that adds the field's columns to `names`. `role` and `prefix` are expressions.
    pub(crate) fn add_name(
        &self,
        role: &TokenStream,
        prefix: &TokenStream,
        runtime: &RuntimePath,
    ) -> TokenStream {
        let (name, ty) = (&self.name, &self.ty);
        if self.kind != ColumnKind::Embedded {
            return quote!(#runtime::ColumnNames::add(names, #role, #prefix, #name););
        }
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        quote_spanned! {span=>
            <#ty as #runtime::ValueObject>::add_columns(names, #role, &[#prefix, #name].concat());
        }
    }

    /// The field in a struct literal, read from the next of `columns`.
    pub(crate) fn read_from_row(&self, runtime: &RuntimePath) -> TokenStream {
        let (field, ty) = (&self.field, &self.ty);
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        let method = self.method(span);
        let read = quote_spanned!(span=> #runtime::Columns::#method::<#ty>(columns)?);
        quote!(#field: #read)
    }

    /// The statement that adds the types of the field's columns to `types`.
    pub(crate) fn column_type(&self, runtime: &RuntimePath) -> TokenStream {
        let ty = &self.ty;
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        let method = self.method(span);
        quote_spanned!(span=> #runtime::ColumnTypes::#method::<#ty>(types);)
    }

    /// The method of `Columns` and `ColumnTypes` for this kind of column.
    fn method(&self, span: Span) -> Ident {
        let name = match self.kind {
            ColumnKind::Plain => "value",
            ColumnKind::Json => "json",
            ColumnKind::Embedded => "embedded",
        };
        Ident::new(name, span)
    }
}

/// The bounds under which a database `__DB` can store the columns, without duplicates.
pub(crate) fn bounds<'a>(
    columns: impl IntoIterator<Item = &'a Column>,
    runtime: &RuntimePath,
) -> TokenStream {
    let mut seen: Vec<String> = Vec::new();
    let mut bounds = TokenStream::new();
    for column in columns {
        let ty = &column.ty;
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        let bound = match column.kind {
            ColumnKind::Plain => quote_spanned! {span=>
                #ty: #runtime::ColumnValue<__DB>,
            },
            ColumnKind::Embedded => quote_spanned! {span=>
                #ty: #runtime::ValueObjectRow<__DB>,
            },
            ColumnKind::Json => quote_spanned! {span=>
                #ty: #runtime::JsonValue,
            },
        };
        let text = bound.to_token_stream().to_string();
        if !seen.contains(&text) {
            seen.push(text);
            bounds.extend(bound);
        }
    }
    bounds
}

/// An expression for the `ColumnNames` of an aggregate or an entity.
pub(crate) fn add_names<'a>(
    columns: impl IntoIterator<Item = &'a Column>,
    runtime: &RuntimePath,
) -> TokenStream {
    let statements = columns.into_iter().map(|column| {
        let role = match column.role {
            Role::Id => quote!(#runtime::ColumnRole::Id),
            Role::Written => quote!(#runtime::ColumnRole::Written),
            Role::ReadOnly => quote!(#runtime::ColumnRole::ReadOnly),
        };
        column.add_name(&role, &quote!(""), runtime)
    });
    quote!(#runtime::ColumnNames::collect(|names| { #(#statements)* }))
}

/// The fields that are not stored, for a struct literal.
pub(crate) fn default_fields(skipped: &[(Ident, Type)]) -> TokenStream {
    let defaults = skipped.iter().map(|(field, ty)| {
        let span = error_span(ty.span());
        let default = quote_spanned!(span=> <#ty as ::core::default::Default>::default());
        quote!(#field: #default,)
    });
    defaults.collect()
}

/// A constant expression that is true if the type is an `Option`, also behind an alias.
pub(crate) fn is_option(ty: &Type, runtime: &RuntimePath) -> TokenStream {
    quote!({
        #[allow(unused_imports)]
        use #runtime::NotOption as _;
        <#runtime::Probe<#ty>>::IS_OPTION
    })
}

/// Constants that fail to compile if an embedded field could be loaded as another value, or can't be an id.
pub(crate) fn check_columns<'a>(
    columns: impl IntoIterator<Item = &'a Column>,
    runtime: &RuntimePath,
) -> TokenStream {
    let embedded = columns
        .into_iter()
        .filter(|column| column.kind == ColumnKind::Embedded);
    let check = |column: &Column| {
        let ty = &column.ty;
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        match column.role {
            Role::Id => {
                quote_spanned!(span=> const _: ::core::primitive::usize = <#ty as #runtime::CompositeId>::PARTS;)
            }
            Role::Written | Role::ReadOnly => quote_spanned! {span=>
                const _: () = ::core::assert!(
                    !<#ty as #runtime::ValueObject>::IS_AMBIGUOUS,
                    "all fields of this value object are optional, so `Some` could be loaded as `None`; remove the `Option` here, or from one of its fields"
                );
            },
        }
    };
    embedded.map(check).collect()
}
