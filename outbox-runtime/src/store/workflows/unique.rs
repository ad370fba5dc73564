//! The statements of unique jobs. `inbox/external_calls/unique.rs` explains them.

use crate::store::{DueLane, Session, SqlResult, Store, TakenMessage};

impl Store {
    /// Notes that the run of the first message of a locked lane covers all that are parked in it.
    pub(crate) async fn begin_unique(
        &self,
        connection: &mut dyn Session,
        lane: &DueLane,
        first: &TakenMessage,
    ) -> SqlResult<()> {
        let id = first.message.metadata.message_id.as_uuid();
        let query = self.sql.unique_begin.bind(&lane.consumer).bind(&lane.lane);
        query.bind(id).run(connection).await
    }

    /// If a successful run has covered a taken message, stores its key, and finishes the next covered ones. Returns their number.
    pub(crate) async fn merge_unique(
        &self,
        connection: &mut dyn Session,
        lane: &DueLane,
        taken: &TakenMessage,
        key: &str,
    ) -> SqlResult<Option<usize>> {
        let covered = self.sql.unique_covered.bind(&lane.consumer);
        let covered = covered.bind(&lane.lane).bind(taken.id);
        let covered: Vec<Option<i64>> = covered.all(connection).await?;
        if covered.is_empty() {
            return Ok(None);
        }
        let ids = Vec::from_iter(covered.into_iter().flatten());
        let metadata = &taken.message.metadata;
        let merge = self.sql.unique_merge.bind(&lane.consumer).bind(key);
        let merge = merge.bind(metadata.message_id.as_uuid());
        let merge = merge.bind(&metadata.event_type).bind(ids.as_slice());
        merge.run(connection).await.map(|()| Some(ids.len()))
    }
}
