//! Checks each value that is serialized for the user, before it is stored.

use std::fmt::Display;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::domain::{AnyEvent, CopyComparison, InvalidValue, Loss};

/// A value was refused, because it could not be read back from the database, or would be read as another value.
///
/// The message names the field and the reason. It never contains a value. For a field that is skipped on purpose, use
/// [`Skipped`](crate::Skipped).
///
/// ```
/// # use outbox_runtime::prelude::*;
/// #[domain_event(version = 1)]
/// pub struct Measured { pub ratio: f64 }
///
/// fn measure<DB: Backend>(uow: &mut UnitOfWork<'_, DB>) {
///     let result = uow.raise(Measured { ratio: f64::NAN });
///     assert!(matches!(result, Err(Error::Unstorable(_))));
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{subject} can't be stored {place}: {loss}")]
pub struct UnstorableValue {
    subject: String,
    place: &'static str,
    loss: Loss,
}

impl UnstorableValue {
    /// The error for NaN in a column that would store it as `NULL`.
    pub(crate) fn nan_in_column(field: &str) -> Self {
        Self {
            subject: format!("the field `{field}`"),
            place: "in this database",
            loss: Loss::NotFinite("the value".to_owned()),
        }
    }

    /// The error for a value that its column would round or convert.
    pub(crate) fn changed_by_column(field: &str, reason: String) -> Self {
        Self {
            subject: format!("the field `{field}`"),
            place: "unchanged",
            loss: Loss::InColumn(reason),
        }
    }

    /// The error for a value object that a load would refuse.
    pub(crate) fn refused_by(name: &str, reason: &str) -> Self {
        Self {
            subject: format!("the value object `{name}`"),
            place: "in a column",
            loss: Loss::Unreadable(reason.to_owned()),
        }
    }

    /// Adds the aggregate to the error of a field.
    pub(crate) fn of_aggregate(mut self, aggregate_type: &str) -> Self {
        self.subject = format!("{} of {aggregate_type}", self.subject);
        self
    }
}

/// Returns whether this program handles an event type in a version. The module `handler` registers it, because this
/// module can't import that one.
pub(crate) struct IsHandled(pub(crate) fn(&str, u32) -> bool);

inventory::collect!(IsHandled);

/// Checks a value that this program reads again, and its JSON. `kind` and `name` describe it in errors.
pub(crate) fn check<T: Serialize + DeserializeOwned>(
    kind: &str,
    name: &str,
    value: &T,
    json: &str,
    compare: &dyn Fn(&T, &T) -> CopyComparison,
) -> Result<(), UnstorableValue> {
    let read = |json: &str| InvalidValue::read_json(json).map_err(|error| error.to_string());
    let loss = Loss::find(value, json, read, compare);
    refuse(format_args!("{kind} `{name}`"), loss)
}

/// Checks an event and its payload.
pub(crate) fn check_event(event: &dyn AnyEvent, payload: &str) -> Result<(), UnstorableValue> {
    let name = event.event_type();
    let is_handled = || {
        let mut all = inventory::iter::<IsHandled>.into_iter();
        all.any(|is_handled| is_handled.0(name, event.schema_version()))
    };
    let loss = event.find_loss(payload, &is_handled);
    refuse(format_args!("the event `{name}`"), loss)
}

/// Checks only the numbers of a value, because its reader has another type.
pub(crate) fn check_numbers(
    subject: &str,
    value: &impl Serialize,
    json: &str,
) -> Result<(), UnstorableValue> {
    refuse(subject, Loss::find_in_numbers(value, json))
}

fn refuse(subject: impl Display, loss: Option<Loss>) -> Result<(), UnstorableValue> {
    let Some(loss) = loss else {
        return Ok(());
    };
    Err(UnstorableValue {
        subject: subject.to_string(),
        place: "as JSON",
        loss,
    })
}
