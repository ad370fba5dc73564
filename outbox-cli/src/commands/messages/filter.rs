use std::time::Duration;

use outbox_runtime::MessageId;
use outbox_runtime::dead_letters::{CauseId, ParkedFilter, ParkedState};
use outbox_runtime::inspect::NameKind;

#[derive(clap::Args, Default, PartialEq)]
#[command(next_help_heading = "Filters")]
pub(crate) struct FilterArgs {
    /// dead, retrying, waiting or discarded; separate several by commas
    #[arg(long, value_delimiter = ',', value_parser = parse_state)]
    state: Vec<ParkedState>,
    /// Only this cause from `outbox messages causes`
    #[arg(long, value_name = "ID", value_parser = parse_cause)]
    cause: Option<CauseId>,
    /// Only messages whose last error contains this text, in any letter case
    #[arg(long, value_name = "TEXT")]
    error_contains: Option<String>,
    /// Only this consumer; @relay for events that could not be published
    #[arg(long, value_name = "NAME")]
    consumer: Option<String>,
    /// Only this tenant; case-sensitive
    #[arg(long, value_name = "NAME")]
    tenant: Option<String>,
    /// Only this event type
    #[arg(long, value_name = "TYPE")]
    event_type: Option<String>,
    /// Only this business process
    #[arg(long, value_name = "ID")]
    correlation_id: Option<String>,
    /// Only aggregates of this type
    #[arg(long, value_name = "TYPE")]
    aggregate_type: Option<String>,
    /// Only aggregates with this id
    #[arg(long, value_name = "ID")]
    aggregate_id: Option<String>,
    /// Only this message id
    #[arg(long, value_name = "UUID")]
    message_id: Option<MessageId>,
    /// Only messages that were parked at least this long ago, such as 2h
    #[arg(long, value_name = "AGE", value_parser = crate::args::parse_min_age)]
    older_than: Option<Duration>,
    /// Only messages that were parked at most this long ago
    #[arg(long, value_name = "AGE", value_parser = crate::args::parse_duration)]
    newer_than: Option<Duration>,
}

impl FilterArgs {
    pub(super) fn names(&self) -> [(NameKind, Option<&str>); 3] {
        [
            (NameKind::Consumer, self.consumer.as_deref()),
            (NameKind::EventType, self.event_type.as_deref()),
            (NameKind::AggregateType, self.aggregate_type.as_deref()),
        ]
    }

    pub(super) fn build(&self, default_states: &[ParkedState]) -> ParkedFilter {
        let states = if self.state.is_empty() {
            default_states
        } else {
            &self.state
        };
        let filter = ParkedFilter::new().states(states.iter().copied());
        let filter = with(filter, self.cause, ParkedFilter::cause_id);
        let filter = with(filter, self.error_contains.clone(), ParkedFilter::cause);
        let filter = with(filter, self.consumer.clone(), ParkedFilter::consumer);
        let filter = with(filter, self.tenant.clone(), ParkedFilter::tenant);
        let filter = with(filter, self.event_type.clone(), ParkedFilter::event_type);
        let filter = with(
            filter,
            self.correlation_id.clone(),
            ParkedFilter::correlation_id,
        );
        let filter = with(
            filter,
            self.aggregate_type.clone(),
            ParkedFilter::aggregate_type,
        );
        let filter = with(
            filter,
            self.aggregate_id.clone(),
            ParkedFilter::aggregate_id,
        );
        let filter = with(filter, self.message_id, ParkedFilter::message_id);
        let filter = with(filter, self.older_than, ParkedFilter::older_than);
        with(filter, self.newer_than, ParkedFilter::newer_than)
    }
}

fn with<T>(
    filter: ParkedFilter,
    value: Option<T>,
    add: fn(ParkedFilter, T) -> ParkedFilter,
) -> ParkedFilter {
    value.into_iter().fold(filter, add)
}

fn parse_state(text: &str) -> Result<ParkedState, &'static str> {
    serde_json::from_value(text.trim().to_lowercase().into())
        .map_err(|_| "use dead, retrying, waiting or discarded")
}

fn parse_cause(text: &str) -> Result<CauseId, &'static str> {
    text.parse()
        .map_err(|_| "use an id from `outbox messages causes`, or `--error-contains TEXT`")
}
