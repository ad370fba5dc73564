//! Reserves the idempotency keys of messages, by inserting their inbox rows.
//!
//! Two instances can have the same message at the same time. If each only read the inbox first, both would find no key, and
//! both would run the handler. So the insert is the first write of an attempt. A second attempt with the same key then waits
//! for the first one's transaction, and is a duplicate if that commits.

use std::borrow::Cow;
use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use time::OffsetDateTime;
use tokio::time::{Instant, sleep};

use crate::domain::{Content, Message};
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::keys::{KeyedMessage, find_conflict, key_of_parked};
use crate::inbox::running::is_listed;
use crate::inbox::sharing::{HeldKey, KeysInUse};
use crate::service::WriteTransaction;
use crate::store::{Cause, Error, FailureCode, Reservation, ReserveResult, TakenMessage};

/// The number of deadlocks of a reservation that do not count as a failed attempt.
const MAX_DEADLOCKS: u32 = 5;
const WAIT_BEFORE_NEXT_RESERVATION: Duration = Duration::from_millis(200);

/// A message of an attempt.
#[derive(Clone, Copy)]
pub(crate) struct Item<'a> {
    pub(crate) handler: Handler,
    pub(crate) message: &'a Message,
    /// Its idempotency key, if the caller has computed it.
    pub(crate) key: Option<&'a str>,
    /// The lane from which the transaction has taken it, and its row.
    pub(crate) parked: Option<(&'a str, &'a TakenMessage)>,
    /// The answer to its external call as JSON.
    pub(crate) answer: Option<&'a str>,
    /// When it was published, if the broker stores that.
    pub(crate) published_at: Option<OffsetDateTime>,
    /// Whether an earlier attempt may have been successful.
    pub(crate) is_in_doubt: bool,
}

impl<'a> Item<'a> {
    pub(crate) fn parked(
        handler: Handler,
        lane: &'a str,
        taken: &'a TakenMessage,
        key: Option<&'a str>,
    ) -> Self {
        Self {
            handler,
            message: &taken.message,
            key,
            parked: Some((lane, taken)),
            answer: taken.answer.as_deref(),
            published_at: None,
            is_in_doubt: false,
        }
    }

    pub(crate) const fn delivered(handler: Handler, message: &'a Message) -> Self {
        Self {
            handler,
            message,
            key: None,
            parked: None,
            answer: None,
            published_at: None,
            is_in_doubt: false,
        }
    }

    /// Counts from 1. Attempts that are repeated without parking, after a batch or a conflict, have the same number.
    pub(super) fn attempt(&self) -> u32 {
        self.parked.map_or(1, |(_, taken)| taken.attempt())
    }
}

/// A transaction that has tried to insert the inbox rows.
pub(super) struct Reserved<'a> {
    pub(super) transaction: WriteTransaction,
    /// When the connection left the pool, if it can be kept for another message.
    pub(super) connected_at: Option<Instant>,
    /// In the order of the items.
    pub(super) rows: Vec<Row<'a>>,
}

pub(super) struct Row<'a> {
    pub(super) item: &'a Item<'a>,
    key: Cow<'a, str>,
    /// The lane of a delivered message, which must not have parked ones.
    lane: Option<String>,
    content: Option<Content>,
    pub(super) result: ReserveResult,
    /// Whether it is known that the same message has the key.
    is_redelivery: bool,
    pub(super) token: i64,
    /// What its handler gets instead of the item's message.
    pub(super) replacement: Option<Box<Message>>,
    _held: Option<HeldKey<'a>>,
}

impl Row<'_> {
    pub(super) fn message(&self) -> &Message {
        self.replacement.as_deref().unwrap_or(self.item.message)
    }

    pub(super) fn keyed(&self) -> KeyedMessage<'_> {
        KeyedMessage::new(self.item.handler, self.item.message, &self.key)
    }

    fn reservation(&self) -> Reservation<'_> {
        Reservation {
            token: self.token,
            ..self
                .keyed()
                .reservation(self.lane.as_deref(), self.content.as_ref())
        }
    }

    /// The server process of its transaction.
    pub(super) const fn process(&self) -> Option<i32> {
        match self.result {
            ReserveResult::First { process } => process,
            _ => None,
        }
    }

    pub(super) const fn is_new(&self) -> bool {
        matches!(self.result, ReserveResult::First { .. })
    }

    fn is_duplicate(&self) -> bool {
        self.result == ReserveResult::Duplicate
    }
}

