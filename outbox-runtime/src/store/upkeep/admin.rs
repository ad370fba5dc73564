use sqlx::{Database, Pool};

use crate::store::driver::query::queries;
use crate::store::driver::row::{FromRow, RowReader, from_row};
use crate::store::mapping::conversion::Conversion;
use crate::store::{
    Cause, ChildTable, ColumnMismatch, ColumnType, Error, SqlResult, Store, Table, classify,
};

/// A table of the user, as the database describes it.
#[derive(Debug, Default)]
pub struct StoredTable {
    /// Empty if the table does not exist.
    pub(crate) columns: Vec<StoredColumn>,
    /// `None` for a view or a foreign table, which can't have any.
    pub(crate) indexes: Option<Vec<StoredIndex>>,
    /// Whether its ids should come from a sequence that does not exist.
    pub(crate) lacks_sequence: bool,
    /// `FOR UPDATE` fails on some views, and without the right to update.
    #[cfg_attr(
        not(feature = "sqlx-postgres"),
        allow(dead_code, reason = "only it locks rows")
    )]
    pub(crate) is_lockable: bool,
    /// Whether a statement can tell equal rows apart.
    pub(crate) has_row_id: bool,
    pub(crate) is_partitioned: bool,
    pub(crate) has_row_security: bool,
    /// Whether a policy protects its rows. For a view, that of a table behind it counts.
    pub(crate) has_policy: bool,
    /// The tables whose foreign key deletes or changes rows if a row here is deleted.
    pub(crate) dependants: Vec<String>,
    /// The source code of each trigger.
    pub(crate) triggers: Vec<String>,
    /// Whether it can have further triggers, which the user may not see.
    pub(crate) may_hide_triggers: bool,
    /// Whether the role has the right to update, and a policy for it if it needs one.
    pub(crate) is_updatable: bool,
    /// The SQL of its `CHECK` constraints.
    pub(crate) checks: Vec<String>,
    /// Its storage engine, if that does not commit together with the outbox.
    pub(crate) unsafe_engine: Option<String>,
    /// Whether it is a view or a foreign table on which the insert of an aggregate fails.
    pub(crate) refuses_add: bool,
    /// The columns of its foreign keys, sorted by key.
    pub(crate) foreign_keys: Vec<ForeignKeyColumn>,
}

/// A row of `table_kind.sql`. Other queries have the columns and the indexes.
impl FromRow for StoredTable {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        Ok(Self {
            indexes: row.read::<bool>()?.then(Vec::new),
            is_lockable: row.read()?,
            has_row_id: row.read()?,
            is_partitioned: row.read()?,
            has_row_security: row.read()?,
            dependants: read_list(row)?,
            triggers: read_list(row)?,
            is_updatable: row.read()?,
            checks: read_list(row)?,
            refuses_add: row.read()?,
            has_policy: row.read()?,
            ..Self::default()
        })
    }
}

/// A row of `table_foreign_keys.sql`.
#[derive(Debug)]
pub(crate) struct ForeignKeyColumn {
    pub(crate) key: String,
    pub(crate) name: String,
    pub(crate) referenced_table: String,
    pub(crate) referenced_column: String,
    /// Whether the key is checked only at the commit.
    pub(crate) is_deferred: bool,
}

from_row!(ForeignKeyColumn {
    key,
    name,
    referenced_table,
    referenced_column,
    is_deferred,
});

/// Reads a JSON array of texts. `NULL` is an empty one.
fn read_list(row: &mut RowReader<'_>) -> SqlResult<Vec<String>> {
    let json: Option<String> = row.read()?;
    serde_json::from_str(json.as_deref().unwrap_or("[]")).map_err(sqlx::Error::decode)
}

/// Whether the database has refused a statement, and would do so again.
pub(in crate::store) fn is_refusal(error: &sqlx::Error) -> bool {
    let class = classify(error);
    error.as_database_error().is_some() && (!class.is_transient || class.cause == Cause::ReadOnly)
}

/// Whether SQL contains a name or a keyword, in any case.
pub(crate) fn has_word(sql: &str, word: &str) -> bool {
    let words = |text: &str| {
        format!(
            " {} ",
            text.to_lowercase()
                .replace(|c: char| !c.is_alphanumeric() && c != '_', " ")
        )
    };
    words(sql).contains(&words(word))
}

/// A column of a [`StoredTable`].
#[derive(Debug)]
pub(crate) struct StoredColumn {
    pub(crate) name: String,
    pub(crate) declared_type: String,
    pub(crate) is_nullable: bool,
    /// Whether the database provides a value if an insert leaves it out.
    pub(crate) has_default: bool,
    /// Whether the database computes it from other columns.
    pub(crate) is_computed: bool,
    /// Whether it is an identity column that refuses other values.
    pub(crate) is_identity: bool,
    pub(crate) has_foreign_key: bool,
    /// Whether it can store the database's current time.
    pub(crate) takes_time: bool,
    /// `None` if it keeps each value that it accepts.
    pub(crate) conversion: Option<Conversion>,
    /// Empty unless its type is an enum.
    pub(crate) labels: Vec<String>,
    /// Whether an insert of 0 stores a generated number.
    #[cfg_attr(not(feature = "sqlx-mysql"), allow(dead_code))]
    pub(crate) replaces_zero: bool,
    /// Whether different texts can be equal in it.
    #[cfg_attr(not(feature = "sqlx-mysql"), allow(dead_code))]
    pub(crate) has_collation: bool,
}

