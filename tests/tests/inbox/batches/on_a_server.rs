use outbox_test_support::eventually;
use outbox_tests::{Log, RoundTrips, postgres};
use sqlx::Postgres;
use sqlx::postgres::PgPoolOptions;

use super::*;

/// Changes a row that messages of several lanes want, in the order in which the message names them.
#[idempotent_handler(consumer = "batch.rows", key = "{message_id}")]
async fn rows(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), sqlx::Error> {
    let connection = uow.connection().await.map_err(sqlx::Error::protocol)?;
    let sql = "UPDATE rows SET n = n + 1 WHERE id = $1";
    sqlx::query(sql)
        .bind(event.cents)
        .execute(connection)
        .await?;
    Ok(())
}

#[idempotent_handler(consumer = "batch.all-rows", key = "{message_id}")]
async fn all_rows(events: &[Envelope<Paid>], uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let sql = "UPDATE rows SET n = n + cardinality(array_positions($1, id))";
    let ids = Vec::from_iter(events.iter().map(|event| event.cents));
    let update = sqlx::query(sql).bind(ids);
    update.execute(uow.connection().await?).await?;
    Ok(())
}

/// Raises an event after its own SQL, which ends or fails the transaction for a negative amount.
#[idempotent_handler(consumer = "batch.raising", key = "{message_id}")]
async fn raising(event: Envelope<Paid>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let sql = match event.cents {
        -1 => "ROLLBACK",
        -2 => "SELECT 1 / 0",
        _ => "UPDATE rows SET n = n + 1 WHERE id = 0",
    };
    let _ = sqlx::query(sql).execute(uow.connection().await?).await;
    uow.raise(outbox_tests::bank::BellRang { times: 1 })
}

/// Takes no notice of a statement that fails.
#[idempotent_handler(consumer = "batch.careless", key = "{message_id}")]
async fn careless(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), outbox_runtime::Error> {
    let connection = uow.connection().await?;
    let sql = if event.cents < 0 {
        "SELECT 1 / 0"
    } else {
        "UPDATE rows SET n = n + 1 WHERE id = 0"
    };
    let _ = sqlx::query(sql).execute(connection).await;
    Ok(())
}

/// Of two messages the first swallows a failed statement and begins a savepoint, which fails and has
/// sqlx take all of the transaction back.
#[idempotent_handler(consumer = "batch.savepoint", key = "{message_id}")]
async fn savepoint(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), outbox_runtime::Error> {
    let connection = uow.connection().await?;
    if event.cents < 0 {
        let _ = sqlx::query("SELECT 1 / 0").execute(&mut *connection).await;
        let _ = sqlx::Connection::begin(connection).await;
        return Ok(());
    }
    let sql = "UPDATE rows SET n = n + 1 WHERE id = 0";
    let _ = sqlx::query(sql).execute(connection).await;
    Ok(())
}

async fn open_rows(fixture: &Fixture<Postgres>) {
    fixture
        .run_sql(
            "CREATE TABLE rows (id bigint PRIMARY KEY, n bigint NOT NULL); \
             INSERT INTO rows SELECT n, 0 FROM generate_series(0, 9) AS n",
        )
        .await;
}

async fn sum(fixture: &Fixture<Postgres>) -> i64 {
    fixture.number("SELECT sum(n)::bigint FROM rows").await
}

/// Messages of lanes of their own about the rows of these numbers.
fn about(rows: impl Iterator<Item = i64>) -> Vec<Message> {
    rows.enumerate()
        .map(|(n, row)| message(&paid("a", row), &format!("lane-{n}"), 1))
        .collect()
}

