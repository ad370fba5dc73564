use std::collections::BTreeMap;

use super::envelope::Metadata;
use super::republished::REPUBLISH_HEADERS;
use super::trace::{TraceContext, is_traceparent, is_tracestate};

/// Maximum length of a correlation id, causation id or header name.
const MAX_ID_BYTES: usize = 255;
/// Maximum length of a header value.
const MAX_HEADER_BYTES: usize = 4096;

/// The metadata for all events of a unit of work: correlation id, causation id, trace context and
/// headers.
///
/// All fields are optional. Default for the correlation id: the id of the first message. In a handler, the
/// context is created from the incoming message, with its
/// [propagated headers](crate::OutboxBuilder::propagate_headers).
///
/// With the feature `opentelemetry`, events get the trace context of the span in which they are
/// committed, unless you set a [`traceparent`](Self::traceparent).
///
/// ```
/// use outbox_runtime::MessageContext;
///
/// let context = MessageContext::new()
///     .correlation_id("order-20250224-000123")
///     .header("tenant", "blue");
/// assert!(context.check().is_ok());
/// assert!(MessageContext::new().correlation_id("").check().is_err());
/// ```
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MessageContext {
    pub(crate) correlation_id: Option<String>,
    pub(crate) causation_id: Option<String>,
    pub(crate) traceparent: Option<String>,
    pub(crate) tracestate: Option<String>,
    /// Whether the user set the trace context. Otherwise it comes from a message.
    is_trace_set: bool,
    pub(crate) headers: BTreeMap<String, String>,
    pub(crate) is_without_tenant: bool,
}

/// An invalid value in a [`MessageContext`].
///
/// ```
/// use outbox_runtime::{ContextError, MessageContext};
///
/// let field = "correlation id";
/// let context = MessageContext::new().correlation_id("");
/// assert_eq!(context.check(), Err(ContextError::Empty { field }));
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ContextError {
    /// An id or a header name is empty.
    #[error("the {field} is empty; set a value or leave it out")]
    Empty {
        /// The name of the field.
        field: &'static str,
    },
    /// An id, a header name or a header value is too long.
    #[error("the {field} must have at most {limit} bytes, got {bytes}")]
    TooLong {
        /// The name of the field.
        field: &'static str,
        /// The length of the value.
        bytes: usize,
        /// The maximum length.
        limit: usize,
    },
    /// A value contains a control character.
    #[error("the {field} contains a control character at byte {at}; remove it")]
    ControlCharacter {
        /// The name of the field.
        field: &'static str,
        /// The index of the character in bytes.
        at: usize,
    },
    /// A header that the runtime sets was passed to [`propagate_headers`](crate::OutboxBuilder::propagate_headers).
    #[error(
        "the header `{name}` is set by the runtime and can't be propagated; remove it from `propagate_headers`"
    )]
    ReservedHeader {
        /// The name of the header.
        name: String,
    },
    /// [`set_header`](crate::UnitOfWork::set_header) was called after an event or within a savepoint.
    #[error(
        "the header `{name}` was set after an event or within a savepoint; all events of a unit of work have the same \
         headers, so call `set_header` first"
    )]
    HeaderTooLate {
        /// The name of the header.
        name: String,
    },
    /// The service has [tenants](crate::Tenants), and a request or a message lacks their header.
    #[error(
        "the tenant header `{header}` is missing or empty; set it in the `MessageContext`, or set \
         `Tenants::default_tenant`. Mark a handler or a context that needs no tenant with `without_tenant`"
    )]
    #[non_exhaustive]
    MissingTenant {
        /// The name of the header.
        header: String,
    },
    /// The name of a tenant is invalid.
    #[error("the tenant {reason}")]
    #[non_exhaustive]
    InvalidTenant {
        /// The rule that it breaks.
        reason: &'static str,
    },
    /// [`set_header`](crate::UnitOfWork::set_header) would replace the tenant after a load, or set one after a save.
    #[error(
        "the tenant was changed after the database was used; call `set_header` first, or use `raise_for_tenant`"
    )]
    TenantTooLate,
}

impl MessageContext {
    /// Creates an empty context.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates the context for events that are raised in reaction to a message. It has the message's
    /// correlation id and trace context, and the message's id as the causation id.
    ///
    /// Headers and an invalid trace context are left out.
    pub fn caused_by(metadata: &Metadata) -> Self {
        let trace = TraceContext::of(metadata);
        Self {
            correlation_id: Some(metadata.correlation_id.clone()),
            causation_id: Some(metadata.message_id.to_string()),
            traceparent: trace.map(|trace| trace.traceparent.to_owned()),
            tracestate: trace.and_then(|trace| trace.tracestate).map(str::to_owned),
            is_trace_set: false,
            headers: BTreeMap::new(),
            is_without_tenant: false,
        }
    }

