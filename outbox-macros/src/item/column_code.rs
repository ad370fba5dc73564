//! The code that writes and reads a column, and the trait bounds on its type.

use proc_macro2::{Ident, TokenStream};
use quote::{ToTokens, format_ident, quote, quote_spanned};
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
        let (name, ty) = (unraw(&self.field), self.stored_type());
        if let Some(field) = self.as_column_field(runtime) {
            return quote!(#field::write(#value, output, #name)?;);
        }
        let function = format_ident!("add_{}", self.method());
        let equality =
            (self.kind == ColumnKind::Json).then(|| probe(&ty, &quote!(equality()), runtime));
        quote!(#runtime::#function::<__DB, #ty>(output, #value, #name, #equality)?;)
    }

    /// The type `Id` of an aggregate or an entity with this id. rustdoc gets it without its check.
    pub(crate) fn id_type(&self) -> TokenStream {
        let (ty, checked) = (&self.ty, self.checked());
        match self.kind {
            ColumnKind::Plain => quote!(type Id = #ty;),
            ColumnKind::Json | ColumnKind::Embedded => quote! {
                #[cfg(doc)]
                type Id = #ty;
                #[cfg(not(doc))]
                type Id = #checked;
            },
        }
    }

    /// The function `write_id` of an aggregate or an entity with this id.
    pub(crate) fn write_id_function(&self, runtime: &RuntimePath) -> TokenStream {
        let write = self.write_value(&quote!(id), runtime);
        quote! {
            fn write_id(
                id: &Self::Id,
                output: &mut #runtime::Output<'_, __DB>,
            ) -> ::core::result::Result<(), #runtime::BoxDynError> {
                #write
                ::core::result::Result::Ok(())
            }
        }
    }

    /// The statement that adds the field's columns to `names`. `role` and `prefix` are expressions.
    pub(crate) fn add_name(
        &self,
        role: &TokenStream,
        prefix: &TokenStream,
        runtime: &RuntimePath,
    ) -> TokenStream {
        let name = &self.name;
        if self.kind != ColumnKind::Embedded {
            let add = format_ident!(
                "{}",
                if self.explicit.is_some() {
                    "add_explicit"
                } else {
                    "add"
                }
            );
            return quote!(#runtime::ColumnNames::#add(names, #role, #prefix, #name););
        }
        let (ty, own_name, is_explicit) = (self.checked(), &self.own_name, self.explicit.is_some());
        let check = self.explicit.as_ref().map(|column| quote_spanned! {error_span(column.span())=>
            const _: () = ::core::assert!(
                <#ty as #runtime::ValueObject>::__HAS_OWN_COLUMN,
                "an embedded value object has several columns; replace `column` by `prefix = \"price_\"`"
            );
        });
        quote! {
            #check
            #runtime::ColumnNames::enter_field(names, #prefix, #own_name, #is_explicit);
            <#ty as #runtime::ValueObject>::add_columns(names, #role, &[#prefix, #name].concat());
        }
    }

    /// The field in a struct literal, read from the next of `columns`.
    pub(crate) fn read_from_row(&self, runtime: &RuntimePath) -> TokenStream {
        let (field, value) = (&self.field, self.read_value(runtime));
        quote!(#field: #value)
    }

    /// The expression that reads the field from the next of `columns`.
    pub(crate) fn read_value(&self, runtime: &RuntimePath) -> TokenStream {
        let (ty, method) = (self.stored_type(), self.method());
        match self.as_column_field(runtime) {
            Some(column) => quote!(#column::read(columns)?),
            None => quote!(#runtime::Columns::#method::<#ty>(columns)?),
        }
    }

    /// The statement that adds the types of the field's columns to `types`.
    pub(crate) fn column_type(&self, runtime: &RuntimePath) -> TokenStream {
        let (ty, method) = (self.stored_type(), self.method());
        match self.as_column_field(runtime) {
            Some(field) => quote!(#field::add_type(types);),
            None => quote!(#runtime::ColumnTypes::#method::<#ty>(types);),
        }
    }

    /// The field's type, through its check if it has `json` or `embed`.
    pub(crate) fn stored_type(&self) -> TokenStream {
        match self.kind {
            ColumnKind::Plain => self.ty.to_token_stream(),
            ColumnKind::Json | ColumnKind::Embedded => self.checked().into_token_stream(),
        }
    }

    /// The path of the functions of a column with a probe.
    fn as_column_field(&self, runtime: &RuntimePath) -> Option<TokenStream> {
        let (ty, checked) = (&self.ty, self.is_probed().then(|| self.checked())?);
        Some(quote!(<#ty as #runtime::ColumnField<__DB, #checked>>))
    }

    /// The method of `Columns` and `ColumnTypes` for this kind of column.
    fn method(&self) -> Ident {
        match self.kind {
            ColumnKind::Plain => format_ident!("value"),
            ColumnKind::Json => format_ident!("json"),
            ColumnKind::Embedded => format_ident!("embedded"),
        }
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
        let checked = column.checked();
        let bound = match column.kind {
            ColumnKind::Plain if !column.is_probed() => quote_spanned! {span=>
                #ty: #runtime::ColumnValue<__DB>,
            },
            ColumnKind::Plain => {
                quote_spanned!(span=> #ty: #runtime::ColumnField<__DB, #checked>,)
            }
            ColumnKind::Embedded => quote_spanned! {span=>
                #checked: #runtime::ValueObjectRow<__DB>,
            },
            ColumnKind::Json => continue,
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
    rule: &str,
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
    quote!(#runtime::ColumnNames::collect(#rule, |names| { #(#statements)* }))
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
    probe(ty, &quote!(IS_OPTION), runtime)
}

/// An item of the type's `Probe`.
pub(crate) fn probe(ty: &impl ToTokens, item: &TokenStream, runtime: &RuntimePath) -> TokenStream {
    quote!({
        #[allow(unused_imports)]
        use #runtime::ProbeDefaults as _;
        <#runtime::Probe<#ty>>::#item
    })
}
