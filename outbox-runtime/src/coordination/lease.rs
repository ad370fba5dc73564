use std::ops::RangeInclusive;
use std::sync::atomic::Ordering;
use std::sync::{LazyLock, Mutex};
use std::time::Duration;
use std::{env, fs, process};

use tokio::time::Instant;
use tracing::{Level, info, warn};
use uuid::Uuid;

use crate::health::HealthHandle;
use crate::lock::lock;
use crate::service::{Service, store_write};
use crate::store::{Error, LeaseRequest, RelayReport, Renewal, Role, Signal, UsedList};

/// The valid durations of a lease.
pub(crate) const LEASE_DURATIONS: RangeInclusive<Duration> =
    Duration::from_millis(300)..=Duration::from_hours(24);

/// The host name and the id of this process, for operators.
static PROCESS: LazyLock<String> = LazyLock::new(|| {
    let host = fs::read_to_string("/proc/sys/kernel/hostname")
        .or_else(|_| env::var("HOSTNAME"))
        .or_else(|_| env::var("COMPUTERNAME"));
    format!(
        "{}:{}",
        host.as_deref().unwrap_or("unknown").trim(),
        process::id()
    )
});

/// The lease of this instance's relay, consumers or retention.
///
/// While it is valid, no other instance acquires its shards or partitions. It is valid for `duration` after the last
/// successful [`renew`](Self::renew), measured with the monotonic clock. The database measures it with its own clock.
#[derive(Debug)]
pub(crate) struct Lease {
    service: Service,
    role: Role,
    owner: Uuid,
    duration: Duration,
    /// Sent with each renewal.
    pub(crate) report: RelayReport,
    /// The list of consumers that this instance uses, if any. Sent with each renewal.
    pub(crate) used_list: Option<UsedList>,
    /// The level at which the current wait for other instances was logged.
    logged_wait: Mutex<Option<Level>>,
}

impl Lease {
    /// Creates a lease. It begins with the first renewal.
    pub(crate) fn new(service: Service, role: Role, duration: Duration) -> Self {
        Self {
            owner: service.clock.new_id(),
            service,
            role,
            duration,
            report: RelayReport::default(),
            used_list: None,
            logged_wait: Mutex::default(),
        }
    }

    pub(crate) const fn owner(&self) -> Uuid {
        self.owner
    }

    /// Renews the lease and returns its shards and partitions. If it had expired, it begins again
    /// without any. Also returns the time from which the new duration counts. `health` is stored for operators.
    pub(crate) async fn renew(&self, health: &HealthHandle) -> Result<(Instant, Renewal), Error> {
        let store = &*self.service.store;
        // On SQLite, this can wait longer than the lease lasts.
        let mut writing = self.service.write_connection().await?;
        // Measured before the statement is sent, so that the lease expires here before it expires in the database.
        let renewed_at = Instant::now();
        let connection = writing.connection();
        let reasons = health.reasons_for_lease();
        let request = LeaseRequest {
            owner: self.owner,
            duration: self.duration,
            report: self.report,
            used: self.used_list.as_ref(),
            process: &PROCESS,
            health_lines: &Vec::from_iter(reasons.iter().map(ToString::to_string)).join("\n"),
            health_reasons: &serde_json::json!(reasons).to_string(),
        };
        let renew = async {
            let renewal = store.renew_lease(connection, request).await?;
            if renewal.is_some() {
                return Ok(renewal);
            }
            store
                .begin_lease(
                    connection,
                    self.owner,
                    self.role,
                    self.duration,
                    request.used,
                )
                .await?;
            store.renew_lease(connection, request).await
        };
        let renewal = renew.await.map_err(Error::database("renewing a lease"))?;
        writing.finish().await?;
        let renewal = renewal.unwrap_or_default();
        if renewal.has_expired {
            self.service.saw_crash.store(true, Ordering::Relaxed);
        }
        Ok((renewed_at, renewal))
    }

    /// Logs that other instances have `missing` shards or partitions of this one's share. `next_end` is the time until
    /// the first of their leases ends.
    pub(crate) fn log_wait(&self, missing: usize, of: &str, next_end: Option<Duration>) {
        let mut logged = lock(&self.logged_wait);
        let Some(end) = next_end.filter(|_| missing > 0) else {
            if logged.take().is_some() {
                info!("no longer waiting for {of} of other instances");
            }
            return;
        };
        let seconds = end.as_secs() + 1;
        // A running instance renews its lease after a third of it.
        if end < self.duration / 2 && logged.replace(Level::WARN) != Some(Level::WARN) {
            warn!("waiting for {of} of an instance that seems dead; its lease ends in {seconds} s");
        } else if logged.is_none() {
            *logged = Some(Level::INFO);
            info!(
                "waiting for {of} of another instance; if it is dead, its lease ends in {seconds} s"
            );
        }
    }

    /// Limits the time of an operation on the lease, its shards or its partitions, so that it can't delay the next
    /// renewal for too long.
    pub(crate) async fn in_time<T>(
        &self,
        doing: &'static str,
        operation: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, Error> {
        // On SQLite, an operation waits in a queue for the write lock, which has its own time limit. After a shorter
        // one, it would begin at the end of the queue again and again.
        let limit = match self.service.database.has_single_writer {
            true => Duration::MAX,
            false => self.duration / 3,
        };
        self.service.in_time(limit, doing, operation).await
    }

    /// Ends the lease and releases its shards and partitions.
    pub(crate) async fn end(&self) -> Result<(), Error> {
        store_write!(self.service, "ending a lease", end_lease(self.owner))?;
        if self.role != Role::Retention {
            self.service.signal_now(Signal::Released).await;
        }
        Ok(())
    }
}

/// The number of shards or partitions that one instance may own, so that all instances own about
/// the same number. `all` is their total number.
///
/// The older instances own one more if necessary. So the shares add up to the total, and reserved shards stay free.
pub(crate) fn fair_portion(all: u16, renewal: &Renewal) -> usize {
    let younger = renewal.others.saturating_sub(renewal.older);
    let divided = usize::from(all).saturating_sub(renewal.reserved);
    (divided + younger) / (renewal.others + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn portions_add_up_to_the_total() {
        for instances in 1..=70 {
            for reserved in [0, 1, 3] {
                let portions = (0..instances).map(|older| {
                    let renewal = Renewal {
                        others: instances - 1,
                        older,
                        reserved,
                        ..Renewal::default()
                    };
                    fair_portion(64, &renewal)
                });
                let portions: Vec<usize> = portions.collect();
                assert_eq!(portions.iter().sum::<usize>(), 64 - reserved);
                assert!(portions[0] - portions[instances - 1] <= 1);
            }
        }
    }
}
