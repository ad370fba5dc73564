use sqlx::query::{Query, QueryScalar};
use sqlx::{Decode, Type};

use crate::domain::Aggregate;
use crate::store::{SqlResult, Stores};

/// A query that selects ids of `A`.
#[diagnostic::on_unimplemented(
    message = "this is not a query for ids of `{A}`",
    note = "pass `sqlx::query(..)`, or `sqlx::query_scalar(..)` without a type for its result"
)]
pub trait IdQuery<DB: Stores<A>, A: Aggregate>: Send {
    /// The SQL and its arguments.
    fn split(self) -> SqlResult<(String, DB::Arguments)>;

    /// Reads a row of the result.
    fn read(row: &DB::Row) -> SqlResult<A::Id>;
}

impl<DB: Stores<A>, A: Aggregate> IdQuery<DB, A> for Query<'_, DB, DB::Arguments> {
    fn split(self) -> SqlResult<(String, DB::Arguments)> {
        DB::split_query(self)
    }

    fn read(row: &DB::Row) -> SqlResult<A::Id> {
        DB::__read_id(row)
    }
}

impl<DB: Stores<A>, A: Aggregate> IdQuery<DB, A> for QueryScalar<'_, DB, A::Id, DB::Arguments>
where
    A::Id: Type<DB> + for<'r> Decode<'r, DB>,
{
    fn split(self) -> SqlResult<(String, DB::Arguments)> {
        DB::split_scalar(self)
    }

    fn read(row: &DB::Row) -> SqlResult<A::Id> {
        DB::get(row, 0)
    }
}
