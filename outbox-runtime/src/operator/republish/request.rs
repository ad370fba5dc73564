use std::ops::RangeInclusive;

use time::OffsetDateTime;

use super::error::RepublishError;
use super::report::Republished;
use super::run::Republish;
use crate::operator::mode::Mode;
use crate::service::Service;
use crate::store::Backend;
use crate::unit_of_work::Outbox;

/// The options of a [`Republish`] without its database, for
/// [`Operations::republish`](crate::operations::Operations::republish).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct RepublishRequest {
    /// The consumer that gets the events.
    pub consumer: String,
    /// Its group, if it belongs to [another service](Republish::of_other_service).
    pub group: Option<String>,
    /// Only events of these types. Default: all.
    pub event_types: Option<Vec<String>>,
    /// Only events of the aggregate with this type and id. Default: all.
    pub aggregate: Option<(String, String)>,
    /// Only events that occurred at this time or later.
    pub since: Option<OffsetDateTime>,
    /// Only events that occurred before this time.
    pub before: Option<OffsetDateTime>,
    /// Only events with these log ids. Default: all.
    pub positions: RangeInclusive<i64>,
    /// See [`Republish::allow_repeated_effects`]. Default: `false`.
    pub allow_repeated_effects: bool,
    /// See [`Republish::skip_passed`]. Default: `false`.
    pub skip_passed: bool,
    /// The number of log ids that a dry run [searches](Republish::dry_run_newest). Default: all.
    pub dry_run_limit: u64,
}

impl RepublishRequest {
    /// Selects all events that the consumer handles.
    pub fn new(consumer: impl Into<String>) -> Self {
        Self {
            consumer: consumer.into(),
            group: None,
            event_types: None,
            aggregate: None,
            since: None,
            before: None,
            positions: i64::MIN..=i64::MAX,
            allow_repeated_effects: false,
            skip_passed: false,
            dry_run_limit: u64::MAX,
        }
    }

    pub(crate) async fn change<DB: Backend>(
        &mut self,
        outbox: &Outbox<DB>,
        other_inboxes: Vec<Service>,
        mode: Mode,
        progress: &mut (dyn FnMut(Republished) + Send),
    ) -> Result<Republished, RepublishError> {
        let mut run = self.select(outbox);
        run.state.other_inboxes = other_inboxes;
        let Mode::Apply(note) = mode else {
            run.exclude_later_events().await?;
            self.positions = *self.positions.start()..=run.state.up_to;
            return run.dry_run_newest(self.dry_run_limit).await;
        };
        let mut totals = Republished::default();
        while let Some(so_far) = run.next_chunk(&note).await? {
            totals = so_far;
            progress(totals);
        }
        Ok(totals)
    }

    fn select<DB: Backend>(&self, outbox: &Outbox<DB>) -> Republish<DB> {
        let mut run = outbox
            .republish(&self.consumer)
            .positions(self.positions.clone());
        if let Some(group) = &self.group {
            run = run.of_other_service(group);
        }
        if let Some(names) = &self.event_types {
            run = run.event_types(names);
        }
        if let Some((aggregate_type, id)) = &self.aggregate {
            run = run.aggregate(aggregate_type, id);
        }
        if let Some(since) = self.since {
            run = run.since(since);
        }
        if let Some(before) = self.before {
            run = run.before(before);
        }
        if self.allow_repeated_effects {
            run = run.allow_repeated_effects();
        }
        if self.skip_passed {
            run = run.skip_passed();
        }
        run
    }
}
