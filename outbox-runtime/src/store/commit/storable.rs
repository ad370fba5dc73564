//! Checks each value that is serialized for the user, before it is stored.
//!
//! | the value | result |
//! |---|---|
//! | has a number that JSON lacks | refused |
//! | can't be deserialized, and this program reads it | refused |
//! | can't be deserialized, and is an event without a handler | a warning, once for each type |
//! | is deserialized as another value | an error in the log, once for each type; refused in the test kit |

use std::any::type_name;
use std::collections::BTreeSet;
use std::sync::Mutex;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::domain::{AnyEvent, InvalidValue, Loss, Read};
use crate::lock::lock;

#[cfg(feature = "testing")]
mod strict;

#[cfg(feature = "testing")]
pub(crate) use strict::Strict;

/// A value was refused, because it could not be read back from the database.
///
/// The message names the field and the reason. It never contains a value.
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

    /// The error for a newtype that refuses its own stored value.
    pub(crate) fn refused_by(newtype: &str) -> Self {
        Self {
            subject: format!("the value object `{newtype}`"),
            place: "in a column",
            loss: Loss::Unreadable("its `TryFrom` refuses the result of its `From`".to_owned()),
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

/// What is checked.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Subject {
    /// Such as "the event".
    kind: &'static str,
    name: &'static str,
    /// Distinguishes fields with the same name. `None` for an event.
    rust_type: Option<&'static str>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Report {
    Changed,
    Unreadable,
    Panic,
}

/// What this process has logged.
static REPORTED: Mutex<BTreeSet<(Subject, Report)>> = Mutex::new(BTreeSet::new());

/// Checks a value that this program reads again, and its JSON. `kind` and `name` describe it in errors.
pub(crate) fn check<T: Serialize + DeserializeOwned>(
    kind: &'static str,
    name: &'static str,
    value: &T,
    json: &str,
) -> Result<(), UnstorableValue> {
    let read: Read<T> = |json| InvalidValue::read_json(json).map_err(|error| error.to_string());
    let rust_type = Some(type_name::<T>());
    let subject = Subject {
        kind,
        name,
        rust_type,
    };
    Loss::find(value, json, Some(read)).map_or(Ok(()), |loss| subject.decide(loss, true))
}

/// Checks an event and its payload.
pub(crate) fn check_event(event: &dyn AnyEvent, payload: &str) -> Result<(), UnstorableValue> {
    let subject = Subject {
        kind: "the event",
        name: event.event_type(),
        rust_type: None,
    };
    let is_handled = || {
        let mut all = inventory::iter::<IsHandled>.into_iter();
        all.any(|is_handled| is_handled.0(subject.name, event.schema_version()))
    };
    // The `Deserialize` of an event that is only published can be a stub that panics.
    let avoid_panic = cfg!(panic = "abort") || lock(&REPORTED).contains(&(subject, Report::Panic));
    let loss = event.find_loss(payload, !avoid_panic || is_handled());
    loss.map_or(Ok(()), |loss| subject.decide(loss, is_handled()))
}

/// Checks only the numbers of a value, because its reader has another type.
pub(crate) fn check_numbers(
    subject: &str,
    value: &impl Serialize,
    json: &str,
) -> Result<(), UnstorableValue> {
    Loss::find(value, json, None).map_or(Ok(()), |loss| Err(refusal(subject.to_owned(), loss)))
}

impl Subject {
    fn decide(self, loss: Loss, is_read: bool) -> Result<(), UnstorableValue> {
        let Self {
            kind,
            name,
            rust_type,
        } = self;
        let report = match loss {
            Loss::Changed(_) if !is_in_test_kit() => Report::Changed,
            Loss::Unreadable(_) if !is_read => Report::Unreadable,
            Loss::Panic if !is_read => Report::Panic,
            _ => return Err(refusal(format!("{kind} `{name}`"), loss)),
        };
        if !lock(&REPORTED).insert((self, report)) {
            return Ok(());
        }
        match report {
            Report::Changed => {
                tracing::error!(
                    parent: None,
                    rust_type,
                    "{kind} `{name}` is read back as another value: {loss}"
                );
            }
            Report::Unreadable | Report::Panic => {
                tracing::warn!(parent: None, "consumers with the same type can't read {kind} `{name}`: {loss}");
            }
        }
        Ok(())
    }
}

fn refusal(subject: String, loss: Loss) -> UnstorableValue {
    let place = "as JSON";
    UnstorableValue {
        subject,
        place,
        loss,
    }
}

#[cfg(feature = "testing")]
fn is_in_test_kit() -> bool {
    Strict::applies()
}

#[cfg(not(feature = "testing"))]
const fn is_in_test_kit() -> bool {
    false
}
