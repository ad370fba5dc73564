//! Selects the part of a process that concerns one aggregate, if a job has changed many.

use std::collections::{BTreeMap, BTreeSet};

use super::database::{Database, read};
use super::tracer::MAX_EVENTS;
use crate::domain::MessageId;
use crate::operator::operations::OperationError;
use crate::store::FlowEvent;

/// The events of an aggregate, their causes, and all that they have caused.
pub(super) struct Branch<'a> {
    correlation_id: &'a str,
    pub(super) aggregate_id: &'a str,
    /// The events, by the name of their service.
    pub(super) events: BTreeMap<&'a str, Vec<FlowEvent>>,
    /// The aggregate's events and their effects.
    below: BTreeSet<MessageId>,
    above: BTreeSet<MessageId>,
    pub(super) is_truncated: bool,
}

impl<'a> Branch<'a> {
    /// Returns `None` unless the process is too large for a trace, or has several aggregates of this one's type.
    pub(super) async fn find(
        databases: &[&'a Database],
        correlation_id: &'a str,
        aggregate_id: &'a str,
    ) -> Result<Option<Self>, OperationError> {
        let mut events = Vec::new();
        let mut is_large = false;
        for database in databases {
            let found = read!(database, correlated_events(correlation_id));
            let found = found.await?;
            is_large |= found.len() > MAX_EVENTS;
            events.extend(found);
        }
        let is_own = |event: &&FlowEvent| event.aggregate_id.as_deref() == Some(aggregate_id);
        let (own, others): (Vec<_>, Vec<_>) = events.iter().partition(is_own);
        let types = BTreeSet::from_iter(others.iter().map(|other| &other.aggregate_type));
        let has_sibling = |own: &&FlowEvent| types.contains(&own.aggregate_type);
        if !is_large && !own.iter().any(has_sibling) {
            return Ok(None);
        }
        let mut branch = Self {
            correlation_id,
            aggregate_id,
            events: BTreeMap::new(),
            below: BTreeSet::new(),
            above: BTreeSet::new(),
            is_truncated: false,
        };
        let own = branch.query(databases, Some(aggregate_id), &[], &[]).await;
        let own = branch.add(own?);
        if own.is_empty() {
            return Ok(None);
        }
        branch.add_effects(databases, own).await?;
        branch.add_causes(databases).await?;
        Ok(Some(branch))
    }

    /// Whether this message is an event of the aggregate, or one of their effects.
    pub(super) fn leads_to(&self, id: MessageId) -> bool {
        self.below.contains(&id)
    }

    /// Adds all that these messages have caused.
    pub(super) async fn add_effects(
        &mut self,
        databases: &[&'a Database],
        mut causes: Vec<MessageId>,
    ) -> Result<(), OperationError> {
        while !causes.is_empty() {
            self.below.extend(&causes);
            if self.below.len() > MAX_EVENTS {
                self.is_truncated = true;
                break;
            }
            let effects = self.query(databases, None, &causes, &[]).await?;
            causes = self.add(effects);
        }
        Ok(())
    }

    /// It ends before an event type repeats, because a job that schedules itself has all earlier runs as causes.
    async fn add_causes(&mut self, databases: &[&'a Database]) -> Result<(), OperationError> {
        let mut types = BTreeSet::new();
        loop {
            let events = self.events.values().flatten();
            let causes = events.filter_map(|event| event.causation_id.as_ref()?.parse().ok());
            let missing: Vec<MessageId> = causes
                .filter(|id| !self.below.contains(id) && self.above.insert(*id))
                .collect();
            if missing.is_empty() {
                return Ok(());
            }
            let mut found = self.query(databases, None, &[], &missing).await?;
            found.retain(|(_, event)| !types.contains(&event.event_type));
            types.extend(found.iter().map(|(_, event)| event.event_type.clone()));
            for (service, event) in found {
                self.events.entry(service).or_default().push(event);
            }
        }
    }

    /// Adds the events that are new, and returns their ids.
    fn add(&mut self, mut found: Vec<(&'a str, FlowEvent)>) -> Vec<MessageId> {
        let is_new = |id| !self.below.contains(&id) && !self.above.contains(&id);
        found.retain(|(_, event)| is_new(event.message_id));
        let ids = found.iter().map(|(_, event)| event.message_id).collect();
        for (service, event) in found {
            self.events.entry(service).or_default().push(event);
        }
        ids
    }

    async fn query(
        &self,
        databases: &[&'a Database],
        aggregate_id: Option<&str>,
        causes: &[MessageId],
        ids: &[MessageId],
    ) -> Result<Vec<(&'a str, FlowEvent)>, OperationError> {
        let mut found = Vec::new();
        for &database in databases {
            let events = read!(
                database,
                branch_events(self.correlation_id, aggregate_id, causes, ids)
            );
            let service = database.name.as_str();
            found.extend(events.await?.into_iter().map(|event| (service, event)));
        }
        Ok(found)
    }
}
