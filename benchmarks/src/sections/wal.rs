use std::time::Duration;

use anyhow::Result;
use outbox_runtime::relay::{Relay, RelayOptions, WalOptions};
use outbox_servers::{Kind, Setup};
use sqlx::PgPool;
use tokio::task::block_in_place;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::latency::Times;
use super::relay::wait_for_owners;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{Database, Server, script};

/// The time between two rows. The poll interval grows during it.
const PAUSE: Duration = Duration::from_millis(250);

const SETUP: &str = "
    CREATE TABLE parcels (id bigint NOT NULL);
    CREATE FUNCTION parcel_sent() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, payload)
        VALUES ('ParcelSent', 'Parcel', NEW.id, '{}');
        RETURN NULL;
    END $$;
    CREATE TRIGGER parcel_sent AFTER INSERT ON parcels FOR EACH ROW EXECUTE FUNCTION parcel_sent();
    CREATE PUBLICATION outbox_wake FOR TABLE outbox_message WITH (publish = 'insert')";

/// The delay of a trigger's rows with log tailing, compared with polling alone. Both have the default `poll_interval`.
///
/// It has its own server, because `wal_level = logical` would change the results of other sections.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let setup = Setup::default().durable(true).setting("wal_level=logical");
    let server = block_in_place(|| outbox_servers::Server::start_with(Kind::Postgres, setup))?;
    let database = &Server::new(server.url())?.database("wal").await?;
    let pool = &database.outbox(4).await?.pool().clone();
    script(pool, SETUP).await?;
    let count = bench.time(10_000, 2_500).div_duration_f64(PAUSE).ceil() as usize;
    let sides = vec![
        side("log tailing", || rows(database, pool, count, true)),
        side("polling alone", || rows(database, pool, count, false)),
    ];
    let measured = bench.measure_slow(sides).await?;
    let compare = |(figure, name): (usize, &str)| {
        let what = format!(
            "from the start of a trigger's commit to its publication, 4 rows/s, log tailing, {name}"
        );
        let figures = [(0, figure), (1, figure)];
        measured.compare_figures(what, "polling alone", "ms", Goal::AtMost(0.25), figures)
    };
    ["p50", "p99"]
        .into_iter()
        .enumerate()
        .map(compare)
        .collect()
}

async fn rows(database: &Database, pool: &PgPool, count: usize, tails: bool) -> Result<[f64; 4]> {
    let times = Times::new(count);
    let options = match tails {
        true => RelayOptions::new().wake_from_wal(WalOptions::new()),
        false => RelayOptions::new(),
    };
    let relay = Relay::new(database.outbox(4).await?, times.clone()).with_options(options)?;
    let stop = CancellationToken::new();
    let stopped = stop.clone().cancelled_owned();
    let stop = stop.drop_guard();
    let running = tokio::spawn(async move { relay.run_until(stopped).await });
    wait_for_owners(pool, 1).await?;
    wait_for_streams(pool, tails.into()).await?;
    let insert = |index| {
        let (pool, times) = (pool.clone(), times.clone());
        async move {
            let insert = sqlx::query("INSERT INTO parcels VALUES ($1)").bind(i64::try_from(index)?);
            times.start(index);
            insert.execute(&pool).await?;
            times.end(index);
            Ok(())
        }
    };
    times.run(PAUSE, insert).await?;
    drop(stop);
    running.await?;
    times.percentiles(0)
}

async fn wait_for_streams(pool: &PgPool, streams: i64) -> Result<()> {
    let sql = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";
    let reached = async {
        while sqlx::query_scalar::<_, i64>(sql).fetch_one(pool).await? != streams {
            sleep(Duration::from_millis(20)).await;
        }
        anyhow::Ok(())
    };
    timeout(Duration::from_secs(30), reached).await?
}
