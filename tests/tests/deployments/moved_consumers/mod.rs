//! A consumer moves to another service, and has each effect once.

mod program;
mod refusals;

use std::sync::atomic::Ordering;

use outbox_runtime::Tenants;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::dead_letters::{ParkedFilter, ParkedState};
use outbox_runtime::jobs::{CancelOutcome, JobState};
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Retention};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use self::program::{Bought, Delivered, KEYS, PARKED, Services};
use crate::settings::{DAY, age};
use crate::site::{note, start};

on_each_database!(
    #[slow(mysql)]
    only_the_new_orders_get_a_mail,
    #[slow(mysql)]
    an_interrupted_move_of_several_pages_is_repeated,
    #[slow(mysql)]
    an_old_event_does_not_overwrite_a_newer_one,
    #[slow(mysql)]
    an_ended_saga_does_not_start_again,
    #[slow(mysql)]
    an_answered_call_is_not_made_again,
    #[slow(mysql)]
    a_discarded_message_stays_discarded,
    #[slow(mysql)]
    a_cancelled_job_stays_cancelled,
    #[slow(mysql)]
    keys_begin_a_new_lifetime,
    #[slow(mysql)]
    a_consumer_without_its_keys_does_not_start,
    #[slow]
    a_renamed_consumer_keeps_its_names,
    #[slow]
    tenants_keep_their_keys,
    #[slow]
    an_existing_service_misses_no_event,
    #[slow]
    a_service_that_started_too_early_repeats_no_further_mail,
);

async fn only_the_new_orders_get_a_mail<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..50).await;
    assert_eq!(both.run_old("move.receipt").await.len(), 50);
    let shop = start(both.old("move.visits")).await;
    both.buy(50..55).await;
    both.shop.wait_for(PARKED, 5).await;

    let (from, to) = (&both.shop.outbox, &both.mailer.outbox);
    let planned = from.move_consumer("move.receipt", to, Mode::DryRun).await;
    let planned = planned.unwrap();
    assert_eq!(
        (planned.dry_run, planned.keys, planned.waiting),
        (true, 50, 5)
    );
    assert_eq!(both.mailer.number(KEYS).await, 0);
    let done = both.step("move.receipt").await.unwrap();
    assert_eq!((done.dry_run, done.keys, done.waiting), (false, 50, 5));

    // An operator who cleans up too early, and moves it again, loses no mail.
    from.forget_consumer("move.receipt", note()).await.unwrap();
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    both.shop.wait_for(dead, 5).await;
    let discard = from.dead_letters().discard(ParkedFilter::new(), note());
    assert_eq!(discard.finish().await.unwrap().done, 5);
    both.step("move.receipt").await.unwrap();

    assert_eq!(both.run_moved("move.receipt").await, [50, 51, 52, 53, 54]);
    shop.shutdown().await.unwrap();
}

async fn an_interrupted_move_of_several_pages_is_repeated<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..1_100).await;
    assert_eq!(both.run_old("move.letter").await.len(), 1_100);
    let rename = |from, to| format!("ALTER TABLE {from} RENAME TO {to}");
    both.mailer.run_sql(&rename("inbox_saga", "away")).await;
    both.step("move.letter").await.unwrap_err();
    both.mailer.run_sql(&rename("away", "inbox_saga")).await;
    let notes = "SELECT count(*) FROM outbox_operator_note WHERE action = 'move_consumer'";
    assert_eq!(both.mailer.number(notes).await, 0);
    let last_pages = "DELETE FROM inbox_message WHERE idempotency_key > '5'";
    both.mailer.run_sql(last_pages).await;

    assert_eq!(both.step("move.letter").await.unwrap().keys, 1_100);
    assert_eq!(both.mailer.number(notes).await, 1);
    both.buy(1_100..1_101).await;
    assert_eq!(both.run_moved("move.letter").await, [1_100]);
}

