//! Checks the variants of an enum, and finds the columns that they share.

use quote::{ToTokens, format_ident};
use syn::spanned::Spanned;
use syn::{Ident, ItemEnum, Member, Type};

use crate::diagnostics::Diagnostics;
use crate::item::{
    Column, ColumnKind, check_distinct, field_arguments, label, name_and_argument, own_arguments,
    reject_conditional, snake_case, unraw,
};

use super::attr::{FIELD_SYNTAX, VARIANT_SYNTAX};

pub(super) struct Variant {
    pub(super) ident: Ident,
    pub(super) label: String,
    /// The `field` of each column is a name that no other variant has.
    pub(super) fields: Vec<(Member, Column)>,
}

impl Variant {
    /// Its field that is stored in the same place.
    pub(super) fn field_for(&self, column: &Column) -> Option<&(Member, Column)> {
        self.fields
            .iter()
            .find(|(_, own)| is_same_place(own, column))
    }
}

/// Also returns the first field for each column.
pub(super) fn read(
    item: &ItemEnum,
    rule: &str,
    diagnostics: &Diagnostics,
) -> (Vec<Variant>, Vec<Column>) {
    let (mut variants, mut columns) = (Vec::<Variant>::new(), Vec::<Column>::new());
    for (index, variant) in item.variants.iter().enumerate() {
        if let Some(cfg) = variant
            .attrs
            .iter()
            .find(|attribute| attribute.path().is_ident("cfg"))
        {
            diagnostics.error(
                cfg,
                "`#[cfg]` is not supported on a stored variant; put it on the whole enum",
            );
        }
        let arguments = own_arguments(&variant.attrs, &VARIANT_SYNTAX, diagnostics);
        let renamed = arguments
            .get("rename")
            .and_then(|argument| argument.string(diagnostics));
        let label =
            renamed.map_or_else(|| label(rule, &unraw(&variant.ident)), |name| name.value());
        if let Some(other) = variants.iter().find(|other| other.label == label) {
            let text = format!(
                "`{}` has the label {label:?} too; change one with `#[value_object(rename = \"...\")]`",
                other.ident
            );
            diagnostics.error(&variant.ident, text);
        }
        let mut fields = read_fields(variant, diagnostics);
        check_distinct(fields.iter().map(|(_, column)| column), diagnostics);
        for (_, column) in &mut fields {
            column.field = format_ident!("{}_{index}", column.field);
            match columns.iter().find(|first| is_same_place(first, column)) {
                None => columns.push(column.clone()),
                Some(first) if stored_as(first) == stored_as(column) || !diagnostics.is_empty() => {}
                Some(_) => diagnostics.error(
                    &column.ty,
                    format!("another variant has another type in the column `{}`; write the same type, or `#[value_object(column = \"...\")]` on this field", column.name),
                ),
            }
        }
        variants.push(Variant {
            ident: variant.ident.clone(),
            label,
            fields,
        });
    }
    if variants.is_empty() {
        diagnostics.error(
            &item.ident,
            "a value object needs at least one variant; add one",
        );
    }
    (variants, columns)
}

/// Checks an enum that is stored as its discriminant.
pub(super) fn check_integers(item: &ItemEnum, diagnostics: &Diagnostics) {
    let mut attributes = item.variants.iter().flat_map(|variant| &variant.attrs);
    if let Some(variant) = item
        .variants
        .iter()
        .find(|variant| !matches!(variant.fields, syn::Fields::Unit))
    {
        diagnostics.error(&variant.fields, "an enum with data can't be stored as an integer; remove `stored_as`, or move the data out of the enum");
        return;
    }
    if let Some(rename) = attributes.find(|one| one.path().is_ident("value_object"))
        && diagnostics.is_empty()
    {
        diagnostics.error(
            rename,
            "`rename` has no effect on an enum that is stored as an integer; remove it",
        );
    }
    if let Some(variant) = item.variants.iter().find(|one| one.discriminant.is_none()) {
        let name = &variant.ident;
        let message = format!(
            "`{name}` has no number, so a new variant before it would change the meaning of stored rows; write `= ..` \
             after each variant. To keep the stored numbers, give a variant that of the previous one plus 1, and the \
             first one 0"
        );
        diagnostics.error(name, message);
    }
}

fn read_fields(variant: &syn::Variant, diagnostics: &Diagnostics) -> Vec<(Member, Column)> {
    if matches!(&variant.fields, syn::Fields::Unnamed(fields) if fields.unnamed.len() > 1) {
        diagnostics.error(
            &variant.fields,
            "these fields have no names for their columns; write `{ name: Type, .. }`",
        );
        return Vec::new();
    }
    let columns = variant.fields.iter().map(|field| {
        reject_conditional(field, diagnostics);
        let of_variant = || Ident::new(&snake_case(&unraw(&variant.ident)), field.ty.span());
        let arguments = field_arguments(field, &FIELD_SYNTAX, diagnostics);
        Column::read(
            field.ident.clone().unwrap_or_else(of_variant),
            field.ty.clone(),
            false,
            &arguments,
            diagnostics,
        )
    });
    variant.fields.members().zip(columns).collect()
}

/// Value objects of different types can have one prefix, such as an empty one.
fn is_same_place(a: &Column, b: &Column) -> bool {
    let is_embedded = a.kind == ColumnKind::Embedded || b.kind == ColumnKind::Embedded;
    a.name == b.name && (!is_embedded || stored_as(a) == stored_as(b))
}

/// The kind of column, and the type without an `Option`.
fn stored_as(column: &Column) -> (ColumnKind, Option<String>) {
    let inner = inside_option(&column.ty);
    let ty = inner.unwrap_or(&column.ty).to_token_stream().to_string();
    (column.kind, (column.kind != ColumnKind::Json).then_some(ty))
}

pub(super) fn inside_option(ty: &Type) -> Option<&Type> {
    name_and_argument(ty).and_then(|(name, inner)| inner.filter(|_| name == "Option"))
}
