//! The broker of a service. A relay that lacks it would count events as published that no consumer gets.

use super::incidents::IncidentKind;
use crate::health::HealthHandle;
use crate::service::{Service, store_read, store_write};
use crate::store::{BrokerKind, Error};

pub(crate) const COMPARING: &str = "comparing the broker with that of the service";

impl Service {
    pub(crate) async fn stored_broker(&self) -> Result<Option<BrokerKind>, Error> {
        store_read!(self, COMPARING, stored_broker())
    }

    async fn store_broker(&self, own: BrokerKind, seen: Option<BrokerKind>) -> Result<(), Error> {
        store_write!(self, COMPARING, store_broker(own, seen))
    }
}

/// Stores the broker of a relay, unless that would undo a move.
#[derive(Debug)]
pub(crate) struct BrokerRecord {
    own: BrokerKind,
    /// Each relay stores it once, so that the newer instances of a rolling deployment win.
    is_stored: bool,
    has_privilege: bool,
}

impl BrokerRecord {
    pub(crate) const fn new(own: BrokerKind) -> Self {
        Self {
            own,
            is_stored: false,
            has_privilege: true,
        }
    }

    /// Whether the relay may own shards. If not, the health names the remedy.
    pub(crate) async fn allows_relay(
        &mut self,
        service: &Service,
        health: &HealthHandle,
    ) -> Result<bool, Error> {
        let own = self.own;
        if self.is_stored && own.is_external() {
            return Ok(true);
        }
        let allows = |stored: Option<BrokerKind>| stored.is_none_or(|one| !one.excludes(own));
        let mut stored = service.stored_broker().await?;
        let is_new = stored.is_none_or(|one| one != own && !self.is_stored);
        if is_new && allows(stored) && self.has_privilege {
            match service.store_broker(own, stored).await {
                Err(error) if error.lacks_privilege() => {
                    self.has_privilege = false;
                    tracing::warn!(
                        "the relay lacks the privilege to store its broker, so a process without that broker can lose \
                         events; apply the grants from `outbox check`, and restart it"
                    );
                }
                result => result?,
            }
            stored = service.stored_broker().await?;
        }
        self.is_stored |= stored == Some(own);
        let kind = IncidentKind::ChangedBroker;
        if allows(stored) {
            health.recover(kind.as_str());
        } else {
            let name = match own {
                BrokerKind::Database => "DatabaseBroker",
                _ => "InProcessBroker",
            };
            let detail = format!(
                "the service has moved to another broker, so this relay with `{name}` publishes nothing"
            );
            health.degrade(kind.as_str(), service.describe_incident(kind, &detail));
        }
        Ok(allows(stored))
    }
}