    /// Sets the id that all messages of a business process share: 1 to 255 bytes. Default: the id of the
    /// first message.
    #[must_use]
    pub fn correlation_id(mut self, id: impl Into<String>) -> Self {
        self.correlation_id = Some(id.into());
        self
    }

    /// Sets the id of the message or command that caused this unit of work: 1 to 255 bytes. Default: none.
    #[must_use]
    pub fn causation_id(mut self, id: impl Into<String>) -> Self {
        self.causation_id = Some(id.into());
        self
    }

    /// Sets the `traceparent` of the [W3C trace context](https://www.w3.org/TR/trace-context/).
    ///
    /// An invalid value is ignored, as the specification requires: it can come from a request, which must
    /// not fail because of it.
    ///
    /// ```
    /// use outbox_runtime::MessageContext;
    ///
    /// let invalid = MessageContext::new().traceparent("not a traceparent");
    /// assert_eq!(invalid, MessageContext::new());
    /// ```
    #[must_use]
    pub fn traceparent(mut self, value: impl Into<String>) -> Self {
        self.traceparent = Some(value.into()).filter(|value| is_traceparent(value));
        self.is_trace_set = self.traceparent.is_some();
        self
    }

    /// Sets the `tracestate` of the [W3C trace context](https://www.w3.org/TR/trace-context/). It is used
    /// only with a [`traceparent`](Self::traceparent). An invalid value is ignored.
    #[must_use]
    pub fn tracestate(mut self, value: impl Into<String>) -> Self {
        self.tracestate = Some(value.into()).filter(|value| is_tracestate(value));
        self
    }

    /// Adds a header to every event. The name has 1 to 255 bytes, the value up to 4,096.
    ///
    /// The headers of [republished](crate::Outbox::republish) events are ignored. So a handler can copy the
    /// headers of its message, and its own events still reach all consumers.
    #[must_use]
    pub fn header(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        let name = name.into();
        if !REPUBLISH_HEADERS.contains(&name.as_str()) {
            self.headers.insert(name, value.into());
        }
        self
    }

    /// Allows the header of the [tenant](crate::Tenants) to be missing, for work that belongs to no tenant, such as a
    /// sign-up. Default: a unit of work needs a tenant if the service has declared tenants.
    #[must_use]
    pub const fn without_tenant(mut self) -> Self {
        self.is_without_tenant = true;
        self
    }

    /// The trace context.
    pub(crate) fn trace(&self) -> Option<TraceContext<'_>> {
        let traceparent = self.traceparent.as_deref()?;
        let tracestate = self.tracestate.as_deref();
        Some(TraceContext {
            traceparent,
            tracestate,
        })
    }

    /// Whether the user set the trace context, so that it must not be replaced.
    pub(crate) const fn is_trace_set(&self) -> bool {
        self.is_trace_set
    }

    /// Checks all values.
    ///
    /// # Errors
    /// [`ContextError`] for the first invalid value.
    pub fn check(&self) -> Result<(), ContextError> {
        let ids = [
            ("correlation id", &self.correlation_id),
            ("causation id", &self.causation_id),
        ];
        for (field, value) in ids {
            if let Some(value) = value {
                check_text(field, value, 1, MAX_ID_BYTES)?;
            }
        }
        for (name, value) in &self.headers {
            check_header(name, value)?;
        }
        Ok(())
    }
}

pub(crate) fn check_correlation_id(id: &str) -> Result<(), ContextError> {
    check_text("correlation id", id, 1, MAX_ID_BYTES)
}

pub(crate) fn check_header(name: &str, value: &str) -> Result<(), ContextError> {
    check_text("header name", name, 1, MAX_ID_BYTES)?;
    check_text("header value", value, 0, MAX_HEADER_BYTES)
}

fn check_text(
    field: &'static str,
    value: &str,
    min: usize,
    limit: usize,
) -> Result<(), ContextError> {
    if value.len() < min {
        return Err(ContextError::Empty { field });
    }
    if value.len() > limit {
        return Err(ContextError::TooLong {
            field,
            bytes: value.len(),
            limit,
        });
    }
    match value.char_indices().find(|(_, c)| c.is_control()) {
        Some((at, _)) => Err(ContextError::ControlCharacter { field, at }),
        None => Ok(()),
    }
}
