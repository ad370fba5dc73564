//! What the relay promises on database servers, where the order of commits is not the order of ids.

use std::time::Duration;

use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, expiring, insert_events,
    on_database_servers,
};
use sqlx::Pool;

on_database_servers!(
    #[ci(all)]
    a_lower_id_that_commits_later_is_relayed,
    #[ci(all)]
    a_crash_behind_an_open_transaction_loses_nothing,
    #[ci(all)]
    a_rollback_leaves_a_gap_that_settles,
    #[ci(all)]
    a_savepoint_that_rolls_back_frees_its_ids_at_the_latest_with_its_transaction,
    #[ci(all)]
    a_long_transaction_on_other_tables_delays_nothing,
    many_gaps_beside_an_open_transaction_are_relayed_in_order,
    #[mysql]
    writers_that_race_and_relays_that_crash_lose_and_reorder_nothing,
);

async fn insert<DB: TestDatabase>(connection: &mut DB::Connection, aggregate: &str, sequence: i64) {
    let sql = insert_events(aggregate, [sequence]);
    DB::run(connection, DB::translate(&sql)).await.unwrap();
}

/// Waits until every shard has come to `position`.
async fn position_reaches<DB: TestDatabase>(fixture: &Fixture<DB>, position: i64) {
    reaches(fixture, "SELECT min(position) FROM outbox_shard", position).await;
}

/// Waits until some shard has come to `position`.
async fn highest_reaches<DB: TestDatabase>(fixture: &Fixture<DB>, position: i64) {
    reaches(fixture, "SELECT max(position) FROM outbox_shard", position).await;
}

async fn reaches<DB: TestDatabase>(fixture: &Fixture<DB>, sql: &str, position: i64) {
    eventually!(
        fixture.number(sql).await >= position,
        "{sql} is below {position}"
    );
}

async fn a_lower_id_that_commits_later_is_relayed<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let mut slow = fixture.pool.begin().await.unwrap();
    insert::<DB>(&mut slow, "slow", 1).await;
    for sequence in 1..=50 {
        fixture.run_sql(&insert_events("fast", [sequence])).await;
    }
    publisher.wait_for(50).await;
    tokio::time::sleep(Duration::from_millis(300)).await;
    let moved = fixture
        .number("SELECT max(position) FROM outbox_shard")
        .await;
    assert_eq!(moved, 0, "the position waits for the lower id");
    slow.commit().await.unwrap();
    publisher.wait_for(51).await;
    relay.stop().await;
    assert_eq!(publisher.taken().len(), 51);
    position_reaches(&fixture, 51).await;
}

async fn a_crash_behind_an_open_transaction_loses_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let mut slow = fixture.pool.begin().await.unwrap();
    insert::<DB>(&mut slow, "slow", 1).await;
    fixture.run_sql(&insert_events("fast", 1..=50)).await;
    publisher.wait_for(50).await;
    relay.crash().await;
    fixture.end_leases().await;
    slow.commit().await.unwrap();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(51).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["slow"], [1]);
}

async fn a_rollback_leaves_a_gap_that_settles<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let mut open = fixture.pool.begin().await.unwrap();
    insert::<DB>(&mut open, "never", 1).await;
    fixture.run_sql(&insert_events("a", [1])).await;
    publisher.wait_for(1).await;
    open.rollback().await.unwrap();
    // The next event shows that the gap no longer holds back anything.
    fixture.run_sql(&insert_events("a", [2])).await;
    publisher.wait_for(2).await;
    highest_reaches(&fixture, 3).await;
    relay.stop().await;
    position_reaches(&fixture, 3).await;
}

async fn a_savepoint_that_rolls_back_frees_its_ids_at_the_latest_with_its_transaction<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let mut open = fixture.pool.begin().await.unwrap();
    DB::run(&mut open, "SAVEPOINT one".to_owned())
        .await
        .unwrap();
    insert::<DB>(&mut open, "never", 1).await;
    DB::run(&mut open, "ROLLBACK TO one".to_owned())
        .await
        .unwrap();
    insert::<DB>(&mut open, "a", 1).await;
    fixture.run_sql(&insert_events("b", [1])).await;
    publisher.wait_for(1).await;
    open.commit().await.unwrap();
    publisher.wait_for(2).await;
    highest_reaches(&fixture, 3).await;
    relay.stop().await;
    position_reaches(&fixture, 3).await;
}

async fn a_long_transaction_on_other_tables_delays_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql("CREATE TABLE other (n bigint)").await;
    let mut batch = fixture.pool.begin().await.unwrap();
    DB::run(&mut batch, "INSERT INTO other VALUES (1)".to_owned())
        .await
        .unwrap();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("a", 1..=100)).await;
    publisher.wait_for(100).await;
    relay.stop().await;
    position_reaches(&fixture, 100).await;
    batch.rollback().await.unwrap();
}

