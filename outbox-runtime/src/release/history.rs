//! The names of earlier starts.
//!
//! A program has no name of its own, because executables are renamed and one image can have several roles. Instead, a
//! stored name is missing if the program has the crate that declared it. The crates of other programs don't count.

use std::collections::BTreeSet;

use super::CHECKING;
use super::names::{Declared, Program};
use super::tenant_keys::{KEYS_ROW, row_of_keys};
use crate::handler::HandlerRegistration;
use crate::service::{Service, store_read};
use crate::store::{Error, ReleaseRow, Shape};

/// The stored rows, the newest first.
pub(super) struct History(Vec<Stored>);

struct Stored {
    crate_name: String,
    hash: String,
    /// Whether it is the newest row of its crate.
    is_latest: bool,
    /// Empty in an old row.
    declared: Declared,
}

impl History {
    pub(super) async fn read(service: &Service) -> Result<Self, Error> {
        let mut crates = BTreeSet::new();
        let rows = store_read!(service, CHECKING, releases())?.into_iter();
        let stored = |row: ReleaseRow| Stored {
            is_latest: crates.insert(row.crate_name.clone()),
            declared: (row.names.and_then(|json| serde_json::from_str(&json).ok()))
                .unwrap_or_default(),
            crate_name: row.crate_name,
            hash: row.hash,
        };
        Ok(Self(rows.map(stored).collect()))
    }

    /// Whether no program has stored its names. The rows about tenants begin with `@`, and can come first.
    pub(super) fn has_no_names(&self) -> bool {
        self.0.iter().all(|one| one.crate_name.starts_with('@'))
    }

    /// Whether a release has added tenants to its keys.
    pub(super) fn has_separate_keys(&self) -> bool {
        let shared = row_of_keys(&None).hash;
        (self.0.iter()).any(|one| one.crate_name == KEYS_ROW && one.hash != shared)
    }

    pub(super) fn has_crate(&self, name: &str) -> bool {
        self.0.iter().any(|one| one.crate_name == name)
    }

    /// Those of the rows that no start has stored.
    pub(super) fn unknown(&self, rows: impl IntoIterator<Item = ReleaseRow>) -> Vec<ReleaseRow> {
        let is_unknown = |row: &ReleaseRow| self.0.iter().all(|one| one.hash != row.hash);
        rows.into_iter().filter(is_unknown).collect()
    }

    /// The names of all other releases, of any program.
    pub(super) fn others(&self, program: &Program) -> Vec<&Declared> {
        let own = BTreeSet::from_iter(program.rows().map(|row| row.hash));
        let others = self.0.iter().filter(|one| !own.contains(&one.hash));
        others.map(|one| &one.declared).collect()
    }

    /// The names with which the program is compared: the newest ones of each of its crates that has never started as it is.
    ///
    /// A crate that is new to the service replaces one that the program lacks, if the program has one of its consumers.
    pub(super) fn earlier(&self, program: &Program) -> Vec<&Declared> {
        let changed = self.unknown(program.rows());
        let has_new_crate = changed.iter().any(|row| !self.has_crate(&row.crate_name));
        let is_replaced = |one: &Stored| {
            let mut consumers = one.declared.handlers.iter().map(|old| &old.consumer);
            has_new_crate
                && program.crates().all(|name| name != one.crate_name)
                && consumers.any(|name| HandlerRegistration::all().any(|own| own.consumer == name))
        };
        let is_changed = |one: &Stored| changed.iter().any(|row| row.crate_name == one.crate_name);
        let latest = self.0.iter().filter(|one| one.is_latest);
        let earlier = latest.filter(|one| is_changed(one) || is_replaced(one));
        earlier.map(|one| &one.declared).collect()
    }
}

impl Service {
    /// Returns the JSON columns and the enum columns that the stored releases have declared, each with its keys or labels.
    ///
    /// The list is empty if `outbox_release` can't be read, for example before migration 25 has created it.
    pub(crate) async fn stored_columns(&self) -> Result<Vec<(String, Shape)>, Error> {
        match History::read(self).await {
            Ok(history) => Ok(history
                .0
                .into_iter()
                .flat_map(|one| one.declared.columns)
                .collect()),
            Err(error) if error.is_transient() => Err(error),
            Err(_) => Ok(Vec::new()),
        }
    }
}
