//! The tests that wait for a timer of the relay.

use outbox_servers::{Kind, Server};
use outbox_tests::postgres_on;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use super::process::{PASSWORD, Relay, broken_broker};
use crate::command::command;

#[tokio::test]
async fn a_client_that_does_not_finish_its_request_is_disconnected() {
    let fixture = outbox_tests::sqlite().await;
    let arguments = format!("relay --broker {}", broken_broker().await);
    let relay = Relay::start(&mut command(&fixture.url, &arguments)).await;
    let mut client = relay.connect().await;
    client
        .write_all(b"GET /metrics HTTP/1.1\r\n")
        .await
        .unwrap();
    assert_eq!(client.read(&mut [0]).await.unwrap(), 0);
    relay.stop().await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_database_outage_fails_the_readiness_but_not_the_liveness() {
    let server = tokio::task::spawn_blocking(|| Server::start(Kind::Postgres));
    let server = server.await.unwrap().unwrap();
    let (shop, mail) = (
        postgres_on(server.url()).await,
        outbox_tests::sqlite().await,
    );
    let url = shop
        .url
        .replace("postgres@", &format!("postgres:{PASSWORD}@"));
    assert!(url.contains(PASSWORD));
    let arguments = format!("relay --broker {}", broken_broker().await);
    let databases = format!("mail={} shop={url}", mail.url);
    let relay = Relay::start(&mut command(&databases, &arguments)).await;
    let sampled = |service: &str, value: u8| {
        format!(r#"outbox_sample_success{{service="{service}",source="database"}} {value}"#)
    };
    relay.wait_for("/metrics", 200, &sampled("shop", 1)).await;
    relay.wait_for("/health/ready", 200, "status").await;

    tokio::task::spawn_blocking(move || drop(server))
        .await
        .unwrap();
    relay
        .wait_for("/health/ready", 503, "shop: the database")
        .await;
    relay.wait_for("/metrics", 200, &sampled("shop", 0)).await;
    relay.wait_for("/metrics", 200, &sampled("mail", 1)).await;
    assert_eq!(relay.get("/health/live").await.0, 200);
    relay.stop().await;
}
