//! Listings of the page on tracing.

use std::sync::{Arc, Mutex};

use book_listings::postgres;
use opentelemetry_sdk::error::OTelSdkResult;
use opentelemetry_sdk::trace::SpanData;
use outbox_runtime::prelude::*;
use sqlx::Postgres;

// ANCHOR: wiring
use opentelemetry::trace::TracerProvider;
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{SdkTracerProvider, SpanExporter};
use tracing_subscriber::filter::LevelFilter;
use tracing_subscriber::layer::SubscriberExt;

/// Call it first in `main`. Shut the provider down at the end, so that it exports the last spans.
fn trace_to(exporter: impl SpanExporter + 'static) -> SdkTracerProvider {
    let provider = SdkTracerProvider::builder()
        .with_resource(Resource::builder().with_service_name("ordering").build())
        .with_batch_exporter(exporter)
        .build();
    let layer = tracing_opentelemetry::layer().with_tracer(provider.tracer("ordering"));
    let subscriber = tracing_subscriber::registry()
        .with(LevelFilter::INFO)
        .with(tracing_subscriber::fmt::layer()) // prints the log
        .with(layer);
    tracing::subscriber::set_global_default(subscriber).expect("no other subscriber is set");
    provider
}
// ANCHOR_END: wiring

#[domain_event(version = 1)]
struct OrderPlaced {
    order_id: i64,
}

// ANCHOR: request
#[tracing::instrument(skip_all)]
async fn place_order(
    outbox: &Outbox<Postgres>,
    order_id: i64,
) -> Result<(), outbox_runtime::Error> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.raise(OrderPlaced { order_id })?;
    uow.commit().await // a span `commit` in the span `place_order`
}
// ANCHOR_END: request

/// Continues the trace of a request.
fn context_of(traceparent: &str, tracestate: &str) -> MessageContext {
    MessageContext::new()
        .traceparent(traceparent)
        .tracestate(tracestate)
}

#[derive(Debug, Clone, Default)]
struct Kept(Arc<Mutex<Vec<SpanData>>>);

impl SpanExporter for Kept {
    async fn export(&self, mut batch: Vec<SpanData>) -> OTelSdkResult {
        self.0.lock().unwrap().append(&mut batch);
        Ok(())
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_event_carries_the_context_of_its_commit() {
    let kept = Kept::default();
    let provider = trace_to(kept.clone());
    let pool = postgres("tracing", "").await;
    let outbox = Outbox::new("ordering", pool.clone());
    outbox.migrate().await.unwrap();
    place_order(&outbox, 7).await.unwrap();
    let carried: String = sqlx::query_scalar("SELECT traceparent FROM outbox_message")
        .fetch_one(&pool)
        .await
        .unwrap();
    pool.close().await;
    provider.shutdown().unwrap();

    let spans = kept.0.lock().unwrap();
    let request = spans.iter().find(|span| span.name == "place_order");
    let request = &request.unwrap().span_context;
    let mut commits = spans.iter().filter(|span| span.name == "commit");
    let commit = commits.find(|span| span.parent_span_id == request.span_id());
    let commit = &commit.unwrap().span_context;
    assert_eq!(
        carried,
        format!("00-{}-{}-01", commit.trace_id(), commit.span_id())
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_headers_of_a_request_are_propagated() {
    let traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    let pool = postgres("tracing", "").await;
    let outbox = Outbox::new("ordering", pool.clone());
    outbox.migrate().await.unwrap();
    let context = context_of(traceparent, "vendor=1");
    let mut uow = outbox.begin(context).await.unwrap();
    uow.raise(OrderPlaced { order_id: 7 }).unwrap();
    uow.commit().await.unwrap();
    let stored: (String, String) =
        sqlx::query_as("SELECT traceparent, tracestate FROM outbox_message")
            .fetch_one(&pool)
            .await
            .unwrap();
    assert_eq!(stored, (traceparent.to_owned(), "vendor=1".to_owned()));
}
