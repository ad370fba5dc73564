//! The stored rows that can need a name.

use std::panic::catch_unwind;

use super::CHECKING;
use crate::error::error_text;
use crate::handler::HandlerRegistration;
use crate::service::{Service, store_read};
use crate::store::{ConsumerList, Error, NamedColumn, WaitingEvent};

/// What a first start reads once, and the service for further questions.
pub(super) struct Rows<'a> {
    pub(super) service: &'a Service,
    pub(super) list: ConsumerList,
    /// Samples of each type and version.
    pub(super) waiting: Vec<WaitingEvent>,
}

impl<'a> Rows<'a> {
    pub(super) async fn read(service: &'a Service) -> Result<Self, Error> {
        Ok(Self {
            service,
            list: store_read!(service, CHECKING, consumer_list())?,
            waiting: store_read!(service, CHECKING, sampled_events())?,
        })
    }

    /// Whether a service has ever used the tables.
    pub(super) async fn is_used(&self) -> Result<bool, Error> {
        store_read!(self.service, CHECKING, is_used())
    }

    pub(super) fn waits(&self, event: &str) -> bool {
        self.waiting.iter().any(|one| one.event_type == event)
    }

    /// Whether the service has raised or handled an event. A running release, the broker or a replay can then have more.
    pub(super) async fn has_had(&self, event: &str) -> Result<bool, Error> {
        Ok(self.waits(event) || store_read!(self.service, CHECKING, has_had_event(event))?)
    }

    /// Why a handler can't decode a waiting event. A parked one can have failed for that reason in each release.
    pub(super) fn undecodable(&self, event: &str) -> Option<String> {
        let handlers =
            Vec::from_iter(HandlerRegistration::all().filter(|one| one.event_type == event));
        let mut waiting = self.waiting.iter().filter(|one| one.event_type == event);
        waiting.find_map(|one| {
            let mut accepting = handlers
                .iter()
                .filter(|own| own.accepts(one.version))
                .peekable();
            if accepting.peek().is_none() && !handlers.is_empty() {
                return Some(format!("no handler accepts version {}", one.version));
            }
            let payload = one.payload.as_deref().filter(|_| !one.is_parked)?;
            accepting
                .map(|own| own.decode)
                .find_map(|decode| failure(|| decode(one.version, payload)))
        })
    }

    /// Some values of a column that contain a text. A table that is missing or can't be read has none.
    pub(super) async fn values(
        &self,
        column: &NamedColumn,
        text: &str,
    ) -> Result<Vec<Option<String>>, Error> {
        match store_read!(self.service, CHECKING, column_values(column, text)) {
            Err(error) if !error.is_transient() => Ok(Vec::new()),
            values => values,
        }
    }
}

/// The error of a decoder, without values.
pub(super) fn failure<E: std::error::Error + 'static>(
    decode: impl FnOnce() -> Result<(), E> + std::panic::UnwindSafe,
) -> Option<String> {
    match catch_unwind(decode) {
        Ok(result) => Some(error_text::of_error(&result.err()?)),
        Err(_) => Some("its `Deserialize` or its upcast panics".to_owned()),
    }
}
