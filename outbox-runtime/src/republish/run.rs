use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::{Bound, RangeBounds};

use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use super::error::RepublishError;
use crate::dead_letters::Note;
use crate::domain::{REPEATED_EFFECTS, REPUBLISH_RUN, REPUBLISHED_FOR, REPUBLISHED_GROUP};
use crate::store::{Backend, Error, EventCriteria, EventRequest, EventsToCopy, NoteRow, Signal};
use crate::unit_of_work::Outbox;

/// The number of events in a transaction.
const CHUNK: i64 = 500;
/// The number of ids that one statement searches. To find rare events, it would otherwise read the whole outbox.
const MAX_SEARCHED: i64 = 100_000;
const READING: &str = "reading events to republish";

/// Publishes events of the outbox again, for one consumer. Default: all events that it handles.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::dead_letters::Note;
/// use time::OffsetDateTime;
///
/// # #[cfg(feature = "sqlite")]
/// async fn repeat_lost_payments(
///     outbox: &Outbox<sqlx::Sqlite>,
///     outage: std::ops::Range<OffsetDateTime>,
/// ) -> Result<(), Box<dyn std::error::Error>> {
///     let lost = outbox
///         .republish("payments.charge")
///         .of_other_service("payments")
///         .event_types(["OrderPlaced"])
///         .since(outage.start)
///         .before(outage.end);
///     println!("{}", lost.dry_run().await?);
///     let note = Note::new("ada", "the stream was full, see incident 4711")?;
///     println!("{}", lost.finish(&note).await?);
///     Ok(())
/// }
/// ```
#[derive(Debug)]
#[must_use = "a `Republish` does nothing until you call `finish` or `next_chunk`"]
pub struct Republish<DB: Backend> {
    outbox: Outbox<DB>,
    consumer: String,
    /// The consumer group, if the consumer belongs to another service.
    other_group: Option<String>,
    allows_repeated_effects: bool,
    criteria: EventCriteria,
    /// The id of the last event that was processed.
    after: i64,
    /// The id of the last event to process.
    up_to: i64,
    /// The id of the run in the notes.
    run: Uuid,
    so_far: Republished,
}

/// What a run has done, or would do. `Display` prints, for example, "745 republished, 3 refused".
///
/// [`Republish`] has an example.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Republished {
    /// The number of events that were republished.
    pub events: u64,
    /// The number of events that were refused, because an operator has discarded them or the inbox may have removed
    /// their keys.
    pub refused: u64,
    /// The log id of the last processed event: its id in `outbox_message`. To continue after an
    /// interruption, pass the ids after it to [`Republish::positions`]. `None` in a dry run.
    pub position: Option<i64>,
    /// The number of older log ids that [`Republish::dry_run_newest`] did not search. Otherwise 0.
    pub unsearched: u64,
}

impl<DB: Backend> Outbox<DB> {
    /// Publishes events again that the broker has lost, for one consumer. See the module
    /// [`republish`](crate::republish).
    ///
    /// Choose the events with the methods of [`Republish`], and call [`Republish::finish`].
    pub fn republish(&self, consumer: impl Into<String>) -> Republish<DB> {
        Republish {
            outbox: self.clone(),
            consumer: consumer.into(),
            other_group: None,
            allows_repeated_effects: false,
            criteria: EventCriteria::default(),
            after: i64::MIN,
            up_to: i64::MAX,
            run: self.inner.clock.new_id(),
            so_far: Republished::default(),
        }
    }
}

impl<DB: Backend> Republish<DB> {
    /// Only events of these types. Types that the consumer does not handle are left out, unless it belongs to another
    /// service.
    pub fn event_types(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.criteria.event_types = Some(names.into_iter().map(Into::into).collect());
        self
    }

    /// Only events of this aggregate.
    pub fn aggregate(
        mut self,
        aggregate_type: impl Into<String>,
        aggregate_id: impl Into<String>,
    ) -> Self {
        self.criteria.aggregate_type = Some(aggregate_type.into());
        self.criteria.aggregate_id = Some(aggregate_id.into());
        self
    }

    /// Only events that occurred at this time or later, by the database's clock.
    pub fn since(mut self, time: impl Into<OffsetDateTime>) -> Self {
        self.criteria.since = Some(time.into());
        self
    }

    /// Only events that occurred before this time, by the database's clock.
    pub fn before(mut self, time: impl Into<OffsetDateTime>) -> Self {
        self.criteria.before = Some(time.into());
        self
    }

    /// Only events with these log ids: their ids in `outbox_message`.
    pub fn positions(mut self, positions: impl RangeBounds<i64>) -> Self {
        self.after = match positions.start_bound() {
            Bound::Included(first) => first.saturating_sub(1),
            Bound::Excluded(after) => *after,
            Bound::Unbounded => i64::MIN,
        };
        self.up_to = match positions.end_bound() {
            Bound::Included(last) => *last,
            Bound::Excluded(end) => end.saturating_sub(1),
            Bound::Unbounded => i64::MAX,
        };
        self
    }

