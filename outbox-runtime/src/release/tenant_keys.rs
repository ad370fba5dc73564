//! Refuses a declaration of tenants under which stored keys would no longer match.
//!
//! The keys themselves can't show that, because those of requests are hashed. So `outbox_release` has a row for each list
//! of tenants whose keys lack the tenant. A list that is stored always passes, so that a release can be rolled back.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering::Relaxed;

use super::names::row;
use super::{CHECKING, Change, refuse};
use crate::service::{Service, store_write};
use crate::store::{Error, ReleaseRow, Session, SqlResult};

/// In the place of a crate's name.
pub(super) const KEYS_ROW: &str = "@plain_keys";

/// The tenants whose keys lack the tenant; `None` for all.
type PlainKeys = Option<BTreeSet<String>>;

impl Service {
    /// Whether it has tenants, and has not compared their declaration with the stored one.
    pub(crate) fn has_unchecked_keys(&self) -> bool {
        self.tenants.is_some() && !self.has_checked_keys.load(Relaxed)
    }

    /// Checks the keys before the first request, also in a process that has forgotten the declaration. It would give one
    /// tenant the stored answer of another.
    pub(crate) async fn check_keys_of_requests(&self) -> Result<(), Error> {
        if self.tenants.is_some() || self.has_checked_keys.load(Relaxed) {
            return Ok(());
        }
        match Box::pin(self.check_keys(None)).await {
            // Only a process with tenants needs the privilege.
            Err(error) if error.lacks_privilege() => {
                self.has_checked_keys.store(true, Relaxed);
                Ok(())
            }
            checked => checked,
        }
    }

    /// Checks the declaration before the first unit of work, in the user's transaction if there is one.
    ///
    /// It stores only the default, whose own keys would otherwise be taken for shared ones at the next start. So a process
    /// that has named its keys can use a standby.
    pub(crate) async fn check_keys(&self, joined: Option<&mut dyn Session>) -> Result<(), Error> {
        let is_default = self.tenants.is_some_and(|tenants| !tenants.has_named_keys);
        let Some(transaction) = joined else {
            let new = self.compare_keys(&mut *self.connection().await?).await?;
            if let Some(new) = new.filter(|_| is_default) {
                store_write!(self, CHECKING, add_release(&[new]))?;
            }
            self.has_checked_keys.store(true, Relaxed);
            return Ok(());
        };
        if let Some(new) = self.compare_keys(transaction).await?.filter(|_| is_default) {
            self.has_uncommitted_keys.store(true, Relaxed);
            let stored = self.store.add_release(transaction, &[new]).await;
            stored.map_err(Error::database(CHECKING))?;
        } else if !self.has_uncommitted_keys.load(Relaxed) {
            self.has_checked_keys.store(true, Relaxed);
        }
        Ok(())
    }

    /// Returns the row of the declaration, unless it is stored.
    pub(super) async fn compare_keys(
        &self,
        connection: &mut dyn Session,
    ) -> Result<Option<ReleaseRow>, Error> {
        let own = self
            .tenants
            .and_then(|tenants| tenants.with_plain_keys.clone());
        let new = row_of_keys(&own);
        let changes = self.key_changes(connection, own, &new).await;
        match changes.map_err(Error::database(CHECKING))? {
            Some(changes) => refuse(self, changes).map(|()| Some(new)),
            None => Ok(None),
        }
    }

    /// Returns `None` if the row is stored.
    async fn key_changes(
        &self,
        connection: &mut dyn Session,
        own: PlainKeys,
        new: &ReleaseRow,
    ) -> SqlResult<Option<Vec<Change>>> {
        let is_own = |row: &ReleaseRow| row.hash == new.hash;
        if self.store.releases(connection).await?.iter().any(is_own) {
            return Ok(None);
        }
        if !self.store.has_keys(connection).await? {
            return Ok(Some(Vec::new()));
        }
        // Another instance can have stored the row and its first keys since then.
        let rows = self.store.releases(connection).await?;
        if rows.iter().any(is_own) {
            return Ok(None);
        }
        let latest = rows.into_iter().find(|row| row.crate_name == KEYS_ROW);
        let stored: PlainKeys = match latest.and_then(|row| serde_json::from_str(&row.names?).ok())
        {
            Some(stored) => stored,
            // Version 0.1.28 has stored no row, and its default was shared keys.
            None if self.tenants.is_some_and(|tenants| !tenants.has_named_keys) => None,
            None => return Ok(Some(Vec::new())),
        };
        Ok(Some(match (stored, own, self.tenants) {
            (Some(stored), Some(own), _) => {
                let moved = stored.symmetric_difference(&own);
                moved
                    .map(|one| of_tenant(one, stored.contains(one)))
                    .collect()
            }
            (None, Some(own), Some(tenants)) if !own.is_empty() => {
                let seen = self.store.recent_tenants(connection, tenants).await?;
                seen.difference(&own)
                    .map(|one| of_tenant(one, true))
                    .collect()
            }
            (None, ..) => vec![change(
                "shared keys",
                "the stored keys lack the tenant, and this release adds it",
                "add `keep_shared_keys()` to `Tenants`, or list the existing tenants in `separate_keys_except`. If version \
                 0.1.28 has run with `separate_keys()`, keep that call",
            )],
            (Some(_), None, _) => vec![change(
                "separate keys",
                "stored keys contain their tenant, and this release leaves it out",
                "keep the declaration of `Tenants`, without `keep_shared_keys()`",
            )],
        }))
    }
}

pub(super) fn row_of_keys(plain: &PlainKeys) -> ReleaseRow {
    row(KEYS_ROW, serde_json::json!(plain).to_string())
}

fn of_tenant(tenant: &str, has_plain_keys: bool) -> Change {
    let (what, remedy) = match has_plain_keys {
        true => (
            "lack it, and this release adds it",
            "list it in `separate_keys_except`",
        ),
        false => (
            "contain it, and this release leaves it out",
            "remove it from `separate_keys_except`",
        ),
    };
    let what = format!("the stored keys of the tenant {tenant:?} {what}");
    change(&format!("keys of the tenant {tenant}"), &what, remedy)
}

fn change(id: &str, what: &str, remedy: &str) -> Change {
    Change {
        id: id.to_owned(),
        text: format!(
            "{what}, so they would no longer match, and requests and events could take effect twice; {remedy}"
        ),
    }
}
