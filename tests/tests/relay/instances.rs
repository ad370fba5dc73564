//! What the relay promises when several instances share the work.

use std::collections::BTreeMap;
use std::time::Duration;

use outbox_runtime::__private::shard_of;
use outbox_runtime::MessageId;
use outbox_runtime::broker::PublishError;
use outbox_runtime::fault::Timers;
use outbox_runtime::relay::RelayOptions;
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database, quick,
};

on_each_database!(
    share_and_transfer_the_shards,
    a_handover_does_not_wait_for_the_next_lease_renewal,
    take_over_from_one_that_crashed,
    keep_order_while_instances_join_and_leave,
    #[ci(all)]
    a_former_owner_moves_nothing,
    #[slow]
    a_call_that_outlives_a_lease_is_not_repeated,
    release_their_shards_if_only_others_can_publish,
    keep_their_shards_if_no_relay_can_publish,
);

const OWNED: &str = "SELECT count(*) FROM outbox_shard WHERE owner IS NOT NULL";

/// Its lease expires.
fn expiring_lease() -> RelayOptions {
    long_lease().timers(Timers::default())
}

/// Its lease does not expire.
fn long_lease() -> RelayOptions {
    quick()
        .lease(Duration::from_millis(600))
        .batch_size(20)
        .max_in_flight(3)
}

/// Waits until every shard is owned and each of `instances` has its fair share.
async fn shared_among<DB: TestDatabase>(fixture: &Fixture<DB>, instances: i64) {
    let most =
        "SELECT max(n) FROM (SELECT count(*) AS n FROM outbox_shard GROUP BY owner) AS shares";
    let share = (64 + instances - 1) / instances;
    // One query, because shards can be released between two.
    let is_shared = format!("SELECT count(*) WHERE ({OWNED}) = 64 AND ({most}) <= {share}");
    eventually!(
        fixture.number(&is_shared).await != 0,
        "{} owned, one has {}",
        fixture.number(OWNED).await,
        fixture.number(most).await
    );
}

/// Names of aggregates, each in another shard. A shard has one position. So the next owner of a shard with several
/// aggregates repeats the events of one that were published before older events of another.
fn in_own_shards(aggregates: usize) -> Vec<String> {
    assert!(aggregates <= 64);
    let (mut names, no_id) = (BTreeMap::new(), MessageId::from_uuid(uuid::Uuid::nil()));
    for name in (0..).map(|n| format!("a{n}")) {
        if names.len() == aggregates {
            break;
        }
        names.insert(shard_of(Some(("Thing", &name)), no_id), name);
    }
    names.into_values().collect()
}

/// More than 64 aggregates share their shards.
async fn write<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    aggregates: usize,
    sequences: std::ops::RangeInclusive<i64>,
) {
    let names = match aggregates {
        ..=64 => in_own_shards(aggregates),
        _ => (0..aggregates).map(|n| format!("a{n}")).collect(),
    };
    for sequence in sequences {
        let all = names.iter().map(|name| insert_events(name, [sequence]));
        fixture.run_sql(&all.collect::<Vec<_>>().join(";")).await;
    }
}

async fn share_and_transfer_the_shards<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let first = RunningRelay::start_with(&fixture.outbox, &publisher, long_lease());
    shared_among(&fixture, 1).await;
    write(&fixture, 64, 1..=5).await;
    let second = RunningRelay::start_with(&fixture.outbox, &publisher, long_lease());
    let third = RunningRelay::start_with(&fixture.outbox, &publisher, long_lease());
    write(&fixture, 64, 6..=10).await;
    shared_among(&fixture, 3).await;
    write(&fixture, 64, 11..=15).await;
    first.stop().await;
    write(&fixture, 64, 16..=20).await;
    shared_among(&fixture, 2).await;
    publisher.wait_for(1280).await;
    second.stop().await;
    third.stop().await;
    publisher.assert_complete(64, 20);
    assert_eq!(publisher.overlaps(), 0);
    assert_eq!(
        publisher.taken().len(),
        1280,
        "a hand-over in good order repeats nothing"
    );
    // A position may be below the end of the log where what follows is another shard's.
    let unfinished = "SELECT count(*) FROM outbox_message AS message \
         JOIN outbox_shard AS shard ON shard.shard = message.shard \
         WHERE message.id > shard.position";
    assert_eq!(fixture.number(unfinished).await, 0);
}

