use futures_util::future::BoxFuture;

use super::TableMapping;
use super::changes::{NO_POSITION, StoredList};
use super::child::{ChildRow, Children};
use super::output::Output;
use super::sql::{Selection, has_ranks, lock, select};
use super::unique_key::UniqueKey;
use crate::domain::Aggregate;
use crate::error::error_text::Reason;
use crate::store::{Backend, Persist, Row, RowLock, SqlResult, Values};

/// The rows of one aggregate in the result of a load.
pub struct AggregateRows<'r, DB: Values> {
    table: &'r TableMapping,
    root: &'r DB::Row,
    /// Sorted by table and rank.
    children: &'r [TaggedRow<'r, DB>],
}

/// A row of `sql::select` with its tag and rank.
struct TaggedRow<'r, DB: Values> {
    aggregate: usize,
    /// 0 for the aggregate's own row, otherwise the index of the table of children plus 1.
    part: usize,
    rank: i64,
    row: &'r DB::Row,
}

impl<'r, DB: Values> AggregateRows<'r, DB> {
    /// The row of the aggregate's own table. Its columns start at index 0.
    pub fn root(&self) -> &'r DB::Row {
        self.root
    }

    /// Reads the field of children with this index.
    ///
    /// # Errors
    /// The error of a field's `Decode`, or several rows for an `Option`.
    pub fn children<L: Children<Child: ChildRow<DB>>>(&self, index: usize) -> SqlResult<L> {
        let earlier = self.table.tables().take(index + 1);
        // The version is the only other column before them.
        let first = 1 + earlier.flat_map(|table| table.columns.all()).count();
        let rows = self.of_table(index);
        let mut children = Vec::with_capacity(rows.len());
        for tagged in rows {
            children.push(L::Child::read_child(tagged.row, first)?);
        }
        L::from_children(children).ok_or_else(|| self.too_many(index))
    }

    fn of_table(&self, index: usize) -> &'r [TaggedRow<'r, DB>] {
        let before = |part| self.children.partition_point(|row| row.part <= part);
        let range = before(index)..before(index + 1);
        self.children.get(range).unwrap_or_default()
    }

    fn too_many(&self, index: usize) -> sqlx::Error {
        let describe = |child: &super::ChildTable| {
            format!(
                "the field `{}` is an `Option`, but the table `{}` has several rows for one aggregate; delete the \
                 others and add a unique index on `{}`, or use a `Vec`",
                child.field,
                child.table,
                child.parent.join("`, `"),
            )
        };
        let text = self.table.children.get(index).map(describe);
        sqlx::Error::Decode(Reason(text.unwrap_or_default()).into())
    }
}

/// Loads aggregates from their tables.
pub fn load_mapped<'a, DB: Backend, A: Persist<DB>>(
    connection: &'a mut DB::Connection,
    ids: &'a [A::Id],
    row_lock: RowLock,
) -> BoxFuture<'a, SqlResult<Vec<A>>> {
    let bind = move || {
        let mut arguments = DB::Arguments::default();
        for id in ids {
            A::write_id(id, &mut Output::Arguments(&mut arguments)).map_err(sqlx::Error::Encode)?;
        }
        SqlResult::Ok(arguments)
    };
    Box::pin(async move {
        let Some(table) = A::table().filter(|_| !ids.is_empty()) else {
            return Ok(Vec::new());
        };
        let selection = Selection::Ids(ids.len());
        // A statement that has waited for a lock sees the newest row, but the children of its older snapshot.
        let locks_first =
            row_lock == RowLock::ForUpdate && !DB::SINGLE_WRITER && !table.children.is_empty();
        if locks_first {
            let locked = DB::fetch_all(connection, lock::<DB>(table, selection), bind()?);
            if locked.await?.is_empty() {
                return Ok(Vec::new());
            }
        }
        let sql = select::<DB>(table, selection, row_lock);
        let rows = DB::fetch_all(connection, sql, bind()?).await?;
        read_all(table, &rows)
    })
}

/// Loads the aggregates that have the values of a unique key.
pub(crate) fn load_by_key<'a, DB: Backend, A: Persist<DB>>(
    connection: &'a mut DB::Connection,
    key: &'a UniqueKey<A>,
) -> BoxFuture<'a, SqlResult<Vec<A>>> {
    Box::pin(async move {
        let Some(table) = A::table() else {
            return Ok(Vec::new());
        };
        let mut arguments = DB::Arguments::default();
        let output = &mut Output::Compared(&mut arguments);
        A::write_key(key.index, &*key.values, output).map_err(sqlx::Error::Encode)?;
        let sql = select::<DB>(table, Selection::Key(key.index), RowLock::None);
        let rows = DB::fetch_all(connection, sql, arguments).await?;
        read_all(table, &rows)
    })
}

fn read_all<DB: Backend, A: Persist<DB>>(
    table: &TableMapping,
    rows: &[DB::Row],
) -> SqlResult<Vec<A>> {
    let read = |root, children| {
        let rows = AggregateRows {
            table,
            root,
            children,
        };
        let mut aggregate = A::read(&rows)?;
        remember_children(&mut aggregate, &rows);
        Ok(aggregate)
    };
    if table.children.is_empty() {
        return rows.iter().map(|root| read(root, &[])).collect();
    }
    let tagged = sort_rows::<DB>(table, rows)?;
    let groups = tagged.chunk_by(|a, b| a.aggregate == b.aggregate);
    let groups = groups.filter_map(<[_]>::split_first);
    groups.map(|(root, rest)| read(root.row, rest)).collect()
}

/// Sorts the rows so that each aggregate is followed by its children. Rows with equal ranks keep their order.
fn sort_rows<'r, DB: Values>(
    table: &TableMapping,
    rows: &'r [DB::Row],
) -> SqlResult<Vec<TaggedRow<'r, DB>>> {
    let tags = 1 + table.tables().flat_map(|table| table.columns.all()).count();
    let (parts, has_ranks) = (table.tables().count(), has_ranks::<DB>(table));
    let mut tagged = Vec::with_capacity(rows.len());
    for row in rows {
        let tag = usize::try_from(DB::get_i64(row, tags)?).unwrap_or(usize::MAX);
        tagged.push(TaggedRow::<DB> {
            aggregate: tag / parts,
            part: tag % parts,
            rank: match !has_ranks || row.is_null(tags + 1)? {
                true => NO_POSITION,
                false => DB::get_i64(row, tags + 1)?,
            },
            row,
        });
    }
    tagged.sort_by_key(|row| (row.aggregate, row.part, row.rank));
    Ok(tagged)
}

fn remember_children<DB: Backend, A: Persist<DB>>(aggregate: &mut A, rows: &AggregateRows<'_, DB>) {
    if rows.table.children.is_empty() {
        return;
    }
    let tables = rows.table.children.iter().enumerate();
    let stored = tables.filter_map(|(index, child)| {
        let ranks = rows.of_table(index).iter().map(|row| row.rank);
        let positions = ranks.map(|rank| child.position.map_or(0, |_| rank));
        // A value that was loaded is valid, even if its type refuses to encode it.
        Some(StoredList::encode(aggregate.child_list(index)?, positions).0)
    });
    let stored: Vec<_> = stored.collect();
    Aggregate::root_mut(aggregate).set_stored_children(Box::new(stored));
}
