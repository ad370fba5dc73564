//! Ten consumers that start with a backlog each, as after an outage, beside one consumer with as many events.

use std::sync::Arc;

use anyhow::{Result, ensure};
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::Postgres;

use super::end_to_end::{drain, start};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{DEFAULT_POOL, create_accounts, script};

/// Declares consumers, each with an event type of the same name.
macro_rules! consumers {
    ($($function:ident $event:ident $name:literal)+) => {
        const CONSUMERS: [&str; 10] = [$($name),+];
        $(
            #[domain_event(version = 1, name = $name)]
            struct $event {
                number: i64,
            }

            #[idempotent_handler(consumer = $name, key = "{message_id}")]
            async fn $function(event: &$event, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
                store(event.number, uow).await
            }
        )+
    };
}

consumers! {
    a A "bench.late.0" b B "bench.late.1" c C "bench.late.2" d D "bench.late.3" e E "bench.late.4"
    f F "bench.late.5" g G "bench.late.6" h H "bench.late.7" i I "bench.late.8" j J "bench.late.9"
}

async fn store(number: i64, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let insert = sqlx::query("INSERT INTO effects VALUES ($1)").bind(number);
    insert.execute(uow.connection().await?).await?;
    Ok(())
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    // Several times the 10,000 messages that a reader holds.
    let rows = bench.rows(100_000, 40_000);
    let sides = vec![
        side("ours", || catch_up(bench, CONSUMERS.len(), rows)),
        side("one consumer with as many events", || {
            catch_up(bench, 1, rows)
        }),
    ];
    let what = format!("ten late consumers, {rows} events in all");
    let measured = bench.measure_slow(sides).await?;
    measured.compare(what, "messages/s", &[Goal::AtLeast(0.9)])
}

/// Returns the messages per second.
async fn catch_up(bench: &Bench, consumers: usize, rows: i64) -> Result<[f64; 1]> {
    let database = bench.server.database("late").await?;
    let outbox = database.outbox(DEFAULT_POOL).await?;
    let pool = outbox.pool();
    // An app does not start without the tables of all aggregates.
    create_accounts(pool, 0..0, 0).await?;
    script(pool, "CREATE TABLE effects (number bigint NOT NULL)").await?;
    let service = async || {
        let broker = Arc::new(DatabaseBroker::new(&outbox));
        let is_selected = move |name: &str| CONSUMERS.iter().take(consumers).any(|it| *it == name);
        start(outbox.clone(), broker, &ConsumerOptions::new(), is_selected).await
    };
    let before_the_outage = service().await?;
    before_the_outage.started().await;
    before_the_outage.shutdown().await?;
    let insert = "INSERT INTO outbox_message (event_type, payload)
        SELECT 'bench.late.' || n % $1, json_build_object('number', n) FROM generate_series(1, $2) AS n";
    let insert = sqlx::query(insert).bind(i64::try_from(consumers)?);
    insert.bind(rows).execute(pool).await?;
    script(pool, "VACUUM ANALYZE outbox_message").await?;
    script(pool, "CHECKPOINT").await?;
    let rate = drain(service().await?, rows).await?;
    let count = sqlx::query_as("SELECT count(*), count(DISTINCT number) FROM effects");
    let (effects, different): (i64, i64) = count.fetch_one(pool).await?;
    ensure!(
        (effects, different) == (rows, rows),
        "{rows} events had {effects} effects, of which {different} differ"
    );
    pool.close().await;
    Ok([rate])
}
