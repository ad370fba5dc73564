//! Compares the times that don't depend on a clock. The comparison of rows hides all times.
//!
//! Two runs without a fault can agree only because a clock's time is coarse, such as the current hour. So before a
//! difference is reported, `search.rs` makes a third one. If a clock has caused the difference, that run has it too.

use std::collections::BTreeMap;

use time::{Date, format_description::well_known::Iso8601};

use super::{compare::Difference, outcome::Outcome, values::is_time_tuple, values::leading_time};

/// The longest run, in minutes. A fault takes real time, which a handler can add to a fixed time.
const TOLERANCE: u64 = super::search::RUN_TIMEOUT.as_secs() / 60;

/// The sorted times, in minutes and as they are stored. The key is a column or an observed value, whether it is a
/// column, and the text before the time in its field, such as `"paid_until":`.
pub(super) type Times = BTreeMap<(String, bool, String), Vec<(i64, String)>>;

pub(super) fn of(outcome: &Outcome) -> Times {
    let mut times = Times::new();
    let mut add = |name: &str, is_column, text: &str| {
        for (before, rest) in text.char_indices().map(|(at, _)| text.split_at(at)) {
            let Some(time) = leading(rest) else { continue };
            let field = before.rsplit([',', '{']).next().unwrap_or_default();
            let place = (name.to_owned(), is_column, field.trim().to_owned());
            times.entry(place).or_default().push(time);
        }
    };
    for (table, rows) in &outcome.tables {
        for (column, text) in rows.iter().flatten() {
            add(&format!("{}.{column}", table.name), true, text);
        }
    }
    for (name, values) in &outcome.observed {
        add(name, false, &values.join(", "));
    }
    times.values_mut().for_each(|all| all.sort());
    times
}

/// Describes the first place of `fixed` that has other times in `actual`.
pub(super) fn difference(fixed: &Times, actual: &Times) -> Option<Difference> {
    fixed.iter().find_map(|(key @ (name, is_column, _), all)| {
        let pairs = all.iter().zip(actual.get(key)?);
        let moved = pairs.filter(|(old, new)| old.0.abs_diff(new.0) > TOLERANCE);
        let (old, new): (Vec<_>, Vec<_>) = moved.map(|(old, new)| (&*old.1, &*new.1)).unzip();
        let (old, new) = (old.join(", "), new.join(", "));
        let text = format!("`{name}` has {new} instead of {old}");
        let place = is_column.then(|| name.clone());
        (!old.is_empty()).then_some(Difference { text, place })
    })
}

/// Reads a time as a text, or as the JSON of a `SystemTime` or of the crate `time`. It ignores the offset.
fn leading(text: &str) -> Option<(i64, String)> {
    let json = || Some(text.strip_prefix(['[', '{'])?.find([']', '}'])? + 2);
    let stored = text.get(..leading_time(text).or_else(json)?)?;
    let is_tuple = serde_json::from_str::<Vec<_>>(stored).is_ok_and(|all| is_time_tuple(&all));
    let numbers = stored.split(|c: char| !c.is_ascii_digit());
    let (date, hour, minute) = match *Vec::from_iter(numbers.flat_map(str::parse::<u32>)) {
        [secs, _] if text.starts_with("{\"secs_since_epoch") => ("1970-001".into(), 0, secs / 60),
        [year, day, hour, minute, ..] if is_tuple => (format!("{year}-{day:03}"), hour, minute),
        [_, _, _, hour, minute, ..] => (text.get(..10)?.into(), hour, minute),
        _ => return None,
    };
    let day = i64::from(Date::parse(&date, &Iso8601::DATE).ok()?.to_julian_day());
    let hours = day * 24 + i64::from(hour);
    Some((hours * 60 + i64::from(minute), stored.to_owned()))
}
