use std::any::Any;

use async_trait::async_trait;
use futures_util::future::{self, BoxFuture};
use sqlx::error::BoxDynError;

use super::{AggregateKind, AnyAggregate, Nodes, downcast_all};
use crate::domain::Aggregate;
use crate::store::{AggregateRows, Backend, ColumnTypes, Output, TableMapping, UniqueKey};

/// A change of an aggregate's row.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Change {
    /// Insert a new row.
    Insert,
    /// Update the row.
    Update,
    /// Delete the row.
    Delete,
}

/// Whether loading an aggregate locks its row until the transaction ends.
///
/// [`CustomPersistence`] has an example.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RowLock {
    /// No lock. The version check detects concurrent changes.
    None,
    /// `SELECT ... FOR UPDATE`. On SQLite, the write transaction is the lock.
    ForUpdate,
}

/// Stores and loads an aggregate on the database `DB`. `#[aggregate]` implements it.
///
/// To store an aggregate with your own SQL, write `#[aggregate(persistence = custom)]` and implement
/// [`CustomPersistence`].
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not an aggregate that `{DB}` can store",
    note = "use the struct that has `#[aggregate(...)]`, not its id, its child, or an `Option` or a `Vec` of it; the attribute replaces your own `impl Aggregate`",
    note = "each field needs sqlx's `Type`, `Encode` and `Decode` on this database, or one of `#[aggregate(json)]`, `embed` and `skip`",
    note = "with `persistence = custom`, implement `CustomPersistence<{DB}>`"
)]
pub trait Persist<DB: Backend>: Aggregate {
    /// Whether [`load`](Self::load) only calls `load_mapped`, so that a program need not compile it.
    #[doc(hidden)]
    const __LOADS_MAPPED: bool = false;

    /// Whether the database stores each field, also those of value objects and children. If not, a load fails to build.
    #[doc(hidden)]
    const __IS_STORABLE: bool = true;

    /// Loads the aggregates with these ids, in any order. Missing ones are left out.
    fn load<'a>(
        connection: &'a mut DB::Connection,
        ids: &'a [Self::Id],
        lock: RowLock,
    ) -> BoxFuture<'a, Result<Vec<Self>, sqlx::Error>>;

    /// The table; `None` with `persistence = custom`.
    fn table() -> Option<&'static TableMapping>;

    /// Adds the types of the columns in the order in which they are loaded. Adds nothing without a
    /// [`table`](Self::table).
    fn column_types(_types: &mut ColumnTypes<DB>) {}

    /// Binds the id.
    ///
    /// # Errors
    /// The error of the id's `Encode`.
    fn bind_id(&self, arguments: &mut DB::Arguments) -> Result<(), BoxDynError> {
        Self::write_id(self.id(), &mut Output::Arguments(arguments))
    }

    /// Binds all written columns except id and version, in the order of [`TableMapping::others`].
    ///
    /// # Errors
    /// The error of a field's `Encode`.
    fn bind_others(&self, _arguments: &mut DB::Arguments) -> Result<(), BoxDynError> {
        Ok(())
    }

    /// Adds the columns of an id.
    #[doc(hidden)]
    fn write_id(_id: &Self::Id, _output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        Ok(())
    }

    /// Adds the columns of the unique key with this index, from the values of a [`UniqueKey`].
    #[doc(hidden)]
    fn write_key(
        _index: usize,
        _values: &dyn Any,
        _output: &mut Output<'_, DB>,
    ) -> Result<(), BoxDynError> {
        Ok(())
    }

    /// Creates an aggregate from the rows of its [`table`](Self::table).
    #[doc(hidden)]
    fn read(_rows: &AggregateRows<'_, DB>) -> Result<Self, sqlx::Error> {
        Err(sqlx::Error::RowNotFound)
    }

    /// Reads an id that begins at the column `first`.
    #[doc(hidden)]
    fn __read_id(_row: &DB::Row, _first: usize) -> Result<Self::Id, sqlx::Error> {
        let text = "an aggregate with `persistence = custom` needs `query_scalar` for its ids";
        Err(sqlx::Error::InvalidArgument(text.to_owned()))
    }

    /// Adds the columns of [`bind_others`](Self::bind_others). After an error, a save writes all of them.
    #[doc(hidden)]
    fn __write_fields(&self, _output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        Err("the fields can't be compared".into())
    }

    /// Adds the children in the field with this index.
    #[doc(hidden)]
    fn __add_children<'a>(&'a self, _field: usize, _nodes: &mut Nodes<'a, DB>) {}

    /// Writes an aggregate without a [`table`](Self::table). Returns `false` if the stored version is
    /// not `expected_version`, or if a new aggregate already exists.
    fn write_now<'a>(
        &'a self,
        _change: Change,
        _expected_version: i64,
        _connection: &'a mut DB::Connection,
    ) -> BoxFuture<'a, Result<bool, sqlx::Error>> {
        Box::pin(future::ready(Ok(false)))
    }
}

