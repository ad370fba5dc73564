//! Events and their versions.

use super::Comparison;
use super::fields::{Readers, field_changes, new_version};
use crate::description::file::Event;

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
            let mut changes = field_changes(&shape.fields, &current.fields, readers);
            if let Some(sample) = shape
                .sample
                .as_ref()
                .filter(|one| changes.is_empty() && current.rejects(one))
            {
                changes.push((
                    format!("the former sample {sample} is rejected"),
                    "accept each value that was valid",
                ));
            }
            for (change, remedy) in changes {
                self.report(
                    format!("event `{name}` v{version}: {change}"),
                    "One release can't decode the payloads of the other, or loses a value.",
                    new_version(remedy, *newest),
                );
            }
        }
    }
}
