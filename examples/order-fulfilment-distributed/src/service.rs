//! Runs a service: the handlers of one context, with its own database.

use std::sync::Arc;
use std::time::Duration;

use order_fulfilment::BoundedContext;
use order_fulfilment::Limits;
use order_fulfilment::inventory::Stock;
use order_fulfilment::ordering::Order;
use order_fulfilment::payment::Account;
use order_fulfilment::payment_server::PaymentClient;
use outbox_runtime::Outbox;
use outbox_runtime::app::{App, shutdown_signal};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use sqlx::Postgres;
use tracing::info;

use crate::args::ServiceOptions;
use crate::broker::{DATABASE, OpenBroker};
use crate::database::Server;
use crate::process::{DEADLINE, ProcessRow, log_health};

/// The number of database connections. The handlers use at least half of them.
const CONNECTIONS: u32 = 16;
/// The number of connections to the database of another service.
const READER_CONNECTIONS: u32 = 3;

/// Runs the service until SIGINT or SIGTERM.
pub(crate) async fn run(
    server: &Server,
    broker: OpenBroker,
    payments: PaymentClient,
    options: &ServiceOptions,
) -> anyhow::Result<()> {
    let shutdown = shutdown_signal();
    let context = options.name.context();
    let outbox = server.open(context, CONNECTIONS).await?;
    let row = ProcessRow::insert(outbox.pool().clone(), context.name(), &broker.address).await?;
    let consuming = ConsumerOptions::new()
        .lease(options.lease)
        .backoff(Backoff::new(
            Duration::from_millis(100),
            Duration::from_secs(2),
        ));
    let subscriber = match broker.address == DATABASE {
        true => Arc::new(all_outboxes(server, context, &outbox).await?),
        false => broker.broker,
    };
    // ANCHOR: app
    let app = App::new(outbox)
        .subscriber(subscriber)
        .consumer_options(consuming)
        .state(Limits::default())
        .state(payments)
        // Another process publishes the events.
        .without_relay()
        // The program contains the handlers of all services.
        .select_consumers(move |consumer| context.has_consumer(consumer))
        .shutdown_deadline(DEADLINE);
    // ANCHOR_END: app
    let app = check_only_own_table(app, context).start().await?;
    info!(
        "{} has started; its broker is {}",
        context.name(),
        broker.address
    );
    tokio::select! {
        () = shutdown => {}
        () = row.keep_updated(&app) => {}
        () = log_health(context.name(), app.health()) => {}
    }
    app.shutdown().await?;
    info!("{} has shut down", context.name());
    Ok(())
}

/// The outboxes of the other services are in other databases, so each needs a pool.
async fn all_outboxes(
    server: &Server,
    context: BoundedContext,
    outbox: &Outbox<Postgres>,
) -> anyhow::Result<DatabaseBroker> {
    let mut broker = DatabaseBroker::new(outbox);
    for other in BoundedContext::ALL
        .into_iter()
        .filter(|one| *one != context)
    {
        broker = broker.reading(&server.open(other, READER_CONNECTIONS).await?);
    }
    Ok(broker)
}

/// Skips the checks of the other contexts' tables, which are in other databases.
fn check_only_own_table(app: App<Postgres>, context: BoundedContext) -> App<Postgres> {
    match context {
        BoundedContext::Ordering => app
            .without_table_check::<Stock>()
            .without_table_check::<Account>(),
        BoundedContext::Inventory => app
            .without_table_check::<Order>()
            .without_table_check::<Account>(),
        BoundedContext::Payment => app
            .without_table_check::<Order>()
            .without_table_check::<Stock>(),
    }
}
