//! The schedules that a program declares.
//!
//! Only instances with the stored definition raise its ticks, and they renew its lease. Another definition replaces it
//! after the lease has ended. So an old instance that restarts during a deployment changes nothing.

use std::slice;
use std::time::Duration;

use sha2::{Digest, Sha256};
use time::OffsetDateTime;

use super::ticks::{self, RAISING};
use crate::policy::cron::Cron;
use crate::service::{Service, store_write};
use crate::store::{Error, RecurringEvent};

/// How long a definition stays after its last renewal.
const LEASE: Duration = Duration::from_secs(30);
const MAX_NAME_BYTES: usize = 100;

/// A schedule of the program.
pub(crate) struct Declared {
    pub(crate) name: String,
    pub(crate) event: RecurringEvent,
    /// Identifies the name with the whole definition.
    pub(super) fingerprint: String,
    cron: Cron,
    /// When this instance first found another definition, by the database's clock.
    pub(super) waits_since: Option<OffsetDateTime>,
}

impl Declared {
    /// Returns the reason if the name is invalid.
    pub(crate) fn new(name: String, cron: Cron, event: RecurringEvent) -> Result<Self, String> {
        let is_plain = name
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
        if !is_plain || !(1..=MAX_NAME_BYTES).contains(&name.len()) {
            return Err(format!(
                "its name must have 1 to {MAX_NAME_BYTES} of the characters a-z, A-Z, 0-9, `.`, `_` and `-`"
            ));
        }
        let definition = serde_json::json!([
            name,
            event.expression,
            event.time_zone,
            event.raises_missed,
            event.event_type,
            event.schema_version,
            event.payload,
        ]);
        let hash = Sha256::digest(definition.to_string());
        Ok(Self {
            name,
            event,
            fingerprint: hex::encode(hash.split_at(16).0),
            cron,
            waits_since: None,
        })
    }

    /// Stores the definition, unless another one has the lease. The ticks of the former one that are due are raised first.
    async fn replace(&mut self, service: &Service) -> Result<(), Error> {
        let (store, failed) = (&*service.store, Error::database(RAISING));
        let mut transaction = service.begin_own().await?;
        let connection = transaction.connection();
        let stored = store.lock_recurring(connection, &self.name).await;
        let stored = stored.map_err(failed)?;
        let now = store.current_time(connection).await.map_err(failed)?;
        let (mut since, mut raised) = (now, ticks::Raised::default());
        let ahead = service.test_time.calendar_offset();
        if let Some(row) = &stored {
            let waits_since = *self.waits_since.get_or_insert(now);
            let ends_at = row.declared_until.unwrap_or(now);
            if ends_at > now {
                return transaction.rollback().await;
            }
            // The new definition has the ticks that were due while it waited for the lease of stopped instances.
            since = waits_since.max(
                ends_at.saturating_sub(time::Duration::seconds(LEASE.as_secs().cast_signed())),
            );
            let until = since.saturating_add(ahead).unix_timestamp();
            raised = ticks::raise(service, connection, slice::from_ref(row), until).await?;
        }
        let next = self.cron.next_after(since.saturating_add(ahead));
        if let Some(next) = next.filter(|_| !raised.has_more) {
            let lease = Some((self.fingerprint.as_str(), LEASE));
            let put = store.put_recurring(connection, &self.name, &self.event, (next, None), lease);
            put.await.map_err(failed)?;
            self.waits_since = None;
        }
        transaction.commit().await?;
        raised.report(service);
        Ok(())
    }
}

/// Renews the leases of all definitions in one statement, and tries to store those that the table lacks.
pub(super) async fn renew(service: &Service, all: &mut [Declared]) -> Result<(), Error> {
    let own: Vec<_> = all
        .iter()
        .map(|one| (one.name.as_str(), one.fingerprint.as_str()))
        .collect();
    let renewed = store_write!(service, RAISING, renew_recurring(&own, LEASE))?;
    for declared in all {
        match renewed.contains(&declared.name) {
            true => declared.waits_since = None,
            false => declared.replace(service).await?,
        }
    }
    Ok(())
}
