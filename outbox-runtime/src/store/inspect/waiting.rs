//! Rows that wait for days, for the checks at startup.

use std::collections::BTreeMap;

use crate::store::driver::row::{FromRow, RowReader, from_row};
use crate::store::{Session, SqlResult, Store, Value};

/// Maximum number of rows of a table from which samples are taken.
const MAX_SAMPLED: i64 = 100_000;
/// Maximum number of rows of a table whose headers are read.
const MAX_HEADERS: i64 = 10_000;

/// The place of a saga in the results. The others are `pending`, `scheduled`, `recurring` and `parked`.
pub(crate) const SAGA_PLACE: &str = "saga";

/// A state or a payload. It has no `Debug`, which would show that.
pub(crate) struct Sample {
    pub(crate) place: String,
    /// The name of the saga, or the event type.
    pub(crate) name: String,
    pub(crate) version: u32,
    pub(crate) json: String,
}

/// Rows with the same headers.
#[derive(Debug)]
pub(crate) struct HeaderRows {
    pub(crate) place: String,
    /// The name of the saga, or the event type.
    pub(crate) name: String,
    pub(crate) headers: BTreeMap<String, String>,
    /// Whether their keys begin with a tenant; `None` without a key.
    pub(crate) is_scoped: Option<bool>,
    pub(crate) count: i64,
}

impl Store {
    /// Returns about 20 running sagas, scheduled events and recurring events of each type and version.
    pub(crate) async fn waiting_samples(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<Sample>> {
        let query = self.sql.waiting_samples.bind(MAX_SAMPLED);
        let mut samples = query.all(connection).await?;
        let query = self.sql.recurring_samples.bind(MAX_SAMPLED);
        samples.extend(query.all::<Sample>(connection).await?);
        Ok(samples)
    }

    /// Returns the headers of running sagas, and of the events that are not handled yet.
    pub(crate) async fn waiting_headers(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<HeaderRows>> {
        let query = self.sql.tenant_rows.bind(MAX_HEADERS);
        let mut rows = query.all(connection).await?;
        let query = self.sql.tenant_schedules.bind(MAX_HEADERS);
        rows.extend(query.all::<HeaderRows>(connection).await?);
        Ok(rows)
    }

    /// Returns those of the consumers that have an inbox key without a tenant.
    pub(crate) async fn consumers_with_plain_keys(
        &self,
        connection: &mut dyn Session,
        consumers: &[&str],
    ) -> SqlResult<Vec<String>> {
        self.sql
            .tenant_plain_keys
            .bind(Value::from(consumers))
            .all(connection)
            .await
    }
}

from_row!(|row| Sample {
    place,
    name: row.read_lossy()?.unwrap_or_default(),
    version: row.read_version(),
    json: row.read_lossy()?.unwrap_or_default()
});

impl FromRow for HeaderRows {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (place, name) = (row.read()?, row.read_lossy()?.unwrap_or_default());
        let json = row.read_lossy()?.unwrap_or_default();
        // A saga stores its headers as pairs.
        let pairs = || serde_json::from_str::<Vec<_>>(&json).map(BTreeMap::from_iter);
        Ok(Self {
            place,
            name,
            headers: serde_json::from_str(&json)
                .or_else(|_| pairs())
                .unwrap_or_default(),
            is_scoped: row.read()?,
            count: row.read()?,
        })
    }
}
