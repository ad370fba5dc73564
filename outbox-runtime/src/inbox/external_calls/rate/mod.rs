//! The rate limits of external calls, which all instances share.
//!
//! The claim of a call takes a token from a bucket in `inbox_rate` (`bucket.rs`). Without a token, the message gets the
//! next free turn in `inbox_rate_turn`, and its lane is not due until then. So it holds nothing in any process. A turn is
//! not a token: otherwise, all turns that pass during an outage would be used at once.
//!
//! While a provider throttles the whole call, the bucket pauses (`hold.rs`).

mod bucket;
mod hold;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::Instant;
use tracing::Level;

use self::bucket::{Bucket, MAX_HOLD};
use self::hold::{Hold, Response};
use super::request::{FailedRequest, PendingCall, STORING};
use crate::error::error_text;
use crate::handler::{CallRegistration, OnUnknown};
use crate::inbox::context::Context;
use crate::lock::lock;
use crate::service::{store_read, store_write};
use crate::store::{CallRow, CallState, DueLane, Error, RateRequest, Session};
use crate::task::Task;
use crate::unit_of_work::retry;

/// Maximum number of claims of one call in this instance. More would hold connections while they wait for the bucket.
const MAX_CLAIMS: usize = 2;
const REVIEW_INTERVAL: Duration = Duration::from_secs(60);
/// The microseconds without a turn that are tolerated. Closing a gap costs a transaction for each message behind it.
const MAX_GAP: i64 = 60_000_000;
/// The microseconds after which a message asks again while a probe runs. With a whole pause, it would also wait after a
/// success.
const PROBE_TIME: i64 = 1_000_000;
const REVIEWING: &str = "reviewing the calls that wait for a rate limit";

/// Applies the rate limits.
pub(super) struct RateLimits {
    context: Arc<Context>,
    /// The spacing, the claims and the hold of each call.
    calls: BTreeMap<&'static str, (i64, Semaphore, Mutex<Hold>)>,
}

impl RateLimits {
    pub(super) fn new(context: &Arc<Context>) -> Self {
        let calls = limits(context).map(|(name, spacing)| {
            (
                name,
                (spacing, Semaphore::new(MAX_CLAIMS), Mutex::default()),
            )
        });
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
        let Some((_, claims, _)) = self.calls.get(call.name) else {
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
        let Some(&(spacing, _, ref hold)) = self.calls.get(name) else {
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
        let wait_for_probe = |bucket: &mut Bucket| {
            if lock(hold).is_probing(Instant::now()) {
                bucket.token_at = bucket.token_at.max(now + PROBE_TIME);
            }
        };
        wait_for_probe(&mut bucket);
        let at = match turn {
            // A duplicate waits for the turn of its call.
            Some((holder, at)) if holder != request.parked_id && at > now => Some(at),
            _ => {
                let is_urgent =
                    self.is_urgent(connection, pending, unclaimed, (request, &bucket, now));
                let is_urgent = is_urgent.await?;
                if bucket.take(is_urgent || turn.is_some(), now) {
                    lock(hold).begin_request(Instant::now());
                    wait_for_probe(&mut bucket);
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

    /// Takes a token from a locked bucket for a job of a queue. Without one, returns the time until the next. Such a job gets
    /// no turn, because turns are given in the order of arrival.
    pub(super) async fn take_token(
        &self,
        connection: &mut dyn Session,
        name: &str,
        token_at: i64,
        now: i64,
    ) -> Result<Option<Duration>, sqlx::Error> {
        let Some(&(spacing, _, ref hold)) = self.calls.get(name) else {
            return Ok(None);
        };
        let mut bucket = Bucket::new(spacing, token_at, now);
        let wait = match lock(hold).is_probing(Instant::now()) {
            true => PROBE_TIME,
            false if bucket.take(false, now) => 0,
            false => bucket.turn_after(None) - now,
        };
        if wait > 0 {
            // Another instance can end a pause early.
            return Ok(Some(Duration::from_micros(
                wait.min(PROBE_TIME).unsigned_abs(),
            )));
        }
        lock(hold).begin_request(Instant::now());
        let store = self.context.store();
        store.update_rate(connection, name, bucket.token_at).await?;
        Ok(None)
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

    /// Begins, continues or ends a hold after a request. `failed` is `None` after a success.
    pub(super) async fn record(&self, call: &CallRow, name: &str, failed: Option<&FailedRequest>) {
        let Some((spacing, _, hold)) = self.calls.get(name) else {
            return;
        };
        let response = failed.map_or(Response::Success, |failed| Response::Failure {
            delay: failed.failure.min_delay,
            is_retry: call.attempts > 1,
        });
        let Some(pause) = lock(hold).record(response, Instant::now()) else {
            return;
        };
        let (service, health) = (&self.context.service, &self.context.health);
        let stored = service.unless_lost(STORING, retry(|| self.pause(name, *spacing, pause)));
        let text = match stored.await {
            Ok(()) if pause.is_zero() => return,
            Ok(()) => format!(
                "the provider of external call {name} has asked several messages in a row for a delay; all its \
                 messages wait until a request succeeds or that delay ends"
            ),
            Err(error) => format!("external call {name}: {}", error_text::of_error(&error)),
        };
        health.log(Level::WARN, &format!("the hold of {name}"), text);
    }

    /// Gives out no token for this time. Zero ends a pause, but the rate still applies.
    async fn pause(&self, name: &str, spacing: i64, pause: Duration) -> Result<(), Error> {
        let mut transaction = self.context.service.begin_own().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let update = async {
            let (token_at, now) = store.lock_rate(connection, name).await?;
            let token_at = match i64::try_from(pause.as_micros()).unwrap_or(MAX_HOLD) {
                0 => token_at.min(now + spacing),
                pause => token_at.max(now + pause),
            };
            store.update_rate(connection, name, token_at).await
        };
        update.await.map_err(Error::database(STORING))?;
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
