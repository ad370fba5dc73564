//! `attempts = 3`, `backoff = "15s"` and `max_age = "3d"` of a handler, a call or a job.

use std::time::Duration;

use proc_macro2::TokenStream;
use quote::quote;

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;
use crate::output::{option, optional_duration};
use crate::runtime_path::RuntimePath;

pub(crate) const ATTEMPTS_REMEDY: &str =
    "write `attempts = 3` for two retries, `attempts = 1` for none, or remove it for no limit";

/// The backoff beside `attempts`. With that of the default policy, three attempts would end within a second.
const DEFAULT_BACKOFF: Duration = Duration::from_secs(15);
const MAX_ATTEMPTS: u32 = 1_000_000;

/// The arguments that replace parts of the consumer's retry policy.
#[derive(Clone, Copy)]
pub(crate) struct Retry {
    attempts: Option<u32>,
    backoff: Option<Duration>,
    max_age: Option<Duration>,
}

impl Retry {
    /// Returns `None` if the attribute has none of the arguments.
    pub(crate) fn read(arguments: &Arguments, diagnostics: &Diagnostics) -> Option<Self> {
        let duration = |key: &str| {
            let argument = arguments.get(key)?;
            argument.duration_in(&argument.string(diagnostics)?, diagnostics)
        };
        let attempts = arguments.get("attempts");
        let attempts = attempts.and_then(|argument| argument.count(MAX_ATTEMPTS, diagnostics));
        let backoff = duration("backoff").or(attempts.and(Some(DEFAULT_BACKOFF)));
        let max_age = duration("max_age");
        backoff.or(max_age).map(|_| Self {
            attempts,
            backoff,
            max_age,
        })
    }

    /// An expression of the type `RetryRule`.
    pub(crate) fn expand(self, runtime: &RuntimePath) -> TokenStream {
        let attempts = option(self.attempts);
        let backoff = optional_duration(self.backoff);
        let max_age = optional_duration(self.max_age);
        quote!(#runtime::RetryRule { attempts: #attempts, backoff: #backoff, max_age: #max_age })
    }
}
