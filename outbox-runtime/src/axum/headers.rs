use axum::extract::{FromRequestParts, OptionalFromRequestParts};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};

use crate::domain::MessageContext;
use crate::unit_of_work::{IdempotencyKey, IfMatch};

const IDEMPOTENCY_KEY: &str = "Idempotency-Key";
const IF_MATCH: &str = "If-Match";
const REQUEST_ID: &str = "X-Request-Id";
const TRACEPARENT: &str = "traceparent";
const TRACESTATE: &str = "tracestate";

/// A header is missing or invalid. As a response, it is a 400 with this message, which names the header and never
/// contains its value. A missing `If-Match` is a 428.
///
/// Only the idempotency key and `If-Match` cause it. To answer in your own format, extract a `Result`:
///
/// ```
/// use outbox_runtime::IdempotencyKey;
/// use outbox_runtime::axum::HeaderError;
///
/// async fn place_order(key: Result<IdempotencyKey, HeaderError>) -> Result<(), String> {
///     let key = key.map_err(|error| format!("check the header {}", error.header()))?;
///     Ok(())
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("the header `{header}` {problem}")]
pub struct HeaderError {
    header: &'static str,
    problem: Problem,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
enum Problem {
    #[error("is missing; send a unique value, such as a UUID, and the same one with each retry")]
    Missing,
    #[error("occurs more than once; send one value")]
    Repeated,
    #[error("must contain only printable ASCII characters")]
    NotPrintable,
    #[error("must have 1 to {limit} bytes, got {bytes}")]
    Length { bytes: usize, limit: usize },
    #[error("is not a valid quoted string; end it with a quote, and escape only `\"` and `\\`")]
    Quotes,
    #[error("is missing; send the `ETag` of the version that you have changed")]
    MissingTag,
    #[error("is invalid; send the `ETag` with its quotes, such as \"7\"")]
    InvalidTag,
}

impl Problem {
    const fn of(self, header: &'static str) -> HeaderError {
        HeaderError {
            header,
            problem: self,
        }
    }
}

impl HeaderError {
    /// The name of the header.
    pub const fn header(&self) -> &'static str {
        self.header
    }
}

impl IntoResponse for HeaderError {
    fn into_response(self) -> Response {
        let status = match self.problem {
            Problem::MissingTag => StatusCode::PRECONDITION_REQUIRED,
            _ => StatusCode::BAD_REQUEST,
        };
        (status, self.to_string()).into_response()
    }
}

/// It never fails. Proxies and tracing agents set these headers, so an invalid or repeated one is ignored.
impl<S: Sync> FromRequestParts<S> for MessageContext {
    type Rejection = HeaderError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, HeaderError> {
        let context = trace_context(&parts.headers);
        let id = single(&parts.headers, REQUEST_ID).ok().flatten();
        let with_id = id.map(|id| context.clone().correlation_id(id).causation_id(id));
        Ok(with_id.filter(|it| it.check().is_ok()).unwrap_or(context))
    }
}

impl<S: Sync> FromRequestParts<S> for IdempotencyKey {
    type Rejection = HeaderError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, HeaderError> {
        idempotency_key(&parts.headers)?.ok_or(Problem::Missing.of(IDEMPOTENCY_KEY))
    }
}

impl<S: Sync> OptionalFromRequestParts<S> for IdempotencyKey {
    type Rejection = HeaderError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Option<Self>, HeaderError> {
        idempotency_key(&parts.headers)
    }
}

impl<S: Sync> FromRequestParts<S> for IfMatch {
    type Rejection = HeaderError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, HeaderError> {
        if_match(&parts.headers)?.ok_or(Problem::MissingTag.of(IF_MATCH))
    }
}

impl<S: Sync> OptionalFromRequestParts<S> for IfMatch {
    type Rejection = HeaderError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Option<Self>, HeaderError> {
        if_match(&parts.headers)
    }
}

/// The header `ETag` for a version of an aggregate, as a part of a response. [`IfMatch`] reads it back.
///
/// ```
/// use axum::response::IntoResponse;
///
/// let response = (outbox_runtime::axum::etag(7), "the body").into_response();
/// assert_eq!(response.headers()["etag"], r#""7""#);
/// ```
pub fn etag(version: i64) -> [(HeaderName, String); 1] {
    [(header::ETAG, format!("\"{version}\""))]
}

/// Several lines of the header are one list.
fn if_match(headers: &HeaderMap) -> Result<Option<IfMatch>, HeaderError> {
    let lines = headers.get_all(IF_MATCH).iter();
    let lines = Vec::from_iter(lines.map(|line| String::from_utf8_lossy(line.as_bytes())));
    let parse = || IfMatch::parse(&lines.join(",")).ok_or(Problem::InvalidTag.of(IF_MATCH));
    (!lines.is_empty()).then(parse).transpose()
}

/// The setters of the context validate the values: they leave out invalid ones.
fn trace_context(headers: &HeaderMap) -> MessageContext {
    let Ok(Some(traceparent)) = single(headers, TRACEPARENT) else {
        return MessageContext::new();
    };
    let context = MessageContext::new().traceparent(traceparent);
    // A `tracestate` can be split into several headers. Without a `traceparent`, the specification discards it.
    let parts = headers.get_all(TRACESTATE).iter().map(HeaderValue::to_str);
    match parts.collect::<Result<Vec<_>, _>>() {
        Ok(parts) if context.traceparent.is_some() && !parts.is_empty() => {
            context.tracestate(parts.join(","))
        }
        _ => context,
    }
}

fn idempotency_key(headers: &HeaderMap) -> Result<Option<IdempotencyKey>, HeaderError> {
    let Some(value) = single(headers, IDEMPOTENCY_KEY)? else {
        return Ok(None);
    };
    let key = match value.strip_prefix('"') {
        Some(rest) => unquote(rest).ok_or(Problem::Quotes.of(IDEMPOTENCY_KEY))?,
        None => value.to_owned(),
    };
    let (bytes, limit) = (key.len(), IdempotencyKey::MAX_BYTES);
    let key = IdempotencyKey::new(key);
    key.map(Some)
        .map_err(|_| Problem::Length { bytes, limit }.of(IDEMPOTENCY_KEY))
}

/// Decodes a string of RFC 8941 after its first quote.
fn unquote(rest: &str) -> Option<String> {
    let (mut text, mut characters) = (String::new(), rest.chars());
    loop {
        match characters.next()? {
            '"' => return characters.next().is_none().then_some(text),
            '\\' => text.push(characters.next().filter(|c| matches!(c, '"' | '\\'))?),
            other => text.push(other),
        }
    }
}

/// The value of a header that can occur once.
fn single<'h>(headers: &'h HeaderMap, name: &'static str) -> Result<Option<&'h str>, HeaderError> {
    let mut values = headers.get_all(name).iter();
    let Some(value) = values.next() else {
        return Ok(None);
    };
    if values.next().is_some() {
        return Err(Problem::Repeated.of(name));
    }
    match value.to_str() {
        Ok(text) if !text.contains('\t') => Ok(Some(text)),
        _ => Err(Problem::NotPrintable.of(name)),
    }
}
