//! A handler crashes, or gets an event twice. `plain_tables.rs` has the write through the pool.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::envelope;
use uuid::Uuid;

use super::*;

#[idempotent_handler(consumer = "seen.memory", key = "{message_id}")]
async fn once_by_memory(
    _: &Paid,
    uow: &mut Uow<'_>,
    State(seen): State<Arc<AtomicBool>>,
) -> Result<()> {
    match seen.swap(true, Ordering::SeqCst) {
        true => Ok(()),
        false => note(uow, 900).await,
    }
}

#[idempotent_handler(consumer = "seen.table", key = "{message_id}")]
async fn once_by_table(_: &Paid, uow: &mut Uow<'_>) -> Result<()> {
    if uow.find::<Charge>(&1).await?.is_some() {
        return Ok(());
    }
    let (id, cents, root) = (1, 900, AggregateRoot::new());
    uow.add(&mut Charge { id, cents, root }).await?;
    note(uow, 900).await
}

#[tokio::test]
async fn a_value_in_memory_needs_a_table() {
    let advice = "if it changes a `State` or other memory, keep that value in a table";
    advises(paid_with::<Arc<AtomicBool>>("seen.memory"), advice).await;
    passes(paid_with::<()>("seen.table")).await;
}

#[tokio::test]
async fn a_crash_needs_a_second_attempt() {
    let explore = |attempts| {
        TestApp::explore(async move || {
            let options = ConsumerOptions::new().retry(RetryPolicy::new().max_attempts(attempts));
            let app = with_notes("joined").await.consumer_options(options);
            pay(TestApp::start(app).await?).await
        })
    };
    advises(explore(1), "allow a second attempt").await;
    passes(explore(2)).await;
}

/// Its text has a part that is not stored.
#[derive(Debug, Clone, PartialEq, serde::Serialize, serde::Deserialize)]
struct Ticket(i64);

impl fmt::Display for Ticket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.0, Uuid::new_v4())
    }
}

#[domain_event(version = 1)]
struct Sold {
    sale: i64,
    ticket: Ticket,
}

#[idempotent_handler(consumer = "sold.ticket", key = "{event.ticket}")]
async fn by_ticket(_: &Sold, uow: &mut Uow<'_>) -> Result<()> {
    note(uow, 900).await
}

#[idempotent_handler(consumer = "sold.sale", key = "{event.sale}")]
async fn by_sale(_: &Sold, uow: &mut Uow<'_>) -> Result<()> {
    note(uow, 900).await
}

#[tokio::test]
async fn a_key_needs_stored_values_without_a_time() {
    let explore = |prefix| {
        TestApp::explore(async move || {
            let app = TestApp::start(with_notes(prefix).await).await?;
            let (sale, ticket) = (1, Ticket(1));
            app.deliver(&envelope(Sold { sale, ticket })).await?;
            Ok(app)
        })
    };
    advises(
        explore("sold.ticket"),
        "values that are stored in the event",
    )
    .await;
    passes(explore("sold.sale")).await;
    // `mistakes.rs` tests the consumer `receipt`, which follows this advice.
    advises(payment::<Sqlite>("time"), "remove the time from the").await;
}
