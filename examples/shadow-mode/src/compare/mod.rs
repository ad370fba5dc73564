//! Compares the direct stream with the outbox's.
//!
//! `recorder.rs` stores the messages of both, and `report.rs` compares them with the rules in `rules.rs`. `store.rs`
//! runs the SQL.

mod recorder;
mod report;
mod rules;
mod store;

pub use recorder::record;
pub use report::{Finding, Kind, Report, ReportOptions, Verdict};
pub use rules::{different_fields, misplaced};
pub use store::{ComparisonDb, Recorded};
use time::OffsetDateTime;

/// One second in the unit of all times of the comparison.
pub const SECOND: i64 = 1_000_000;

/// Converts a time to microseconds since 1970.
pub fn micros(time: OffsetDateTime) -> i64 {
    time.unix_timestamp() * SECOND + i64::from(time.microsecond())
}

/// The current time in microseconds since 1970.
pub fn now() -> i64 {
    micros(OffsetDateTime::now_utc())
}
