use std::time::Duration;

use sqlx::Connection;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use crate::error::error_text;
use crate::health::{DATABASE, HealthHandle};
use crate::store::{Backend, Error};
use crate::unit_of_work::Outbox;

/// The interval between two checks.
const INTERVAL: Duration = Duration::from_secs(5);
/// The time limit for acquiring a connection and a ping.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The interval of the pings that find dead connections.
const WATCH_INTERVAL: Duration = Duration::from_secs(2);

/// Checks the database regularly until `stop` is cancelled, and updates the readiness.
///
/// The check also fails if the pool has no free connection, because requests would have to wait, too.
pub(super) async fn check_database<DB: Backend>(
    outbox: Outbox<DB>,
    health: HealthHandle,
    stop: CancellationToken,
) {
    let _running = health.running("database check", stop.clone());
    let checking = async {
        loop {
            match timeout(TIMEOUT, ping(&outbox)).await {
                Ok(Ok(())) => health.make_ready(DATABASE),
                Ok(Err(error @ Error::ReadOnly)) => health.make_unready(DATABASE, error.to_string()),
                Ok(Err(error)) => {
                    health.make_unready(
                        DATABASE,
                        format!(
                            "the database can't be reached: {}",
                            error_text::of_error(&error)
                        ),
                    );
                }
                Err(_) => health.make_unready(
                    DATABASE,
                    format!(
                        "the database did not respond within {} s, or the pool had no free connection",
                        TIMEOUT.as_secs()
                    ),
                ),
            }
            sleep(INTERVAL).await;
        }
    };
    let watching = outbox.inner.watch_connections(WATCH_INTERVAL);
    stop.run_until_cancelled(async { tokio::join!(checking, watching) })
        .await;
}

async fn ping<DB: Backend>(outbox: &Outbox<DB>) -> Result<(), Error> {
    let mut connection = outbox.inner.acquire().await?;
    if connection.is_read_only() {
        return Err(Error::ReadOnly);
    }
    let answer = outbox.inner.store.ping(&mut *connection).await;
    answer.map_err(Error::database("answering a ping"))
}
