//! The names of version 0.1.0. All items are deprecated and hidden from the documentation.
//!
//! Other modules export the types under their old paths. Fields and methods of traits can't be defined here, so they
//! are in their structs and traits. `UPGRADING.md` lists what could not be kept.
#![allow(deprecated, missing_docs)]

mod adapters;
mod attempt;
mod brokers;
#[cfg(feature = "cloud-events")]
pub(crate) mod cloud_events;
mod dead_letters;
#[cfg(feature = "fault-points")]
mod fault;
mod side;

use std::time::Duration;

pub use adapters::Sharing;
#[allow(unused_imports, reason = "not every build has an adapter")]
pub(crate) use adapters::sharing;
pub(crate) use attempt::Attempt;
#[cfg(feature = "rabbitmq")]
pub use brokers::Unroutable;
pub use dead_letters::{
    Act, Letter, LetterContent, LetterDetails, LetterFilter, LetterId, LetterIdError, LetterState,
};
#[cfg(feature = "fault-points")]
pub use fault::arrivals;
#[cfg(feature = "fault-points")]
pub(crate) use fault::count_arrival;
pub(crate) use side::ChunkSide;
pub use side::Side;

use crate::error::options_error::OptionsError;
use crate::error::problem::Problem;
use crate::handler::{Classify, FailureKind, HandlerError};
use crate::inbox::ConsumerOptions;
use crate::policy::backoff::Backoff;
use crate::policy::retry::OnDead;
use crate::unit_of_work::is_version_conflict;

#[doc(hidden)]
#[deprecated = "use `OptionsError`"]
pub type RelayOptionsError = OptionsError;

#[doc(hidden)]
#[deprecated = "use `OptionsError`"]
pub type RetentionError = OptionsError;

#[doc(hidden)]
#[allow(non_upper_case_globals)]
impl OnDead {
    #[deprecated = "use `OnDead::Continue`"]
    pub const GoOn: Self = Self::Continue;
}

#[doc(hidden)]
impl Backoff {
    #[deprecated = "use `max`"]
    pub const fn longest(&self) -> Duration {
        self.max()
    }

    #[deprecated = "use `max_delay`"]
    pub fn ceiling(&self, failed_attempts: u32) -> Duration {
        self.max_delay(failed_attempts)
    }
}

#[doc(hidden)]
impl Problem {
    #[deprecated = "use `location`"]
    pub const fn place(&self) -> Option<(&'static str, u32)> {
        self.location()
    }

    #[deprecated = "use `message`"]
    pub fn sentence(&self) -> &str {
        self.message()
    }
}

#[doc(hidden)]
impl HandlerError {
    #[deprecated = "use `Classify::failure_kind`"]
    pub fn kind(&self) -> FailureKind {
        self.failure_kind()
    }

    #[deprecated = "use the function `is_version_conflict` with `get_ref`"]
    pub fn is_version_conflict(&self) -> bool {
        is_version_conflict(self.get_ref())
    }
}

#[doc(hidden)]
#[deprecated = "a message with an unsupported version waits for a program that can read it"]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum OnUnreadable {
    #[default]
    Park,
    Discard,
}

#[doc(hidden)]
impl ConsumerOptions {
    #[deprecated = "a message with an unsupported version waits for a program that can read it"]
    #[must_use]
    pub fn on_unreadable(mut self, outcome: OnUnreadable) -> Self {
        self.discards_unreadable = outcome == OnUnreadable::Discard;
        self
    }
}
