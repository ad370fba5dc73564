//! Decides at which ticks [`TestApp::advance`](super::TestApp::advance) stops.

use std::collections::BTreeMap;
use std::iter::successors;

use time::{Duration, OffsetDateTime};

use crate::policy::cron::Cron;
use crate::service::Service;
use crate::store::{Error, RecurringRow, millis_of_time};

/// The number of stops for a schedule with too many ticks.
const SPARSE_STOPS: i64 = 100;

/// The stops of one call.
pub(super) struct TickStops {
    millis: i64,
    max_ticks: usize,
    /// For each expression and zone, whether it has more ticks than that.
    is_frequent: BTreeMap<(String, String), bool>,
}

impl TickStops {
    pub(super) const fn new(millis: i64, has_clock: bool) -> Self {
        Self {
            millis,
            // A test with a clock is about times, and can count its ticks.
            max_ticks: if has_clock { 9_999 } else { 1_500 },
            is_frequent: BTreeMap::new(),
        }
    }

    /// The milliseconds until the next stop.
    pub(super) async fn next(&mut self, service: &Service) -> Result<Option<i64>, Error> {
        let failed = Error::database("querying the schedules");
        let (mut connection, store) = (service.connection().await?, &service.store);
        let rows = store.list_recurring(&mut *connection, "", u32::MAX).await;
        let mut rows = rows.map_err(failed)?;
        let now = store.current_time(&mut *connection).await.map_err(failed)?;
        rows.retain(|row| row.problem.is_none() && row.declared_until.is_none_or(|end| end > now));
        let now = now.saturating_add(service.test_time.calendar_offset());
        Ok(rows.iter().map(|row| self.wait_for(row, now)).min())
    }

    fn wait_for(&mut self, row: &RecurringRow, now: OffsetDateTime) -> i64 {
        let (end, max_ticks) = (
            now.saturating_add(Duration::milliseconds(self.millis)),
            self.max_ticks,
        );
        let key = (row.expression.clone(), row.time_zone.clone());
        let is_frequent = self.is_frequent.entry(key).or_insert_with(|| {
            Cron::new(&row.expression, &row.time_zone).is_ok_and(|cron| {
                let ticks = successors(cron.next_after(now), |&at| cron.next_after(at));
                ticks.take_while(|&at| at <= end).nth(max_ticks).is_some()
            })
        });
        let wait = millis_of_time(row.next_at) - millis_of_time(now);
        match is_frequent {
            true => wait.max(self.millis / SPARSE_STOPS),
            false => wait,
        }
    }
}
