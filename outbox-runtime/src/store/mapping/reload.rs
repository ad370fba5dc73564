//! Only a load reads fingerprints. So an aggregate that removes a value after it has inserted one is loaded again.

use super::facts::Facts;
use super::matching::match_rows;
use super::node::RootNode;
use super::snapshot::Snapshot;
use crate::domain::AggregateRoot;
use crate::store::{AnyAggregate, Backend, Values};

impl Facts {
    /// Whether a save needs [`add_fingerprints`](Self::add_fingerprints) first.
    pub(crate) fn lacks_fingerprints<DB: Backend>(&self, aggregate: &dyn AnyAggregate<DB>) -> bool {
        let Some(old) = Snapshot::<DB>::of(aggregate.root(), self.mapping) else {
            return false;
        };
        let parts = self.incomplete_parts(old);
        // The save reports errors.
        !parts.is_empty()
            && Snapshot::take(self.mapping, Box::new(RootNode(aggregate))).is_ok_and(
                |(mut new, _)| {
                    let all = match_rows(self, old, &mut new);
                    all.is_ok_and(|all| parts.iter().any(|part| all[*part].stays.contains(&false)))
                },
            )
    }

    /// Copies the fingerprints from a new load. A row that gets none was changed by another program, so its removal is a
    /// conflict.
    pub(crate) fn add_fingerprints<DB: Values>(
        &self,
        root: &mut AggregateRoot,
        loaded: &AggregateRoot,
    ) {
        let own = root
            .snapshot_mut()
            .and_then(|any| any.downcast_mut::<Snapshot<DB>>());
        let Some((own, loaded)) = own.zip(Snapshot::<DB>::of(loaded, self.mapping)) else {
            return;
        };
        // The comparison would renumber lists that another program has reordered.
        let rows = own.parts.iter().flat_map(|part| &part.rows);
        let positions = Vec::from_iter(rows.map(|row| row.position));
        let inserted = |part: usize| {
            let rows = &own.parts[part];
            (
                part,
                Vec::from_iter((0..rows.rows.len()).map(|row| rows.fingerprint(row).is_none())),
            )
        };
        let parts = Vec::from_iter(self.incomplete_parts(own).into_iter().map(inserted));
        let all = match_rows(self, loaded, own);
        for (row, position) in own
            .parts
            .iter_mut()
            .flat_map(|part| &mut part.rows)
            .zip(positions)
        {
            row.position = position;
        }
        let Ok(all) = all else {
            return;
        };
        for (part, was_inserted) in parts {
            let (matches, own, loaded) = (&all[part], &mut own.parts[part], &loaded.parts[part]);
            for (loaded_owner, owner) in all[self.mapping.child(part).owner].pairs() {
                // The database has changed these values at the insert, such as a time that was cut.
                let missing = Vec::from_iter(
                    own.of_owner(owner)
                        .filter(|row| was_inserted[*row] && matches.old_of[*row].is_none()),
                );
                let others = Vec::from_iter(
                    loaded
                        .of_owner(loaded_owner)
                        .filter(|row| !matches.stays[*row]),
                );
                // Several can't be told apart, so the save replaces them, unless that loses data.
                let is_safe = missing.len() == 1 || self.parts[part].unmapped_data.is_none();
                if !is_safe || missing.len() != others.len() {
                    continue;
                }
                for (&row, &other) in missing.iter().zip(&others) {
                    own.set_fingerprint(row, loaded.fingerprint(other));
                    own.rows[row].is_known = missing.len() == 1;
                }
            }
        }
    }

    /// The parts with a row that has neither a fingerprint nor a position.
    fn incomplete_parts<DB: Values>(&self, snapshot: &Snapshot<DB>) -> Vec<usize> {
        let parts = self.mapping.child_parts().filter(|(part, child)| {
            let rows = &snapshot.parts[*part];
            child.has_fingerprints()
                && child.position.is_none()
                && (0..rows.rows.len()).any(|row| rows.fingerprint(row).is_none())
        });
        parts.map(|(part, _)| part).collect()
    }
}
