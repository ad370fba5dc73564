//! A field with `children = "..."`: its arguments, and its code.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Ident, LitInt, LitStr, Type};

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;
use crate::item::{
    AnnotatedField, Column, ColumnKind, alias, check_identifier, check_qualified, declare_checked,
    error_span, reject_keys, unraw,
};
use crate::runtime_path::RuntimePath;

/// The keys that need `children`.
pub(super) const CHILD_KEYS: [&str; 5] = [
    "parent",
    "references",
    "position",
    "first_position",
    "order_by",
];

/// A `Vec` or an `Option` that is stored in its own table.
pub(super) struct ChildField {
    pub(super) field: Ident,
    ty: Type,
    table: String,
    parent: Vec<LitStr>,
    references: Vec<LitStr>,
    /// The column, and the first position.
    position: Option<(LitStr, i64)>,
    order_by: Option<LitStr>,
}

impl ChildField {
    /// `aggregate` is the name of the aggregate in snake case.
    pub(super) fn read(
        field: &AnnotatedField<'_>,
        aggregate: &str,
        id: &Column,
        diagnostics: &Diagnostics,
    ) -> Option<Self> {
        let arguments = &field.arguments;
        let table = arguments.get("children")?.string(diagnostics)?;
        check_qualified(&table, "table", diagnostics);
        let columns = |key| read_columns(arguments, key, diagnostics);
        let column = |key| {
            let name = arguments.get(key)?.string(diagnostics)?;
            check_column(&name, diagnostics);
            Some(name)
        };
        let (mut parent, references) = (columns("parent"), columns("references"));
        let is_composite = id.kind == ColumnKind::Embedded && references.is_empty();
        let wanted = references.len().max(1);
        if arguments.is_missing("parent") && (is_composite || wanted > 1) {
            diagnostics.error(
                &table,
                "missing `parent`; list the columns of the foreign key in the order of the id's fields, such as `parent = [\"tenant_id\", \"order_id\"]`",
            );
        } else if arguments.is_missing("parent") {
            parent.push(LitStr::new(&format!("{aggregate}_id"), table.span()));
        } else if let Some(first) = parent
            .first()
            .filter(|_| !is_composite && parent.len() != wanted)
        {
            diagnostics.error(
                first,
                format!(
                    "`parent` has {} column(s), but refers to {wanted}; list one for each column of the id or of `references`",
                    parent.len()
                ),
            );
        }
        let position = column("position");
        match position {
            Some(_) => reject_keys(
                arguments,
                &["order_by"],
                "has no effect with `position`; remove one of them",
                diagnostics,
            ),
            None if arguments.is_missing("position") => reject_keys(
                arguments,
                &["first_position"],
                "works only with `position = \"...\"`; add the name of the column",
                diagnostics,
            ),
            None => false,
        };
        Some(Self {
            field: field.ident.clone(),
            ty: field.field.ty.clone(),
            table: table.value(),
            parent,
            references,
            position: position.map(|column| (column, first_position(arguments, diagnostics))),
            order_by: column("order_by"),
        })
    }

    /// Reports fields that would load and delete each other's rows.
    pub(super) fn check_distinct(fields: &[Self], diagnostics: &Diagnostics) {
        let rows = |field: &Self| {
            let parent: Vec<_> = field.parent.iter().map(LitStr::value).collect();
            format!("{} {parent:?}", field.table).to_ascii_lowercase()
        };
        for (index, field) in fields.iter().enumerate() {
            let mut earlier = fields.iter().take(index);
            if let Some(other) = earlier.find(|other| rows(other) == rows(field)) {
                diagnostics.error(
                    &field.field,
                    format!(
                        "the fields `{}` and `{}` have the same rows of the table `{}`; use one field, whose children have a field for their kind",
                        other.field, field.field, field.table
                    ),
                );
            }
        }
    }

    /// The alias of its type, which [`declare_alias`](Self::declare_alias) declares.
    pub(super) fn checked(&self) -> Ident {
        alias(&self.field, &self.ty)
    }

    /// The alias that checks its type. `aggregate` is the struct.
    pub(super) fn declare_alias(&self, aggregate: &Ident, runtime: &RuntimePath) -> TokenStream {
        let ty = &self.ty;
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        let check = quote_spanned!(span=> #runtime::is_children::<#ty>());
        declare_checked(aggregate, &self.field, ty, &check, runtime)
    }

    /// The call that adds its table to a `TableMapping`.
    pub(super) fn mapping(&self, runtime: &RuntimePath) -> TokenStream {
        let Self {
            table,
            parent,
            references,
            ..
        } = self;
        let field = unraw(&self.field);
        let optional = |value: Option<TokenStream>| match value {
            Some(value) => quote!(::core::option::Option::Some(#value)),
            None => quote!(::core::option::Option::None),
        };
        let position = optional(
            self.position
                .as_ref()
                .map(|(column, first)| quote!((#column, #first))),
        );
        let order_by = optional(self.order_by.as_ref().map(|column| quote!(#column)));
        let ty = self.checked();
        quote! {
            .children(#runtime::ChildTable::new::<#ty>(#field, #table, &[#(#parent),*], &[#(#references),*], #position, #order_by))
        }
    }

    /// The bound under which a database `__DB` can store the children.
    pub(super) fn bound(&self, runtime: &RuntimePath) -> TokenStream {
        let ty = self.checked();
        let span = ty.span();
        let runtime = &runtime.at(span);
        quote_spanned!(span=> <#ty as #runtime::Children>::Child: #runtime::ChildRow<__DB>,)
    }

    /// A constant that fails to compile if `parent` does not match a composite id.
    pub(super) fn check_parent(&self, id: &Column, runtime: &RuntimePath) -> Option<TokenStream> {
        let first = self
            .parent
            .first()
            .filter(|_| id.kind == ColumnKind::Embedded && self.references.is_empty())?;
        let (ty, count) = (id.checked(), self.parent.len());
        let parts = quote!(<#ty as #runtime::CompositeId>::PARTS);
        Some(quote_spanned! {error_span(first.span())=>
            const _: () = ::core::assert!(
                #parts == #count,
                "`parent` needs one column for each field of the composite id; list them in the order of the fields"
            );
        })
    }
}

fn read_columns(arguments: &Arguments, key: &str, diagnostics: &Diagnostics) -> Vec<LitStr> {
    let Some(argument) = arguments.get(key) else {
        return Vec::new();
    };
    let columns = argument.strings(diagnostics);
    if columns.as_ref().is_some_and(Vec::is_empty) {
        diagnostics.error(argument, format!("`{key}` is empty; list its columns"));
    }
    let columns = columns.unwrap_or_default();
    for column in &columns {
        check_column(column, diagnostics);
    }
    columns
}

fn check_column(column: &LitStr, diagnostics: &Diagnostics) {
    if let Err(message) = check_identifier(&column.value(), "column name") {
        diagnostics.error(column, message);
    }
}

fn first_position(arguments: &Arguments, diagnostics: &Diagnostics) -> i64 {
    let argument = arguments.get("first_position");
    let Some(literal) =
        argument.and_then(|argument| argument.assigned::<LitInt>(diagnostics, "0 or 1"))
    else {
        return 0;
    };
    literal
        .base10_parse()
        .ok()
        .filter(|first| matches!(first, 0 | 1))
        .unwrap_or_else(|| {
            diagnostics.error(
                &literal,
                format!("`first_position` must be 0 or 1, got {literal}"),
            );
            0
        })
}
