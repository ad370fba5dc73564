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

use self::bucket::{Bucket, MAX_HOLD};
use super::request::{PendingCall, STORING};
use crate::handler::{CallRegistration, OnUnknown};
use crate::inbox::context::Context;
use crate::service::{store_read, store_write};
use crate::store::{CallRow, CallState, DueLane, Error, RateRequest, Session};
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
        let turn = store.turn_of(connection, unclaimed).await?;
        let (token_at, now) = store.lock_rate(connection, name).await?;
        let mut bucket = Bucket::new(spacing, token_at, now);
        let at = match turn {
            // A duplicate waits for the turn of its call.
            Some((holder, at)) if holder != request.parked_id && at > now => Some(at),
            _ => {
                let is_urgent =
                    self.is_urgent(connection, pending, unclaimed, (request, &bucket, now));
                let is_urgent = is_urgent.await?;
                if bucket.take(is_urgent || turn.is_some(), now) {
                    None
                } else if is_urgent {
                    Some(bucket.token_at)
                } else {
                    let at = bucket.turn_after(store.last_turn(connection, request).await?);
                    store.add_turn(connection, request, at).await?;
                    Some(at)
                }
            }
        };
        if bucket.token_at != token_at {
            store.update_rate(connection, name, bucket.token_at).await?;
        }
        if let Some(at) = at {
            store
                .wait_for_rate(connection, lane, at.saturating_sub(now))
                .await?;
            store.update_call(connection, unclaimed, None).await?;
        }
        Ok(at.is_none())
    }

    /// Whether a call with an unknown result goes before the queue. Each message does so only a few times.
    async fn is_urgent(
        &self,
        connection: &mut dyn Session,
        pending: &PendingCall<'_>,
        row: &CallRow,
        (request, bucket, now): (RateRequest<'_>, &Bucket, i64),
    ) -> Result<bool, sqlx::Error> {
        let within = match pending.call.on_unknown {
            _ if row.state != CallState::Unknown => return Ok(false),
            // A shutdown or a crash has interrupted it.
            _ if row.last_cause.is_none() => return Ok(true),
            OnUnknown::Ask(_) => return Ok(row.attempts <= 1),
            OnUnknown::Retry(within) => within,
            OnUnknown::Repeat | OnUnknown::Operator => return Ok(false),
        };
        // The provider could forget the key before the end of the queue.
        let turn = bucket.turn_after(self.context.store().last_turn(connection, request).await?);
        let wait = Duration::from_micros(
            turn.saturating_sub(now)
                .saturating_add(MAX_HOLD)
                .unsigned_abs(),
        );
        Ok(within
            .saturating_sub(row.age)
            .saturating_sub(pending.call.lease())
            <= wait)
    }

    /// Gives out no token for the delay that a provider has asked for, up to [`MAX_HOLD`].
    pub(super) async fn hold(&self, name: &str, delay: Duration) -> Result<(), Error> {
        if delay.is_zero() || !self.calls.contains_key(name) {
            return Ok(());
        }
        let delay = i64::try_from(delay.as_micros()).map_or(MAX_HOLD, |delay| delay.min(MAX_HOLD));
        let mut transaction = self.context.service.begin_own().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let hold = async {
            let (token_at, now) = store.lock_rate(connection, name).await?;
            store
                .update_rate(connection, name, token_at.max(now + delay))
                .await
        };
        hold.await.map_err(Error::database(STORING))?;
        transaction.commit().await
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
        let record = async {
            let (token_at, now) = store.lock_rate(connection, name).await?;
            // While the call is held back, its messages would get the same turns again.
            match token_at > now + spacing {
                true => Ok(()),
                false => store.record_gap(connection, name, spacing, &gap).await,
            }
        };
        record.await.map_err(Error::database(REVIEWING))?;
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
