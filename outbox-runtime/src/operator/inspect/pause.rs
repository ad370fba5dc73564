use serde::Serialize;
use time::OffsetDateTime;

use crate::store::{Driver, PauseInstance, PauseRow, Session, SqlResult};

/// An operator's pause of a consumer, see [`Outbox::pause_consumer`](crate::Outbox::pause_consumer).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Pause {
    /// When it began, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
    /// The operator's name.
    pub operator: String,
    /// The reason.
    pub reason: String,
    /// The instances, as host:pid, that have not seen the pause yet, or still run a handler or an external call.
    pub unconfirmed: Vec<String>,
}

impl Pause {
    /// Whether the consumer has stopped in all running instances.
    pub const fn is_confirmed(&self) -> bool {
        self.unconfirmed.is_empty()
    }

    /// Reads which instances follow a pause.
    pub(super) async fn read(
        store: &dyn Driver,
        connection: &mut dyn Session,
        row: &PauseRow,
    ) -> SqlResult<Self> {
        let instances = store.instances_of(connection, &row.consumer, Some(row.id));
        Ok(Self::new(row, &instances.await?))
    }

    pub(crate) fn new(row: &PauseRow, instances: &[PauseInstance]) -> Self {
        let unconfirmed = instances.iter().filter(|(_, has_confirmed)| !has_confirmed);
        Self {
            since: row.since,
            operator: row.operator.clone(),
            reason: row.reason.clone(),
            unconfirmed: unconfirmed.map(|one| one.0.clone()).collect(),
        }
    }

    /// Names the instances in which the consumer can still have effects.
    pub(crate) fn warning(&self) -> Option<String> {
        (!self.is_confirmed()).then(|| {
            format!(
                "not confirmed by {}: a handler or an external call still runs there, or the instance does not respond",
                self.unconfirmed.join(", ")
            )
        })
    }
}
