use std::time::Duration;

use crate::service::Service;
use crate::store::{SagaStatus, Signal};
use crate::telemetry::metrics::{ENDED_SAGAS, SAGA_DURATION};

/// What a step of a saga reports after its commit.
#[derive(Debug, Default)]
pub(crate) struct SagaEffects {
    /// Whether the message was parked instead of handled.
    pub(crate) is_parked: bool,
    /// Whether parked messages or timeouts are due now or soon.
    pub(crate) has_work: bool,
    /// The name, the status and the duration of a saga that has ended.
    pub(crate) ended: Option<(String, SagaStatus, Duration)>,
}

impl SagaEffects {
    pub(super) fn report(&self, service: &Service) {
        if self.has_work {
            service.signal(Signal::Parked);
        }
        if let Some((saga, status, duration)) = &self.ended {
            let labels = [("saga", saga.as_str()), ("status", status.as_str())];
            service.metrics().add(&ENDED_SAGAS, &labels, 1);
            let series = service.metrics().series(&SAGA_DURATION, &labels);
            series.record(duration.as_secs_f64());
        }
    }
}
