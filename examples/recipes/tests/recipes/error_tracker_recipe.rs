use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::ensure;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use recipes::error_tracker::{self, Failure};
use sqlx::{PgPool, Postgres};
use tracing::level_filters::LevelFilter;
use tracing_log::{AsLog, LogTracer, log};
use tracing_subscriber::EnvFilter;
use tracing_subscriber::prelude::*;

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

/// The commit of each tenth order always fails.
#[idempotent_handler(consumer = "ship", key = "{event.id}")]
async fn ship(event: &Ordered, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let insert = sqlx::query("INSERT INTO parcels VALUES ($1, $2)").bind(event.id);
    let part_of = (event.id % 10 == 9).then_some(-1_i64);
    insert
        .bind(part_of)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

/// A static filter would lose spans only beside a log that also wants them, so this one has the level `info`. It also
/// must be the only subscriber of the process, as under `cargo xtask test --ci`.
fn install(report: impl Fn(Failure) + Send + Sync + 'static) {
    // ANCHOR: install
    let log = tracing_subscriber::fmt::layer().with_filter(EnvFilter::new("info,shop=debug"));
    tracing_subscriber::registry()
        .with(log)
        .with(error_tracker::layer(report)) // `report` passes a `Failure` to your tracker
        .init();
    // ANCHOR_END: install
    // With the default features of tracing-subscriber, `init` does this too. Here, they would change all other packages.
    let _ = log::set_logger(Box::leak(Box::new(LogTracer::new())));
    log::set_max_level(LevelFilter::current().as_log());
}

/// Under a backlog, messages share their commits, and the log reports few of the failures.
#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn each_failing_message_of_a_backlog_is_reported_once(pool: PgPool) -> anyhow::Result<()> {
    let reports = Arc::new(Mutex::new(Vec::new()));
    let sink = Arc::clone(&reports);
    install(move |failure| sink.lock().unwrap().push(failure));
    let parcels = "CREATE TABLE parcels (id bigint PRIMARY KEY, part_of bigint REFERENCES parcels INITIALLY DEFERRED)";
    sqlx::raw_sql(parcels).execute(&pool).await?;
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
    let count = |sql: &'static str| sqlx::query_scalar::<_, i64>(sql).fetch_one(&pool);
    let failed = "SELECT count(*) FROM outbox_parked WHERE consumer = 'ship' AND attempts > 0";
    eventually!(count(failed).await? == ORDERS / 10);
    eventually!(count("SELECT count(*) FROM inbox_message").await? == 3 * ORDERS - ORDERS / 10);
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
    let expected = ["book transient", "mail not_sent", "ship transient"];
    assert_eq!(found, Vec::from_iter(expected.into_iter().flat_map(of)));
    assert!(!format!("{reports:?}").contains("secret"));
    Ok(())
}
