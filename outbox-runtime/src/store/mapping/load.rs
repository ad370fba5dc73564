use std::any::Any;
use std::cell::{Cell, RefCell};
use std::collections::HashSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use futures_util::future::BoxFuture;
use sqlx::error::BoxDynError;

use super::TableMapping;
use super::child::{Children, Collection};
use super::erased::{AggregateKind, BoxedAggregate, IdValue, downcast_all, erase_ids};
use super::map_key::MapKey;
use super::node::{Element, Node, RootNode};
use super::output::Output;
use super::renamed_keys::unknown_keys;
use super::snapshot::{NO_POSITION, Rows, Snapshot};
use super::sql::{Layout, Selection, lock, select};
use super::stored_keys::KeyComparisons;
use crate::domain::{AggregateRoot, InvalidValue};
use crate::error::error_text::{self, Reason};
use crate::store::{Backend, NamedColumn, Persist, Row, RowLock, SqlResult, Stores, Values};

/// The row of an aggregate or a child in the result of a load, and the rows below it.
pub struct AggregateRows<'r, DB: Values> {
    load: &'r Load<'r, DB>,
    part: usize,
    own: &'r TaggedRow<DB>,
    first: usize,
}

/// The state while one aggregate is read.
struct Load<'r, DB: Values> {
    table: &'static TableMapping,
    layout: &'r Layout,
    /// All rows of the query, sorted by tag and rank.
    rows: &'r [TaggedRow<DB>],
    snapshot: RefCell<Snapshot<DB>>,
    /// The part that is being read, for an error.
    part: Cell<usize>,
    /// Only a check has them.
    checks: Option<(&'r RefCell<KeyComparisons<DB>>, &'r [NamedColumn])>,
}

impl<DB: Values> Load<'_, DB> {
    fn at<'r>(&'r self, part: usize, own: &'r TaggedRow<DB>) -> AggregateRows<'r, DB> {
        AggregateRows {
            load: self,
            part,
            own,
            first: self.layout.first[part],
        }
    }

    fn compare_keys(&self, node: &dyn Node<'_, DB>, part: usize, row: &DB::Row) -> SqlResult<()> {
        let Some((comparisons, columns)) = self.checks else {
            return Ok(());
        };
        let (first, mut all) = (self.layout.first[part], comparisons.borrow_mut());
        for key in unknown_keys::<DB>(columns, self.table.table(part), (row, first)) {
            let aggregate = all.aggregate;
            all.unknown.push((aggregate, key));
        }
        all.add(node, part, row, first)
    }

    fn keep_json(&self, stored: &mut Rows<DB>, part: usize, row: &DB::Row) {
        let columns = &self.table.table(part).columns;
        let first = self.layout.first[part] + columns.ids.len();
        stored.keep_json(row, first, columns.written.len());
    }
}

/// A row of `sql::select` with the values that [`Layout`] describes.
struct TaggedRow<DB: Values> {
    tag: usize,
    rank: i64,
    row: DB::Row,
}

impl<DB: Values> TaggedRow<DB> {
    /// Its children in `part`, among the sorted `rows` of the query.
    fn children<'r>(
        &self,
        own_part: usize,
        part: usize,
        layout: &Layout,
        rows: &'r [Self],
    ) -> SqlResult<&'r [Self]> {
        let number = match layout.number.filter(|_| own_part > 0) {
            Some(column) => read_tag::<DB>(&self.row, column)?,
            None => self.tag,
        };
        let before = |tag| rows.partition_point(|row| row.tag < tag);
        Ok(&rows[before(number + part)..before(number + part + 1)])
    }
}

