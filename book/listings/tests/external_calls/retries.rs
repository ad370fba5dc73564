//! The listings of the page on retries.

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use sqlx::Postgres;

use crate::TestResult;
use crate::mails::{Mailer, customers, paid};

// ANCHOR: attempts
use std::time::Duration;

use outbox_runtime::backoff::Backoff;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::retry::RetryPolicy;

fn consumer_options() -> ConsumerOptions {
    // The four retries wait for up to 1, 2, 4 and 8 minutes.
    let backoff = Backoff::new(Duration::from_secs(60), Duration::from_secs(600));
    let five_attempts = RetryPolicy::new().max_attempts(5).backoff(backoff);
    ConsumerOptions::default().retry_of("mail.receipt", five_attempts)
}
// ANCHOR_END: attempts

// ANCHOR: weekend
fn options_for_a_weekend() -> ConsumerOptions {
    let three_days = RetryPolicy::new().max_age(Duration::from_secs(3 * 24 * 3600));
    consumer_options().retry(three_days)
}
// ANCHOR_END: weekend

/// The attempts of each dead letter.
pub async fn dead(outbox: &Outbox<Postgres>) -> TestResult<Vec<u32>> {
    let (dead_letters, filter) = (outbox.dead_letters(), ParkedFilter::new());
    let page = dead_letters.list(&filter, None, 10).await?;
    Ok(page.messages.iter().map(|dead| dead.attempts).collect())
}

/// The server delivers each mail to customer 3, but never confirms it.
async fn count_mails(app: App<Postgres>, mailer: &Mailer) -> TestResult {
    let app = TestApp::start(app.select_consumers(|name| name == "mail.receipt")).await?;
    let (confirmed, unconfirmed) = (paid(7, 1), paid(8, 3));
    app.deliver(&confirmed).await?;
    app.handle_all().await?;
    app.deliver(&unconfirmed).await?;
    // Each call makes at least three retries, unless the message is dead.
    for _ in 0..4 {
        assert!(app.handle_all().await.is_err());
    }
    assert_eq!(dead(app.outbox()).await?, [5]);

    app.deliver(&confirmed).await?;
    app.advance(Duration::from_secs(24 * 3600)).await?;
    assert!(app.handle_all().await.is_err());
    let mut expected = vec!["ada@example.com: Order 7 is paid."];
    expected.extend(["silent@example.com: Order 8 is paid."; 5]);
    assert_eq!(mailer.mails(), expected);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_recipient_gets_at_most_five_mails() -> TestResult {
    let (pool, sent) = (customers().await, Mailer::default());
    let (outbox, mailer) = (Outbox::new("shop", pool.clone()), sent.clone());
    // ANCHOR: main
    let app = App::new(outbox)
        .state(pool)
        .state(mailer)
        .consumer_options(consumer_options())
        .database_broker();
    // ANCHOR_END: main
    count_mails(app, &sent).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_longer_default_keeps_the_limit_of_the_mails() -> TestResult {
    let (pool, mailer) = (customers().await, Mailer::default());
    let app = App::new(Outbox::new("shop", pool.clone()));
    let app = app.state(pool).state(mailer.clone());
    count_mails(app.consumer_options(options_for_a_weekend()), &mailer).await
}

mod job {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicU32, Ordering};
    use std::time::Duration;

    use anyhow::bail;
    use outbox_runtime::prelude::*;
    use outbox_runtime::testing::{TestApp, envelope};

    use crate::TestResult;
    use crate::mails::customers;

    #[domain_event(version = 1)]
    struct ReportWanted {
        number: u32,
    }

    struct Report {
        is_deleted: bool,
        url: Option<String>,
    }

    /// A report is ready at the seventh request.
    #[derive(Clone, Default)]
    struct Api(Arc<AtomicU32>);

    impl Api {
        async fn report(&self, number: u32) -> std::io::Result<Report> {
            let is_ready = self.0.fetch_add(1, Ordering::SeqCst) == 6;
            let url = is_ready.then(|| format!("/reports/{number}"));
            Ok(Report {
                is_deleted: false,
                url,
            })
        }
    }

    // ANCHOR: job
    #[job(name = "report.fetch", attempts = 5)]
    async fn fetch_report(event: &ReportWanted, State(api): State<Api>) -> anyhow::Result<String> {
        let report = api.report(event.number).await?; // retried
        if report.is_deleted {
            bail!(HandlerError::permanent("the report is deleted")); // not retried
        }
        let Some(url) = report.url else {
            let waits = HandlerError::transient("the report is not ready");
            bail!(waits.retry_after(Duration::from_mins(1))); // uses no attempt
        };
        Ok(url)
    }
    // ANCHOR_END: job

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_job_waits_more_often_than_its_attempts() -> TestResult {
        let api = Api::default();
        let app = App::new(Outbox::new("shop", customers().await)).state(api.clone());
        let app = TestApp::start(app.select_consumers(|name| name == "report.fetch")).await?;
        app.deliver(&envelope(ReportWanted { number: 1 })).await?;
        app.handle_all().await?;
        assert_eq!(api.0.load(Ordering::SeqCst), 7);
        Ok(())
    }
}

mod unordered {
    use book_listings::postgres;
    use outbox_runtime::inbox::ConsumerOptions;
    use outbox_runtime::prelude::*;
    use outbox_runtime::testing::TestApp;
    use sqlx::Postgres;

    use crate::TestResult;

    #[domain_event(version = 1)]
    struct StockCounted {
        pieces: i64,
    }

    #[idempotent_handler(consumer = "statistics", key = "{message_id}")]
    async fn count(event: &StockCounted, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
        let insert = sqlx::query("INSERT INTO counts VALUES ($1)").bind(event.pieces);
        insert.execute(uow.connection().await?).await?;
        Ok(())
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn later_messages_pass_a_dead_letter() -> TestResult {
        // ANCHOR: on_dead
        use outbox_runtime::retry::{OnDead, RetryPolicy};

        let unordered = RetryPolicy::new().on_dead(OnDead::Continue);
        let options = ConsumerOptions::default().retry_of("statistics", unordered);
        // ANCHOR_END: on_dead
        // The test can't wait for a day.
        let options = options.retry_of("statistics", unordered.max_attempts(1));
        let table = "CREATE TABLE counts (pieces BIGINT CHECK (pieces >= 0))";
        let outbox = Outbox::new("shop", postgres("retries", table).await);
        let app = App::new(outbox.clone()).consumer_options(options);
        let app = TestApp::start(app.select_consumers(|name| name == "statistics")).await?;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise_for("Product", 1_i64, 1, StockCounted { pieces: -1 })?;
        uow.raise_for("Product", 1_i64, 2, StockCounted { pieces: 3 })?;
        uow.commit().await?;
        assert!(app.handle_all().await.is_err());
        let counts = sqlx::query_scalar::<_, i64>("SELECT pieces FROM counts");
        assert_eq!(counts.fetch_all(outbox.pool()).await?, [3]);
        Ok(())
    }
}
