//! The user's query for `find_all`. It runs as a subquery, so that one snapshot has its ids and their versions. The
//! database decides whether it can be one.

use std::collections::{HashMap, HashSet};
use std::ptr;
use std::sync::Mutex;

use sqlx::query::{Query, QueryScalar};
use sqlx::{Column, Decode, Execute, Row, Type};

use super::TableMapping;
use super::sql::subquery;
use crate::domain::Aggregate;
use crate::lock::lock;
use crate::store::upkeep::admin::is_refusal;
use crate::store::{Backend, SqlResult, Stores};

/// Maximum number of cached plans. A program can put its values into the SQL.
const MAX_PLANS: usize = 256;

/// A query that selects ids of `A`.
#[diagnostic::on_unimplemented(
    message = "`find_all` needs a query that selects ids",
    label = "not a query for ids",
    note = "pass `sqlx::query(..)`, or `sqlx::query_scalar(..)` without a type for its result, and don't fetch it",
    note = "use `get_many` for a list of ids, and `find_by` for a unique key"
)]
pub trait IdQuery<DB: Backend, A>: Send {
    /// The SQL and its arguments.
    fn split(self) -> SqlResult<(String, DB::Arguments)>;

    /// Reads the id that begins at the column `first`.
    // On the trait, an unmet bound would also be reported as an invalid query.
    fn read(row: &DB::Row, first: usize) -> SqlResult<A::Id>
    where
        A: Aggregate,
        DB: Stores<A>;
}

#[diagnostic::do_not_recommend]
impl<DB: Backend, A> IdQuery<DB, A> for Query<'_, DB, DB::Arguments> {
    fn split(self) -> SqlResult<(String, DB::Arguments)> {
        split::<DB>(self)
    }

    fn read(row: &DB::Row, first: usize) -> SqlResult<A::Id>
    where
        A: Aggregate,
        DB: Stores<A>,
    {
        DB::__read_id(row, first)
    }
}

#[diagnostic::do_not_recommend]
impl<DB: Backend, A: Aggregate> IdQuery<DB, A> for QueryScalar<'_, DB, A::Id, DB::Arguments>
where
    A::Id: Type<DB> + for<'r> Decode<'r, DB>,
{
    fn split(self) -> SqlResult<(String, DB::Arguments)> {
        split::<DB>(self)
    }

    fn read(row: &DB::Row, first: usize) -> SqlResult<A::Id> {
        DB::get(row, first)
    }
}

fn split<'q, DB: Backend>(mut query: impl Execute<'q, DB>) -> SqlResult<(String, DB::Arguments)> {
    let arguments = query.take_arguments().map_err(sqlx::Error::Encode)?;
    Ok((
        query.sql().as_str().to_owned(),
        arguments.unwrap_or_default(),
    ))
}

/// How a query runs.
#[derive(Clone)]
enum Plan {
    /// Inside this SQL, which returns the id and the version.
    Subquery(String),
    /// Unchanged. Only its own result can have the versions.
    Unchanged,
    /// Unchanged, and no other transaction can change its rows.
    Locked,
}

/// The plan of each query, by the address of its mapping and by its SQL.
#[derive(Default)]
pub(crate) struct IdQueries(Mutex<HashMap<(usize, String), Plan>>);

/// An [`IdQuery`] that can run several times.
pub(crate) struct IdStatement<DB: Backend> {
    pub(crate) sql: String,
    pub(crate) arguments: DB::Arguments,
    pub(crate) table: Option<&'static TableMapping>,
}

/// The result of an [`IdStatement`].
pub(crate) struct IdRows<DB: Backend> {
    /// The SQL that has returned it.
    sql: String,
    rows: Vec<DB::Row>,
    /// The first column of the id.
    first: usize,
    version: Option<usize>,
    pub(crate) is_locked: bool,
}

