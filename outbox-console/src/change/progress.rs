//! Runs a change in a task of its own, and sends its progress as a growing page. That needs no script and no state.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt, stream};
use maud::{Html, html};
use tokio::sync::watch;
use tokio::task::JoinHandle;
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

pub(super) async fn respond<F>(
    request: &Request,
    title: String,
    back: Link,
    apply: impl FnOnce(Progress) -> F,
) -> Response
where
    F: Future<Output = Result<Html>> + Send + 'static,
{
    let progress = Progress(Arc::default());
    let (change, watched) = (apply(progress.clone()), progress.clone());
    let mut task = tokio::spawn(async move {
        tokio::select! {
            result = change => result,
            () = watched.stalls() => Err(stopped()),
        }
    });
    if let Some(result) = wait(&mut task).await {
        let view = View {
            status: result
                .as_ref()
                .map_or_else(|it| it.status, |_| StatusCode::OK),
            ..View::new(title, outcome(&result, &back))
        };
        return view.respond(&request.access, None);
    }
    let beginning = View::new(title, progress.render()).begin(&request.access, None);
    let updates = stream::unfold(Some((task, progress, back)), |state| async {
        let (mut task, progress, back) = state?;
        Some(match wait(&mut task).await {
            Some(result) => (finish(outcome(&result, &back)) + END, None),
            None => (finish(progress.render()), Some((task, progress, back))),
        })
    });
    let parts = stream::iter([beginning]).chain(updates);
    axum::response::Html(Body::from_stream(parts.map(Ok::<_, Infallible>))).into_response()
}

/// Returns `None` if the change still runs after the interval.
async fn wait(task: &mut JoinHandle<Result<Html>>) -> Option<Result<Html>> {
    let result = timeout(INTERVAL, task).await.ok()?;
    Some(result.unwrap_or_else(|_| Err(stopped())))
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
