//! `relay` as a deployed service: its port, its options and its log.

mod options;
mod process;
mod slow;

use std::env;
use std::process::ExitCode;

use clap::Parser;
use metrics_exporter_prometheus::PrometheusBuilder;
use outbox_cli::Cli;
use outbox_tests::insert_events;
use serde_json::Value;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;
use tokio::process::Command;

use self::process::{Relay, broken_broker};
use crate::command::{command, outbox};

#[tokio::test]
#[ignore = "needs NATS and PostgreSQL"]
async fn one_relay_reports_two_databases_and_stops_gracefully_on_nats() {
    let (shop, mail) = (outbox_tests::postgres().await, outbox_tests::sqlite().await);
    shop.run_sql(&insert_events("a", 1..=3)).await;
    mail.run_sql(&insert_events("b", 1..=2)).await;
    let databases = format!("shop={} mail={}", shop.url, mail.url);
    let namespace = time::OffsetDateTime::now_utc().unix_timestamp_nanos();
    let flags = format!("--namespace r{namespace} --partitions 1 --publish-timeout 5m --lease 1h");
    let mut relay = command(&databases, &format!("relay {flags}"));
    relay.env("OUTBOX_BROKER", env::var("OUTBOX_TEST_NATS_URL").unwrap());
    let relay = Relay::start(relay.env("OUTBOX_RELAY_LOG_FORMAT", "json")).await;
    for line in [
        r#"outbox_relay_published_total{service="shop"} 3"#,
        r#"outbox_relay_published_total{service="mail"} 2"#,
        r#"outbox_relay_occurred_to_published_seconds_bucket{service="mail",le="+Inf"} 2"#,
        r#"outbox_sample_success{service="shop",source="database"} 1"#,
        r#"outbox_oldest_dead_letter_age_seconds{service="mail"} 0"#,
        "# HELP outbox_relay_published_total Messages",
    ] {
        relay.wait_for("/metrics", 200, line).await;
    }
    relay
        .wait_for("/health", 200, r#"{"status":"ready"}"#)
        .await;
    let deployment = include_str!("../../../../deploy/kubernetes/relay.yaml");
    for probe in deployment.split("path: ").skip(1) {
        relay
            .wait_for(probe.split(',').next().unwrap(), 200, "status")
            .await;
    }
    assert_eq!(relay.get("/").await.0, 404);
    let parse = |line: &String| serde_json::from_str(line).unwrap_or_else(|_| panic!("{line}"));
    let log: Vec<Value> = relay.log().iter().map(parse).collect();
    assert!(
        log.iter().any(|line| {
            line["span"]["service"] == "mail"
                && line["message"].to_string().contains("publishing to")
        }),
        "{log:#?}"
    );

    let _idle = relay.connect().await;
    relay.stop().await;
    let owned = "SELECT count(owner) FROM outbox_shard";
    assert_eq!((shop.number(owned).await, mail.number(owned).await), (0, 0));
}

#[tokio::test]
async fn a_broker_outage_degrades_the_health_but_fails_no_probe() {
    let (shop, mail) = (outbox_tests::sqlite().await, outbox_tests::sqlite().await);
    for aggregate in 0..20 {
        shop.run_sql(&insert_events(&aggregate.to_string(), [1]))
            .await;
    }
    let databases = format!("mail={} shop={}", mail.url, shop.url);
    let flags = "--circuit-breaker 1 --publish-timeout 100ms --shutdown-deadline 100ms";
    let broker = broken_broker().await;
    let arguments = format!("relay {flags} --backlog-interval 100ms --broker {broker}");
    let relay = Relay::start(&mut command(&databases, &arguments)).await;
    let reason = "shop: the circuit breaker opened";
    relay.wait_for("/health", 503, reason).await;
    relay.wait_for("/health/ready", 200, reason).await;
    relay.wait_for("/health/live", 200, "alive").await;
    let pending = r#"outbox_relay_pending_messages{service="shop"} 20"#;
    relay.wait_for("/metrics", 200, pending).await;
    relay.stop().await;
}

#[tokio::test]
async fn idle_and_invalid_clients_do_not_block_a_probe() {
    let fixture = outbox_tests::sqlite().await;
    let arguments = format!("relay --broker {}", broken_broker().await);
    let relay = Relay::start(&mut command(&fixture.url, &arguments)).await;
    let mut idle = Vec::new();
    for _ in 0..100 {
        let mut client = relay.connect().await;
        client
            .write_all(b"GET /health/live HTTP/1.1\r\n")
            .await
            .unwrap();
        idle.push(client);
    }
    assert_eq!(relay.get("/health/live").await.0, 200);
    // An open connection would get an answer.
    let _ = idle[0].write_all(b"\r\n").await;
    assert!(!matches!(idle[0].read(&mut [0]).await, Ok(1)));
    assert!(
        relay
            .send("not HTTP\r\n\r\n")
            .await
            .starts_with("HTTP/1.1 400")
    );
    let large = format!(
        "GET /health/live HTTP/1.1\r\nX: {}\r\n\r\n",
        "x".repeat(100_000)
    );
    assert!(!relay.send(&large).await.contains("alive"));
    assert_eq!(relay.get("/health/live").await.0, 200);
    relay.stop().await;
}

#[tokio::test]
async fn a_port_in_use_is_an_error_that_changes_nothing() {
    let fixture = outbox_tests::sqlite().await;
    let taken = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = taken.local_addr().unwrap();
    let arguments = format!(
        "relay --listen {address} --broker {}",
        broken_broker().await
    );
    let problem = format!("can't listen on {address}");
    let output = outbox(&fixture.url, &arguments).await;
    output.check(2, &[&problem, "another port"]);
    assert_eq!(
        fixture.outbox.operations().stored_routing().await.unwrap(),
        None
    );
}

#[tokio::test]
async fn a_mounted_relay_leaves_the_metrics_to_the_recorder_of_its_program() {
    let fixture = outbox_tests::sqlite().await;
    let mut program = Command::new(env::current_exe().unwrap());
    program.args([
        "--exact",
        "relay::child_process",
        "--ignored",
        "--nocapture",
    ]);
    program.env_clear().env("OUTBOX_DATABASE", &fixture.url);
    program.env("OUTBOX_BROKER", broken_broker().await);
    let relay = Relay::start(program.kill_on_drop(true)).await;
    relay
        .wait_for("/metrics", 404, "its own metrics recorder")
        .await;
    relay.wait_for("/health/ready", 200, "status").await;
    fixture
        .wait_for("SELECT count(owner) FROM outbox_shard", 64)
        .await;
    relay.stop().await;
}

#[tokio::test]
#[ignore = "the program that another test starts"]
async fn child_process() {
    let metrics = PrometheusBuilder::new().install_recorder().unwrap();
    let code = Cli::parse_from(["outbox", "relay"]).run().await;
    assert_eq!(code, ExitCode::SUCCESS);
    assert!(metrics.render().contains("outbox_relay_shards"));
}
