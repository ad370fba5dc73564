//! `consumers move`.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database, sqlite};

use crate::command::{CONFIRMED, assert_fields, outbox};

on_each_database!(
    #[slow]
    the_keys_reach_another_database
);

#[domain_event(version = 1)]
struct LetterWanted {}

#[idempotent_handler(consumer = "letters", key = "{message_id}")]
async fn write_letter<DB: Backend>(_: &LetterWanted, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn the_keys_reach_another_database<DB: TestDatabase>(shop: Fixture<DB>) {
    const KEYS: &str = "SELECT count(*) FROM inbox_message";
    let mailer = sqlite().await;
    let urls = &format!("shop={} mailer={}", shop.url, mailer.url);
    let run = async |args: &str| outbox(urls, &format!("consumers move {args} -s shop")).await;
    let app = App::new(shop.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name == "letters")
        .database_broker();
    let app = app.start().await.unwrap();
    let mut uow = shop.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(LetterWanted {}).unwrap();
    uow.commit().await.unwrap();
    shop.wait_for(KEYS, 1).await;
    run("letters --to mailer --dry-run")
        .await
        .check(2, &["can't move `letters`", "runs in `shop`"]);
    app.shutdown().await.unwrap();

    run("letter --to mailer --dry-run")
        .await
        .check(2, &["can't move `letter`", "use one of letters"]);
    run("letters --to shop --dry-run")
        .await
        .check(2, &["must name another database"]);
    run("letters --to mailer --dry-run")
        .await
        .check(0, &["copy 1 key(s) of letters from shop to mailer"]);
    assert_eq!(mailer.number(KEYS).await, 0);
    let done = run(&format!("letters --to mailer --json {CONFIRMED}")).await;
    assert_fields(&done.json(), "consumer dry_run from keys to waiting");
    assert_eq!(mailer.number(KEYS).await, 1);
    let next = "outbox consumers forget letters --service shop --dry-run";
    let again = run(&format!("letters --to mailer {CONFIRMED}")).await;
    again.check(0, &[next]);
    assert_eq!(mailer.number(KEYS).await, 1);
    outbox(urls, "audit -s mailer")
        .await
        .check(0, &["move_consumer", "letters"]);
}
