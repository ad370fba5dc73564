//! Turns a saved aggregate into writes of a batch, and binds their arguments.

use std::iter;

use sqlx::error::BoxDynError;

use super::TableMapping;
use super::changes::{SameId, StoredList};
use super::child::{ChildList, ChildTable};
use super::output::Output;
use super::problem::MappingProblem;
use crate::domain::Aggregate;
use crate::store::storable::UnstorableValue;
use crate::store::write::{ChildAction, MAX_ARGUMENTS, WriteStep};
use crate::store::{Backend, Change, Error, RowWrite, Stores, WriteBatch};

/// Maximum number of children in one write.
const MAX_CHILDREN: usize = 256;

type Bind<'a, DB> = &'a dyn Fn(&mut <DB as sqlx::Database>::Arguments) -> Result<(), BoxDynError>;

/// A saved aggregate without its type.
struct Saved<'a, DB: Backend> {
    table: &'static TableMapping,
    aggregate_type: &'static str,
    aggregate_id: &'a str,
    change: Change,
    version: i64,
    expected_version: i64,
    bind_id: Bind<'a, DB>,
    bind_others: Bind<'a, DB>,
    lists: Vec<&'a dyn ChildList<DB>>,
    /// `None` if they are unknown.
    stored: Option<&'a Vec<StoredList>>,
}

/// One field of children.
struct Field<'a, DB: Backend> {
    index: usize,
    table: &'a ChildTable,
    list: &'a dyn ChildList<DB>,
}

impl<DB: Backend> WriteBatch<DB> {
    /// Adds the writes for a change of an aggregate. `expected_version` is the version before the change.
    pub(crate) fn add_aggregate<A: Aggregate>(
        &mut self,
        table: &'static TableMapping,
        aggregate: &mut A,
        aggregate_id: &str,
        change: Change,
        expected_version: i64,
    ) -> Result<(), Error>
    where
        DB: Stores<A>,
    {
        let root = aggregate.root();
        let lists = (0..table.children.len()).map(|index| DB::child_list(&*aggregate, index));
        let saved = Saved {
            table,
            aggregate_type: A::TYPE,
            aggregate_id,
            change,
            version: root.version(),
            expected_version,
            bind_id: &|arguments| DB::bind_id(&*aggregate, arguments),
            bind_others: &|arguments| DB::bind_others(&*aggregate, arguments),
            lists: lists.flatten().collect(),
            stored: root.stored_children().and_then(|any| any.downcast_ref()),
        };
        let stored = saved.add_to(self)?;
        if !stored.is_empty() {
            aggregate.root_mut().set_stored_children(Box::new(stored));
        }
        Ok(())
    }
}