impl<DB: Backend> IdRows<DB> {
    /// The distinct ids, each with its version if that is known.
    pub(crate) fn read<A: Aggregate>(
        &self,
        read_id: fn(&DB::Row, usize) -> SqlResult<A::Id>,
    ) -> SqlResult<Vec<(A::Id, Option<i64>)>> {
        let (mut all, mut seen) = (Vec::new(), HashSet::new());
        for row in &self.rows {
            let id = read_id(row, self.first)?;
            if seen.insert(id.to_string()) {
                all.push((
                    id,
                    self.version
                        .and_then(|column| DB::get_i64(row, column).ok()),
                ));
            }
        }
        Ok(all)
    }
}

impl<DB: Backend> IdStatement<DB> {
    pub(crate) async fn run(
        &mut self,
        connection: &mut DB::Connection,
        known: &IdQueries,
        in_transaction: bool,
    ) -> SqlResult<IdRows<DB>> {
        let key = (
            self.table.map_or(0, |table| ptr::from_ref(table).addr()),
            self.sql.clone(),
        );
        let cached = lock(&known.0).get(&key).cloned();
        let plan = match cached {
            _ if in_transaction && DB::CAPABILITIES.has_single_writer => Plan::Locked,
            Some(plan) => plan,
            None => {
                let plan = self.plan(connection, in_transaction).await?;
                let mut plans = lock(&known.0);
                if plans.len() >= MAX_PLANS {
                    plans.clear();
                }
                plans.insert(key.clone(), plan.clone());
                plan
            }
        };
        let rows = self.run_plan(connection, plan).await;
        // A migration can change the plan.
        rows.inspect_err(|_| drop(lock(&known.0).remove(&key)))
    }

    /// Runs it without an effect; `None` if it has one. A database with settings needs a transaction for this.
    pub(crate) async fn run_again(
        &mut self,
        connection: &mut DB::Connection,
        earlier: &IdRows<DB>,
    ) -> SqlResult<Option<IdRows<DB>>> {
        let sql = earlier.sql.clone();
        let rows = self.try_to_read(connection, sql.clone(), true).await?;
        Ok(rows.map(|rows| IdRows {
            sql,
            rows,
            ..*earlier
        }))
    }

    async fn run_plan(
        &mut self,
        connection: &mut DB::Connection,
        plan: Plan,
    ) -> SqlResult<IdRows<DB>> {
        let is_locked = match plan {
            Plan::Subquery(sql) => {
                match DB::fetch_all(connection, sql.clone(), self.arguments.clone()).await {
                    Err(error) if DB::is_write_in_subquery(&error) => true,
                    rows => {
                        let version = self.table.map(|table| table.root.columns.ids.len());
                        return Ok(IdRows {
                            sql,
                            rows: rows?,
                            first: 0,
                            version,
                            is_locked: false,
                        });
                    }
                }
            }
            Plan::Unchanged => false,
            Plan::Locked => true,
        };
        let rows = DB::fetch_all(connection, self.sql.clone(), self.arguments.clone()).await?;
        self.find_columns(rows, is_locked)
    }

    async fn plan(
        &mut self,
        connection: &mut DB::Connection,
        in_transaction: bool,
    ) -> SqlResult<Plan> {
        let sql = self
            .sql
            .trim_end_matches(|c: char| c == ';' || c.is_whitespace());
        let Some(sql) = DB::as_subquery(connection, sql).await? else {
            return Ok(Plan::Locked);
        };
        let Some(table) = self.table else {
            return Ok(Plan::Unchanged);
        };
        let names = self.describe(connection, &sql, in_transaction).await?;
        let names = Vec::from_iter(names.iter().map(String::as_str));
        let ids = id_columns::<DB>(table, &names)
            .into_iter()
            .map(|column| names.get(column).copied());
        let Some(ids) = ids.collect::<Option<Vec<_>>>() else {
            return Ok(Plan::Unchanged);
        };
        let sql = subquery::with_versions::<DB>(table, &sql, &ids);
        let is_refused = self
            .describe(connection, &sql, in_transaction)
            .await?
            .is_empty();
        Ok(if is_refused {
            Plan::Unchanged
        } else {
            Plan::Subquery(sql)
        })
    }

