use std::error::Error as StdError;
use std::time::Duration;

use futures_util::future::BoxFuture;

use super::call_error::CallError;
use super::failure::HandlerError;
use super::queue::{OfMessage, QueueRule};
use super::state::{StateRequirement, States};
use crate::domain::{InvalidValue, Message, Metadata};
use crate::policy::retry::RetryRule;
use crate::store::JobProgress;
use crate::store::trace::Trace;

type BoxError = Box<dyn StdError + Send + Sync>;

/// The second argument of an [external call](macro@crate::external_call), which has an example.
#[derive(Debug)]
pub struct Call {
    pub(crate) key: String,
    pub(crate) metadata: Metadata,
    pub(crate) attempt: u32,
    pub(crate) progress: JobProgress,
}

/// The optional second argument of a [job](macro@crate::job), which has an example.
pub type Job = Call;

impl Call {
    /// The idempotency key for the provider, a UUID.
    ///
    /// It is stored before the first request, and is the same in all retries. It changes only after [`Lookup::Failed`],
    /// or after an operator has confirmed that the call did not happen.
    pub fn key(&self) -> &str {
        &self.key
    }

    /// The number of this attempt, from 1, as `attempts` counts it. A run after a deployment, a kill or a delay that has used no
    /// attempt has the same number, and a requeue begins at 1 again.
    pub fn attempt(&self) -> u32 {
        self.attempt
    }

    /// The metadata of the event.
    pub fn metadata(&self) -> &Metadata {
        &self.metadata
    }
}

/// What a provider knows about a call. The function in `on_unknown = ask(..)` returns it.
///
/// ```
/// use outbox_runtime::{CallError, Lookup};
///
/// fn read(status: u16, receipt: String) -> Result<Lookup<String>, CallError> {
///     match status {
///         200 => Ok(Lookup::Found(receipt)),
///         404 => Ok(Lookup::NotFound),
///         _ => Err(CallError::unknown(format!("status {status}"))),
///     }
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Lookup<T> {
    /// The call happened. The handler receives this answer.
    Found(T),
    /// The call did not arrive. It is sent again with the same key.
    NotFound,
    /// The call failed without an effect, and the provider repeats this failure for its key. It is sent again with a
    /// new key.
    Failed,
}

/// Gives a handler the stored answer to its [external call](macro@crate::external_call), which has an example.
#[derive(Debug, Clone, Copy)]
pub struct Answer<T>(
    /// The answer.
    pub T,
);

/// An external call. `#[external_call]` generates it, and the registrations of its handlers refer to it.
#[derive(Debug)]
pub struct CallRegistration {
    /// The name in `inbox_call`.
    pub name: &'static str,
    /// The path of the function.
    pub function: &'static str,
    /// What happens if a request may have had its effect.
    pub on_unknown: OnUnknown,
    /// Whether its attribute is `#[job]`. Its failures are then stored as not sent, so that nobody has to settle them.
    pub is_job: bool,
    /// The timeout of a request.
    pub timeout: Duration,
    /// The arguments for the retries of its requests.
    pub retry: Option<RetryRule>,
    /// Maximum number of requests at the same time, in each instance.
    pub concurrency: usize,
    /// The microseconds between two requests of all instances; `None` without a rate limit.
    pub spacing: Option<i64>,
    /// The order and the limits of its jobs in all instances.
    pub queue: QueueRule,
    /// Fills the template in `unique`.
    pub unique: Option<OfMessage<String>>,
    /// Makes the call. Its answer is always [`Lookup::Found`].
    pub send: Request,
    /// Checks that JSON is a valid answer.
    pub check_answer: fn(&str) -> Result<(), InvalidValue>,
    /// Finds the keys of an answer.
    pub trace: Trace,
    /// Returns the states that the function needs.
    pub states: fn() -> Vec<StateRequirement>,
}

impl CallRegistration {
    /// How long a claim is valid if it is not renewed. The time after the timeout is for storing the answer, and for the
    /// provider to finish.
    pub(crate) const fn lease(&self) -> Duration {
        self.timeout.saturating_mul(2)
    }
}

/// What happens if a request may have had its effect.
#[derive(Debug, Clone, Copy)]
pub enum OnUnknown {
    /// Call again with the same key, within this time from the first request.
    Retry(Duration),
    /// Ask the provider.
    Ask(Request),
    /// Call again, at any time.
    Repeat,
    /// Wait for an operator.
    Operator,
}

/// Decodes the event, gets the states and calls a function of the user. Returns the answer as JSON.
pub type Request = for<'a> fn(&'a Message, &'a Call, &'a States) -> BoxFuture<'a, RequestResult>;

/// The result of a [`Request`].
pub type RequestResult = Result<Lookup<String>, RequestError>;

/// Why a [`Request`] has no answer.
#[derive(Debug)]
pub enum RequestError {
    /// A job has failed, or the function was not called, because the event can't be decoded.
    Plain(HandlerError),
    /// The function returned an error.
    Failed(CallError),
    /// The function returned an answer that can't be stored.
    InvalidAnswer(BoxError),
}

impl From<HandlerError> for RequestError {
    fn from(error: HandlerError) -> Self {
        Self::Plain(error)
    }
}
