//! Decides whether the stored positions still describe the outbox.
//!
//! A failover or the restore of a whole database takes positions and events back together, so the positions stay true.
//! They become false if only the outbox or its sequence goes back. Rows can be deleted at any time, so a missing row
//! proves nothing. A row that was not there when the position was stored does.
//!
//! Two cases are missed:
//!
//! - A running relay can miss a restore, and skip events, if two things coincide. It has stored no position since the
//!   backup. And before its next read, the last tick or scheduled event that it has read is raised again with exactly
//!   its former log id.
//! - A sequence that goes back and forward again while no relay runs can go unnoticed, if the new events get ids that a
//!   `DELETE` or a jump of the sequence has left free. Ids that retention has freed are noticed.

use std::time::Duration;

use tokio::time::timeout;

use super::IncidentKind;
use crate::service::{Service, store_read, store_write};
use crate::store::{Anchor, Error, FindingRow, LogState, Session, ShardState, Signal};

const CHECKING: &str = "checking the positions of the outbox";
const STORE_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogVerdict {
    Intact,
    /// Ids are used again, and all rows are new. Publishing all of them repeats nothing.
    Replaced,
    /// Ids are used again, and it is not known which rows were published.
    Doubtful,
}

impl LogVerdict {
    pub(crate) const fn detail(self) -> Option<&'static str> {
        match self {
            Self::Intact => None,
            Self::Replaced => Some(
                "the ids of the outbox have started again; a relay publishes its events once it runs",
            ),
            Self::Doubtful => Some(
                "ids of the outbox are used again, so the relay has stopped rather than skip events",
            ),
        }
    }
}

pub(crate) fn verdict(state: &LogState) -> LogVerdict {
    let subscriptions = state.subscriptions.iter().map(|(_, partition)| partition);
    let positions = state.shards.iter().chain(subscriptions);
    if !positions.clone().any(|one| has_reused_ids(state, one)) {
        return LogVerdict::Intact;
    }
    let mut stored = positions.filter_map(|one| one.stored);
    let has_old_row = stored.any(|anchor| anchor.is_same == Some(true));
    match !has_old_row && (state.first_id.is_none() || state.is_first_new) {
        true => LogVerdict::Replaced,
        false => LogVerdict::Doubtful,
    }
}

fn has_reused_ids(state: &LogState, shard: &ShardState) -> bool {
    let position = shard.anchor.up_to;
    if state.last_assigned.is_some_and(|last| last < position) {
        return true;
    }
    let Some(stored) = shard.stored else {
        return false;
    };
    let first_passed = state
        .first_id
        .filter(|&first| (1..=position).contains(&first));
    stored.is_same == Some(false)
        || shard.anchor.id > stored.id
        || first_passed.is_some_and(|first| first < stored.lowest_id)
        // The new ids have overtaken the anchor, whose id was rolled back.
        || (stored.is_same.is_none() && first_passed.is_some() && state.is_first_new)
}

/// The result of [`Outbox::check_log`].
#[derive(Debug)]
pub(crate) struct LogCheck {
    pub(crate) state: LogState,
    /// The settings under which events can be lost.
    pub(crate) settings: Vec<FindingRow>,
}

impl LogCheck {
    /// Whether a relay may read the outbox and move positions.
    pub(crate) fn allows_relaying(&self) -> bool {
        self.state.incident.is_none() && !self.settings.iter().any(|setting| setting.is_critical)
    }
}

impl Service {
    /// Returns the settings under which events can be lost.
    pub(crate) async fn unsafe_settings(&self) -> Result<Vec<FindingRow>, Error> {
        store_read!(
            self,
            "checking the settings of the outbox",
            unsafe_settings()
        )
    }

    /// Reads the settings and the positions.
    pub(crate) async fn inspect_log(&self, anchor: Anchor) -> Result<LogCheck, Error> {
        let settings = self.unsafe_settings().await?;
        let mut connection = self.connection().await?;
        let state = self.log_state(&mut *connection, anchor).await?;
        Ok(LogCheck { state, settings })
    }

    /// Checks the settings and the positions. If ids are used again, it rewinds the positions or opens an incident.
    pub(crate) async fn check_log(&self, anchor: Anchor) -> Result<LogCheck, Error> {
        let LogCheck {
            mut state,
            settings,
        } = self.inspect_log(anchor).await?;
        if state.incident.is_none() && verdict(&state) != LogVerdict::Intact {
            let sees_all = !settings
                .iter()
                .any(|one| one.is_critical && one.code == "row_security");
            state = Box::pin(self.repair_log(anchor, sees_all)).await?;
        }
        Ok(LogCheck { state, settings })
    }

