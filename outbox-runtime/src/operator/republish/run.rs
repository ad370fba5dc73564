use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Bound, RangeBounds};
use std::sync::OnceLock;

use time::OffsetDateTime;
use uuid::Uuid;

use super::report::Republished;
use super::request::RepublishRequest;
use crate::domain::{REPEATED_EFFECTS, REPUBLISH_RUN, REPUBLISHED_FOR, REPUBLISHED_GROUP};
use crate::operator::note::Note;
use crate::operator::operations::OperationError;
use crate::service::{Service, store_read};
use crate::store::{Backend, Error, EventCriteria, EventRequest, EventsToCopy, FoundEvent, Signal};
use crate::unit_of_work::{Outbox, retry};

/// The number of events in a transaction.
const CHUNK: i64 = 500;
/// The number of ids that one statement searches. To find rare events, it would otherwise read the whole outbox.
const MAX_SEARCHED: i64 = 100_000;
pub(super) const READING: &str = "reading events to republish";

/// Publishes events of the outbox again, for one consumer. Default: all events that it handles.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::dead_letters::Note;
/// use time::OffsetDateTime;
///
/// # #[cfg(feature = "sqlx-sqlite")]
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
pub struct Republish {
    pub(super) service: Service,
    pub(super) consumer: String,
    /// Its name in the tables, once that was read. It stays empty for a consumer of another service.
    stored_name: OnceLock<String>,
    /// The consumer group, if the consumer belongs to another service.
    pub(super) other_group: Option<String>,
    /// The databases in which to find the inbox of that group.
    pub(super) other_inboxes: Vec<Service>,
    allows_repeated_effects: bool,
    skips_passed: bool,
    /// The ids of the passed events. `None` before the first chunk.
    passed: Option<BTreeSet<i64>>,
    criteria: EventCriteria,
    /// The id of the last event that was processed.
    after: i64,
    /// The id of the last event to process.
    pub(super) up_to: i64,
    /// The id of the run in the notes.
    run: Uuid,
    so_far: Republished,
}

impl<DB: Backend> Outbox<DB> {
    /// Publishes events again that the broker has lost, for one consumer. See the module
    /// [`republish`](crate::republish).
    ///
    /// Choose the events with the methods of [`Republish`], and call [`Republish::finish`].
    pub fn republish(&self, consumer: impl Into<String>) -> Republish {
        Republish::new(&self.inner, &RepublishRequest::new(consumer))
    }
}

impl Republish {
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
        (self.after, self.up_to) = after_and_up_to(&positions);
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
    ///
    /// The consumer still skips [duplicates](Republished::duplicates): events whose keys are in its inbox.
    pub fn allow_repeated_effects(mut self) -> Self {
        self.allows_repeated_effects = true;
        self
    }

    /// Leaves out the events that their aggregate has [passed](Republished::passed) when the run begins.
    ///
    /// For a consumer of another service, also call [`with_inbox_of`](Self::with_inbox_of). Otherwise, only the newest
    /// event of each aggregate is republished.
    pub fn skip_passed(mut self) -> Self {
        self.skips_passed = true;
        self
    }

    /// Adds the database of another service. If it has the group of [`of_other_service`](Self::of_other_service), its
    /// inbox shows which events are [duplicates](Republished::duplicates) or [passed](Republished::passed). It is only
    /// read.
    pub fn with_inbox_of<Other: Backend>(mut self, service: &Outbox<Other>) -> Self {
        self.other_inboxes.push(service.inner.service.clone());
        self
    }

    /// Counts what [`finish`](Self::finish) would do, without doing it.
    ///
    /// # Errors
    /// The errors of [`next_chunk`](Self::next_chunk).
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn dry_run(&self) -> Result<Republished, OperationError> {
        self.dry_run_newest(u64::MAX).await
    }

