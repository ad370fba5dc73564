//! Listings of the guide on checking stored data. The check finds all aggregates of its program.

use book_listings::postgres;
use outbox_runtime::Tenants;
use outbox_runtime::prelude::*;
use sqlx::Postgres;

#[value_object(rename_all = "snake_case")]
#[derive(PartialEq)]
enum Status {
    Placed,
    Paid,
}

#[aggregate(table = "orders")]
struct Order {
    id: i64,
    status: Status,
    address: Option<String>,
    root: AggregateRoot,
}

// ANCHOR: rule
impl Order {
    fn check_rules(&self) -> Result<(), &'static str> {
        if self.status == Status::Paid && self.address.is_none() {
            return Err("a paid order needs an address");
        }
        Ok(())
    }
}
// ANCHOR_END: rule

// ANCHOR: subcommand
/// `main` calls it with `std::env::args().nth(1).as_deref()`, and returns its result.
async fn run(outbox: Outbox<Postgres>, subcommand: Option<&str>) -> anyhow::Result<()> {
    match subcommand {
        Some("check") => check(&outbox).await,
        Some(other) => anyhow::bail!("unknown subcommand `{other}`"),
        None => Ok(App::new(outbox).database_broker().run().await?),
    }
}

async fn check(outbox: &Outbox<Postgres>) -> anyhow::Result<()> {
    let report = outbox.check_stored().rule(Order::check_rules).await?;
    println!("{report}");
    anyhow::ensure!(report.is_ok(), "repair these rows before you deploy");
    Ok(())
}
// ANCHOR_END: subcommand

// ANCHOR: tenants
async fn check_tenants(outbox: &Outbox<Postgres>, tenants: &[String]) -> anyhow::Result<()> {
    let check = outbox.check_stored().tenants(tenants);
    let report = check.rule(Order::check_rules).await?;
    println!("{report}");
    anyhow::ensure!(report.is_ok(), "repair these rows before you deploy");
    Ok(())
}
// ANCHOR_END: tenants

const ORDERS: &str = "
    CREATE TABLE orders (id bigint PRIMARY KEY, status text NOT NULL, address text, version bigint NOT NULL);
    INSERT INTO orders SELECT n, 'paid', 'Main Street', 1 FROM generate_series(1, 100000) AS n;
    UPDATE orders SET address = NULL WHERE id IN (17, 4711, 80412);
    UPDATE orders SET status = 'on_hold' WHERE id IN (5, 6)";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_subcommand_fails_until_the_rows_are_repaired() -> anyhow::Result<()> {
    let pool = postgres("stored", ORDERS).await;
    let outbox = Outbox::new("shop", pool.clone());
    outbox.migrate().await?;
    let report = outbox.check_stored().rule(Order::check_rules);
    let printed = format!("```text\n{}\n```", report.await?);
    let page = include_str!("../../src/stored-aggregates.md");
    assert!(page.contains(&printed), "{printed}");

    let builder = Outbox::builder("shop", pool.clone());
    let with_tenants = builder
        .tenants(Tenants::header("tenant").setting("app.tenant"))
        .build()?;
    let tenants = ["blue".to_owned()];
    assert!(run(outbox.clone(), Some("check")).await.is_err());
    assert!(check_tenants(&with_tenants, &tenants).await.is_err());

    let repair = "UPDATE orders SET status = 'paid', address = 'Main Street', version = version + 1
        WHERE id IN (5, 6, 17, 4711, 80412)";
    sqlx::query(repair).execute(&pool).await?;
    run(outbox, Some("check")).await?;
    check_tenants(&with_tenants, &tenants).await
}
