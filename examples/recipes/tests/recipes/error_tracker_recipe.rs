use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::ensure;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use recipes::error_tracker::{Failure, layer};
use sqlx::{PgPool, Postgres};
use tracing_subscriber::layer::SubscriberExt;

const ORDERS: i64 = 200;

#[domain_event(version = 1)]
struct Ordered {
    id: i64,
    card: String,
}

/// The number of runs for each consumer and order.
#[derive(Clone, Default)]
struct Runs(Arc<Mutex<BTreeMap<(&'static str, i64), u32>>>);

impl Runs {
    /// Each tenth order fails three times.
    fn run(&self, consumer: &'static str, event: &Ordered) -> anyhow::Result<()> {
        let mut all = self.0.lock().unwrap();
        let runs = all.entry((consumer, event.id)).or_default();
        *runs += 1;
        ensure!(event.id % 10 != 9 || *runs > 3, "{} is invalid", event.card);
        Ok(())
    }
}

#[idempotent_handler(consumer = "book", key = "{event.id}")]
async fn book(
    event: &Ordered,
    _: &mut UnitOfWork<'_, Postgres>,
    runs: State<Runs>,
) -> anyhow::Result<()> {
    runs.run("book", event)
}

#[external_call(name = "mail", on_unknown = repeat, handler)]
async fn mail(event: &Ordered, runs: State<Runs>) -> Result<(), CallError> {
    runs.run("mail", event).map_err(CallError::not_sent)
}

/// Under a backlog, messages share their commits, and the log reports few of the failures.
#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn each_failing_message_of_a_backlog_is_reported_once(pool: PgPool) -> anyhow::Result<()> {
    let reports = Arc::new(Mutex::new(Vec::new()));
    let sink = Arc::clone(&reports);
    let tracker = layer(move |failure: Failure| sink.lock().unwrap().push(failure));
    tracing::subscriber::set_global_default(tracing_subscriber::registry().with(tracker))?;
    let outbox = Outbox::new(
        "shop",
        PgPool::connect_with((*pool.connect_options()).clone()).await?,
    );
    outbox.migrate().await?;
    for id in 0..ORDERS {
        let mut uow = outbox
            .begin(MessageContext::new().correlation_id(format!("order-{id:03}")))
            .await?;
        uow.raise(Ordered {
            id,
            card: "4242-secret".to_owned(),
        })?;
        uow.commit().await?;
    }
    let pause = Duration::from_millis(10);
    let options =
        ConsumerOptions::new().retry(RetryPolicy::new().backoff(Backoff::new(pause, pause)));
    let app = App::new(outbox.clone())
        .database_broker()
        .state(Runs::default());
    let running = app.consumer_options(options).start().await?;
    let handled =
        || sqlx::query_scalar::<_, i64>("SELECT count(*) FROM inbox_message").fetch_one(&pool);
    eventually!(handled().await? == 2 * ORDERS);
    running.shutdown().await?;
    outbox.pool().close().await;

    let reports = reports.lock().unwrap();
    let mut found = Vec::from_iter(
        reports
            .iter()
            .map(|one| format!("{} {} {}", one.consumer, one.kind, one.correlation_id)),
    );
    found.sort();
    let of = |start| {
        (9..ORDERS)
            .step_by(10)
            .map(move |id| format!("{start} order-{id:03}"))
    };
    assert_eq!(
        found,
        Vec::from_iter(of("book transient").chain(of("mail not_sent")))
    );
    assert!(!format!("{reports:?}").contains("secret"));
    Ok(())
}
