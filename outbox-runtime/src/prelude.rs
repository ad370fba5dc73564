//! The items that most modules of a service need: `use outbox_runtime::prelude::*;`.

pub use crate::app::App;
pub use crate::broker::InProcessBroker;
pub use crate::domain::{
    Aggregate, AggregateRoot, DomainEvent, Envelope, MessageContext, Metadata, Raises,
};
pub use crate::handler::{
    Answer, Call, CallError, Classify, FailureKind, HandlerError, Job, Lookup, State,
};
pub use crate::saga::{Next, SagaContext};
pub use crate::store::{Backend, Stores};
pub use crate::typed_id;
pub use crate::unit_of_work::{CommandError, Outbox, UnitOfWork};
pub use crate::{Error, Result};
pub use outbox_macros::{
    aggregate, domain_event, entity, external_call, idempotent_handler, job, saga, value_object,
};
