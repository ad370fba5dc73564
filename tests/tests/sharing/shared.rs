//! Shared commits. A test has one thread, so the handlers that pass the gate together are in one commit.

use std::time::Duration;

use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::{Message, Outbox};
use outbox_test_support::{eventually, rng};
use outbox_tests::{DeliveryOutcome, Fixture, always_sharing, consumer_options, postgres};
use sqlx::Postgres;
use sqlx::postgres::PgPoolOptions;

use crate::results::content;
use crate::shop::Step::*;
use crate::shop::{Shop, asked, create_tables, for_carts};

pub const COMMITS: &str = "SELECT count(DISTINCT CAST(xmin AS text)) FROM inbox_message";
const TOTAL: &str = "SELECT CAST(sum(total) AS bigint) FROM cart";

pub fn sharing() -> ConsumerOptions {
    consumer_options().timers(always_sharing(Timers::STOPPED))
}

/// What another instance stores when it handles a key.
fn claim_of_other(key: &str) -> String {
    format!(
        "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
         VALUES ('shared', '{key}', gen_random_uuid(), 'other')"
    )
}

/// Has the carts 0 to 7.
pub async fn database() -> Fixture<Postgres> {
    let fixture = postgres().await;
    create_tables(&fixture).await;
    fixture.run_sql("INSERT INTO cart (id, total, history, version) SELECT n, 0, '[]', 1 FROM generate_series(0, 7) AS n").await;
    fixture
}

impl Shop<Postgres> {
    /// Its handler has committed one change alone, after which it can share.
    pub async fn ordinary(outbox: &Outbox<Postgres>, options: ConsumerOptions) -> Self {
        let shop = Self::start_with(outbox, options, |name| name == "shared");
        shop.alone(&asked([(Receipt, "")])).await;
        shop
    }

