//! The stored rows that can need a name.

use std::panic::{UnwindSafe, catch_unwind};

use super::CHECKING;
use crate::domain::DecodeError;
use crate::handler::HandlerRegistration;
use crate::service::{Service, store_read};
use crate::store::{ConsumerList, Error, NamedColumn, SampledEvent};

/// What a first start reads once, and the service for further questions.
pub(super) struct Rows<'a> {
    pub(super) service: &'a Service,
    pub(super) list: ConsumerList,
    /// Samples of each type and version.
    pub(super) waiting: Vec<SampledEvent>,
    /// The newest event of each type and version. The running release raises more of them.
    recent: Vec<SampledEvent>,
}

impl<'a> Rows<'a> {
    pub(super) async fn read(service: &'a Service) -> Result<Self, Error> {
        let events = store_read!(service, CHECKING, sampled_events())?;
        let (waiting, recent) = events.into_iter().partition(|one| one.is_waiting);
        Ok(Self {
            service,
            list: store_read!(service, CHECKING, consumer_list())?,
            waiting,
            recent,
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

    /// Explains why a handler can't decode a waiting or recent event, and names the remedy.
    ///
    /// Parked events are left out, because the earlier release may have failed to decode them too.
    pub(super) fn undecodable(&self, event: &str) -> Option<String> {
        let handlers =
            Vec::from_iter(HandlerRegistration::all().filter(|one| one.event_type == event));
        let all = self.waiting.iter().chain(&self.recent);
        all.filter(|one| one.event_type == event).find_map(|one| {
            let accepting = || handlers.iter().filter(|own| own.accepts(one.version));
            if one.is_waiting && !handlers.is_empty() && accepting().next().is_none() {
                return Some(unknown_version(one.version));
            }
            let payload = one.payload.as_deref().filter(|_| !one.is_parked)?;
            let mut decoders = accepting().map(|own| own.decode);
            let reason =
                decoders.find_map(|decode| failure(|| decode(one.version, payload).map_err(cause)));
            reason.map(with_new_version)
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
pub(super) fn failure<E: ToString>(
    decode: impl FnOnce() -> Result<(), E> + UnwindSafe,
) -> Option<String> {
    match catch_unwind(decode) {
        Ok(result) => Some(result.err()?.to_string()),
        Err(_) => Some("its `Deserialize` or its upcast panics".to_owned()),
    }
}

fn cause(error: DecodeError) -> String {
    match error {
        DecodeError::Payload { source, .. } => source.to_string(),
        error => error.to_string(),
    }
}

pub(super) fn with_new_version(reason: String) -> String {
    reason + "; increase `version`, and keep the former type with `upcast_from`"
}

pub(super) fn unknown_version(version: u32) -> String {
    format!(
        "this release lacks version {version}; keep its type, and name it in `upcast_from` unless a newer release has \
         written it"
    )
}
