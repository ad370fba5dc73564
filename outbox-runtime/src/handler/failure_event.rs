//! The argument `final_failure` of a handler.

use super::registration::HandlerRegistration;
use crate::domain::{AnyEvent, DecodeError, Envelope, EventSet, Message};

/// The entry of a handler that has a failure event.
pub struct FailureEntry(pub &'static dyn FailureEvent);

/// A [`FailureFunction`] without its types.
pub trait FailureEvent: Sync {
    /// The name of the failure event, or those of the events in its enum.
    fn names(&self) -> &'static [&'static str];
    /// Decodes the failed message, and calls the function.
    fn build(&self, message: &Message, error: &str) -> Result<Box<dyn AnyEvent>, DecodeError>;
}

/// The user's function for the event `E`, the names of its result, and how to call it.
pub struct FailureFunction<E, T>(
    T,
    &'static [&'static str],
    fn(&T, Envelope<E>, &str) -> Box<dyn AnyEvent>,
);

/// A function that builds a failure event for the event `E`.
#[diagnostic::on_unimplemented(
    message = "this function can't build a failure event; write `fn failed(event: &{E}) -> YourEvent`",
    label = "needs another signature",
    note = "it is not `async`, takes `&{E}` or `Envelope<{E}>` and optionally `error: &str`, and returns a type with `#[domain_event]`"
)]
pub trait BuildsFailure<E, Marker> {
    const NAMES: &'static [&'static str];
    fn build(&self, failed: Envelope<E>, error: &str) -> Box<dyn AnyEvent>;
}

/// Implements the trait for each signature. The numbers keep the implementations apart.
macro_rules! signatures {
    ($($number:literal: ($($argument:ty),*) => |$failed:ident, $error:pat_param| ($($value:expr),*);)*) => {$(
        #[diagnostic::do_not_recommend]
        impl<E, F: EventSet, T: Fn($($argument),*) -> F> BuildsFailure<E, [F; $number]> for T {
            const NAMES: &'static [&'static str] = F::__NAMES;
            fn build(&self, $failed: Envelope<E>, $error: &str) -> Box<dyn AnyEvent> {
                self($($value),*).__into_inner()
            }
        }
    )*};
}

signatures! {
    0: (Envelope<E>) => |failed, _| (failed);
    1: (&E) => |failed, _| (&failed.event);
    2: (Envelope<E>, &str) => |failed, error| (failed, error);
    3: (&E, &str) => |failed, error| (&failed.event, error);
}

impl<E, T> FailureFunction<E, T> {
    /// Takes the function of the attribute.
    pub const fn new<Marker>(function: T) -> Self
    where
        T: BuildsFailure<E, Marker>,
    {
        Self(function, T::NAMES, T::build)
    }
}

impl<E: EventSet, T: Sync> FailureEvent for FailureFunction<E, T> {
    fn names(&self) -> &'static [&'static str] {
        self.1
    }

    fn build(&self, message: &Message, error: &str) -> Result<Box<dyn AnyEvent>, DecodeError> {
        Ok(self.2(&self.0, Envelope::open(message)?, error))
    }
}

impl HandlerRegistration {
    /// The event for a message that has failed for good.
    pub fn failure_event(&self) -> Option<&'static dyn FailureEvent> {
        let mut entries = self.entries.iter();
        Some(
            entries
                .find_map(|entry| entry.downcast_ref::<FailureEntry>())?
                .0,
        )
    }
}
