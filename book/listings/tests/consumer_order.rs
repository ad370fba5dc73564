//! Listings about the order across consumers.

use book_listings::postgres;
use outbox_runtime::app::RunningApp;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::{PgPool, Postgres};

#[domain_event(version = 1)]
pub struct RoomBooked {
    pub booking_id: String,
    pub guest_id: String,
    pub cents: i64,
}

#[domain_event(version = 1)]
pub struct BookingCancelled {
    pub booking_id: String,
}

#[aggregate(table = "bookings", events(RoomBooked, BookingCancelled))]
pub struct Booking {
    id: String,
    root: AggregateRoot,
}

#[aggregate(table = "cards")]
pub struct Card {
    #[aggregate(id)]
    guest_id: String,
    root: AggregateRoot,
}

#[aggregate(table = "charges")]
pub struct Charge {
    #[aggregate(id)]
    booking_id: String,
    cents: i64,
    root: AggregateRoot,
}

// ANCHOR: one_consumer
#[idempotent_handler(consumer = "payment.bookings", key = "{event.booking_id}:charge:v1")]
async fn charge(event: Envelope<RoomBooked>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    uow.get::<Card>(&event.guest_id).await?; // fails if the guest has no card yet
    let mut charge = Charge {
        booking_id: event.booking_id.clone(),
        cents: event.cents,
        root: AggregateRoot::new(),
    };
    uow.add(&mut charge).await
}

#[idempotent_handler(consumer = "payment.bookings", key = "{event.booking_id}:refund:v1")]
async fn refund(
    event: Envelope<BookingCancelled>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let Some(mut charge) = uow.find::<Charge>(&event.booking_id).await? else {
        return Ok(()); // nothing to refund
    };
    charge.cents = 0;
    uow.save(&mut charge).await
}
// ANCHOR_END: one_consumer

/// The same handlers with two consumer names, which is wrong.
mod with_two_names {
    use super::*;

    #[idempotent_handler(consumer = "payment.charge", key = "{event.booking_id}:v1")]
    async fn charge(event: Envelope<RoomBooked>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
        super::charge(event, uow).await
    }

    #[idempotent_handler(consumer = "payment.refund", key = "{event.booking_id}:v1")]
    async fn refund(
        event: Envelope<BookingCancelled>,
        uow: &mut UnitOfWork<'_, Postgres>,
    ) -> Result<()> {
        super::refund(event, uow).await
    }
}

const TABLES: &str = "
    CREATE TABLE bookings (id TEXT PRIMARY KEY, version BIGINT NOT NULL);
    CREATE TABLE cards (guest_id TEXT PRIMARY KEY, version BIGINT NOT NULL);
    CREATE TABLE charges (booking_id TEXT PRIMARY KEY, cents BIGINT NOT NULL, version BIGINT NOT NULL);
";

/// Waits until this many messages are parked and handled.
async fn wait_for(pool: &PgPool, app: &RunningApp, parked: i64, handled: u64) {
    let count = || sqlx::query_scalar::<_, i64>("SELECT count(*) FROM outbox_parked");
    eventually!(
        count().fetch_one(pool).await.expect("a count") == parked
            && app.counts().consumers.handled == handled
    );
}

/// Books and cancels a room for a guest without a card, and then adds the card. `parked` and `handled` are the numbers
/// of messages before that. Returns what the guest pays.
async fn cents_of_cancelled_booking(
    consumers: fn(&str) -> bool,
    parked: i64,
    handled: u64,
) -> Result<i64, Box<dyn std::error::Error>> {
    let pool = postgres("consumer_order", TABLES).await;
    let outbox = Outbox::new("payment", pool.clone());
    outbox.migrate().await?;
    let mut booking = Booking {
        id: "booking-1".to_owned(),
        root: AggregateRoot::new(),
    };
    booking.raise(RoomBooked {
        booking_id: "booking-1".to_owned(),
        guest_id: "guest-1".to_owned(),
        cents: 12_000,
    });
    booking.raise(BookingCancelled {
        booking_id: "booking-1".to_owned(),
    });
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut booking).await?;
    uow.commit().await?;

    let app = App::new(outbox.clone())
        .broker(InProcessBroker::new())
        .select_consumers(consumers);
    let running = app.start().await?;
    wait_for(&pool, &running, parked, handled).await;
    let mut card = Card {
        guest_id: "guest-1".to_owned(),
        root: AggregateRoot::new(),
    };
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut card).await?;
    uow.commit().await?;
    wait_for(&pool, &running, 0, 2).await;
    running.shutdown().await?;

    let cents = sqlx::query_scalar("SELECT cents FROM charges WHERE booking_id = 'booking-1'")
        .fetch_one(&pool)
        .await?;
    Ok(cents)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_refund_waits_for_its_charge() -> Result<(), Box<dyn std::error::Error>> {
    let cents = cents_of_cancelled_booking(|name| name == "payment.bookings", 2, 0).await?;
    assert_eq!(cents, 0);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_refund_with_another_consumer_name_overtakes_its_charge()
-> Result<(), Box<dyn std::error::Error>> {
    let cents = cents_of_cancelled_booking(|name| name != "payment.bookings", 1, 1).await?;
    assert_eq!(cents, 12_000);
    Ok(())
}

mod slow {
    use outbox_runtime::testing::{TestApp, envelope};

    use super::*;

    type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

    #[ignore = "needs PostgreSQL"]
    // ANCHOR: explore
    #[sqlx::test]
    async fn a_cancelled_booking_is_free(pool: PgPool) -> TestResult {
        TestApp::explore(async || {
            // Each run needs an empty database. This one belongs to the test.
            let reset = "DROP SCHEMA IF EXISTS public, messaging CASCADE; CREATE SCHEMA public";
            sqlx::raw_sql(reset).execute(&pool).await?;
            let app = start(pool.clone()).await?; // also creates your tables
            app.deliver(&envelope(booked("booking-1"))).await?;
            app.deliver(&envelope(cancelled("booking-1"))).await?;
            app.handle_all().await?;
            Ok(app)
        })
        .await?;
        Ok(())
    }
    // ANCHOR_END: explore

    async fn start(pool: PgPool) -> TestResult<TestApp<Postgres>> {
        for sql in [TABLES, "INSERT INTO cards VALUES ('guest-1', 1)"] {
            sqlx::raw_sql(sql).execute(&pool).await?;
        }
        let app = App::new(
            Outbox::builder("payment", pool)
                .schema("messaging")
                .build()?,
        );
        Ok(TestApp::start(app.select_consumers(|name| name == "payment.bookings")).await?)
    }

    fn booked(id: &str) -> RoomBooked {
        RoomBooked {
            booking_id: id.to_owned(),
            guest_id: "guest-1".to_owned(),
            cents: 900,
        }
    }

    fn cancelled(id: &str) -> BookingCancelled {
        BookingCancelled {
            booking_id: id.to_owned(),
        }
    }
}
