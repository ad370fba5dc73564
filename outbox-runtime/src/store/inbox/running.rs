//! The handlers and external calls that have been running for some seconds. See `docs/decisions/jobs.md`.

use std::time::Duration;

use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::MessageId;
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{Session, SqlResult, Store};

/// A message whose handler or external call has been running for more than 5 seconds, in the
/// [`Status`](crate::inspect::Status).
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct RunningMessage {
    /// The consumer.
    pub consumer: String,
    /// The message id.
    pub message_id: MessageId,
    /// The event type.
    pub event_type: String,
    /// The name of the external call; `None` if the handler runs.
    pub call: Option<String>,
    /// The host name and the process id.
    pub process: String,
    /// The time since this attempt began.
    pub running_for: Duration,
    /// Whether it runs within the timeout of a call or one that the handler has set. It does not count for a delay then.
    /// Only a first attempt can be on time, or one of the first three of a call with a timeout above 30 seconds.
    pub is_on_time: bool,
    #[serde(skip)]
    pub(crate) instance: Uuid,
    /// The age of its event, if the message is not parked.
    #[serde(skip)]
    pub(crate) event_age: Option<Duration>,
}

impl RunningMessage {
    /// Whether it is on time, and explains why a reader of the outbox has not passed an event whose age was read before.
    pub(crate) fn holds_back(&self, age: Duration) -> bool {
        self.is_on_time && self.precedes(age)
    }

    /// Whether it is not parked, and its event has at least this age.
    pub(crate) fn precedes(&self, age: Duration) -> bool {
        // The databases round the two ages differently.
        self.event_age.map(|own| own + Duration::from_millis(10)) >= Some(age)
    }
}

/// Running messages. Consumers have their stored names.
impl Store {
    queries! {
        pub(crate) fn running_messages() -> Vec<RunningMessage> = running_read.all;
    }

    /// Replaces the rows of an instance. Each message has the time of its event, unless it is parked.
    pub(crate) async fn store_running(
        &self,
        connection: &mut dyn Session,
        instance: Uuid,
        messages: &[(RunningMessage, Option<OffsetDateTime>)],
    ) -> SqlResult<()> {
        let clear = self.sql.running_clear.bind(instance);
        clear.run(connection).await?;
        for (one, occurred_at) in messages {
            let add = self.sql.running_add.bind(instance);
            add.bind(&one.consumer)
                .bind(one.message_id.as_uuid())
                .bind(&one.event_type)
                .bind(&one.call)
                .bind(one.is_on_time)
                .bind(*occurred_at)
                .bind(one.running_for)
                .run(connection)
                .await?;
        }
        Ok(())
    }
}

// A row of `running_read.sql`.
from_row!(RunningMessage {
    instance,
    process,
    consumer,
    message_id,
    event_type,
    call,
    is_on_time,
    event_age,
    running_for,
});