    async fn repair_log(&self, anchor: Anchor, sees_all: bool) -> Result<LogState, Error> {
        let mut transaction = self.begin_own().await?;
        let connection = transaction.connection();
        let store = &*self.store;
        let locked = store.lock_log(connection).await;
        locked.map_err(Error::database(CHECKING))?;
        // Another instance may have been faster.
        let state = self.log_state(connection, anchor).await?;
        match verdict(&state) {
            LogVerdict::Intact => return Ok(state),
            _ if state.incident.is_some() => return Ok(state),
            LogVerdict::Replaced if sees_all => {
                let rewound = store.rewind(connection, 0).await;
                rewound.map_err(Error::database(CHECKING))?;
                tracing::warn!(
                    target: "outbox_runtime::incidents::log_check",
                    "the ids of the outbox have started again; all its events are published"
                );
            }
            LogVerdict::Replaced | LogVerdict::Doubtful => {
                let detail = LogVerdict::Doubtful.detail().unwrap_or_default();
                self.open_incident_on(connection, IncidentKind::ReusedIds, detail)
                    .await?;
            }
        }
        let state = self.log_state(connection, anchor).await?;
        transaction.commit().await?;
        self.signal(Signal::Released);
        Ok(state)
    }

    async fn log_state(
        &self,
        connection: &mut dyn Session,
        anchor: Anchor,
    ) -> Result<LogState, Error> {
        let state = self.store.log_state(connection, Some(anchor)).await;
        state.map_err(Error::database(CHECKING))
    }

    /// Stores the incident if ids are used again, because an operator's repair of the sequence can remove the evidence.
    ///
    /// It is for commands that report, so it may fail: their role can be read-only.
    pub(crate) async fn try_to_store_reused_ids(&self) {
        let store = async {
            let state = self
                .log_state(&mut *self.connection().await?, Anchor::default())
                .await?;
            if state.incident.is_none() && verdict(&state) == LogVerdict::Doubtful {
                self.repair_log(Anchor::default(), false).await?;
            }
            Ok::<_, Error>(())
        };
        let _ = timeout(STORE_TIMEOUT, Box::pin(store)).await;
    }

    pub(crate) async fn store_lowest_id(&self) -> Result<(), Error> {
        store_write!(self, CHECKING, store_lowest_id())
    }

    /// Fails if an event can be below its position without being published.
    pub(crate) async fn require_true_positions(&self) -> Result<(), Error> {
        self.check_log(Anchor::default()).await?;
        let mut connection = self.connection().await?;
        for kind in [IncidentKind::ReusedIds, IncidentKind::ReplacedSlot] {
            if let Some(detail) = self
                .read_incident(&mut *connection, kind)
                .await?
                .open_detail()
            {
                let reason = self.describe_incident(kind, detail).to_string();
                return Err(Error::DoubtfulPositions { reason });
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::store::StoredAnchor;

    const POSITION: i64 = 4;

    /// The state of an outbox that had the rows 1 to 4. A row is `true` if it is new.
    fn state(
        rows: &BTreeMap<i64, bool>,
        last_assigned: Option<i64>,
        is_outdated: bool,
    ) -> LogState {
        let top = rows.range(..=POSITION).next_back().map_or(0, |(&id, _)| id);
        let stored = StoredAnchor {
            id: POSITION,
            is_same: rows.get(&POSITION).map(|is_new| !is_new),
            lowest_id: 1,
        };
        LogState {
            shards: vec![ShardState {
                anchor: Anchor {
                    up_to: POSITION,
                    id: top,
                    message_id: None,
                },
                stored: (!is_outdated).then_some(stored),
                ..ShardState::default()
            }],
            first_id: rows.keys().next().copied(),
            is_first_new: rows.values().next() == Some(&true),
            last_assigned,
            ..LogState::default()
        }
    }

    /// Each subset of the ids 1 to 6.
    fn subsets() -> impl Iterator<Item = Vec<i64>> {
        (0..64).map(|bits| (1..=6).filter(|id| bits >> (id - 1) & 1 == 1).collect())
    }

    #[test]
    fn deleted_rows_and_outdated_anchors_change_nothing() {
        for ids in subsets() {
            let rows = ids.iter().map(|&id| (id, id > POSITION)).collect();
            for (last_assigned, is_outdated) in [(None, false), (Some(6), false), (Some(6), true)] {
                let found = verdict(&state(&rows, last_assigned, is_outdated));
                assert_eq!(found, LogVerdict::Intact, "{ids:?}");
            }
        }
    }

    #[test]
    fn a_new_row_below_the_position_of_an_emptied_outbox_rewinds() {
        for ids in subsets().filter(|ids| ids.iter().any(|&id| id <= POSITION)) {
            let rows = ids.iter().map(|&id| (id, true)).collect();
            assert_eq!(
                verdict(&state(&rows, None, false)),
                LogVerdict::Replaced,
                "{ids:?}"
            );
        }
    }

    #[test]
    fn old_rows_are_not_published_again_without_an_operator() {
        let restored = BTreeMap::from([(1, false), (2, false), (3, true)]);
        assert_eq!(
            verdict(&state(&restored, Some(3), false)),
            LogVerdict::Doubtful
        );
        let below_old_rows = BTreeMap::from([(1, true), (4, false)]);
        assert_eq!(
            verdict(&state(&below_old_rows, Some(1), false)),
            LogVerdict::Doubtful
        );
    }
}
