//! The encoded rows of an aggregate at a load or a save. Its root keeps them until the next save.

use std::ops::Range;

use sqlx::error::BoxDynError;

use super::TableMapping;
use super::node::{Ids, Node, Nodes};
use super::output::{Output, json_columns, split_columns};
use super::stored_json::StoredJson;
use crate::domain::AggregateRoot;
use crate::store::{Row as _, Values};

/// The position of a child whose column is `NULL`.
pub(super) const NO_POSITION: i64 = i64::MIN;

/// The space that is reserved for the encoded columns of a row.
const USUAL_BYTES: usize = 64;

/// The rows of each part.
pub(super) struct Snapshot<DB: Values> {
    mapping: &'static TableMapping,
    pub(super) parts: Vec<Rows<DB>>,
    /// The digest of the children at a load, on a database with `Syntax::KEEPS_SNAPSHOT`.
    pub(super) digest: Option<u64>,
    /// Whether the children can be older than the aggregate's own row.
    pub(super) may_be_mixed: bool,
}

/// The rows of one table, sorted by their owners.
pub(super) struct Rows<DB: Values> {
    bytes: Vec<u8>,
    pub(super) rows: Vec<Row>,
    /// The place of each in `bytes`. Empty or missing until a load has read it.
    fingerprints: Vec<Range<usize>>,
    pub(super) ids: Option<Box<dyn Ids<DB>>>,
}

pub(super) struct Row {
    /// The index of its owner's row.
    pub(super) owner: usize,
    /// 0 in a table without positions.
    pub(super) position: i64,
    /// `false` if the stored values of its fields are unknown, so that all count as changed.
    pub(super) is_known: bool,
    /// Where its id begins, where its other columns begin, and where they end.
    offsets: [usize; 3],
    /// Its JSON columns as they are stored, unless they have nothing but the fields.
    pub(super) json: Vec<StoredJson>,
}

impl<DB: Values> Snapshot<DB> {
    pub(super) fn empty(mapping: &'static TableMapping) -> Self {
        let rows = |_| Rows {
            bytes: Vec::new(),
            rows: Vec::new(),
            fingerprints: Vec::new(),
            ids: None,
        };
        Self {
            mapping,
            parts: mapping.tables().map(rows).collect(),
            digest: None,
            may_be_mixed: false,
        }
    }

    /// The snapshot in a root. A program can move a root to an aggregate of another type, which then has none.
    pub(super) fn of<'r>(root: &'r AggregateRoot, mapping: &TableMapping) -> Option<&'r Self> {
        let snapshot: &Self = root.snapshot()?.downcast_ref()?;
        std::ptr::eq(snapshot.mapping, mapping).then_some(snapshot)
    }

    /// Encodes an aggregate. Also returns the value of each row.
    pub(super) fn take<'a>(
        mapping: &'static TableMapping,
        root: Box<dyn Node<'a, DB> + 'a>,
    ) -> Result<(Self, Vec<Nodes<'a, DB>>), BoxDynError> {
        let mut snapshot = Self::empty(mapping);
        // After an error, all its columns are bound, which reports it.
        let _ = snapshot.parts[0].push(&*root, 0, 0);
        let mut all = vec![vec![root]];
        for (part, child) in mapping.child_parts() {
            let field = mapping
                .fields_of(child.owner)
                .take_while(|other| *other < part)
                .count();
            let (mut nodes, rows) = (Nodes::new(), &mut snapshot.parts[part]);
            for (index, owner) in all[child.owner].iter().enumerate() {
                let before = nodes.len();
                owner.add_children(field, &mut nodes);
                rows.reserve(nodes.len() - before);
                for node in &nodes[before..] {
                    rows.push(&**node, index, 0)?;
                }
            }
            all.push(nodes);
        }
        Ok((snapshot, all))
    }

    /// Adds the ids of a row and of the entities above it, from the top.
    pub(super) fn write_path(
        &self,
        part: usize,
        index: usize,
        output: &mut Output<'_, DB>,
    ) -> Result<(), BoxDynError> {
        if part == 0 {
            return Ok(());
        }
        let rows = &self.parts[part];
        self.write_path(
            self.mapping.child(part).owner,
            rows.rows[index].owner,
            output,
        )?;
        rows.ids
            .as_ref()
            .map_or(Ok(()), |ids| ids.write(index, output))
    }
}

