use std::any::TypeId;

use sqlx::{Decode, Type};

use super::problem::MappingProblem;
use super::registration::AggregateRegistration;
use super::table::Table;
use crate::store::Backend;

/// Where the ids of a table come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdSource {
    /// The sequence with this name, optionally with a schema.
    Sequence(&'static str),
    /// The sequence of the identity or serial column.
    Generated,
}

/// An aggregate or an entity whose ids come from the database.
///
/// `sequence = ".."` or `generated` on its id implements it. [`next_id`](crate::UnitOfWork::next_id) has an example.
#[diagnostic::on_unimplemented(
    message = "the database does not generate the ids of `{Self}`",
    label = "no generated id",
    note = "write `generated` or `sequence = \"..\"` in the attribute of its id, or create the id in your program"
)]
pub trait GeneratedId: 'static {
    /// The type of the id.
    type Value: Send;

    /// The name of the type, for errors.
    #[doc(hidden)]
    const TYPE_NAME: &'static str;
}

/// A database that can generate the ids of `T`. Use it as a bound in code that is generic over the database.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::Generates;
///
/// # #[aggregate] pub struct Order { #[aggregate(generated)] id: i64, root: AggregateRoot }
/// async fn order_number<DB: Generates<Order>>(uow: &mut UnitOfWork<'_, DB>) -> Result<i64> {
///     uow.next_id::<Order>().await
/// }
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't generate the ids of `{T}`",
    note = "in code that is generic over the database, add the bound `{Self}: Generates<{T}>`",
    note = "a generated id is an `i64` or an `i32`, also in a `typed_id!`"
)]
pub trait Generates<T: GeneratedId>: Backend {
    #[doc(hidden)]
    fn id_type() -> Self::TypeInfo;

    #[doc(hidden)]
    fn read_id(row: &Self::Row) -> Result<T::Value, sqlx::Error>;
}

#[diagnostic::do_not_recommend]
impl<DB: Backend, T: GeneratedId> Generates<T> for DB
where
    T::Value: Type<DB> + for<'r> Decode<'r, DB>,
{
    fn id_type() -> DB::TypeInfo {
        <T::Value as Type<DB>>::type_info()
    }

    fn read_id(row: &DB::Row) -> Result<T::Value, sqlx::Error> {
        DB::get(row, 0)
    }
}

/// The table whose ids the type has. An entity does not know it, because its aggregate's field names the table.
///
/// Several tables can share a named sequence, if the database has sequences.
pub(crate) fn table_of(
    rust_type: TypeId,
    has_sequences: bool,
) -> Result<&'static Table, MappingProblem> {
    let all = AggregateRegistration::all().flat_map(|aggregate| (aggregate.table)().tables());
    let mut tables = all.filter(|table| table.rust_type == rust_type);
    let first = tables.next().ok_or(MappingProblem::NoTable)?;
    let is_common = has_sequences && matches!(first.id_source, Some(IdSource::Sequence(_)));
    let is_same = |other: &Table| (&other.schema, &other.name) == (&first.schema, &first.name);
    match is_common || tables.all(is_same) {
        true => Ok(first),
        false => Err(MappingProblem::NoTable),
    }
}
