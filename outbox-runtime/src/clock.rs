use std::fmt;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use uuid::{NoContext, Timestamp, Uuid};

/// The wall clock of the process. Tests can replace it with
/// [`OutboxBuilder::clock`](crate::OutboxBuilder::clock).
///
/// It is the time of [`Outbox::now`](crate::Outbox::now). The runtime uses it only for message ids (UUIDs of version 7,
/// which contain a time), for times in health reasons, and for delays in [metrics](crate::telemetry::metrics). Leases, retries,
/// schedules and `occurred_at` use the database's clock. Timeouts use the monotonic clock. Timeouts of sagas estimate
/// the backlog at the broker with the operating system's clock.
///
/// ```
/// # #[cfg(feature = "sqlx-sqlite")] {
/// # async fn example(pool: sqlx::SqlitePool) -> Result<(), outbox_runtime::Error> {
/// use std::time::{Duration, SystemTime};
/// use outbox_runtime::{Clock, Outbox};
///
/// let ten_minutes_ahead = Clock::new(|| SystemTime::now() + Duration::from_secs(600));
/// let outbox = Outbox::builder("orders", pool).clock(ten_minutes_ahead).build()?;
/// # Ok(())
/// # }
/// # }
/// ```
#[derive(Clone, Default)]
pub struct Clock(Option<Arc<NowFn>>);

type NowFn = dyn Fn() -> SystemTime + Send + Sync;

impl Clock {
    /// A clock whose time is the result of `now`. The time may go backwards.
    pub fn new(now: impl Fn() -> SystemTime + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(now)))
    }

    /// The operating system's clock. This is the default of an outbox.
    pub fn system() -> Self {
        Self(None)
    }

    /// The current time, at least 1970-01-01. It has whole microseconds, because databases store no more.
    pub fn now(&self) -> SystemTime {
        let now = self.0.as_ref().map_or_else(SystemTime::now, |now| now());
        let since = now.duration_since(UNIX_EPOCH).unwrap_or_default();
        UNIX_EPOCH + Duration::new(since.as_secs(), since.subsec_micros() * 1_000)
    }

    /// Creates a UUID of version 7. It is unique even if the clock is wrong.
    pub(crate) fn new_id(&self) -> Uuid {
        if self.0.is_none() {
            // This function also orders ids within a millisecond.
            return Uuid::now_v7();
        }
        let since = self.now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let time = Timestamp::from_unix(NoContext, since.as_secs(), since.subsec_nanos());
        Uuid::new_v7(time)
    }
}

impl fmt::Debug for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.0 {
            None => "Clock(system)",
            Some(_) => "Clock(set)",
        })
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::*;

    #[test]
    fn ids_contain_the_clocks_time_and_are_unique() {
        let time = UNIX_EPOCH + Duration::from_millis(1_234_567_890_123);
        let clock = Clock::new(move || time);
        let ids: HashSet<_> = (0..1000).map(|_| clock.new_id()).collect();
        assert_eq!(ids.len(), 1000);
        for id in ids {
            assert_eq!(id.get_version_num(), 7);
            assert_eq!(
                id.get_timestamp().map(|time| time.to_unix()),
                Some((1_234_567_890, 123_000_000))
            );
        }
    }

    #[test]
    fn a_time_before_1970_becomes_1970() {
        let clock = Clock::new(|| UNIX_EPOCH - Duration::from_secs(1));
        assert_eq!(clock.now(), UNIX_EPOCH);
        assert_eq!(
            clock.new_id().get_timestamp().map(|time| time.to_unix()),
            Some((0, 0))
        );
    }
}
