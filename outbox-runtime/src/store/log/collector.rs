//! Applies the limit of bytes to a read whose statement does not.

use crate::store::{LogRead, LogRequest, LogRow, PassedIds};

/// Maximum initial capacity for the rows of a read.
const MAX_CAPACITY: usize = 1_024;

/// Collects the rows of a read that is not [`measured`](LogRequest::measured).
pub(crate) struct RowCollector<'r> {
    request: &'r LogRequest<'r>,
    bytes: usize,
    rows: Vec<LogRow>,
    is_full: bool,
    no_room_for: Option<usize>,
}

impl<'r> RowCollector<'r> {
    pub(crate) fn new(request: &'r LogRequest<'r>) -> Self {
        Self {
            request,
            bytes: 0,
            rows: Vec::with_capacity(request.limit.min(MAX_CAPACITY)),
            is_full: false,
            no_room_for: None,
        }
    }

    /// Adds the next row. Has no effect after the limit was reached.
    ///
    /// # Errors
    /// An error if the ids are not in ascending order.
    pub(crate) fn push(&mut self, row: LogRow) -> Result<(), sqlx::Error> {
        if self.is_full {
            return Ok(());
        }
        if self.rows.last().is_some_and(|last| last.id >= row.id) {
            let text = format!(
                "the database returned row {} of the outbox out of order",
                row.id
            );
            return Err(sqlx::Error::Protocol(text));
        }
        let bytes = row.content.bytes();
        let is_free = self.request.first_is_free && self.bytes == 0;
        if self.bytes.saturating_add(bytes) > self.request.bytes && !is_free {
            self.is_full = true;
            self.no_room_for = Some(bytes);
            return Ok(());
        }
        self.bytes = self.bytes.saturating_add(bytes);
        self.is_full = self.bytes > self.request.bytes;
        self.rows.push(row);
        Ok(())
    }

    /// Whether the limit was reached.
    pub(crate) const fn is_full(&self) -> bool {
        self.is_full
    }

    /// Returns the result. `checked` is the number of rows that the database has checked.
    pub(crate) fn finish(self, checked: usize, passed: Option<PassedIds>) -> LogRead {
        let is_full = self.is_full();
        let last = self.rows.last();
        LogRead {
            is_cut: is_full || checked >= self.request.limit,
            no_room_for: self.no_room_for,
            snapshot: None,
            passed: match (passed, is_full) {
                (Some(passed), true) => last.map(|last| passed.up_to(last)),
                (passed, _) => passed,
            },
            rows: self.rows,
        }
    }
}

impl PassedIds {
    /// Limits the result to ids up to a row.
    fn up_to(mut self, last: &LogRow) -> Self {
        (self.last, self.message_id) = (last.id, last.message_id);
        self.missing.retain(|&(first, _)| first < last.id);
        self
    }
}
