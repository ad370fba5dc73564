//! Finds the messages of a filter in steps. Each step uses the most selective condition to find candidates, and checks
//! the whole filter only for them. See `docs/decisions/parked-search.md`.

use super::error::{DeadLetterError, READING};
use super::filter::ParkedFilter;
use crate::store::{Backend, ConsumerNames, Criteria, Error, ParkedMessage, ParkedRequest};
use crate::unit_of_work::Outbox;

/// Maximum number of candidates in a step.
const MAX_STEP: u32 = 500;

pub(super) struct Search<'a, DB: Backend> {
    outbox: &'a Outbox<DB>,
    criteria: Criteria,
    /// The position of the last candidate. `None` at the end.
    after: Option<i64>,
    /// The number of candidates in the next step. A short page starts with few.
    step: u32,
}

impl<'a, DB: Backend> Search<'a, DB> {
    pub(super) fn new(
        outbox: &'a Outbox<DB>,
        filter: &'a ParkedFilter,
        after: i64,
    ) -> Result<Self, DeadLetterError> {
        filter.check()?;
        Ok(Self {
            outbox,
            criteria: filter.criteria.clone(),
            after: Some(after),
            step: MAX_STEP,
        })
    }

    pub(super) async fn list(mut self, limit: u32) -> Result<Vec<ParkedMessage>, Error> {
        let (mut connection, store) = (self.outbox.connection().await?, &self.outbox.inner.store);
        let names = use_stored_name(self.outbox, &mut connection, &mut self.criteria).await;
        let names = names.map_err(Error::database(READING))?;
        self.step = limit.min(MAX_STEP);
        let (mut messages, mut limit) = (Vec::new(), i64::from(limit));
        while limit > 0
            && let Some(ids) = self.next_candidates(&mut connection).await?
        {
            let request = ParkedRequest {
                limit,
                ids: &ids,
                criteria: &self.criteria,
            };
            let found = store
                .list_parked(&mut connection, &request)
                .await
                .map_err(Error::database(READING))?;
            limit -= i64::try_from(found.len()).unwrap_or(limit);
            messages.extend(found);
        }
        for message in &mut messages {
            names.show(&mut message.consumer);
        }
        Ok(messages)
    }

    pub(super) async fn count(mut self, ceiling: i64) -> Result<u64, Error> {
        let (mut connection, store) = (self.outbox.connection().await?, &self.outbox.inner.store);
        let names = use_stored_name(self.outbox, &mut connection, &mut self.criteria).await;
        names.map_err(Error::database(READING))?;
        let mut count = 0;
        while count < ceiling
            && let Some(ids) = self.next_candidates(&mut connection).await?
        {
            let request = ParkedRequest {
                limit: ceiling - count,
                ids: &ids,
                criteria: &self.criteria,
            };
            count += store
                .count_parked(&mut connection, &request)
                .await
                .map_err(Error::database(READING))?;
        }
        Ok(count.unsigned_abs())
    }

    /// The candidates of the lookup that gets furthest.
    async fn next_candidates(
        &mut self,
        connection: &mut DB::Connection,
    ) -> Result<Option<Vec<i64>>, Error> {
        let Some(after) = self.after else {
            return Ok(None);
        };
        let store = &self.outbox.inner.store;
        let mut best = Vec::new();
        for lookup in self.criteria.lookups() {
            let found = store
                .parked_candidates(connection, lookup, after, self.step.into())
                .await
                .map_err(Error::database(READING))?;
            if found.len() < self.step as usize {
                (self.after, best) = (None, found);
                break;
            }
            let last = found.last().map(|&(position, _)| position);
            if last > self.after {
                (self.after, best) = (last, found);
            }
        }
        self.step = MAX_STEP;
        let ids = best.into_iter().filter_map(|(_, id)| id);
        Ok(Some(ids.filter(|&id| id > after).collect()))
    }
}

/// Replaces the consumer of the criteria by its stored name. Returns the names of all renamed consumers.
pub(super) async fn use_stored_name<DB: Backend>(
    outbox: &Outbox<DB>,
    connection: &mut DB::Connection,
    criteria: &mut Criteria,
) -> Result<ConsumerNames, sqlx::Error> {
    let list = outbox.inner.store.consumer_list(connection).await?;
    if let Some(consumer) = &mut criteria.consumer {
        *consumer = list.names.stored(consumer).to_owned();
    }
    Ok(list.names)
}
