use std::collections::HashMap;
use std::sync::Mutex;

use crate::domain::CommitFlag;
use crate::lock::lock;

/// Committed units of work whose joined transaction is still open, by number. `Outbox::commit` removes them.
#[derive(Debug, Default)]
pub(in crate::unit_of_work) struct JoinedUnits(Mutex<HashMap<i64, Vec<CommitFlag>>>);

impl JoinedUnits {
    pub(in crate::unit_of_work) fn add(&self, number: i64, flags: Vec<CommitFlag>) {
        let mut units = lock(&self.0);
        // Transactions that did not end with `Outbox::commit` leave their units of work here.
        units.retain(|_, flags| flags.iter().any(CommitFlag::has_other_holder));
        units.insert(number, flags);
    }

    pub(in crate::unit_of_work) fn is_empty(&self) -> bool {
        lock(&self.0).is_empty()
    }

    pub(in crate::unit_of_work) fn flags(&self, numbers: &[i64]) -> Vec<CommitFlag> {
        let units = lock(&self.0);
        let flags = numbers.iter().filter_map(|number| units.get(number));
        flags.flatten().cloned().collect()
    }

    pub(in crate::unit_of_work) fn committed(&self, numbers: &[i64]) {
        let mut units = lock(&self.0);
        let flags = numbers.iter().filter_map(|number| units.remove(number));
        flags.flatten().for_each(|flag| flag.set());
    }
}
