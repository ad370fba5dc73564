use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tokio::time::Instant;

use crate::domain::Message;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::incidents::ReplayCheck;
use crate::inbox::keys::{KeyedMessage, key_of_parked, reused_key};
use crate::inbox::limits::{Limits, OpenTransaction};
use crate::service::WriteTransaction;
use crate::store::{Backend, Claim, ClaimResult, Error, TakenMessage};

/// Inserts the inbox rows of messages. A row is the first write of an attempt, so a second attempt with the same key
/// waits for the first one, and is a duplicate if that commits.
pub(super) struct Claims<DB: Backend> {
    context: Arc<Context<DB>>,
    limits: Arc<Limits<DB>>,
    replays: Arc<ReplayCheck<DB>>,
    expects_duplicates: AtomicBool,
}

/// Where the message of an attempt comes from.
pub(crate) enum Source<'a> {
    Broker,
    /// The attempt continues the transaction that has taken the message out of its lane.
    Parked {
        transaction: WriteTransaction,
        lane: &'a str,
        taken: &'a TakenMessage,
    },
}

/// What the later steps need to know about the [`Source`].
#[derive(Clone, Copy)]
pub(super) enum Origin<'a> {
    /// From the broker. The connection is kept if another message waits for one.
    Delivered { connected_at: Instant },
    /// From the parked messages, with the answer to its external call.
    Parked {
        lane: &'a str,
        answer: Option<&'a str>,
    },
}

/// The result of [`Claims::claim`].
pub(super) enum Claimed<'a> {
    /// A delivered message was handled before. There is nothing to commit.
    Redelivery,
    /// The attempt continues in this transaction.
    Open(OpenClaim<'a>),
}

/// A transaction that has tried to insert an inbox row.
pub(super) struct OpenClaim<'a> {
    pub(super) transaction: WriteTransaction,
    pub(super) origin: Origin<'a>,
    pub(super) key: String,
    pub(super) result: ClaimResult,
}

/// The inbox row of a delivered message.
enum InboxRow {
    /// It exists. `sees_commits` is whether the next statement of the transaction would see newer commits.
    Exists { sees_commits: bool },
    /// The key was not in the inbox. The claim has inserted it, unless the lane is parked.
    New(ClaimResult),
}

impl Source<'_> {
    /// Attempts that are repeated without parking, after a version conflict for example, have the same number.
    pub(super) const fn attempt_number(&self) -> u32 {
        match self {
            Self::Broker => 1,
            Self::Parked { taken, .. } => taken.attempts.saturating_add(1),
        }
    }
}

impl<DB: Backend> Claims<DB> {
    pub(super) fn new(
        context: &Arc<Context<DB>>,
        limits: &Arc<Limits<DB>>,
        replays: &Arc<ReplayCheck<DB>>,
    ) -> Self {
        Self {
            context: Arc::clone(context),
            limits: Arc::clone(limits),
            replays: Arc::clone(replays),
            expects_duplicates: AtomicBool::new(false),
        }
    }

    /// Whether the last message was a duplicate. After a crash or a lost connection to the broker, many follow each
    /// other.
    pub(super) fn expects_duplicates(&self) -> bool {
        self.expects_duplicates.load(Ordering::Relaxed)
    }