async fn an_old_event_does_not_overwrite_a_newer_one<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.raise(0..2, 3, |order| Bought { order }).await;
    assert_eq!(both.run_old("move.list").await, [0, 1]);
    both.step("move.list").await.unwrap();
    // After a rollback, the second move brings the higher numbers.
    both.raise(0..2, 5, |order| Bought { order }).await;
    assert_eq!(both.run_old("move.list").await, [0, 1]);
    both.step("move.list").await.unwrap();
    let streams =
        "SELECT concat(stream, number, aggregate, occurred_at) FROM inbox_sequence ORDER BY stream";
    assert_eq!(
        both.mailer.texts(streams).await,
        both.shop.texts(streams).await
    );

    both.raise(0..1, 4, |order| Bought { order }).await;
    both.raise(1..2, 6, |order| Bought { order }).await;
    assert_eq!(both.run_moved("move.list").await, [1]);
}

async fn an_ended_saga_does_not_start_again<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..3).await;
    both.run_old("move.thanks").await;
    let refusal = both.refusal("move.thanks").await;
    assert!(refusal.contains("3 running saga(s)"), "{refusal}");
    both.raise(0..3, 2, |order| Delivered { order }).await;
    both.run_old("move.thanks").await;
    both.step("move.thanks").await.unwrap();
    both.step("move.thanks").await.unwrap();
    let sagas = "SELECT concat(id, status, state, progress, started_at, ended_at) FROM inbox_saga ORDER BY id";
    assert_eq!(both.mailer.texts(sagas).await, both.shop.texts(sagas).await);

    both.raise(2..4, 3, |order| Bought { order }).await;
    both.run_moved("move.thanks").await;
    assert_eq!(
        (both.shop.events().await, both.mailer.events().await),
        (11, 1)
    );
}

async fn an_answered_call_is_not_made_again<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..3).await;
    assert_eq!(both.run_old("move.book").await, [0, 1, 2]);
    // The process has died before the handler's commit.
    let key = "DELETE FROM inbox_message WHERE idempotency_key = '1'";
    both.shop.run_sql(key).await;
    both.step("move.book").await.unwrap();
    both.step("move.book").await.unwrap();
    both.buy(3..4).await;
    assert_eq!(both.run_moved("move.book").await, [3]);
    assert_eq!(both.mailer.number(KEYS).await, 4);
}

async fn a_discarded_message_stays_discarded<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..2).await;
    both.mails.is_broken.store(true, Ordering::SeqCst);
    both.run_old("move.letter").await;
    both.mails.is_broken.store(false, Ordering::SeqCst);
    let refusal = both.refusal("move.letter").await;
    assert!(refusal.contains("2 parked message(s)"), "{refusal}");
    let dead_letters = both.shop.outbox.dead_letters();
    let discard = dead_letters.discard(ParkedFilter::new(), note());
    assert_eq!(discard.finish().await.unwrap().done, 2);
    // This one waits in the shop, and has no key.
    both.buy(2..3).await;
    let shop = start(both.old("move.visits")).await;
    both.shop.wait_for(PARKED, 1).await;
    shop.shutdown().await.unwrap();
    let discard = dead_letters.discard(ParkedFilter::new().states([ParkedState::Waiting]), note());
    assert_eq!(discard.finish().await.unwrap().done, 1);
    both.step("move.letter").await.unwrap();
    both.step("move.letter").await.unwrap();
    let discarded = "SELECT count(*) FROM outbox_parked WHERE state = 'discarded'";
    assert_eq!(both.mailer.number(discarded).await, 3);
    // An event that is raised again under its key runs.
    both.raise(1..2, 2, |order| Bought { order }).await;
    assert_eq!(both.run_moved("move.letter").await, [1]);
}

