//! On a busy instance, ordinary handlers share their loads and commits. `docs/decisions/shared-commits.md` has the reasons.
//!
//! 1. `choice.rs` decides whether a message takes this way.
//! 2. It holds its key in this instance (`keys.rs`), and `reader.rs` checks that it is new.
//! 3. Its handler runs once, without a transaction (`attempt/shared.rs`). `reader.rs` answers its loads.
//! 4. It frees its slot, and `committer.rs` commits it with the others that have ended.
//!
//! Reader and committer each have one connection while there is work, and wait for no lock. What they can't do for a
//! message, it does in a transaction of its own. `prefetch` limits their queues.

mod choice;
mod committer;
mod keys;
mod reader;

use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use futures_util::FutureExt;
use tokio::sync::{Notify, oneshot};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout};

use self::choice::Choice;
pub(crate) use self::committer::Outcome;
use self::committer::Ready;
pub(crate) use self::keys::{HeldKey, KeysInUse};
use super::context::Context;
use super::handlers::Handler;
use super::keys::KeyedMessage;
use super::limits::AllSlots;
use super::typed::TypedGroup;
use crate::domain::{Content, Message, Metadata};
use crate::lock::lock;
use crate::service::{WriteTransaction, dead_connection};
use crate::store::{Error, Reservation};
use crate::unit_of_work::PendingCommits;

/// Not 0, because inserts also wait for the short lock under which a table grows.
const MAX_LOCK_WAIT: Duration = Duration::from_millis(10);

/// The time without work after which a connection returns to the pool.
const MAX_IDLE: Duration = Duration::from_millis(20);

const SHARING: &str = "sharing a transaction";

/// A transaction, and when its connection left the pool. Connections are kept, because each one plans the large
/// statements again.
type Open = (WriteTransaction, Instant);

pub(crate) struct Sharing {
    context: Arc<Context>,
    pub(crate) choice: Choice,
    pub(crate) keys: KeysInUse,
    pub(crate) group: Box<dyn TypedGroup>,
    pub(crate) pending: Arc<PendingCommits>,
    /// The messages that wait for the answer whether they are new.
    checks: Mutex<Vec<(Arc<InboxRow>, oneshot::Sender<bool>)>>,
    /// The messages that wait for their commit.
    ready: Mutex<Vec<Ready>>,
    has_ready: Notify,
}

/// The reservation of a message, for the tasks that can't borrow it.
pub(crate) struct InboxRow {
    consumer: &'static str,
    pub(crate) key: String,
    former_key: Option<String>,
    content: Option<Content>,
    lane: String,
    metadata: Metadata,
    /// The server process of its own transaction, if it has needed one.
    pub(crate) process: OnceLock<i32>,
}

/// A message that was neither handled nor behind a parked one.
pub(crate) struct Checked<'a> {
    pub(crate) sharing: &'a Sharing,
    pub(crate) row: Arc<InboxRow>,
    key: HeldKey<'a>,
    checked_at: Instant,
}

impl Sharing {
    /// Returns `None` if no handler can share a commit.
    pub(crate) fn new(context: &Arc<Context>, slots: &AllSlots) -> Option<Arc<Self>> {
        let group = context.typed.shared_group();
        Some(Arc::new(Self {
            context: Arc::clone(context),
            choice: Choice::new(context, slots, group.is_some())?,
            keys: KeysInUse::default(),
            group: group?,
            pending: Arc::default(),
            checks: Mutex::default(),
            ready: Mutex::default(),
            has_ready: Notify::new(),
        }))
    }

    /// Runs reader and committer until the result is dropped. The last handlers need them after the stop.
    pub(crate) fn start(self: &Arc<Self>) -> JoinSet<()> {
        let mut tasks = JoinSet::new();
        tasks.spawn(Arc::clone(self).run_reader());
        tasks.spawn(Arc::clone(self).run_committer());
        tasks
    }

    /// Returns `None` if the message needs a transaction of its own, which also recognises duplicates.
    pub(crate) async fn check(&self, handler: Handler, message: &Message) -> Option<Checked<'_>> {
        let (consumer, key) = (handler.registration.consumer, handler.key(message).ok()?);
        let held = self.keys.hold_if_free(consumer, &key)?;
        let keyed = KeyedMessage::new(handler, message, &key);
        let row = Arc::new(InboxRow {
            consumer,
            former_key: keyed.former_key(),
            content: keyed.content(),
            key,
            lane: message.metadata.lane(),
            metadata: message.metadata.clone(),
            process: OnceLock::new(),
        });
        if !self.is_new(&row).await {
            self.choice.was_alone(handler);
            return None;
        }
        Some(Checked {
            sharing: self,
            row,
            key: held,
            checked_at: Instant::now(),
        })
    }

    /// Also `false` if the query fails.
    async fn is_new(&self, row: &Arc<InboxRow>) -> bool {
        let (answer, is_new) = oneshot::channel();
        lock(&self.checks).push((Arc::clone(row), answer));
        self.group.asked().notify_one();
        is_new.await == Ok(true)
    }

    /// Limits a step of the reader or the committer to 10 s, because all messages wait for it.
    async fn in_time<T>(&self, step: impl Future<Output = T>) -> Result<T, Error> {
        let limit = self.context.options.timers.stalled_after.saturating_mul(10);
        timeout(limit, step).await.map_err(|_| Error::MustRollBack)
    }

    /// Begins a transaction that waits for no lock, or continues one without statements.
    async fn begin(&self, kept: Option<Open>) -> Result<Open, Error> {
        let (mut transaction, connected_at) = match kept {
            Some(kept) => kept,
            None => {
                let begun = self.in_time(self.context.service.begin_write()).await?;
                (begun?, Instant::now())
            }
        };
        let is_fit = self
            .context
            .store()
            .limit_lock_waits(transaction.connection(), MAX_LOCK_WAIT);
        let is_fit = self.in_time(is_fit).await?;
        if !is_fit.map_err(Error::database(SHARING))? {
            // A handler may rely on the snapshot of a higher isolation level.
            self.choice.end();
            return Err(Error::MustRollBack);
        }
        Ok((transaction, connected_at))
    }

    /// Turns a dead connection and a panic, such as in the `Display` of an id, into errors.
    async fn guarded(&self, work: impl Future<Output = Result<(), Error>>) -> Result<(), Error> {
        tokio::select! {
            biased;
            result = AssertUnwindSafe(work).catch_unwind() => result.unwrap_or(Err(Error::MustRollBack)),
            () = self.context.service.connections_lost() => Err(Error::committing(dead_connection())),
        }
    }
}

impl Checked<'_> {
    /// Decides again after the wait for a slot, during which another attempt may have handled the key.
    pub(crate) async fn confirm(mut self, handler: Handler) -> Option<Self> {
        let sharing = self.sharing;
        let is_recent = self.checked_at.elapsed() < sharing.context.options.timers.stalled_after;
        let shares = sharing.choice.trusts(handler)
            && (is_recent || sharing.is_new(&self.row).await)
            && self.key.make_exclusive();
        shares.then_some(self)
    }
}

impl InboxRow {
    pub(crate) fn reservation<'a>(&'a self, key: &'a str) -> Reservation<'a> {
        Reservation {
            consumer: self.consumer,
            idempotency_key: key,
            lane: Some(&self.lane),
            metadata: &self.metadata,
            content: self.content.as_ref().map(Content::as_str),
            token: 0,
        }
    }
}
