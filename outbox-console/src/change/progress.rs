//! Runs a change in a task of its own, and sends its progress as a growing page. That needs no script.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use futures_util::future::{BoxFuture, Shared};
use futures_util::{FutureExt, StreamExt, stream};
use maud::{Html, html};
use tokio::sync::watch;
use tokio::time::timeout;

use crate::failure::{Failure, Result};
use crate::html::layout::{END, View, finish};
use crate::html::parts;
use crate::html::values::number;
use crate::link::Link;
use crate::request::Request;

/// The time between two updates of the page. A shorter change gets a plain page.
const INTERVAL: Duration = Duration::from_millis(500);
/// A change without progress for this time is stopped.
const MAX_STALL: Duration = Duration::from_secs(120);

/// The number of finished messages, and of all if it is known.
#[derive(Clone)]
pub(super) struct Progress(Arc<watch::Sender<(u64, Option<u64>)>>);

impl Progress {
    pub(super) fn set(&self, finished: u64, total: Option<u64>) {
        self.0.send_replace((finished, total));
    }

    async fn stalls(&self) {
        let mut changes = self.0.subscribe();
        while timeout(MAX_STALL, changes.changed()).await.is_ok() {}
    }

    fn render(&self) -> Html {
        let (finished, total) = *self.0.borrow();
        html! {
            section.card.progress role="status" {
                progress value=[total.map(|_| finished)] max=[total] aria-label="Progress" {}
                p {
                    @if finished > 0 { (number(finished)) " message(s) so far. " }
                    "The change continues if you close this page."
                }
            }
        }
    }
}

/// A change in its task. Each request for it has a clone.
#[derive(Clone)]
pub(super) struct Running {
    progress: Progress,
    result: Shared<BoxFuture<'static, Result<Html>>>,
}

impl Running {
    pub(super) fn start<F>(apply: impl FnOnce(Progress) -> F) -> Self
    where
        F: Future<Output = Result<Html>> + Send + 'static,
    {
        let progress = Progress(Arc::default());
        let change = apply(progress.clone());
        let watched = progress.clone();
        let task = tokio::spawn(async move {
            tokio::select! {
                result = change => result,
                () = watched.stalls() => Err(stopped()),
            }
        });
        let result = task.map(|result| result.unwrap_or_else(|_| Err(stopped())));
        Self {
            progress,
            result: result.boxed().shared(),
        }
    }

    /// Whether a request has seen its failure.
    pub(super) fn has_failed(&self) -> bool {
        self.result.peek().is_some_and(Result::is_err)
    }

    /// Returns `None` if the change still runs after the interval.
    async fn wait(&self) -> Option<Result<Html>> {
        timeout(INTERVAL, self.result.clone()).await.ok()
    }
}

pub(super) async fn respond(
    request: &Request,
    title: String,
    back: Link,
    running: Running,
) -> Response {
    if let Some(result) = running.wait().await {
        let view = View {
            status: result
                .as_ref()
                .map_or_else(|it| it.status, |_| StatusCode::OK),
            ..View::new(title, outcome(&result, &back))
        };
        return view.respond(&request.access, None);
    }
    let beginning = View::new(title, running.progress.render()).begin(&request.access, None);
    let updates = stream::unfold(Some((running, back)), |state| async {
        let (running, back) = state?;
        Some(match running.wait().await {
            Some(result) => (finish(outcome(&result, &back)) + END, None),
            None => (finish(running.progress.render()), Some((running, back))),
        })
    });
    let parts = stream::iter([beginning]).chain(updates);
    axum::response::Html(Body::from_stream(parts.map(Ok::<_, Infallible>))).into_response()
}

fn stopped() -> Failure {
    let text = "the change has stopped without a result; the audit shows what was committed";
    Failure::new(StatusCode::GATEWAY_TIMEOUT, text)
}

fn outcome(result: &Result<Html>, back: &Link) -> Html {
    html! {
        div {
            @match result {
                Ok(description) => (parts::card("Result", description)),
                Err(failure) => (parts::failure(failure)),
            }
            a.button href=(back) autofocus { "See the effect" }
        }
    }
}
