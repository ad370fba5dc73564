//! Turns a saved aggregate into writes of a batch, and binds their arguments.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use sqlx::error::BoxDynError;

use super::changes::{MAX_CHILDREN, Step, Target, steps};
use super::comparison::{Changes, Mode, compare_children};
use super::facts::Facts;
use super::matching::match_rows;
use super::moves::EntityWrites;
use super::node::{Node, Nodes, RootNode};
use super::output::Output;
use super::problem::MappingProblem;
use super::snapshot::{NO_POSITION, Snapshot};
use super::stored_json::{Identity, StoredJson};
use super::version::VersionCheck;
use crate::domain::AggregateRoot;
use crate::store::commit::row_write::{ChildAction, ChildWrite, WriteStep};
use crate::store::commit::storable::UnstorableValue;
use crate::store::commit::write::{Bind, MAX_ARGUMENTS};
use crate::store::{AnyAggregate, Backend, Change, CombinedWrites, Error, RowWrite, WriteBatch};

/// One change of an aggregate.
pub(crate) struct Save<'a, DB: Backend> {
    pub(crate) batch: &'a mut WriteBatch<DB>,
    /// In a group: its writes, and the number of the unit of work.
    pub(crate) combined: Option<(&'a mut CombinedWrites<DB>, usize)>,
    pub(crate) entities: &'a mut EntityWrites,
    pub(crate) facts: &'a Arc<Facts>,
    pub(crate) aggregate_type: &'static str,
    pub(crate) aggregate_id: &'a str,
    pub(crate) change: Change,
    /// The version before the change.
    pub(crate) expected_version: i64,
    /// Whether the aggregate has `require_event`, and has raised none.
    pub(crate) must_not_change: bool,
}

/// The values that the writes of children bind.
struct Sources<'s, 'n, DB: Backend> {
    old: &'s Snapshot<DB>,
    new: &'s Snapshot<DB>,
    root: &'s dyn Node<'n, DB>,
    nodes: &'s [Nodes<'n, DB>],
}

