//! The relay of all three services, in one process.

use std::pin::pin;
use std::time::Duration;

use anyhow::Context;
use futures_util::future::{join_all, select_all};
use order_fulfilment::BoundedContext;
use order_fulfilment::inventory::Stock;
use order_fulfilment::ordering::Order;
use order_fulfilment::payment::Account;
use outbox_runtime::app::{App, AppError, RunningApp, shutdown_signal};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::prelude::*;
use sqlx::Postgres;
use tokio::time::sleep;
use tracing::info;

use crate::args::RelayOptions;
use crate::broker::OpenBroker;
use crate::database::Server;
use crate::process::{DEADLINE, ProcessRow, log_health};

/// The number of connections to each database.
const CONNECTIONS: u32 = 4;
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The relay of one service.
struct ServiceRelay {
    context: BoundedContext,
    row: ProcessRow,
    app: RunningApp,
}

/// Runs the relays until SIGINT or SIGTERM.
pub(crate) async fn run(
    server: &Server,
    broker: OpenBroker,
    options: &RelayOptions,
) -> anyhow::Result<()> {
    let mut shutdown = pin!(shutdown_signal());
    let relays = tokio::select! {
        () = &mut shutdown => return Ok(()),
        relays = start(server, &broker, options) => relays?,
    };
    info!("the relay has started; its broker is {}", broker.address);
    let logging = relays.iter().map(|relay| {
        let name = format!("the relay of {}", relay.context.name());
        Box::pin(async move { log_health(&name, relay.app.health()).await })
    });
    let updating = relays
        .iter()
        .map(|relay| relay.row.keep_updated(&relay.app));
    tokio::select! {
        () = &mut shutdown => {}
        _ = join_all(updating) => {}
        _ = select_all(logging) => {}
    }
    let results = join_all(relays.into_iter().map(|relay| relay.app.shutdown())).await;
    results.into_iter().collect::<Result<(), AppError>>()?;
    info!("the relay has shut down");
    Ok(())
}

async fn start(
    server: &Server,
    broker: &OpenBroker,
    options: &RelayOptions,
) -> anyhow::Result<Vec<ServiceRelay>> {
    let mut outboxes = Vec::new();
    for context in BoundedContext::ALL {
        outboxes.push((context, server.open(context, CONNECTIONS).await?));
    }
    for (context, outbox) in &outboxes {
        wait_for_subscriber(outbox, *context, &broker.address).await?;
    }
    let mut relays = Vec::new();
    for (context, outbox) in outboxes {
        let row = ProcessRow::insert(outbox.pool().clone(), "relay", &broker.address).await?;
        let relaying = outbox_runtime::relay::RelayOptions::default()
            .lease(options.lease)
            .backoff(Backoff::new(
                Duration::from_millis(100),
                Duration::from_secs(2),
            ));
        let app = App::new(outbox)
            .publisher(broker.broker.clone())
            .relay_options(relaying)
            .without_consumers()
            .select_consumers(move |consumer| context.has_consumer(consumer))
            // A relay does not use the tables of aggregates.
            .without_table_check::<Order>()
            .without_table_check::<Stock>()
            .without_table_check::<Account>()
            .shutdown_deadline(DEADLINE)
            .start()
            .await?;
        relays.push(ServiceRelay { context, row, app });
    }
    Ok(relays)
}

/// Waits until a service has subscribed to this broker for the first time. RabbitMQ stores messages only in existing
/// queues, so a later subscriber would miss them.
async fn wait_for_subscriber(
    outbox: &Outbox<Postgres>,
    context: BoundedContext,
    broker: &str,
) -> anyhow::Result<()> {
    let mut is_logged = false;
    loop {
        let has_subscribed: bool = sqlx::query_scalar(
            "SELECT EXISTS (SELECT FROM fulfilment_process WHERE name = $1 AND broker = $2 AND subscribed)",
        )
        .bind(context.name())
        .bind(broker)
        .fetch_one(outbox.pool())
        .await
        .context("can't read whether the services have subscribed")?;
        if has_subscribed {
            return Ok(());
        }
        if !is_logged {
            info!("waiting until {} has subscribed", context.name());
            is_logged = true;
        }
        sleep(POLL_INTERVAL).await;
    }
}
