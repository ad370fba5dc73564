//! What keeps a consumer from fetching is named.

use std::fs;

use outbox_runtime::broker::{BrokerOptions, KafkaBroker, Subscriber, Subscription, Topics};
use outbox_test_support::{PATIENCE, eventually};
use rdkafka::types::RDKafkaApiKey;
use rdkafka::types::RDKafkaRespErr::*;
use tokio::time::timeout;

use super::faults::{TOPIC, mock_with};

fn subscription() -> Subscription {
    Subscription::new("group", ["Happened"])
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_forbidden_topic_is_not_called_missing() {
    let (mock, _, broker) = mock_with(PATIENCE);
    for (error, expected) in [
        (
            RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED,
            "not authorized to read the topic mock.events",
        ),
        (
            RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE,
            "Leader not available",
        ),
        (
            RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART,
            "has no topic mock.events",
        ),
    ] {
        mock.topic_error(TOPIC, error).unwrap();
        let error = broker.subscribe(subscription()).await.err().unwrap();
        assert!(error.to_string().contains(expected), "{error}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_disconnected_member_with_outdated_certificates_is_replaced() {
    let ((mock, url, _), file) = (mock_with(PATIENCE), tempfile::NamedTempFile::new().unwrap());
    let url = format!("{url}?ssl.certificate.location={}", file.path().display());
    let options = BrokerOptions::new().topics(Topics::new("mock").unwrap());
    let broker = KafkaBroker::new(&url, options.declare(false)).unwrap();
    let mut deliveries = broker.subscribe(subscription()).await.unwrap();
    fs::write(&file, "renewed").unwrap();
    mock.broker_down(1).unwrap();
    let error = timeout(PATIENCE, deliveries.next())
        .await
        .unwrap()
        .err()
        .unwrap();
    assert!(error.to_string().contains("were renewed"), "{error}");
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn an_error_that_the_client_retries_is_reported_until_it_ends() {
        let fails = async |request, error, expected| {
            let (mock, _, broker) = mock_with(PATIENCE);
            mock.request_errors(request, &[error; 10_000]);
            let deliveries = broker.subscribe(subscription()).await.unwrap();
            let problem = || deliveries.problem().unwrap_or_default();
            eventually!(
                problem().contains(expected) && problem().contains(TOPIC),
                "{}",
                problem()
            );
            mock.clear_request_errors(request);
            eventually!(problem().is_empty());
        };
        tokio::join!(
            fails(
                RDKafkaApiKey::Fetch,
                RD_KAFKA_RESP_ERR_KAFKA_STORAGE_ERROR,
                "Disk error"
            ),
            fails(
                RDKafkaApiKey::ListOffsets,
                RD_KAFKA_RESP_ERR_NOT_LEADER_FOR_PARTITION,
                "offset"
            ),
        );
    }
}
