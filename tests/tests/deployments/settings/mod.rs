//! Processes of one service with different settings.

mod broker;
#[cfg(feature = "all-tests")]
mod further_outbox;
#[cfg(feature = "all-tests")]
mod kept_rows;
mod retention;

use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, consumer_options, quick};

pub const DAY: Duration = Duration::from_secs(86_400);

#[domain_event(version = 1)]
pub struct Booked {
    pub number: u32,
}

#[domain_event(version = 1)]
struct Opened {}

macro_rules! handlers {
    ($($name:ident($event:ident, $($argument:tt)*);)*) => {$(
        #[idempotent_handler($($argument)*)]
        async fn $name<DB: Backend>(_: Envelope<$event>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
            Ok(())
        }
    )*};
}

handlers! {
    ledger(Booked, consumer = "ledger", key = "{event.number}");
    accounts(Booked, consumer = "accounts", renamed_from = "books", key = "{event.number}");
    parcels(Booked, consumer = "parcels", key = "{event.number}");
    totals(Booked, consumer = "totals", key = "{event.number}", start = beginning);
    doors(Opened, consumer = "doors", key = "{message_id}");
}

pub fn app<DB: Backend>(outbox: &Outbox<DB>, consumers: &'static [&str]) -> App<DB> {
    App::new(outbox.clone())
        .broker(DatabaseBroker::new(outbox))
        .relay_options(quick())
        .consumer_options(consumer_options().lease(Duration::from_secs(1)))
        .select_consumers(|name| consumers.contains(&name))
}

pub async fn book<DB: Backend>(outbox: &Outbox<DB>, numbers: std::ops::Range<u32>) {
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    for number in numbers {
        uow.raise(Booked { number }).unwrap();
    }
    uow.commit().await.unwrap();
}

/// Moves the times in a column into the past.
pub async fn age<DB: TestDatabase>(fixture: &Fixture<DB>, table: &str, column: &str, by: Duration) {
    let by = match DB::NAME {
        "SQLite" => by.as_millis().to_string(),
        _ => format!("interval '{} seconds'", by.as_secs()),
    };
    fixture
        .run_sql(&format!("UPDATE {table} SET {column} = {column} - {by}"))
        .await;
}

/// Lets the timers of the process run ahead, while no statement can time out.
pub async fn skip_time<DB: Backend>(outbox: &Outbox<DB>, time: Duration) {
    outbox_test_support::eventually!(outbox.pool().num_idle() == outbox.pool().size() as usize);
    tokio::time::pause();
    tokio::time::advance(time).await;
    tokio::time::resume();
}
