//! Reads whether consumers have finished with messages.

use std::collections::BTreeMap;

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
    fn key(&self) -> Option<&str> {
        self.key.as_deref().filter(|key| !key.contains('\0'))
    }

    /// If its content counts: its key, and the one that it gets if another event has that.
    fn keys(&self) -> impl Iterator<Item = String> {
        let both = self.key().zip(self.content.as_ref()).into_iter();
        both.flat_map(|(key, content)| [key.to_owned(), content.own_key(key)])
    }
}

impl Store {
    /// The argument of a statement, from pairs of a consumer's stored name and a message. A message with a content is replaced
    /// by the handled one that it duplicates, which takes one statement for each consumer.
    pub(super) async fn awaited_rows<'a>(
        &self,
        connection: &mut dyn Session,
        messages: &[(&'a str, &'a AwaitedMessage)],
    ) -> SqlResult<Value<'a>> {
        let mut compared = BTreeMap::<_, Vec<_>>::new();
        for (consumer, message) in messages.iter().filter(|one| one.1.content.is_some()) {
            compared
                .entry(*consumer)
                .or_default()
                .extend(message.keys());
        }
        let mut owners = BTreeMap::new();
        for (consumer, keys) in compared {
            let found = self.key_owners(connection, consumer, &keys).await?;
            owners.extend(
                found
                    .into_iter()
                    .map(|one| ((consumer, one.key.clone()), one)),
            );
        }
        let ids = messages.iter().map(|&(consumer, message)| {
            let mut found = message
                .keys()
                .filter_map(|key| owners.get(&(consumer, key)));
            let first = found.find(|owner| owner.has_content(message.content.as_ref()));
            first.map_or(message.id, |owner| owner.message_id)
        });
        let keys = messages
            .iter()
            .map(|one| one.1.key().filter(|_| one.1.content.is_none()));
        Ok(Value::Rows(vec![
            ("consumer", Value::texts(messages.iter().map(|one| one.0))),
            ("id", Value::Uuids(ids.collect())),
            ("key", Value::texts(keys)),
        ]))
    }

    /// Returns the outcome for each stored name of a consumer and message.
    pub(crate) async fn outcomes(
        &self,
        connection: &mut dyn Session,
        messages: &[(&str, &AwaitedMessage)],
    ) -> SqlResult<Vec<WaitOutcome>> {
        let query = self.sql.inbox_outcomes.query();
        let query = query.bind(self.awaited_rows(connection, messages).await?);
        let rows: Vec<(bool, bool)> = query.all(connection).await?;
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
