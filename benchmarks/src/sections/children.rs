pub(super) mod by_hand;

use std::ops::Range;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};
use tokio::time::Instant;

use crate::load;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::script;

/// Each worker has its own carts, so that workers do not wait for each other's locks.
const CARTS_PER_WORKER: i64 = 100;
const ITEMS_PER_CART: i64 = 10;

#[domain_event(version = 1, name = "bench.quantity-changed")]
pub(super) struct QuantityChanged {
    cart_id: i64,
    item_id: i64,
    quantity: i32,
}

#[aggregate(table = "carts", events(QuantityChanged))]
pub(super) struct Cart {
    id: i64,
    owner: String,
    #[aggregate(children = "cart_items", unordered)]
    items: Vec<Item>,
    pub(super) root: AggregateRoot,
}

#[entity]
pub(super) struct Item {
    id: i64,
    sku: String,
    quantity: i32,
    price_cents: i64,
}

pub(super) const CREATE_TABLES: &str = "
    DROP TABLE IF EXISTS cart_items, carts;
    TRUNCATE outbox_message;
    CREATE TABLE carts (id bigint PRIMARY KEY, owner text NOT NULL, version bigint NOT NULL);
    CREATE TABLE cart_items (
        cart_id     bigint  NOT NULL REFERENCES carts,
        id          bigint  NOT NULL,
        sku         text    NOT NULL,
        quantity    integer NOT NULL,
        price_cents bigint  NOT NULL,
        PRIMARY KEY (cart_id, id)
    )";

impl Cart {
    /// Like [`add_piece`](Self::add_piece), and raises the event.
    pub(super) fn order_piece(&mut self, index: usize) -> Result<()> {
        let event = self.add_piece(index)?;
        self.raise(event);
        Ok(())
    }

    /// Adds a piece to the item with this index.
    pub(super) fn add_piece(&mut self, index: usize) -> Result<QuantityChanged> {
        let item = self.items.get_mut(index).context("an item is missing")?;
        item.quantity += 1;
        Ok(QuantityChanged {
            cart_id: self.id,
            item_id: item.id,
            quantity: item.quantity,
        })
    }
}

/// How a worker stores a changed item.
#[derive(Debug, Clone, Copy)]
enum Change {
    Ours,
    ByHand,
}

/// How a worker loads its carts.
#[derive(Debug, Clone, Copy)]
enum Load {
    Ours,
    Join,
    Array,
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let connections = if bench.is_tiny() { 2 } else { 8 };
    let database = bench.server.database("children").await?;
    let outbox = &database.outbox(connections).await?;
    let time = bench.time(1_000, 600);
    let goals = [Goal::AtLeast(0.9); 2];

    let change = |method: Change| move || change_round(outbox, method, time);
    let sides = vec![
        side("ours", change(Change::Ours)),
        side("the best single statement", change(Change::ByHand)),
    ];
    let what = format!("change one of ten children, {connections} connections");
    let measured = bench.measure(sides).await?;
    let mut results = measured.compare(what, "commits/s", &goals)?;

    create_carts(outbox.pool(), i64::from(connections) * CARTS_PER_WORKER).await?;
    let read = |method: Load| move || load_round(outbox, method, time);
    let sides = vec![
        side("ours", read(Load::Ours)),
        side("a join", read(Load::Join)),
        side("ARRAY(SELECT ROW(..))", read(Load::Array)),
    ];
    let what = format!("load 100 aggregates with ten children each, {connections} connections");
    let measured = bench.measure(sides).await?;
    results.extend(measured.compare(what, "loads/s", &goals)?);
    outbox.pool().close().await;
    Ok(results)
}

/// There are as many workers as the pool has connections.
fn workers(pool: &PgPool) -> Range<i64> {
    0..i64::from(pool.options().get_max_connections())
}

fn cart_ids(worker: i64) -> Vec<i64> {
    (worker * CARTS_PER_WORKER..(worker + 1) * CARTS_PER_WORKER).collect()
}

/// Creates carts with quantities of 0, and deletes all events.
pub(super) async fn create_carts(pool: &PgPool, count: i64) -> Result<()> {
    script(pool, CREATE_TABLES).await?;
    sqlx::query(
        "WITH cart AS (
             INSERT INTO carts SELECT n, 'somebody', 1 FROM generate_series(0, $1::bigint - 1) AS n RETURNING id
         )
         INSERT INTO cart_items
         SELECT cart.id, n, 'product-' || n, 0, cart.id FROM cart, generate_series(1, $2::bigint) AS n
         ORDER BY cart.id, n",
    )
    .bind(count)
    .bind(ITEMS_PER_CART)
    .execute(pool)
    .await?;
    script(pool, "VACUUM ANALYZE carts, cart_items").await?;
    script(pool, "CHECKPOINT").await
}

