//! Registration of handlers, their external calls, their states and their errors.

mod batch;
mod call;
mod call_error;
mod failure;
mod failure_event;
mod handled_events;
mod long_work;
mod progress;
mod queue;
mod raised_events;
mod registration;
#[cfg(feature = "sequences")]
mod sequence;
mod state;
mod typed_call;

pub(crate) use self::long_work::USUAL_DURATION;
pub use crate::domain::EventDecoder;
pub use crate::store::AggregateRegistration;
pub use batch::{BatchCall, BatchEntry};
pub use call::{
    Answer, Call, CallRegistration, Job, Lookup, OnUnknown, Request, RequestError, RequestResult,
};
pub use call_error::CallError;
pub(crate) use failure::Refusal;
pub use failure::{Classify, FailureKind, HandlerError};
pub use failure_event::{FailureEntry, FailureEvent, FailureFunction};
pub use queue::{Per, QueueRule};
pub use raised_events::RaisedEvents;
pub(crate) use registration::SagaKey;
pub use registration::{
    EmptyHandler, EventRegistration, HandlerCall, HandlerEntry, HandlerRegistration, KeyTemplate,
    Start,
};
#[cfg(feature = "sequences")]
pub use sequence::{MessageCheck, SequenceRule, StreamNumber, StreamPosition};
pub use state::{State, StateRequirement, States};
pub use typed_call::{AnswerCodec, CallFor, DeclaredJob, Returns, StorableAnswer};
