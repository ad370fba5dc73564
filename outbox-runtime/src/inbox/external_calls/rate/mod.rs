//! The rate limits of external calls, which all instances share.
//!
//! The claim of a call takes a token from a bucket in `inbox_rate` (`bucket.rs`). Without a token, the message gets the
//! next free turn in `inbox_rate_turn`, and its lane is not due until then. So it holds nothing in any process. A turn is
//! not a token: otherwise, all turns that pass during an outage would be used at once.

mod bucket;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::{Semaphore, SemaphorePermit};

use self::bucket::Bucket;
use super::request::PendingCall;
use crate::handler::CallRegistration;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handlers;
use crate::service::{Service, store_read, store_write};
use crate::store::{CallRow, CallState, DueLane, Error, RATES_MIGRATION, RateRequest, Session};
use crate::task::Task;
use crate::unit_of_work::retry;

/// Maximum number of claims of one call in this instance. More would hold connections while they wait for the bucket.
const MAX_CLAIMS: usize = 2;
const REVIEW_INTERVAL: Duration = Duration::from_secs(60);
/// The microseconds without a turn that are tolerated. Closing a gap costs a transaction for each message behind it.
const MAX_GAP: i64 = 60_000_000;
const REVIEWING: &str = "reviewing the calls that wait for a rate limit";

/// Applies the rate limits.
pub(super) struct RateLimits {
    context: Arc<Context>,
    /// The spacing and the claims of each call.
    calls: BTreeMap<&'static str, (i64, Semaphore)>,
}

impl RateLimits {
    pub(super) fn new(context: &Arc<Context>) -> Self {
        let calls =
            limits(context).map(|(name, spacing)| (name, (spacing, Semaphore::new(MAX_CLAIMS))));
        Self {
            context: Arc::clone(context),
            calls: calls.collect(),
        }
    }

    /// Waits until a claim may begin. Returns `None` if the consumer stops before.
    pub(super) async fn permit(
        &self,
        call: &CallRegistration,
    ) -> Option<Option<SemaphorePermit<'_>>> {
        let Some((_, claims)) = self.calls.get(call.name) else {
            return Some(None);
        };
        self.context
            .stop
            .run_until_cancelled(claims.acquire())
            .await
            .map(Result::ok)
    }

    /// Takes a token for a claimed call whose lane is locked. Without one, it restores `unclaimed`, delays the lane, and
    /// returns `false`.
    pub(super) async fn admit(
        &self,
        connection: &mut dyn Session,
        lane: &DueLane,
        pending: &PendingCall<'_>,
        unclaimed: &CallRow,
    ) -> Result<bool, sqlx::Error> {
        let (store, name) = (self.context.store(), pending.call.name);
        let Some(&(spacing, _)) = self.calls.get(name) else {
            return Ok(true);
        };
        let request = RateRequest {
            name,
            spacing,
            lane,
            parked_id: pending.taken.id,
            attempts: unclaimed.attempts,
        };
        // An unknown result does not queue, because the provider may forget its key.
        let is_urgent = unclaimed.state == CallState::Unknown;
        let has_turn = is_urgent || store.has_turn(connection, request).await?;
        let (token_at, now) = store.lock_rate(connection, name).await?;
        let mut bucket = Bucket::new(spacing, token_at, now);
        let is_admitted = bucket.take(has_turn, now);
        if bucket.token_at != token_at {
            store.update_rate(connection, name, bucket.token_at).await?;
        }
        if !is_admitted {
            let mut at = bucket.token_at;
            if !is_urgent {
                at = bucket.turn_after(store.last_turn(connection, request).await?);
                store.add_turn(connection, request, at).await?;
            }
            store
                .wait_for_rate(connection, lane, at.saturating_sub(now))
                .await?;
            store.update_call(connection, unclaimed, None).await?;
        }
        Ok(is_admitted)
    }
}

/// Removes the turns of finished and discarded messages, and makes those due that were given at a lower rate.
pub(crate) struct TurnTask(Arc<Context>);

impl TurnTask {
    /// Returns `None` if no call has a rate limit.
    pub(crate) fn new(context: &Arc<Context>) -> Option<Self> {
        limits(context).next().map(|_| Self(Arc::clone(context)))
    }

    /// Discarded messages leave a gap in the queue, which lowers the rate of the turns behind it. Once that rate is
    /// stored, their messages queue again, as after a release with a higher rate.
    async fn check_gap(&self, name: &str, spacing: i64) -> Result<(), Error> {
        let service = &self.0.service;
        let wait = store_read!(service, REVIEWING, until_next_turn(name, spacing))?;
        // The first turn of a queue can be two spacings away.
        let Some(gap) = wait.filter(|wait| wait.end - wait.start > 2 * spacing + MAX_GAP) else {
            return Ok(());
        };
        let mut transaction = service.begin_own().await?;
        let (connection, store) = (transaction.connection(), self.0.store());
        let recorded = store.record_gap(connection, name, spacing, &gap).await;
        recorded.map_err(Error::database(REVIEWING))?;
        transaction.commit().await
    }
}

#[async_trait]
impl Task for TurnTask {
    fn name(&self) -> &'static str {
        REVIEWING
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let context = &self.0;
        store_write!(context.service, REVIEWING, remove_turns())?;
        for (name, spacing) in BTreeMap::from_iter(limits(context)) {
            // With a stricter isolation level, it can conflict with a claim.
            retry(|| self.check_gap(name, spacing)).await?;
            store_write!(context.service, REVIEWING, wake_slower_turns(name, spacing))?;
        }
        context.parked.notify_one();
        Ok(REVIEW_INTERVAL)
    }
}

/// The name and the spacing of each call with a rate limit. The test kit has no limits.
fn limits(context: &Context) -> impl Iterator<Item = (&'static str, i64)> {
    let calls = context
        .handlers
        .calls()
        .filter(|_| !context.options.has_test_broker);
    calls.filter_map(|call| Some((call.name, call.spacing?)))
}

/// Checks that the tables exist, if a call needs them.
///
/// # Errors
/// [`Error::NotMigrated`], or an error of the database.
pub(crate) async fn check_rate_tables(service: &Service, handlers: &Handlers) -> Result<(), Error> {
    if handlers.calls().all(|call| call.spacing.is_none()) {
        return Ok(());
    }
    service.store.require_migration(RATES_MIGRATION).await
}
