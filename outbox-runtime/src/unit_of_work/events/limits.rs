use std::collections::HashSet;
use std::sync::Mutex;

use sqlx::Database;

use crate::domain::{CHAIN_HEADER, TICK_DAY_HEADER};
use crate::lock::lock;
use crate::store::{Error, EventRow, WriteBatch};
use crate::telemetry::spans::log_parent;

/// NATS and Kafka reject larger messages by default.
const USUAL_PAYLOAD_BYTES: usize = 1 << 20;
/// `serde_json` can't decode deeper values.
const USUAL_NESTING: usize = 127;
/// NATS rejects larger headers.
const USUAL_HEADER_BYTES: usize = 64 << 10;

/// The limits above which a commit refuses an event with [`Error::EventTooLarge`].
///
/// Brokers and consumers usually have lower limits. So a warning is logged, once for each event type, above 1 MiB of
/// payload, 127 levels of nesting or 64 KiB of headers.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::EventLimits;
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// # fn example(pool: sqlx::SqlitePool) -> Result<()> {
/// let limits = EventLimits::new().payload_bytes(512 * 1024);
/// let outbox = Outbox::builder("orders", pool).event_limits(limits).build()?;
/// # Ok(())
/// # }
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[must_use]
pub struct EventLimits {
    payload_bytes: usize,
    nesting: usize,
    header_bytes: usize,
}

impl Default for EventLimits {
    fn default() -> Self {
        Self {
            payload_bytes: 256 << 20,
            nesting: 1_000,
            header_bytes: 16 << 20,
        }
    }
}

impl EventLimits {
    /// The default limits.
    pub fn new() -> Self {
        Self::default()
    }

    /// Maximum size of a payload as JSON. Default: 256 MiB.
    pub fn payload_bytes(mut self, bytes: usize) -> Self {
        self.payload_bytes = bytes;
        self
    }

    /// Maximum number of nested arrays and objects in a payload. Default: 1,000, which is also SQLite's limit.
    pub fn nesting(mut self, levels: usize) -> Self {
        self.nesting = levels;
        self
    }

    /// Maximum size of the names and values of all headers of an event. Default: 16 MiB.
    pub fn header_bytes(mut self, bytes: usize) -> Self {
        self.header_bytes = bytes;
        self
    }
}

/// Applies [`EventLimits`].
#[derive(Debug)]
pub(in crate::unit_of_work) struct LimitCheck {
    limits: EventLimits,
    /// The event types and limits for which a warning was logged.
    warned: Mutex<HashSet<(String, &'static str)>>,
}

impl LimitCheck {
    pub(in crate::unit_of_work) fn new(limits: EventLimits) -> Self {
        Self {
            limits,
            warned: Mutex::default(),
        }
    }

    pub(in crate::unit_of_work) fn check<DB: Database>(
        &self,
        batch: &WriteBatch<DB>,
    ) -> Result<(), Error> {
        // The headers that the runtime adds must not fail a commit.
        let headers = batch
            .shared
            .headers
            .iter()
            .filter(|(name, _)| *name != CHAIN_HEADER && *name != TICK_DAY_HEADER);
        let header_bytes = headers.map(|(name, value)| name.len() + value.len()).sum();
        let scheduled = batch.scheduled.iter().map(|row| &row.event);
        let mut events = batch.events.iter().chain(scheduled);
        events.try_for_each(|event| self.check_event(event, header_bytes))
    }

    fn check_event(&self, event: &EventRow, header_bytes: usize) -> Result<(), Error> {
        let limits = self.limits;
        let nesting = nesting_above(&event.payload, limits.nesting.min(USUAL_NESTING));
        for (option, size, limit, usual) in [
            (
                "payload_bytes",
                event.payload.len(),
                limits.payload_bytes,
                USUAL_PAYLOAD_BYTES,
            ),
            ("nesting", nesting, limits.nesting, USUAL_NESTING),
            (
                "header_bytes",
                header_bytes,
                limits.header_bytes,
                USUAL_HEADER_BYTES,
            ),
        ] {
            let event_type = &*event.event_type;
            if size > limit {
                return Err(Error::EventTooLarge {
                    event_type: event_type.to_owned(),
                    option,
                    size,
                    limit,
                });
            }
            if size > usual && lock(&self.warned).insert((event_type.to_owned(), option)) {
                tracing::warn!(
                    parent: log_parent(),
                    event_type,
                    "an event's `{option}` is {size}; brokers or consumers may reject more than {usual}"
                );
            }
        }
        Ok(())
    }
}

/// The deepest nesting of a JSON text. It may return 0 instead of a number up to `floor`.
fn nesting_above(json: &str, floor: usize) -> usize {
    // Counting is much faster than following the strings.
    if json.len() / 2 <= floor || json.bytes().filter(|byte| b"[{".contains(byte)).count() <= floor
    {
        return 0;
    }
    let (mut depth, mut deepest, mut in_string) = (0_usize, 0, false);
    let mut bytes = json.bytes();
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' if in_string => drop(bytes.next()),
            b'"' => in_string = !in_string,
            b'[' | b'{' if !in_string => depth += 1,
            b']' | b'}' if !in_string => depth = depth.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(depth);
    }
    deepest
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn brackets_and_quotes_in_strings_are_not_nesting() {
        for text in ["", "[[{", "]]}", "\"[", "\\", "\\\"{", "é]"] {
            let mut value = Value::from(text);
            for depth in 1..=6 {
                value = match depth % 2 {
                    0 => json!([text, value, []]),
                    _ => json!({ text: value }),
                };
                assert_eq!(
                    nesting_above(&value.to_string(), depth - 1),
                    depth,
                    "{value}"
                );
            }
        }
    }
}
