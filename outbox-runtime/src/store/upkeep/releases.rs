//! The stored names of releases, and the rows that a first start compares with them.

use crate::domain::InvalidValue;
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::mapping::select_content;
use crate::store::{AggregateRegistration, Backend, Session, Shape, SqlResult, Store, Table};

/// Maximum number of rows of a table among which events are searched.
const MAX_EVENTS: i64 = 100_000;
/// Maximum number of rows of the user's table in which a name is searched.
const MAX_VALUES: i64 = 1_000_000;

/// A row of `outbox_release`. The migration describes its columns.
pub(crate) struct ReleaseRow {
    pub(crate) crate_name: String,
    pub(crate) hash: String,
    pub(crate) names: Option<String>,
}

/// A stored event. It has no `Debug`, which would show its payload.
pub(crate) struct SampledEvent {
    /// Whether it is unpublished, scheduled, recurring or parked.
    pub(crate) is_waiting: bool,
    pub(crate) is_parked: bool,
    pub(crate) event_type: String,
    pub(crate) version: u32,
    pub(crate) aggregate_type: Option<String>,
    pub(crate) producer: Option<String>,
    /// `None` above 64 KiB.
    pub(crate) payload: Option<String>,
}

/// Decodes the JSON of a column, and drops the value.
pub(crate) type DecodeJson = fn(&str) -> Result<(), InvalidValue>;

/// A column of an aggregate or of its children whose values contain names: JSON, or the label of an enum.
pub struct NamedColumn {
    /// `table.column`
    pub(crate) name: String,
    pub(in crate::store) table: &'static Table,
    /// Its place among the table's columns.
    pub(in crate::store) index: usize,
    /// The path of the aggregate.
    pub(crate) rust_type: &'static str,
    pub(crate) shape: Shape,
    /// `None` for a label.
    pub(crate) decode: Option<DecodeJson>,
    /// Selects the column as `content`.
    select: String,
}

/// The columns with names, of each aggregate that the database can store.
pub(in crate::store) fn named_columns<DB: Backend>() -> Vec<NamedColumn> {
    let mut aggregates = Vec::from_iter(AggregateRegistration::all());
    // Several can have one table, and the order of the linker is arbitrary.
    aggregates.sort_by_key(|one| one.rust_type);
    let mut all = Vec::new();
    for aggregate in aggregates {
        aggregate.for_each_column::<DB>(|table, name, found| {
            let shape = match found.map(|one| (one.json, one.labels())) {
                Some((Some((trace, _)), _)) => Shape::of_type(trace),
                Some((None, labels @ [_, ..])) => Shape::of_labels(labels),
                _ => return,
            };
            all.push(NamedColumn {
                name: format!("{table}.{name}"),
                table,
                index: table.columns.all().take_while(|&one| one != name).count(),
                rust_type: aggregate.rust_type,
                shape,
                decode: found.and_then(|one| Some(one.json?.1)),
                select: select_content::<DB>(table, name),
            });
        });
    }
    all
}

impl Store {
    queries! {
        /// All rows, the newest first. Only the newest 100, and the newest one of each crate, have their names.
        pub(crate) fn releases() -> Vec<ReleaseRow> = release_read.all;
    }

    pub(crate) async fn add_release(
        &self,
        connection: &mut dyn Session,
        rows: &[ReleaseRow],
    ) -> SqlResult<()> {
        for row in rows {
            let query = self.sql.release_add.bind(&row.crate_name).bind(&row.hash);
            query.bind(&row.names).run(connection).await?;
        }
        Ok(())
    }

    /// Up to 16 waiting events of each kind, and the newest one of each type and version.
    pub(crate) async fn sampled_events(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<SampledEvent>> {
        self.sql
            .release_events
            .bind(MAX_EVENTS)
            .all(connection)
            .await
    }

    /// Whether the outbox or the inbox has an event of a type, or too many rows to search.
    pub(crate) async fn has_had_event(
        &self,
        connection: &mut dyn Session,
        event_type: &str,
    ) -> SqlResult<bool> {
        let query = self.sql.release_has_event.bind(event_type);
        query.bind(MAX_EVENTS).one(connection).await
    }

    /// Up to 100 values that contain a text, with a quote before and after them. A value above 256 KiB is `None`.
    pub(crate) async fn column_values(
        &self,
        connection: &mut dyn Session,
        column: &NamedColumn,
        text: &str,
    ) -> SqlResult<Vec<Option<String>>> {
        let statement = self.sql.release_values.around_sql(&column.select);
        statement.bind(text).bind(MAX_VALUES).all(connection).await
    }
}

from_row!(ReleaseRow {
    crate_name,
    hash,
    names
});

// Other writers can have stored invalid values.
from_row!(|row| SampledEvent {
    is_waiting,
    is_parked,
    event_type: row.read_lossy()?.unwrap_or_default(),
    version: row.read_version(),
    aggregate_type: row.read_lossy()?,
    producer: row.read_lossy()?,
    payload: row.read_lossy()?
});
