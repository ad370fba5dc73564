//! The arguments `queue(..)` and `unique` of a job or a call.

use super::{CallRegistration, HandlerError};
use crate::domain::{KeyWriter, Message};
use crate::store::{NO_QUEUE_KEY, QueuePosition, own_lane};

/// Computes a value from the event of a message, as by filling a template.
pub(super) type OfMessage<T> = fn(&Message) -> Result<T, HandlerError>;

/// The argument `queue(..)`.
#[derive(Debug, Clone, Copy)]
pub struct QueueRule {
    /// What takes turns.
    pub per: Per,
    /// Maximum number of running jobs of one key, in all instances together.
    pub each: Option<u32>,
    /// Maximum number of running jobs, in all instances together.
    pub total: Option<u32>,
    /// Within a key, the job with the highest number starts first.
    pub priority: Option<OfMessage<u8>>,
}

/// The argument `per` of a queue.
#[derive(Debug, Clone, Copy)]
pub enum Per {
    /// All jobs have the same key. It is the default of `#[external_call]`.
    Nothing,
    /// The tenant, if the service has tenants. It is the default of `#[job]`.
    Tenant,
    /// The filled template, with the tenant.
    Template(OfMessage<String>),
}

impl CallRegistration {
    /// Whether a queue chooses its jobs.
    pub(crate) const fn is_queued(&self, has_tenants: bool) -> bool {
        let has_keys = match self.queue.per {
            Per::Nothing => false,
            Per::Tenant => has_tenants,
            Per::Template(_) => true,
        };
        has_keys || self.queue.total.is_some() || self.queue.priority.is_some()
    }

    /// Where the job of a message waits. Its keys always have the tenant, even if the service shares other keys.
    pub(crate) fn position(
        &self,
        message: &Message,
        tenant: Option<&str>,
    ) -> Result<QueuePosition, HandlerError> {
        let fill =
            |fill: OfMessage<String>| fill(message).map(|key| KeyWriter::within(tenant, &key));
        let key = match self.queue.per {
            Per::Nothing => String::new(),
            Per::Tenant => KeyWriter::within(None, tenant.unwrap_or_default()),
            Per::Template(template) => fill(template)?,
        };
        let priority = self.queue.priority.map_or(Ok(0), |of| of(message))?;
        Ok(QueuePosition {
            key: match key.is_empty() {
                true => NO_QUEUE_KEY.to_owned(),
                false => key,
            },
            rank: -i64::from(priority),
            lane: self.unique.map(fill).transpose()?.map(own_lane),
        })
    }
}
