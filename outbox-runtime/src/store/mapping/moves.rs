//! Refuses to move an entity by a delete and an insert if that would lose data.

use std::collections::HashMap;
use std::ptr;

use super::facts::Facts;
use super::output::split_columns;
use super::problem::MappingProblem;
use super::snapshot::Snapshot;
use crate::store::Values;

/// The entities that a unit of work has deleted or inserted, by their table, their encoded id and that action.
#[derive(Default)]
pub(crate) struct EntityWrites {
    owners: HashMap<(String, Vec<u8>, bool), Owner>,
    /// A number that rises with each save.
    pub(crate) save: usize,
}

struct Owner {
    /// The address of the field's mapping, and the ids of the aggregate and of the owner.
    key: (usize, Vec<u8>),
    save: usize,
}

impl EntityWrites {
    /// Forgets the saves after the one with this number.
    pub(crate) fn truncate(&mut self, save: usize) {
        self.owners.retain(|_, owner| owner.save <= save);
    }

    pub(super) fn record<DB: Values>(
        &mut self,
        facts: &Facts,
        snapshot: &Snapshot<DB>,
        part: usize,
        rows: impl Iterator<Item = usize>,
        is_insert: bool,
    ) -> Result<(), MappingProblem> {
        let (child, table) = (facts.mapping.child(part), &facts.parts[part]);
        let Some((scope, lost)) = table.id_scope.as_ref().zip(table.unmapped_data.as_ref()) else {
            return Ok(());
        };
        for row in rows {
            let (root, rows) = (snapshot.parts[0].id(0), &snapshot.parts[part]);
            let columns = split_columns(root);
            let id = scope
                .iter()
                .filter_map(|column| columns.get(*column).copied())
                .chain([rows.id(row)]);
            let mut entity = (
                child.table.to_string(),
                Vec::from_iter(id).concat(),
                !is_insert,
            );
            let owner = snapshot.parts[child.owner].id(rows.rows[row].owner);
            let key = (ptr::from_ref(child).addr(), [root, owner].concat());
            if self
                .owners
                .get(&entity)
                .is_some_and(|other| other.key != key)
            {
                return Err(MappingProblem::MovedChild {
                    table: entity.0,
                    lost: lost.clone(),
                });
            }
            entity.2 = is_insert;
            self.owners.entry(entity).or_insert(Owner {
                key,
                save: self.save,
            });
        }
        Ok(())
    }
}
