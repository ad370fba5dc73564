//! Recognises times and UUIDs by their format, because payloads and many columns have no type for them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde_json::Value;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::clock::Clock;

const TIME: &str = "<time>";
const UUID_LENGTH: usize = 36;
const DAY: i64 = 86_400;
/// The Unix times of the years 2017 to 2039.
const USUAL_SECONDS: Range<i64> = 1_500_000_000..2_200_000_000;

/// Hides what differs in each run.
pub(super) struct Mask {
    /// The UUIDs that the scenario sets.
    fixed: BTreeSet<Uuid>,
    /// Only a number near the current time is hidden, because others can be amounts.
    today: Range<i64>,
}

impl Mask {
    pub(super) fn new(fixed: BTreeSet<Uuid>) -> Self {
        let now = OffsetDateTime::from(Clock::system().now()).unix_timestamp();
        Self {
            fixed,
            today: now - DAY..now + DAY,
        }
    }

    pub(super) fn apply(&self, text: &str) -> String {
        match serde_json::from_str::<Value>(text) {
            // A float would lose digits of a decimal.
            Ok(json) if !json.is_f64() => self.in_json(&json),
            _ => self.in_text(text),
        }
    }

    fn in_json(&self, json: &Value) -> String {
        match json {
            Value::Number(_) if unix_unit(json, &self.today).is_some() => TIME.to_owned(),
            Value::Array(parts) if is_time_tuple(parts) => TIME.to_owned(),
            // That is serde's format of a `SystemTime`.
            Value::Object(fields) if fields.contains_key("nanos_since_epoch") => TIME.to_owned(),
            Value::Array(items) => format!(
                "[{}]",
                Vec::from_iter(items.iter().map(|item| self.in_json(item))).join(", ")
            ),
            Value::Object(fields) => {
                let fields = fields.iter().map(|(name, value)| {
                    format!("{:?}: {}", self.in_text(name), self.in_json(value))
                });
                let mut fields = Vec::from_iter(fields);
                fields.sort();
                format!("{{{}}}", fields.join(", "))
            }
            _ => self.in_text(&json.to_string()),
        }
    }

    fn in_text(&self, mut rest: &str) -> String {
        let mut masked = String::new();
        while let Some(first) = rest.chars().next() {
            let (length, replacement) = match (leading_uuid(rest), leading_time(rest)) {
                (Some(id), _) => (UUID_LENGTH, (!self.fixed.contains(&id)).then_some("<id>")),
                (_, Some(length)) => (length, Some(TIME)),
                _ => (first.len_utf8(), None),
            };
            let (head, tail) = rest.split_at(length);
            masked.push_str(replacement.unwrap_or(head));
            rest = tail;
        }
        masked
    }
}

pub(super) fn uuids(text: &str) -> impl Iterator<Item = Uuid> {
    (0..text.len()).filter_map(|start| leading_uuid(text.get(start..)?))
}

fn leading_uuid(text: &str) -> Option<Uuid> {
    Uuid::try_parse(text.get(..UUID_LENGTH)?).ok()
}

/// The length of a date with a time.
pub(super) fn leading_time(text: &str) -> Option<usize> {
    let formats = ["0000-00-00T00:00", "0000-00-00 00:00", "0000-00-00 0:00"];
    let rest = formats
        .iter()
        .find_map(|format| strip_format(text, format))?;
    Some(
        text.len()
            - rest
                .trim_start_matches(|c: char| c.is_ascii_digit() || ":.+-Z".contains(c))
                .len(),
    )
}

/// Removes a prefix in which each `0` stands for a digit.
fn strip_format<'a>(text: &'a str, format: &str) -> Option<&'a str> {
    let (head, rest) = text.split_at_checked(format.len())?;
    let mut pairs = head.bytes().zip(format.bytes());
    pairs
        .all(|(byte, wanted)| byte == wanted || wanted == b'0' && byte.is_ascii_digit())
        .then_some(rest)
}

/// The length of a second, if the value is a Unix time in this range.
fn unix_unit(json: &Value, seconds: &Range<i64>) -> Option<i64> {
    let number = json.as_i64()?;
    [1, 1_000, 1_000_000, 1_000_000_000]
        .into_iter()
        .find(|unit| seconds.contains(&(number / unit)))
}

