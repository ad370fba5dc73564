//! Listings of the guide on moving a consumer.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use book_listings::postgres_database;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::Postgres;

use crate::{TestResult, with_tables};

#[domain_event(version = 1)]
struct ReceiptWanted {
    order: u32,
}

#[external_call(name = "mail.receipt", on_unknown = repeat, handler(key = "{event.order}"))]
async fn send_receipt(_: &ReceiptWanted, sent: State<Arc<AtomicU32>>) -> Result<(), CallError> {
    sent.fetch_add(1, Ordering::SeqCst);
    Ok(())
}

async fn pay(shop: &Outbox<Postgres>, order: u32) -> Result<()> {
    let mut uow = shop.begin(MessageContext::new()).await?;
    uow.raise(ReceiptWanted { order })?;
    uow.commit().await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_moved_consumer_repeats_no_mail() -> TestResult {
    let pool = async || with_tables(postgres_database().await).await;
    let shop = Outbox::new("shop", pool().await?);
    let mailer = Outbox::new("mailer", pool().await?);
    shop.migrate().await?;
    let sent = Arc::new(AtomicU32::new(0));
    let app = |outbox: &Outbox<Postgres>| {
        App::new(outbox.clone())
            .broker(DatabaseBroker::new(outbox).reading(&shop))
            .select_consumers(|name| name == "mail.receipt")
            .state(Arc::clone(&sent))
    };
    let has_keys = async |outbox: &Outbox<Postgres>, keys: i64| {
        let count = sqlx::query_scalar("SELECT count(*) FROM inbox_message");
        count.fetch_one(outbox.pool()).await.ok() == Some(keys)
    };
    let old = app(&shop).start().await?;
    pay(&shop, 1).await?;
    eventually!(has_keys(&shop, 1).await);
    old.shutdown().await?;
    pay(&shop, 2).await?;

    // ANCHOR: move
    use outbox_runtime::dead_letters::Note;
    use outbox_runtime::operations::Mode;

    mailer.migrate().await?;
    let mode = Mode::Apply(Note::new("ada", "the mailer sends the receipts")?);
    let report = shop.move_consumer("mail.receipt", &mailer, mode).await?;
    println!("copied {} keys", report.keys);
    // ANCHOR_END: move

    let new = app(&mailer).start().await?;
    eventually!(has_keys(&mailer, 2).await);
    new.shutdown().await?;
    assert_eq!((report.keys, sent.load(Ordering::SeqCst)), (1, 2));
    Ok(())
}