/// Stores an aggregate with your own SQL, if the attributes can't map its tables.
///
/// All methods run in the transaction of the unit of work. They must store `self.root().version()` and
/// check it as described below. Otherwise, concurrent units of work overwrite each other's changes.
///
/// Implement `CustomPersistence` for each database that you use. On SQLite, ignore the `RowLock`, because the
/// transaction is the lock.
///
/// If `load` needs several statements, read the version first and last, and start again if it has changed. Create the
/// root with `AggregateRoot::at_version`.
///
/// Such an aggregate is written when it is saved, so its commit takes more than one statement.
///
/// ```
/// # #[cfg(feature = "sqlx-sqlite")]
/// # mod example {
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::{CustomPersistence, RowLock};
/// use sqlx::{Error, Sqlite, SqliteConnection};
///
/// #[aggregate(persistence = custom)]
/// pub struct Counter {
///     id: i64,
///     value: i64,
///     root: AggregateRoot,
/// }
///
/// #[async_trait::async_trait]
/// impl CustomPersistence<Sqlite> for Counter {
///     async fn load(db: &mut SqliteConnection, id: &i64, _: RowLock) -> Result<Option<Self>, Error> {
///         let row: Option<(i64, i64)> =
///             sqlx::query_as("SELECT value, version FROM counter WHERE id = ?")
///                 .bind(id)
///                 .fetch_optional(db)
///                 .await?;
///         Ok(row.map(|(value, version)| Self {
///             id: *id,
///             value,
///             root: AggregateRoot::at_version(version),
///         }))
///     }
///
///     async fn insert(&self, db: &mut SqliteConnection) -> Result<bool, Error> {
///         let sql = "INSERT INTO counter (id, value, version) VALUES (?, ?, ?) ON CONFLICT (id) DO NOTHING";
///         let query = sqlx::query(sql).bind(self.id).bind(self.value).bind(self.root.version());
///         Ok(query.execute(db).await?.rows_affected() == 1)
///     }
///
///     async fn update(&self, expected_version: i64, db: &mut SqliteConnection) -> Result<bool, Error> {
///         let sql = "UPDATE counter SET value = ?, version = ? WHERE id = ? AND version = ?";
///         let query = sqlx::query(sql).bind(self.value).bind(self.root.version());
///         let query = query.bind(self.id).bind(expected_version);
///         Ok(query.execute(db).await?.rows_affected() == 1)
///     }
///
///     async fn delete(&self, expected_version: i64, db: &mut SqliteConnection) -> Result<bool, Error> {
///         let sql = "DELETE FROM counter WHERE id = ? AND version = ?";
///         let query = sqlx::query(sql).bind(self.id).bind(expected_version);
///         Ok(query.execute(db).await?.rows_affected() == 1)
///     }
/// }
/// # }
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` does not implement `CustomPersistence<{DB}>`",
    label = "required by `persistence = custom`",
    note = "implement `CustomPersistence<{DB}>`, or remove `persistence = custom`"
)]
#[async_trait]
pub trait CustomPersistence<DB: Backend>: Aggregate {
    /// Loads an aggregate; `None` if it does not exist. Create its root with
    /// `AggregateRoot::at_version(stored_version)`.
    ///
    /// # Errors
    /// The error of sqlx.
    async fn load(
        connection: &mut DB::Connection,
        id: &Self::Id,
        lock: RowLock,
    ) -> Result<Option<Self>, sqlx::Error>;

    /// Inserts a new aggregate with the version `self.root().version()`. Returns `false` if it already
    /// exists.
    ///
    /// Use `ON CONFLICT (<id column>) DO NOTHING`, because a failed statement aborts the transaction.
    /// Without the column's name, the violation of another unique constraint is ignored too. The unit of
    /// work then returns [`Error::NotInserted`](crate::store::Error::NotInserted).
    ///
    /// # Errors
    /// The error of sqlx.
    async fn insert(&self, connection: &mut DB::Connection) -> Result<bool, sqlx::Error>;

    /// Updates the aggregate and sets its version to `self.root().version()`. Returns `false`, without a
    /// change, if the stored version is not `expected_version`.
    ///
    /// # Errors
    /// The error of sqlx.
    async fn update(
        &self,
        expected_version: i64,
        connection: &mut DB::Connection,
    ) -> Result<bool, sqlx::Error>;

    /// Deletes the aggregate. Returns `false`, without a change, if the stored version is not
    /// `expected_version`.
    ///
    /// # Errors
    /// The error of sqlx.
    async fn delete(
        &self,
        expected_version: i64,
        connection: &mut DB::Connection,
    ) -> Result<bool, sqlx::Error>;
}

/// A database that can store the aggregate `A`. Use it as a bound in code that is generic over the
/// database.
///
/// Every database for which `A` implements [`Persist`] implements this trait. A trait of your own can
/// combine the bounds of all aggregates in a service:
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # typed_id! { pub struct OrderId(String); }
/// # #[aggregate] pub struct Order { id: OrderId, root: AggregateRoot }
/// # #[aggregate] pub struct Payment { id: OrderId, root: AggregateRoot }
/// pub trait ShopDb: Stores<Order> + Stores<Payment> {}
/// impl<DB: Stores<Order> + Stores<Payment>> ShopDb for DB {}
/// ```
pub trait Stores<A: Aggregate>: Backend {
    #[doc(hidden)]
    const __KIND: &'static AggregateKind<Self>;