impl<DB: Values> Rows<DB> {
    pub(super) fn reserve(&mut self, rows: usize) {
        self.rows.reserve(rows);
        self.bytes.reserve(rows * USUAL_BYTES);
    }

    /// Adds a row, also after an error.
    pub(super) fn push<'a>(
        &mut self,
        node: &(impl Node<'a, DB> + ?Sized),
        owner: usize,
        position: i64,
    ) -> Result<(), BoxDynError> {
        if self.rows.capacity() == 0 {
            (self.rows, self.bytes) = (Vec::with_capacity(1), Vec::with_capacity(USUAL_BYTES));
        }
        let start = self.bytes.len();
        let id = node.write_id(&mut Output::Bytes(&mut self.bytes));
        let middle = self.bytes.len();
        let fields = node.write_fields(&mut Output::Bytes(&mut self.bytes));
        node.keep_id(&mut self.ids, self.rows.capacity());
        let offsets = [start, middle, self.bytes.len()];
        self.rows.push(Row {
            owner,
            position,
            is_known: fields.is_ok(),
            offsets,
            json: Vec::new(),
        });
        id.and(fields)
    }

    /// Keeps the stored JSON of the last row. Its `written` columns begin at the index `first` of the loaded row.
    pub(super) fn keep_json(&mut self, loaded: &DB::Row, first: usize, written: usize) {
        let last = self.rows.len() - 1;
        let columns = json_columns(self.fields(last).unwrap_or_default());
        let json = Vec::from_iter(columns.filter_map(|(after, fields)| {
            let column = written.checked_sub(after + 1)?;
            let mut text = loaded.bytes(first + column).ok()?;
            // A `jsonb` begins with the number of its format.
            if text.starts_with(&[1]) {
                text.remove(0);
            }
            (text != fields).then_some(StoredJson { column, text })
        }));
        self.rows[last].json = json;
    }

    /// Checks the JSON columns of a row that is not written. Its bytes don't show a change of a part that serde skips.
    pub(super) fn check_json(
        &self,
        index: usize,
        node: &dyn Node<'_, DB>,
    ) -> Result<(), BoxDynError> {
        let fields = self.fields(index).unwrap_or_default();
        if json_columns(fields).next().is_none() {
            return Ok(());
        }
        let none = vec![false; split_columns(fields).len()];
        let unused = &mut DB::Arguments::default();
        let json = &self.rows[index].json;
        node.write_fields(&mut Output::selecting(unused, &none, false, &[], json))
    }

    /// The indexes of an owner's children.
    pub(super) fn of_owner(&self, owner: usize) -> Range<usize> {
        let before = |owner| self.rows.partition_point(|row| row.owner < owner);
        before(owner)..before(owner + 1)
    }

    pub(super) fn id(&self, index: usize) -> &[u8] {
        let [start, middle, _] = self.rows[index].offsets;
        &self.bytes[start..middle]
    }

    pub(super) fn fields(&self, index: usize) -> Option<&[u8]> {
        let Row {
            offsets: [_, middle, end],
            is_known,
            ..
        } = self.rows[index];
        is_known.then(|| &self.bytes[middle..end])
    }

    /// Some columns of a row, by their indexes among those of the id and the written ones.
    pub(super) fn columns(&self, index: usize, columns: &[usize]) -> Vec<&[u8]> {
        let mut all = split_columns(self.id(index));
        all.extend(split_columns(self.fields(index).unwrap_or_default()));
        columns
            .iter()
            .filter_map(|column| all.get(*column).copied())
            .collect()
    }

    /// The stored values of a row without an id, as `Syntax::fingerprint` has computed them.
    pub(super) fn fingerprint(&self, index: usize) -> Option<&[u8]> {
        Some(&self.bytes[self.fingerprints.get(index)?.clone()]).filter(|bytes| !bytes.is_empty())
    }

    pub(super) fn set_fingerprint(&mut self, index: usize, fingerprint: Option<&[u8]>) {
        let start = self.bytes.len();
        self.bytes
            .extend_from_slice(fingerprint.unwrap_or_default());
        self.fingerprints.resize(self.rows.len(), 0..0);
        self.fingerprints[index] = start..self.bytes.len();
    }
}