impl<'r, DB: Values> AggregateRows<'r, DB> {
    /// The row of the aggregate or the child itself.
    pub fn root(&self) -> &'r DB::Row {
        &self.own.row
    }

    /// The index of its first column.
    pub fn first_column(&self) -> usize {
        self.first
    }

    /// The same row without the columns of its id.
    pub(super) fn after_id(&self) -> Self {
        let first = self.first + self.load.table.table(self.part).columns.ids.len();
        Self { first, ..*self }
    }

    /// Reads the field of children with this index.
    ///
    /// # Errors
    /// The error of a field's `Decode`, or rows that the field can't keep.
    pub fn children<L: Children, K, E>(&self, field: usize) -> SqlResult<L>
    where
        K: MapKey<DB, L::Key, L::Child>,
        E: Element<DB, L::Child>,
    {
        let (load, (part, rows)) = (self.load, self.rows_of(field)?);
        let child = load.table.child(part);
        let fingerprints = load.layout.fingerprint.filter(|_| child.has_fingerprints());
        // The owner is added after its children.
        let owner = load.snapshot.borrow().parts[self.part].rows.len();
        load.snapshot.borrow_mut().parts[part].reserve(rows.len());
        load.part.set(part);
        let mut children = Vec::with_capacity(rows.len());
        for own in rows {
            let (key, value) = K::read::<E>(&load.at(part, own))?;
            let node = K::node(&key, E::node(&value));
            load.compare_keys(&node, part, &own.row)?;
            let stored = &mut load.snapshot.borrow_mut().parts[part];
            // A value that was loaded is valid, even if its type refuses to encode it.
            let _ = stored.push(&node, owner, child.position.map_or(0, |_| own.rank));
            load.keep_json(stored, part, &own.row);
            if let Some(column) = fingerprints {
                stored.set_fingerprint(stored.rows.len() - 1, Some(&own.row.bytes(column)?));
            }
            drop(node);
            children.push((key, value));
        }
        let children = L::from_entries(children);
        let kept = children.entries().len();
        if kept < rows.len() {
            self.require_duplicates(part, owner, kept)?;
        }
        load.part.set(self.part);
        Ok(children)
    }

    /// The part of a field, and its rows.
    fn rows_of(&self, field: usize) -> SqlResult<(usize, &'r [TaggedRow<DB>])> {
        let Load {
            table,
            layout,
            rows,
            ..
        } = self.load;
        let part = table
            .fields_of(self.part)
            .nth(field)
            .ok_or(sqlx::Error::RowNotFound)?;
        Ok((part, self.own.children(self.part, part, layout, rows)?))
    }

    /// Fails unless the rows that a field has dropped equal others, because the next save would delete them.
    fn require_duplicates(&self, part: usize, owner: usize, kept: usize) -> SqlResult<()> {
        let (child, rows) = (
            self.load.table.child(part),
            &self.load.snapshot.borrow().parts[part],
        );
        let (field, table) = (child.field, &child.table);
        let distinct: HashSet<_> = rows.of_owner(owner).map(|row| rows.fields(row)).collect();
        let text = match child.collection {
            Collection::Optional => format!(
                "the field `{field}` is an `Option`, but the table `{table}` has several rows for one aggregate; delete \
                 the others and add a unique index on `{}`, or use a `Vec`",
                child.parent.join("`, `"),
            ),
            Collection::SortedMap | Collection::HashMap => format!(
                "the field `{field}` is a map, but several rows of the table `{table}` have the same key in it; delete \
                 all but one of them, and add a primary key"
            ),
            _ if !child.has_ids() && distinct.len() == kept => return Ok(()),
            _ => format!(
                "the field `{field}` is a set, but different rows of the table `{table}` are equal in it; delete one of \
                 them, or use a `Vec`"
            ),
        };
        Err(sqlx::Error::Decode(Reason(text).into()))
    }
}

/// Loads aggregates from their tables.
pub fn load_mapped<'a, DB: Backend, A: Persist<DB>>(
    connection: &'a mut DB::Connection,
    ids: &'a [A::Id],
    row_lock: RowLock,
) -> BoxFuture<'a, SqlResult<Vec<A>>> {
    Box::pin(async move {
        let (kind, ids) = (<DB as Stores<A>>::__KIND, erase_ids(ids));
        downcast_all(kind.load_mapped(connection, &ids, row_lock).await?)
    })
}

