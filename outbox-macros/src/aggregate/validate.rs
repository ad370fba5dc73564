//! Checks an aggregate and reports errors.

use quote::ToTokens;
use syn::{Item, ItemStruct, LitStr, Type};

use crate::diagnostics::Diagnostics;
use crate::item::{
    AnnotatedField, CHILD_KEYS, COLUMN_KEYS, ChildField, Column, IdSource, check_distinct,
    check_identifier, check_name, check_qualified, find_id, is_spelled_option, name_and_argument,
    reject_keys, snake_case, stored_struct, unraw,
};

use super::attr::{AggregateAttribute, FIELD_SYNTAX};
use super::model::{Aggregate, Mapping};
use super::unique::UniqueKey;

const ID_KEYS: [&str; 2] = ["sequence", "generated"];

pub(super) fn validate(
    item: &Item,
    attribute: &AggregateAttribute,
    diagnostics: &Diagnostics,
) -> Option<Aggregate> {
    if let Some(type_name) = &attribute.type_name {
        check_name(type_name, "aggregate type", diagnostics);
    }
    if let Some(table) = &attribute.table {
        check_qualified(table, "table", diagnostics);
    }
    let item = stored_struct(item, "aggregate", diagnostics)?;
    let fields = AnnotatedField::read_all(item, &FIELD_SYNTAX, diagnostics);
    let id = find_id(item, &fields, "aggregate", diagnostics);
    let root = find_root(item, &fields, diagnostics);
    for field in &fields {
        let is = |other: Option<&AnnotatedField<'_>>| {
            other.is_some_and(|other| other.ident == field.ident)
        };
        check_arguments(field, is(id), is(root), attribute.custom, diagnostics);
    }
    let id = id?;
    let root = root?;
    if is_spelled_option(&id.field.ty) {
        diagnostics.error(
            &id.field.ty,
            "the id of an aggregate can't be optional; remove the `Option`, write `#[aggregate(generated)]` on it, and take new ids from `uow.next_id`",
        );
    }
    let id_column = id.column(true, diagnostics);
    let mapping = (!attribute.custom).then(|| {
        let special = Special {
            id,
            id_column: &id_column,
            root,
        };
        mapping(item, attribute, &fields, &special, diagnostics)
    });
    let copied = fields
        .iter()
        .map(|field| field.ident)
        .filter(|&field| field != root.ident);
    Some(Aggregate {
        requires_event: attribute.requires_event,
        is_without_tenant: attribute.is_without_tenant,
        is_unordered: attribute.is_unordered,
        allows_offset: attribute.allows_offset,
        copied: attribute.has_stored_copy.then(|| copied.cloned().collect()),
        ident: item.ident.clone(),
        type_name: attribute
            .type_name
            .as_ref()
            .map_or_else(|| unraw(&item.ident), LitStr::value),
        events: attribute.events.clone(),
        id: id_column,
        root: root.ident.clone(),
        mapping,
    })
}

/// The two fields that each aggregate has.
struct Special<'a> {
    id: &'a AnnotatedField<'a>,
    id_column: &'a Column,
    root: &'a AnnotatedField<'a>,
}

