//! What a save needs to know about the tables of an aggregate. It comes from the catalog, and is cached.

use std::borrow::Cow;
use std::collections::HashMap;
use std::ptr;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use super::child::Collection;
use super::conversion::{ColumnRule, Conversion};
use super::foreign_keys::ForeignKeys;
use super::output::split_columns;
use super::problem::MappingProblem;
use super::snapshot::Rows;
use super::{Origin, TableMapping};
use crate::lock::lock;
use crate::store::upkeep::admin::has_word;
use crate::store::{Backend, Error, SqlResult, StoredIndex, StoredTable, Values};

/// After this time, the catalog is read again, because a migration may have changed it.
const MAX_AGE: Duration = Duration::from_secs(300);

#[derive(Debug)]
pub(crate) struct Facts {
    pub(crate) mapping: &'static TableMapping,
    pub(crate) parts: Vec<TableFacts>,
    pub(super) foreign_keys: ForeignKeys,
    /// Unique in the process.
    #[cfg_attr(
        not(feature = "sqlx-postgres"),
        allow(dead_code, reason = "the key of cached SQL")
    )]
    pub(in crate::store) number: u64,
    /// Why no aggregate can be saved.
    pub(crate) problem: Option<MappingProblem>,
    /// The columns on which an insert can ignore a conflict. `None` if it must look for the id instead.
    pub(in crate::store) id_key: Option<Vec<String>>,
    /// Whether a save may start a trigger that reads or changes other rows.
    pub(crate) has_side_effects: bool,
    read_at: Instant,
    /// Set if it has caused a refusal, because a migration may have widened a column or added a policy.
    pub(super) is_doubtful: AtomicBool,
}

#[derive(Debug, Default)]
pub(crate) struct TableFacts {
    pub(crate) stored: StoredTable,
    /// `Some` if an entity's id is unique beyond its owner: within these columns of the aggregate's id, such as a tenant.
    pub(super) id_scope: Option<Vec<usize>>,
    /// Names something that a row would lose by a delete and an insert.
    pub(super) unmapped_data: Option<String>,
    /// Whether an update can move a row to another entity of its aggregate.
    pub(super) can_change_owner: bool,
    pub(super) has_unique_positions: bool,
    /// Whether values are deleted and inserted, because an update could fail, and the rows have nothing else to lose.
    pub(super) replaces_rows: bool,
    /// Whether `order_by` names a counter, and the rows have nothing else to lose.
    pub(crate) is_ordered_by_inserts: bool,
    /// Whether `order_by` names a counter that no field has.
    pub(crate) has_order_counter: bool,
    /// The columns whose values an archived row keeps taken, so that an insert must restore it.
    pub(super) restore_key: Option<Vec<String>>,
    /// Whether a trigger may change the aggregate's version when this table is written.
    pub(super) changes_version: bool,
    /// The indexes of the written columns with fixed decimal places.
    decimals: Vec<usize>,
    /// For each column of its id. For children, those of the entities above come first.
    pub(super) id_rules: Vec<Option<ColumnRule>>,
    /// For each written column.
    pub(super) rules: Vec<Option<ColumnRule>>,
}

impl TableFacts {
    /// The fields of a row, in which 1.5 equals 1.50 if the column has fixed decimal places.
    pub(super) fn value<'r, DB: Values>(
        &self,
        rows: &'r Rows<DB>,
        index: usize,
    ) -> Option<Cow<'r, [u8]>> {
        let fields = rows.fields(index)?;
        if self.decimals.is_empty() {
            return Some(fields.into());
        }
        let mut columns = Vec::from_iter(split_columns(fields).into_iter().map(<[u8]>::to_vec));
        for index in &self.decimals {
            DB::normalize_decimal(&mut columns[*index]);
        }
        Some(columns.concat().into())
    }

    pub(super) fn has_triggers(&self) -> bool {
        !self.stored.triggers.is_empty()
    }
}

