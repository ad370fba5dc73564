//! The only way to a page: it checks the access, the method and the origin of each request.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{OriginalUri, State};
use axum::http::request::Parts;
use axum::http::{Method, StatusCode, header};
use axum::middleware::map_response;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::any;
use tokio::sync::Semaphore;
use tokio::time::timeout;

use crate::access::{Access, AccessRule};
use crate::failure::{Failure, Result};
use crate::html::layout::{self, View};
use crate::link::{Page, Params};
use crate::request::Request;
use crate::service::Service;
use crate::{change, pages, security};

const MAX_FORM_BYTES: usize = 1 << 20;
/// The limit for the arrival of a form, and for the wait behind other requests.
const TIMEOUT: Duration = Duration::from_secs(15);
/// The console shares the service's pool, and must leave connections for the service.
const MAX_READS: usize = 2;

struct Shared {
    services: Arc<[Service]>,
    rule: Box<dyn AccessRule>,
    reads: Semaphore,
    changes: change::Runs,
}

pub(crate) fn router(services: Vec<Service>, rule: Box<dyn AccessRule>) -> Router {
    let shared = Shared {
        services: services.into(),
        rule,
        reads: Semaphore::new(MAX_READS),
        changes: change::Runs::new(),
    };
    Router::new()
        .route("/", any(respond))
        .route("/{page}", any(respond))
        .layer(map_response(security::add_headers))
        .with_state(Arc::new(shared))
}

async fn respond(State(shared): State<Arc<Shared>>, request: axum::extract::Request) -> Response {
    let (parts, body) = request.into_parts();
    let access = shared.rule.access(&parts);
    if !access.may_view {
        let text = "You have no access to this console.\n";
        return (StatusCode::FORBIDDEN, text).into_response();
    }
    let path = parts.uri.path().trim_start_matches('/');
    let page = match (path, Page::at(path)) {
        ("", _) => return redirect_to_overview(&parts),
        ("style.css", _) => return asset("text/css; charset=utf-8", layout::STYLE),
        ("icon.svg", _) => return asset("image/svg+xml", layout::ICON),
        (_, page) => page,
    };
    let result = shared.serve(page, &access, &parts, body).await;
    result.unwrap_or_else(|failure| View::of_failure(&failure).respond(&access, page))
}

impl Shared {
    async fn serve(
        &self,
        page: Option<Page>,
        access: &Access,
        parts: &Parts,
        body: Body,
    ) -> Result<Response> {
        let page = page.ok_or_else(|| Failure::not_found("the console has no such page"))?;
        let request = Request {
            services: Arc::clone(&self.services),
            access: access.clone(),
            page,
            params: Params::decode(parts.uri.query().unwrap_or_default().as_bytes())?,
        };
        if page == Page::Change && !request.may_operate() {
            return Err(Failure::forbidden("you may view, but not make changes"));
        }
        let form = match (&parts.method, page) {
            (&Method::GET | &Method::HEAD, _) => Params::default(),
            (&Method::POST, Page::Change) => {
                security::check_origin(&parts.headers)?;
                read_form(body).await?
            }
            _ => {
                let text = "this page does not accept the method of the request";
                return Err(Failure::new(StatusCode::METHOD_NOT_ALLOWED, text));
            }
        };
        let _permit = timeout(TIMEOUT, self.reads.acquire()).await.map_err(|_| {
            let text = "the console is busy with other requests; try again";
            Failure::new(StatusCode::SERVICE_UNAVAILABLE, text)
        })?;
        let view = match page {
            Page::Overview => pages::overview::show(&request).await,
            Page::Failures => pages::failures::show(&request).await,
            Page::Messages => pages::messages::show(&request).await,
            Page::Message => pages::message::show(&request).await,
            Page::Process => pages::process::show(&request).await,
            Page::Events => pages::events::show(&request).await,
            Page::Event => pages::event::show(&request).await,
            Page::Consumers => pages::consumers::show(&request).await,
            Page::Relays => pages::relays::show(&request).await,
            Page::Sagas => pages::sagas::list(&request).await,
            Page::Saga => pages::sagas::show(&request).await,
            Page::Schedules => pages::schedules::show(&request).await,
            Page::Calls => pages::calls::show(&request).await,
            Page::Audit => pages::audit::show(&request).await,
            Page::Change => return change::respond(&request, &form, &self.changes).await,
        };
        Ok(view?.respond(access, Some(page)))
    }
}

async fn read_form(body: Body) -> Result<Params> {
    match timeout(TIMEOUT, to_bytes(body, MAX_FORM_BYTES)).await {
        Ok(Ok(bytes)) => Params::decode(&bytes),
        _ => Err(Failure::invalid(
            "the form is incomplete or larger than 1 MiB, so nothing was changed",
        )),
    }
}

/// Relative links need a page below the prefix.
fn redirect_to_overview(parts: &Parts) -> Response {
    let original = parts.extensions.get::<OriginalUri>();
    let path = original.map_or("/", |uri| uri.path());
    let location = match path.rsplit('/').next().unwrap_or_default() {
        "" => "overview".to_owned(),
        folder => format!("./{folder}/overview"),
    };
    Redirect::to(&location).into_response()
}

fn asset(content_type: &'static str, content: &'static str) -> Response {
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CACHE_CONTROL, "private, max-age=300"),
    ];
    (headers, content).into_response()
}
