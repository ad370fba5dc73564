//! Extractors and health probes for axum 0.8.
//!
//! | extractor | headers |
//! |---|---|
//! | [`MessageContext`](crate::MessageContext) | `traceparent` and `tracestate`; `X-Request-Id` becomes the correlation id and the causation id. All are optional, and an invalid or repeated one is ignored |
//! | [`IdempotencyKey`](crate::IdempotencyKey) | `Idempotency-Key`, with or without quotes. It is required |
//! | `Option<IdempotencyKey>` | the same, but optional |
//! | [`IfMatch`](crate::IfMatch), `Option<IfMatch>` | `If-Match`, with the tags of [`etag`] |
//!
//! An invalid key or tag is rejected with a [`HeaderError`]. [`health_router`] serves the probes, and
//! [`services_health_router`] those of several services. A handler can return an [`Error`](crate::Error), which becomes a
//! response with its [`status_code`].
//!
//! ```
//! use axum::Router;
//! use axum::routing::post;
//! use outbox_runtime::{IdempotencyKey, MessageContext};
//!
//! async fn place_order(context: MessageContext, key: IdempotencyKey) {
//!     // pass both to `Outbox::transact_once`
//! }
//!
//! let router: Router = Router::new().route("/orders", post(place_order));
//! ```

mod errors;
mod headers;
mod probes;

pub use errors::status_code;
pub use headers::{HeaderError, etag};
pub use probes::{health_router, services_health_router};