impl Facts {
    fn new<DB: Backend>(mapping: &'static TableMapping, tables: Vec<StoredTable>) -> Self {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        let part = |stored| TableFacts {
            stored,
            ..TableFacts::default()
        };
        let mut facts = Self {
            mapping,
            id_key: id_key::<DB>(&mapping.root.columns.ids, &tables[0]),
            foreign_keys: ForeignKeys::new::<DB>(mapping, &tables),
            parts: tables.into_iter().map(part).collect(),
            number: NEXT.fetch_add(1, Ordering::Relaxed),
            problem: mapping.problem.clone(),
            has_side_effects: false,
            read_at: Instant::now(),
            is_doubtful: AtomicBool::new(false),
        };
        for part in 0..facts.parts.len() {
            facts.find_rules::<DB>(part);
        }
        for (table, part) in mapping.tables().zip(&facts.parts) {
            if let Some(engine) = part.stored.unsafe_engine.clone() {
                facts
                    .problem
                    .get_or_insert(MappingProblem::UnsupportedEngine {
                        table: table.to_string(),
                        engine,
                    });
            }
        }
        facts.examine_triggers();
        for part in (1..facts.parts.len()).rev() {
            facts.find_keys::<DB>(part);
            facts.find_unmapped_data::<DB>(part);
        }
        facts
    }

    /// The part of its owner must be done.
    fn find_rules<DB: Backend>(&mut self, part: usize) {
        let table = self.mapping.table(part);
        let child = (part > 0).then(|| self.mapping.child(part));
        let above = child
            .filter(|child| child.owner > 0)
            .map(|child| self.parts[child.owner].id_rules.clone());
        let facts = &mut self.parts[part];
        let field = child.map(|child| child.field);
        let rules = |columns| ColumnRule::of_columns::<DB>(columns, table, &facts.stored, field);
        facts.id_rules = [above.unwrap_or_default(), rules(&table.columns.ids)].concat();
        facts.rules = rules(&table.columns.written);
        for (index, rule) in facts.rules.iter().enumerate() {
            if let Some(Conversion::Decimal(_)) = rule.as_ref().map(|rule| &rule.conversion) {
                facts.decimals.push(index);
            }
        }
    }

    fn examine_triggers(&mut self) {
        let version = &self.mapping.version;
        let root = &self.mapping.root.name;
        let has_version = |trigger: &String| has_word(trigger, version);
        let has_own = self.parts[0].stored.triggers.iter().any(has_version);
        // A save changes the version, so a trigger with this condition does not run.
        let conditions = ["new.{}=old.{}", "old.{}=new.{}"]
            .map(|test| test.replace("{}", &version.to_lowercase()));
        let is_for_others = |trigger: &String| {
            let text = trigger
                .to_lowercase()
                .replace(|c: char| c.is_whitespace() || "()\"".contains(c), "");
            let is_condition = |test| {
                ["begin", "execute"]
                    .iter()
                    .any(|end| text.contains(&format!("when{test}{end}")))
            };
            conditions.iter().any(is_condition)
        };
        for (part, facts) in self.parts.iter_mut().enumerate() {
            facts.changes_version = facts.stored.triggers.iter().any(|trigger| match part {
                0 => has_version(trigger) && !is_for_others(trigger),
                _ => has_version(trigger) || has_own && has_word(trigger, root),
            });
            facts.changes_version |= facts.stored.may_hide_triggers;
            let mut started = facts
                .stored
                .triggers
                .iter()
                .filter(|one| part > 0 || !is_for_others(one));
            self.has_side_effects |=
                facts.stored.may_hide_triggers || started.any(|one| has_statement(one));
        }
    }

    fn find_keys<DB: Backend>(&mut self, part: usize) {
        let mapping = self.mapping;
        let child = self.mapping.child(part);
        let owner = &self.parts[child.owner].stored;
        let columns = &child.table.columns;
        let is_unique = |index: &StoredIndex| index.makes_unique::<DB>(&child.references);
        if child.owner > 0 && owner.indexes.is_some() && !owner.keys().any(is_unique) {
            self.problem.get_or_insert(MappingProblem::UnknownParent {
                table: child.table.to_string(),
            });
        }
        // Restoring an entity deletes its former children, unless they are archived too.
        let is_lossless = |below: usize| {
            mapping.child(below).archive.is_some() || self.parts[below].unmapped_data.is_none()
        };
        let can_restore = child.archive.is_some() && mapping.fields_of(part).all(is_lossless);
        let facts = &mut self.parts[part];
        let own = if child.has_ids() {
            &columns.ids
        } else {
            &columns.written
        };
        let key = [&child.parent[..], own].concat();
        let indexes = facts
            .stored
            .keys()
            .filter(|index| index.makes_unique::<DB>(&key));
        let index = indexes.min_by_key(|index| index.columns.len());
        let in_index = |name: &&String| index.is_some_and(|index| index.reads::<DB>(name));
        if can_restore && index.is_some() {
            facts.restore_key = Some(
                child
                    .parent
                    .iter()
                    .chain(own.iter().filter(in_index))
                    .cloned()
                    .collect(),
            );
        }
        let scope = Vec::from_iter(child.parent.iter().filter(in_index));
        let in_root = |name: &&String| match mapping.origin(part, name) {
            Origin::Id(0, column) => Some(column),
            _ => None,
        };
        if child.table.id_source.is_some() {
            facts.id_scope = Some(Vec::new());
        } else if child.has_ids() && index.is_some() && scope.len() < child.parent.len() {
            facts.id_scope = scope.iter().map(in_root).collect();
        }
        // The foreign keys below a row must stay valid.
        let is_independent = |below| {
            let mut origins = mapping
                .child(below)
                .parent
                .iter()
                .map(|name| mapping.origin(below, name));
            origins.all(|origin| match origin {
                Origin::Id(of, _) => of == 0 || of == part,
                Origin::Column(..) => false,
                Origin::Constant(_) => true,
            })
        };
        facts.can_change_owner = child.owner > 0
            && facts.id_scope.is_some()
            && mapping.fields_of(part).all(is_independent);
        let has_position = |index: &StoredIndex| {
            index.is_unique
                && child
                    .position_column()
                    .is_some_and(|name| index.reads::<DB>(name))
        };
        facts.has_unique_positions = facts
            .stored
            .indexes
            .as_ref()
            .is_none_or(|all| all.iter().any(has_position));
    }

    /// The parts below it must be done.
    fn find_unmapped_data<DB: Backend>(&mut self, part: usize) {
        let mapping = self.mapping;
        let child = self.mapping.child(part);
        let below = mapping
            .fields_of(part)
            .find_map(|below| self.parts[below].unmapped_data.clone());
        let facts = &mut self.parts[part];
        let is_written = |name| child.inserted().any(|own| DB::is_same_column(own, name));
        let columns = facts.stored.columns.iter();
        let columns = Vec::from_iter(
            columns.filter(|column| !column.is_computed && !is_written(&column.name)),
        );
        let is_mapped = |name| {
            mapping
                .fields_of(part)
                .any(|below| DB::is_same_column(&mapping.table(below).name, name))
        };
        let dependant = facts.stored.dependants.iter().find(|name| !is_mapped(name));
        let order = child
            .order_by
            .filter(|name| !is_written(name))
            .and_then(|name| facts.stored.column::<DB>(name));
        facts.has_order_counter = !child.has_ids()
            && child.collection == Collection::List
            && order.is_some_and(|column| {
                column.has_default && column.declared_type.to_lowercase().contains("int")
            });
        facts.is_ordered_by_inserts =
            facts.has_order_counter && columns.len() == 1 && dependant.is_none();
        let column = columns
            .first()
            .map(|column| format!("the column `{}` of `{}`", column.name, child.table));
        facts.unmapped_data = dependant
            .map(|name| format!("its rows in `{name}`"))
            .or(column)
            .or(below);
        // A unique index needs temporary positions above the others.
        let is_limit = |check: &String| {
            check.contains('<')
                && child
                    .position_column()
                    .is_some_and(|name| has_word(check, name))
        };
        let can_fail = !facts.stored.is_updatable
            || facts.has_unique_positions && facts.stored.checks.iter().any(is_limit);
        facts.replaces_rows = can_fail && !child.has_ids() && facts.unmapped_data.is_none();
    }

    /// Fails if row-level security does not protect each of its tables that exists.
    pub(crate) fn require_policies(&self, aggregate_type: &str) -> Result<(), Error> {
        let is_open = |stored: &StoredTable| !stored.has_policy && !stored.columns.is_empty();
        let mut tables = self.mapping.tables().zip(&self.parts);
        let Some((table, _)) = tables.find(|(_, part)| is_open(&part.stored)) else {
            return Ok(());
        };
        self.is_doubtful.store(true, Ordering::Relaxed);
        Err(Error::missing_policy(aggregate_type, table))
    }

    /// Whether its tables have other foreign keys to each other than those to the owners. These can need all writes of a
    /// save in one statement.
    pub(in crate::store) const fn has_inner_keys(&self) -> bool {
        !self.foreign_keys.all.is_empty()
    }

    /// Whether the insert of a child reads a new row of this part, which it can't see in the same statement.
    pub(super) fn is_read_by_children(&self, part: usize) -> bool {
        let mapping = self.mapping;
        mapping.below(part).any(|below| {
            let is_read = |name: &String| matches!(mapping.origin(below, name), Origin::Column(of, _) if of == part);
            self.parts[below].stored.has_row_security || mapping.child(below).parent.iter().any(is_read)
        })
    }
}