    /// Returns the number of calls.
    pub async fn handle(&self, messages: &[Message], during: impl AsyncFnOnce()) -> usize {
        *self.calls.started.lock().unwrap() = 0;
        let answers = Vec::from_iter(messages.iter().map(|one| self.subscriber.deliver(one)));
        during().await;
        for answer in answers {
            assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
        *self.calls.started.lock().unwrap()
    }

    pub async fn wait_for_calls(&self, count: usize) {
        for _ in 0..count {
            self.wait_at_gate().await;
        }
    }

    /// Opens the gate when `count` handlers have reached it.
    pub async fn open_gate(&self, count: usize) {
        self.wait_for_calls(count).await;
        self.calls.gate.add_permits(100);
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_handler_that_has_changed_nothing_claims_before_its_call() {
    let fixture = database().await;
    let shop = Shop::start_with(&fixture.outbox, sharing(), |name| name == "shared");
    shop.handle(&for_carts(4, &[]), async || {}).await;
    shop.handle(&for_carts(4, &[Gate]), async || shop.open_gate(4).await)
        .await;
    assert_eq!(
        (shop.stop().await, fixture.number(COMMITS).await),
        ((0, 0), 8)
    );
}

/// The other transaction stays open until all other messages are committed.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_locked_row_or_key_delays_only_its_message() {
    let claim = "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
                 VALUES ('shared', $1, gen_random_uuid(), 'other')";
    for (lock, total) in [
        ("SELECT $1 FROM cart WHERE id = '3' FOR UPDATE", 8),
        (claim, 7),
    ] {
        let fixture = database().await;
        let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
        let messages = for_carts(8, &[Add, Gate]);
        let mut other = fixture.pool.begin().await.unwrap();
        let key = &messages[3]
            .metadata
            .aggregate
            .as_ref()
            .unwrap()
            .aggregate_id;
        sqlx::query(lock)
            .bind(key)
            .execute(&mut *other)
            .await
            .unwrap();
        let release = async || {
            shop.open_gate(8).await;
            fixture.wait_for(TOTAL, 7).await;
            other.commit().await.unwrap();
        };
        assert_eq!(shop.handle(&messages, release).await, 8);
        assert_eq!(shop.stop().await, (0, 0));
        assert_eq!(
            (fixture.number(TOTAL).await, fixture.events().await),
            (total, total)
        );
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_hanging_handler_or_a_locked_table_delays_no_other() {
    let fixture = database().await;
    let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
    let mut other = fixture.pool.begin().await.unwrap();
    sqlx::query("LOCK TABLE receipt")
        .execute(&mut *other)
        .await
        .unwrap();
    let mut messages = for_carts(8, &[Add]);
    (messages[0], messages[1]) = (asked([(Add, 0), (Gate, 0)]), asked([(Fail, 1)]));
    let release = async || {
        fixture.wait_for(TOTAL, 6).await;
        other.commit().await.unwrap();
        shop.open_gate(1).await;
    };
    assert_eq!(shop.handle(&messages, release).await, 8);
    assert_eq!(
        (shop.stop().await, fixture.number(TOTAL).await),
        ((0, 1), 7)
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_key_that_is_handled_during_the_call_has_no_second_effect() {
    for last in [Schedule, Connection, AddLine] {
        let fixture = database().await;
        let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
        let message = asked([(Add, 0), (Gate, 0), (last, 1)]);
        let key = &message.metadata.aggregate.as_ref().unwrap().aggregate_id;
        let claim = claim_of_other(key);
        let interfere = async || {
            shop.wait_for_calls(1).await;
            fixture.run_sql(&claim).await;
            shop.open_gate(0).await;
        };
        assert_eq!(shop.handle(&[message], interfere).await, 1);
        assert_eq!(shop.running.consumer.counts().duplicates, 1);
        assert_eq!(
            (
                shop.stop().await,
                fixture.number(TOTAL).await,
                fixture.events().await
            ),
            ((0, 0), 0, 0)
        );
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn messages_with_one_key_call_the_handler_once() {
    let fixture = database().await;
    let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
    let first = asked([(Add, 0), (Gate, 0)]);
    let mut twins = for_carts(30, &[]);
    for twin in &mut twins {
        twin.payload.clone_from(&first.payload);
    }
    let answer = shop.subscriber.deliver(&first);
    shop.wait_at_gate().await;
    let release = async || {
        shop.subscriber.wait_until_received().await;
        assert_eq!(fixture.number(TOTAL).await, 0);
        shop.open_gate(0).await;
    };
    assert_eq!(shop.handle(&twins, release).await, 0);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    assert_eq!(
        (shop.stop().await, fixture.number(TOTAL).await),
        ((0, 0), 1)
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_load_waits_for_the_pending_commit_of_its_aggregate() {
    for (second, conflicts) in [
        ([Read, Gate, Add], 0),
        ([Connection, Gate, Add], 0),
        ([Read, Add, Gate], 1),
    ] {
        let fixture = database().await;
        let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
        let answer = shop.subscriber.deliver(&asked([(Add, 0), (Gate, 0)]));
        shop.wait_at_gate().await;
        shop.handle(&[asked(second.map(|step| (step, 0)))], async || {
            shop.open_gate(1).await
        })
        .await;
        answer.await.unwrap();
        assert_eq!(
            (shop.stop().await, fixture.number(TOTAL).await),
            ((0, conflicts), 2)
        );
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn running_handlers_hold_no_connection_and_commit_during_a_shutdown() {
    let fixture = database().await;
    let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
    let _answers = Vec::from_iter(
        for_carts(8, &[Gate, Add])
            .iter()
            .map(|one| shop.subscriber.deliver(one)),
    );
    shop.wait_for_calls(8).await;
    eventually!(fixture.pool.num_idle() == fixture.pool.size() as usize);
    let calls = std::sync::Arc::clone(&shop.calls);
    tokio::join!(shop.stop(), async { calls.gate.add_permits(8) });
    assert_eq!(
        (fixture.number(TOTAL).await, fixture.events().await),
        (8, 8)
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_key_is_checked_again_after_a_long_wait_for_a_slot() {
    let fixture = database().await;
    let mut timers = always_sharing(Timers::STOPPED);
    timers.stalled_after = Duration::from_millis(500);
    let shop = Shop::ordinary(&fixture.outbox, sharing().timers(timers).concurrency(2)).await;
    let messages = for_carts(3, &[Add, Gate]);
    let key = &messages[2]
        .metadata
        .aggregate
        .as_ref()
        .unwrap()
        .aggregate_id;
    let handle_elsewhere = async || {
        shop.wait_for_calls(2).await;
        fixture.run_sql(&claim_of_other(key)).await;
        tokio::time::sleep(timers.stalled_after).await;
        shop.open_gate(0).await;
    };
    assert_eq!(shop.handle(&messages, handle_elsewhere).await, 2);
    assert_eq!(
        (shop.stop().await, fixture.number(TOTAL).await),
        ((0, 0), 2)
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_message_with_more_than_fifty_events_commits_alone() {
    for (events, commits) in [(50, 1), (51, 2)] {
        let fixture = database().await;
        let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
        let mut messages = for_carts(4, &[Add, Gate]);
        messages[3] = asked(std::iter::repeat_n((Read, 3), events).chain([(Gate, 3)]));
        let calls = shop
            .handle(&messages, async || shop.open_gate(4).await)
            .await;
        assert_eq!((calls, shop.stop().await), (4, (0, 0)));
        assert_eq!(fixture.number(COMMITS).await - 1, commits);
        assert_eq!(usize::try_from(fixture.events().await), Ok(events + 3));
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn messages_commit_alone_if_their_shared_write_hangs() {
    let fixture = database().await;
    let mut timers = always_sharing(Timers::STOPPED);
    timers.stalled_after = Duration::from_millis(200);
    // Only a shared commit has this lock timeout.
    let hang = "ALTER TABLE cart ADD CHECK (
        CASE WHEN current_setting('lock_timeout') = '10ms' THEN pg_sleep(600) IS NOT NULL END
    )";
    fixture.run_sql(hang).await;
    let shop = Shop::ordinary(&fixture.outbox, sharing().timers(timers)).await;
    let release = async || {
        shop.open_gate(4).await;
        fixture.wait_for(TOTAL, 4).await;
    };
    assert_eq!(shop.handle(&for_carts(4, &[Add, Gate]), release).await, 4);
    assert_eq!((shop.stop().await, fixture.events().await), ((0, 0), 4));
    assert_eq!(fixture.number(COMMITS).await - 1, 4);
}

/// So a handler that queries through the pool sees what the one before it has saved.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_consumer_with_one_slot_commits_each_message_before_the_next_call() {
    for (options, pool) in [(sharing(), 5), (sharing().concurrency(2), 10)] {
        let fixture = database().await;
        let pool = PgPoolOptions::new().max_connections(pool);
        let outbox = Outbox::new("test", pool.connect(&fixture.url).await.unwrap());
        let shop = Shop::start_with(&outbox, options, |name| ["shared", "idle"].contains(&name));
        shop.alone(&asked([(Receipt, "")])).await;
        let one_by_one = async || {
            for earlier in 0..8 {
                shop.wait_at_gate().await;
                assert_eq!(fixture.number(TOTAL).await, earlier);
                shop.calls.gate.add_permits(1);
            }
        };
        let calls = shop.handle(&for_carts(8, &[Add, Gate]), one_by_one).await;
        assert_eq!((calls, shop.stop().await), (8, (0, 0)));
        assert_eq!(fixture.number(COMMITS).await - 1, 8);
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn a_handler_can_block_on_its_unit_of_work() {
    for (step, events) in [(BlockingConnection, 8), (BlockingRead, 16)] {
        let fixture = database().await;
        let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
        let release = async || {
            shop.open_gate(8).await;
            fixture.wait_for(TOTAL, 8).await;
        };
        let calls = shop
            .handle(&for_carts(8, &[Gate, step, Add]), release)
            .await;
        assert_eq!((calls, shop.stop().await), (8, (0, 0)));
        assert_eq!(fixture.events().await, events);
    }
}

/// The handler can't be cancelled, and ignores the error of its connection.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn a_blocking_handler_whose_key_is_taken_has_no_effect() {
    let fixture = database().await;
    let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
    let message = asked([(Add, 0), (Gate, 0), (BlockingConnection, 0)]);
    let claim = claim_of_other(&message.metadata.aggregate.as_ref().unwrap().aggregate_id);
    let interfere = async || {
        shop.wait_for_calls(1).await;
        fixture.run_sql(&claim).await;
        shop.open_gate(0).await;
        eventually!(shop.running.consumer.counts().duplicates == 1);
    };
    assert_eq!(shop.handle(&[message], interfere).await, 1);
    assert_eq!(shop.stop().await, (0, 0));
    assert_eq!(
        (fixture.number(TOTAL).await, fixture.events().await),
        (0, 0)
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn a_grouped_handler_that_blocks_on_its_unit_of_work_runs_alone() {
    for (step, events) in [(BlockingConnection, 8), (BlockingRead, 16)] {
        let fixture = database().await;
        let shop = Shop::start(&fixture.outbox);
        let messages = for_carts(8, &[step, Add]);
        let together = shop.together(&messages);
        let (calls, ()) = tokio::join!(together, fixture.wait_for(TOTAL, 8));
        assert_eq!((calls, shop.stop().await), (16, (0, 0)));
        assert_eq!(fixture.events().await, events);
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn no_handler_runs_again_for_the_fault_of_another() {
        let deferred = "UPDATE cart SET note = 'equal' WHERE id = '3';
        INSERT INTO cart (id, total, note, history, version) VALUES ('x', 1, 'equal', '[]', 1);
        ALTER TABLE cart ADD UNIQUE (note, total) DEFERRABLE INITIALLY DEFERRED";
        for (last, sql, calls_of_faulty, total) in [
            (Fail, "SELECT 1", 1, 7),
            (Panic, "SELECT 1", 1, 7),
            (
                Schedule,
                "UPDATE cart SET total = 10, version = 2 WHERE id = '3'",
                2,
                18,
            ),
            // A failed commit is repeated once, because it could have been successful.
            (
                Schedule,
                "ALTER TABLE cart ADD CHECK (id <> '3' OR total = 0)",
                2,
                7,
            ),
            (Schedule, deferred, 2, 8),
        ] {
            let fixture = database().await;
            let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
            let mut messages = for_carts(8, &[Add, Gate]);
            messages[3] = asked([(Add, 3), (Gate, 3), (last, 3)]);
            let interfere = async || {
                shop.wait_for_calls(8).await;
                fixture.run_sql(sql).await;
                shop.open_gate(0).await;
            };
            assert_eq!(
                shop.handle(&messages, interfere).await,
                7 + calls_of_faulty,
                "{last:?} {sql}"
            );
            shop.stop().await;
            assert_eq!(fixture.number(TOTAL).await, total, "{last:?} {sql}");
            assert_eq!(
                fixture.events().await + 1,
                fixture.number("SELECT count(*) FROM inbox_message").await
            );
        }
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn only_settings_that_allow_it_share_a_commit() {
        let trigger = |body: &str| {
            format!(
            "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN {body}; RETURN NEW; END';
             CREATE TRIGGER t BEFORE UPDATE ON cart FOR EACH ROW EXECUTE FUNCTION f()"
        )
        };
        let on_partition = trigger("DELETE FROM line")
        + "; ALTER TABLE cart RENAME TO part; CREATE TABLE cart (LIKE part INCLUDING ALL) PARTITION BY LIST (id);
           ALTER TABLE cart ATTACH PARTITION part DEFAULT";
        let isolation = "DO $$ BEGIN EXECUTE format(
        'ALTER DATABASE %I SET default_transaction_isolation = %L', current_database(), 'repeatable read'
    ); END $$";
        for (sql, options, pool, commits) in [
            ("SELECT 1", sharing(), 10, 1),
            (&trigger("NEW.note := now()"), sharing(), 10, 1),
            (&trigger("DELETE FROM line"), sharing(), 10, 4),
            (&on_partition, sharing(), 10, 4),
            (isolation, sharing(), 10, 4),
            ("SELECT 1", consumer_options(), 10, 4),
            ("SELECT 1", sharing().without_shared_commits(), 10, 4),
            ("SELECT 1", sharing().concurrency(4), 6, 4),
        ] {
            let fixture = database().await;
            fixture.run_sql(sql).await;
            let pool = PgPoolOptions::new()
                .max_connections(pool)
                .connect(&fixture.url)
                .await
                .unwrap();
            let shop = Shop::ordinary(&Outbox::new("test", pool), options.clone()).await;
            assert_eq!(
                shop.handle(&for_carts(4, &[Add, Gate]), async || shop
                    .open_gate(4)
                    .await)
                    .await,
                4
            );
            assert_eq!(shop.stop().await, (0, 0));
            assert_eq!(
                (
                    fixture.number(COMMITS).await - 1,
                    fixture.number(TOTAL).await
                ),
                (commits, 4),
                "{sql} {options:?}"
            );
        }
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn random_shared_commits_equal_single_transactions() {
        let fixture = database().await;
        let reference = database().await;
        let shared = Shop::ordinary(&fixture.outbox, consumer_options().concurrency(6)).await;
        let single = Shop::ordinary(
            &reference.outbox,
            consumer_options().without_shared_commits().batch_size(1),
        )
        .await;
        let mut rng = rng();
        let mut sequence = 0;
        let usual = [Count(1), Count(2), Note, AddLine, Read, Schedule, Receipt];
        let rare = [CountLocked, Remove, Connection];
        // Each lane has its own carts, so the result does not depend on the order of the lanes. All read cart 0.
        let messages = Vec::from_iter((0..300).map(|_| {
            let lane = rng.usize(0..80);
            let mut message = asked((0..rng.usize(0..4)).map(|cart| match rng.usize(0..50) {
                0 => (rare[rng.usize(0..rare.len())], format!("{lane}.0")),
                1..10 => (Read, "0".to_owned()),
                _ => (usual[rng.usize(0..usual.len())], format!("{lane}.{cart}")),
            }));
            let source = message.metadata.aggregate.as_mut().unwrap();
            sequence += 1;
            (source.aggregate_id, source.sequence) = (lane.to_string(), sequence);
            message
        }));
        for shop in [shared, single] {
            assert_eq!(shop.handle(&messages, async || {}).await, 300);
            assert_eq!(shop.handle(&messages, async || {}).await, 0);
            assert_eq!(shop.stop().await, (0, 0));
        }
        assert_eq!(content(&fixture).await, content(&reference).await);
        assert_eq!(reference.number(COMMITS).await, 301);
        assert!(fixture.number(COMMITS).await < 301);
    }
}
