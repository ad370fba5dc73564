use serde::Serialize;

use super::READING;
use super::filter::ParkedFilter;
use super::run::{Run, Selection};
use super::search::Search;
use crate::operator::mode::Mode;
use crate::operator::note::Note;
use crate::operator::operations::{OperationError, Operations};
use crate::service::Service;
use crate::store::{
    Backend, Error, OperatorAction, ParkedDetails, ParkedId, ParkedMessage, ParkedRequest,
    ParkedState, Session, SqlResult,
};
use crate::unit_of_work::Outbox;

/// Maximum number of messages in a page.
const MAX_PAGE: u32 = 1_000;
/// Maximum number of notes and of waiting messages that `show` returns.
const MAX_SHOWN: i64 = 100;
/// Causes, previews and the audit count up to this number of messages.
pub const MAX_COUNT: u32 = 10_000;

/// The parked messages of an outbox, for operators and their tools.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::dead_letters::{DeadLetterError, ParkedFilter, Note};
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// async fn retry_payments(outbox: &Outbox<sqlx::Sqlite>) -> Result<(), DeadLetterError> {
///     let dead_letters = outbox.dead_letters();
///     let payments = ParkedFilter::new().consumer("payments.charge");
///     for message in dead_letters.list(&payments, None, 20).await?.messages {
///         println!("{} {}: {:?}", message.id, message.event_type, message.last_cause);
///     }
///     let note = Note::new("ada", "the card service is back")?;
///     let totals = dead_letters.requeue(payments, note).finish().await?;
///     println!("{totals}");
///     Ok(())
/// }
/// # #[cfg(feature = "sqlx-sqlite")]
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// #     let options = sqlx::sqlite::SqlitePoolOptions::new().max_connections(1);
/// #     let outbox = Outbox::new("shop", options.connect("sqlite::memory:").await?);
/// #     outbox.migrate().await?;
/// #     retry_payments(&outbox).await?;
/// #     Ok(())
/// # }
/// # #[cfg(not(feature = "sqlx-sqlite"))]
/// # fn main() {}
/// ```
#[derive(Debug, Clone)]
pub struct DeadLetters {
    operations: Operations,
}

/// A page of parked messages.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::dead_letters::{DeadLetterError, ParkedFilter};
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// async fn print_all(outbox: &Outbox<sqlx::Sqlite>) -> Result<(), DeadLetterError> {
///     let dead_letters = outbox.dead_letters();
///     let filter = ParkedFilter::new();
///     let mut after = None;
///     loop {
///         let page = dead_letters.list(&filter, after, 100).await?;
///         for message in &page.messages {
///             println!("{} {}: {:?}", message.id, message.event_type, message.last_cause);
///         }
///         after = page.next;
///         if after.is_none() {
///             return Ok(());
///         }
///     }
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Page {
    /// The messages, ordered by id.
    pub messages: Vec<ParkedMessage>,
    /// Pass it to [`DeadLetters::list`] to get the next page. `None` on the last page.
    pub next: Option<ParkedId>,
    /// Whether a [bounded](ParkedFilter::bounded) search ended before the page was full. `next` continues it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_partial: bool,
}

impl<DB: Backend> Outbox<DB> {
    /// The parked and discarded messages of this outbox.
    pub fn dead_letters(&self) -> DeadLetters {
        DeadLetters {
            operations: self.operations(),
        }
    }
}