/// Leases are renewed every 20 minutes here: only the look for free shards can hand over in time.
async fn a_handover_does_not_wait_for_the_next_lease_renewal<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let publisher = RecordingPublisher::new();
    let slow = || expiring_lease().lease(Duration::from_secs(3600));
    let first = RunningRelay::start_with(&fixture.outbox, &publisher, slow());
    shared_among(&fixture, 1).await;
    let second = RunningRelay::start_with(&fixture.outbox, &publisher, slow());
    write(&fixture, 100, 1..=5).await;
    publisher.wait_for(500).await;
    first.stop().await;
    write(&fixture, 100, 6..=10).await;
    publisher.wait_for(1000).await;
    shared_among(&fixture, 1).await;
    second.stop().await;
    publisher.assert_complete(100, 10);
}

async fn take_over_from_one_that_crashed<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::with_delay(Duration::from_millis(2));
    let first = RunningRelay::start_with(&fixture.outbox, &publisher, expiring_lease());
    let second = RunningRelay::start_with(&fixture.outbox, &publisher, long_lease());
    shared_among(&fixture, 2).await;
    write(&fixture, 100, 1..=10).await;
    publisher.wait_for(200).await;
    first.crash().await;
    publisher.wait_for(1000).await;
    shared_among(&fixture, 1).await;
    second.stop().await;
    publisher.assert_complete(100, 10);
}

async fn keep_order_while_instances_join_and_leave<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::with_delay(Duration::from_millis(1));
    let mut relays: Vec<RunningRelay> = Vec::new();
    for round in 0..12_i64 {
        let first = round * 5 + 1;
        write(&fixture, 80, first..=first + 4).await;
        relays.push(RunningRelay::start_with(
            &fixture.outbox,
            &publisher,
            expiring_lease(),
        ));
        tokio::time::sleep(Duration::from_millis(150)).await;
        if relays.len() == 3 {
            let leaving = relays.remove(0);
            if round % 2 == 0 {
                leaving.crash().await
            } else {
                leaving.stop().await
            }
        }
    }
    let relay = RunningRelay::replace_all(relays, &fixture.outbox, &publisher).await;
    publisher.wait_for(4800).await;
    relay.stop().await;
    publisher.assert_complete(80, 60);
}

async fn a_former_owner_moves_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    publisher.set_paused(true);
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, quick());
    shared_among(&fixture, 1).await;
    fixture.run_sql(&insert_events("a", 1..=10)).await;
    eventually!(publisher.calls() != 0);
    // While the call to the broker is in progress.
    fixture.take_shards(Duration::from_secs(1)).await;
    publisher.set_paused(false);
    publisher.wait_for(10).await;
    eventually!(
        fixture
            .number("SELECT min(position) FROM outbox_shard")
            .await
            >= 10
    );
    relay.stop().await;
    assert_eq!(
        fixture.number("SELECT min(epoch) FROM outbox_shard").await,
        3
    );
    assert_eq!(
        publisher.taken().len(),
        20,
        "what the former owner published did not count"
    );
    publisher.assert_complete(1, 10);
}

/// The lease is renewed as long as the call lasts, and no other instance takes the shards.
async fn a_call_that_outlives_a_lease_is_not_repeated<DB: TestDatabase>(fixture: Fixture<DB>) {
    write(&fixture, 20, 1..=3).await;
    let publisher = RecordingPublisher::with_delay(Duration::from_secs(7));
    let options = || expiring_lease().lease(Duration::from_secs(4));
    let relays: Vec<_> = (0..2)
        .map(|_| RunningRelay::start_with(&fixture.outbox, &publisher, options()))
        .collect();
    publisher.wait_for(60).await;
    for relay in relays {
        relay.stop().await;
    }
    publisher.assert_complete(20, 3);
    assert_eq!(publisher.taken().len(), 60, "none came twice");
}