    /// The columns of a query, without running it. Empty if it can't be a subquery.
    async fn describe(
        &mut self,
        connection: &mut DB::Connection,
        query: &str,
        in_transaction: bool,
    ) -> SqlResult<Vec<String>> {
        let sql = subquery::columns(query);
        if let Some(names) = DB::prepared_columns(connection, &sql).await? {
            return Ok(names);
        }
        let rows = self
            .try_to_read(connection, sql, in_transaction)
            .await?
            .unwrap_or_default();
        Ok(column_names::<DB>(&rows)
            .into_iter()
            .map(str::to_owned)
            .collect())
    }

    /// Returns `None` if the database refuses the SQL. The transaction stays usable.
    async fn try_to_read(
        &mut self,
        connection: &mut DB::Connection,
        sql: String,
        in_transaction: bool,
    ) -> SqlResult<Option<Vec<DB::Row>>> {
        let needs_savepoint = in_transaction && DB::CAPABILITIES.has_settings;
        if needs_savepoint {
            DB::run(connection, subquery::BEGIN_READ_ONLY.to_owned()).await?;
        }
        let rows = match DB::fetch_all(connection, sql, self.arguments.clone()).await {
            Err(error) if is_refusal(&error) => None,
            rows => Some(rows?),
        };
        if needs_savepoint {
            DB::run(connection, subquery::END_READ_ONLY.to_owned()).await?;
        }
        Ok(rows)
    }

    fn find_columns(&self, rows: Vec<DB::Row>, is_locked: bool) -> SqlResult<IdRows<DB>> {
        let names = column_names::<DB>(&rows);
        let ids = self
            .table
            .map_or(vec![0], |table| id_columns::<DB>(table, &names));
        if !ids.is_sorted_by(|a, b| a + 1 == *b) {
            let text = "the result has the columns of the id in another order; select only these, in the order of the id's fields";
            return Err(sqlx::Error::InvalidArgument(text.to_owned()));
        }
        let (first, version) = (ids[0], self.table.map_or("version", |table| &table.version));
        let version =
            position::<DB>(&names, first, version).or_else(|| position::<DB>(&names, 0, version));
        Ok(IdRows {
            sql: self.sql.clone(),
            rows,
            first,
            version: version.filter(|_| !is_locked),
            is_locked,
        })
    }
}

fn column_names<DB: Backend>(rows: &[DB::Row]) -> Vec<&str> {
    rows.iter()
        .take(1)
        .flat_map(Row::columns)
        .map(Column::name)
        .collect()
}

/// The first column with this name, from `start` on. In a subquery, SQLite renames a second `id` to `id:1`.
fn position<DB: Backend>(names: &[&str], start: usize, name: &str) -> Option<usize> {
    (start..names.len()).find(|column| {
        names[*column]
            .split(':')
            .take(1)
            .any(|own| DB::is_same_column(own, name))
    })
}

/// The columns of the id: by name if the result has all columns of the table, and otherwise the first ones.
fn id_columns<DB: Backend>(table: &TableMapping, names: &[&str]) -> Vec<usize> {
    let ids = &table.root.columns.ids;
    let has_all = |names: &[&str]| {
        table
            .loaded_names()
            .all(|name| position::<DB>(names, 0, name).is_some())
    };
    if !has_all(names) {
        return (0..ids.len()).collect();
    }
    // In a join, several tables can have a column with the id's name. The right one is followed by the other columns.
    let next = |start: &usize| position::<DB>(names, start + 1, &ids[0]);
    let mut starts = std::iter::successors(position::<DB>(names, 0, &ids[0]), next);
    let start = starts.find(|start| has_all(&names[*start..next(start).unwrap_or(names.len())]));
    ids.iter()
        .filter_map(|id| position::<DB>(names, start.unwrap_or(0), id))
        .collect()
}
