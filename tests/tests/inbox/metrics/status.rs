//! The gauges that alerts need, as Prometheus sees them: they rise with a problem, and fall after its repair.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use metrics_exporter_prometheus::{PrometheusBuilder, PrometheusHandle};
use outbox_runtime::broker::{BrokerError, Deliveries, InProcessBroker, Subscriber, Subscription};
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, bank};

use super::in_one_thread;
use super::sampled::{WATCH, pay};
use crate::support::{open_accounts, options};

in_one_thread!(gauges_follow_dead_letters_and_the_broker);

const HOUR: f64 = 3600.0;

/// A broker whose number of unread messages the test sets. It is 7 at first.
#[derive(Clone)]
pub struct CountingBroker {
    broker: Arc<InProcessBroker>,
    unread: Arc<Mutex<Result<Option<u64>, &'static str>>>,
}

impl CountingBroker {
    pub fn new() -> Self {
        Self {
            broker: Arc::new(InProcessBroker::new()),
            unread: Arc::new(Mutex::new(Ok(Some(7)))),
        }
    }

    pub fn publisher(&self) -> Arc<InProcessBroker> {
        Arc::clone(&self.broker)
    }
}

#[async_trait]
impl Subscriber for CountingBroker {
    async fn subscribe(&self, to: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.broker.subscribe(to).await
    }

    async fn unread(&self, of: &Subscription) -> Result<Option<u64>, BrokerError> {
        assert_eq!(of.group, "test");
        let unread = *self.unread.lock().unwrap();
        unread.map_err(|cause| BrokerError::new("counting", cause))
    }
}

/// Waits for a value of the series whose line begins with `outbox_{name}` and has the label's value.
async fn wait_for(metrics: &PrometheusHandle, name: &str, label: &str, wanted: fn(f64) -> bool) {
    let start = format!("outbox_{name}{{");
    let matches = |line: &str| {
        line.starts_with(&start)
            && line.contains(label)
            && wanted(line.rsplit(' ').next().unwrap().parse().unwrap())
    };
    eventually!(
        metrics.render().lines().any(matches),
        "{name}: {}",
        metrics.render()
    );
}

async fn gauges_follow_dead_letters_and_the_broker<DB: TestDatabase>(fixture: Fixture<DB>) {
    let recorder = PrometheusBuilder::new().build_recorder();
    let _recording = metrics::set_default_local_recorder(&recorder);
    let (metrics, broker) = (&recorder.handle(), CountingBroker::new());
    open_accounts(&fixture, &[]).await;
    let running = App::new(fixture.outbox.clone())
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::batches::Sum>()
        .publisher(broker.publisher())
        .subscriber(broker.clone())
        .select_consumers(|consumer| consumer == WATCH)
        .consumer_options(options())
        .relay_options(outbox_tests::quick())
        .metrics_interval(Some(Duration::from_millis(100)))
        .start()
        .await
        .unwrap();
    running.started().await;
    let age = "oldest_dead_letter_age_seconds";
    wait_for(metrics, age, "", |age| age == 0.0).await;
    wait_for(metrics, "sample_success", "database", |it| it == 1.0).await;

    pay(&fixture, -1, 2).await;
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    fixture.wait_for(dead, 2).await;
    wait_for(metrics, "status_findings", "dead_letters", |it| it == 1.0).await;
    // The one that was parked later has been dead for longer. The time of parking does not count.
    fixture.age_parked(Duration::from_secs(86_400)).await;
    let five_hours = match DB::NAME {
        "SQLite" => "18000000",
        _ => "interval '5 hours'",
    };
    let backdate = format!(
        "UPDATE outbox_parked_attempt SET failed_at = failed_at - {five_hours} \
         WHERE parked_id = (SELECT max(id) FROM outbox_parked_message)"
    );
    fixture.run_sql(&backdate).await;
    wait_for(metrics, age, "", |age| {
        (5.0 * HOUR..6.0 * HOUR).contains(&age)
    })
    .await;
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 2);
    fixture.wait_for(dead, 2).await;
    wait_for(metrics, age, "", |age| age > 0.0 && age < HOUR).await;

    let (dead_letters, note) = (fixture.outbox.dead_letters(), Note::new("ada", "test data"));
    let discard = dead_letters.discard(ParkedFilter::new(), note.unwrap());
    assert_eq!(discard.finish().await.unwrap().done, 2);
    wait_for(metrics, age, "", |age| age == 0.0).await;
    wait_for(metrics, "status_findings", "dead_letters", |it| it == 0.0).await;

    wait_for(metrics, "inbox_unread_messages", "", |it| it == 7.0).await;
    wait_for(metrics, "sample_success", "broker", |it| it == 1.0).await;
    *broker.unread.lock().unwrap() = Err("connection refused");
    wait_for(metrics, "sample_success", "broker", |it| it == 0.0).await;
    wait_for(metrics, "inbox_unread_messages", "", f64::is_nan).await;
    running.shutdown().await.unwrap();
}
