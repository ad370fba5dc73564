//! Mistakes are found, and their corrections pass.

use std::sync::atomic::Ordering;

use outbox_runtime::testing::{Exploration, TestApp, envelope};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::Sqlite;

use crate::hotel::*;

on_each_database!(
    #[slow]
    a_refund_overtakes_its_charge,
    #[slow]
    a_key_with_a_time_books_twice,
    #[slow]
    one_consumer_keeps_the_order,
    #[slow]
    generated_ids_and_times_are_no_difference,
);

async fn a_refund_overtakes_its_charge<DB: HotelDb + TestDatabase>(_: Fixture<DB>) {
    let scenario = async || book_and_cancel(start::<DB>("two").await?).await;
    fails_with(TestApp::explore(scenario), OVERTAKES).await;
}

async fn one_consumer_keeps_the_order<DB: HotelDb + TestDatabase>(_: Fixture<DB>) {
    let scenario = async || book_and_cancel(start::<DB>("one").await?).await;
    // Three delays, two duplicates and six crashes.
    assert_eq!(TestApp::explore(scenario).await.unwrap(), 11);
}

async fn a_key_with_a_time_books_twice<DB: HotelDb + TestDatabase>(_: Fixture<DB>) {
    let story =
        "if `Paid` arrives again with another `sent_at`, `receipt_lines` has 2 row(s) instead of 1";
    fails_with(payment::<DB>("time"), story).await;
}

async fn generated_ids_and_times_are_no_difference<DB: HotelDb + TestDatabase>(_: Fixture<DB>) {
    assert_eq!(payment::<DB>("receipt").await.unwrap(), 5);
}

fn mails(prefix: &'static str) -> Exploration<'static> {
    TestApp::<Sqlite>::explore(async move || {
        let mails = Mails::default();
        let app = app(new_outbox().await, prefix).state(mails.clone());
        let app = pay(TestApp::start(app).await?).await?;
        app.observe("mails", mails.0.load(Ordering::SeqCst));
        Ok(app)
    })
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn a_call_crashes_unless_that_needs_an_operator() {
        assert_eq!(mails("repeated").await.unwrap(), 5);
        assert_eq!(mails("careful").await.unwrap(), 3);
    }

    /// The runs without a fault can have either result.
    #[tokio::test]
    async fn the_card_comes_after_the_cancellation() {
        let explore = |prefix| {
            TestApp::explore(async move || {
                let app = start::<Sqlite>(prefix).await?;
                book(app.outbox()).await?;
                cancel(app.outbox()).await?;
                add_card(app.outbox()).await?;
                Ok(app)
            })
        };
        let error = explore("two").await.unwrap_err().to_string();
        let reverse =
            "if `two.charge` runs before `two.refund`, `charges.cents` is 0 instead of 900";
        assert!(
            error.starts_with(OVERTAKES) || error.starts_with(reverse),
            "{error}"
        );
        assert_eq!(explore("one").await.unwrap(), 9);
    }

    #[tokio::test]
    async fn delivered_events_keep_their_order_in_one_consumer() {
        let explore = |prefix| {
            TestApp::explore(async move || {
                let app = start::<Sqlite>(prefix).await?;
                add_card(app.outbox()).await?;
                app.deliver(&envelope(Booked { booking: 1 })).await?;
                app.deliver(&envelope(Cancelled { booking: 1 })).await?;
                Ok(app)
            })
        };
        fails_with(explore("two"), OVERTAKES).await;
        assert_eq!(explore("one").await.unwrap(), 9);
    }

    #[tokio::test]
    async fn a_failed_assertion_gets_its_story_after_a_restart() {
        let exploration = TestApp::<Sqlite>::explore(async || {
            let outbox = new_outbox().await;
            TestApp::start(app(outbox.clone(), "two"))
                .await?
                .shutdown()
                .await?;
            let app = book_and_cancel(TestApp::start(app(outbox, "two")).await?).await?;
            let cents = Sqlite::number(app.outbox().pool(), "SELECT cents FROM charges").await;
            assert!(cents == 0, "the guest pays");
            Ok(app)
        });
        let story = "if `two.refund` runs before `two.charge`, the scenario fails: the guest pays";
        fails_with(exploration, story).await;
    }

    #[tokio::test]
    async fn a_crash_repeats_a_mail() {
        let story = "if `mail` crashes after step 1 of `Paid`, `mails` is 2 instead of 1";
        fails_with(mails("mail"), story).await;
    }
}
