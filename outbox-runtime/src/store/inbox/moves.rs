//! The rows that a consumer takes to another service.
//!
//! A row travels as a JSON array, with UUIDs in hexadecimal and times in Unix microseconds. Each write can be repeated.
//! Rate limits, delays and the records of crashes stay behind, because no effect depends on them.

use time::OffsetDateTime;

use crate::store::driver::query::{Statement, queries};
use crate::store::driver::row::from_row;
use crate::store::driver::statement::Statements;
use crate::store::{SEEN_INTERVAL, Session, SqlResult, Store};

type Time = Option<OffsetDateTime>;

/// What a consumer has stored, from `move_state.sql`.
pub(crate) struct MoveState {
    pub(crate) keys: u64,
    /// The parked messages that only wait for a program with the consumer.
    pub(crate) waiting: u64,
    /// Its other parked messages, its running sagas and its unsettled calls.
    pub(crate) unfinished: [i64; 3],
    pub(crate) last_handled: Time,
    /// The time of the newest event that a new reader would get although it has no key.
    pub(crate) without_key: Time,
}

from_row!(|row| MoveState {
    keys,
    waiting,
    unfinished: [row.read()?, row.read()?, row.read()?],
    last_handled,
    without_key,
});

/// Selects the statement that reads a kind of rows, and the one that writes them.
#[derive(Clone, Copy)]
pub(crate) struct MovedPart(fn(&Statements) -> [&Statement; 2]);

impl MovedPart {
    /// The time of the removed keys comes last, so that it covers those that retention removes during the move.
    pub(crate) const ALL: [Self; 7] = [
        Self(|sql| [&sql.move_keys_read, &sql.move_keys_write]),
        Self(|sql| [&sql.move_discarded_read, &sql.move_discarded_write]),
        Self(|sql| [&sql.move_cancelled_read, &sql.move_cancelled_write]),
        Self(|sql| [&sql.move_streams_read, &sql.move_streams_write]),
        Self(|sql| [&sql.move_sagas_read, &sql.move_sagas_write]),
        Self(|sql| [&sql.move_calls_read, &sql.move_calls_write]),
        Self(|sql| [&sql.move_removed_read, &sql.move_removed_write]),
    ];
}

impl Store {
    queries! {
        /// Whether a consumer is new in this service, and no move has brought its keys.
        pub(crate) fn is_unmoved(consumer: &str) -> bool = move_missing.one;
    }

    /// `began` and `begins` are when the old and the new service added the consumer to their other ones.
    pub(crate) async fn move_state(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        (began, begins): (Time, Time),
    ) -> SqlResult<MoveState> {
        let query = self.sql.move_state.bind(consumer);
        query.bind(began).bind(begins).one(connection).await
    }

    /// Records that a consumer leaves this service, until a program registers it again.
    pub(crate) async fn begin_move(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
    ) -> SqlResult<()> {
        let query = self.sql.move_begin.bind(consumer);
        query.bind(SEEN_INTERVAL).run(connection).await
    }

    /// Reads the page that begins at the place `first`, which is empty for the first one. Returns the place and the JSON
    /// of each row.
    pub(crate) async fn read_moved(
        &self,
        connection: &mut dyn Session,
        part: MovedPart,
        consumer: &str,
        first: &str,
    ) -> SqlResult<Vec<(String, String)>> {
        let [read, _] = part.0(&self.sql);
        read.bind(consumer).bind(first).all(connection).await
    }

    /// Stores a JSON array of such rows.
    pub(crate) async fn write_moved(
        &self,
        connection: &mut dyn Session,
        part: MovedPart,
        consumer: &str,
        json: &str,
    ) -> SqlResult<()> {
        let [_, write] = part.0(&self.sql);
        write.bind(consumer).bind(json).run(connection).await
    }
}
