//! What a check finds in the streams of operators.

use outbox_runtime::broker::Publisher;
use outbox_tests::brokers::suite::event;
use serde_json::{Value, json};

use super::support::{
    Env, assert_finding, configure, findings, jetstream, open, publish, stream_name,
};

#[tokio::test]
#[ignore = "needs NATS"]
async fn settings_that_lose_or_block_messages_are_found() {
    for (config, text, is_critical) in [
        (json!({ "retention": "interest" }), "interest", true),
        (json!({ "retention": "workqueue" }), "workqueue", true),
        (json!({ "max_msgs_per_subject": 1 }), "per_subject", true),
        (
            json!({ "max_msgs_per_subject": 9999 }),
            "per_subject",
            false,
        ),
        (json!({ "no_ack": true }), "no_ack", true),
        (json!({ "allow_rollup_hdrs": true }), "rollups", false),
    ] {
        let env = Env::shared();
        configure(&env, "CREATE", config).await;
        assert_finding(&open(&env), text, is_critical).await;
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn our_own_stream_has_no_finding_until_it_is_sealed() {
    let env = Env::shared();
    let broker = open(&env);
    publish(&broker, "1", 1..=1).await;
    assert_eq!(findings(&broker).await, []);
    let check = broker.check_destination().await.unwrap();
    assert!(check.findings.iter().all(|it| !it.is_critical), "{check:?}");
    configure(&env, "UPDATE", json!({ "sealed": true })).await;
    assert_finding(&broker, "sealed", true).await;
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_stream_that_will_soon_reject_messages_is_found() {
    let env = Env::shared();
    configure(&env, "CREATE", json!({ "max_msgs": 10, "discard": "new" })).await;
    let broker = open(&env);
    publish(&broker, "1", 1..=8).await;
    assert_eq!(findings(&broker).await, []);
    publish(&broker, "1", 9..=9).await;
    assert_finding(&broker, "80% full", false).await;
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn another_stream_can_only_confirm_messages_that_ours_copies() {
    let env = Env::shared();
    let (jetstream, namespace) = (jetstream(&env).await, env.topics.namespace());
    let apply = async |action: &str, config: Value| {
        let subject = format!("STREAM.{action}.{}", config["name"].as_str().unwrap());
        let answer: Value = jetstream.request(subject, &config).await.unwrap();
        assert_eq!(answer.get("error"), None);
    };
    let own = json!({ "name": stream_name(&env), "subjects": [format!("old{namespace}.>")] });
    apply("CREATE", own).await;
    apply(
        "CREATE",
        json!({ "name": namespace, "subjects": [format!("{namespace}.>")] }),
    )
    .await;
    let (broker, message) = (open(&env), [event("Happened", "1", 1)]);
    let error = broker.publish(&message).await.remove(0).unwrap_err();
    assert!(error.to_string().contains("but consumers read"), "{error}");
    assert_finding(&broker, "does not have the subjects", true).await;

    jetstream.delete_stream(stream_name(&env)).await.unwrap();
    apply(
        "CREATE",
        json!({ "name": stream_name(&env), "sources": [{ "name": namespace }] }),
    )
    .await;
    broker.publish(&message).await.remove(0).unwrap();
    assert_eq!(findings(&broker).await, []);
}
