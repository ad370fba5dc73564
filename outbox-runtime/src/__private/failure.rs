use std::error::Error;
use std::iter::successors;
use std::time::Duration;

use crate::handler::{CallError, Classify, FailureKind, HandlerError, RequestError};

/// Lets generated code find out whether a handler's error implements [`Classify`].
///
/// It calls `(&KindOf(&error)).failure_kind()` with both traits in scope. Method lookup prefers
/// [`KindKnown`], and uses [`KindUnknown`] only if the first one is not implemented.
pub struct KindOf<'a, E>(pub &'a E);

/// Implemented for errors with [`Classify`].
pub trait KindKnown {
    /// The kind that the error returns.
    fn failure_kind(&self) -> FailureKind;
}

impl<E: Classify> KindKnown for KindOf<'_, E> {
    fn failure_kind(&self) -> FailureKind {
        self.0.failure_kind()
    }
}

/// Implemented for all errors.
pub trait KindUnknown {
    /// Transient, because a retry never loses a message.
    fn failure_kind(&self) -> FailureKind;
}

impl<E> KindUnknown for &KindOf<'_, E> {
    fn failure_kind(&self) -> FailureKind {
        FailureKind::Transient
    }
}

/// An error type that a handler can return.
#[diagnostic::on_unimplemented(
    message = "a handler can't return the error type `{Self}`",
    label = "can't be converted to `Box<dyn Error + Send + Sync>`",
    note = "implement `std::error::Error`, for example with `#[derive(thiserror::Error)]`; the type must be `Send + Sync`"
)]
pub trait HandlerFailure: Into<Box<dyn Error + Send + Sync>> {}

#[diagnostic::do_not_recommend]
impl<E: Into<Box<dyn Error + Send + Sync>>> HandlerFailure for E {}

/// Creates the error of a failed handler.
pub fn failed<E: HandlerFailure>(kind: FailureKind, error: E) -> HandlerError {
    let source: Box<dyn Error + Send + Sync> = error.into();
    let own = source.downcast_ref::<HandlerError>();
    let delay = own.map_or(Duration::ZERO, |own| own.delay);
    HandlerError::new(kind, delay, unwrapped(source))
}

/// The error inside of a [`HandlerError`]. The runtime needs its type to find a failure of the database, and to remove
/// values from its text.
fn unwrapped(error: Box<dyn Error + Send + Sync>) -> Box<dyn Error + Send + Sync> {
    match error.downcast::<HandlerError>() {
        Ok(own) => own.into_source(),
        Err(other) => other,
    }
}

/// The kind and the delay of the outermost [`HandlerError`] or [`CallError`] in a chain of sources.
type Verdict = Option<(FailureKind, Duration)>;

fn verdict(error: &(dyn Error + 'static)) -> Verdict {
    successors(Some(error), |&error| error.source()).find_map(|error| {
        match error.downcast_ref::<HandlerError>() {
            Some(own) => Some((own.failure_kind(), own.delay)),
            None => error.downcast_ref::<CallError>().map(CallError::verdict),
        }
    })
}

/// Implemented for types such as `anyhow::Error`, whose conversion to a `Box` hides the type of the error inside.
pub trait WrapsError {
    /// What the wrapped error asks for.
    fn wrapped_verdict(&self) -> Verdict;
}

impl<E: AsRef<dyn Error + Send + Sync>> WrapsError for KindOf<'_, E> {
    fn wrapped_verdict(&self) -> Verdict {
        verdict(self.0.as_ref())
    }
}

/// Implemented for all errors.
pub trait WrapsNothing {
    /// `None`.
    fn wrapped_verdict(&self) -> Verdict {
        None
    }
}

impl<E> WrapsNothing for &KindOf<'_, E> {}

/// Creates the error of a failed job. `kind` is that of [`Classify`].
pub fn job_failed<E: HandlerFailure>(
    kind: FailureKind,
    wrapped: Verdict,
    error: E,
) -> RequestError {
    let source: Box<dyn Error + Send + Sync> = error.into();
    let asked = wrapped.or_else(|| verdict(&*source));
    let asked = asked.filter(|_| kind == FailureKind::Transient);
    let (kind, delay) = asked.unwrap_or((kind, Duration::ZERO));
    let source = match source.downcast::<CallError>() {
        Ok(error) => (*error).into_source(),
        Err(other) => unwrapped(other),
    };
    HandlerError::new(kind, delay, source).into()
}
