//! Tests the routes without a socket.

use axum::body::Body;
use axum::http::{Request, StatusCode};
use axum_orders::{OrderPlaced, TABLES, router};
use http_body_util::BodyExt;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, sqlite_pool};
use tower::ServiceExt;

async fn send(router: &axum::Router, request: Request<Body>) -> (StatusCode, String) {
    let response = router.clone().oneshot(request).await.unwrap();
    let status = response.status();
    let body = response.into_body().collect().await.unwrap().to_bytes();
    (status, String::from_utf8(body.to_vec()).unwrap())
}

fn place(body: &'static str) -> Request<Body> {
    Request::post("/orders")
        .header("content-type", "application/json")
        .body(Body::from(body))
        .unwrap()
}

fn show(id: &str) -> Request<Body> {
    Request::get(format!("/orders/{id}"))
        .body(Body::empty())
        .unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn an_order_is_placed_once_and_acknowledged() {
    let pool = sqlite_pool().await.unwrap();
    sqlx::raw_sql(TABLES).execute(&pool).await.unwrap();
    let app = App::new(Outbox::new("axum-orders", pool));
    let app = TestApp::start(app).await.unwrap();
    let router = router(app.outbox().clone());

    let (status, _) = send(&router, show("o1")).await;
    assert_eq!(status, StatusCode::NOT_FOUND);

    // Of several concurrent requests, exactly one succeeds.
    let tries = (0..8).map(|_| {
        let router = router.clone();
        tokio::spawn(async move {
            send(&router, place(r#"{"id":"o1","total_cents":500}"#))
                .await
                .0
        })
    });
    let mut statuses = Vec::new();
    for one in tries.collect::<Vec<_>>() {
        statuses.push(one.await.unwrap());
    }
    let created = statuses
        .iter()
        .filter(|status| **status == StatusCode::CREATED)
        .count();
    assert_eq!(created, 1, "{statuses:?}");
    assert!(
        statuses
            .iter()
            .all(|s| [StatusCode::CREATED, StatusCode::CONFLICT].contains(s))
    );

    let (status, body) = send(&router, place(r#"{"id":"","total_cents":500}"#)).await;
    assert_eq!(status, StatusCode::UNPROCESSABLE_ENTITY, "{body}");

    app.handle_all().await.unwrap();
    assert_eq!(app.published::<OrderPlaced>().unwrap().len(), 1);
    let (status, body) = send(&router, show("o1")).await;
    assert_eq!(status, StatusCode::OK);
    let order: serde_json::Value = serde_json::from_str(&body).unwrap();
    assert_eq!(order["acknowledged"], true);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_request_with_a_key_can_be_repeated() {
    let pool = sqlite_pool().await.unwrap();
    sqlx::raw_sql(TABLES).execute(&pool).await.unwrap();
    let outbox = Outbox::new("axum-orders", pool.clone());
    outbox.migrate().await.unwrap();
    let router = router(outbox);
    let order = r#"{"id":"o1","total_cents":500}"#;
    let other = r#"{"id":"o2","total_cents":500}"#;
    for (key, body, expected) in [
        ("k1", order, StatusCode::CREATED),
        ("k1", order, StatusCode::CREATED),
        ("k1", other, StatusCode::UNPROCESSABLE_ENTITY),
        ("k2", order, StatusCode::CONFLICT),
        ("", other, StatusCode::BAD_REQUEST),
    ] {
        let mut request = place(body);
        let headers = request.headers_mut();
        headers.insert("idempotency-key", key.parse().unwrap());
        headers.insert("x-request-id", "r1".parse().unwrap());
        assert_eq!(send(&router, request).await.0, expected, "{key} {body}");
    }
    let ids = sqlx::query_as("SELECT correlation_id, causation_id FROM outbox_message");
    let ids: Vec<(String, String)> = ids.fetch_all(&pool).await.unwrap();
    assert_eq!(ids, [("o1".to_owned(), "r1".to_owned())]);
}