/// One relay reaches the database, but not the broker.
async fn release_their_shards_if_only_others_can_publish<DB: TestDatabase>(fixture: Fixture<DB>) {
    const AGGREGATES: usize = 64;
    let publisher = RecordingPublisher::new();
    let disconnected = publisher.other_connection();
    disconnected.set_connected(false);
    let healthy = RunningRelay::start_with(&fixture.outbox, &publisher, long_lease());
    let failing = RunningRelay::start_with(&fixture.outbox, &disconnected, long_lease());
    shared_among(&fixture, 2).await;
    write(&fixture, AGGREGATES, 1..=2).await;
    publisher.wait_for(2 * AGGREGATES).await;
    let health = failing.health.get().to_string();
    assert!(health.contains("messages of other relays"), "{health}");
    let most =
        "SELECT max(n) FROM (SELECT count(*) AS n FROM outbox_shard GROUP BY owner) AS shares";
    assert!(fixture.number(most).await >= 63, "it tries one at most");

    disconnected.set_connected(true);
    let equal = "SELECT count(*) FROM (SELECT owner FROM outbox_shard WHERE owner IS NOT NULL
        GROUP BY owner HAVING count(*) = 32) AS shares";
    let mut last = 2;
    let shared = async {
        while fixture.number(equal).await < 2 {
            // It has recovered when the broker accepts an event of the shard that it tries.
            last += 1;
            write(&fixture, AGGREGATES, last..=last).await;
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    };
    let in_time = tokio::time::timeout(Duration::from_secs(120), shared).await;
    assert!(in_time.is_ok(), "{}", failing.health.get());
    let all = AGGREGATES * usize::try_from(last).unwrap();
    publisher.wait_for(all).await;
    failing.health.wait_for(|health| health.is_healthy()).await;
    healthy.stop().await;
    failing.stop().await;
    publisher.assert_complete(AGGREGATES, last);
    assert_eq!(publisher.taken().len(), all, "nothing was repeated");
    assert_eq!(publisher.overlaps(), 0);
}

async fn keep_their_shards_if_no_relay_can_publish<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    publisher.start_outage();
    let relays: Vec<_> = (0..2)
        .map(|_| RunningRelay::start_with(&fixture.outbox, &publisher, long_lease()))
        .collect();
    shared_among(&fixture, 2).await;
    let epochs = "SELECT CAST(sum(epoch) AS bigint) FROM outbox_shard";
    let before = fixture.number(epochs).await;
    write(&fixture, 64, 1..=3).await;
    for relay in &relays {
        relay.wait_until_open().await;
    }
    fixture.wait_for_renewals(12).await;
    assert_eq!(fixture.number(epochs).await, before);
    publisher.accept();
    publisher.wait_for(192).await;
    for relay in relays {
        relay.stop().await;
    }
    publisher.assert_complete(64, 3);
    assert_eq!(publisher.taken().len(), 192);
}

/// Otherwise, another relay could claim the shard between the check of its owner and the insert.
#[cfg(feature = "postgres")]
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_shard_stays_locked_until_its_events_are_parked() {
    let fixture = outbox_tests::postgres().await;
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::permanent("refused")));
    let mut blocker = fixture.pool.begin().await.unwrap();
    sqlx::query("LOCK TABLE outbox_parked_message IN SHARE MODE")
        .execute(&mut *blocker)
        .await
        .unwrap();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("a", [1])).await;
    let waiting = "SELECT count(*) FROM pg_locks WHERE NOT granted \
        AND relation = 'outbox_parked_message'::regclass";
    eventually!(fixture.number(waiting).await != 0);
    let unlocked =
        "SELECT count(*) FROM (SELECT shard FROM outbox_shard FOR UPDATE SKIP LOCKED) AS free";
    // The other shards are locked while their positions are stored.
    fixture.wait_for(unlocked, 63).await;
    blocker.rollback().await.unwrap();
    eventually!(fixture.number("SELECT count(*) FROM outbox_parked").await != 0);
    relay.stop().await;
}