    /// Claims one message. Call [`verify`](Self::verify) with the result.
    pub(super) async fn claim<'a>(
        &self,
        handler: Handler<DB>,
        message: &Message,
        source: Source<'a>,
    ) -> Result<Claimed<'a>, Failure> {
        let Source::Parked {
            mut transaction,
            lane,
            taken,
        } = source
        else {
            return self.claim_delivered(handler, message).await;
        };
        let key = key_of_parked(&self.context, &mut transaction, handler, taken).await?;
        let claim = KeyedMessage::new(handler, message, &key).claim(None);
        let result = self
            .context
            .store()
            .claim(transaction.connection(), claim)
            .await?;
        let answer = taken.answer.as_deref();
        Ok(Claimed::Open(OpenClaim {
            transaction,
            origin: Origin::Parked { lane, answer },
            key,
            result,
        }))
    }

    async fn claim_delivered<'a>(
        &self,
        handler: Handler<DB>,
        message: &Message,
    ) -> Result<Claimed<'a>, Failure> {
        let (key, lane) = (handler.key(message)?, message.metadata.lane());
        let keyed = KeyedMessage::new(handler, message, &key);
        let connections = &self.limits.connections;
        let mut open = connections.begin().await?;
        let row = loop {
            match self
                .insert(&mut open.transaction, keyed.claim(Some(&lane)))
                .await
            {
                // The kept connection may be broken. Nothing was written yet.
                Err(_) if open.is_reused => open = connections.replace(open).await?,
                row => break row?,
            }
        };
        let is_duplicate = matches!(row, InboxRow::Exists { .. });
        self.expects_duplicates
            .store(is_duplicate, Ordering::Relaxed);
        match row {
            InboxRow::New(result) => Ok(Claimed::Open(OpenClaim {
                origin: Origin::Delivered {
                    connected_at: open.connected_at,
                },
                transaction: open.transaction,
                key,
                result,
            })),
            InboxRow::Exists { sees_commits } => {
                let open = self.confirm_duplicate(open, keyed).await?;
                // Nothing was written. The next message can use the transaction if it sees newer commits.
                match sees_commits {
                    true => connections.keep_unused(open),
                    false => open.transaction.abandon(),
                }
                Ok(Claimed::Redelivery)
            }
        }
    }

    async fn insert(
        &self,
        transaction: &mut WriteTransaction,
        claim: Claim<'_>,
    ) -> Result<InboxRow, Error> {
        let (connection, store) = (transaction.connection(), self.context.store());
        // Reading an inbox row is cheaper than a failed insert.
        if self.expects_duplicates() {
            let (is_handled, sees_commits) = store.is_handled(connection, claim).await?;
            if is_handled {
                return Ok(InboxRow::Exists { sees_commits });
            }
        }
        let result = store.claim(connection, claim).await;
        match result.inspect_err(|error| self.context.outbox.inner.notice(error))? {
            ClaimResult::Duplicate => Ok(InboxRow::Exists {
                sees_commits: false,
            }),
            result => Ok(InboxRow::New(result)),
        }
    }

    /// Begins a transaction, and claims several delivered messages with one statement. Call
    /// [`confirm_duplicate`](Self::confirm_duplicate) for each duplicate, and [`verify`](Self::verify) with each result.
    pub(super) async fn claim_all(
        &self,
        claims: &[Claim<'_>],
    ) -> Result<(OpenTransaction, Vec<ClaimResult>), Error> {
        let (connections, store) = (&self.limits.connections, self.context.store());
        let mut open = connections.begin().await?;
        let results = loop {
            match store.claim_all(open.transaction.connection(), claims).await {
                // The kept connection may be broken. Nothing was written yet.
                Err(_) if open.is_reused => open = connections.replace(open).await?,
                results => {
                    break results.inspect_err(|error| self.context.outbox.inner.notice(error))?;
                }
            }
        };
        Ok((open, results))
    }

    /// Checks a delivered message whose key is in the inbox. Fails if the key belongs to another message.
    pub(super) async fn confirm_duplicate(
        &self,
        mut open: OpenTransaction,
        keyed: KeyedMessage<'_, DB>,
    ) -> Result<OpenTransaction, Failure> {
        let (context, transaction) = (&self.context, &mut open.transaction);
        if keyed.is_key_reused(context, transaction).await? {
            open.transaction.abandon();
            return Err(reused_key());
        }
        keyed.report_collision(context, transaction).await?;
        Ok(open)
    }

    /// Checks a message whose key was not in the inbox. It is still a duplicate if it was handled under a former key, or
    /// if an operator has dropped its replay.
    pub(super) async fn verify(
        &self,
        transaction: &mut WriteTransaction,
        keyed: KeyedMessage<'_, DB>,
        result: ClaimResult,
    ) -> Result<ClaimResult, Failure> {
        let is_duplicate = matches!(result, ClaimResult::First { .. })
            && (keyed
                .was_handled_without_id(&self.context, transaction)
                .await?
                || self.replays.unclaim_if_dropped(transaction, keyed).await?);
        Ok(match is_duplicate {
            true => ClaimResult::Duplicate,
            false => result,
        })
    }
}