async fn many_gaps_beside_an_open_transaction_are_relayed_in_order<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let mut slow = fixture.pool.begin().await.unwrap();
    insert::<DB>(&mut slow, "slow", 1).await;
    for sequence in 1..=300 {
        // Each second id is given out and rolled back.
        let mut failed = fixture.pool.begin().await.unwrap();
        insert::<DB>(&mut failed, "never", 1).await;
        failed.rollback().await.unwrap();
        fixture.run_sql(&insert_events("fast", [sequence])).await;
    }
    publisher.wait_for(300).await;
    insert::<DB>(&mut slow, "slow", 2).await;
    slow.commit().await.unwrap();
    // What follows on the slow one's aggregate comes after it.
    fixture.run_sql(&insert_events("slow", 3..=4)).await;
    fixture.run_sql(&insert_events("fast", 301..=302)).await;
    publisher.wait_for(306).await;
    highest_reaches(&fixture, 606).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["slow"], [1, 2, 3, 4]);
    assert_eq!(publisher.sequences()["fast"], (1..=302).collect::<Vec<_>>());
    assert_eq!(publisher.taken().len(), 306);
    position_reaches(&fixture, 606).await;
}

/// One writer's life: transactions on random aggregates, in the order of a row lock as a unit of
/// work has it, with waits before the commit and some rollbacks.
async fn write_at_random<DB: TestDatabase>(
    pool: Pool<DB>,
    mut rng: fastrand::Rng,
    transactions: u32,
) {
    for _ in 0..transactions {
        let mut transaction = pool.begin().await.unwrap();
        let aggregate = rng.u64(..40);
        let update =
            format!("UPDATE versions SET version = version + 1 WHERE aggregate = {aggregate}");
        DB::run(&mut transaction, update).await.unwrap();
        let select = format!("SELECT version FROM versions WHERE aggregate = {aggregate}");
        let version = DB::number_in(&mut transaction, &select).await;
        insert::<DB>(&mut transaction, &format!("a{aggregate}"), version).await;
        tokio::time::sleep(Duration::from_millis(rng.u64(..15))).await;
        if rng.u64(..10) == 0 {
            transaction.rollback().await.unwrap();
        } else {
            transaction.commit().await.unwrap();
        }
    }
}

async fn writers_that_race_and_relays_that_crash_lose_and_reorder_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fixture
        .run_sql(
            "CREATE TABLE versions (aggregate bigint PRIMARY KEY, version bigint NOT NULL);
             INSERT INTO versions SELECT shard, 0 FROM outbox_shard WHERE shard < 40",
        )
        .await;
    let publisher = RecordingPublisher::new();
    let options = || expiring(Duration::from_millis(500)).batch_size(25);
    let mut rng = outbox_test_support::rng();
    let mut writers = tokio::task::JoinSet::new();
    for _ in 0..16 {
        writers.spawn(write_at_random(fixture.pool.clone(), rng.fork(), 150));
    }
    // One that stays open for seconds and commits in the end.
    let mut slow = fixture.pool.begin().await.unwrap();
    insert::<DB>(&mut slow, "slow", 1).await;
    let mut relays = vec![RunningRelay::start_with(
        &fixture.outbox,
        &publisher,
        options(),
    )];
    for round in 0..8 {
        tokio::time::sleep(Duration::from_millis(100 + rng.u64(..200))).await;
        relays.push(RunningRelay::start_with(
            &fixture.outbox,
            &publisher,
            options(),
        ));
        if relays.len() > 2 {
            let leaving = relays.remove(0);
            if round % 3 == 0 {
                leaving.stop().await
            } else {
                leaving.crash().await
            }
        }
    }
    while writers.join_next().await.transpose().unwrap().is_some() {}
    slow.commit().await.unwrap();
    let events = usize::try_from(fixture.events().await).unwrap();
    assert!(events > 2000);
    let relay = RunningRelay::replace_all(relays, &fixture.outbox, &publisher).await;
    publisher.wait_for(events).await;
    let last = fixture.number("SELECT max(id) FROM outbox_message").await;
    position_reaches(&fixture, last).await;
    relay.stop().await;
    assert_eq!(publisher.distinct(), events);
    for (aggregate, sequences) in publisher.sequences() {
        let complete: Vec<i64> = (1..=i64::try_from(sequences.len()).unwrap()).collect();
        assert_eq!(sequences, complete, "aggregate {aggregate}");
    }
}
