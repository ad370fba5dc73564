//! An incomplete exploration fails, unless the test accepts it.

use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::TestApp;
use sqlx::Sqlite;

use crate::hotel::*;

#[tokio::test]
async fn it_needs_a_handler_a_result_and_an_empty_database() {
    fails_with(
        TestApp::explore(async || start::<Sqlite>("one").await),
        "no handler has run",
    )
    .await;
    fails_with(payment::<Sqlite>("mail"), "the scenario leaves no rows").await;
    let outbox = new_outbox::<Sqlite>().await;
    let reused =
        TestApp::explore(async || pay(TestApp::start(app(outbox.clone(), "receipt")).await?).await);
    fails_with(
        reused,
        "the scenario fails without a fault: an app has already run",
    )
    .await;
}

#[tokio::test]
async fn a_scenario_can_return_the_error_of_anyhow() {
    async fn named() -> anyhow::Result<TestApp<Sqlite>> {
        Err(anyhow::anyhow!("no room").context("booking"))
    }
    let no_room = "the scenario fails without a fault: booking: no room";
    fails_with(TestApp::explore(named), no_room).await;
    fails_with(TestApp::explore(async || named().await), no_room).await;
    let checks = TestApp::explore(async || {
        let app = TestApp::start(app(new_outbox::<Sqlite>().await, "receipt")).await?;
        anyhow::ensure!(app.outbox().pool().is_closed(), "the pool is open");
        Ok(app)
    });
    fails_with(
        checks,
        "the scenario fails without a fault: the pool is open",
    )
    .await;
}

mod slow {
    use std::time::Duration;

    use outbox_runtime::MessageContext;

    use super::*;

    #[tokio::test]
    async fn random_values_and_times_in_keys_are_accepted_by_name() {
        let random = || payment::<Sqlite>("random");
        fails_with(random(), "without a fault, `receipt_lines.cents` is ").await;
        assert_eq!(random().ignore("receipt_lines.cents").await.unwrap(), 5);
        fails_with(
            random().ignore("receipts").ignore("receipt_lines"),
            "the scenario leaves no rows",
        )
        .await;
        assert_eq!(
            payment::<Sqlite>("time")
                .ignore("Paid.sent_at")
                .await
                .unwrap(),
            5
        );
    }

    #[tokio::test]
    async fn a_scenario_that_needs_a_result_must_wait_for_it() {
        let explore = |waits| {
            TestApp::explore(async move || {
                let app = start::<Sqlite>("two").await?;
                add_card(app.outbox()).await?;
                book(app.outbox()).await?;
                match waits {
                    true => app.advance(Duration::ZERO).await?,
                    false => app.handle_all().await?,
                }
                app.outbox()
                    .begin(MessageContext::new())
                    .await?
                    .get::<Charge>(&1)
                    .await?;
                cancel(app.outbox()).await?;
                Ok(app)
            })
        };
        fails_with(
            explore(false),
            "if `two.charge` is held back, the scenario can't continue",
        )
        .await;
        assert_eq!(explore(true).await.unwrap(), 10);
    }

    /// The dead letter has the same cause as the log.
    #[tokio::test]
    async fn a_simulated_crash_is_not_reported_as_a_panic() {
        let exploration = TestApp::<Sqlite>::explore(async || {
            let options = ConsumerOptions::new().retry(RetryPolicy::new().max_attempts(1));
            let app = app(new_outbox().await, "receipt").consumer_options(options);
            pay(TestApp::start(app).await?).await
        });
        let error = exploration.await.unwrap_err().to_string();
        assert!(error.contains("a test simulates a crash here"), "{error}");
        assert!(!error.contains("panicked"), "{error}");
    }

    #[tokio::test]
    async fn only_a_sample_can_end_at_the_bound() {
        let bounded = |faults| payment::<Sqlite>("receipt").max_faults(faults);
        fails_with(bounded(1), "only 1 of 5 faults were tested").await;
        fails_with(bounded(0).sample(7), "only 0 of 5 faults were tested").await;
        assert_eq!(bounded(1).sample(7).await.unwrap(), 1);
    }
}