    #[doc(hidden)]
    fn __erase(aggregate: &mut A) -> &mut dyn AnyAggregate<Self>;

    #[doc(hidden)]
    fn load<'a>(
        connection: &'a mut Self::Connection,
        ids: &'a [A::Id],
        lock: RowLock,
    ) -> BoxFuture<'a, Result<Vec<A>, sqlx::Error>>;

    #[doc(hidden)]
    fn table() -> Option<&'static TableMapping>;

    #[doc(hidden)]
    fn load_by_key<'a>(
        connection: &'a mut Self::Connection,
        key: &'a UniqueKey<A>,
    ) -> BoxFuture<'a, Result<Vec<A>, sqlx::Error>>;

    #[doc(hidden)]
    fn __read_id(row: &Self::Row, first: usize) -> Result<A::Id, sqlx::Error>;

    #[doc(hidden)]
    fn __column_types(types: &mut ColumnTypes<Self>);

    #[doc(hidden)]
    fn write_now<'a>(
        aggregate: &'a A,
        change: Change,
        expected_version: i64,
        connection: &'a mut Self::Connection,
    ) -> BoxFuture<'a, Result<bool, sqlx::Error>>;
}

impl<DB: Backend, A: Persist<DB>> Stores<A> for DB {
    const __KIND: &'static AggregateKind<DB> = &AggregateKind::of::<A>();

    fn __erase(aggregate: &mut A) -> &mut dyn AnyAggregate<DB> {
        aggregate
    }

    fn load<'a>(
        connection: &'a mut DB::Connection,
        ids: &'a [A::Id],
        lock: RowLock,
    ) -> BoxFuture<'a, Result<Vec<A>, sqlx::Error>> {
        A::load(connection, ids, lock)
    }

    fn table() -> Option<&'static TableMapping> {
        A::table()
    }

    fn load_by_key<'a>(
        connection: &'a mut Self::Connection,
        key: &'a UniqueKey<A>,
    ) -> BoxFuture<'a, Result<Vec<A>, sqlx::Error>> {
        let found = <DB as Stores<A>>::__KIND.load_by_key(connection, key.index, &*key.values);
        Box::pin(async move { downcast_all(found.await?) })
    }

    fn __read_id(row: &DB::Row, first: usize) -> Result<A::Id, sqlx::Error> {
        A::__read_id(row, first)
    }

    fn __column_types(types: &mut ColumnTypes<DB>) {
        A::column_types(types);
    }

    fn write_now<'a>(
        aggregate: &'a A,
        change: Change,
        expected_version: i64,
        connection: &'a mut DB::Connection,
    ) -> BoxFuture<'a, Result<bool, sqlx::Error>> {
        aggregate.write_now(change, expected_version, connection)
    }
}
