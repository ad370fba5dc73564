//! The endpoints. A gateway in front of them has authenticated the user, and sets the header `X-User`.

use actix_web::error::{ErrorBadRequest, ErrorUnauthorized, InternalError};
use actix_web::http::StatusCode;
use actix_web::web::{Data, Json, Path, ServiceConfig, post};
use actix_web::{HttpRequest, Result};
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest};
use sqlx::Postgres;

use crate::application::award_bonus;
use crate::jobs;

pub fn routes(config: &mut ServiceConfig) {
    config.route("/members", post().to(sign_up));
    config.route("/members/{id}/bonus", post().to(bonus));
    crate::export_page::routes(config);
}

async fn sign_up(outbox: Data<Outbox<Postgres>>, http: HttpRequest) -> Result<Json<i64>> {
    let member = jobs::sign_up(&outbox, context(&http)).await;
    member.map(Json).map_err(response)
}

pub(crate) fn authenticated_user(http: &HttpRequest) -> Result<&str> {
    header(http, "X-User").ok_or(ErrorUnauthorized("sign in"))
}

async fn bonus(
    outbox: Data<Outbox<Postgres>>,
    id: Path<i64>,
    http: HttpRequest,
) -> Result<Json<i64>> {
    let user = authenticated_user(&http)?;
    let key = header(&http, "Idempotency-Key").ok_or(ErrorBadRequest("send an Idempotency-Key"))?;
    let award = async {
        let request = OnceRequest::new("members.bonus", user, &IdempotencyKey::new(key)?, &*id)?;
        let mut uow = match outbox.begin_once(context(&http), &request).await? {
            Once::Done(balance) => return anyhow::Ok(balance),
            Once::New(uow) => uow,
        };
        let balance = award_bonus(&mut *uow, *id).await?;
        Ok(uow.commit(balance).await?)
    };
    award.await.map(Json).map_err(response)
}

pub(crate) fn header<'a>(http: &'a HttpRequest, name: &str) -> Option<&'a str> {
    http.headers().get(name)?.to_str().ok()
}

fn context(http: &HttpRequest) -> MessageContext {
    let traced = MessageContext::new().traceparent(header(http, "traceparent").unwrap_or(""));
    let with_id = header(http, "X-Request-Id").map(|id| traced.clone().correlation_id(id));
    with_id.filter(|it| it.check().is_ok()).unwrap_or(traced)
}

pub(crate) fn response(error: anyhow::Error) -> actix_web::Error {
    let status = error.downcast_ref().map_or(500, Error::http_status);
    let status = StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    if status.is_server_error() {
        tracing::error!(%error, "a request failed");
    }
    InternalError::new(status.to_string(), status).into()
}
