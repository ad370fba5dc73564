//! Durations and times, as people and other tools write them.
//!
//! `30M` can be minutes or months. Each parser takes the reading that selects fewer rows, and prints a warning.

use std::time::Duration;

use time::format_description::well_known::Rfc3339;
use time::{OffsetDateTime, UtcOffset};

use crate::output::warn;
use crate::quotes::unquote;

const DURATION: &str =
    "use an age or a duration with a unit, such as 500ms, 30m, 1.5h, 7d or 2 months";
const TIME: &str = "use an age such as 30m, 2h or 7d, a date such as 2026-01-31, or a time such as \
                    2026-01-31T08:00:00Z or '2026-01-31 09:00+01', with Z, UTC or an offset as its zone";

#[derive(Clone, Copy, PartialEq)]
enum CapitalM {
    Minutes,
    Months,
}

/// Parses a duration such as `1h 30m`. For a minimum age, use [`parse_min_age`].
pub(crate) fn parse_duration(text: &str) -> Result<Duration, &'static str> {
    duration(text, CapitalM::Minutes)
}

/// Parses the value of `--older-than`.
pub(crate) fn parse_min_age(text: &str) -> Result<Duration, &'static str> {
    duration(text, CapitalM::Months)
}

/// Parses a time, or an age such as `2h`. For the end of a range, use [`parse_end_time`].
pub(crate) fn parse_time(text: &str) -> Result<OffsetDateTime, &'static str> {
    time_or_age(text, CapitalM::Minutes)
}

/// Parses the value of `--before`.
pub(crate) fn parse_end_time(text: &str) -> Result<OffsetDateTime, &'static str> {
    time_or_age(text, CapitalM::Months)
}

fn duration(text: &str, capital_m: CapitalM) -> Result<Duration, &'static str> {
    let text = unquote(text);
    let (mut normal, mut is_ambiguous, mut has_hours) = (String::new(), false, false);
    let characters = Vec::from_iter(text.chars());
    for part in characters.chunk_by(|one, next| one.is_alphabetic() == next.is_alphabetic()) {
        let part = String::from_iter(part);
        let lower = part.to_lowercase();
        // The `M` of `1H30M` is not ambiguous.
        has_hours |= part == "H";
        is_ambiguous |= part == "M" && !has_hours;
        normal += match lower.as_str() {
            "m" if part == "M" && !has_hours && capital_m == CapitalM::Months => "months",
            "mo" => "months",
            "millisecond" | "milliseconds" => "ms",
            "ago" | "and" => "",
            other => other,
        };
    }
    let duration = humantime::parse_duration(normal.replace(", ", " ").trim());
    let duration = duration.map_err(|_| DURATION)?;
    if is_ambiguous {
        let unit = match capital_m {
            CapitalM::Minutes => "minutes",
            CapitalM::Months => "months",
        };
        warn(format!(
            "the M in `{text}` is read as {unit}; write `m` for minutes, or `months`"
        ));
    }
    Ok(duration)
}

fn time_or_age(text: &str, capital_m: CapitalM) -> Result<OffsetDateTime, &'static str> {
    let text = unquote(text);
    let time = match duration(text, capital_m) {
        Ok(age) => (age.try_into().ok()).and_then(|age| OffsetDateTime::now_utc().checked_sub(age)),
        Err(_) if text.eq_ignore_ascii_case("now") => Some(OffsetDateTime::now_utc()),
        Err(_) => date_and_time(text),
    };
    time.and_then(|time| time.checked_to_offset(UtcOffset::UTC))
        .filter(|time| time.year() >= 1)
        .ok_or(TIME)
}

/// Completes the text to RFC 3339. The time, its seconds and its zone are optional.
fn date_and_time(text: &str) -> Option<OffsetDateTime> {
    let upper = text.to_ascii_uppercase();
    let (date, rest) = upper.split_once(['T', ' ']).unwrap_or((&upper, "00:00Z"));
    let rest = rest.trim_start();
    let is_of_clock = |c: char| c.is_ascii_digit() || ":.,".contains(c);
    let (clock, zone) = rest.split_at(rest.find(|c| !is_of_clock(c)).unwrap_or(rest.len()));
    let hour = if clock.find(':')? == 1 { "0" } else { "" };
    let seconds = if clock.matches(':').count() == 1 {
        ":00"
    } else {
        ""
    };
    let (clock, zone) = (clock.replace(',', "."), zone.trim());
    let complete = format!("{date}T{hour}{clock}{seconds}{}", offset(zone)?);
    let time = OffsetDateTime::parse(&complete, &Rfc3339).ok()?;
    if zone.is_empty() {
        warn(format!(
            "`{text}` has no time zone, and is read as UTC; add Z or an offset such as +01:00"
        ));
    }
    Some(time)
}

/// Reads `Z`, `UTC`, `+01`, `+0100`, `+01:00` and `+0100 CET`. A name alone is ambiguous, and so is the sign of `UTC+1`.
fn offset(zone: &str) -> Option<String> {
    if matches!(zone, "" | "Z" | "UTC" | "GMT") {
        return Some("Z".to_owned());
    }
    let offset = zone.trim_end_matches(|c: char| c.is_ascii_alphabetic() || c == ' ');
    let (sign, digits) = offset.split_at_checked(1)?;
    let digits = digits.replace(':', "");
    match digits.split_at_checked(2)? {
        _ if zone.ends_with(" PM") || zone.ends_with(" AM") => None,
        (hours, "") => Some(format!("{sign}{hours}:00")),
        (hours, minutes) => Some(format!("{sign}{hours}:{minutes}")),
    }
}