    /// Republishes for a consumer of another service. `group` is its consumer group: the service's name, unless
    /// [`ConsumerOptions::group`](crate::inbox::ConsumerOptions::group) sets another one.
    ///
    /// The names are not checked: if no service has the consumer, all skip the events. This database does not know the
    /// inbox of the other service. So only events are refused that were discarded before they were published. The
    /// consumer makes events that it may have handled before dead letters.
    pub fn of_other_service(mut self, group: impl Into<String>) -> Self {
        self.other_group = Some(group.into());
        self
    }

    /// Republishes events even if an operator has discarded them or the inbox may have removed their keys.
    ///
    /// If the consumer has handled such an event before, **it handles it a second time**. Use it only if you know that
    /// it has not, or if its effect can be repeated.
    pub fn allow_repeated_effects(mut self) -> Self {
        self.allows_repeated_effects = true;
        self
    }

    /// The id of this run, which its notes and the events have.
    pub fn id(&self) -> Uuid {
        self.run
    }

    /// Counts what [`finish`](Self::finish) would do, without doing it.
    ///
    /// # Errors
    /// The errors of [`next_chunk`](Self::next_chunk).
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn dry_run(&self) -> Result<Republished, RepublishError> {
        self.dry_run_newest(u64::MAX).await
    }

    /// Like [`dry_run`](Self::dry_run), but searches only the newest log ids, so it is quick on a large outbox.
    /// [`Republished::unsearched`] counts the others. [`finish`](Self::finish) still searches all.
    ///
    /// # Errors
    /// The errors of [`next_chunk`](Self::next_chunk).
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn dry_run_newest(&self, positions: u64) -> Result<Republished, RepublishError> {
        let mut connection = self.outbox.connection().await?;
        let criteria = self.handled_events(&mut connection).await?;
        let (start, last) = self.existing_events(&mut connection).await?;
        let mut after = start.max(last.saturating_sub_unsigned(positions));
        let mut planned = Republished {
            unsearched: after.abs_diff(start),
            ..Republished::default()
        };
        while after < last {
            let request = self.request(&criteria, after, last, i64::MAX);
            let counted = DB::count_events(&mut connection, &self.outbox.inner.queries, &request);
            let (all, refused) = counted.await.map_err(Error::database(READING))?;
            let refused = match self.allows_repeated_effects {
                true => 0,
                false => refused,
            };
            planned.events += (all - refused).unsigned_abs();
            planned.refused += refused.unsigned_abs();
            after = request.up_to;
        }
        Ok(planned)
    }

