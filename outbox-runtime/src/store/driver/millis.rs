//! Times and durations in milliseconds, as statements take and return them.

use std::time::Duration;

use time::{OffsetDateTime, PrimitiveDateTime, UtcOffset};

/// Limits a delay, so that databases can add it to the current time.
pub(in crate::store) const MAX_DELAY: Duration = Duration::from_hours(10 * 365 * 24);

/// Converts a duration from the database.
pub(crate) fn from_millis(millis: i64) -> Duration {
    Duration::from_millis(u64::try_from(millis).unwrap_or_default())
}

/// Converts a delay. It is limited, so that each database can store the time.
pub(crate) fn delay_millis(delay: Duration) -> i64 {
    i64::try_from(delay.min(MAX_DELAY).as_millis()).unwrap_or_default()
}

/// Converts Unix milliseconds.
pub(crate) const fn time_of_millis(millis: i64) -> OffsetDateTime {
    OffsetDateTime::UNIX_EPOCH.saturating_add(time::Duration::milliseconds(millis))
}

/// Converts a time to Unix milliseconds, rounded down.
pub(crate) fn millis_of_time(time: OffsetDateTime) -> i64 {
    time.unix_timestamp() * 1_000 + i64::from(time.millisecond())
}

/// The nearest time in UTC. sqlx panics if a time has no such form, such as the end of the year 9999 in America.
pub(crate) fn in_utc(time: OffsetDateTime) -> OffsetDateTime {
    // Databases round to microseconds or less.
    let last = PrimitiveDateTime::MAX
        .assume_utc()
        .saturating_sub(time::Duration::nanoseconds(999_999));
    let nearest = if time.year() > 0 {
        last
    } else {
        PrimitiveDateTime::MIN.assume_utc()
    };
    time.checked_to_offset(UtcOffset::UTC)
        .map_or(nearest, |time| time.min(last))
}
