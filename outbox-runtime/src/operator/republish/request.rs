use std::ops::RangeInclusive;

use time::OffsetDateTime;

use super::report::Republished;
use super::run::Republish;
use crate::operator::mode::Mode;
use crate::operator::operations::{OperationError, Operations};

/// The options of a [`Republish`](super::Republish) as a value, for
/// [`Operations::republish`](crate::operations::Operations::republish).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct RepublishRequest {
    /// The consumer that gets the events.
    pub consumer: String,
    /// Its group, if it belongs to [another service](super::Republish::of_other_service).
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
    /// See [`Republish::allow_repeated_effects`](super::Republish::allow_repeated_effects). Default: `false`.
    pub allow_repeated_effects: bool,
    /// See [`Republish::skip_passed`](super::Republish::skip_passed). Default: `false`.
    pub skip_passed: bool,
    /// The number of newest log ids that a dry run searches, so that it is quick on a large outbox. The real run still
    /// searches all. To find passed events, both read on to the end of the outbox. Default: all.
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
}

impl Operations {
    /// Publishes events again, see [`Outbox::republish`](crate::Outbox::republish). `progress` receives the totals after each
    /// chunk.
    ///
    /// `others` are the services among which to find the [inbox](Republish::with_inbox_of) of another group. A dry run
    /// limits `request.positions` to the existing events, so that the real run leaves out later ones.
    pub async fn republish(
        &self,
        request: &mut RepublishRequest,
        others: &[Self],
        mode: Mode,
        progress: &mut (dyn FnMut(Republished) + Send),
    ) -> Result<Republished, OperationError> {
        let mut run = Republish::new(&self.service, request);
        run.other_inboxes = others.iter().map(|other| other.service.clone()).collect();
        let Mode::Apply(note) = mode else {
            (_, run.up_to) = run.existing_events().await?;
            request.positions = *request.positions.start()..=run.up_to;
            return run.dry_run_newest(request.dry_run_limit).await;
        };
        let mut totals = Republished::default();
        while let Some(so_far) = run.next_chunk(&note).await? {
            totals = so_far;
            progress(totals);
        }
        Ok(totals)
    }
}
