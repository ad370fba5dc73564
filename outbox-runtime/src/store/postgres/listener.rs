//! Receives the notifications of other processes.

use std::convert::Infallible;
use std::io;
use std::time::Duration;

use sqlx::postgres::{PgListener, PgPoolOptions};
use sqlx::{Acquire, Connection, PgPool};
use tokio::time::timeout;

use super::restore::LOG;
use crate::store::{Names, Signals, SqlResult};

/// The channel's name contains the OID of `outbox_message`, so that each outbox of a database has its own channel.
const CHANNEL: &str = "SELECT 'outbox_' || $1::text::regclass::oid::text";
pub(super) const NOTIFY: &str = "SELECT pg_notify('outbox_' || $1::text::regclass::oid::text, $2)";

/// The payload with which a listener tests its connection. It names no signal.
const PROBE: &str = "probe";

const ANSWER_TIMEOUT: Duration = Duration::from_secs(10);
const CLOSE_TIMEOUT: Duration = Duration::from_secs(1);

/// Opens a separate connection, because it would block one of the user's pool permanently.
pub(super) async fn listen(
    pool: &PgPool,
    names: &Names,
    signals: &Signals,
) -> SqlResult<Infallible> {
    // In the pool, because its hooks can set the search path and the role with which the table is found.
    let channel = sqlx::query_scalar(CHANNEL).bind(names.qualified(LOG));
    let channel: String = in_time(channel.fetch_one(pool)).await?;
    let own = PgPoolOptions::new()
        .max_connections(1)
        .idle_timeout(None)
        .max_lifetime(None)
        .connect_lazy_with((*pool.connect_options()).clone());
    let result = listen_on(&own, pool, &channel, signals).await;
    // The connection may be dead.
    let _ = timeout(CLOSE_TIMEOUT, own.close()).await;
    result
}

/// Behind a pooler in transaction mode, `LISTEN` succeeds, but notifications don't arrive. So the process keeps polling
/// until it has received a probe from another connection.
async fn listen_on(
    own: &PgPool,
    pool: &PgPool,
    channel: &str,
    signals: &Signals,
) -> SqlResult<Infallible> {
    let mut listener = PgListener::connect_with(own).await?;
    listener.eager_reconnect(false);
    in_time(listener.listen(channel)).await?;
    let probe = sqlx::query("SELECT pg_notify($1, $2)").bind(channel);
    in_time(probe.bind(PROBE).execute(pool)).await?;
    let mut listening = None;
    loop {
        tokio::select! {
            received = listener.try_recv() => match received?.ok_or(sqlx::Error::WorkerCrashed)?.payload() {
                PROBE => _ = listening.get_or_insert_with(|| signals.listening()),
                payload => signals.receive(payload),
            },
            // A NAT drops an idle connection without a reset. The ping prevents that, and notices it.
            () = signals.ping_listener.notified() => in_time(listener.acquire().await?.ping()).await?,
        }
    }
}

async fn in_time<T>(step: impl Future<Output = SqlResult<T>>) -> SqlResult<T> {
    timeout(ANSWER_TIMEOUT, step)
        .await
        .map_err(io::Error::from)?
}
