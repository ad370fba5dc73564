use std::time::Duration;

use super::outbox::Outbox;
use crate::store::{Backend, SagaStatus, Signal};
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
    pub(super) fn report<DB: Backend>(&self, outbox: &Outbox<DB>) {
        if self.has_work {
            outbox.signal(Signal::Parked);
        }
        if let Some((saga, status, duration)) = &self.ended {
            let labels = [("saga", saga.as_str()), ("status", status.as_str())];
            outbox.metrics().add(&ENDED_SAGAS, &labels, 1);
            let series = outbox.metrics().series(&SAGA_DURATION, &labels);
            series.record(duration.as_secs_f64());
        }
    }
}
