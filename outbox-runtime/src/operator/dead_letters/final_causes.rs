//! Groups the recent final failures by their errors.
//!
//! Their messages are discarded, so they have no lane that stores a cause, and no filter selects them by one.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::Serialize;
use time::OffsetDateTime;

use super::messages::MAX_COUNT;
use crate::store::{CauseId, Driver, ParkedId, Session, SqlResult};

/// The messages of one consumer that its `final_failure` has finished in the last 24 hours, with the same kind of error.
///
/// They need no operator. Only the newest [`MAX_COUNT`] final failures of a service are counted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct FinalCause {
    /// The consumer.
    pub consumer: String,
    /// The number of messages.
    pub messages: u64,
    /// When the last of them failed.
    #[serde(with = "time::serde::rfc3339")]
    pub last_at: OffsetDateTime,
    /// That message.
    pub example_id: ParkedId,
    /// Its last error.
    pub example: String,
}

impl FinalCause {
    /// The most frequent first.
    pub(in crate::operator) async fn read(
        store: &dyn Driver,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<Self>> {
        let rows = store.recent_final_failures(connection, MAX_COUNT).await?;
        let names = store.consumer_list(connection).await?.names;
        let mut causes = BTreeMap::new();
        for (id, consumer, last_at, example) in rows {
            let cause = causes.entry((CauseId::of(&example), consumer.clone()));
            let cause = cause.or_insert_with(|| Self {
                consumer: names.shown(&consumer).to_owned(),
                messages: 0,
                last_at,
                example_id: ParkedId::new(id),
                example,
            });
            cause.messages += 1;
        }
        let mut causes = Vec::from_iter(causes.into_values());
        causes.sort_by_key(|cause| Reverse((cause.messages, cause.last_at)));
        Ok(causes)
    }
}
