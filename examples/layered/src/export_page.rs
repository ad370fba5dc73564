//! The endpoints of exports: a page with cancel buttons, and the status as JSON. `X-User` has the member's id.

use actix_web::error::{ErrorBadRequest, ErrorConflict, ErrorForbidden, ErrorNotFound};
use actix_web::http::header::LOCATION;
use actix_web::web::{Data, Form, Html, Json, Path, ServiceConfig, get, post};
use actix_web::{HttpRequest, HttpResponse, Result};
use outbox_runtime::jobs::{CancelOutcome, JobId, JobInfo, JobState};
use outbox_runtime::{Error, Outbox};
use sqlx::Postgres;

use crate::export::{ExportRequested, export, exports_of};
use crate::web::{authenticated_user, header, response};

const NOT_FOUND: &str = "You have no such export.";

pub fn routes(config: &mut ServiceConfig) {
    config.route("/exports", get().to(page));
    config.route("/exports", post().to(start));
    config.route("/exports/{id}", get().to(status));
    config.route("/exports/{id}/cancel", post().to(cancel));
}

async fn page(outbox: Data<Outbox<Postgres>>, http: HttpRequest) -> Result<Html> {
    let exports = exports_of(&outbox, member(&http)?).map_err(failure)?;
    let newest = exports.list(&[], None, 50).await.map_err(failure)?;
    let rows = String::from_iter(newest.iter().map(row));
    Ok(Html::new(format!(
        r#"<!doctype html>
<html lang="en">
<title>Exports</title>
<h1>Exports</h1>
<form method="post" action="/exports">
<label>Title <input name="title" required maxlength="100"></label> <button>Start an export</button>
</form>
<p><a href="/exports">Refresh</a></p>
<table cellpadding="6">
<tr><th>Title<th>State<th>Failed attempts<th>File<th></tr>
{rows}</table>
</html>"#
    )))
}

fn row(job: &JobInfo<export>) -> String {
    let (id, state, attempts) = (job.id, job.state, job.attempts);
    let title = escape(job.event.as_ref().map_or("", |event| event.title.as_str()));
    let link = format!(r#"<a href="/exports/{id}">{state}</a>"#);
    let file = escape(job.result.as_deref().unwrap_or(""));
    let button = match JobState::ACTIVE.contains(&state) {
        true => format!(
            r#"<form method="post" action="/exports/{id}/cancel"><button>Cancel</button></form>"#
        ),
        false => String::new(),
    };
    format!("<tr><td>{title}<td>{link}<td>{attempts}<td>{file}<td>{button}</tr>\n")
}

/// For the content of an element, and not for an attribute.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}

#[derive(serde::Deserialize)]
struct NewExport {
    title: String,
}

async fn start(
    outbox: Data<Outbox<Postgres>>,
    http: HttpRequest,
    Form(NewExport { title }): Form<NewExport>,
) -> Result<HttpResponse> {
    let member = sender_of_form(&http)?;
    if !(1..=100).contains(&title.chars().count()) || title.contains(char::is_control) {
        return Err(ErrorBadRequest(
            "The title must be one line of 1 to 100 characters.",
        ));
    }
    let exports = exports_of(&outbox, member).map_err(failure)?;
    let started = exports.enqueue(ExportRequested { member, title }).await;
    started.map(|_| back_to_page()).map_err(failure)
}

async fn status(
    outbox: Data<Outbox<Postgres>>,
    id: Path<JobId<export>>,
    http: HttpRequest,
) -> Result<Json<JobInfo<export>>> {
    let exports = exports_of(&outbox, member(&http)?).map_err(failure)?;
    let job = exports.get(*id).await.map_err(failure)?;
    job.map(Json).ok_or(ErrorNotFound(NOT_FOUND))
}

async fn cancel(
    outbox: Data<Outbox<Postgres>>,
    id: Path<JobId<export>>,
    http: HttpRequest,
) -> Result<HttpResponse> {
    let exports = exports_of(&outbox, sender_of_form(&http)?).map_err(failure)?;
    match exports.cancel(*id).await {
        Ok(Some(CancelOutcome::Cancelled | CancelOutcome::Stopping)) => Ok(back_to_page()),
        Ok(Some(_)) => Err(ErrorConflict("It is too late to cancel this export.")),
        Ok(None) => Err(ErrorNotFound(NOT_FOUND)),
        Err(error @ Error::CancelRefused(_)) => {
            tracing::warn!(%error, "a cancellation was refused");
            Err(ErrorConflict(
                "This export can't be cancelled at the moment.",
            ))
        }
        Err(error) => Err(failure(error)),
    }
}

fn failure(error: Error) -> actix_web::Error {
    response(error.into())
}

fn back_to_page() -> HttpResponse {
    HttpResponse::SeeOther()
        .insert_header((LOCATION, "/exports"))
        .finish()
}

fn member(http: &HttpRequest) -> Result<i64> {
    let id = authenticated_user(http)?.parse();
    id.map_err(|_| ErrorForbidden("Only members have exports."))
}

/// A browser also sends the gateway's cookie with a form on another site (CSRF).
fn sender_of_form(http: &HttpRequest) -> Result<i64> {
    match header(http, "Sec-Fetch-Site") {
        None | Some("same-origin") => member(http),
        Some(_) => Err(ErrorForbidden("The form is from another site.")),
    }
}