/// Whether a trigger may do more than set columns of its row, such as `updated_at`. The text can be hidden.
fn has_statement(trigger: &str) -> bool {
    const KEYWORDS: [&str; 9] = [
        "select", "insert", "update", "delete", "merge", "replace", "perform", "execute", "call",
    ];
    let body = trigger
        .split_once(" EXECUTE FUNCTION ")
        .map_or(trigger, |(_, body)| body);
    body.is_empty() || KEYWORDS.iter().any(|keyword| has_word(body, keyword))
}

fn id_key<DB: Backend>(ids: &[String], table: &StoredTable) -> Option<Vec<String>> {
    let keys = table
        .keys()
        .filter(|index| index.makes_unique::<DB>(ids) && !index.is_deferrable);
    match keys.max_by_key(|index| index.columns.len()) {
        Some(index) => Some(index.columns.clone()),
        None if table.is_partitioned || table.keys().any(|index| index.makes_unique::<DB>(ids)) => {
            None
        }
        // The table behind a view can have the index. Otherwise, the insert fails instead of storing an id twice.
        None => Some(ids.to_vec()),
    }
}

/// The facts of each aggregate, by the address of its mapping.
#[derive(Debug, Default)]
pub(crate) struct KnownFacts(Mutex<HashMap<usize, Arc<Facts>>>);

impl KnownFacts {
    pub(crate) fn get(&self, mapping: &TableMapping) -> Option<Arc<Facts>> {
        let facts = lock(&self.0).get(&ptr::from_ref(mapping).addr()).cloned();
        facts.filter(|facts| {
            facts.read_at.elapsed() < MAX_AGE && !facts.is_doubtful.load(Ordering::Relaxed)
        })
    }

    pub(crate) async fn read<DB: Backend>(
        &self,
        connection: &mut DB::Connection,
        mapping: &'static TableMapping,
    ) -> SqlResult<Arc<Facts>> {
        let mut tables = Vec::new();
        for part in 0..=mapping.children.len() {
            tables.push(DB::describe_table(connection, mapping.table(part)).await?);
        }
        let exist = tables.iter().all(|table| !table.columns.is_empty());
        let facts = Arc::new(Facts::new::<DB>(mapping, tables));
        if exist && facts.problem.is_none() {
            lock(&self.0).insert(ptr::from_ref(mapping).addr(), Arc::clone(&facts));
        }
        Ok(facts)
    }

    /// Makes the next saves read the catalog again.
    pub(in crate::store) fn forget(&self) {
        lock(&self.0).clear();
    }
}