    /// Republishes the next events, up to 500, in one transaction. Returns the totals so far, and `None` when no
    /// events are left.
    ///
    /// The note is stored in `outbox_operator_note` for each event.
    ///
    /// # Errors
    /// [`OperationError::UnknownConsumer`], or [`OperationError::Store`] if the database fails. The next call repeats
    /// the failed chunk. If the connection was lost during its commit, its events may be published twice. The consumer
    /// recognises the duplicates.
    ///
    /// # Cancel safety
    /// Cancel safe: a chunk is committed as a whole or not at all, and the next call processes it again.
    pub async fn next_chunk(&mut self, note: &Note) -> Result<Option<Republished>, OperationError> {
        let mut events = self.find_events().await?;
        let Some(last) = events.last().map(|event| event.id) else {
            return Ok(None);
        };
        let found = events.len();
        events.retain(|event| !self.refuses(event));
        let refused = (found - events.len()) as u64;
        let is_passed = |id: i64| self.passed.as_ref().is_some_and(|all| all.contains(&id));
        let passed = events.iter().filter(|event| is_passed(event.id)).count() as u64;
        events.retain(|event| !self.skips_passed || !is_passed(event.id));
        // Before the copies exist, because a handled copy has the same inbox row.
        let duplicates = self.count_duplicates(&events).await?;
        let ids: Vec<i64> = events.iter().map(|event| event.id).collect();
        if !ids.is_empty() {
            let copied = retry(|| self.copy_events(&ids, note)).await?;
            self.so_far.events += copied;
        }
        self.so_far.refused += refused;
        self.so_far.duplicates += duplicates;
        match self.skips_passed {
            true => self.so_far.skipped += passed,
            false => self.so_far.passed += passed,
        }
        self.so_far.position = Some(last);
        self.after = last;
        tracing::info!(
            target: "outbox_runtime::republish::run",
            run = %self.run,
            operator = note.operator(),
            consumer = self.consumer,
            events = self.so_far.events,
            refused = self.so_far.refused,
            duplicates = self.so_far.duplicates,
            passed = self.so_far.passed,
            skipped = self.so_far.skipped,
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
    pub async fn finish(mut self, note: &Note) -> Result<Republished, OperationError> {
        while self.next_chunk(note).await?.is_some() {}
        Ok(self.so_far)
    }
}

/// The position before the first one of a range, and its last one.
fn after_and_up_to(positions: &impl RangeBounds<i64>) -> (i64, i64) {
    let after = match positions.start_bound() {
        Bound::Included(first) => first.saturating_sub(1),
        Bound::Excluded(after) => *after,
        Bound::Unbounded => i64::MIN,
    };
    match positions.end_bound() {
        Bound::Included(last) => (after, *last),
        Bound::Excluded(end) => (after, end.saturating_sub(1)),
        Bound::Unbounded => (after, i64::MAX),
    }
}

impl Republish {
    pub(super) fn new(service: &Service, request: &RepublishRequest) -> Self {
        let (aggregate_type, aggregate_id) = request.aggregate.clone().unzip();
        let (after, up_to) = after_and_up_to(&request.positions);
        Self {
            service: service.clone(),
            consumer: request.consumer.clone(),
            stored_name: OnceLock::new(),
            other_group: request.group.clone(),
            other_inboxes: Vec::new(),
            allows_repeated_effects: request.allow_repeated_effects,
            skips_passed: request.skip_passed,
            passed: None,
            criteria: EventCriteria {
                event_types: request.event_types.clone(),
                aggregate_type,
                aggregate_id,
                aggregate_ids: None,
                since: request.since,
                before: request.before,
            },
            after,
            up_to,
            run: service.clock.new_id(),
            so_far: Republished::default(),
        }
    }

    pub(crate) async fn dry_run_newest(
        &self,
        positions: u64,
    ) -> Result<Republished, OperationError> {
        let (start, last) = self.existing_events().await?;
        let after = start.max(last.saturating_sub_unsigned(positions));
        let plan = self.plan(after, last).await?;
        let passed = plan.passed.len() as u64;
        let skipped = if self.skips_passed { passed } else { 0 };
        Ok(Republished {
            events: plan.events - skipped,
            refused: plan.refused,
            duplicates: plan.duplicates,
            passed: passed - skipped,
            skipped,
            inbox_unknown: plan.inbox_unknown,
            waits_for_gap: plan.waits_for_gap,
            position: None,
            unsearched: after.abs_diff(start),
        })
    }

    /// The next events. The first call also finds the passed ones, before any copy has an effect.
    async fn find_events(&mut self) -> Result<Vec<FoundEvent>, OperationError> {
        // The run must end although new events arrive.
        (self.after, self.up_to) = self.existing_events().await?;
        if self.passed.is_none() {
            let plan = self.plan(self.after, self.up_to).await?;
            self.so_far.waits_for_gap = plan.waits_for_gap;
            (self.passed, self.so_far.inbox_unknown) = (Some(plan.passed), plan.inbox_unknown);
        }
        let criteria = self.handled_events().await?;
        while self.after < self.up_to {
            let mut searched = self.after;
            let found = self
                .next_page(&criteria, &mut searched, self.up_to, CHUNK)
                .await?;
            if !found.is_empty() {
                return Ok(found);
            }
            self.after = searched;
        }
        Ok(Vec::new())
    }

    pub(super) const fn refuses(&self, event: &FoundEvent) -> bool {
        event.may_repeat && !self.allows_repeated_effects
    }

    /// The ids of the oldest and the newest event.
    pub(super) async fn outbox_range(&self) -> Result<(i64, i64), Error> {
        store_read!(self.service, READING, event_range())
    }

    /// The range of ids to process, limited to the events that exist: above the first one, up to the second one.
    pub(super) async fn existing_events(&self) -> Result<(i64, i64), Error> {
        let (first, last) = self.outbox_range().await?;
        let after = self.after.max(first.saturating_sub(1));
        Ok((after, self.up_to.min(last)))
    }

    /// Requests events behind `after`, in a part of the range that one statement can search.
    pub(super) fn request<'a>(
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
                None => Some(self.stored_name()),
            },
        }
    }

    /// The name that all releases of a renamed consumer know.
    fn stored_name(&self) -> &str {
        self.stored_name.get().unwrap_or(&self.consumer)
    }

    /// The criteria, limited to the event types that the consumer handles, if it belongs to this service.
    pub(super) async fn handled_events(&self) -> Result<EventCriteria, OperationError> {
        let mut criteria = self.criteria.clone();
        if self.other_group.is_some() {
            return Ok(criteria);
        }
        let list = store_read!(self.service, READING, consumer_list())?;
        let handlers = || list.current().map(|handler| &handler.key);
        let stored = list.names.stored(&self.consumer);
        let stored = self.stored_name.get_or_init(|| stored.to_owned());
        let own = handlers().filter(|key| key.consumer == *stored);
        let handled: BTreeSet<&str> = own.map(|key| key.event_type.as_str()).collect();
        if handled.is_empty() {
            let known = handlers().map(|key| &key.consumer);
            return Err(OperationError::unknown_consumer(
                &self.consumer,
                &list,
                known,
            ));
        }
        match &mut criteria.event_types {
            Some(wanted) => wanted.retain(|name| handled.contains(name.as_str())),
            None => criteria.event_types = Some(handled.into_iter().map(Into::into).collect()),
        }
        Ok(criteria)
    }

    /// Adds events to the end of the outbox, in one transaction with the notes.
    async fn copy_events(&self, ids: &[i64], note: &Note) -> Result<u64, Error> {
        let store = &*self.service.store;
        let mut transaction = self.service.begin_write().await?;
        let connection = transaction.connection();
        let group = match &self.other_group {
            Some(group) => Some(group.clone()),
            None => {
                let list = store.consumer_list(connection).await;
                list.map_err(Error::database(READING))?.group
            }
        };
        let group = group.unwrap_or_else(|| self.service.name().to_owned());
        let mut headers = BTreeMap::from([
            (REPUBLISHED_FOR.to_owned(), self.stored_name().to_owned()),
            (REPUBLISHED_GROUP.to_owned(), group),
            (REPUBLISH_RUN.to_owned(), self.run.to_string()),
        ]);
        if self.allows_repeated_effects {
            headers.insert(REPEATED_EFFECTS.to_owned(), "allowed".to_owned());
        }
        let events = EventsToCopy {
            ids,
            consumer: self.stored_name(),
            headers: &headers,
            note: note.row(self.run),
        };
        let copied = store
            .copy_events(connection, &events)
            .await
            .map_err(Error::database("republishing events"))?;
        transaction.commit().await?;
        // A command can exit right after this.
        self.service.signal_now(Signal::Events).await;
        Ok(copied)
    }
}
