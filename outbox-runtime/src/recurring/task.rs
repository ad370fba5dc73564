//! The background task. It has no leader: a schedule's row is its lock, and only the database's clock counts.

use std::time::Duration;

use async_trait::async_trait;
use time::OffsetDateTime;
use tokio::time::Instant;
use tracing::Level;

use super::declared::{self, Declared};
use super::ticks::{self, RAISING};
use crate::error::error_text;
use crate::health::{HealthHandle, HealthReason};
use crate::service::{Service, store_read};
use crate::store::{Error, OVERDUE_AFTER, RecurringState};
use crate::task::Task;

/// The maximum time between two queries, and the interval of renewals.
const POLL: Duration = Duration::from_secs(10);
/// The pause after all due rows were locked.
const LOCKED: Duration = Duration::from_secs(1);
/// The interval at which marked rows are evaluated again, and removed declarations are deleted.
const MAINTENANCE: Duration = Duration::from_secs(3_600);
/// How long the row of a removed declaration is kept.
const KEPT: Duration = Duration::from_hours(30 * 24);
/// How long two definitions of a schedule can run side by side before the health reports them.
const DEPLOYMENT: Duration = Duration::from_secs(3_600);
/// The number of rows in one transaction.
const CHUNK: i64 = 200;
/// The key in the health.
const SCHEDULES: &str = "schedules";

const MAINTAINING: &str = "cleaning up the schedules";

pub(crate) struct RecurringTask {
    service: Service,
    health: HealthHandle,
    declared: Vec<Declared>,
    renew_at: Instant,
    maintain_at: Instant,
}

impl RecurringTask {
    pub(crate) fn new(service: Service, health: HealthHandle, declared: Vec<Declared>) -> Self {
        Self {
            service,
            health,
            declared,
            renew_at: Instant::now(),
            maintain_at: Instant::now(),
        }
    }

    /// Stores or renews the declared schedules, if that is due.
    pub(crate) async fn declare(&mut self) -> Result<(), Error> {
        if !self.declared.is_empty() && self.renew_at <= Instant::now() {
            declared::renew(&self.service, &mut self.declared).await?;
            self.renew_at = Instant::now() + POLL;
        }
        Ok(())
    }

    fn fingerprints(&self) -> Vec<&str> {
        self.declared
            .iter()
            .map(|one| one.fingerprint.as_str())
            .collect()
    }

    async fn query(&self) -> Result<RecurringState, Error> {
        let own = self.fingerprints();
        store_read!(self.service, RAISING, recurring_state(Some(&own)))
    }

    async fn maintain(&self) -> Result<(), Error> {
        let mut transaction = self.service.begin_with_lock_timeout().await?;
        let done = self
            .service
            .store
            .maintain_recurring(transaction.connection(), KEPT)
            .await;
        done.map_err(Error::database(MAINTAINING))?;
        transaction.commit().await
    }

    /// Returns `false` if other transactions have locked all due rows.
    async fn raise_due(&self, now: OffsetDateTime) -> Result<bool, Error> {
        let service = &self.service;
        let own = self.fingerprints();
        let mut transaction = service.begin_own().await?;
        let connection = transaction.connection();
        let rows = service
            .store
            .due_recurring(connection, now, &own, CHUNK)
            .await;
        let rows = rows.map_err(Error::database(RAISING))?;
        if rows.is_empty() {
            return transaction.rollback().await.map(|()| false);
        }
        let raised = ticks::raise(service, connection, &rows, now.unix_timestamp()).await?;
        transaction.commit().await?;
        raised.report(service);
        Ok(true)
    }

    fn report(&self, state: &RecurringState, is_overdue: bool) {
        let is_contested = |one: &&Declared| {
            one.waits_since
                .is_some_and(|since| state.now - since > DEPLOYMENT)
        };
        let reason = if state.has_invalid {
            HealthReason::new(
                "a schedule can't be evaluated, so it raises no events",
                "run `outbox schedules list`",
            )
        } else if is_overdue {
            HealthReason::new(
                "a schedule is overdue, because its row is locked",
                "end the transaction that has changed it",
            )
        } else if let Some(Declared { name, .. }) = self.declared.iter().find(is_contested) {
            HealthReason::new(
                format!(
                    "other instances have had another definition of the schedule {name} for an hour, and theirs applies"
                ),
                "end the old instances, or give all instances the same expression and event",
            )
        } else {
            return self.health.recover(SCHEDULES);
        };
        self.health.degrade(SCHEDULES, reason);
    }
}

#[async_trait]
impl Task for RecurringTask {
    fn name(&self) -> &'static str {
        RAISING
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        self.declare().await?;
        let state = self.query().await?;
        if state.has_rows && self.maintain_at <= Instant::now() {
            // No valid schedule needs it, so a failure must not stop the ticks.
            let pause = match self.maintain().await {
                Ok(()) => MAINTENANCE,
                Err(error) => {
                    (self.health).log(Level::WARN, MAINTAINING, error_text::of_error(&error));
                    POLL
                }
            };
            self.maintain_at = Instant::now() + pause;
            return Ok(Duration::ZERO);
        }
        let now = state
            .now
            .saturating_add(self.service.test_time.calendar_offset());
        let Some(wait) = state.next_at.map(|next| next - now) else {
            self.report(&state, false);
            return Ok(POLL);
        };
        if !wait.is_positive() && self.raise_due(now).await? {
            return Ok(Duration::ZERO);
        }
        self.report(&state, -wait > OVERDUE_AFTER);
        Ok(Duration::try_from(wait).map_or(LOCKED, |wait| wait.min(POLL)))
    }

    async fn woken(&mut self) {
        self.service.test_time.has_passed.notified().await;
    }

    async fn drain(&mut self) {
        self.health.withdraw(SCHEDULES);
    }
}
