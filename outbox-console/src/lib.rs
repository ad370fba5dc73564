//! A web console for `outbox-runtime`: see where a business process is stuck, and repair it.
//!
//! A service mounts [`Console`] as an axum router. The command `outbox console` serves the same pages.
//!
//! ```
//! use axum::Router;
//! use axum::http::request::Parts;
//! use outbox_console::{Access, Console};
//! use outbox_runtime::{Backend, Outbox};
//!
//! /// Your middleware has authenticated the user.
//! #[derive(Clone)]
//! struct Admin(String);
//!
//! fn routes<DB: Backend>(outbox: &Outbox<DB>) -> Router {
//!     let console = Console::new(outbox).access(|request: &Parts| match request.extensions.get() {
//!         Some(Admin(name)) => Access::operate(name),
//!         None => Access::none(),
//!     });
//!     Router::new().nest_service("/outbox", console.into_router())
//! }
//! ```
//
// `routes.rs` checks each request, and passes it to a file of `pages/` or to `change/`. These call `Operations` of
// `outbox-runtime`, which makes all decisions, and render the result with `html/`.

mod access;
mod change;
mod console;
mod failure;
mod html;
mod link;
mod local;
mod pages;
mod request;
mod routes;
mod security;
mod service;

pub use access::{Access, AccessRule, WithoutAccess};
pub use console::Console;
pub use local::{LocalServer, LocalServerError};
