//! The log says whether a handler shares its commits and why not, and a counter shows the way of each message.

use std::collections::BTreeMap;

use metrics_util::debugging::{DebugValue, DebuggingRecorder, Snapshotter};
use outbox_runtime::Outbox;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, consumer_options, sqlite};
use sqlx::Postgres;
use sqlx::postgres::PgPoolOptions;

use crate::shared::{database, sharing};
use crate::shop::Step::*;
use crate::shop::{Shop, asked, create_tables, for_carts};

const PLAY: &str = "sharing::shop::play";

async fn with_pool(fixture: &Fixture<Postgres>, size: u32) -> Outbox<Postgres> {
    let pool = PgPoolOptions::new().max_connections(size);
    Outbox::new("test", pool.connect(&fixture.url).await.unwrap())
}

fn lines_with(log: &Log, text: &str) -> Vec<String> {
    let all = log.text();
    let lines = all.lines().filter(|line| line.contains(text));
    lines.map(str::to_owned).collect()
}

/// The counts since the last call.
fn ways(recorded: &Snapshotter) -> String {
    let mut counts = BTreeMap::new();
    for (key, .., value) in recorded.snapshot().into_vec() {
        if let ("outbox_inbox_handled_total", DebugValue::Counter(count @ 1..)) =
            (key.key().name(), value)
        {
            let way = key.key().labels().find(|label| label.key() == "way");
            counts.insert(way.unwrap().value().to_owned(), count);
        }
    }
    Vec::from_iter(counts.iter().map(|(way, count)| format!("{count} {way}"))).join(", ")
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_start_names_the_setting_that_ends_shared_commits() {
    let fixture = database().await;
    let options = consumer_options;
    for (options, pool, level, text) in [
        (
            options(),
            10,
            "INFO",
            "handlers share their commits under a backlog",
        ),
        (
            options().concurrency(8),
            11,
            "INFO",
            "handlers share their commits under a backlog",
        ),
        (
            options().concurrency(8),
            10,
            "WARN",
            "needs a pool of 11 connections, but it has 10",
        ),
        (
            options().prefetch(14),
            10,
            "WARN",
            "`prefetch` is 14, but a backlog begins at 3 times `concurrency`; raise it to at least 15",
        ),
        (
            options().concurrency(3).prefetch(9),
            6,
            "INFO",
            "handlers share their commits under a backlog",
        ),
        (
            options().without_shared_commits(),
            10,
            "INFO",
            "the option `without_shared_commits` is set",
        ),
        (
            options().concurrency(1),
            10,
            "INFO",
            "a `concurrency` of 3, a pool of 6 connections",
        ),
    ] {
        let (log, _guard) = Log::record();
        let shop = Shop::ordinary(&with_pool(&fixture, pool).await, options).await;
        shop.stop().await;
        let lines = lines_with(&log, "handlers share");
        assert_eq!(lines.len(), 1, "{lines:?}");
        assert!(
            [level, text, PLAY]
                .iter()
                .all(|part| lines[0].contains(part)),
            "{lines:?}"
        );
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_start_names_the_attribute_or_the_database_that_prevents_sharing() {
    let (log, _guard) = Log::record();
    let fixture = database().await;
    let other = sqlite().await;
    let shop = Shop::start_with(&fixture.outbox, sharing(), |name| name == "play");
    shop.alone(&asked([(Add, 0)])).await;
    shop.stop().await;
    create_tables(&other).await;
    let shop = Shop::start_with(&other.outbox, sharing(), |name| name == "shared");
    shop.alone(&asked([(Add, 0)])).await;
    shop.stop().await;
    let lines = lines_with(&log, "handlers share");
    assert_eq!(lines.len(), 2, "{lines:?}");
    assert!(
        lines[0].contains("`grouped` and slices have batches"),
        "{lines:?}"
    );
    assert!(
        lines[1].contains("this database needs a statement for each change"),
        "{lines:?}"
    );
    assert!(!lines[1].contains("grouped"), "{lines:?}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_higher_isolation_level_is_logged_once() {
    let ((log, _guard), fixture) = (Log::record(), database().await);
    let isolation = "DO $$ BEGIN EXECUTE format(
        'ALTER DATABASE %I SET default_transaction_isolation = %L', current_database(), 'repeatable read'
    ); END $$";
    fixture.run_sql(isolation).await;
    let shop = Shop::ordinary(&with_pool(&fixture, 10).await, sharing()).await;
    shop.handle(&for_carts(8, &[Add]), async || {}).await;
    shop.stop().await;
    assert_eq!(lines_with(&log, "above READ COMMITTED").len(), 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_message_counts_for_its_way() {
    let recorder = DebuggingRecorder::new();
    let fixture = database().await;
    let _guard = metrics::set_default_local_recorder(&recorder);
    let recorded = recorder.snapshotter();
    let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
    let mut messages = for_carts(4, &[Add, Gate]);
    messages[3] = asked([(Add, 3), (Gate, 3), (Connection, 3)]);
    shop.handle(&messages, async || shop.open_gate(4).await)
        .await;
    shop.handle(&messages, async || {}).await;
    eventually!(shop.running.consumer.counts().duplicates == 4);
    shop.stop().await;
    assert_eq!(ways(&recorded), "1 alone, 1 left_shared, 3 shared");

    let shop = Shop::start(&fixture.outbox);
    let mut messages = for_carts(4, &[Add]);
    messages[3] = asked([(Connection, 3)]);
    shop.together(&messages).await;
    shop.stop().await;
    assert_eq!(ways(&recorded), "1 alone, 1 batch, 3 grouped");
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn work_that_prevents_sharing_is_logged_once_with_its_reason() {
        let trigger = "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN DELETE FROM line; RETURN NEW; END';
                   CREATE TRIGGER t BEFORE UPDATE ON cart FOR EACH ROW EXECUTE FUNCTION f()";
        let sets_version = trigger.replace("DELETE FROM line", "NEW.version := OLD.version + 1");
        for (sql, steps, reason) in [
            ("SELECT 1", vec![Add], None),
            ("SELECT 1", vec![], Some("saved and raised nothing")),
            ("SELECT 1", vec![Add, Connection], Some("its own SQL")),
            ("SELECT 1", vec![CountLocked], Some("`get_for_update`")),
            ("SELECT 1", vec![AddLine], None),
            ("SELECT 1", vec![Remove], Some("removes an aggregate")),
            ("SELECT 1", vec![Read; 51], Some("more than 50 events")),
            (trigger, vec![Add], Some("trigger runs a statement")),
            (
                &sets_version,
                vec![Add],
                Some("`WHEN (NEW.version = OLD.version)`"),
            ),
        ] {
            let ((log, _guard), fixture) = (Log::record(), database().await);
            fixture.run_sql(sql).await;
            let shop = Shop::start_with(&fixture.outbox, sharing(), |name| name == "shared");
            shop.handle(&for_carts(8, &steps), async || {}).await;
            assert_eq!(shop.stop().await, (0, 0));
            let lines = lines_with(&log, "can't share");
            assert_eq!(
                lines.len(),
                usize::from(reason.is_some()),
                "{steps:?} {lines:?}"
            );
            for (line, reason) in lines.iter().zip(reason) {
                assert!(line.contains(PLAY) && line.contains(reason), "{line}");
            }
        }
    }
}
