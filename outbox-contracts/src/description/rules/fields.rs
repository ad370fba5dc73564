//! The fields of stored JSON, and the types of columns.

use crate::description::shape::{ENUM, Field, Fields, OBJECT, OPEN_ENUM, PARTIAL, UNCHECKED};

/// Each type holds all values of those before it: in Rust, in PostgreSQL and in MySQL.
const WIDENINGS: &[&[&str]] = &[
    &["i8", "i16", "i32", "i64", "i128"],
    &["u8", "u16", "u32", "u64", "u128"],
    &["u8", "i16"],
    &["u8", "u16", "i32"],
    &["u8", "u16", "u32", "i64", "i128"],
    &["u64", "i128"],
    &["f32", "f64"],
    &["INT2", "INT4", "INT8"],
    &["FLOAT4", "FLOAT8"],
    &["TINYINT", "SMALLINT", "INT", "BIGINT"],
    &[
        "TINYINT UNSIGNED",
        "SMALLINT UNSIGNED",
        "INT UNSIGNED",
        "BIGINT UNSIGNED",
    ],
    &["FLOAT", "DOUBLE"],
];

/// What has changed, and the remedy.
type Change = (String, &'static str);

/// The readers of a type's JSON, which decide whether a change is compatible.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Readers {
    /// Older releases and other services, which know no added variant.
    Others,
    /// A saga, which rejects unknown fields.
    Saga,
    /// This service, which can ignore a field.
    Own,
}

pub(super) fn new_version(remedy: &str, current: u32) -> String {
    format!(
        "{remedy}; or make the change in `version = {}`, with `upcast_from`",
        current.saturating_add(1)
    )
}

pub(super) fn field_changes(old: &Fields, new: &Fields, readers: Readers) -> Vec<Change> {
    let mut changes = Vec::new();
    compare(old, new, "", readers, &mut changes);
    changes
}

/// Compares a path that both types have, and its content.
pub(super) fn compare(
    old: &Fields,
    new: &Fields,
    path: &str,
    readers: Readers,
    changes: &mut Vec<Change>,
) {
    let root = Field::from(OBJECT.to_owned());
    let (before, after) = (
        old.get(path).unwrap_or(&root),
        new.get(path).unwrap_or(&root),
    );
    if !is_compatible(before, after, readers) {
        let name = if path.is_empty() {
            "the type".to_owned()
        } else {
            format!("`{path}`")
        };
        let remedy = match before.kind == after.kind && before.is_nullable == after.is_nullable {
            true => "keep `#[serde(default)]`",
            false => "restore the type",
        };
        return changes.push((
            format!("{name} changes from `{before}` to `{after}`"),
            remedy,
        ));
    }
    if before.kind == UNCHECKED || after.kind == UNCHECKED {
        return;
    }
    let added = Vec::from_iter(children(new, path).filter(|(child, _)| !old.contains_key(*child)));
    let is_object = matches!(before.kind.as_str(), OBJECT | PARTIAL);
    let is_partial = after.kind == PARTIAL;
    let can_drop = readers == Readers::Own && is_object && added.is_empty();
    for (child, field) in children(old, path) {
        match new.get(child) {
            // A tag with `#[serde(other)]` hides its variants.
            Some(tag) if is_partial && field.kind == ENUM && tag.kind == UNCHECKED => {}
            Some(_) => compare(old, new, child, readers, changes),
            None if can_drop || (is_partial && field.is_optional) => {}
            None => {
                let or_hidden = if is_partial {
                    ", or becomes optional"
                } else {
                    ""
                };
                changes.push((
                    format!("`{child}` is renamed or removed{or_hidden}"),
                    "keep it, after a rename with `#[serde(rename = \"..\")]`",
                ));
            }
        }
    }
    for (child, field) in added {
        if is_object && !field.is_optional && field.is_hidden {
            changes.push((format!("the field `{child}` is added, and may be required"), "give it `#[serde(default)]`, and accept the change, because a validating field beside it hides that"));
        } else if is_object && !field.is_optional {
            changes.push((format!("the required field `{child}` is added"), "give a new field `#[serde(default)]`, and a renamed one `#[serde(rename = \"..\")]`"));
        } else if before.kind == ENUM && after.kind == ENUM && readers == Readers::Others {
            changes.push((
                format!("the variant `{child}` is added"),
                "deploy it to all consumers before you raise it, and accept the change",
            ));
        }
    }
}

fn is_compatible(old: &Field, new: &Field, readers: Readers) -> bool {
    let has_kind = match (old.kind.as_str(), new.kind.as_str()) {
        (ENUM, OPEN_ENUM) | (OBJECT | PARTIAL | UNCHECKED, OBJECT | PARTIAL | UNCHECKED) => true,
        (old, new) => {
            old == new
                || WIDENINGS.iter().any(|kinds| {
                    kinds
                        .iter()
                        .skip_while(|kind| **kind != old)
                        .any(|kind| *kind == new)
                })
        }
    };
    let has_nulls =
        old.is_nullable == new.is_nullable || (new.is_nullable && readers == Readers::Own);
    has_kind && has_nulls && (new.is_optional || !old.is_optional)
}

pub(super) fn children<'a>(
    fields: &'a Fields,
    parent: &'a str,
) -> impl Iterator<Item = (&'a String, &'a Field)> {
    fields.iter().filter(move |(path, _)| {
        !path.is_empty() && path.rsplit_once('.').unwrap_or_default().0 == parent
    })
}
