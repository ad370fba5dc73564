//! Forwarded events arrive in order and with their tenant, although handlers fail.

use std::collections::{BTreeMap, HashSet};
use std::sync::{Arc, Mutex};

use outbox_runtime::broker::Broker;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, Deposited, Opened, SCHEMA};
use outbox_tests::{Fixture, consumer_options, on_each_database, quick};

use crate::service::{app, propagating};

on_each_database!(a_hundred_aggregates_arrive_in_order_in_one_process);

/// Creates the tests of a broker.
macro_rules! on_broker {
    ($module:ident, $feature:literal, $broker:ident) => {
        #[cfg(feature = $feature)]
        mod $module {
            use outbox_tests::brokers::suite::BrokerEnv;

            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker and PostgreSQL"]
            async fn with_postgres() {
                let env = BrokerEnv::<outbox_tests::brokers::$broker>::shared();
                let fixture = outbox_tests::postgres().await;
                crate::order::a_hundred_aggregates_arrive_in_order(fixture, env.broker()).await;
            }

            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker"]
            async fn with_sqlite() {
                let env = BrokerEnv::<outbox_tests::brokers::$broker>::shared();
                let fixture = outbox_tests::sqlite().await;
                crate::order::a_hundred_aggregates_arrive_in_order(fixture, env.broker()).await;
            }
        }
    };
}

mod slow {
    on_broker!(kafka, "kafka", Kafka);
    on_broker!(nats, "nats", Nats);
    on_broker!(rabbitmq, "rabbitmq", RabbitMq);
    on_broker!(redis, "redis", Redis);
}

const ACCOUNTS: i64 = 100;
const DEPOSITS: i64 = 3;

#[domain_event(version = 1)]
struct Changed {
    cents: i64,
}

/// The sequence, the cents and the tenant of a received event.
type Receipt = (i64, i64, String);

#[derive(Default)]
struct Runs {
    failed: HashSet<String>,
    received: BTreeMap<i64, Vec<Receipt>>,
}

#[derive(Clone, Default)]
struct Record(Arc<Mutex<Runs>>);

impl Record {
    /// Fails twice for one message in ten, so that it is parked also after a batch.
    fn fail_some(&self, metadata: &Metadata, remainder: i64) -> Result<(), HandlerError> {
        let (account, sequence) = place(metadata);
        let failed = &mut self.0.lock().unwrap().failed;
        let is_first = |run| failed.insert(format!("{} {run}", metadata.message_id));
        match (account + sequence) % 10 == remainder && (1..=2).any(is_first) {
            true => Err(HandlerError::transient("scripted")),
            false => Ok(()),
        }
    }
}

fn place(metadata: &Metadata) -> (i64, i64) {
    let aggregate = metadata.aggregate.as_ref().unwrap();
    (aggregate.aggregate_id.parse().unwrap(), aggregate.sequence)
}

#[idempotent_handler(consumer = "order.publish", key = "{message_id}")]
async fn opened<DB: Backend>(
    event: Envelope<Opened>,
    uow: &mut UnitOfWork<'_, DB>,
    State(record): State<Record>,
) -> Result<(), HandlerError> {
    uow.forward(&event, Changed { cents: 0 }).unwrap();
    record.fail_some(&event.metadata, 0)
}

#[idempotent_handler(consumer = "order.publish", key = "{message_id}")]
async fn deposited<DB: Backend>(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, DB>,
    State(record): State<Record>,
) -> Result<(), HandlerError> {
    uow.forward(&event, Changed { cents: event.cents }).unwrap();
    record.fail_some(&event.metadata, 0)
}

#[idempotent_handler(consumer = "order.receive", key = "{aggregate_id}:{sequence}")]
async fn receive<DB: Backend>(
    event: Envelope<Changed>,
    _: &mut UnitOfWork<'_, DB>,
    State(record): State<Record>,
) -> Result<(), HandlerError> {
    record.fail_some(&event.metadata, 5)?;
    let (account, sequence) = place(&event.metadata);
    let receipt = (
        sequence,
        event.cents,
        event.metadata.headers["tenant"].clone(),
    );
    let received = &mut record.0.lock().unwrap().received;
    received.entry(account).or_default().push(receipt);
    Ok(())
}

async fn a_hundred_aggregates_arrive_in_order_in_one_process<DB: BankDb>(fixture: Fixture<DB>) {
    a_hundred_aggregates_arrive_in_order(fixture, Arc::new(InProcessBroker::new())).await;
}

async fn a_hundred_aggregates_arrive_in_order<DB: BankDb>(
    fixture: Fixture<DB>,
    broker: Arc<dyn Broker>,
) {
    fixture.run_sql(SCHEMA).await;
    let outbox = propagating(&fixture);
    let record = Record::default();
    let app = app(outbox.clone(), "order.")
        .broker(broker)
        .state(record.clone())
        .relay_options(quick())
        .consumer_options(consumer_options().batch_all(4));
    let app = app.start().await.unwrap();
    app.started().await;
    let tenant = |account: i64| format!("tenant-{}", account % 7);
    for number in 0..ACCOUNTS {
        let context = MessageContext::new().header("tenant", tenant(number));
        let mut uow = outbox.begin(context).await.unwrap();
        let mut account = Account::open(&number.to_string());
        (1..=DEPOSITS).for_each(|cents| account.deposit(cents));
        uow.add(&mut account).await.unwrap();
        uow.commit().await.unwrap();
    }
    let events = 2 * ACCOUNTS * (1 + DEPOSITS);
    let handled = "SELECT count(*) FROM inbox_message";
    fixture.wait_for(handled, events).await;
    let parked = "SELECT count(*) FROM outbox_parked";
    fixture.wait_for(parked, 0).await;
    app.shutdown().await.unwrap();
    assert_eq!(fixture.events().await, events);

    let mut runs = record.0.lock().unwrap();
    assert_eq!(runs.failed.len() as i64, 2 * events / 10);
    for account in 0..ACCOUNTS {
        let mut received = runs.received.remove(&account).unwrap();
        // A handler runs again if another one of its batch has failed.
        received.dedup();
        let expected = (0..=DEPOSITS).map(|cents| (cents + 1, cents, tenant(account)));
        assert_eq!(received, expected.collect::<Vec<_>>(), "account {account}");
    }
}