/// The crate `time` serializes year, day, hour, minute, second and nanosecond, and then three parts of an offset.
pub(super) fn is_time_tuple(parts: &[Value]) -> bool {
    let ranges = [1970..2200, 1..367, 0..24, 0..60, 0..60];
    matches!(parts.len(), 6 | 9)
        && parts
            .iter()
            .zip(ranges)
            .all(|(part, range)| part.as_i64().is_some_and(|part| range.contains(&part)))
}

/// For each field with a time, such as `payment.sent_at`: the payload in which it differs by a minute. Dates are no times.
pub(super) fn with_other_times(payload: &str) -> BTreeMap<String, String> {
    let changed = changed_fields(&serde_json::from_str(payload).unwrap_or_default());
    changed
        .into_iter()
        .map(|(path, json)| (path, json.to_string()))
        .collect()
}

fn changed_fields(json: &Value) -> Vec<(String, Value)> {
    let (Some(fields), mut all) = (json.as_object(), Vec::new()) else {
        return Vec::new();
    };
    for (name, value) in fields {
        let nested = changed_fields(value)
            .into_iter()
            .map(|(path, new)| (format!("{name}.{path}"), new));
        for (path, new) in nested.chain(other_time(value).map(|new| (name.clone(), new))) {
            let mut copy = fields.clone();
            copy.insert(name.clone(), new);
            all.push((path, copy.into()));
        }
    }
    all
}

/// Flipping the lowest bit of the minute keeps a time valid.
fn other_time(json: &Value) -> Option<Value> {
    match json {
        Value::String(text) => {
            let is_time_of_day = ["00:00", "00:00:00"]
                .iter()
                .any(|format| strip_format(text, format) == Some(""));
            let colon = text
                .find(':')
                .filter(|_| is_time_of_day || leading_time(text).is_some())?;
            let mut bytes = text.clone().into_bytes();
            *bytes.get_mut(colon + 2)? ^= 1;
            String::from_utf8(bytes).ok().map(Value::from)
        }
        Value::Array(parts) if is_time_tuple(parts) => {
            let mut parts = parts.clone();
            let minute = parts.get_mut(3)?;
            *minute = (minute.as_i64()? ^ 1).into();
            Some(parts.into())
        }
        _ => Some((json.as_i64()? + 60 * unix_unit(json, &USUAL_SECONDS)?).into()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use time::format_description::well_known::Rfc3339;

    use super::*;

    #[test]
    fn times_are_hidden_and_changed_in_each_format() {
        let mask = Mask::new(BTreeSet::new());
        for seed in 0..200 {
            let seconds = fastrand::Rng::with_seed(seed).i64(USUAL_SECONDS);
            let time = OffsetDateTime::from_unix_timestamp(seconds).unwrap();
            let text = time.format(&Rfc3339).unwrap();
            assert_eq!(mask.apply(&format!("ä {text} ö")), "ä <time> ö");
            assert_eq!(mask.apply(&json!([time]).to_string()), "[<time>]");
            let payload = json!({
                "a": text, "b": { "c": time }, "d": seconds * 1_000, "e": "10:05", "f": time.to_string(),
                "day": time.date().to_string(), "cents": 900,
            });
            let changed = with_other_times(&payload.to_string());
            assert_eq!(Vec::from_iter(changed.keys()), ["a", "b.c", "d", "e", "f"]);
            let other = other_time(&json!(text)).unwrap();
            let other = OffsetDateTime::parse(other.as_str().unwrap(), &Rfc3339).unwrap();
            assert_eq!((other - time).whole_seconds().abs(), 60);
        }
    }

    #[test]
    fn fixed_ids_dates_and_amounts_stay() {
        let (fixed, random) = (Uuid::from_u128(1), Uuid::from_u128(2));
        let mask = Mask::new([fixed].into());
        assert_eq!(
            mask.apply(&format!("{fixed}/{random}")),
            format!("{fixed}/<id>")
        );
        for text in [
            "2027-03-01",
            "900",
            "1500000000",
            "0.12345678901234567890123",
            "",
        ] {
            assert_eq!(mask.apply(text), text);
        }
    }
}
