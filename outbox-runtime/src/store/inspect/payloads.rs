//! Reads the payloads of a table in pages of a limited size.

use crate::store::driver::row::from_row;
use crate::store::{Session, SqlResult, Store};

const PAGE_ROWS: i64 = 200;
/// A page of schedules has no limit in bytes.
const RECURRING_ROWS: i64 = 20;
/// A page ends with the row that exceeds this size.
const PAGE_BYTES: i64 = 8 << 20;
/// Larger payloads are not read.
pub(crate) const MAX_PAYLOAD_BYTES: i64 = 64 << 20;

/// A row of `payload_page.sql`. It has no `Debug`, which would show the payload.
pub(crate) struct StoredPayload {
    pub(crate) id: i64,
    pub(crate) event_type: String,
    /// 0 if the stored value is not a version.
    pub(crate) version: u32,
    /// The stored name of the consumer of a parked message; `None` for the service's own events.
    pub(crate) consumer: Option<String>,
    /// `None` if it exceeds [`MAX_PAYLOAD_BYTES`].
    pub(crate) payload: Option<Vec<u8>>,
}

impl Store {
    /// Returns the newest rows with an id below `before`. `table` is `stored`, `scheduled`, `recurring` or `parked`.
    pub(crate) async fn payload_page(
        &self,
        connection: &mut dyn Session,
        table: &str,
        before: i64,
    ) -> SqlResult<Vec<StoredPayload>> {
        if table == "recurring" {
            let query = self
                .sql
                .recurring_payloads
                .bind(before)
                .bind(RECURRING_ROWS);
            return query.bind(MAX_PAYLOAD_BYTES).all(connection).await;
        }
        let query = self.sql.payload_page.bind(table).bind(before);
        let query = query.bind(PAGE_ROWS).bind(PAGE_BYTES);
        query.bind(MAX_PAYLOAD_BYTES).all(connection).await
    }
}

from_row!(|row| StoredPayload {
    id,
    event_type: row.read_lossy()?.unwrap_or_default(),
    version: row.read_version(),
    consumer: row.read_lossy()?,
    payload
});
