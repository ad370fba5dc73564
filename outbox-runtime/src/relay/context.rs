use std::ops::Deref;
use std::sync::Mutex;

use uuid::Uuid;

use super::counters::Counters;
use super::options::RelayOptions;
use crate::health::HealthHandle;
use crate::log_reader;
use crate::store::BrokerKind;

/// The state that all parts of the relay share.
pub(super) struct Context {
    pub(super) log: log_reader::Context,
    pub(super) options: RelayOptions,
    pub(super) health: HealthHandle,
    pub(super) counters: Counters,
    /// `None` in the test kit, whose broker replaces that of the service.
    pub(super) broker: Option<BrokerKind>,
    /// The id of this relay's lease.
    pub(super) instance: Uuid,
    /// The lowest id that an open transaction may still fill, for the report of the backlog.
    pub(super) first_gap: Mutex<Option<i64>>,
}

impl Context {
    pub(super) fn follows_readers(&self) -> bool {
        self.broker == Some(BrokerKind::Database)
    }
}

impl Deref for Context {
    type Target = log_reader::Context;

    fn deref(&self) -> &log_reader::Context {
        &self.log
    }
}
