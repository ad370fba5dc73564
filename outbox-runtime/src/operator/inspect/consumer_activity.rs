//! Estimates the past of each consumer from the inbox and the stored delays.

use std::time::Duration;

use serde::Serialize;

use super::ActivityPoint;
use crate::store::{Driver, Session, SqlResult, from_millis, millis_of_time};

/// Maximum number of inbox rows to read for all points together.
const MAX_ROWS: usize = 30_000;
const MINUTE: i64 = 60_000;

/// The work of one consumer in an [`ActivityPoint`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ConsumerActivity {
    /// The average of its handled messages since the previous point. In a busy interval, only the last ones are counted.
    pub handled_per_second: f64,
    /// Its longest [delay](super::ConsumerStatus::delay) in the minutes of the interval, if that was at least 2 seconds.
    /// Running instances record it, and keep it for a day.
    pub delay: Duration,
}

/// `step` is the distance of the points in milliseconds.
pub(super) async fn add_consumers(
    store: &dyn Driver,
    connection: &mut dyn Session,
    points: &mut [ActivityPoint],
    step: i64,
) -> SqlResult<()> {
    let ends = Vec::from_iter(points.iter().map(|point| millis_of_time(point.at)));
    let most = i64::try_from(MAX_ROWS / ends.len().max(1)).unwrap_or(1);
    let first_minute = |end: i64| (end - step) / MINUTE;
    let names = store.consumer_list(connection).await?.names;
    let handled = store
        .handled_in_intervals(connection, &ends, step, most)
        .await?;
    let delays = store
        .past_delays(connection, ends.first().copied().map_or(0, first_minute))
        .await?;
    for (point, end) in points.iter_mut().zip(ends) {
        let rows = handled.iter().filter(|row| row.0 == end);
        let covered = match rows.clone().map(|row| row.2).sum::<i64>() < most {
            true => step,
            false => end - rows.clone().map(|row| row.3).min().unwrap_or(end),
        };
        for (_, consumer, messages, _) in rows {
            let own = point
                .consumers
                .entry(names.shown(consumer).to_owned())
                .or_default();
            own.handled_per_second = *messages as f64 * 1_000.0 / covered.max(1) as f64;
        }
        let minutes = first_minute(end)..=end / MINUTE;
        for (_, consumer, millis) in delays.iter().filter(|row| minutes.contains(&row.0)) {
            let own = point
                .consumers
                .entry(names.shown(consumer).to_owned())
                .or_default();
            own.delay = own.delay.max(from_millis(*millis));
        }
    }
    Ok(())
}