impl<DB: Backend> Saved<'_, DB> {
    /// Returns the children as they are stored after the writes.
    fn add_to(&self, batch: &mut WriteBatch<DB>) -> Result<Vec<StoredList>, Error> {
        if let Some(duplicate) = &self.table.duplicate {
            return Err(self.refused(duplicate.clone()));
        }
        let step = match self.change {
            Change::Insert => WriteStep::Insert,
            Change::Update => WriteStep::Update,
            Change::Delete if self.table.archive.is_some() => WriteStep::Archive,
            Change::Delete => return self.delete(batch).map(|()| Vec::new()),
        };
        self.add_root(batch, step)?;
        let is_referenced = |child: &ChildTable| !child.references.is_empty();
        if step == WriteStep::Insert && self.table.children.iter().any(is_referenced) {
            // The children read a column of the new row, which its own statement can't see.
            batch.end_statement();
        }
        let fields = self.fields();
        fields.map(|field| self.add_field(batch, &field)).collect()
    }

    fn fields(&self) -> impl Iterator<Item = Field<'_, DB>> {
        let fields = self.table.children.iter().zip(&self.lists).enumerate();
        fields.map(|(index, (table, list))| Field {
            index,
            table,
            list: *list,
        })
    }

    /// Deletes the children first, because their foreign key may have no cascade. The version is checked before that.
    fn delete(&self, batch: &mut WriteBatch<DB>) -> Result<(), Error> {
        if !self.lists.is_empty() {
            self.add_root(batch, WriteStep::Lock)?;
        }
        for field in self.fields() {
            self.delete_children(batch, &field)?;
        }
        self.add_root(batch, WriteStep::Delete)
    }

    fn add_root(&self, batch: &mut WriteBatch<DB>, step: WriteStep) -> Result<(), Error> {
        self.add(batch, step, 1, &|arguments| {
            if step == WriteStep::Insert {
                (self.bind_id)(arguments)?;
            }
            if step.writes_fields() {
                (self.bind_others)(arguments)?;
                DB::add_i64(arguments, self.version)?;
            }
            if step != WriteStep::Insert {
                (self.bind_id)(arguments)?;
                DB::add_i64(arguments, self.expected_version)?;
            }
            Ok(())
        })
    }

    /// Deletes, updates and inserts, in this order, so that a child can take a unique value of a removed one.
    fn add_field(
        &self,
        batch: &mut WriteBatch<DB>,
        field: &Field<'_, DB>,
    ) -> Result<StoredList, Error> {
        let empty = StoredList::empty();
        let old = match self.stored.and_then(|lists| lists.get(field.index)) {
            _ if self.change == Change::Insert => &empty,
            Some(old) => old,
            None => return Err(self.refused(MappingProblem::ChildrenNotLoaded)),
        };
        let first = field.table.position.map(|(_, first)| first);
        let positions = (0..).map(|index: i64| first.map_or(0, |first| first + index));
        let (mut new, error) = StoredList::encode(field.list, positions);
        if let Some(error) = error {
            return Err(self.not_encoded(error));
        }
        let changes = match field.table.has_ids() {
            true => old.compare_entities(&mut new),
            false => Ok(old.compare_values(&new)),
        };
        let changes = changes.map_err(|SameId(first, second)| {
            self.refused(MappingProblem::DuplicateChild {
                field: field.table.field,
                first,
                second,
            })
        })?;
        let placed = |indexes: &[usize]| -> Vec<_> {
            let indexes = indexes.iter();
            indexes.map(|&index| (index, new.position(index))).collect()
        };
        if changes.deletes_all {
            self.delete_children(batch, field)?;
        }
        for (action, ids, children) in [
            (ChildAction::Delete, old, placed(&changes.deleted)),
            (ChildAction::Move, &new, changes.moved),
            (ChildAction::Update, &new, placed(&changes.updated)),
            (ChildAction::Insert, &new, placed(&changes.inserted)),
        ] {
            self.add_children(batch, field, action, ids, &children)?;
        }
        Ok(new)
    }

    fn delete_children(
        &self,
        batch: &mut WriteBatch<DB>,
        field: &Field<'_, DB>,
    ) -> Result<(), Error> {
        let step = WriteStep::DeleteChildren { table: field.index };
        self.add(batch, step, 0, self.bind_id)
    }

    /// Adds the writes for `children`, each with its index in `stored` and its position.
    ///
    /// Rows of `NULL` fill a write up to a power of two. So lists of all lengths share a few prepared statements.
    fn add_children(
        &self,
        batch: &mut WriteBatch<DB>,
        field: &Field<'_, DB>,
        action: ChildAction,
        stored: &StoredList,
        children: &[(usize, i64)],
    ) -> Result<(), Error> {
        let columns = &field.table.table.columns;
        let width = match action.writes_fields() {
            true => columns.inserted().count(),
            false => columns.ids.len(),
        };
        let has_position = field.table.position.is_some() && action != ChildAction::Delete;
        let most = MAX_CHILDREN.min(1 << (MAX_ARGUMENTS / (width + 1)).max(1).ilog2());
        for (number, chunk) in children.chunks(most).enumerate() {
            let rows = chunk.len().next_power_of_two();
            let bind = |arguments: &mut DB::Arguments| {
                (self.bind_id)(arguments)?;
                DB::add_i64(arguments, i64::try_from(chunk.len())?)?;
                let types = (rows > chunk.len()).then(|| field.list.types());
                let types = types.as_ref().and_then(|types| types.all().get(..width));
                for child in chunk.iter().map(Some).chain(iter::repeat(None)).take(rows) {
                    let output = &mut Output::Arguments(&mut *arguments);
                    match child {
                        Some(&(index, _)) => {
                            field.list.write_id_at(&*stored.ids, index, output)?;
                            if action.writes_fields() {
                                field.list.write_fields_at(index, output)?;
                            }
                        }
                        None => output.add_nulls(types.unwrap_or_default())?,
                    }
                    if has_position {
                        DB::add_i64(arguments, child.map_or(0, |(_, position)| *position))?;
                    }
                }
                Ok(())
            };
            if number > 0 {
                batch.end_statement();
            }
            let step = WriteStep::Children {
                table: field.index,
                action,
                rows,
            };
            self.add(batch, step, chunk.len(), &bind)?;
        }
        if action == ChildAction::Move && !children.is_empty() {
            // A statement can write each row only once.
            batch.end_statement();
        }
        Ok(())
    }

    fn add(
        &self,
        batch: &mut WriteBatch<DB>,
        step: WriteStep,
        count: usize,
        bind: Bind<'_, DB>,
    ) -> Result<(), Error> {
        let (statement, first_argument) =
            batch.bind(bind).map_err(|error| self.not_encoded(error))?;
        batch.rows.push(RowWrite {
            change: self.change,
            step,
            count,
            table: self.table,
            aggregate_type: self.aggregate_type,
            aggregate_id: self.aggregate_id.to_owned(),
            expected_version: self.expected_version,
            statement,
            first_argument,
        });
        Ok(())
    }

    fn not_encoded(&self, source: BoxDynError) -> Error {
        match source.downcast::<UnstorableValue>() {
            Ok(value) => Error::Unstorable(value.of_aggregate(self.aggregate_type)),
            Err(source) => Error::Column {
                aggregate_type: self.aggregate_type,
                source,
            },
        }
    }

    fn refused(&self, problem: MappingProblem) -> Error {
        Error::Mapping {
            aggregate_type: self.aggregate_type,
            problem,
        }
    }
}
