//! Keeps the claims of running calls, and releases those that a shutdown has cancelled.
//!
//! A *claim* stops other instances from sending the same call. It usually lasts for twice the call's timeout. After a crash, a job
//! with a timeout of an hour would then wait for two hours. So a job has a short claim, which its instance renews.
//!
//! Of the 25 s of that claim, the instance renews it after 5. If it has not succeeded after 20, it cancels the request. So the
//! request has ended before another instance can claim the call. `book/src/reference/external-calls.md` has the rare cases.

use std::collections::{BTreeSet, HashMap};
use std::convert::Infallible;
use std::future::pending;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout_at};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::{Level, info};

use super::request::ClaimedCall;
use crate::error::error_text;
use crate::handler::CallRegistration;
use crate::inbox::context::Context;
use crate::lock::lock;
use crate::store::{Begin, CallRow, ClaimState, Error, Role, Session, SqlResult};

const RENEWING: &str = "renewing the claims of external calls";
const RELEASING: &str = "releasing the external calls that the shutdown has cancelled";

struct ShortClaim {
    row: CallRow,
    /// When its request is cancelled; `None` once the database has said that it must stop.
    ends: watch::Sender<Option<Instant>>,
    claimed_at: Instant,
    /// How long it is renewed at most, because a request that blocks its thread ignores its timeout.
    renewed_for: Duration,
}

/// The claims of this instance.
pub(crate) struct Claims {
    context: Arc<Context>,
    /// The duration of a short claim.
    duration: Duration,
    /// The short claims by call and attempt.
    short: Mutex<HashMap<(i64, i64), ShortClaim>>,
    cancelled: Mutex<Vec<CallRow>>,
    held: TaskTracker,
    /// Counts the held claims of calls with `repeat`.
    pub(crate) jobs: TaskTracker,
}

/// A claim whose result is not stored. Drop it after its request.
pub(super) struct HeldClaim<'a> {
    claims: &'a Claims,
    row: &'a CallRow,
    /// Whether the next request may follow a cancelled one at once.
    pub(super) is_releasable: bool,
    ends: Option<watch::Sender<Option<Instant>>>,
    _held: TaskTrackerToken,
    _job: Option<TaskTrackerToken>,
}

