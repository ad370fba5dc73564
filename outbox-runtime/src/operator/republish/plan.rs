//! Counts the events of a run, and finds those that their aggregate has passed.
//!
//! The inbox has no aggregates, and the outbox has no index on them. So one pass collects the selected events that the
//! consumer lacks. A second one reads the later events of their aggregates, up to the end of the outbox.

use std::collections::{BTreeSet, HashMap};

use super::inbox::Received;
use super::run::{READING, Republish};
use crate::operator::operations::OperationError;
use crate::service::{Service, store_read};
use crate::store::{Error, EventCriteria, FoundEvent};

/// The number of events that one statement returns.
const PAGE: i64 = 5_000;
/// Maximum number of aggregates in a statement. With more, it returns the events of all.
const MAX_AGGREGATES: usize = 10_000;

/// What a run would do.
#[derive(Debug, Default)]
pub(super) struct Plan {
    /// The number of events that are not refused.
    pub(super) events: u64,
    pub(super) refused: u64,
    pub(super) duplicates: u64,
    /// The log ids of the passed events.
    pub(super) passed: BTreeSet<i64>,
    pub(super) inbox_unknown: bool,
    pub(super) waits_for_gap: bool,
}

/// The log ids of the events that the consumer lacks, in their order, by aggregate.
type Lacking = HashMap<(String, String), Vec<i64>>;

impl Republish {
    /// Plans the run for the selected events with log ids above `after`, up to `last`.
    pub(super) async fn plan(&self, mut after: i64, last: i64) -> Result<Plan, OperationError> {
        let criteria = self.handled_events().await?;
        let inbox = self.consumer_inbox().await?;
        let mut plan = Plan::default();
        let mut lacking = Lacking::new();
        plan.inbox_unknown = inbox.is_none();
        while after < last {
            let mut page = self.next_page(&criteria, &mut after, last, PAGE).await?;
            let found = page.len();
            page.retain(|event| !self.refuses(event));
            plan.events += page.len() as u64;
            plan.refused += (found - page.len()) as u64;
            let received = self.received(inbox, &page).await?.unwrap_or_default();
            plan.duplicates += received.handled.len() as u64;
            page.retain(|event| !received.contains(&event.message_id));
            for event in page {
                if let Some(aggregate) = event.aggregate {
                    lacking.entry(aggregate).or_default().push(event.id);
                }
            }
        }
        plan.passed = self.find_passed(inbox, lacking).await?;
        if let Some(inbox) = inbox.filter(|_| !plan.passed.is_empty()) {
            plan.waits_for_gap = inbox.waits_for_gap(&self.consumer).await?;
        }
        Ok(plan)
    }

    /// The number of these events that the consumer has handled; 0 without its inbox.
    pub(super) async fn count_duplicates(&self, events: &[FoundEvent]) -> Result<u64, Error> {
        let received = self.received(self.consumer_inbox().await?, events).await?;
        Ok(received.unwrap_or_default().handled.len() as u64)
    }

    async fn find_passed(
        &self,
        inbox: Option<&Service>,
        mut lacking: Lacking,
    ) -> Result<BTreeSet<i64>, Error> {
        let mut passed = BTreeSet::new();
        let Some(mut after) = lacking.values().flatten().copied().min() else {
            return Ok(passed);
        };
        let (_, last) = self.outbox_range().await?;
        let criteria = EventCriteria {
            aggregate_ids: (lacking.len() <= MAX_AGGREGATES)
                .then(|| lacking.keys().map(|(_, id)| id.clone()).collect()),
            ..EventCriteria::default()
        };
        while after < last && !lacking.is_empty() {
            let mut page = self.next_page(&criteria, &mut after, last, PAGE).await?;
            page.retain(|event| {
                event
                    .aggregate
                    .as_ref()
                    .is_some_and(|of| lacking.contains_key(of))
            });
            if let Some(received) = self.received(inbox, &page).await? {
                page.retain(|event| received.contains(&event.message_id));
            }
            for later in page {
                let Some(aggregate) = later.aggregate else {
                    continue;
                };
                let Some(ids) = lacking.get_mut(&aggregate) else {
                    continue;
                };
                let earlier = ids.partition_point(|&id| id < later.id);
                passed.extend(ids.drain(..earlier));
                if ids.is_empty() {
                    lacking.remove(&aggregate);
                }
            }
        }
        Ok(passed)
    }

    /// Reads up to `limit` events with one statement, and moves `after` behind the log ids that it has searched.
    pub(super) async fn next_page(
        &self,
        criteria: &EventCriteria,
        after: &mut i64,
        last: i64,
        limit: i64,
    ) -> Result<Vec<FoundEvent>, Error> {
        let request = self.request(criteria, *after, last, limit);
        let page = store_read!(self.service, READING, find_events(&request))?;
        let is_full = i64::try_from(page.len()) == Ok(limit);
        *after = page
            .last()
            .filter(|_| is_full)
            .map_or(request.up_to, |event| event.id);
        Ok(page)
    }

    /// The inbox of the consumer's group, if it is known.
    async fn consumer_inbox(&self) -> Result<Option<&Service>, Error> {
        if self.other_group.is_none() || self.service.consumer_group().await? == self.other_group {
            return Ok(Some(&self.service));
        }
        for inbox in &self.other_inboxes {
            if inbox.consumer_group().await? == self.other_group {
                return Ok(Some(inbox));
            }
        }
        Ok(None)
    }

    /// Which events the consumer has handled or parked; `None` without its inbox.
    async fn received(
        &self,
        inbox: Option<&Service>,
        events: &[FoundEvent],
    ) -> Result<Option<Received>, Error> {
        let Some(inbox) = inbox else { return Ok(None) };
        let ids: Vec<_> = events.iter().map(|event| event.message_id).collect();
        inbox.received(&self.consumer, &ids).await.map(Some)
    }
}
