//! Finds the messages of a filter in steps. Each step uses the most selective condition to find candidates, and checks
//! the whole filter only for them. See `docs/decisions/parked-search.md`.

use futures_util::future::BoxFuture;

use super::READING;
use super::filter::ParkedFilter;
use crate::domain::Tenants;
use crate::operator::operations::OperationError;
use crate::operator::tenants::no_tenants;
use crate::service::Service;
use crate::store::{
    ConsumerNames, Criteria, Error, ParkedMessage, ParkedRequest, Session, SqlResult, Store,
};

/// Maximum number of candidates in a step.
const MAX_STEP: u32 = 500;
/// The number of lanes that a step reads beyond its end. If two instances park messages of a lane at the same moment,
/// the lane can have the position of the second, although the first is the dead letter.
const LOOK_AHEAD: u32 = 200;
/// Maximum number of steps of a bounded search.
const MAX_STEPS: u32 = 20;
/// Maximum number of messages that a bounded search reads for a condition without an index.
const MAX_SCANNED: i64 = 100_000;

/// The id of a message, and its last error.
pub(super) type LastError = (i64, Option<String>);
/// Reads the rows of the candidates that match.
type Query<T> = for<'a> fn(
    &'a Store,
    &'a mut dyn Session,
    &'a ParkedRequest<'a>,
) -> BoxFuture<'a, sqlx::Result<Vec<T>>>;

pub(super) struct Search<'a> {
    service: &'a Service,
    criteria: Criteria,
    /// The tenant of the filter, and how to find it in a message.
    tenant: Option<(&'a str, Tenants)>,
    /// The position of the last candidate. `None` at the end.
    after: Option<i64>,
    /// The number of candidates in the next step. A short page starts with few.
    step: u32,
    /// `None` if the search is not bounded.
    steps_left: Option<u32>,
    /// The last id that lookups without an index read. `None` until one needs it.
    scan_end: Option<i64>,
}

impl<'a> Search<'a> {
    pub(super) async fn new(
        service: &'a Service,
        filter: &'a ParkedFilter,
        after: i64,
    ) -> Result<Self, OperationError> {
        filter.check()?;
        let mut tenant = None;
        if let Some(wanted) = filter.tenant.as_deref() {
            let tenants = service
                .known_tenants(&mut *service.connection().await?)
                .await;
            let tenants = tenants.map_err(Error::database(READING))?;
            tenant = Some((wanted, tenants.ok_or_else(no_tenants)?));
        }
        Ok(Self {
            tenant,
            ..Self::of(service, filter.criteria.clone(), after)
        })
    }

    pub(super) const fn of(service: &'a Service, criteria: Criteria, after: i64) -> Self {
        Self {
            service,
            criteria,
            tenant: None,
            after: Some(after),
            step: MAX_STEP,
            steps_left: None,
            scan_end: None,
        }
    }

    pub(super) fn bounded(mut self, is_bounded: bool) -> Self {
        self.steps_left = is_bounded.then_some(MAX_STEPS);
        self
    }

    /// The position at which a bounded search has reached its limits.
    pub(super) fn stopped_at(&self) -> Option<i64> {
        self.after.filter(|_| self.steps_left == Some(0))
    }

    pub(super) async fn list(&mut self, limit: u32) -> Result<Vec<ParkedMessage>, Error> {
        let found = self.read(limit.into(), |store, connection, request| {
            Box::pin(store.list_parked(connection, request))
        });
        let (mut messages, names) = found.await?;
        for message in &mut messages {
            names.show(&mut message.consumer);
        }
        Ok(messages)
    }

    pub(super) async fn errors(&mut self, limit: u32) -> Result<Vec<LastError>, Error> {
        let found = self.read(limit.into(), |store, connection, request| {
            Box::pin(store.parked_errors(connection, request))
        });
        Ok(found.await?.0)
    }

    pub(super) async fn count(&mut self) -> Result<u64, Error> {
        // Each step gives one number.
        let counts = self.read(i64::MAX, |store, connection, request| {
            Box::pin(async { Ok(vec![store.count_parked(connection, request).await?]) })
        });
        Ok(counts.await?.0.iter().sum::<i64>().unsigned_abs())
    }

    async fn read<T>(
        &mut self,
        mut limit: i64,
        query: Query<T>,
    ) -> Result<(Vec<T>, ConsumerNames), Error> {
        let mut connection = self.service.connection().await?;
        let store = &*self.service.store;
        let read = async {
            let names = use_stored_name(self.service, &mut *connection, &mut self.criteria).await?;
            self.step = u32::try_from(limit).unwrap_or(MAX_STEP).min(MAX_STEP);
            let mut rows = Vec::new();
            while limit > 0
                && let Some(ids) = self.next_candidates(&mut *connection).await?
            {
                let request = ParkedRequest {
                    limit,
                    ids: &ids,
                    criteria: &self.criteria,
                };
                let found = query(store, &mut *connection, &request).await?;
                limit -= i64::try_from(found.len()).unwrap_or(limit);
                rows.extend(found);
            }
            Ok((rows, names))
        };
        read.await.map_err(Error::database(READING))
    }

    /// The candidates of the lookup that gets furthest.
    async fn next_candidates(
        &mut self,
        connection: &mut dyn Session,
    ) -> SqlResult<Option<Vec<i64>>> {
        let Some(after) = self.after.filter(|_| self.steps_left != Some(0)) else {
            return Ok(None);
        };
        let store = &*self.service.store;
        let mut best = Vec::new();
        let mut furthest = after;
        for lookup in self.criteria.lookups() {
            let mut end = i64::MAX;
            if lookup.is_scan() && self.steps_left.is_some() {
                if self.scan_end.is_none() {
                    let last = store.parked_window(connection, after, MAX_SCANNED).await?;
                    self.scan_end = Some(last.unwrap_or(end));
                }
                end = self.scan_end.unwrap_or(end);
            }
            let limit = self.step + u32::from(lookup.is_of_lanes()) * LOOK_AHEAD;
            let found = store.parked_candidates(connection, lookup, after, end, limit.into());
            let found = found.await?;
            let last = found.get(self.step.saturating_sub(1) as usize);
            let reached = match last {
                Some(&(position, _)) if found.len() >= limit as usize => position,
                _ => end,
            };
            if reached > furthest {
                (best, furthest) = (found, reached);
            }
            if furthest == i64::MAX {
                break;
            }
        }
        self.after = Some(furthest).filter(|&position| position < i64::MAX);
        self.step = MAX_STEP;
        self.steps_left = match self.scan_end == Some(furthest) {
            true => Some(0),
            false => self.steps_left.map(|steps| steps.saturating_sub(1)),
        };
        let ids = best.into_iter().filter_map(|(_, id)| id);
        let mut ids = Vec::from_iter(ids.filter(|&id| id > after && id <= furthest));
        if let Some((wanted, tenants)) = &self.tenant {
            let found = store.parked_tenants(connection, tenants, &ids).await?;
            ids.retain(|id| found.get(id).is_some_and(|tenant| tenant == wanted));
        }
        Ok(Some(ids))
    }
}

/// Replaces the consumer of the criteria by its stored name. Returns the names of all renamed consumers.
pub(super) async fn use_stored_name(
    service: &Service,
    connection: &mut dyn Session,
    criteria: &mut Criteria,
) -> SqlResult<ConsumerNames> {
    let list = service.store.consumer_list(connection).await?;
    if let Some(consumer) = &mut criteria.consumer {
        *consumer = list.names.stored(consumer).to_owned();
    }
    Ok(list.names)
}
