//! Features that version 2.9 lacks.

use std::time::Duration;

use futures_util::TryStreamExt;
use outbox_runtime::broker::open as open_url;
use outbox_servers::Setup;
use outbox_test_support::eventually;
use serde_json::{Value, json};

use super::limits::restarts_continue_at_the_limit;
use super::security::assert_works;
use super::support::{
    Env, assert_finding, configure, jetstream, open, options, publish, stream, stream_name,
    subscribe, take_until,
};

#[tokio::test]
#[ignore = "needs NATS"]
async fn tls_can_begin_before_the_greeting() {
    let env = Env::with(
        Setup::default()
            .tls(true)
            .setting("tls.handshake_first: true"),
    );
    let authority = env.server.as_ref().unwrap().ca().unwrap();
    let options = options(&env).root_certificate(authority);
    let error = env.broker_with(options.clone()).check().await.unwrap_err();
    assert!(error.to_string().contains("tls_first"), "{error}");
    let url = format!("{}?tls_first=true", env.url);
    assert_works(&open_url(&url, options).unwrap()).await;
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_group_continues_at_the_default_limit_of_consumers() {
    let limits = "jetstream { limits { default_max_consumers: 1 } }";
    restarts_continue_at_the_limit(&Env::with(Setup::default().setting(limits))).await;
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn the_stream_limits_its_consumers() {
    let env = Env::shared();
    let hour = Duration::from_secs(3_600).as_nanos();
    let limits = json!({ "max_ack_pending": 1, "inactive_threshold": hour });
    configure(&env, "CREATE", json!({ "consumer_limits": limits })).await;
    assert_works(&open(&env)).await;
    assert_finding(&open(&env), "inactive_threshold", false).await;
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_transform_and_asynchronous_writes_are_found() {
    let transform = json!({ "src": ">", "dest": "archive.>" });
    for (config, text, is_critical) in [
        (json!({ "subject_transform": transform }), "transform", true),
        (json!({ "persist_mode": "async" }), "async", false),
    ] {
        let env = Env::shared();
        configure(&env, "CREATE", config).await;
        assert_finding(&open(&env), text, is_critical).await;
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_delete_marker_is_not_delivered_and_hides_no_gap() {
    let env = Env::shared();
    let config = |max_age: u64| {
        let [max_age, ttl] = [max_age, 3_600].map(|it| Duration::from_secs(it).as_nanos());
        json!({ "max_age": max_age, "allow_msg_ttl": true, "subject_delete_marker_ttl": ttl })
    };
    configure(&env, "CREATE", config(1)).await;
    let broker = open(&env);
    drop(subscribe(&broker).await);
    publish(&broker, "expired", 1..=1).await;
    eventually!(stream(&env).await.cached_info().state.last_sequence == 2);
    configure(&env, "UPDATE", config(3_600)).await;
    publish(&broker, "kept", 2..=2).await;
    let mut deliveries = subscribe(&broker).await;
    assert_eq!(take_until(&mut deliveries, 2).await, [2]);
    assert_eq!(deliveries.take_gaps().len(), 1);
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_consumer_that_is_paused_or_has_another_filter_is_reported() {
    let reported = async |is_paused, expected| {
        let env = Env::shared();
        let deliveries = subscribe(&open(&env)).await;
        let name = stream(&env)
            .await
            .consumer_names()
            .try_next()
            .await
            .unwrap()
            .unwrap();
        let (jetstream, consumer) = (
            jetstream(&env).await,
            format!("{}.{name}", stream_name(&env)),
        );
        let request = async |action: &str, body: Value| -> Value {
            let subject = format!("CONSUMER.{action}.{consumer}");
            jetstream.request(subject, &body).await.unwrap()
        };
        let info = stream(&env).await.consumer_info(&name).await.unwrap();
        let mut config = json!(info.config);
        config["filter_subject"] = json!(format!("{}.events.9.>", env.topics.namespace()));
        let answer = match is_paused {
            true => request("PAUSE", json!({ "pause_until": "2100-01-01T00:00:00Z" })).await,
            false => {
                request(
                    "CREATE",
                    json!({ "stream_name": stream_name(&env), "config": config }),
                )
                .await
            }
        };
        assert_eq!(answer.get("error"), None);
        eventually!(
            deliveries
                .problem()
                .is_some_and(|problem| problem.contains::<&str>(expected))
        );
    };
    tokio::join!(
        reported(true, "is paused"),
        reported(false, "another filter")
    );
}
