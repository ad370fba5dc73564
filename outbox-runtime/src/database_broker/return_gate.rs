//! Keeps the consumers of an app from reading outboxes while its service has another broker.
//!
//! A new or forgotten group would begin above the messages that wait at that broker, and overtake them. A group that still
//! has its positions gets all events in order, so it continues during a move.

use std::sync::Mutex;

use super::limits::TIMEOUT;
use crate::lock::lock;
use crate::service::{Service, store_read};
use crate::store::{BrokerKind, Error};

pub(super) const CLOSED: &str =
    "the service has moved to another broker, so these consumers with `DatabaseBroker` wait";

/// Has the service until the gate has opened. The default is open.
#[derive(Default)]
pub(super) struct ReturnGate(Mutex<Option<Service>>);

impl ReturnGate {
    pub(super) fn guard(&self, service: &Service) {
        *lock(&self.0) = Some(service.clone());
    }

    pub(super) fn copy(&self) -> Self {
        Self(Mutex::new(lock(&self.0).clone()))
    }

    pub(super) fn has_opened(&self) -> bool {
        lock(&self.0).is_none()
    }

    /// Returns whether it is open.
    pub(super) async fn try_open(&self, group: &str) -> Result<bool, Error> {
        const CHECKING: &str = "checking the service's broker";
        let Some(service) = lock(&self.0).clone() else {
            return Ok(true);
        };
        let check = async {
            let stored = service.stored_broker().await?;
            if !stored.is_some_and(BrokerKind::is_external) {
                return Ok(true);
            }
            let positions = store_read!(service, CHECKING, lowest_positions(Some(group)))?;
            Ok(positions.iter().any(|one| one.1.is_some()))
        };
        let is_open = service.in_time(TIMEOUT, CHECKING, check).await?;
        lock(&self.0).take_if(|_| is_open);
        Ok(is_open)
    }
}
