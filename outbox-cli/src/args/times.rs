//! Durations and times. Their case does not matter.
//!
//! `humantime` reads `30M` as months, and people mean minutes as often. It is minutes where that selects fewer rows, and
//! otherwise an error.

use std::time::Duration;

use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;
use time::OffsetDateTime;

use crate::output::warn;
use crate::quotes::unquote;

const DURATION: &str =
    "use an age or a duration with a unit, such as 500ms, 30m, 1.5h, 7d or 2 months";
const TIME: &str = "use an age such as 30m, 2h or 7d, a date such as 2026-01-31, or a time such as \
                    2026-01-31T08:00:00Z or '2026-01-31 09:00+01', with Z, UTC or an offset as its zone";
const CAPITAL_M: &str = "the unit M is ambiguous; write `m` for minutes, or `months`";

/// Parses a duration such as `1h 30m`. For a minimum age, use [`parse_min_age`].
pub(crate) fn parse_duration(text: &str) -> Result<Duration, &'static str> {
    let lower = unquote(text).to_lowercase();
    let duration = humantime::parse_duration(lower.trim_end_matches(" ago"));
    let duration = duration.map_err(|_| DURATION)?;
    if has_capital_m(text) {
        warn(format!("`{text}` is read as minutes: {CAPITAL_M}"));
    }
    Ok(duration)
}

/// Parses the value of `--older-than`.
pub(crate) fn parse_min_age(text: &str) -> Result<Duration, &'static str> {
    match has_capital_m(text) {
        true => Err(CAPITAL_M),
        false => parse_duration(text),
    }
}

/// Parses a time, or an age such as `2h`. For the end of a range, use [`parse_end_time`].
pub(crate) fn parse_time(text: &str) -> Result<OffsetDateTime, &'static str> {
    let (text, now) = (unquote(text), OffsetDateTime::now_utc());
    let time = match parse_duration(text) {
        Ok(age) => age.try_into().ok().and_then(|age| now.checked_sub(age)),
        Err(_) if text.eq_ignore_ascii_case("now") => Some(now),
        Err(_) => date_and_time(text),
    };
    time.filter(|time| time.year() >= 1).ok_or(TIME)
}

/// Parses the value of `--before`.
pub(crate) fn parse_end_time(text: &str) -> Result<OffsetDateTime, &'static str> {
    match has_capital_m(text) {
        true => Err(CAPITAL_M),
        false => parse_time(text),
    }
}

fn has_capital_m(text: &str) -> bool {
    text.split(|c: char| !c.is_alphabetic())
        .any(|unit| unit == "M")
}

/// Reads ISO 8601, where the time and its offset are optional.
fn date_and_time(text: &str) -> Option<OffsetDateTime> {
    let iso = text.to_uppercase().replace(" UTC", "Z");
    let pieces = Pieces::parse(&iso).ok()?;
    if pieces.time_zone_annotation().is_some() {
        return None;
    }
    let (clock, offset) = (pieces.time(), pieces.to_numeric_offset());
    if clock.is_some() && offset.is_none() {
        warn(format!(
            "`{text}` has no time zone, and is read as UTC; add Z or an offset such as +01:00"
        ));
    }
    let local = pieces.date().to_datetime(clock.unwrap_or_default());
    let time = offset.unwrap_or(Offset::UTC).to_timestamp(local).ok()?;
    OffsetDateTime::from_unix_timestamp_nanos(time.as_nanosecond()).ok()
}