async fn a_cancelled_job_stays_cancelled<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    let (shop, mailer) = (&both.shop.outbox, &both.mailer.outbox);
    both.run_old("move.parcel").await;
    let mut uow = shop.begin(MessageContext::new()).await.unwrap();
    let [first, second] = [1, 2].map(|order| {
        uow.raise(Bought { order }).unwrap();
        uow.job_for("move.parcel").unwrap()
    });
    uow.commit().await.unwrap();
    let cancel = async |job| {
        let mut uow = shop.begin(MessageContext::new()).await?;
        let outcome = uow.cancel_job(job).await?;
        uow.commit().await.map(|()| outcome)
    };
    assert_eq!(cancel(&first).await.unwrap(), CancelOutcome::Cancelled);
    both.step("move.parcel").await.unwrap();
    both.step("move.parcel").await.unwrap();
    assert!(matches!(
        cancel(&second).await,
        Err(Error::CancelRefused(_))
    ));

    age(&both.mailer, "inbox_message", "processed_at", 31 * DAY).await;
    let cleaner = Cleaner::new(mailer.clone(), Retention::for_age(30 * DAY)).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 0);
    assert_eq!(both.run_moved("move.parcel").await, [2]);
    let states = async |outbox: &Outbox<DB>| {
        let all = outbox.job_statuses([&first, &second]).await.unwrap();
        [all[0].state, all[1].state]
    };
    assert_eq!(states(shop).await, [JobState::Cancelled, JobState::Unknown]);
    assert_eq!(states(mailer).await, [JobState::Cancelled, JobState::Done]);
    // The shop can take the consumer back.
    both.run_old("move.parcel").await;
    assert_eq!(cancel(&second).await.unwrap(), CancelOutcome::TooLate);
}

async fn keys_begin_a_new_lifetime<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..3).await;
    both.run_old("move.letter").await;
    age(&both.shop, "inbox_message", "processed_at", 29 * DAY).await;
    let removed = "INSERT INTO inbox_retention SELECT true, min(processed_at) FROM inbox_message";
    both.shop.run_sql(removed).await;
    both.step("move.letter").await.unwrap();
    both.step("move.letter").await.unwrap();
    let until = "SELECT CAST(removed_until AS text) FROM inbox_retention";
    assert_eq!(both.mailer.texts(until).await, both.shop.texts(until).await);

    let week = Retention::for_age(7 * DAY);
    let cleaner = Cleaner::new(both.mailer.outbox.clone(), week).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 0);
    age(&both.mailer, "inbox_message", "processed_at", 8 * DAY).await;
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 3);
}

async fn a_renamed_consumer_keeps_its_names<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..2).await;
    both.run_old("move.post").await;
    both.step("move.post").await.unwrap();
    both.step("move.mail").await.unwrap();
    // So the new program needs no `renamed_from`.
    let names = "SELECT concat(consumer, event_type) FROM inbox_consumer WHERE oldest_version = 0";
    assert_eq!(both.mailer.texts(names).await, both.shop.texts(names).await);
    both.buy(2..3).await;
    assert_eq!(both.run_moved("move.post").await, [2]);
}

async fn tenants_keep_their_keys<DB: TestDatabase>(shop: Fixture<DB>) {
    let mut both = Services::new(shop).await;
    for one in [&mut both.shop, &mut both.mailer] {
        let outbox = Outbox::builder(one.outbox.service().to_owned(), one.pool.clone());
        let tenants = Tenants::header("tenant").separate_keys();
        one.outbox = outbox.tenants(tenants).build().unwrap();
    }
    both.buy(0..2).await;
    assert_eq!(both.run_old("move.letter").await, [0, 1]);
    both.step("move.letter").await.unwrap();
    let other = MessageContext::new().header("tenant", "globex");
    let mut uow = both.shop.outbox.begin(other).await.unwrap();
    uow.raise(Bought { order: 1 }).unwrap();
    uow.commit().await.unwrap();
    assert_eq!(both.run_moved("move.letter").await, [1]);
}

