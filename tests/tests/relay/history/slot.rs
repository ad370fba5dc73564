//! A replication slot that is replaced. The test reads the slot with SQL, in the place of Debezium.

use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::{App, Error};
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, insert_events, postgres_on, quick};
use sqlx::Postgres;

use super::{POSITION, clean, critical, note, wait_for_health};

const KIND: IncidentKind = IncidentKind::ReplacedSlot;
const CREATE: &str = "SELECT pg_create_logical_replication_slot('outbox', 'pgoutput')";
const DROP: &str = "SELECT pg_drop_replication_slot('outbox')";

/// Reads the slot until the positions are at `id`. Returns the number of inserts.
async fn read_until(fixture: &Fixture<Postgres>, id: i64) -> i64 {
    let read = "SELECT count(*) FROM pg_logical_slot_get_binary_changes(
        'outbox', NULL, NULL, 'proto_version', '1', 'publication_names', 'outbox'
    ) WHERE get_byte(data, 0) = ascii('I')";
    let mut inserts = 0;
    eventually!({
        inserts += fixture.number(read).await;
        fixture.number(POSITION).await == id
    });
    inserts
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn a_replaced_slot_confirms_nothing_until_its_events_are_backfilled() {
        // A new slot waits for the transactions of all databases.
        let start = tokio::task::spawn_blocking(|| Server::start(Kind::Postgres));
        let server = start.await.unwrap().unwrap();
        let fixture = postgres_on(server.url()).await;
        fixture
            .run_sql("CREATE PUBLICATION outbox FOR TABLE outbox_message WITH (publish = 'insert')")
            .await;
        fixture.run_sql(CREATE).await;
        let start = async || {
            let app = App::new(fixture.outbox.clone())
                .published_by_debezium("outbox")
                .relay_options(quick());
            app.without_consumers()
                .without_table_check::<Account>()
                .start()
                .await
                .unwrap()
        };
        let running = start().await;
        fixture.run_sql(&insert_events("a", 1..=3)).await;
        assert_eq!(read_until(&fixture, 3).await, 3);
        running.shutdown().await.unwrap();

        fixture.run_sql(&insert_events("a", 4..=8)).await;
        fixture.run_sql(DROP).await;
        fixture.run_sql(CREATE).await;
        let running = start().await;
        wait_for_health(&running.health(), "outbox incidents backfill replaced_slot").await;
        assert!(critical(&fixture).await.contains(&KIND.to_string()));
        assert!(matches!(
            clean(&fixture).await,
            Err(Error::DoubtfulPositions { .. })
        ));
        assert_eq!(
            fixture
                .number("SELECT max(position) FROM outbox_shard")
                .await,
            3
        );

        let operations = fixture.outbox.operations();
        fixture.run_sql(DROP).await;
        let refused = operations
            .resolve_incident(KIND, Resolution::Backfill, Mode::Apply(note()))
            .await;
        assert!(
            matches!(refused, Err(OperationError::Refused(_))),
            "{refused:?}"
        );
        fixture.run_sql(CREATE).await;
        // Otherwise, a query from the time without a slot could open the incident again.
        running.shutdown().await.unwrap();
        let done = operations
            .resolve_incident(KIND, Resolution::Backfill, Mode::Apply(note()))
            .await;
        assert_eq!(done.unwrap().events, 5);
        let running = start().await;
        assert_eq!(read_until(&fixture, 13).await, 5);
        running.shutdown().await.unwrap();
        assert_eq!(operations.status().await.unwrap().incidents, []);
    }
}
