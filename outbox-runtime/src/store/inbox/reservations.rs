use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::{Content, Metadata};
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{
    Dialect, Error, Session, SqlResult, Store, TakenMessage, TypedStore, delay_millis,
};

/// The inbox row that a handler's transaction writes first.
#[derive(Debug, Clone, Copy)]
pub struct Reservation<'a> {
    /// The consumer's name.
    pub consumer: &'a str,
    /// The consumer's key for the message.
    pub idempotency_key: &'a str,
    /// The lane of the message. If it has parked messages, the reservation is refused. `None` for a parked message that is
    /// retried.
    pub lane: Option<&'a str>,
    /// The metadata of the message.
    pub metadata: &'a Metadata,
    /// The fingerprint of its event, if another message can have its key.
    pub content: Option<&'a str>,
    /// Tells the row of this attempt from that of another one, for [`InboxStore::undo_reservation`].
    pub token: i64,
}

/// The result of a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReserveResult {
    /// The transaction can handle the message.
    First {
        /// The server process of the transaction, for `end_process`. SQLite has
        /// none.
        process: Option<i32>,
    },
    /// The message was already handled.
    Duplicate,
    /// An earlier message of its lane is parked. No row was written. A cancelled or discarded message can have this
    /// result too, and parking then skips it.
    LaneParked,
}

/// The message that has a key in the inbox.
pub(crate) struct KeyOwner {
    pub(crate) key: String,
    pub(crate) message_id: Uuid,
    pub(crate) event_type: String,
    /// `None` if the previous release has stored the key.
    pub(crate) content: Option<Content>,
}

from_row!(|row| KeyOwner {
    key,
    message_id,
    event_type,
    content: row.read::<Option<String>>()?.map(Content),
});

/// A change of `inbox_attempt`, which shows after a crash which messages were running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AttemptStep {
    /// Adds the row, or takes over that of an earlier attempt if it is at least this old.
    Begin(Duration),
    /// Stores how often the message has run as a suspect.
    Count(i32),
    /// Lowers the counts of all long suspects, because this message has caused their crashes.
    AcquitOthers,
    /// Deletes the row.
    End,
}

/// The row that [`AttemptStep::Begin`] has found.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EarlierRow {
    /// There was none. The other steps return this too.
    None,
    /// It is too young to take it over.
    Young,
    /// It was taken over, and has this count.
    Left(i32),
}

/// Stores the idempotency keys of handled messages.
pub trait InboxStore: Dialect {
    /// Inserts the inbox row of a message in the transaction of `connection`.
    ///
    /// If another open transaction has inserted the same key, the call waits until that transaction ends. A duplicate
    /// does not abort the transaction. A message that was cancelled or discarded gets no row, whatever its key is.
    fn reserve_key(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        reservation: Reservation<'_>,
    ) -> impl Future<Output = Result<ReserveResult, Error>> + Send;

    /// Like [`reserve_key`](Self::reserve_key), for several messages. No two of them may have the same consumer and
    /// key. PostgreSQL needs one statement for a consumer.
    fn reserve_keys(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        reservations: &[Reservation<'_>],
    ) -> impl Future<Output = Result<Vec<ReserveResult>, Error>> + Send;

    /// Returns for each reservation whether it would succeed, without a write or a lock. Only shared commits ask.
    fn are_new(
        _connection: &mut Self::Connection,
        _store: &TypedStore<Self>,
        reservations: &[Reservation<'_>],
    ) -> impl Future<Output = SqlResult<Vec<bool>>> + Send {
        async { Ok(vec![false; reservations.len()]) }
    }

    /// Removes the inbox row if an implicit commit has stored this reservation, and returns whether it has. A message
    /// that was taken from a lane returns to its place.
    fn undo_reservation(
        _connection: &mut Self::Connection,
        _store: &TypedStore<Self>,
        _reservation: Reservation<'_>,
        _taken: Option<(&str, &TakenMessage)>,
    ) -> impl Future<Output = SqlResult<bool>> + Send {
        async { Ok(false) }
    }
}

/// The inbox.
impl Store {
    queries! {
        /// Whether a consumer has handled a message under any key, or its duplicate under `own_key`.
        pub(crate) fn has_own_row(consumer: &str, own_key: &str, message_id: Uuid) -> bool = inbox_key_use.one;

        /// Returns those of the keys that are in the inbox.
        pub(crate) fn key_owners(consumer: &str, keys: &[String]) -> Vec<KeyOwner> = inbox_key_owner.all;

        /// Returns what the inbox knows about a message without a key: until when retention has removed keys, and whether an
        /// operator has discarded the message.
        pub(crate) fn traces(consumer: &str, message_id: Uuid) -> (Option<OffsetDateTime>, bool) = inbox_traces.one;

        /// Removes an inbox row that this transaction has inserted.
        pub(crate) fn release_key(consumer: &str, idempotency_key: &str) -> () = inbox_release.run;
    }

    /// Returns the message for which a committed transaction has stored the key, and whether the next statement of this
    /// transaction will see newer commits. Without a key, a cancelled or discarded message gets its own id. Does not write
    /// or wait.
    pub(crate) async fn handled_under(
        &self,
        connection: &mut dyn Session,
        reservation: Reservation<'_>,
    ) -> Result<(Option<Uuid>, bool), Error> {
        let query = self
            .sql
            .inbox_done
            .bind(reservation.consumer)
            .bind(reservation.idempotency_key)
            .bind(reservation.metadata.message_id.as_uuid())
            .bind(reservation.metadata.republish_run());
        query
            .one(connection)
            .await
            .map_err(Error::database(RESERVING))
    }

    /// Records a step of an attempt.
    pub(crate) async fn record_attempt(
        &self,
        connection: &mut dyn Session,
        step: AttemptStep,
        consumer: &str,
        message_id: Uuid,
    ) -> SqlResult<EarlierRow> {
        let sql = &self.sql;
        let query = match step {
            AttemptStep::Begin(age) => {
                let query = sql.attempt_begin.bind(consumer);
                query.bind(message_id).bind(delay_millis(age))
            }
            AttemptStep::Count(runs) => {
                let query = sql.attempt_count.bind(consumer);
                query.bind(message_id).bind(i64::from(runs))
            }
            AttemptStep::AcquitOthers => sql.attempt_acquit.query(),
            AttemptStep::End => sql.attempt_end.bind(consumer).bind(message_id),
        };
        let row: Option<(i64, i64)> = query.optional(connection).await?;
        Ok(match (step, row) {
            (AttemptStep::Begin(_), None) => EarlierRow::Young,
            (_, Some((1, runs))) => EarlierRow::Left(i32::try_from(runs).unwrap_or(i32::MAX)),
            _ => EarlierRow::None,
        })
    }

    /// Returns the ids of the events that a consumer lacks, although it has handled a later one of their aggregate. The
    /// keys in `reserved` don't count as handled.
    pub(crate) async fn overtaken(
        &self,
        connection: &mut dyn Session,
        group: &str,
        (consumer, event_type): (&str, &str),
        reserved: &[&str],
    ) -> SqlResult<Vec<Uuid>> {
        let query = self.sql.inbox_overtaken.bind(group).bind(consumer);
        let query = query
            .bind(event_type)
            .bind(crate::store::MAX_COUNTED_EVENTS);
        query.bind(reserved).all(connection).await
    }
}

/// The operation in database errors.
pub(in crate::store) const RESERVING: &str = "reserving a key in the inbox";
