//! Reads whether consumers have finished with messages.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::domain::Content;
use crate::store::{Session, SqlResult, Store, Value};

/// The result of [`Outbox::wait_until_handled`](crate::Outbox::wait_until_handled). None of them undoes the commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[must_use = "the consumer's changes are only visible after `Handled`"]
#[non_exhaustive]
pub enum WaitOutcome {
    /// The consumer has handled each event, or skips it as a duplicate, as late, as expired or as a cancelled job.
    Handled,
    /// An event is a dead letter, waits behind one, was discarded, or has had its final failure. A dead letter can still be
    /// handled after a requeue.
    Failed,
    /// The timeout has passed first.
    Pending,
    /// The unit of work has raised no event for which the consumer has a handler. Scheduled events don't count.
    NoEvents,
}

/// A message to look up in the inbox. Answers of requests and handles of jobs store it, so its JSON must stay readable.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AwaitedMessage {
    /// Finds the inbox row even if the worker's release builds another key.
    pub(crate) id: Uuid,
    /// The idempotency key, if the row of another message can make this one a duplicate.
    pub(crate) key: Option<String>,
    /// The content that such a message must have.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) content: Option<Content>,
}

impl AwaitedMessage {
    /// A deserialized key with NUL would fail the statement for all messages.
    pub(super) fn key(&self) -> Option<&str> {
        self.key.as_deref().filter(|key| !key.contains('\0'))
    }

    /// The argument of a statement, from pairs of a consumer's stored name and a message, and a key for each.
    pub(super) fn rows<'a>(
        messages: &[(&'a str, &Self)],
        keys: impl Iterator<Item = Option<&'a str>>,
    ) -> Value<'a> {
        let ids = messages.iter().map(|one| one.1.id).collect();
        Value::Rows(vec![
            ("consumer", Value::texts(messages.iter().map(|one| one.0))),
            ("id", Value::Uuids(ids)),
            ("key", Value::texts(keys)),
        ])
    }
}

impl Store {
    /// Returns the outcome for each stored name of a consumer and message, with one statement.
    pub(crate) async fn outcomes(
        &self,
        connection: &mut dyn Session,
        messages: &[(&str, &AwaitedMessage)],
    ) -> SqlResult<Vec<WaitOutcome>> {
        let keys = messages.iter().map(|one| one.1.key());
        let query = self
            .sql
            .inbox_outcomes
            .bind(AwaitedMessage::rows(messages, keys));
        let found: Vec<(Option<String>, bool, bool)> = query.all(connection).await?;
        let mut rows = Vec::with_capacity(found.len());
        for ((content, is_handled, is_dead), (_, message)) in found.into_iter().zip(messages) {
            let stored = content.map(|text| (!text.is_empty()).then_some(Content(text)));
            let is_duplicate = stored.is_some_and(|stored| {
                Content::are_equal(message.content.as_ref(), stored.as_ref())
            });
            rows.push((is_handled || is_duplicate, is_dead));
        }
        let rows = rows
            .into_iter()
            .zip(messages.iter().map(|(name, one)| (*name, one.id)));
        // A final failure has an inbox row too.
        let both = rows.clone().filter(|(row, _)| *row == (true, true));
        let both = Vec::from_iter(both.map(|(_, (_, id))| id));
        let failed = self.final_failures(connection, &both).await?;
        let outcome = |(row, message)| match row {
            _ if failed.iter().any(|one| (&*one.0, one.1) == message) => WaitOutcome::Failed,
            (true, _) => WaitOutcome::Handled,
            (false, true) => WaitOutcome::Failed,
            (false, false) => WaitOutcome::Pending,
        };
        Ok(rows.map(outcome).collect())
    }
}
