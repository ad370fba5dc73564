use std::time::Duration;

use outbox_runtime::app::App;
use outbox_runtime::broker::{DatabaseBroker, Subscriber, Subscription};
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::{Cron, Missed};
use outbox_runtime::testing::TestApp;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, bank};

use super::in_one_thread;
use super::recording::{Figures, Recording};
use super::status::CountingBroker;
use crate::support::*;

in_one_thread!(
    #[ci(all)]
    an_app_samples_the_backlog_of_its_tables,
    #[ci(all)]
    a_stopped_reader_has_a_delay,
    #[ci(all)]
    missed_ticks_are_counted
);

pub const WATCH: &str = "ledger.watch";

/// Does not take debts.
#[idempotent_handler(consumer = "ledger.watch", key = "{message_id}")]
async fn watch<DB: Backend>(
    event: Envelope<Paid>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), LedgerError> {
    if event.cents < 0 {
        return Err(LedgerError::Scripted(FailureKind::Permanent));
    }
    Ok(())
}

pub async fn pay<DB: TestDatabase>(fixture: &Fixture<DB>, cents: i64, times: usize) {
    for _ in 0..times {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise(paid("a", cents)).unwrap();
        uow.commit().await.unwrap();
    }
}

pub async fn figures_when(recording: &Recording, condition: impl Fn(&Figures) -> bool) -> Figures {
    let mut figures;
    eventually!(
        {
            figures = recording.figures();
            condition(&figures)
        },
        "{figures:?}"
    );
    figures
}

pub async fn an_app_samples_the_backlog_of_its_tables<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let recording = Recording::start();
    open_accounts(&fixture, &["a"]).await;
    let quick = Duration::from_millis(100);
    let broker = CountingBroker::new();
    let running = App::new(fixture.outbox.clone())
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::batches::Sum>()
        .publisher(broker.publisher())
        .subscriber(broker)
        .select_consumers(|consumer| consumer == WATCH)
        .consumer_options(options())
        .relay_options(outbox_tests::quick().backlog_interval(quick))
        .metrics_interval(Some(quick))
        .start()
        .await
        .unwrap();
    running.started().await;
    pay(&fixture, 1, 10).await;
    eventually!(running.counts().consumers.handled == 10);
    let labels = "consumer=ledger.watch,event_type=money.paid";
    let delays = recording
        .figures()
        .values("inbox_published_to_handled_seconds", labels);
    assert_eq!(delays.len(), 10);
    assert!(delays.iter().all(|delay| (0.0..3600.0).contains(delay)));

    pay(&fixture, -1, 1).await;
    // Some of other releases' or programs' consumers, and of nobody.
    for consumer in ["somebody-else", "another", ""] {
        park_in_inbox(&fixture, consumer).await;
    }
    let figures = figures_when(&recording, |figures| {
        let name = "inbox_parked_messages";
        figures.gauge(name, "consumer=ledger.watch,state=dead") == Some(1.0)
            && figures.gauge(name, "consumer=(other),state=dead") == Some(2.0)
            && figures.gauge(name, "consumer=(none),state=dead") == Some(1.0)
            && figures.gauge("status_findings", "code=dead_letters") == Some(4.0)
            && figures.gauge("inbox_unread_messages", "") == Some(7.0)
    })
    .await;
    assert_eq!(
        figures.gauge(
            "inbox_parked_messages",
            "consumer=ledger.watch,state=waiting"
        ),
        Some(0.0)
    );
    assert_eq!(
        figures.count("inbox_dead_total", "consumer=ledger.watch"),
        1
    );

    // Until the positions are stored, published events would count as pending for the next owner.
    let pending = "SELECT count(*) FROM outbox_message \
                   JOIN outbox_shard ON outbox_shard.shard = outbox_message.shard \
                   WHERE outbox_message.id > outbox_shard.position";
    eventually!(fixture.number(pending).await == 0);
    // Nobody moves this shard on, so what is in it waits.
    fixture.take_shards(Duration::from_secs(86_400)).await;
    eventually_lost(&recording).await;
    fixture
        .run_sql(&outbox_tests::insert_events("w", 1..=7))
        .await;
    park_in_relay(&fixture).await;
    let figures = figures_when(&recording, |figures| {
        figures.gauge("relay_pending_messages", "") == Some(7.0)
            && figures.gauge("relay_parked_messages", "state=dead") == Some(1.0)
            && figures.gauge("relay_parked_messages", "state=waiting") == Some(2.0)
            && figures.gauge("relay_oldest_pending_age_seconds", "") > Some(0.0)
    })
    .await;
    assert!(figures.gauge("relay_watermark_lag", "") >= Some(7.0));
    running.shutdown().await.unwrap();
    assert_eq!(
        recording
            .figures()
            .count("inbox_retries_total", "consumer=ledger.watch"),
        0
    );
}