impl DeadLetters {
    /// Lists messages by id, starting after `after`. `limit` is the maximum number of messages, 1 to 1,000.
    ///
    /// Messages that are parked or removed between two calls don't shift the pages. A message that begins to match
    /// after its page was read, such as one that was retrying and is dead, appears when you list from the start.
    ///
    /// # Errors
    /// [`OperationError::Invalid`] if an argument is invalid, and
    /// [`OperationError::Store`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn list(
        &self,
        filter: &ParkedFilter,
        after: Option<ParkedId>,
        limit: u32,
    ) -> Result<Page, OperationError> {
        self.operations.list_messages(filter, after, limit).await
    }

    /// Counts messages, for example for a progress bar.
    ///
    /// # Errors
    /// [`OperationError::Invalid`] if the filter is invalid, and [`OperationError::Store`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn count(&self, filter: &ParkedFilter) -> Result<u64, OperationError> {
        let mut search = Search::new(&self.operations.service, filter, i64::MIN).await?;
        Ok(search.count().await?)
    }

    /// Returns everything that is stored about a message, including its payload. `None` if there is no parked or
    /// discarded message with this id.
    ///
    /// # Errors
    /// [`OperationError::Store`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn show(&self, id: ParkedId) -> Result<Option<ParkedDetails>, OperationError> {
        self.operations.show_message(id).await
    }

    /// Retries messages now. Their attempts are counted from zero again.
    ///
    /// Use it for dead messages. A retrying message is retried now instead of at its next attempt. One that waits
    /// behind others is refused, because it is tried after them. The order within a lane stays the same. One that waits
    /// for another release stays parked until a program can read it. One that waits for a rate limit asks for a token
    /// again, so a requeue releases the queue of a limit that was removed.
    ///
    /// Relays and consumers in this process start immediately, others at their next poll. Messages
    /// of a consumer that is not running stay parked.
    ///
    /// The requeue of a message whose key another event has gives it an effect of its own.
    ///
    /// A filter never selects discarded messages. If you pass the id of one, it is refused.
    ///
    /// Call [`Run::finish`] or [`Run::next_chunk`] to start it.
    #[must_use = "a `Run` does nothing until you call `finish` or `next_chunk`"]
    pub fn requeue(&self, messages: impl Into<Selection>, note: Note) -> Run {
        Run::new(
            &self.operations.service,
            OperatorAction::Requeue,
            messages.into(),
            Mode::Apply(note),
        )
    }

    /// Discards messages, so that they are not retried. They stay in the database, with their failed attempts, until
    /// retention deletes them.
    ///
    /// Retrying and waiting messages can be discarded, too. The messages behind them continue. An event is refused
    /// until the position of its shard has passed it.
    ///
    /// A discard does not undo an external call, and no handler gets its answer. So a customer may have paid for an
    /// order that stays unpaid. [`preview_messages`](crate::operations::Operations::preview_messages) warns about each
    /// call that has or may have happened, as the command and the console do.
    ///
    /// Call [`Run::finish`] or [`Run::next_chunk`] to start it.
    #[must_use = "a `Run` does nothing until you call `finish` or `next_chunk`"]
    pub fn discard(&self, messages: impl Into<Selection>, note: Note) -> Run {
        Run::new(
            &self.operations.service,
            OperatorAction::Discard,
            messages.into(),
            Mode::Apply(note),
        )
    }

    /// Reports what [`requeue`](Self::requeue) or [`discard`](Self::discard) would do, without doing it.
    ///
    /// It takes the same locks and makes the same checks, and rolls back each chunk.
    #[must_use = "a `Run` does nothing until you call `finish` or `next_chunk`"]
    pub fn dry_run(&self, action: OperatorAction, messages: impl Into<Selection>) -> Run {
        Run::new(
            &self.operations.service,
            action,
            messages.into(),
            Mode::DryRun,
        )
    }
}

impl Operations {
    /// See [`DeadLetters::list`](crate::dead_letters::DeadLetters::list).
    pub async fn list_messages(
        &self,
        filter: &ParkedFilter,
        after: Option<ParkedId>,
        limit: u32,
    ) -> Result<Page, OperationError> {
        Error::check_range("limit", limit, MAX_PAGE)?;
        let after = after.map_or(i64::MIN, ParkedId::number);
        // One more message shows whether there is a next page.
        let mut search = Search::new(&self.service, filter, after)
            .await?
            .bounded(filter.is_bounded);
        let mut messages = search.list(limit + 1).await?;
        let wanted = usize::try_from(limit).unwrap_or(usize::MAX);
        let has_more = messages.len() > wanted;
        messages.truncate(wanted);
        let added = self
            .service
            .add_tenants(&mut *self.service.connection().await?, &mut messages)
            .await;
        added.map_err(Error::database(READING))?;
        let next = match has_more {
            true => messages.last().map(|message| message.id),
            false => search.stopped_at().map(ParkedId::new),
        };
        Ok(Page {
            messages,
            next,
            is_partial: next.is_some() && !has_more,
        })
    }

    /// See [`DeadLetters::show`].
    pub async fn show_message(
        &self,
        id: ParkedId,
    ) -> Result<Option<ParkedDetails>, OperationError> {
        let mut connection = self.service.connection().await?;
        let details = self.read_message(&mut *connection, id).await;
        Ok(details.map_err(Error::database("reading a parked message"))?)
    }

    async fn read_message(
        &self,
        connection: &mut dyn Session,
        id: ParkedId,
    ) -> SqlResult<Option<ParkedDetails>> {
        let store = &*self.service.store;
        let number = id.number();
        let any = ParkedFilter::new().states(ParkedState::ALL);
        let request = ParkedRequest {
            limit: 1,
            ids: &[number],
            criteria: &any.criteria,
        };
        let mut found = store.list_parked(connection, &request).await?;
        self.service.add_tenants(connection, &mut found).await?;
        let Some(mut message) = found.pop() else {
            return Ok(None);
        };
        // The message may have been published or handled in the meantime.
        let Some(content) = store.parked_content(connection, id).await? else {
            return Ok(None);
        };
        let behind = match message.behind {
            0 => Vec::new(),
            _ => {
                store
                    .parked_behind(connection, &[number], MAX_SHOWN)
                    .await?
            }
        };
        let notes = store.parked_notes(connection, &message, MAX_SHOWN).await?;
        let list = store.consumer_list(connection).await?;
        list.names.show(&mut message.consumer);
        Ok(Some(ParkedDetails {
            failed_attempts: store.parked_attempts(connection, id).await?,
            notes,
            first_behind: behind
                .into_iter()
                .map(|(_, id)| ParkedId::new(id))
                .collect(),
            message,
            content,
        }))
    }
}

impl Service {
    /// The oldest messages that are not discarded, without their tenants.
    pub(crate) async fn oldest_parked(&self, limit: u32) -> Result<Vec<ParkedMessage>, Error> {
        let search = Search::of(self, ParkedFilter::new().parked().criteria, i64::MIN);
        search.bounded(true).list(limit).await
    }
}
