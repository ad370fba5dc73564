//! Aggregates and their ids without their types, so that the code that loads and saves them is compiled once.

use std::any::Any;
use std::fmt::Display;

use futures_util::future::BoxFuture;
use sqlx::Database;
use sqlx::error::BoxDynError;

use super::{AggregateRows, Nodes, Output, TableMapping};
use crate::domain::{Aggregate, AggregateRoot};
use crate::store::{Backend, Change, Persist, RowLock, SqlResult, Stores};

type Written = Result<(), BoxDynError>;
type OwnLoad<DB> = for<'a> fn(
    &'a mut <DB as Database>::Connection,
    &'a [&'a dyn IdValue],
    RowLock,
) -> BoxFuture<'a, SqlResult<Vec<BoxedAggregate<DB>>>>;

pub(crate) type BoxedAggregate<DB> = Box<dyn AnyAggregate<DB>>;

/// The id of any aggregate.
#[doc(hidden)]
pub trait IdValue: Any + Display + Send + Sync {
    fn clone_id(&self) -> Box<dyn IdValue>;
}

impl<T: Any + Display + Clone + Send + Sync> IdValue for T {
    fn clone_id(&self) -> Box<dyn IdValue> {
        Box::new(self.clone())
    }
}

/// The methods of [`Aggregate`] and [`Persist`] as a trait object.
#[doc(hidden)]
pub trait AnyAggregate<DB: Backend>: Any + Send + Sync {
    fn kind(&self) -> &'static AggregateKind<DB>;
    fn id(&self) -> &dyn IdValue;
    fn root(&self) -> &AggregateRoot;
    fn root_mut(&mut self) -> &mut AggregateRoot;
    fn add_id(&self, output: &mut Output<'_, DB>) -> Written;
    fn add_fields(&self, output: &mut Output<'_, DB>) -> Written;
    fn add_children<'a>(&'a self, field: usize, nodes: &mut Nodes<'a, DB>);
    fn write_now<'a>(
        &'a self,
        change: Change,
        expected_version: i64,
        connection: &'a mut DB::Connection,
    ) -> BoxFuture<'a, SqlResult<bool>>;
}

impl<DB: Backend, A: Persist<DB>> AnyAggregate<DB> for A {
    fn kind(&self) -> &'static AggregateKind<DB> {
        <DB as Stores<A>>::__KIND
    }

    fn id(&self) -> &dyn IdValue {
        Aggregate::id(self)
    }

    fn root(&self) -> &AggregateRoot {
        Aggregate::root(self)
    }

    fn root_mut(&mut self) -> &mut AggregateRoot {
        Aggregate::root_mut(self)
    }

    fn add_id(&self, output: &mut Output<'_, DB>) -> Written {
        match output.all_arguments(0) {
            Some(arguments) if !A::__LOADS_MAPPED => self.bind_id(arguments),
            _ => A::write_id(Aggregate::id(self), output),
        }
    }

    fn add_fields(&self, output: &mut Output<'_, DB>) -> Written {
        match output.all_arguments(0) {
            Some(arguments) if !A::__LOADS_MAPPED => self.bind_others(arguments),
            _ => self.__write_fields(output),
        }
    }

    fn add_children<'a>(&'a self, field: usize, nodes: &mut Nodes<'a, DB>) {
        self.__add_children(field, nodes);
    }

    fn write_now<'a>(
        &'a self,
        change: Change,
        expected_version: i64,
        connection: &'a mut DB::Connection,
    ) -> BoxFuture<'a, SqlResult<bool>> {
        Persist::write_now(self, change, expected_version, connection)
    }
}

/// A type of aggregate: the functions of [`Persist`] that have no `self`.
#[doc(hidden)]
pub struct AggregateKind<DB: Backend> {
    pub(crate) name: &'static str,
    pub(crate) requires_event: bool,
    pub(crate) is_without_tenant: bool,
    table: fn() -> Option<&'static TableMapping>,
    pub(super) read: fn(&AggregateRows<'_, DB>) -> SqlResult<BoxedAggregate<DB>>,
    /// Returns the id in the first columns of a row as a text.
    pub(crate) read_id: fn(&DB::Row) -> SqlResult<String>,
    pub(crate) write_id: fn(&dyn IdValue, &mut Output<'_, DB>) -> Written,
    pub(super) write_key: fn(usize, &dyn Any, &mut Output<'_, DB>) -> Written,
    /// [`Persist::load`], unless it only calls `load_mapped`.
    pub(crate) own_load: Option<OwnLoad<DB>>,
}

impl<DB: Backend> AggregateKind<DB> {
    pub(super) const fn of<A: Persist<DB>>() -> Self {
        Self {
            name: A::TYPE,
            requires_event: A::__REQUIRES_EVENT,
            is_without_tenant: A::__IS_WITHOUT_TENANT,
            table: A::table,
            read: |rows| match A::read(rows) {
                Ok(aggregate) => Ok(Box::new(aggregate)),
                Err(error) => Err(error),
            },
            read_id: |row| Ok(A::__read_id(row, 0)?.to_string()),
            write_id: |id, output| A::write_id(downcast_id(id)?, output),
            write_key: A::write_key,
            own_load: match A::__LOADS_MAPPED {
                true => None,
                false => Some(own_load::<DB, A>),
            },
        }
    }

    /// `None` with `persistence = custom`.
    pub(crate) fn table(&self) -> Option<&'static TableMapping> {
        (self.table)()
    }
}

fn own_load<'a, DB: Backend, A: Persist<DB>>(
    connection: &'a mut DB::Connection,
    ids: &'a [&'a dyn IdValue],
    lock: RowLock,
) -> BoxFuture<'a, SqlResult<Vec<BoxedAggregate<DB>>>> {
    Box::pin(async move {
        let mut typed = Vec::with_capacity(ids.len());
        for &id in ids {
            typed.push(downcast_id::<A::Id>(id)?.clone());
        }
        let mut found: Vec<BoxedAggregate<DB>> = Vec::new();
        for aggregate in A::load(connection, &typed, lock).await? {
            found.push(Box::new(aggregate));
        }
        Ok(found)
    })
}

pub(crate) fn erase_ids<I: IdValue>(ids: &[I]) -> Vec<&dyn IdValue> {
    ids.iter().map(|id| id as _).collect()
}

fn downcast_id<I: Any>(id: &dyn IdValue) -> SqlResult<&I> {
    (id as &dyn Any).downcast_ref().ok_or_else(other_type)
}

/// Restores the type of an aggregate that was loaded with the kind of `A`.
pub(crate) fn downcast<A: Any, E: From<sqlx::Error>>(aggregate: Box<dyn Any>) -> Result<A, E> {
    match aggregate.downcast() {
        Ok(aggregate) => Ok(*aggregate),
        Err(_) => Err(other_type().into()),
    }
}

pub(crate) fn downcast_all<DB: Backend, A: Any, E: From<sqlx::Error>>(
    all: Vec<BoxedAggregate<DB>>,
) -> Result<Vec<A>, E> {
    let mut typed = Vec::with_capacity(all.len());
    for aggregate in all {
        typed.push(downcast::<A, E>(aggregate)?);
    }
    Ok(typed)
}

fn other_type() -> sqlx::Error {
    sqlx::Error::InvalidArgument(
        "an aggregate or its id has an unexpected type; report this bug".to_owned(),
    )
}
