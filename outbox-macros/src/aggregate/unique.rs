//! `unique(...)` on the struct: its fields, and its code.

use proc_macro2::TokenStream;
use quote::{ToTokens, format_ident, quote, quote_spanned};
use syn::{Ident, Type, Visibility};

use crate::diagnostics::Diagnostics;
use crate::item::{
    Column, ColumnKind, Role, alias, error_span, name_and_argument, name_hash, unraw,
};
use crate::runtime_path::RuntimePath;

/// A unique key.
pub(super) struct UniqueKey {
    /// The name of the function that creates it, such as `by_email`.
    function: Ident,
    parts: Vec<Part>,
}

/// A field of the aggregate, or a field of its composite id.
struct Part {
    column: Column,
    of_id: Option<Ident>,
}

impl UniqueKey {
    /// Finds the fields of each key among `columns`.
    pub(super) fn read_all(
        keys: &[Vec<Vec<Ident>>],
        columns: &[&Column],
        diagnostics: &Diagnostics,
    ) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for key in keys
            .iter()
            .filter_map(|key| Self::read(key, columns, diagnostics))
        {
            if all.iter().any(|other| other.function == key.function) {
                diagnostics.error(&key.function, "duplicate unique key; remove one of them");
            }
            all.push(key);
        }
        all
    }

    fn read(paths: &[Vec<Ident>], columns: &[&Column], diagnostics: &Diagnostics) -> Option<Self> {
        let mut names: Vec<String> = Vec::new();
        let mut parts = Vec::new();
        for path in paths {
            parts.push(Part::read(path, columns, diagnostics)?);
            let last = path.last()?;
            if names.contains(&unraw(last)) {
                diagnostics.error(
                    last,
                    format!("this key already has a field `{last}`; remove or rename one of them"),
                );
                return None;
            }
            names.push(unraw(last));
        }
        let span = paths.first()?.first()?.span();
        Some(Self {
            function: format_ident!("by_{}", names.join("_and_"), span = span),
            parts,
        })
    }

    /// The aliases that check the fields of the id in these keys, once for each field.
    pub(super) fn declare_aliases(keys: &[Self], runtime: &RuntimePath) -> TokenStream {
        let mut seen = Vec::new();
        let mut items = TokenStream::new();
        for part in keys.iter().flat_map(|key| &key.parts) {
            let Some(field) = part.of_id.as_ref().filter(|field| !seen.contains(field)) else {
                continue;
            };
            seen.push(field);
            let span = error_span(field.span());
            let runtime = &runtime.at(span);
            let mut id = alias(&part.column.field, &part.column.ty);
            id.set_span(span);
            let (alias, hash) = (part_alias(field), name_hash(field));
            items.extend(quote_spanned! {span=>
                type #alias = <#id as #runtime::Checked<{ <#id as #runtime::IdPart<#hash>>::INDEX == 0 }>>::Type;
            });
        }
        items
    }

    /// The call that adds its columns to a `TableMapping`.
    pub(super) fn mapping(
        &self,
        aggregate_type: &str,
        rule: &str,
        runtime: &RuntimePath,
    ) -> TokenStream {
        let role = quote!(#runtime::ColumnRole::Written);
        let names = self.parts.iter().map(|part| match part.id_part(runtime) {
            Some(id_part) => {
                let (prefix, id) = (&part.column.name, part.column.checked());
                quote!(#runtime::ColumnNames::add_id_part::<#id>(names, #prefix, #id_part::INDEX);)
            }
            None => part.column.add_name(&role, &quote!(""), runtime),
        });
        let path = |part: &Part| {
            Vec::from_iter(
                [&part.column.field]
                    .into_iter()
                    .chain(&part.of_id)
                    .map(unraw),
            )
            .join(".")
        };
        let fields = Vec::from_iter(self.parts.iter().map(path)).join(", ");
        quote!(.unique(#aggregate_type, #fields, &#runtime::ColumnNames::collect(#rule, |names| { #(#names)* })))
    }

    /// The function that creates the key with this index.
    pub(super) fn function(
        &self,
        index: usize,
        visibility: &Visibility,
        runtime: &RuntimePath,
    ) -> TokenStream {
        let function = &self.function;
        let parameters = self.parts.iter().map(|part| {
            let name = part.name();
            let ty = match inside_option(&part.column.ty) {
                Some(inner) => quote!(#inner),
                None => part.column(runtime).ty.into_token_stream(),
            };
            quote!(#name: &(impl #runtime::ToOwned<Owned = #ty> + ?::core::marker::Sized))
        });
        let values = self.parts.iter().map(|part| {
            let name = part.name();
            match inside_option(&part.column.ty) {
                Some(_) => quote!(::core::option::Option::Some(#runtime::ToOwned::to_owned(#name))),
                None => quote!(#runtime::ToOwned::to_owned(#name)),
            }
        });
        quote! {
            /// A unique key of this aggregate, for `UnitOfWork::find_by`.
            #[allow(dead_code, private_bounds, private_interfaces)]
            #visibility fn #function(#(#parameters),*) -> #runtime::UniqueKey<Self> {
                #runtime::UniqueKey::__new(#index, (#(#values,)*))
            }
        }
    }

    /// The columns of its parts.
    pub(super) fn columns(&self, runtime: &RuntimePath) -> Vec<Column> {
        self.parts.iter().map(|part| part.column(runtime)).collect()
    }

    /// The statements that add the key's `values` to `output`.
    pub(super) fn write(&self, runtime: &RuntimePath) -> TokenStream {
        let columns = self.columns(runtime);
        let types = columns.iter().map(|column| &column.ty);
        let writes = columns.iter().enumerate().map(|(index, column)| {
            let index = syn::Index::from(index);
            column.write_value(&quote!(&values.#index), runtime)
        });
        quote! {
            let values = #runtime::key_values::<(#(#types,)*)>(values)?;
            #(#writes)*
        }
    }
}

impl Part {
    fn read(path: &[Ident], columns: &[&Column], diagnostics: &Diagnostics) -> Option<Self> {
        let (field, rest) = path.split_first()?;
        let Some(column) = columns.iter().find(|column| column.field == *field) else {
            let known: Vec<_> = columns
                .iter()
                .map(|column| format!("`{}`", column.field))
                .collect();
            diagnostics.error(
                field,
                format!(
                    "`{field}` is not a field with a column; write one of {}",
                    known.join(", ")
                ),
            );
            return None;
        };
        let is_composite = column.role == Role::Id && column.kind == ColumnKind::Embedded;
        let problem = match rest {
            [] if column.kind == ColumnKind::Json => Some((
                field,
                "a unique key can't contain JSON; store the value in a plain column",
            )),
            [] => None,
            [_] if is_composite => None,
            [.., last] => Some((
                last,
                "a unique key can refer only to the fields of a composite id; name the whole field, or make this value a field of the aggregate",
            )),
        };
        if let Some((tokens, message)) = problem {
            diagnostics.error(tokens, message);
            return None;
        }
        Some(Self {
            column: Column::clone(column),
            of_id: rest.first().cloned(),
        })
    }

    fn name(&self) -> &Ident {
        self.of_id.as_ref().unwrap_or(&self.column.field)
    }

    /// The path of its `IdPart`, if it is a field of the id.
    fn id_part(&self, runtime: &RuntimePath) -> Option<TokenStream> {
        let field = self.of_id.as_ref()?;
        let (ty, hash) = (part_alias(field), name_hash(field));
        Some(quote!(<#ty as #runtime::IdPart<#hash>>))
    }

    /// Its column, with the type of its values.
    fn column(&self, runtime: &RuntimePath) -> Column {
        let column = self.column.clone();
        match self.id_part(runtime) {
            Some(id_part) => Column {
                ty: Type::Verbatim(quote!(#id_part::Value)),
                kind: ColumnKind::Plain,
                ..column
            },
            None => column,
        }
    }
}

/// The alias of the id's type that checks this field.
fn part_alias(field: &Ident) -> Ident {
    format_ident!("__OutboxIdWith_{}", unraw(field))
}

/// `T` for `Option<T>`. No row equals `NULL`, so a key needs a value.
fn inside_option(ty: &Type) -> Option<&Type> {
    let (name, argument) = name_and_argument(ty)?;
    argument.filter(|_| name == "Option")
}