    /// Leaves out the events that are committed from now on. Call it before a dry run that an operator confirms.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn exclude_later_events(&mut self) -> Result<(), Error> {
        let mut connection = self.outbox.connection().await?;
        (_, self.up_to) = self.existing_events(&mut connection).await?;
        Ok(())
    }

    /// Republishes the next events, up to 500, in one transaction. Returns the totals so far, and `None` when no
    /// events are left.
    ///
    /// The note is stored in `outbox_operator_note` for each event.
    ///
    /// # Errors
    /// [`RepublishError::UnknownConsumer`], or [`RepublishError::Store`] if the database fails. The next call repeats
    /// the failed chunk. If the connection was lost during its commit, its events may be published twice. The consumer
    /// recognises the duplicates.
    ///
    /// # Cancel safety
    /// Cancel safe: a chunk is committed as a whole or not at all, and the next call processes it again.
    pub async fn next_chunk(&mut self, note: &Note) -> Result<Option<Republished>, RepublishError> {
        let events = self.find_events().await?;
        let Some(&(last, _)) = events.last() else {
            return Ok(None);
        };
        let allows_all = self.allows_repeated_effects;
        let ids = events.iter();
        let ids = ids.filter(|(_, is_refused)| allows_all || !is_refused);
        let ids: Vec<i64> = ids.map(|&(id, _)| id).collect();
        if !ids.is_empty() {
            let copied = self.outbox.retry(|| self.copy_events(&ids, note)).await?;
            self.so_far.events += copied;
        }
        self.so_far.refused += u64::try_from(events.len() - ids.len()).unwrap_or_default();
        self.so_far.position = Some(last);
        self.after = last;
        tracing::info!(
            run = %self.run,
            operator = note.operator(),
            consumer = self.consumer,
            events = self.so_far.events,
            refused = self.so_far.refused,
            position = last,
            "an operator republishes events"
        );
        Ok(Some(self.so_far))
    }

    /// Republishes all events.
    ///
    /// # Errors
    /// The errors of [`next_chunk`](Self::next_chunk). Earlier chunks stay committed.
    ///
    /// # Cancel safety
    /// Cancel safe: each chunk is committed as a whole or not at all. A new run republishes the finished chunks again,
    /// unless you pass the ids after them to [`positions`](Self::positions). The consumer recognises the duplicates.
    pub async fn finish(mut self, note: &Note) -> Result<Republished, RepublishError> {
        while self.next_chunk(note).await?.is_some() {}
        Ok(self.so_far)
    }

    /// The ids of the next events, and whether each is refused.
    async fn find_events(&mut self) -> Result<Vec<(i64, bool)>, RepublishError> {
        let mut connection = self.outbox.connection().await?;
        let criteria = self.handled_events(&mut connection).await?;
        // The run must end although new events arrive.
        (self.after, self.up_to) = self.existing_events(&mut connection).await?;
        while self.after < self.up_to {
            let request = self.request(&criteria, self.after, self.up_to, CHUNK);
            let found = DB::find_events(&mut connection, &self.outbox.inner.queries, &request);
            let found = found.await.map_err(Error::database(READING))?;
            if !found.is_empty() {
                return Ok(found);
            }
            self.after = request.up_to;
        }
        Ok(Vec::new())
    }

    /// The range of ids to process, limited to the events that exist: above the first one, up to the second one.
    async fn existing_events(&self, connection: &mut DB::Connection) -> Result<(i64, i64), Error> {
        let (first, last) = DB::event_range(connection, &self.outbox.inner.queries)
            .await
            .map_err(Error::database(READING))?;
        let after = self.after.max(first.saturating_sub(1));
        Ok((after, self.up_to.min(last)))
    }

    /// Requests events behind `after`, in a part of the range that one statement can search.
    fn request<'a>(
        &'a self,
        criteria: &'a EventCriteria,
        after: i64,
        last: i64,
        limit: i64,
    ) -> EventRequest<'a> {
        EventRequest {
            criteria,
            after,
            up_to: after.saturating_add(MAX_SEARCHED).min(last),
            limit,
            consumer: match self.other_group {
                Some(_) => None,
                None => Some(&self.consumer),
            },
        }
    }

    /// The criteria, limited to the event types that the consumer handles, if it belongs to this service.
    async fn handled_events(
        &self,
        connection: &mut DB::Connection,
    ) -> Result<EventCriteria, RepublishError> {
        let mut criteria = self.criteria.clone();
        if self.other_group.is_some() {
            return Ok(criteria);
        }
        let list = DB::consumer_list(connection, &self.outbox.inner.queries)
            .await
            .map_err(Error::database(READING))?;
        let handlers = || list.current().map(|handler| &handler.key);
        let own = handlers().filter(|key| key.consumer == self.consumer);
        let handled: BTreeSet<&str> = own.map(|key| key.event_type.as_str()).collect();
        if handled.is_empty() {
            let known: BTreeSet<&String> = handlers().map(|key| &key.consumer).collect();
            return Err(RepublishError::UnknownConsumer {
                consumer: self.consumer.clone(),
                known: known.into_iter().cloned().collect(),
            });
        }
        match &mut criteria.event_types {
            Some(wanted) => wanted.retain(|name| handled.contains(name.as_str())),
            None => criteria.event_types = Some(handled.into_iter().map(Into::into).collect()),
        }
        Ok(criteria)
    }

    /// Adds events to the end of the outbox, in one transaction with the notes.
    async fn copy_events(&self, ids: &[i64], note: &Note) -> Result<u64, Error> {
        let queries = &self.outbox.inner.queries;
        let mut transaction = self.outbox.begin_write().await?;
        let connection = transaction.connection();
        let group = match &self.other_group {
            Some(group) => Some(group.clone()),
            None => {
                let list = DB::consumer_list(connection, queries).await;
                list.map_err(Error::database(READING))?.group
            }
        };
        let group = group.unwrap_or_else(|| self.outbox.service().to_owned());
        let mut headers = BTreeMap::from([
            (REPUBLISHED_FOR.to_owned(), self.consumer.clone()),
            (REPUBLISHED_GROUP.to_owned(), group),
            (REPUBLISH_RUN.to_owned(), self.run.to_string()),
        ]);
        if self.allows_repeated_effects {
            headers.insert(REPEATED_EFFECTS.to_owned(), "allowed".to_owned());
        }
        let events = EventsToCopy {
            ids,
            consumer: &self.consumer,
            headers: &headers,
            note: NoteRow {
                run: self.run,
                operator: note.operator(),
                reason: note.reason(),
            },
        };
        let copied = DB::copy_events(connection, queries, &events)
            .await
            .map_err(Error::database("republishing events"))?;
        transaction.commit().await?;
        // A command can exit right after this.
        self.outbox.signal_now(Signal::Events).await;
        Ok(copied)
    }
}

impl fmt::Display for Republished {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} republished, {} refused", self.events, self.refused)?;
        match self.refused {
            0 => Ok(()),
            _ => f.write_str(", which were discarded or may have been handled"),
        }
    }
}
