use std::time::Duration;

use time::{OffsetDateTime, UtcOffset};

/// A time in UTC, as `--since` accepts it.
pub fn time(at: OffsetDateTime) -> String {
    let at = at.checked_to_offset(UtcOffset::UTC).unwrap_or(at);
    format!(
        "{}T{:02}:{:02}:{:02}Z",
        at.date(),
        at.hour(),
        at.minute(),
        at.second()
    )
}

/// A duration with at most two units, such as "3h 20m".
pub fn duration(duration: Duration) -> String {
    match duration.as_secs() {
        0 => format!("{}ms", duration.as_millis()),
        s @ ..60 => format!("{s}s"),
        s @ ..3_600 => format!("{}m {}s", s / 60, s % 60),
        s @ ..86_400 => format!("{}h {}m", s / 3_600, s / 60 % 60),
        s => format!("{}d {}h", s / 86_400, s / 3_600 % 24),
    }
}

/// A number that was counted up to `ceiling`, such as "10,000+".
pub fn count(number: u64, ceiling: u64) -> String {
    let more = if number >= ceiling { "+" } else { "" };
    let mut text = number.to_string();
    for at in (1..text.len()).rev().skip(2).step_by(3) {
        text.insert(at, ',');
    }
    text + more
}

#[cfg(test)]
mod tests {
    #[test]
    fn counts_have_groups_and_mark_their_ceiling() {
        let counts = [0, 999, 1_000, 123_456, 1_000_000].map(|it| super::count(it, 1_000_000));
        assert_eq!(counts, ["0", "999", "1,000", "123,456", "1,000,000+"]);
    }
}