async fn an_existing_service_misses_no_event<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..2).await;
    both.run_old("move.letter").await;
    both.buy(2..3).await;
    both.run_old("move.visits").await;
    both.run_moved("move.visits").await;
    age(&both.mailer, "inbox_consumer", "registered_at", DAY).await;
    let refusal = both.refusal("move.letter").await;
    assert!(refusal.contains("announce_handlers"), "{refusal}");

    // The mailer has passed the event that waits in the shop.
    age(&both.shop, "outbox_parked_message", "occurred_at", DAY).await;
    let announced = both
        .mailer
        .outbox
        .announce_handlers(|name| name == "move.letter");
    announced.await.unwrap();
    let refusal = both.refusal("move.letter").await;
    assert!(refusal.contains("1 parked message(s)"), "{refusal}");
    both.buy(3..4).await;
    let shop = start(both.old("move.letter")).await;
    both.shop.wait_for(KEYS, 4).await;
    shop.shutdown().await.unwrap();
    assert_eq!(both.mails.take(), [2, 3]);

    both.buy(4..5).await;
    both.run_moved("move.visits").await;
    assert_eq!(both.mailer.number(PARKED).await, 2);
    both.step("move.letter").await.unwrap();
    let mailer = start(both.moved("move.letter")).await;
    both.mailer.wait_for(PARKED, 0).await;
    mailer.shutdown().await.unwrap();
    assert_eq!(both.mails.take(), [4]);
}

async fn a_service_that_started_too_early_repeats_no_further_mail<DB: TestDatabase>(
    shop: Fixture<DB>,
) {
    let both = Services::new(shop).await;
    both.run_moved("move.letter").await;
    both.buy(0..3).await;
    assert_eq!(both.run_old("move.letter").await, [0, 1, 2]);
    both.step("move.letter").await.unwrap();
    both.buy(3..4).await;
    assert_eq!(both.run_moved("move.letter").await, [3]);
}

async fn a_consumer_without_its_keys_does_not_start<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    let is_refused = async |consumer| {
        let refusal = both.moved(consumer).start().await.unwrap_err().to_string();
        refusal.contains("`outbox consumers move`") && refusal.contains(consumer)
    };
    both.run_old("move.letter").await;
    both.run_old("move.list").await;
    assert!(is_refused("move.letter").await);
    both.step("move.letter").await.unwrap();
    both.run_moved("move.letter").await;
    both.run_moved("move.visits").await;

    // An announcement is no start.
    both.buy(0..1).await;
    let mailer = &both.mailer;
    let announced = mailer.outbox.announce_handlers(|name| name == "move.list");
    announced.await.unwrap();
    assert!(is_refused("move.list").await);

    assert_eq!(both.run(both.unmoved("move.list"), mailer).await, [0]);
    both.run_moved("move.list").await;
}

/// Only a `search_path` could separate their tables.
#[tokio::test]
async fn another_service_at_the_same_location_can_not_be_read() {
    let both = Services::new(outbox_tests::sqlite().await).await;
    let shop = &both.shop.outbox;
    let broker = DatabaseBroker::new(shop).reading(&Outbox::new("mailer", shop.pool().clone()));
    let started = both.old("move.letter").broker(broker).start().await;
    let refusal = started.unwrap_err().to_string();
    assert!(refusal.contains("`search_path`"), "{refusal}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn keys_move_from_one_kind_of_database_to_another() {
    let both = Services::new(outbox_tests::postgres().await).await;
    both.buy(0..3).await;
    both.run_old("move.book").await;
    let pool = outbox_tests::sqlite().await;
    let moved = (both.shop.outbox).move_consumer("move.book", &pool.outbox, Mode::Apply(note()));
    moved.await.unwrap();
    let ids = |id: &str| format!("SELECT {id} FROM inbox_call ORDER BY idempotency_key");
    assert_eq!(
        pool.texts(&ids("lower(hex(call_key)) || answer")).await,
        both.shop
            .texts(&ids("replace(call_key::text, '-', '') || answer"))
            .await
    );
    assert_eq!(pool.number(KEYS).await, 3);
}