fn mapping(
    item: &ItemStruct,
    attribute: &AggregateAttribute,
    fields: &[AnnotatedField<'_>],
    special: &Special<'_>,
    diagnostics: &Diagnostics,
) -> Mapping {
    let Special {
        id,
        id_column,
        root,
    } = *special;
    let name = snake_case(&unraw(&item.ident));
    let mut others = Vec::new();
    let mut children = Vec::new();
    let mut skipped = Vec::new();
    for field in fields.iter().filter(|field| field.ident != id.ident) {
        if field.skip.is_some() {
            skipped.push((field.ident.clone(), field.field.ty.clone()));
        } else if field.arguments.get("children").is_some() {
            children.extend(ChildField::read(
                field,
                &item.ident,
                id_column,
                false,
                diagnostics,
            ));
        } else {
            let mut column = field.column(false, diagnostics);
            if field.ident == root.ident && field.arguments.get("column").is_none() {
                column.name = "version".to_owned();
            }
            others.push(column);
        }
    }
    let columns = || [id_column].into_iter().chain(&others);
    check_distinct(columns(), diagnostics);
    ChildField::check_distinct(&children, diagnostics);
    if let Some(archive) = &attribute.archive {
        check_archive(archive, columns(), diagnostics);
    }
    let version = others.iter().position(|column| column.field == *root.ident);
    let version_column = version.and_then(|index| others.remove(index).explicit);
    others.sort_by_key(|column| column.role);
    let columns: Vec<_> = [id_column].into_iter().chain(&others).collect();
    Mapping {
        table: attribute.table.as_ref().map_or(name, LitStr::value),
        rename_all: attribute.rename_all.clone(),
        version_column: version_column.as_ref().map(LitStr::value),
        id_source: IdSource::read(&id.arguments, diagnostics),
        archive: attribute.archive.as_ref().map(LitStr::value),
        keys: UniqueKey::read_all(&attribute.unique, &columns, diagnostics),
        visibility: item.vis.clone(),
        others,
        children,
        skipped,
    }
}

/// Reports arguments that can't be combined or have no effect.
fn check_arguments(
    field: &AnnotatedField<'_>,
    is_id: bool,
    is_root: bool,
    custom: bool,
    diagnostics: &Diagnostics,
) {
    let arguments = &field.arguments;
    let reject = |keys: &[&str], reason: &str| reject_keys(arguments, keys, reason, diagnostics);
    if let (Some(_), Some(root)) = (&field.id, arguments.get("root")) {
        diagnostics.error(
            &root.key,
            "a field can't be both `id` and `root`; remove one of them",
        );
    } else if custom {
        let keys = [
            &COLUMN_KEYS[..],
            &ID_KEYS,
            &CHILD_KEYS,
            &["skip", "children", "archive"],
        ]
        .concat();
        reject(
            &keys,
            "has no effect with `persistence = custom`; remove it",
        );
    } else if is_root {
        let keys = [
            &[
                "json",
                "embed",
                "skip",
                "prefix",
                "read_only",
                "children",
                "archive",
            ][..],
            &ID_KEYS,
        ]
        .concat();
        reject(&keys, "is not supported on the `root` field; remove it");
    } else {
        field.check_arguments(is_id, diagnostics);
    }
}

fn check_archive<'a>(
    archive: &LitStr,
    mut columns: impl Iterator<Item = &'a Column>,
    diagnostics: &Diagnostics,
) {
    let name = archive.value();
    if let Err(message) = check_identifier(&name, "column name") {
        diagnostics.error(archive, message);
    } else if let Some(column) = columns.find(|column| column.name.eq_ignore_ascii_case(&name)) {
        diagnostics.error(
            &column.name_tokens,
            format!("`archive` writes the column `{name}`, which is NULL in each loaded aggregate; remove this field"),
        );
    }
}

fn wraps_root(ty: &Type) -> bool {
    name_and_argument(ty).is_some_and(|(_, inner)| inner.is_some_and(is_root_type))
}

/// The field with `#[aggregate(root)]`, or else the field of type `AggregateRoot`.
fn find_root<'f, 'a>(
    item: &ItemStruct,
    fields: &'f [AnnotatedField<'a>],
    diagnostics: &Diagnostics,
) -> Option<&'f AnnotatedField<'a>> {
    let is_annotated = |field: &&AnnotatedField<'_>| field.arguments.flag("root").is_some();
    let annotated: Vec<_> = fields.iter().filter(is_annotated).collect();
    let by_type: Vec<_> = fields
        .iter()
        .filter(|field| is_root_type(&field.field.ty))
        .collect();
    let candidates = match annotated.is_empty() {
        true => by_type,
        false => annotated,
    };
    let Some((first, others)) = candidates.split_first() else {
        match fields.iter().find(|field| wraps_root(&field.field.ty)) {
            Some(field) => diagnostics.error(
                &field.field.ty,
                "the root can't be wrapped in another type; write `AggregateRoot`, and create it with `AggregateRoot::new()`",
            ),
            None => diagnostics.missing_key(
                &item.ident,
                "missing root; add a field `root: AggregateRoot`",
            ),
        }
        return None;
    };
    for other in others {
        let tokens = match other.arguments.get("root") {
            Some(argument) => argument.key.to_token_stream(),
            None => other.field.ty.to_token_stream(),
        };
        diagnostics.error(
            tokens,
            format!("`{}` is already the root; remove this one", first.ident),
        );
    }
    Some(first)
}

pub(super) fn is_root_type(ty: &Type) -> bool {
    name_and_argument(ty).is_some_and(|(name, _)| name == "AggregateRoot")
}
