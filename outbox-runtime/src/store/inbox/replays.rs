use crate::store::marks::IncidentMark;
use crate::store::{CauseId, Session, SqlResult, Store, Value};

/// A replay whose messages wait: its id, their number, and since when, in Unix milliseconds.
pub(crate) type HeldReplay = (String, i64, Option<i64>);

/// What consumers know about replays, in which a broker delivers acknowledged messages again.
impl Store {
    /// Stores [`last_seen`](crate::store::IncidentRow::last_seen) of several kinds. Each pair is a kind and its value.
    pub(crate) async fn store_all_seen(
        &self,
        connection: &mut dyn Session,
        seen: &[(String, String)],
    ) -> SqlResult<()> {
        let seen = Value::Rows(vec![
            ("kind", Value::texts(seen.iter().map(|one| &*one.0))),
            ("last_seen", Value::texts(seen.iter().map(|one| &*one.1))),
        ]);
        let query = self.sql.incident_see_all.bind(seen);
        query.run(connection).await
    }

    /// Returns until when retention may have removed keys of a handler, in Unix milliseconds, and the operator's
    /// decision about the replay.
    pub(crate) async fn replay_state(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        event_type: &str,
        replay: &str,
    ) -> SqlResult<(Option<i64>, Option<String>)> {
        let kind = IncidentMark::Replay(replay).to_string();
        let query = self
            .sql
            .replay_state
            .bind(consumer)
            .bind(event_type)
            .bind(&kind);
        query.one(connection).await
    }

    /// Returns the replays of up to `lanes` dead letters.
    pub(crate) async fn held_replays(
        &self,
        connection: &mut dyn Session,
        lanes: i64,
    ) -> SqlResult<Vec<HeldReplay>> {
        let query = self
            .sql
            .replay_held
            .bind(CauseId::REPLAY.number())
            .bind(lanes);
        query.all(connection).await
    }

    /// Makes the dead letters of a replay due. Returns their number.
    pub(crate) async fn release_replay(
        &self,
        connection: &mut dyn Session,
        replay: &str,
    ) -> SqlResult<u64> {
        let query = self
            .sql
            .replay_release
            .bind(CauseId::REPLAY.number())
            .bind(replay);
        query.count_changes(connection).await
    }
}
