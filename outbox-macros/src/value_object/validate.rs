//! Checks a value object and reports errors.

use syn::spanned::Spanned;
use syn::{Attribute, Fields, Ident, Item, ItemStruct, Meta, Type, parse_quote};

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;
use crate::item::{
    Column, arguments_of, check_distinct, field_arguments, head, kind, reject_conditional,
    reject_generics, reject_keys,
};

use super::attr::{FIELD_SYNTAX, ValueObjectAttribute};
use super::model::{Kind, ValueObject};
use super::variants;

pub(super) fn validate(
    item: &Item,
    attribute: &ValueObjectAttribute,
    diagnostics: &Diagnostics,
) -> Option<ValueObject> {
    let (is_id, rename_all) = (attribute.is_id, attribute.rename_all.clone());
    let (ident, generics, attributes, (kind, columns)) = match item {
        Item::Struct(item) if attribute.converts_to.is_some() => {
            let stored = attribute.converts_to.as_ref()?;
            let columns = read_converted(item, stored, attribute, diagnostics)?;
            (
                &item.ident,
                &item.generics,
                &item.attrs[..],
                (Kind::Converted(Box::new(stored.clone())), columns),
            )
        }
        Item::Struct(item) if matches!(item.fields, Fields::Named(_)) => {
            let columns = read_struct(item, is_id, diagnostics);
            (
                &item.ident,
                &item.generics,
                &[][..],
                (Kind::Struct { is_id, rename_all }, columns),
            )
        }
        _ if is_id => {
            diagnostics.error(head(item), "a composite id is a struct with named fields; declare an id of one column with `typed_id!`");
            return None;
        }
        Item::Struct(item) if item.fields.len() == 1 => {
            let columns = read_newtype(item, &rename_all, diagnostics);
            (
                &item.ident,
                &item.generics,
                &item.attrs[..],
                (Kind::Newtype, columns),
            )
        }
        Item::Enum(item) => {
            let (variants, columns) = variants::read(item, &rename_all, diagnostics);
            (
                &item.ident,
                &item.generics,
                &item.attrs[..],
                (Kind::Enum(variants), columns),
            )
        }
        _ => {
            diagnostics.error(head(item), format!("`#[value_object]` needs a struct with named fields, a newtype or an enum, got {}", kind(item)));
            return None;
        }
    };
    reject_generics(generics, "value_object", diagnostics);
    if let Some(derive) = sqlx_derive(attributes) {
        diagnostics.error(
            derive,
            "`#[value_object]` already stores this type in a column; remove one of them",
        );
    }
    if let (Item::Enum(item), Some(_)) = (item, attribute.integer()) {
        variants::check_integers(item, diagnostics);
    }
    Some(ValueObject {
        integer: attribute.integer().cloned(),
        check: attribute.check.clone(),
        ident: ident.clone(),
        kind,
        columns,
    })
}

/// The name of an item that a field may use as one column, unless sqlx's derive provides for that.
pub(super) fn needs_column_traits<'a>(
    item: &'a Item,
    attribute: &ValueObjectAttribute,
) -> Option<&'a Ident> {
    let (ident, generics, attributes) = match item {
        Item::Struct(item)
            if matches!(item.fields, Fields::Unnamed(_)) || attribute.may_convert =>
        {
            (&item.ident, &item.generics, &item.attrs)
        }
        Item::Enum(item) => (&item.ident, &item.generics, &item.attrs),
        _ => return None,
    };
    (generics.params.is_empty() && sqlx_derive(attributes).is_none()).then_some(ident)
}

fn sqlx_derive(attributes: &[Attribute]) -> Option<Meta> {
    let is_type = |derive: &Meta| {
        derive
            .path()
            .segments
            .iter()
            .map(|part| part.ident.to_string())
            .eq(["sqlx", "Type"])
    };
    arguments_of(attributes, "derive").into_iter().find(is_type)
}

fn read_newtype(item: &ItemStruct, rename_all: &str, diagnostics: &Diagnostics) -> Vec<Column> {
    if !rename_all.is_empty() {
        diagnostics.error(
            &item.ident,
            "a newtype has no names for `rename_all`; remove it",
        );
    }
    let read = |field: &syn::Field| {
        let arguments = field_arguments(field, &FIELD_SYNTAX, diagnostics);
        let reason = "is not supported in a newtype, which is one plain column; write it on the field that has this type";
        reject_keys(
            &arguments,
            &["json", "embed", "column", "prefix"],
            reason,
            diagnostics,
        );
        Column::read(
            Ident::new("value", field.ty.span()),
            field.ty.clone(),
            false,
            &Arguments::default(),
            diagnostics,
        )
    };
    item.fields.iter().map(read).collect()
}

fn read_converted(
    item: &ItemStruct,
    stored: &Type,
    attribute: &ValueObjectAttribute,
    diagnostics: &Diagnostics,
) -> Option<Vec<Column>> {
    if item.fields.len() != 1 {
        diagnostics.error(stored, "`stored_as` needs an enum or a struct with one field; remove it. For a rule about several fields, write `check = Self::check`, with `fn check(&self) -> Result<(), E>`. To convert a field, give it a newtype with `stored_as`");
        return None;
    }
    if attribute.is_id {
        diagnostics.error(stored, "a composite id can't have `stored_as`; remove `id`, because a newtype with `Display` is already a valid id");
        return None;
    }
    let ident = &item.ident;
    let mut columns = read_newtype(item, &attribute.rename_all, diagnostics);
    for column in &mut columns {
        column.field.set_span(stored.span());
        column.ty = parse_quote!(#ident);
    }
    Some(columns)
}

fn read_struct(item: &ItemStruct, is_id: bool, diagnostics: &Diagnostics) -> Vec<Column> {
    let columns: Vec<Column> = item
        .fields
        .iter()
        .filter_map(|field| {
            reject_conditional(field, diagnostics);
            let arguments = field_arguments(field, &FIELD_SYNTAX, diagnostics);
            if is_id {
                let reason =
                    "is not supported in a composite id; each part must be one plain column";
                reject_keys(&arguments, &["json", "embed"], reason, diagnostics);
            }
            let ident = field.ident.clone()?;
            Some(Column::read(
                ident,
                field.ty.clone(),
                false,
                &arguments,
                diagnostics,
            ))
        })
        .collect();
    if columns.is_empty() {
        diagnostics.error(
            &item.ident,
            "a value object needs at least one field; add a field",
        );
    }
    check_distinct(&columns, diagnostics);
    columns
}
