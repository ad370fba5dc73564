use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::HandlerState;
use crate::store::{Driver, Session, SqlResult};

/// The consumer group of another service on an [`InProcessBroker`](crate::broker::InProcessBroker), in the
/// [`Status`](super::Status).
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct SubscriberStatus {
    /// Its name.
    pub group: String,
    /// The event types that wait while it is missing.
    pub event_types: BTreeSet<String>,
    /// Whether the broker of a running relay has it: `Running` or `Missing`.
    pub state: HandlerState,
}

impl SubscriberStatus {
    pub(super) async fn read(
        store: &dyn Driver,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<Self>> {
        let mut rows = store.subscribers(connection).await?;
        rows.retain(|row| !row.is_own);
        if rows.is_empty() {
            return Ok(Vec::new());
        }
        let relays = store.running_relays(connection).await?;
        let served = relays.iter().filter_map(|relay| relay.groups(&rows));
        let served: BTreeSet<_> = served.flatten().collect();
        let mut groups = BTreeMap::<&str, BTreeSet<_>>::new();
        for row in &rows {
            let event_types = groups.entry(&row.group).or_default();
            event_types.insert(row.event_type.clone());
        }
        let describe = |(group, event_types): (&str, _)| Self {
            group: group.to_owned(),
            event_types,
            state: match served.contains(group) {
                true => HandlerState::Running,
                false => HandlerState::Missing,
            },
        };
        Ok(groups.into_iter().map(describe).collect())
    }
}