async fn change_round(
    outbox: &Outbox<Postgres>,
    method: Change,
    time: Duration,
) -> Result<[f64; 1]> {
    let pool = outbox.pool();
    create_carts(pool, workers(pool).end * CARTS_PER_WORKER).await?;
    let mut tasks = Vec::new();
    for worker in workers(pool) {
        let carts = load_carts(outbox, Load::Ours, &cart_ids(worker)).await?;
        let outbox = outbox.clone();
        tasks.push(move |deadline| change_items(outbox, method, carts, deadline));
    }
    let (commits, rate) = load::run(time, tasks).await?;
    check_changes(pool, commits).await?;
    Ok([rate])
}

/// Changes one item of each cart in each pass.
async fn change_items(
    outbox: Outbox<Postgres>,
    method: Change,
    mut carts: Vec<Cart>,
    deadline: Instant,
) -> Result<i64> {
    let (mut commits, mut version) = (0, 1);
    loop {
        let index = usize::try_from(version % ITEMS_PER_CART)?;
        for cart in &mut carts {
            if Instant::now() >= deadline {
                return Ok(commits);
            }
            let event = cart.add_piece(index)?;
            match method {
                Change::Ours => {
                    let mut uow = outbox.begin(MessageContext::new()).await?;
                    cart.raise(event);
                    uow.save(cart).await?;
                    uow.commit().await?;
                }
                Change::ByHand => by_hand::commit(outbox.pool(), &event, version).await?,
            }
            commits += 1;
        }
        version += 1;
    }
}

/// Each commit added a piece, a version and an event, and the events of each cart are stored in order.
pub(super) async fn check_changes(pool: &PgPool, commits: i64) -> Result<()> {
    let (pieces, versions, events, unordered): (i64, i64, i64, i64) = sqlx::query_as(
        "SELECT (SELECT sum(quantity)::bigint FROM cart_items), (SELECT sum(version - 1)::bigint FROM carts),
                count(*), count(*) FILTER (WHERE sequence <> place)
         FROM (SELECT sequence, 1 + row_number() OVER (PARTITION BY aggregate_id ORDER BY id) AS place
               FROM outbox_message WHERE event_type = 'bench.quantity-changed') AS event",
    )
    .fetch_one(pool)
    .await?;
    ensure!(
        (pieces, versions, events, unordered) == (commits, commits, commits, 0),
        "{commits} commits stored {pieces} pieces, {versions} versions and {events} events, {unordered} out of order"
    );
    Ok(())
}

async fn load_round(outbox: &Outbox<Postgres>, method: Load, time: Duration) -> Result<[f64; 1]> {
    let tasks = workers(outbox.pool()).map(|worker| {
        let outbox = outbox.clone();
        move |deadline| load_repeatedly(outbox, method, cart_ids(worker), deadline)
    });
    let (_, rate) = load::run(time, tasks).await?;
    Ok([rate])
}

async fn load_repeatedly(
    outbox: Outbox<Postgres>,
    method: Load,
    ids: Vec<i64>,
    deadline: Instant,
) -> Result<i64> {
    let mut loads = 0;
    while Instant::now() < deadline {
        let carts = load_carts(&outbox, method, &ids).await?;
        check_carts(&carts, &ids)?;
        loads += 1;
    }
    Ok(loads)
}

async fn load_carts(outbox: &Outbox<Postgres>, method: Load, ids: &[i64]) -> Result<Vec<Cart>> {
    match method {
        Load::Ours => {
            let mut uow = outbox.begin(MessageContext::new()).await?;
            let carts = uow.get_many::<Cart>(ids).await?;
            uow.commit().await?;
            Ok(carts)
        }
        Load::Join => by_hand::load_with_join(outbox.pool(), ids).await,
        Load::Array => by_hand::load_with_array(outbox.pool(), ids).await,
    }
}

/// Each cart has its own items in order. The price of an item is the id of its cart.
fn check_carts(carts: &[Cart], ids: &[i64]) -> Result<()> {
    let found = carts.iter().map(|cart| &cart.id);
    ensure!(found.eq(ids), "other carts were loaded");
    for cart in carts {
        let items = cart.items.iter().map(|item| (item.id, item.price_cents));
        let expected = (1..=ITEMS_PER_CART).map(|id| (id, cart.id));
        ensure!(items.eq(expected), "cart {} has other items", cart.id);
    }
    Ok(())
}