impl Claims {
    pub(crate) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            duration: context.options.timers.call_claim,
            short: Mutex::default(),
            cancelled: Mutex::default(),
            held: TaskTracker::new(),
            jobs: TaskTracker::new(),
        }
    }

    /// How long a new claim is valid.
    pub(super) fn lease(&self, call: &CallRegistration) -> Duration {
        match call.is_repeatable() {
            true => call.lease().min(self.duration),
            false => call.lease(),
        }
    }

    pub(super) fn hold<'a>(
        &'a self,
        call: &CallRegistration,
        claimed: &'a ClaimedCall,
    ) -> HeldClaim<'a> {
        let row = &claimed.row;
        let ends = (row.lease < call.lease()).then(|| {
            let ends = watch::Sender::new(Some(self.end_after(claimed.claimed_at)));
            let short = ShortClaim {
                row: row.clone(),
                ends: ends.clone(),
                claimed_at: claimed.claimed_at,
                renewed_for: call.lease(),
            };
            lock(&self.short).insert((row.id, row.attempts), short);
            ends
        });
        HeldClaim {
            claims: self,
            row,
            is_releasable: call.continues_after_shutdown(),
            ends,
            _held: self.held.token(),
            _job: call.is_repeatable().then(|| self.jobs.token()),
        }
    }

    /// Renews the short claims and stores their progress, also during a shutdown. It runs in another task than the requests,
    /// which may block theirs.
    pub(crate) async fn renew(&self) -> Infallible {
        let service = &self.context.service;
        let fifth = self.duration / 5;
        loop {
            sleep(fifth / 2).await;
            let start = Instant::now();
            let due: (Vec<_>, Vec<_>) = (lock(&self.short).values())
                .filter(|one| one.claimed_at.elapsed() < one.renewed_for)
                .filter(|one| {
                    one.row.progress.take_change() || *one.ends.borrow() < Some(start + fifth * 3)
                })
                .map(|one| (one.row.clone(), one.ends.clone()))
                .unzip();
            if due.0.is_empty() {
                continue;
            }
            let kept = match self.store(RENEWING, &due.0, self.duration).await {
                Some(kept) => kept,
                // A job can hold the only write lock. Without another instance, nobody can take its claim.
                None if service.database.has_single_writer && self.is_alone().await => {
                    vec![ClaimState::Renewed; due.0.len()]
                }
                None => continue,
            };
            for (ends, state) in due.1.iter().zip(kept) {
                match state {
                    ClaimState::Renewed => _ = ends.send_replace(Some(self.end_after(start))),
                    ClaimState::Ended => _ = ends.send_replace(None),
                    ClaimState::Locked => {}
                }
            }
        }
    }

    /// Lets a claim end soon without a request. If that can't be stored, it ends at its usual time.
    pub(super) async fn postpone(&self, held: HeldClaim<'_>) {
        let row = held.row.clone();
        drop(held);
        let delay = self.context.options.lease / 3;
        self.store("postponing an external call", &[row], delay)
            .await;
    }

    /// Waits until the requests of cancelled tasks are dropped.
    pub(crate) async fn wait_until_dropped(&self) {
        self.held.close();
        self.held.wait().await;
    }

    /// Ends the claims of cancelled requests, without a failed attempt. Their results are unknown.
    pub(crate) async fn release_cancelled(&self) {
        let cancelled = std::mem::take(&mut *lock(&self.cancelled));
        if !cancelled.is_empty() {
            let names = BTreeSet::from_iter(cancelled.iter().map(|row| &row.name));
            info!(calls = ?names, "the shutdown has cancelled external calls; the next instance repeats them");
            self.store(RELEASING, &cancelled, Duration::ZERO).await;
        }
    }

    /// `renewed_at` is measured before the statement, so that the claim ends here before it ends in the database.
    fn end_after(&self, renewed_at: Instant) -> Instant {
        renewed_at + self.duration / 5 * 4
    }

    /// Lets claims end after `lease`. Returns `None` after an error.
    async fn store(
        &self,
        doing: &'static str,
        claims: &[CallRow],
        lease: Duration,
    ) -> Option<Vec<ClaimState>> {
        let service = &self.context.service;
        let store = async {
            // The calls can hold all connections of the pool.
            if !service.store.has_free_connection() {
                let kept = self.store_apart(claims, lease).await;
                return kept.map_err(Error::database(doing));
            }
            let mut writing = service.write_connection().await?;
            let kept = self.store_each(writing.connection(), claims, lease).await;
            let kept = kept.map_err(Error::database(doing))?;
            writing.finish().await.map(|()| kept)
        };
        let log = |error| {
            self.context
                .health
                .log(Level::WARN, doing, error_text::of_error(&error))
        };
        service
            .in_time(self.duration / 5, doing, store)
            .await
            .map_err(log)
            .ok()
    }

    async fn store_apart(&self, claims: &[CallRow], lease: Duration) -> SqlResult<Vec<ClaimState>> {
        let store = self.context.store();
        let mut apart = store.acquire_apart().await?;
        apart.begin(store.begin_statement(Begin::Own)).await?;
        let kept = self.store_each(apart.session_mut(), claims, lease).await?;
        apart.commit().await.map(|()| kept)
    }

    async fn store_each(
        &self,
        connection: &mut dyn Session,
        claims: &[CallRow],
        lease: Duration,
    ) -> SqlResult<Vec<ClaimState>> {
        let mut kept = Vec::with_capacity(claims.len());
        for claim in claims {
            kept.push(
                self.context
                    .store()
                    .renew_call(connection, claim, lease)
                    .await?,
            );
        }
        Ok(kept)
    }

    async fn is_alone(&self) -> bool {
        let store = self.context.store();
        let read = async {
            store
                .list_instances(store.acquire_apart().await?.session_mut())
                .await
        };
        let Ok(Ok(leases)) = timeout_at(Instant::now() + self.duration / 5, read).await else {
            return false;
        };
        leases
            .iter()
            .filter(|one| one.role == Role::Consumer.as_str())
            .count()
            <= 1
    }
}

impl HeldClaim<'_> {
    /// Waits until the request must be cancelled. Returns `false` if that is only because its claim could not be renewed.
    pub(super) async fn lost(&self) -> bool {
        let Some(mut ends) = self.ends.as_ref().map(watch::Sender::subscribe) else {
            return pending().await;
        };
        loop {
            let end = *ends.borrow_and_update();
            match end {
                Some(end) if end > Instant::now() => _ = timeout_at(end, ends.changed()).await,
                _ => return end.is_none(),
            }
        }
    }
}

impl Drop for HeldClaim<'_> {
    fn drop(&mut self) {
        lock(&self.claims.short).remove(&(self.row.id, self.row.attempts));
        if self.is_releasable && self.claims.context.stop.is_cancelled() {
            lock(&self.claims.cancelled).push(self.row.clone());
        }
    }
}