/// Each write waits for the others, and so for longer than a third of the lease.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_busy_database_does_not_stop_a_relay_on_sqlite() {
    let fixture = outbox_tests::sqlite().await;
    fixture.run_sql(&insert_events("a", 1..=3)).await;
    let mut writers = fixture.keep_busy();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, expiring_lease());
    publisher.wait_for(3).await;
    writers.shutdown().await;
    relay.stop().await;
    publisher.assert_complete(1, 3);
}

/// A claim can wait for SQLite's write lock until another instance has deleted the expired lease.
mod without_a_lease {
    use outbox_runtime::__private::store::Role;

    use super::*;

    on_each_database!(nothing_is_claimed);

    async fn nothing_is_claimed<DB: TestDatabase>(fixture: Fixture<DB>) {
        let store = DB::new_store(fixture.outbox.names());
        let connection = &mut *fixture.pool.acquire().await.unwrap();
        let (owner, lease) = (uuid::Uuid::now_v7(), Duration::from_secs(60));
        // PostgreSQL reports the foreign key.
        let shards = store.acquire_shards(connection, owner, 64).await;
        assert!(shards.unwrap_or_default().is_empty());
        let partitions = store.acquire_partitions(connection, owner, 4, 4).await;
        assert!(partitions.unwrap_or_default().is_empty());

        let begin = store.begin_lease(connection, owner, Role::Relay, lease, None);
        begin.await.unwrap();
        let shards = store.acquire_shards(connection, owner, 64).await;
        assert_eq!(shards.unwrap().len(), 64);
        let partitions = store.acquire_partitions(connection, owner, 4, 4).await;
        assert_eq!(partitions.unwrap().len(), 4);
    }
}

/// Operators and relays lock shards in ascending order. A lease that ends must not hold a higher shard while it waits
/// for a lower one.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_lease_that_ends_locks_its_shards_in_ascending_order() {
    // The server finds the newest version of a row last.
    const LOWEST_LAST: &str = "UPDATE outbox_shard SET position = position WHERE shard = 0";
    const EXPIRED: &str = "INSERT INTO outbox_lease (owner, role, ends_at)
                           VALUES (gen_random_uuid(), 'relay', '2000-01-01');
                           UPDATE outbox_shard SET owner = (SELECT owner FROM outbox_lease)";
    const WAITING: &str = "SELECT count(*) FROM pg_stat_activity \
                           WHERE datname = current_database() AND wait_event_type = 'Lock'";
    const OWNED: &str = "SELECT count(owner) FROM outbox_shard";
    const LOCK_LOWEST: &str = "SELECT FROM outbox_shard WHERE shard = 0 FOR UPDATE";
    const LOCK_ALL: &str = "SELECT FROM outbox_shard FOR UPDATE NOWAIT";
    let fixture = outbox_tests::postgres().await;
    let publisher = RecordingPublisher::new();

    fixture.run_sql(EXPIRED).await;
    fixture.run_sql(LOWEST_LAST).await;
    let mut operator = fixture.pool.begin().await.unwrap();
    sqlx::query(LOCK_LOWEST)
        .execute(&mut *operator)
        .await
        .unwrap();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.wait_for(WAITING, 1).await;
    let locked = sqlx::query(LOCK_ALL).execute(&mut *operator).await;
    assert_eq!(locked.expect("while a lease expires").rows_affected(), 64);
    operator.rollback().await.unwrap();

    fixture
        .wait_for("SELECT sum(epoch)::bigint FROM outbox_shard", 64)
        .await;
    fixture.run_sql(LOWEST_LAST).await;
    let mut operator = fixture.pool.begin().await.unwrap();
    sqlx::query(LOCK_LOWEST)
        .execute(&mut *operator)
        .await
        .unwrap();
    let stopped = tokio::spawn(relay.stop());
    fixture.wait_for(WAITING, 1).await;
    let locked = sqlx::query(LOCK_ALL).execute(&mut *operator).await;
    assert_eq!(locked.expect("while a relay stops").rows_affected(), 64);
    operator.rollback().await.unwrap();
    stopped.await.unwrap();
    fixture.wait_for(OWNED, 0).await;
}