impl<DB: Backend> Save<'_, DB> {
    /// Adds the writes to the batch.
    pub(crate) fn stage(mut self, aggregate: &mut dyn AnyAggregate<DB>) -> Result<(), Error> {
        if let Some(problem) = &self.facts.problem {
            return Err(self.refused(problem.clone()));
        }
        let old = Snapshot::<DB>::of(aggregate.root(), self.facts.mapping);
        let loaded_children = old.and_then(|old| old.digest.filter(|_| old.may_be_mixed));
        let first = self.batch.rows.len();
        self.add_writes(aggregate)?;
        if let Some(root) = self.batch.rows.get_mut(first) {
            root.loaded_children = loaded_children;
        }
        Ok(())
    }

    /// The first write is for the aggregate's own row.
    fn add_writes(&mut self, aggregate: &mut dyn AnyAggregate<DB>) -> Result<(), Error> {
        if self.change == Change::Delete && self.facts.mapping.archive.is_none() {
            return self.delete(&RootNode(aggregate), aggregate.root());
        }
        let checks = self.batch.version_checks.len();
        let snapshot = self.write(Box::new(RootNode(aggregate)), aggregate.root())?;
        aggregate.root_mut().set_snapshot(Box::new(snapshot));
        if let Some(check) = self.batch.version_checks.get(checks) {
            aggregate
                .root_mut()
                .follow_version(Arc::clone(&check.version));
        }
        Ok(())
    }

    /// Returns the rows as they are stored after the writes.
    fn write<'n>(
        &mut self,
        node: Box<dyn Node<'n, DB> + 'n>,
        root: &AggregateRoot,
    ) -> Result<Snapshot<DB>, Error> {
        let (facts, mapping) = (self.facts, self.facts.mapping);
        let (mut new, nodes) =
            Snapshot::take(mapping, node).map_err(|error| self.not_encoded(error))?;
        let old = Snapshot::of(root, mapping).filter(|_| self.change != Change::Insert);
        let (node, fields) = (&*nodes[0][0], new.parts[0].fields(0));
        let mode = Mode {
            is_written: true,
            must_not_change: self.must_not_change,
            identity: Identity::InPlace,
        };
        let changes = old.and_then(|old| Changes::of((&old.parts[0], 0), node, fields, mode));
        let changes = changes.unwrap_or_else(|| Changes::all(mapping.others.len()));
        let step = match self.change {
            Change::Insert => WriteStep::Insert,
            Change::Update => WriteStep::Update,
            Change::Delete => WriteStep::Archive,
        };
        self.add_root(step, node, &changes.written, &changes.json, root.version())?;
        self.require_event(changes.needs_event())?;
        new.parts[0].rows[0].json = changes.json;
        let mut changes_version = facts.parts[0].changes_version;
        if !mapping.children.is_empty() {
            changes_version |= match (old, step) {
                (Some(old), _) => self.write_children(old, &mut new, &nodes)?,
                (None, WriteStep::Insert) => {
                    self.write_children(&Snapshot::empty(mapping), &mut new, &nodes)?
                }
                (None, _) => return Err(self.refused(MappingProblem::ChildrenNotLoaded)),
            };
        }
        if changes_version {
            let mut arguments = DB::Arguments::default();
            let bound = node.write_id(&mut ids(facts, 0, false, &mut arguments));
            bound
                .and(DB::add_i64(&mut arguments, root.version()))
                .map_err(|error| self.not_encoded(error))?;
            let version = Arc::new(AtomicI64::new(root.version()));
            self.batch.version_checks.push(VersionCheck {
                mapping,
                arguments,
                version,
            });
        }
        Ok(new)
    }

    /// Returns whether a trigger may change the version.
    fn write_children(
        &mut self,
        old: &Snapshot<DB>,
        new: &mut Snapshot<DB>,
        nodes: &[Nodes<'_, DB>],
    ) -> Result<bool, Error> {
        let facts = self.facts;
        let mut all = match_rows(facts, old, new).map_err(|problem| self.refused(problem))?;
        for (part, matches) in all.iter().enumerate().skip(1) {
            let removed = self
                .entities
                .record(facts, old, part, matches.removed(), false);
            let added = self
                .entities
                .record(facts, new, part, matches.added(), true);
            removed
                .and(added)
                .map_err(|problem| self.refused(problem))?;
        }
        let has_changed =
            compare_children(facts, (old, new), nodes, &mut all, self.must_not_change);
        self.require_event(has_changed)?;
        for (part, matches) in all.iter().enumerate().skip(1) {
            for (from, to) in matches.pairs() {
                if old.parts[part].fields(from) == new.parts[part].fields(to) {
                    let checked = new.parts[part].check_json(to, &*nodes[part][to]);
                    checked.map_err(|error| self.not_encoded(error))?;
                }
            }
        }
        if self.change == Change::Insert && facts.is_read_by_children(0) {
            self.batch.end_statement();
        }
        let steps = steps(facts, old, new, &all);
        for step in &steps {
            match step {
                Step::Write {
                    part,
                    action,
                    columns,
                    rows,
                } => {
                    let sources = Sources {
                        old,
                        new,
                        root: &*nodes[0][0],
                        nodes,
                    };
                    self.add_children(&sources, *part, *action, columns, rows)?;
                }
                Step::EndStatement => self.batch.end_statement(),
            }
        }
        // One trigger can start another one.
        Ok(!steps.is_empty() && facts.parts.iter().any(|part| part.changes_version))
    }

    /// Deletes the children first, because their foreign key may have no cascade. The version is checked before that.
    fn delete(&mut self, node: &dyn Node<'_, DB>, root: &AggregateRoot) -> Result<(), Error> {
        let (facts, mapping) = (self.facts, self.facts.mapping);
        if !mapping.children.is_empty() {
            self.add_root(WriteStep::Lock, node, &[], &[], 0)?;
        }
        let mut parts = Vec::from_iter(facts.foreign_keys.order.iter().copied().rev());
        if parts.is_empty() {
            parts.extend(
                mapping
                    .fields_of(0)
                    .flat_map(|field| (field..mapping.below(field).end).rev()),
            );
        }
        for part in parts {
            if let Some(old) = Snapshot::<DB>::of(root, mapping) {
                let recorded =
                    self.entities
                        .record(facts, old, part, 0..old.parts[part].rows.len(), false);
                recorded.map_err(|problem| self.refused(problem))?;
                if !DB::ONE_STATEMENT {
                    self.delete_referrers(node, old, part)?;
                }
            }
            self.add(WriteStep::DeleteChildren { part }, &[], 0, &|arguments| {
                node.write_id(&mut ids(facts, 0, false, arguments))
            })?;
            if facts.parts[part].has_triggers() {
                // A statement can't delete a row that one of its triggers has updated.
                self.batch.end_statement();
            }
        }
        self.add_root(WriteStep::Delete, node, &[], &[], 0)
    }

    /// Deletes the rows that refer to others of their table, for a database that checks a key after each row.
    fn delete_referrers(
        &mut self,
        root: &dyn Node<'_, DB>,
        old: &Snapshot<DB>,
        part: usize,
    ) -> Result<(), Error> {
        let rows = &old.parts[part];
        let levels = self
            .facts
            .foreign_keys
            .levels(part, rows, (0..rows.rows.len()).collect());
        let sources = Sources {
            old,
            new: old,
            root,
            nodes: &[],
        };
        let action = ChildAction::Clear {
            below: part,
            archives: false,
        };
        for level in levels.into_iter().skip(1).rev() {
            let target = |row: usize| Target {
                old: Some((row, rows.rows[row].position)),
                new: None,
                position: 0,
            };
            self.add_children(
                &sources,
                part,
                action,
                &[],
                &Vec::from_iter(level.into_iter().map(target)),
            )?;
        }
        Ok(())
    }

    fn add_root(
        &mut self,
        step: WriteStep,
        node: &dyn Node<'_, DB>,
        columns: &[bool],
        json: &[StoredJson],
        version: i64,
    ) -> Result<(), Error> {
        let (facts, expected_version) = (self.facts, self.expected_version);
        let bind: Bind<'_, DB> = &|arguments| {
            if step == WriteStep::Insert {
                node.write_id(&mut ids(facts, 0, false, arguments))?;
            }
            if step.writes_fields() {
                let rules = &facts.parts[0].rules;
                node.write_fields(&mut Output::selecting(
                    arguments, columns, false, rules, json,
                ))?;
                DB::add_i64(arguments, version)?;
            }
            if step != WriteStep::Insert {
                node.write_id(&mut ids(facts, 0, false, arguments))?;
                DB::add_i64(arguments, expected_version)?;
            }
            Ok(())
        };
        self.add(step, columns, 1, bind)?;
        self.combine(bind)
    }

    /// Rows of `NULL` fill a write up to a power of two. So lists of all lengths share a few prepared statements.
    fn add_children(
        &mut self,
        sources: &Sources<'_, '_, DB>,
        part: usize,
        action: ChildAction,
        columns: &[bool],
        rows: &[Target],
    ) -> Result<(), Error> {
        let facts = self.facts;
        // At most two paths of ids, the fields, a fingerprint and two positions.
        let id_columns: usize = facts
            .mapping
            .tables()
            .map(|table| table.columns.ids.len())
            .sum();
        let width = 2 * id_columns + columns.iter().filter(|is_written| **is_written).count() + 3;
        let most = MAX_CHILDREN.min(1 << (MAX_ARGUMENTS / width).max(1).ilog2());
        for (number, chunk) in rows.chunks(most).enumerate() {
            let write = ChildWrite {
                part,
                action,
                rows: chunk.len().next_power_of_two(),
                lacks_positions: chunk
                    .iter()
                    .any(|row| matches!(row.old, Some((_, NO_POSITION)))),
            };
            if number > 0 {
                self.batch.end_statement();
            }
            let bind_id: Bind<'_, DB> =
                &|arguments| sources.root.write_id(&mut ids(facts, 0, false, arguments));
            self.add(
                WriteStep::Children(write),
                columns,
                chunk.len(),
                &|arguments| {
                    bind_id(arguments)?;
                    DB::add_i64(arguments, i64::try_from(chunk.len())?)?;
                    for (index, row) in chunk.iter().cycle().take(write.rows).enumerate() {
                        let is_filler = index >= chunk.len();
                        sources.bind(facts, write, columns, *row, is_filler, arguments)?;
                    }
                    Ok(())
                },
            )?;
            self.combine(&|arguments| {
                for row in chunk {
                    bind_id(arguments)?;
                    sources.bind(facts, write, columns, *row, false, arguments)?;
                }
                Ok(())
            })?;
        }
        Ok(())
    }

    fn add(
        &mut self,
        step: WriteStep,
        columns: &[bool],
        count: usize,
        bind: Bind<'_, DB>,
    ) -> Result<(), Error> {
        let bound = self.batch.bind(bind);
        let (statement, first_argument) = bound.map_err(|error| self.not_encoded(error))?;
        self.batch.rows.push(RowWrite {
            change: self.change,
            step,
            columns: columns.into(),
            count,
            loaded_children: None,
            table: self.facts.mapping,
            facts: Some(Arc::clone(self.facts)),
            aggregate_type: self.aggregate_type,
            aggregate_id: self.aggregate_id.to_owned(),
            expected_version: self.expected_version,
            statement,
            first_argument,
        });
        Ok(())
    }

    /// In a group, adds the last write to the combined ones.
    fn combine(&mut self, bind: Bind<'_, DB>) -> Result<(), Error> {
        if let Some((combined, unit)) = &mut self.combined {
            let added = combined.add(*unit, self.batch, bind);
            added.map_err(|error| self.not_encoded(error))?;
        }
        Ok(())
    }

    fn require_event(&self, has_changed: bool) -> Result<(), Error> {
        let aggregate_type = self.aggregate_type;
        match has_changed && self.must_not_change {
            true => Err(Error::MissingEvent { aggregate_type }),
            false => Ok(()),
        }
    }

    fn not_encoded(&self, source: BoxDynError) -> Error {
        if let Some(problem) = source.downcast_ref::<MappingProblem>() {
            return self.refused(problem.clone());
        }
        match source.downcast::<UnstorableValue>() {
            Ok(value) => {
                self.facts.is_doubtful.store(true, Ordering::Relaxed);
                Error::Unstorable(value.of_aggregate(self.aggregate_type))
            }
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

/// The output for the id of a row. A condition needs it too, because a time in an id is cut when it is inserted.
fn ids<'a, DB: Backend>(
    facts: &'a Facts,
    part: usize,
    as_nulls: bool,
    arguments: &'a mut DB::Arguments,
) -> Output<'a, DB> {
    Output::selecting(arguments, &[], as_nulls, &facts.parts[part].id_rules, &[])
}

