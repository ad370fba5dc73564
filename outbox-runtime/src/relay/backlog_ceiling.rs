use std::time::Duration;

use crate::store::Backlog;

/// Maximum number of rows to count. Counting 100,000 rows took PostgreSQL 26 ms.
const MAX_COUNTED: u32 = 1_000_000;
/// Minimum number of rows to count, so that the metrics are exact for small backlogs.
const MIN_COUNTED: u32 = 10_000;

/// The limits above which the backlog degrades the health.
#[derive(Debug, Clone, Copy)]
pub(super) struct Ceiling {
    pub(super) rows: u32,
    pub(super) age: Duration,
}

impl Ceiling {
    /// The number of rows to count to find out whether the ceiling is exceeded.
    pub(super) fn rows_to_count(self) -> u32 {
        if self.rows > MAX_COUNTED {
            MIN_COUNTED
        } else {
            self.rows.saturating_add(1).max(MIN_COUNTED)
        }
    }

    /// Which ceilings are exceeded, as the end of a sentence.
    pub(super) fn exceeded(self, backlog: &Backlog) -> Option<String> {
        let mut above = Vec::new();
        if backlog.pending > u64::from(self.rows) {
            above.push(format!(
                "{}{} rows are pending (ceiling: {})",
                if backlog.is_more { "at least " } else { "" },
                backlog.pending,
                self.rows
            ));
        }
        if let Some(oldest) = backlog.oldest
            && oldest.age > self.age
        {
            above.push(format!(
                "the oldest pending row, {}, occurred {} s ago (ceiling: {} s)",
                oldest.id,
                oldest.age.as_secs(),
                self.age.as_secs()
            ));
        }
        (!above.is_empty()).then(|| above.join(" and "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CEILING: Ceiling = Ceiling {
        rows: 100,
        age: Duration::from_secs(60),
    };

    #[test]
    fn one_row_more_than_the_ceiling_is_counted() {
        assert_eq!(CEILING.rows_to_count(), MIN_COUNTED);
        let rows = |rows| Ceiling { rows, ..CEILING }.rows_to_count();
        assert_eq!(rows(MIN_COUNTED), MIN_COUNTED + 1);
        assert_eq!(rows(MAX_COUNTED), MAX_COUNTED + 1);
        assert_eq!(rows(MAX_COUNTED + 1), MIN_COUNTED);
        assert_eq!(rows(u32::MAX), MIN_COUNTED);
    }
}
