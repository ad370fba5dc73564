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
    /// The instances, as host:pid, of an older release. They ignore the pause.
    pub ignored_by: Vec<String>,
}

impl Pause {
    /// Whether the consumer has stopped in all running instances.
    pub const fn is_confirmed(&self) -> bool {
        self.unconfirmed.is_empty() && self.ignored_by.is_empty()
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
        let unconfirmed = instances
            .iter()
            .filter(|&&(_, follows, has_confirmed)| follows && !has_confirmed);
        Self {
            since: row.since,
            operator: row.operator.clone(),
            reason: row.reason.clone(),
            unconfirmed: unconfirmed.map(|one| one.0.clone()).collect(),
            ignored_by: older_releases(instances),
        }
    }

    /// A sentence for each reason why the consumer can still have effects.
    pub(crate) fn warnings(&self) -> Vec<String> {
        let unconfirmed = (!self.unconfirmed.is_empty()).then(|| {
            format!(
                "not confirmed by {}: a handler or an external call still runs there, or the instance does not respond",
                self.unconfirmed.join(", ")
            )
        });
        let ignored = ignored_warning(&self.ignored_by);
        ignored.into_iter().chain(unconfirmed).collect()
    }
}

/// The processes whose release knows no pauses.
pub(crate) fn older_releases(instances: &[PauseInstance]) -> Vec<String> {
    let older = instances.iter().filter(|&&(_, follows, _)| !follows);
    older.map(|one| one.0.clone()).collect()
}

pub(crate) fn ignored_warning(processes: &[String]) -> Option<String> {
    (!processes.is_empty()).then(|| {
        format!(
            "an older release ignores the pause and handles the messages; stop or upgrade {}",
            processes.join(", ")
        )
    })
}