/// Reserves the keys of messages. Parked ones continue the transaction that has taken them. Returns `None` if all
/// are redeliveries, so that there is nothing to commit.
pub(super) async fn reserve<'a>(
    context: &Context,
    items: &'a [Item<'a>],
    taken_in: Option<WriteTransaction>,
    keys: Option<&'a KeysInUse>,
    expects_duplicates: &AtomicBool,
) -> Result<Option<Reserved<'a>>, Failure> {
    let mut rows = Vec::with_capacity(items.len());
    for item in items {
        let key: Cow<'_, str> = match (item.parked, item.key) {
            (Some((_, taken)), _) => key_of_parked(item.handler, taken)?.into(),
            (None, Some(key)) => key.into(),
            (None, None) => item.handler.key(item.message)?.into(),
        };
        let lane = item.parked.is_none().then(|| item.message.metadata.lane());
        rows.push(Row {
            _held: match keys {
                Some(keys) => Some(keys.hold(item.handler.registration.consumer, &key).await),
                None => None,
            },
            item,
            content: KeyedMessage::new(item.handler, item.message, &key).content(),
            is_redelivery: false,
            key,
            lane,
            result: ReserveResult::Duplicate,
            token: RandomState::new().hash_one(()).cast_signed(),
            replacement: None,
        });
    }
    if let Some(mut transaction) = taken_in {
        if let Err(error) = insert(context, &mut transaction, &mut rows, false).await {
            drop(transaction);
            let has_waited = may_have_waited(&error);
            let mut failure = Failure::from(error);
            if has_waited && Box::pin(is_running(context, items)).await {
                failure.cause = FailureCode::RunsElsewhere;
            }
            return Err(failure);
        }
        if let Some(failure) = find_conflict(context, &mut transaction, doubtful(&rows)).await? {
            // The failure is stored next, and needs the locks of this transaction.
            transaction.rollback().await?;
            return Err(failure);
        }
        return Ok(Some(Reserved {
            transaction,
            connected_at: None,
            rows,
        }));
    }
    let mut open = context.connections.begin().await?;
    let reads_first = expects_duplicates.load(Ordering::Relaxed);
    let mut deadlocks = 0;
    let is_reusable = loop {
        match insert(context, &mut open.transaction, &mut rows, reads_first).await {
            // The kept connection may be broken. Nothing was written yet.
            Err(_) if open.is_reused => open = context.connections.replace(open).await?,
            // Reservations that wait for the same key can deadlock when its owner rolls back.
            Err(error)
                if deadlocks < MAX_DEADLOCKS
                    && error.has_cause(Cause::SerializationFailure)
                    && context.service.database.commits_implicitly =>
            {
                deadlocks += 1;
                open = context.connections.replace(open).await?;
            }
            // A partition was handed over while the handler runs. A failed attempt could end in a failure event.
            Err(error) if may_have_waited(&error) => {
                open.transaction.abandon();
                if !Box::pin(is_running(context, items)).await {
                    context.service.notice(&error);
                    return Err(error.into());
                }
                sleep(WAIT_BEFORE_NEXT_RESERVATION).await;
                open = context.connections.begin().await?;
            }
            result => break result.inspect_err(|error| context.service.notice(error))?,
        }
    };
    let are_duplicates = rows.iter().all(Row::is_duplicate);
    expects_duplicates.store(are_duplicates, Ordering::Relaxed);
    if let Some(failure) = find_conflict(context, &mut open.transaction, doubtful(&rows)).await? {
        open.transaction.abandon();
        return Err(failure);
    }
    if !are_duplicates {
        return Ok(Some(Reserved {
            transaction: open.transaction,
            connected_at: Some(open.connected_at),
            rows,
        }));
    }
    match is_reusable {
        true => context.connections.keep_unused(open),
        false => open.transaction.abandon(),
    }
    Ok(None)
}

/// Whether the server may have ended a wait for a lock. A statement timeout has no cause of its own.
fn may_have_waited(error: &Error) -> bool {
    error.has_cause(Cause::LockTimeout) || error.has_cause(Cause::Other) && error.is_transient()
}

/// Whether an instance has been running the handler of one of the messages for some seconds.
async fn is_running(context: &Context, items: &[Item<'_>]) -> bool {
    let ids = Vec::from_iter(items.iter().map(|item| item.message.metadata.message_id));
    let consumer = items.first().map(|item| item.handler.registration.consumer);
    is_listed(context, consumer.unwrap_or_default(), &ids).await
}

/// Sets the results of the rows. Returns whether the next message can use the transaction, because it has only read,
/// and sees newer commits.
async fn insert(
    context: &Context,
    transaction: &mut WriteTransaction,
    rows: &mut [Row<'_>],
    reads_first: bool,
) -> Result<bool, Error> {
    let (connection, store) = (transaction.connection(), context.store());
    if let [row] = rows {
        // Reading an inbox row is cheaper than a failed insert.
        if reads_first
            && let (Some(owner), sees_commits) =
                store.handled_under(connection, row.reservation()).await?
        {
            row.is_redelivery = owner == row.item.message.metadata.message_id.as_uuid();
            return Ok(sees_commits);
        }
        let result = store.reserve_key(connection, row.reservation()).await?;
        row.result = result;
        return Ok(false);
    }
    // All batches reserve their keys in the same order, so that they don't deadlock.
    let mut by_key: Vec<_> = rows.iter_mut().collect();
    by_key.sort_unstable_by(|one, other| one.key.cmp(&other.key));
    let reservations: Vec<_> = by_key.iter().map(|row| row.reservation()).collect();
    let results = store.reserve_keys(connection, &reservations).await?;
    for (row, result) in by_key.into_iter().zip(results) {
        row.result = result;
    }
    Ok(false)
}

/// The messages whose key another event may have.
fn doubtful<'a>(rows: &'a [Row<'_>]) -> Vec<KeyedMessage<'a>> {
    let rows = rows
        .iter()
        .filter(|row| row.is_duplicate() && !row.is_redelivery);
    rows.map(Row::keyed).collect()
}
