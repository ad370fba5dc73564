//! Rows that a slow link can't carry within the time limit of a read.

use std::time::Duration;

use outbox_runtime::__private::shard_of;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::{MessageId, Outbox};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, postgres, short_lease};
use sqlx::postgres::PgConnectOptions;
use sqlx::{PgPool, Postgres};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use uuid::Uuid;

use super::bytes::{KIB, insert};

/// The link needs two seconds for it. With `short_lease()`, a read has half a second.
const LARGE: usize = 2_048 * KIB;

const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";

/// An outbox whose connections each receive at most 1 MB a second.
async fn behind_a_slow_link(fixture: &Fixture<Postgres>) -> Outbox<Postgres> {
    let options: PgConnectOptions = fixture.url.parse().unwrap();
    let server = (options.get_host().to_owned(), options.get_port());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let server = TcpStream::connect(&server).await.unwrap();
            tokio::spawn(throttle(client, server));
        }
    });
    let options = options.host("127.0.0.1").port(port);
    Outbox::new("test", PgPool::connect_lazy_with(options))
}

async fn throttle(mut client: TcpStream, mut server: TcpStream) -> std::io::Result<()> {
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (mut from_client, mut to_client) = client.split();
    let (mut from_server, mut to_server) = server.split();
    let answers = async {
        let mut buffer = vec![0; 16 * KIB];
        while let length @ 1.. = from_server.read(&mut buffer).await? {
            to_client.write_all(&buffer[..length]).await?;
            tokio::time::sleep(Duration::from_micros(length as u64)).await;
        }
        Ok(())
    };
    tokio::select! {
        result = answers => result,
        result = tokio::io::copy(&mut from_client, &mut to_server) => result.map(drop),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_row_too_large_for_the_link_is_a_dead_letter_and_stops_no_other() {
    let fixture = postgres().await;
    for sequence in 1..=3 {
        let bytes = if sequence == 2 { LARGE } else { KIB };
        insert(&fixture, "large", sequence, bytes).await;
        insert(&fixture, "a", sequence, KIB).await;
    }
    let (slow, publisher) = (
        behind_a_slow_link(&fixture).await,
        RecordingPublisher::new(),
    );
    let relay = RunningRelay::start_with(&slow, &publisher, short_lease());
    publisher.wait_for(4).await;
    fixture.wait_for(DEAD, 1).await;
    let cause = "SELECT last_cause FROM outbox_parked WHERE state = 'dead'";
    let cause = fixture.texts(cause).await.concat();
    assert!(cause.contains(&format!("{LARGE} bytes")), "{cause}");

    // A retry reads the row with another statement.
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    for sequence in 1..=3 {
        insert(&fixture, "b", sequence, KIB).await;
    }
    publisher.wait_for(7).await;
    fixture.wait_for(DEAD, 1).await;
    let parked = "SELECT count(*) FROM outbox_parked";
    fixture.wait_for(parked, 2).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["large"], [1]);

    fixture.end_leases().await;
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    publisher.wait_for(9).await;
    relay.stop().await;
    publisher.assert_complete(3, 3);
}

/// A shard that the relay claims later has its own cursor until it has caught up.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_large_row_of_a_shard_that_is_behind_is_a_dead_letter() {
    let fixture = postgres().await;
    insert(&fixture, "large", 1, LARGE).await;
    insert(&fixture, "large", 2, KIB).await;
    fixture.add_lease("relay", Duration::from_secs(3_600)).await;
    let shard = shard_of(Some(("Thing", "large")), MessageId::from_uuid(Uuid::nil()));
    fixture
        .run_sql(&format!(
            "UPDATE outbox_message SET shard = {shard};
             INSERT INTO outbox_message (id, shard, event_type, payload) OVERRIDING SYSTEM VALUE
             VALUES (1000000, ({shard} + 1) % 64, 'Happened', '{{}}');
             SELECT setval(pg_get_serial_sequence('outbox_message', 'id'), 1000000);
             UPDATE outbox_shard SET position = 1000000 WHERE shard <> {shard};
             UPDATE outbox_shard SET owner = (SELECT owner FROM outbox_lease) WHERE shard = {shard}"
        ))
        .await;
    let (slow, publisher) = (
        behind_a_slow_link(&fixture).await,
        RecordingPublisher::new(),
    );
    let relay = RunningRelay::start_with(&slow, &publisher, short_lease());
    eventually!(
        fixture
            .number("SELECT count(owner) FROM outbox_shard")
            .await
            > 1
    );
    let other_ends = "DELETE FROM outbox_lease WHERE ends_at > now() + interval '10 minutes'";
    fixture.run_sql(other_ends).await;
    fixture.wait_for(DEAD, 1).await;
    let passed = "SELECT min(position) FROM outbox_shard";
    eventually!(fixture.number(passed).await == 1_000_000);
    relay.stop().await;
    assert_eq!(publisher.distinct(), 0);
}
