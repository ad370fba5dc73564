//! What the outbox and the app declare.

use super::{Comparison, quoted};
use crate::description::file::{Names, Service};

const OTHER_KEYS: &str =
    "Stored keys no longer match, so duplicates take effect again and running sagas are not found.";

impl Comparison<'_> {
    pub(super) fn service(&mut self) {
        let old = self.old;
        let new = self.new;
        if old.group != new.group {
            self.report(
                format!("the consumer group changes from `{}` to `{}`", old.group, new.group),
                "A new group lacks the offsets of the old one, so an app with consumers does not start.",
                format!("keep it with `ConsumerOptions::new().group({:?})`", old.group),
            );
        }
        if old.table_prefix != new.table_prefix {
            self.report(
                format!(
                    "the runtime's tables move from `{}*` to `{}*`",
                    old.table_prefix, new.table_prefix
                ),
                "Unpublished events, inbox keys and running sagas stay behind in the old tables.",
                "restore the `schema` and the `prefix` of the outbox",
            );
        }
    }

    pub(super) fn tenants(&mut self) {
        match (plain_keys(self.old), plain_keys(self.new)) {
            (None, Some(except)) if except.is_empty() => self.report(
                "the keys get their tenant".to_owned(),
                OTHER_KEYS,
                "call `keep_shared_keys`, or list the existing tenants in `separate_keys_except`",
            ),
            (Some(old), new) if new != Some(old) => self.report(
                format!("the tenants without separate keys change from {} to {}", quoted(old), new.map_or("all".to_owned(), quoted)),
                OTHER_KEYS,
                "restore the declaration, or follow \"Add tenants to a running service\" in the book",
            ),
            _ => {}
        }
        let Some(old) = &self.old.tenants else { return };
        let new = self.new.tenants.as_ref();
        for (option, old, new) in [
            ("header", Some(&old.header), new.map(|new| &new.header)),
            (
                "default",
                old.default_tenant.as_ref(),
                new.and_then(|new| new.default_tenant.as_ref()),
            ),
            (
                "isolation",
                old.isolation.as_ref(),
                new.and_then(|new| new.isolation.as_ref()),
            ),
        ] {
            if old.is_some() && old != new {
                self.report(
                    format!(
                        "the tenants' {option} changes from {} to {}",
                        quoted(old),
                        quoted(new)
                    ),
                    "Stored messages become dead letters, or their handlers see the wrong rows.",
                    "restore the declaration of `Tenants`",
                );
            }
        }
    }

    pub(super) fn uniqueness(&mut self, subject: &str, old: bool, new: bool) {
        if old != new && plain_keys(self.old).is_some() {
            let (done, undo) = if new {
                ("added", "remove")
            } else {
                ("removed", "restore")
            };
            self.report(
                format!("{subject}: `unique_across_tenants` is {done}"),
                OTHER_KEYS,
                format!("{undo} the argument"),
            );
        }
    }

    pub(super) fn schedules(&mut self) {
        for name in self.old.schedules.keys() {
            if !self.new.schedules.contains_key(name) {
                self.report(
                    format!("schedule `{name}` is renamed or removed"),
                    "Its ticks end. With a new name, the job can run twice during a deployment or after a rollback.",
                    format!("keep the name. To remove it, run `outbox schedules end {name}` after the deployment"),
                );
            }
        }
    }
}

/// The tenants whose keys lack the tenant; `None` for all.
fn plain_keys(service: &Service) -> Option<&Names> {
    service.tenants.as_ref()?.separate_keys_except.as_ref()
}