/// The round trips that the consumer needs for a hundred messages that come together.
async fn trips(fixture: &Fixture<Postgres>, batch: usize, consumer: &'static str) -> u64 {
    let trips = RoundTrips::count(fixture).await;
    let mut states = States::default();
    states.insert(Ledger::default());
    let outbox = Outbox::builder("test", trips.pool.clone());
    let outbox = outbox.notify(false).build().unwrap();
    let options = outbox_tests::without_periodic_statements(batches(batch));
    let subscriber = MockSubscriber::new();
    let consuming = Consumer::new(outbox, subscriber.clone())
        .with_states(states)
        .with_options(options)
        .select_consumers(move |name| name == consumer);
    let running = Running::start(consuming);
    let messages = about((0..120).map(|n| n % 10));
    let (at_start, counted) = messages.split_at(20);
    all_acknowledged(&subscriber, at_start).await;
    // Without the only connection, it handles nothing until all have arrived.
    let connection = trips.pool.acquire().await.unwrap();
    let answers: Vec<_> = counted.iter().map(|one| subscriber.deliver(one)).collect();
    subscriber.wait_until_received().await;
    trips.take();
    drop(connection);
    for answer in answers {
        assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    let count = trips.take();
    running.stop().await.unwrap();
    count
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_swallowed_failure_rolls_back_the_batch_and_parks_one() {
    costs_its_own_message_only("batch.careless", -1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_handler_that_rolls_back_to_a_savepoint_affects_no_other_message() {
    costs_its_own_message_only("batch.savepoint", -1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn no_event_is_stored_after_a_handler_has_ended_or_failed_its_transaction() {
    for cents in [-1, -2] {
        let fixture = costs_its_own_message_only("batch.raising", cents).await;
        assert_eq!(fixture.events().await, 19);
        let causes = fixture
            .texts("SELECT cause FROM outbox_parked_attempt")
            .await;
        assert!(
            causes[0].contains("has ended or in which a statement has failed"),
            "{causes:?}"
        );
    }
}

/// One of twenty messages breaks the transaction, and says that it went well.
async fn costs_its_own_message_only(consumer: &'static str, cents: i64) -> Fixture<Postgres> {
    let fixture = postgres().await;
    open_rows(&fixture).await;
    let ledger = Ledger::default();
    let messages = about((0..20).map(|n| if n == 11 { cents } else { n }));
    let options = batches(20).retry(RetryPolicy::new().max_attempts(1));
    let consumers: &'static [&'static str] = vec![consumer].leak();
    let (subscriber, running) = ledger.consume(&fixture, options, consumers);
    all_acknowledged(&subscriber, &messages).await;
    running.wait_for_handled(19).await;
    eventually!(running.consumer.counts().dead == 1);
    let counts = running.consumer.counts();
    running.stop().await.unwrap();
    assert!(counts.batches_rolled_back >= 1, "{counts:?}");
    assert_eq!(sum(&fixture).await, 19);
    assert_eq!(crate::support::inbox(&fixture).await, 19);
    fixture
}

/// Only the log of the current thread is recorded.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_size_that_the_prefetch_lowers_is_logged() {
    let fixture = postgres().await;
    let ledger = Ledger::open(&fixture).await;
    let (log, _guard) = Log::record();
    let options = || options().concurrency(4).prefetch(200);
    let cases: [(_, &[_], _); 5] = [
        (
            options().prefetch(100),
            &[SLICES, SUM],
            Some(("INFO", 61, 100)),
        ),
        (
            options().batch_all(160),
            &[SUM, COUNT],
            Some(("WARN", 124, 160)),
        ),
        (
            options().batch_all(300),
            &[SLICES],
            Some(("WARN", 200, 300)),
        ),
        (options(), &[SLICES, SUM], None),
        (options(), &[SUM, COUNT], None),
    ];
    for (number, (options, consumers, expected)) in cases.into_iter().enumerate() {
        log.clear();
        let (subscriber, running) = ledger.consume(&fixture, options, consumers);
        let first = message(&paid("a", 1), &format!("lane-{number}"), 1);
        all_acknowledged(&subscriber, &[first]).await;
        running.stop().await.unwrap();
        let text = log.text();
        let lines = Vec::from_iter(text.lines().filter(|line| line.contains("`prefetch`")));
        assert_eq!(lines.len(), usize::from(expected.is_some()), "{text}");
        if let Some((level, size, wanted)) = expected {
            let limit = format!("limits a batch to {size} messages instead of {wanted}");
            assert!(
                lines[0].contains(level) && lines[0].contains(&limit),
                "{text}"
            );
        }
    }
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn connections_that_are_killed_in_batches_lose_and_repeat_no_effect() {
        let fixture = postgres().await;
        let ledger = Ledger::open(&fixture).await;
        let options = options().concurrency(4).batch_all(16);
        let (subscriber, running) = ledger.consume(&fixture, options, &[SUM, COUNT]);
        let killer = PgPoolOptions::new()
            .max_connections(1)
            .connect(&fixture.url)
            .await
            .unwrap();
        let kill = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity \
                    WHERE datname = current_database() AND pid <> pg_backend_pid()";
        let killing = tokio::spawn(async move {
            // The first kill hits a batch that waits for this lock.
            let mut locking = killer.begin().await.unwrap();
            let lock = "LOCK TABLE sums IN EXCLUSIVE MODE";
            sqlx::query(lock).execute(&mut *locking).await.unwrap();
            let is_waiting = "SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted \
                              AND relation = 'sums'::regclass)";
            eventually!(
                sqlx::query_scalar::<_, bool>(is_waiting)
                    .fetch_one(&mut *locking)
                    .await
                    .unwrap()
            );
            sqlx::query(kill).execute(&mut *locking).await.unwrap();
            locking.rollback().await.unwrap();
            for _ in 0..30 {
                sqlx::query(kill).execute(&killer).await.unwrap();
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        });
        let messages = messages(40, 20);
        let mut answers = Vec::new();
        for some in messages.chunks(20) {
            answers.extend(some.iter().map(|one| subscriber.deliver(one)));
            tokio::time::sleep(Duration::from_millis(15)).await;
        }
        for answer in answers {
            assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
        killing.await.unwrap();
        running.wait_for_handled(1_600).await;
        let counts = running.consumer.counts();
        running.stop().await.unwrap();
        assert_eq!(counts.duplicates, 0, "{counts:?}");
        assert!(
            counts.batches_rolled_back > 0,
            "nothing was killed midway: {counts:?}"
        );
        ledger.balances(&fixture, &messages, 2).await;
    }

    /// There are some more round trips: for a small first batch, to prepare statements, and for background tasks.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn a_message_costs_few_round_trips_and_in_a_batch_only_its_own() {
        for (batch, consumer, least) in [
            // The claim, the UPDATE, and the commit with the beginning of the next transaction.
            (1, "batch.rows", 3 * 100),
            // The UPDATE. There is a claim and a commit for fifty.
            (50, "batch.rows", 100),
            // The claim, the UPDATE, the event with the check of the transaction, the commit.
            (1, "batch.raising", 4 * 100),
            (50, "batch.raising", 2 * 100),
            // A claim, an UPDATE and a commit for fifty.
            (50, "batch.all-rows", 3 * 2),
            // The claim, the load, the write with its event, the commit.
            (1, SUM, 4 * 100),
            // The load and the write.
            (50, SUM, 2 * 100),
        ] {
            let fixture = postgres().await;
            open_rows(&fixture).await;
            let _ledger = Ledger::open(&fixture).await;
            let trips = trips(&fixture, batch, consumer).await;
            assert!(
                (least..least + 50).contains(&trips),
                "{consumer} in {batch}: {trips}"
            );
            assert_eq!(crate::support::inbox(&fixture).await, 120);
        }
    }

    /// Two instances whose batches take the same rows in opposite orders.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn batches_that_lock_each_others_rows_finish() {
        let fixture = postgres().await;
        open_rows(&fixture).await;
        let ledger = Ledger::default();
        let options = options().concurrency(2).batch_all(10);
        let instances =
            [(); 2].map(|()| ledger.consume(&fixture, options.clone(), &["batch.rows"]));
        let up = about((0..200).map(|n| n % 10));
        let down = about((0..200).map(|n| 9 - n % 10));
        let [(first, one), (second, other)] = instances;
        tokio::join!(
            all_acknowledged(&first, &up),
            all_acknowledged(&second, &down)
        );
        eventually!(one.consumer.counts().handled + other.consumer.counts().handled == 400);
        one.stop().await.unwrap();
        other.stop().await.unwrap();
        assert_eq!(sum(&fixture).await, 400);
        assert_eq!(crate::support::parked(&fixture).await, 0);
    }
}