impl<DB: Backend> AggregateKind<DB> {
    /// Loads the aggregates with these ids, in any order. Missing ones are left out.
    pub(crate) async fn load(
        &self,
        connection: &mut DB::Connection,
        ids: &[&dyn IdValue],
        row_lock: RowLock,
    ) -> SqlResult<Vec<BoxedAggregate<DB>>> {
        match self.own_load {
            Some(load) => load(connection, ids, row_lock).await,
            None => self.load_mapped(connection, ids, row_lock).await,
        }
    }

    async fn load_mapped(
        &self,
        connection: &mut DB::Connection,
        ids: &[&dyn IdValue],
        row_lock: RowLock,
    ) -> SqlResult<Vec<BoxedAggregate<DB>>> {
        let Some(table) = self.table() else {
            return Ok(Vec::new());
        };
        let write_id =
            |index: usize, output: &mut Output<'_, DB>| (self.write_id)(ids[index], output);
        LoadedRows::fetch(connection, table, ids.len(), &write_id, row_lock)
            .await?
            .read_all(self)
    }

    /// Loads the aggregates that have these values in the unique key with this index.
    pub(crate) async fn load_by_key(
        &self,
        connection: &mut DB::Connection,
        index: usize,
        values: &(dyn Any + Send + Sync),
    ) -> SqlResult<Vec<BoxedAggregate<DB>>> {
        let Some(table) = self.table() else {
            return Ok(Vec::new());
        };
        let mut arguments = DB::Arguments::default();
        let output = &mut Output::Compared(&mut arguments);
        (self.write_key)(index, values, output).map_err(sqlx::Error::Encode)?;
        let sql = select::<DB>(table, Selection::Key(index), RowLock::None);
        let rows = DB::fetch_mapped(connection, sql, arguments).await?;
        LoadedRows::new(table, rows)?.read_all(self)
    }
}

