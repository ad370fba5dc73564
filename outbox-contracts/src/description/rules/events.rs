//! Events, and the fields of all stored JSON.

use super::Comparison;
use crate::description::file::Event;
use crate::description::shape::{ENUM, Field, Fields, OBJECT, OPEN_ENUM, UNCHECKED};

/// Who reads the JSON of a type.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Readers {
    /// Older releases and other services, which know no added variant.
    Others,
    /// A saga, which rejects unknown fields.
    Saga,
    /// This service, which can ignore a field.
    Own,
}

impl Comparison<'_> {
    pub(super) fn events(&mut self) {
        for (name, old) in &self.old.events {
            let subject = format!("event `{name}`");
            let Some(new) = self.new.events.get(name) else {
                // It leaves the description with its last handler, which has its own rule.
                if old.imported && !self.old.raised().any(|one| one == name) {
                    continue;
                }
                self.report(
                    format!("{subject} is renamed or removed"),
                    "Stored and scheduled events of this name get no handler, and its consumers receive no new ones.",
                    format!("keep the stored name with `#[domain_event(name = {name:?})]`"),
                );
                continue;
            };
            self.payloads(name, old, new);
            let Some(key) = &old.key else { continue };
            if let Some(difference) =
                key.difference(new.key.as_ref(), old.versions.last_key_value())
            {
                self.report(
                    format!("{subject}: the business key {difference}"),
                    "A stored event can be raised again, and a scheduled one is not found to be cancelled.",
                    "restore `key` on the newest version, and the `Display` of its fields",
                );
            }
            self.uniqueness(
                &subject,
                old.unique_across_tenants,
                new.unique_across_tenants,
            );
        }
    }

    fn payloads(&mut self, name: &str, old: &Event, new: &Event) {
        let is_foreign =
            self.old.handled().any(|one| one == name) && !self.old.raised().any(|one| one == name);
        let newest = new.versions.keys().max().unwrap_or(&1);
        for (version, shape) in &old.versions {
            let Some(current) = new.versions.get(version) else {
                self.report(
                    format!("event `{name}` loses version {version}"),
                    "Stored, scheduled and parked events of this version can't be decoded.",
                    "keep the old type, and name it in `upcast_from` of the next version",
                );
                continue;
            };
            let readers = if is_foreign || version < newest {
                Readers::Own
            } else {
                Readers::Others
            };
            for change in field_changes(&shape.fields, &current.fields, readers) {
                self.report(
                    format!("event `{name}` v{version}: {change}"),
                    "One release can't decode the payloads of the other, or loses a value.",
                    new_version(*newest),
                );
            }
        }
    }
}

pub(super) const KEEP_JSON: &str =
    "keep the JSON compatible, as with `#[serde(rename)]` or `#[serde(default)]`";

pub(super) fn new_version(current: u32) -> String {
    format!(
        "{KEEP_JSON}; or make the change in `version = {}`, with `upcast_from`",
        current.saturating_add(1)
    )
}

pub(super) fn field_changes(old: &Fields, new: &Fields, readers: Readers) -> Vec<String> {
    let mut changes = Vec::new();
    compare(old, new, "", readers, &mut changes);
    changes
}

/// Compares a path that both types have, and its content.
fn compare(old: &Fields, new: &Fields, path: &str, readers: Readers, changes: &mut Vec<String>) {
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
        return changes.push(format!("{name} changes from `{before}` to `{after}`"));
    }
    if before.kind == UNCHECKED || after.kind == UNCHECKED {
        return;
    }
    let added = Vec::from_iter(children(new, path).filter(|(child, _)| !old.contains_key(*child)));
    let can_drop = readers == Readers::Own && before.kind == OBJECT && added.is_empty();
    for (child, _) in children(old, path) {
        if new.contains_key(child) {
            compare(old, new, child, readers, changes);
        } else if !can_drop {
            changes.push(format!("`{child}` is renamed or removed"));
        }
    }
    for (child, field) in added {
        if before.kind == OBJECT && !field.is_optional {
            changes.push(format!("the required field `{child}` is added"));
        } else if before.kind == ENUM && after.kind == ENUM && readers == Readers::Others {
            changes.push(format!("the variant `{child}` is added"));
        }
    }
}

fn is_compatible(old: &Field, new: &Field, readers: Readers) -> bool {
    let has_kind = match (old.kind.as_str(), new.kind.as_str()) {
        (ENUM, OPEN_ENUM) | (OBJECT, UNCHECKED) | (UNCHECKED, OBJECT) => true,
        (old, new) => old == new,
    };
    let has_nulls =
        old.is_nullable == new.is_nullable || (new.is_nullable && readers == Readers::Own);
    has_kind && has_nulls && (new.is_optional || !old.is_optional)
}

fn children<'a>(
    fields: &'a Fields,
    parent: &'a str,
) -> impl Iterator<Item = (&'a String, &'a Field)> {
    fields.iter().filter(move |(path, _)| {
        !path.is_empty() && path.rsplit_once('.').unwrap_or_default().0 == parent
    })
}
