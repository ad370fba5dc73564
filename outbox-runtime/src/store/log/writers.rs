//! What a database reports about the transactions that can still fill a gap in the outbox.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// A number by which a [`Snapshot`] knows a transaction. Only its database can interpret it.
pub(crate) type TransactionId = u64;

/// The open transactions that write to the outbox, by name. They can still add events with lower ids than those that
/// were read.
pub(crate) type Writers = BTreeMap<String, Writer>;

/// An open transaction.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Writer {
    /// While one of them is in progress, the transaction is open. It can have none.
    pub ids: BTreeSet<TransactionId>,
    /// Whether it had another name before. A transaction is renamed at most once.
    pub is_renamed: bool,
}

/// The transactions that were open when a read began.
pub trait Snapshot: Debug + Send + Sync {
    /// Whether the transaction was open.
    fn is_in_progress(&self, id: TransactionId) -> bool;
}

#[cfg(test)]
impl Snapshot for Vec<TransactionId> {
    fn is_in_progress(&self, id: TransactionId) -> bool {
        self.contains(&id)
    }
}