/// Writes the id with this index.
type WriteId<'a, DB> = &'a (dyn Fn(usize, &mut Output<'_, DB>) -> Result<(), BoxDynError> + Sync);

/// The result of a load. Only reading it needs the type of the aggregate, so several units of work can share it.
pub(crate) struct LoadedRows<DB: Values> {
    table: &'static TableMapping,
    layout: Layout,
    rows: Vec<TaggedRow<DB>>,
}

impl<DB: Backend> LoadedRows<DB> {
    pub(super) fn new(table: &'static TableMapping, rows: Vec<DB::Row>) -> SqlResult<Self> {
        let layout = Layout::of::<DB>(table);
        let rows = sort_rows(&layout, rows)?;
        Ok(Self {
            table,
            layout,
            rows,
        })
    }

    /// Queries `count` ids.
    pub(crate) async fn fetch(
        connection: &mut DB::Connection,
        table: &'static TableMapping,
        count: usize,
        write_id: WriteId<'_, DB>,
        mut row_lock: RowLock,
    ) -> SqlResult<Self> {
        if count == 0 {
            return Self::new(table, Vec::new());
        }
        let bind = || {
            let mut arguments = DB::Arguments::default();
            for index in 0..count {
                write_id(index, &mut Output::Arguments(&mut arguments))
                    .map_err(sqlx::Error::Encode)?;
            }
            SqlResult::Ok(arguments)
        };
        let selection = Selection::Ids(count);
        // A statement that has waited for a lock sees the newest row, but the children of its older snapshot.
        let locks_first = row_lock == RowLock::ForUpdate
            && !DB::CAPABILITIES.has_single_writer
            && !table.children.is_empty();
        if locks_first {
            let locked = DB::fetch_mapped(connection, lock::<DB>(table, selection), bind()?);
            let Some(locked) = locked.await?.pop() else {
                return Self::new(table, Vec::new());
            };
            if DB::KEEPS_SNAPSHOT.is_none() || !locked.boolean(0)? {
                row_lock = RowLock::None;
            }
        }
        let sql = select::<DB>(table, selection, row_lock);
        Self::new(table, DB::fetch_mapped(connection, sql, bind()?).await?)
    }

    /// The own row of each aggregate, with its index.
    pub(crate) fn roots(&self) -> impl Iterator<Item = (usize, &DB::Row)> {
        let all = self.rows.iter().enumerate();
        all.filter(|(_, row)| row.tag % self.layout.first.len() == 0)
            .map(|(index, row)| (index, &row.row))
    }

    fn read_all(&self, kind: &AggregateKind<DB>) -> SqlResult<Vec<BoxedAggregate<DB>>> {
        let mut all = Vec::new();
        for (index, _) in self.roots() {
            all.push(self.read(kind, index)?);
        }
        Ok(all)
    }

    fn begin_read(&self) -> Load<'_, DB> {
        Load {
            table: self.table,
            layout: &self.layout,
            rows: &self.rows,
            snapshot: RefCell::new(Snapshot::empty(self.table)),
            part: Cell::new(0),
            checks: None,
        }
    }

    /// Like [`read`](Self::read), for an aggregate that is never saved. The error has no id and no value.
    pub(crate) fn inspect(
        &self,
        kind: &AggregateKind<DB>,
        index: usize,
        comparisons: &RefCell<KeyComparisons<DB>>,
        columns: &[NamedColumn],
    ) -> Result<Box<dyn Any>, String> {
        comparisons.borrow_mut().aggregate = index;
        let (part, own) = (0, &self.rows[index]);
        let load = &Load {
            checks: Some((comparisons, columns)),
            ..self.begin_read()
        };
        let read = (kind.read)(&load.at(part, own)).and_then(|aggregate| {
            load.compare_keys(&RootNode(&*aggregate), part, &own.row)?;
            Ok(aggregate)
        });
        let mut error = match read {
            Ok(aggregate) => return Ok(aggregate),
            Err(error) => error,
        };
        let table = self.table.table(load.part.get());
        // Other errors come from hand-written code, and can contain the value.
        let (sqlx::Error::ColumnDecode { source, .. } | sqlx::Error::Decode(source)) = &mut error
        else {
            return Err(format!(
                "table `{table}`: a row can't be read, or its id can't be written"
            ));
        };
        if let Some(invalid) = source.downcast_mut::<InvalidValue>() {
            invalid.hide_indexes();
        }
        Err(format!("table `{table}`: {}", error_text::describe(&error)))
    }

    /// Creates the aggregate whose own row has this index.
    pub(crate) fn read(
        &self,
        kind: &AggregateKind<DB>,
        index: usize,
    ) -> SqlResult<BoxedAggregate<DB>> {
        let (table, own, load) = (self.table, &self.rows[index], self.begin_read());
        let mut aggregate = (kind.read)(&load.at(0, own)).map_err(|error| {
            let id = (kind.read_id)(&own.row).unwrap_or_else(|_| "with an invalid id".to_owned());
            locate(
                error,
                format!(
                    "{} {id}, table `{}`",
                    kind.name,
                    table.table(load.part.get())
                ),
            )
        })?;
        {
            let stored = &mut load.snapshot.borrow_mut().parts[0];
            let _ = stored.push(&RootNode(&*aggregate), 0, 0);
            load.keep_json(stored, 0, &own.row);
        }
        let mut snapshot = load.snapshot.into_inner();
        if DB::KEEPS_SNAPSHOT.is_some() && !table.children.is_empty() {
            snapshot.digest = Some(self.digest_below(0, own)?);
        }
        aggregate.root_mut().set_snapshot(Box::new(snapshot));
        Ok(aggregate)
    }

    /// A hash of all rows below `own`, in any order. It uses the stored bytes, because a field such as a `HashSet` has
    /// another encoding after each load.
    fn digest_below(&self, own_part: usize, own: &TaggedRow<DB>) -> SqlResult<u64> {
        let mut sum = 0_u64;
        for part in self.table.fields_of(own_part) {
            let child = self.table.child(part);
            for one in own.children(own_part, part, &self.layout, &self.rows)? {
                let (mut hasher, position) =
                    (DefaultHasher::new(), child.position.map(|_| one.rank));
                (part, position, self.digest_below(part, one)?).hash(&mut hasher);
                for column in (self.layout.first[part]..).take(child.table.columns.all().count()) {
                    let bytes = (!one.row.is_null(column)?).then(|| one.row.bytes(column));
                    bytes.transpose()?.hash(&mut hasher);
                }
                sum = sum.wrapping_add(hasher.finish());
            }
        }
        Ok(sum)
    }

    /// Queries the digest of one aggregate's children; `None` if the aggregate does not exist.
    #[cfg(feature = "sqlx-mysql")]
    pub(in crate::store) async fn fetch_digest(
        connection: &mut DB::Connection,
        table: &'static TableMapping,
        id: DB::Arguments,
        row_lock: RowLock,
    ) -> SqlResult<Option<u64>> {
        let sql = select::<DB>(table, Selection::Ids(1), row_lock);
        let loaded = Self::new(table, DB::fetch_mapped(connection, sql, id).await?)?;
        let root = loaded.rows.first();
        root.map(|root| loaded.digest_below(0, root)).transpose()
    }
}

impl TableMapping {
    /// The number of rows from which an aggregate was loaded.
    pub(crate) fn loaded_rows<DB: Backend>(&self, root: &AggregateRoot) -> usize {
        let parts = Snapshot::<DB>::of(root, self)
            .into_iter()
            .flat_map(|all| &all.parts);
        parts.map(|part| part.rows.len()).sum()
    }

    /// Makes the next save compare the loaded children with the newest ones (`mysql/mixed_snapshot.rs`).
    pub(crate) fn check_children_at_save<DB: Backend>(&self, root: &mut AggregateRoot) {
        let snapshot = root.snapshot_mut().filter(|_| !self.children.is_empty());
        if let Some(snapshot) = snapshot.and_then(|any| any.downcast_mut::<Snapshot<DB>>()) {
            snapshot.may_be_mixed = true;
        }
    }
}

/// Adds the aggregate to an error, and keeps the types that a program can match.
fn locate(mut error: sqlx::Error, place: String) -> sqlx::Error {
    if let sqlx::Error::ColumnDecode { source, .. } | sqlx::Error::Decode(source) = &mut error {
        match source.downcast_mut::<InvalidValue>() {
            Some(invalid) => invalid.set_place(place),
            None => {
                let reason = error_text::reason(&**source);
                let reason = reason.strip_prefix(": ").unwrap_or("invalid value");
                *source = Reason(format!("{reason} ({place})")).into();
            }
        }
    }
    error
}

/// Sorts the rows by tag and rank. Rows with equal ranks keep their order.
fn sort_rows<DB: Values>(layout: &Layout, rows: Vec<DB::Row>) -> SqlResult<Vec<TaggedRow<DB>>> {
    let mut tagged = Vec::with_capacity(rows.len());
    for row in rows {
        let tag = layout
            .tag
            .map_or(Ok(0), |column| read_tag::<DB>(&row, column))?;
        let rank = match layout.rank {
            Some(column) if !row.is_null(column)? => DB::get_i64(&row, column)?,
            _ => NO_POSITION,
        };
        tagged.push(TaggedRow::<DB> { tag, rank, row });
    }
    tagged.sort_by_key(|row| (row.tag, row.rank));
    Ok(tagged)
}

fn read_tag<DB: Values>(row: &DB::Row, column: usize) -> SqlResult<usize> {
    usize::try_from(DB::get_i64(row, column)?).map_err(sqlx::Error::decode)
}
