//! The differences with which a release would misread stored data, and their remedies.

use std::collections::BTreeMap;

use crate::service::Service;
use crate::store::{Error, Lost};

/// A difference with which a release would misread stored data.
pub(crate) struct Change {
    /// The argument of `accept_change`.
    pub(crate) id: String,
    /// What has changed, its consequence, and how to keep the stored name.
    pub(crate) text: String,
}

/// Fails unless the program accepts each change.
pub(crate) fn refuse(service: &Service, changes: Vec<Change>) -> Result<(), Error> {
    let mut changes = BTreeMap::from_iter(changes.into_iter().rev().map(|one| (one.id, one.text)));
    changes.retain(|id, _| !service.accepted_changes.contains(id));
    let changes = Vec::from_iter(changes.into_iter().map(|(id, text)| {
        format!("{text}. If you mean the change, add `.accept_change({id:?})` to `Outbox::builder`")
    }));
    match changes.is_empty() {
        true => Ok(()),
        false => Err(Error::ReleaseRefused { changes }),
    }
}

impl Change {
    pub(super) fn event(old: &str, new: Option<&str>) -> Self {
        let text = match new {
            Some(new) => format!(
                "the event `{old}` is now `{new}`, so stored events would get no handler, and other services no new \
                 ones; write `name = {old:?}` in `#[domain_event]`"
            ),
            None => format!(
                "this release lacks the event `{old}`, so the waiting ones would be lost; keep its type and its handlers. \
                 If you have renamed it, write `name = {old:?}` in `#[domain_event]`"
            ),
        };
        let id = format!("event {old}");
        Self { id, text }
    }

    pub(super) fn aggregate(old: &str, new: &str) -> Self {
        Self {
            id: format!("aggregate {old}"),
            text: format!(
                "the aggregate `{old}` is now `{new}`, so its new events could overtake stored ones; write \
                 `type_name = {old:?}` in `#[aggregate]`"
            ),
        }
    }

    /// A key or a variant in the JSON of `owner`. `place` says what that is.
    pub(super) fn of_name(place: &str, owner: &str, lost: &Lost<'_>) -> Self {
        Self::of_name_in("serde", place, owner, lost)
    }

    /// The same for a name that another attribute sets.
    pub(super) fn of_name_in(attribute: &str, place: &str, owner: &str, lost: &Lost<'_>) -> Self {
        let kind = lost.kind();
        let name = lost.name;
        let path = &lost.path;
        let (new, remedy) = match lost.successor {
            None => (String::new(), "keep it".to_owned()),
            Some(new) if new == name => (
                ", and has it in another place".to_owned(),
                "move it back".to_owned(),
            ),
            Some(new) => (
                format!(", and has the new {kind} `{new}`"),
                format!("if that is its new name, add `#[{attribute}(rename = {name:?})]`"),
            ),
        };
        Self {
            id: lost.id(owner),
            text: format!(
                "{place} `{owner}` lacks the stored {kind} `{path}`{new}, so stored values would be misread; {remedy}"
            ),
        }
    }

    pub(super) fn uniqueness(owner: &str) -> Self {
        Self {
            id: format!("unique_across_tenants of {owner}"),
            text: format!(
                "`unique_across_tenants` of `{owner}` is added or removed, so its stored keys would no longer match, and \
                 events could take effect twice; undo that"
            ),
        }
    }

    pub(super) fn key(owner: &str, old: &str, new: &str, harm: &str) -> Self {
        Self {
            id: format!("key {old} of {owner}"),
            text: format!(
                "the key of `{owner}` changes from `{old}` to `{new}`, so {harm}; keep `{old}`"
            ),
        }
    }
}
