//! Tells a schedule that was removed from one whose process was down. Only the second one makes up its missed ticks.
//!
//! Both look alike: no instance renews the declaration. So a schedule stores the consumers of the app that declares it. An
//! app that runs one of them is a release of the same worker, and marks the schedule if it starts without it. Other
//! processes of the service mark nothing, because they have never had it.
//!
//! This also runs without the feature `recurring`, which a release can drop with its last schedule.

use std::collections::BTreeSet;

use time::Duration;
use tracing::{info, warn};

use crate::error::error_text;
use crate::service::{Service, store_read, store_write};
use crate::store::{DeclaredRow, Error, OVERDUE_AFTER};
use crate::unit_of_work::retry;

const COMPARING: &str = "comparing the schedules with the stored ones";
/// If instances still declare a schedule this long after its mark, the mark was no part of a deployment.
const DEPLOYMENT: Duration = Duration::HOUR;

/// The schedules of a starting app.
pub(super) struct Declarations {
    pub(super) service: Service,
    pub(super) names: Vec<String>,
    /// The stored names of the consumers that it runs.
    pub(super) consumers: BTreeSet<&'static str>,
}

impl Declarations {
    /// Deletes the app's schedules that were removed and have missed a tick, so that they begin at the present.
    pub(super) async fn restart_removed(&self) -> Result<(), Error> {
        if self.names.is_empty() {
            return Ok(());
        }
        let service = &self.service;
        for row in store_read!(service, COMPARING, declared_recurring())? {
            let is_removed = row
                .omitted_at
                .is_some_and(|at| row.declared_until - at < DEPLOYMENT);
            if !is_removed || !self.names.contains(&row.name) {
                continue;
            }
            let now = store_read!(service, COMPARING, current_time())?;
            let overdue = now.saturating_add(service.test_time.calendar_offset()) - OVERDUE_AFTER;
            if store_write!(service, COMPARING, remove_omitted(&row.name, overdue))? {
                info!(
                    schedule = row.name,
                    "an earlier release had removed the schedule, so it begins at the present"
                );
            }
        }
        Ok(())
    }

    /// Stores which schedules the app has and lacks. A failure is only logged, because no tick is lost by it.
    pub(super) async fn record(&self) {
        if self.names.is_empty() && self.consumers.is_empty() {
            return;
        }
        let record = || async {
            for row in store_read!(self.service, COMPARING, declared_recurring())? {
                self.update(&row).await?;
            }
            Ok::<_, Error>(())
        };
        if let Err(error) = retry(record).await {
            let reason = error_text::of_error(&error);
            warn!(
                reason,
                "can't store which schedules this app declares; a removed one that returns will raise its missed ticks"
            );
        }
    }

    async fn update(&self, row: &DeclaredRow) -> Result<(), Error> {
        let (service, name) = (&self.service, &row.name);
        let is_shared = |consumer: &String| self.consumers.contains(consumer.as_str());
        if self.names.contains(name) {
            let own = Vec::from_iter(self.consumers.iter().copied());
            let is_stored = own.is_empty() || row.consumers == own;
            if !is_stored || row.omitted_at.is_some() {
                store_write!(service, COMPARING, mark_recurring(name, &own, None))?;
            }
        } else if row.consumers.iter().any(is_shared) {
            let now = store_read!(service, COMPARING, current_time())?;
            store_write!(service, COMPARING, mark_recurring(name, &[], Some(now)))?;
        }
        Ok(())
    }
}
