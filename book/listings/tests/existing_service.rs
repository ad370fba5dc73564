//! Listings of the tutorial for an existing service. `existing_service/steps.rs` runs each step on both databases.

use std::error::Error as StdError;

use book_listings::{SqliteFile, postgres_database};
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::{
    BoxError, BrokerOptions, ForeignEvent, ForeignTopic, Publisher, RawMessage,
};
use outbox_runtime::prelude::*;
use outbox_runtime::{AggregateRef, Message, MessageId};
use outbox_test_support::eventually;
use serde::Deserialize;
use sqlx::migrate::{MigrateError, Migration, MigrationType, Migrator};
use sqlx::types::Uuid;
use sqlx::{AssertSqlSafe, Pool, SqlSafeStr};
use time::OffsetDateTime;

/// Creates the test of `steps.rs` on one database.
macro_rules! test_steps {
    ($(#[$attribute:meta])?) => {
        #[tokio::test]
        $(#[$attribute])?
        async fn all_steps_work() -> Result<(), Box<dyn StdError>> {
            an_existing_transaction_publishes_events().await?;
            the_old_release_writes_beside_the_new_one().await?;
            one_tool_runs_all_migrations().await?;
            a_hand_written_outbox_is_replaced_while_it_runs().await
        }
    };
}

mod on_sqlite {
    use sqlx::Sqlite as Db;

    use super::*;

    static MIGRATIONS: Migrator = sqlx::migrate!("sql/shop/sqlite");
    const HANDLED_KEYS: &str = include_str!("../sql/handled_keys/sqlite.sql");

    /// An outbox in a new database, and what removes that when it is dropped.
    async fn database() -> (Outbox<Db>, SqliteFile) {
        let file = SqliteFile::with_tables("").await;
        (Outbox::new("shop", file.pool.clone()), file)
    }

    include!("existing_service/steps.rs");
    test_steps!();

    #[tokio::test]
    async fn the_old_release_must_ignore_newer_migrations() -> Result<(), Box<dyn StdError>> {
        let file = SqliteFile::with_tables("").await;
        let pool = file.pool.clone();
        migrate(&Outbox::new("shop", pool.clone())).await?;
        let known = MIGRATIONS.iter().take(1).cloned().collect();
        let mut migrator = Migrator::with_migrations(known);
        let answer = migrator.run(&pool).await;
        assert!(matches!(answer, Err(MigrateError::VersionMissing(20))));
        // ANCHOR: ignore_missing
        migrator.set_ignore_missing(true); // let mut migrator = sqlx::migrate!();
        migrator.run(&pool).await?;
        // ANCHOR_END: ignore_missing
        Ok(())
    }
}

mod on_postgres {
    use sqlx::{Connection, Postgres as Db};

    use super::*;

    static MIGRATIONS: Migrator = sqlx::migrate!("sql/shop/postgres");
    const HANDLED_KEYS: &str = include_str!("../sql/handled_keys/postgres.sql");

    /// An outbox in a new database.
    async fn database() -> (Outbox<Db>, ()) {
        let builder = Outbox::builder("shop", postgres_database().await);
        (
            builder.schema("messaging").build().expect("a valid name"),
            (),
        )
    }

    include!("existing_service/steps.rs");
    test_steps!(#[ignore = "needs PostgreSQL"]);

    /// Why the running release must name the columns before they change.
    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_new_column_breaks_prepared_statements() -> Result<(), Box<dyn StdError>> {
        let pool = postgres_database().await;
        MIGRATIONS.run_to(10, &pool).await?;
        let mut connection = pool.acquire().await?;
        let orders = "SELECT * FROM orders";
        sqlx::query(orders).fetch_all(&mut *connection).await?;
        MIGRATIONS.run_to(20, &pool).await?;
        let mut transaction = connection.begin().await?;
        let answer = sqlx::query(orders).fetch_all(&mut *transaction).await;
        let error = answer.err().map(|error| error.to_string());
        let is_expected = |error: &String| error.contains("cached plan must not change");
        assert!(error.as_ref().is_some_and(is_expected), "{error:?}");
        Ok(())
    }
}

typed_id! {
    pub struct OrderId(i64);
    pub struct CustomerId(Uuid);
}

#[derive(Debug, thiserror::Error)]
pub enum ShopError {
    #[error(transparent)]
    Outbox(#[from] Error),
    #[error(transparent)]
    Sql(#[from] sqlx::Error),
    #[error("the customer is blocked")]
    Blocked,
}

// ANCHOR: order
#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: OrderId, // typed_id! { pub struct OrderId(i64); }
}

/// Only what its events need. The runtime does not touch the other columns.
#[aggregate(table = "orders", events(OrderPaid))]
pub struct Order {
    id: OrderId,
    root: AggregateRoot, // the column `version`
}

impl Order {
    pub fn paid(&mut self) {
        let order_id = self.id.clone();
        self.raise(OrderPaid { order_id });
    }
}
// ANCHOR_END: order

#[domain_event(version = 1)]
pub struct CustomerMoved {
    pub customer_id: CustomerId,
    pub city: String,
}

#[aggregate(table = "customers", events(CustomerMoved))]
pub struct Customer {
    id: CustomerId, // typed_id! { pub struct CustomerId(Uuid); }
    city: String,
    blocked: bool,
    root: AggregateRoot,
}

impl Customer {
    pub fn move_to(&mut self, city: &str) -> Result<(), ShopError> {
        if self.blocked {
            return Err(ShopError::Blocked);
        }
        self.city = city.to_owned();
        self.raise(CustomerMoved {
            customer_id: self.id.clone(),
            city: self.city.clone(),
        });
        Ok(())
    }
}

async fn change_city<DB: Stores<Customer>>(
    outbox: &Outbox<DB>,
    id: &CustomerId,
    city: &str,
) -> Result<(), ShopError> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(id, |customer: &mut Customer| customer.move_to(city))
        .await??;
    uow.commit().await?;
    Ok(())
}

/// The service creates the keys itself, so it can add the aggregate.
async fn register<DB: Stores<Customer>>(outbox: &Outbox<DB>) -> Result<CustomerId> {
    let mut customer = Customer {
        id: CustomerId::from(Uuid::now_v7()),
        city: "Oslo".to_owned(),
        blocked: false,
        root: AggregateRoot::new(),
    };
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut customer).await?;
    uow.commit().await?;
    Ok(customer.id)
}

#[aggregate(table = "invoices")]
pub struct Invoice {
    #[aggregate(id)]
    order_id: OrderId,
    root: AggregateRoot,
}

/// Fails if the order already has an invoice.
#[idempotent_handler(
    consumer = "billing.issue-invoice",
    key = "{event.order_id}:invoice:v1"
)]
async fn issue_invoice<DB: Stores<Invoice>>(
    event: Envelope<OrderPaid>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let mut invoice = Invoice {
        order_id: event.order_id.clone(),
        root: AggregateRoot::new(),
    };
    uow.add(&mut invoice).await
}