pub async fn a_stopped_reader_has_a_delay<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let (recording, outbox) = (Recording::start(), &fixture.outbox);
    open_accounts(&fixture, &["a"]).await;
    let subscription = Subscription::new("billing", ["money.paid"]).of_partition(0);
    drop(
        DatabaseBroker::new(outbox)
            .subscribe(subscription)
            .await
            .unwrap(),
    );
    pay(&fixture, 1, 1).await;
    let app = App::new(outbox.clone())
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::batches::Sum>()
        .without_relay()
        .without_consumers()
        .metrics_interval(Some(Duration::from_millis(100)));
    let running = app.start().await.unwrap();
    let delay = |figures: &Figures| figures.gauge("reader_delay_seconds", "reader=billing");
    figures_when(&recording, |figures| delay(figures) > Some(0.0)).await;
    park_in_inbox(&fixture, "mail").await;
    fixture
        .run_sql("UPDATE outbox_parked_lane SET waits_for = 'program'")
        .await;
    figures_when(&recording, |figures| {
        figures.gauge("inbox_delay_seconds", "consumer=(other)") > Some(0.0)
    })
    .await;
    running.shutdown().await.unwrap();
}

async fn eventually_lost(recording: &Recording) {
    figures_when(recording, |figures| {
        figures.count("relay_lease_changes_total", "change=lost") == 64
    })
    .await;
}

/// A dead message of this consumer.
async fn park_in_inbox<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &str) {
    park(fixture, consumer, "NULL", "WHERE id = 1").await;
}

/// A dead message and two behind it.
async fn park_in_relay<DB: TestDatabase>(fixture: &Fixture<DB>) {
    park(fixture, "@relay", "0", "WHERE id <= 3").await;
}

async fn park<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &str, shard: &str, which: &str) {
    let log_id = if consumer == "@relay" { "id" } else { "NULL" };
    fixture
        .run_sql(&format!(
            "INSERT INTO outbox_parked_lane (consumer, lane, shard, waits_for, attempts) \
             VALUES ('{consumer}', 'lane', {shard}, 'operator', 1); \
             INSERT INTO outbox_parked_message (consumer, lane, log_id, message_id, event_type, \
             schema_version, occurred_at, payload) \
             SELECT '{consumer}', 'lane', {log_id}, message_id, event_type, 1, occurred_at, payload \
             FROM outbox_message {which} ORDER BY id"
        ))
        .await;
}

pub async fn missed_ticks_are_counted<DB: TestDatabase>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    fixture.run_sql(bank::SCHEMA).await;
    for day in [0, 3] {
        let daily = Cron::new("@daily", "UTC").unwrap().missed(Missed::Latest);
        let app = App::new(fixture.outbox.clone())
            .without_consumers()
            .without_table_check::<crate::batches::Sum>()
            .without_table_check::<Account>();
        let app = app.recurring("bell", daily, bank::BellRang { times: 1 });
        let now = time::OffsetDateTime::UNIX_EPOCH + time::Duration::hours(day * 24 + 12);
        let app = TestApp::start_at(app, now).await.unwrap();
        app.handle_all().await.unwrap();
        app.shutdown().await.unwrap();
    }
    assert_eq!(recording.figures().count("recurring_missed_total", ""), 2);
}