from_row!(|row| StoredColumn {
    name,
    declared_type,
    is_nullable,
    has_default,
    is_computed,
    is_identity,
    has_foreign_key,
    takes_time,
    conversion: Conversion::read(row)?,
    labels: read_list(row)?,
    replaces_zero: false,
    has_collation: false,
});

/// An index of a [`StoredTable`].
#[derive(Debug, Clone, Default)]
pub(crate) struct StoredIndex {
    pub(crate) name: String,
    pub(crate) is_unique: bool,
    pub(crate) is_partial: bool,
    pub(crate) is_deferrable: bool,
    /// An expression has an empty name.
    pub(crate) columns: Vec<String>,
    /// SQL that contains its expressions.
    pub(crate) definition: Option<String>,
    /// The SQL that selects the rows of a partial index.
    pub(crate) condition: Option<String>,
}

from_row!(|row| StoredIndex {
    name,
    is_unique,
    is_partial,
    is_deferrable,
    columns: read_list(row)?,
    definition,
    condition,
});

impl StoredTable {
    /// The unique indexes on all rows.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &StoredIndex> {
        self.indexes
            .iter()
            .flatten()
            .filter(|index| index.is_unique && !index.is_partial)
    }

    pub(crate) fn column<DB: AdminStore>(&self, name: &str) -> Option<&StoredColumn> {
        self.columns
            .iter()
            .find(|column| DB::is_same_column(&column.name, name))
    }
}

impl StoredIndex {
    pub(crate) fn has_expression(&self) -> bool {
        self.columns.iter().any(String::is_empty)
    }

    /// Whether it has this column, or an expression of it.
    pub(crate) fn reads<DB: AdminStore>(&self, column: &str) -> bool {
        let in_expression =
            self.has_expression() && self.definition.iter().any(|sql| has_word(sql, column));
        in_expression
            || self
                .columns
                .iter()
                .any(|own| DB::is_same_column(own, column))
    }

    /// Whether it is unique and has no other columns than these.
    pub(crate) fn makes_unique<DB: AdminStore>(&self, columns: &[String]) -> bool {
        let is_given = |own: &String| columns.iter().any(|name| DB::is_same_column(name, own));
        self.is_unique && self.columns.iter().all(is_given)
    }

    /// Whether it is unique and has exactly these columns, in any order.
    pub(crate) fn is_key<DB: AdminStore>(&self, columns: &[String]) -> bool {
        self.makes_unique::<DB>(columns) && self.columns.len() == columns.len()
    }
}

/// Reads the state of the database, for the checks at startup.
pub trait AdminStore: Database {
    /// Whether column names that differ only in ASCII case are equal.
    const IGNORES_CASE: bool;

    /// Whether a prepared statement stays on its connection, as sqlx expects. A connection pooler may prevent it,
    /// unless the server numbers the statements: then those of two clients can't collide.
    fn keeps_prepared_statements(
        _pool: &Pool<Self>,
    ) -> impl Future<Output = Result<bool, Error>> + Send {
        async { Ok(true) }
    }

    /// Describes a table of an aggregate.
    fn describe_table(
        connection: &mut Self::Connection,
        table: &Table,
    ) -> impl Future<Output = SqlResult<StoredTable>> + Send;

    /// The columns whose types don't match their fields. `stored` describes the table.
    fn mismatches(
        connection: &mut Self::Connection,
        table: &Table,
        stored: &StoredTable,
        columns: &[(&str, &ColumnType<Self>)],
    ) -> impl Future<Output = SqlResult<Vec<ColumnMismatch>>> + Send;

    /// Why the database can't compare the foreign key of children with the key of their owner.
    fn join_problem(
        _connection: &mut Self::Connection,
        _owner: &Table,
        _child: &ChildTable,
    ) -> impl Future<Output = SqlResult<Option<String>>> + Send {
        async { Ok(None) }
    }

    /// A query in the form that keeps its order as a subquery. `None` if it is known to lock or change its rows.
    fn as_subquery(
        _connection: &mut Self::Connection,
        query: &str,
    ) -> impl Future<Output = SqlResult<Option<String>>> + Send {
        std::future::ready(Ok(Some(query.to_owned())))
    }

    /// The columns of a query; empty if it is refused. `None` if the caller must run it with its arguments instead.
    fn prepared_columns(
        _connection: &mut Self::Connection,
        _query: &str,
    ) -> impl Future<Output = SqlResult<Option<Vec<String>>>> + Send {
        async { Ok(None) }
    }

    /// Whether a statement had no effect, because a function in its subquery changes a table that it reads.
    fn is_write_in_subquery(_error: &sqlx::Error) -> bool {
        false
    }

    /// Whether two column names are equal for the database.
    fn is_same_column(a: &str, b: &str) -> bool {
        a == b || (Self::IGNORES_CASE && a.eq_ignore_ascii_case(b))
    }
}

impl Store {
    queries! {
        /// The stored routing, as JSON.
        pub(crate) fn routing() -> Option<String> = routing_read.optional;

        /// Replaces the routing of a source.
        pub(crate) fn store_routing(source: &str, routing: &str) -> () = routing_store.run;
    }
}
