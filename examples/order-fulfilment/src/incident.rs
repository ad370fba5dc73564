//! The three contexts as services with their own SQLite files, in which some orders are stuck. It is for the console.
//!
//! While the first orders are placed, triggers refuse changes of one product and of one customer. The triggers are
//! then removed, so a requeue repairs the orders.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, ensure};
use outbox_runtime::app::{App, RunningApp};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqliteSynchronous};
use sqlx::{Sqlite, SqlitePool};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use crate::inventory::Stock;
use crate::order_file::{self, OrderLine};
use crate::order_placer::OrderPlacer;
use crate::ordering::Order;
use crate::payment::Account;
use crate::payment_server::{PaymentClient, PaymentServer};
use crate::{BoundedContext, Limits};

/// The number of orders that are placed during the incident.
const FIRST_ORDERS: usize = 30;
const TIMEOUT: Duration = Duration::from_secs(120);
/// The time between two later orders.
const PAUSE: Duration = Duration::from_millis(700);

/// The running services.
#[derive(Debug)]
pub struct Incident {
    pub ordering: Outbox<Sqlite>,
    pub inventory: Outbox<Sqlite>,
    pub payment: Outbox<Sqlite>,
    later_orders: Vec<OrderLine>,
    apps: Vec<RunningApp>,
    /// The payment server ends when this is dropped.
    _payment_server: JoinSet<std::io::Result<()>>,
}

impl Incident {
    /// An order that is stuck in payment.
    pub const STUCK_ORDER: &str = "order-000003";

    /// Starts the services in an empty folder, and returns when the orders are stuck.
    pub async fn stage(folder: &Path) -> anyhow::Result<Self> {
        let book = folder.join("payments.jsonl");
        let server = PaymentServer::bind("127.0.0.1:0", &book, i64::MAX).await?;
        let payments = PaymentClient::new(server.address()?.to_string());
        let mut payment_server = JoinSet::new();
        payment_server.spawn(server.run());

        let (broker, mut apps) = (InProcessBroker::new(), Vec::new());
        let mut start = async |context| {
            let outbox = open(folder, context).await?;
            apps.push(run(context, &outbox, &broker, &payments).await?);
            anyhow::Ok(outbox)
        };
        let ordering = start(BoundedContext::Ordering).await?;
        let inventory = start(BoundedContext::Inventory).await?;
        let payment = start(BoundedContext::Payment).await?;

        let mut orders = order_file::parse("the sample", order_file::SAMPLE.as_bytes())?.orders;
        let later_orders = orders.split_off(FIRST_ORDERS);
        execute(&inventory, include_str!("../sql/incident/stocktaking.sql")).await?;
        execute(&payment, include_str!("../sql/incident/frozen_account.sql")).await?;
        OrderPlacer::new(0).place_all(&ordering, &orders).await?;
        wait_for_dead_letters(&inventory, "stocktaking", 3).await?;
        wait_for_dead_letters(&payment, "fraud check", 1).await?;
        for outbox in [&inventory, &payment] {
            execute(outbox, include_str!("../sql/incident/end.sql")).await?;
        }
        Ok(Self {
            ordering,
            inventory,
            payment,
            later_orders,
            apps,
            _payment_server: payment_server,
        })
    }

    /// Places the other orders of the sample, within about six minutes.
    pub async fn place_later_orders(&self) -> anyhow::Result<()> {
        let placer = OrderPlacer::new(OrderPlacer::DEFAULT_LATE_EVERY);
        for order in self.later_orders.chunks(1) {
            placer.place_all(&self.ordering, order).await?;
            sleep(PAUSE).await;
        }
        Ok(())
    }

    /// Stops the services.
    pub async fn shutdown(self) -> anyhow::Result<()> {
        // An app that has stopped confirms nothing, so the others must not wait for it.
        let mut stopping = JoinSet::from_iter(self.apps.into_iter().map(RunningApp::shutdown));
        while let Some(result) = stopping.join_next().await {
            result??;
        }
        Ok(())
    }
}

async fn open(folder: &Path, context: BoundedContext) -> anyhow::Result<Outbox<Sqlite>> {
    let options = SqliteConnectOptions::new()
        .filename(folder.join(context.name()).with_extension("db"))
        .create_if_missing(true)
        .busy_timeout(Duration::from_secs(30))
        .journal_mode(SqliteJournalMode::Wal)
        .synchronous(SqliteSynchronous::Normal);
    let outbox = Outbox::new(context.name(), SqlitePool::connect_with(options).await?);
    outbox.migrate().await?;
    execute(&outbox, context.sqlite_tables()).await?;
    Ok(outbox)
}

async fn run(
    context: BoundedContext,
    outbox: &Outbox<Sqlite>,
    broker: &InProcessBroker,
    payments: &PaymentClient,
) -> anyhow::Result<RunningApp> {
    // A service would retry for a day.
    let delay = Duration::from_millis(200);
    let consuming = ConsumerOptions::new()
        .backoff(Backoff::new(delay / 2, delay))
        .retry(RetryPolicy::new().max_attempts(6))
        .poll_interval(delay);
    let app = App::new(outbox.clone())
        .broker(broker.clone())
        .consumer_options(consuming)
        .state(Limits {
            opening_stock: 10_000,
        })
        .state(payments.clone())
        .select_consumers(move |consumer| context.has_consumer(consumer))
        // Each file has the table of only one of them.
        .without_table_check::<Order>()
        .without_table_check::<Stock>()
        .without_table_check::<Account>();
    let app = app.start().await?;
    // This broker drops the events for a service that has not subscribed.
    app.started().await;
    Ok(app)
}

async fn execute(outbox: &Outbox<Sqlite>, sql: &'static str) -> anyhow::Result<()> {
    let result = sqlx::raw_sql(sql).execute(outbox.pool()).await;
    result.with_context(|| format!("can't prepare {}", outbox.service()))?;
    Ok(())
}

async fn wait_for_dead_letters(
    outbox: &Outbox<Sqlite>,
    cause: &str,
    expected: usize,
) -> anyhow::Result<()> {
    let (deadline, dead) = (Instant::now() + TIMEOUT, ParkedFilter::new().cause(cause));
    while outbox
        .dead_letters()
        .list(&dead, None, 10)
        .await?
        .messages
        .len()
        < expected
    {
        let service = outbox.service();
        ensure!(
            Instant::now() < deadline,
            "the orders have not failed in {service}"
        );
        sleep(Duration::from_millis(50)).await;
    }
    Ok(())
}