impl<DB: Backend> Sources<'_, '_, DB> {
    /// Binds the arguments of one row, as [`ChildWrite`] lists them.
    fn bind(
        &self,
        facts: &Facts,
        write: ChildWrite,
        columns: &[bool],
        row: Target,
        is_filler: bool,
        arguments: &mut DB::Arguments,
    ) -> Result<(), BoxDynError> {
        let (part, child) = (write.part, facts.mapping.child(write.part));
        if let Some((old, position)) = row.old {
            self.old
                .write_path(part, old, &mut ids(facts, part, is_filler, arguments))?;
            if child.has_fingerprints() {
                DB::add_bytes(
                    arguments,
                    self.old.parts[part].fingerprint(old).filter(|_| !is_filler),
                )?;
                DB::add_i64(arguments, position)?;
            }
        }
        if let Some(new) = row.new {
            if row.old.is_none() || write.action.sets_owner() {
                self.new
                    .write_path(part, new, &mut ids(facts, part, is_filler, arguments))?;
            }
            if columns.contains(&true) {
                let (rules, json) = (
                    &facts.parts[part].rules,
                    &self.new.parts[part].rows[new].json,
                );
                self.nodes[part][new].write_fields(&mut Output::selecting(
                    arguments, columns, is_filler, rules, json,
                ))?;
            }
        }
        if child.position.is_some() && write.action.sets_position() {
            DB::add_i64(arguments, row.position)?;
        }
        Ok(())
    }
}