/// The old publisher sends `{"type": "OrderPaid", "order_id": 7}`.
#[derive(Deserialize)]
struct OldEvent {
    r#type: String,
    order_id: i64,
}

fn convert(raw: &RawMessage) -> Result<Option<ForeignEvent>, BoxError> {
    let old: OldEvent = serde_json::from_slice(&raw.body)?;
    let payload = serde_json::json!({ "order_id": old.order_id }).to_string();
    let event = ForeignEvent::new(old.r#type, payload);
    // The same type and id as in the new events, so that both are handled in one order.
    Ok(Some(event.aggregate("Order", old.order_id.to_string())))
}

fn broker_options() -> BrokerOptions {
    BrokerOptions::new().foreign(ForeignTopic::mapped("shop.orders", convert))
}

#[test]
fn an_event_of_the_old_publisher_is_converted() -> Result<(), BoxError> {
    let _ = broker_options();
    let body = r#"{"type": "OrderPaid", "order_id": 7}"#;
    let event = convert(&RawMessage::new("shop.orders", "1", body))?;
    let event = event.expect("an event");
    assert!(format!("{event:?}").contains("OrderPaid"), "{event:?}");
    Ok(())
}

/// An event of the old publisher, as consumers receive it after the conversion.
fn old_message(id: i64, order_id: i64, payload: String) -> Message {
    let message_id = MessageId::from_uuid(Uuid::from_u128(id.unsigned_abs().into()));
    Message {
        metadata: Metadata {
            message_id,
            event_type: OrderPaid::NAME.to_owned(),
            schema_version: 1,
            aggregate: Some(AggregateRef {
                aggregate_type: Order::TYPE.to_owned(),
                aggregate_id: order_id.to_string(),
                sequence: 0,
            }),
            correlation_id: message_id.to_string(),
            causation_id: None,
            producer: "shop.orders".to_owned(),
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: Default::default(),
        },
        payload,
    }
}

/// Waits until the consumers have handled this many events, and ignored this many duplicates.
async fn wait_for(consumers: &RunningApp, handled: u64, duplicates: u64) {
    let counts = || consumers.counts().consumers;
    eventually!(counts().handled >= handled && counts().duplicates >= duplicates);
}
