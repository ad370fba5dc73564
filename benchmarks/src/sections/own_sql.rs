//! Handlers that run their own SQL or change a child, with `DatabaseBroker` and default options.

mod by_hand;

use std::sync::Arc;

use anyhow::{Result, ensure};
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgConnection, PgPool, Postgres};

use super::children::{Cart, check_changes, create_carts};
use super::end_to_end::{drain, start};
use super::relay::{Ids, insert_with};
use crate::domain::Deposited;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{DEFAULT_POOL, create_accounts, script};

const BY_HAND: &str = "a SKIP LOCKED worker by hand";

#[domain_event(version = 1, name = "bench.credited")]
struct Credited {
    account_id: i64,
}

/// What a handler does.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Work {
    Sql,
    SqlAndEvent,
    /// Loads a cart, changes one of its ten items, and raises an event.
    Child,
}

/// Declares a handler without and with `grouped` for each kind of work, with the goals of both.
macro_rules! handlers {
    ($($work:ident $what:literal $goals:tt: $single:ident $name:literal, $grouped:ident $grouped_name:literal;)+) => {
        const HANDLERS: &[(Work, &str, [f64; 2], [&str; 2])] = &[$((Work::$work, $what, $goals, [$name, $grouped_name])),+];
        $(
            #[idempotent_handler(consumer = $name, key = "{message_id}")]
            async fn $single(event: &Deposited, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
                handle(Work::$work, event, uow).await
            }

            #[idempotent_handler(consumer = $grouped_name, key = "{message_id}", grouped)]
            async fn $grouped(event: &Deposited, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
                handle(Work::$work, event, uow).await
            }
        )+
    };
}

handlers! {
    Sql "own SQL" [0.9, 3.0]: sql "bench.sql", sql_grouped "bench.sql-grouped";
    SqlAndEvent "own SQL and an event" [0.8, 3.0]: raise "bench.raise", raise_grouped "bench.raise-grouped";
    Child "a changed child and an event" [2.0, 4.0]: child "bench.child", child_grouped "bench.child-grouped";
}

async fn handle(work: Work, event: &Deposited, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let account_id = *event.account_id.as_inner();
    if work == Work::Child {
        let mut cart = uow.get::<Cart>(&account_id).await?;
        cart.order_piece(0)?;
        return Ok(uow.save(&mut cart).await?);
    }
    credit(uow.connection().await?, event).await?;
    if work == Work::SqlAndEvent {
        uow.raise(Credited { account_id })?;
    }
    Ok(())
}

/// The own SQL of both sides.
async fn credit(connection: &mut PgConnection, event: &Deposited) -> Result<()> {
    sqlx::query("UPDATE accounts SET balance_cents = balance_cents + $1 WHERE id = $2")
        .bind(event.amount_cents)
        .bind(event.account_id.as_inner())
        .execute(connection)
        .await?;
    Ok(())
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let (rows, mut results) = (bench.rows(20_000, 6_000), Vec::new());
    let near = HANDLERS.iter().map(|handler| (handler, false));
    let far = HANDLERS.iter().filter(|handler| handler.0 == Work::Child);
    for (&(work, what, goals, [single, grouped]), is_far) in
        near.chain(far.map(|handler| (handler, true)))
    {
        let (rows, place) = match is_far {
            true => (rows / 4, ", the database is 1 ms away"),
            false => (rows, ""),
        };
        let round = |consumer| round(bench, work, consumer, rows, is_far);
        let sides = vec![
            side(BY_HAND, || round(None)),
            side(single, || round(Some(single))),
            side(grouped, || round(Some(grouped))),
        ];
        let measured = bench.measure_slow(sides).await?;
        for ((side, how), goal) in [(1, ""), (2, ", grouped")].into_iter().zip(goals) {
            results.push(measured.compare_figures(
                format!("a handler with {what}{how}{place}"),
                BY_HAND,
                "messages/s",
                Goal::AtLeast(goal),
                [(side, 0), (0, 0)],
            )?);
        }
    }
    Ok(results)
}

/// Lets a consumer or the workers by hand handle one event for each of `rows` accounts or carts.
/// Returns the messages per second.
async fn round(
    bench: &Bench,
    work: Work,
    consumer: Option<&'static str>,
    rows: i64,
    is_far: bool,
) -> Result<[f64; 1]> {
    let mut database = bench.server.database("own_sql").await?;
    if is_far {
        database = database.one_ms_away()?;
    }
    let outbox = database.outbox(DEFAULT_POOL).await?;
    let pool = &outbox.pool().clone();
    if work == Work::Child {
        create_carts(pool, rows).await?;
    }
    create_accounts(pool, 0..rows, 0).await?;
    insert_with(pool, 0, rows, rows, Ids::Ascending).await?;
    script(pool, "VACUUM ANALYZE outbox_message").await?;
    let rate = match consumer {
        Some(consumer) => {
            let broker = Arc::new(DatabaseBroker::new(&outbox));
            let is_selected = move |name: &str| name == consumer;
            let app = start(outbox, broker, &ConsumerOptions::new(), is_selected).await?;
            drain(app, rows).await?
        }
        None => by_hand::drain(pool, work, rows).await?,
    };
    check(pool, work, rows).await?;
    pool.close().await;
    Ok([rate])
}

/// Each account or cart has changed once, and has its event.
async fn check(pool: &PgPool, work: Work, rows: i64) -> Result<()> {
    let sql = if work == Work::Child {
        check_changes(pool, rows).await?;
        "SELECT (SELECT count(*) FROM carts WHERE version = 2), count(*), count(DISTINCT aggregate_id)
         FROM outbox_message WHERE event_type <> 'bench.deposited'"
    } else {
        "SELECT (SELECT count(*) FROM accounts WHERE balance_cents = 1), count(*),
                count(DISTINCT payload ->> 'account_id')
         FROM outbox_message WHERE event_type <> 'bench.deposited'"
    };
    let (changed, events, different): (i64, i64, i64) = sqlx::query_as(sql).fetch_one(pool).await?;
    let expected = if work == Work::Sql { 0 } else { rows };
    ensure!(
        (changed, events, different) == (rows, expected, expected),
        "{rows} messages changed {changed} rows once, and raised {events} events for {different} rows"
    );
    Ok(())
}
