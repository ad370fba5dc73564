use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::{InProcessBroker, Publisher};
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerCounts, ConsumerOptions};
use outbox_runtime::{Message, MessageContext, Outbox};
use outbox_tests::bank::{Deposited, id};
use outbox_tests::{Fixture, message};
use tokio::task::{JoinHandle, JoinSet};
use tokio_util::sync::CancellationToken;

use crate::proof::relays::RestartingRelays;
use crate::proof::shop::{self, LOAD, ShopDb};
use crate::proof::writers::{Load, deposit, name, open_accounts};

const ACCOUNTS: usize = 50;
const MESSAGES_PER_ACCOUNT: i64 = 10;

outbox_tests::on_each_database!(
    each_of_many_messages_delivered_five_times_at_once_has_one_effect,
    #[slow]
    recovery_every_few_milliseconds_beside_fresh_inserts_has_one_effect_each,
);

/// A consumer with its own broker, as in another process.
struct Instance<DB: ShopDb> {
    broker: InProcessBroker,
    consumer: Arc<Consumer<DB>>,
    stop: CancellationToken,
    task: JoinHandle<()>,
}

impl<DB: ShopDb> Instance<DB> {
    fn start(outbox: &Outbox<DB>) -> Self {
        let broker = InProcessBroker::new();
        let backoff = Backoff::new(Duration::from_millis(1), Duration::from_millis(50));
        let consumer = Consumer::new(outbox.clone(), broker.clone())
            .with_options(
                ConsumerOptions::new()
                    .timers(Timers::STOPPED)
                    .backoff(backoff),
            )
            .select_consumers(|name| name == "shop.mirror");
        let consumer = Arc::new(consumer);
        let stop = CancellationToken::new();
        let task = tokio::spawn({
            let (consumer, stop) = (Arc::clone(&consumer), stop.clone());
            async move { consumer.run_until(stop.cancelled()).await.unwrap() }
        });
        Self {
            broker,
            consumer,
            stop,
            task,
        }
    }

    /// Publishes a message until the consumer has subscribed.
    async fn wait_until_ready(&self, message: &Message) {
        while self.consumer.counts() == ConsumerCounts::default() {
            self.broker.publish(std::slice::from_ref(message)).await;
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    }

    /// Stops the consumer and returns the number of handled messages.
    async fn stop(self) -> u64 {
        self.stop.cancel();
        self.task.await.unwrap();
        self.consumer.counts().handled
    }
}

/// Publishes until all messages are confirmed, like a relay.
async fn deliver(broker: InProcessBroker, mut messages: Vec<Message>) {
    while !messages.is_empty() {
        let results = broker.publish(&messages).await;
        let mut results = results.into_iter();
        messages.retain(|_| results.next().is_none_or(|result| result.is_err()));
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

async fn each_of_many_messages_delivered_five_times_at_once_has_one_effect<DB: ShopDb>(
    fixture: Fixture<DB>,
) {
    shop::create_tables(&fixture.outbox).await;
    let mut messages = Vec::new();
    for account in (0..ACCOUNTS).map(name) {
        // The mirror expects sequence 2 first, because sequence 1 opened the account.
        for sequence in 2..2 + MESSAGES_PER_ACCOUNT {
            let account_id = id(&account);
            let event = Deposited {
                account_id,
                cents: 1,
            };
            messages.push(message(&event, &account, sequence));
        }
    }
    let instances = [
        Instance::start(&fixture.outbox),
        Instance::start(&fixture.outbox),
    ];
    for instance in &instances {
        instance.wait_until_ready(&messages[0]).await;
    }
    let mut deliveries = JoinSet::new();
    for n in 0..5 {
        let broker = instances[n % 2].broker.clone();
        deliveries.spawn(deliver(broker, messages.clone()));
    }
    while deliveries.join_next().await.transpose().unwrap().is_some() {}
    let [one, two] = instances;
    let handled = one.stop().await + two.stop().await;
    let all = i64::try_from(ACCOUNTS).unwrap() * MESSAGES_PER_ACCOUNT;
    assert_eq!(i64::try_from(handled).unwrap(), all);
    let sum = |what: &str| format!("SELECT CAST(sum({what}) AS BIGINT) FROM mirror");
    assert_eq!(fixture.number(&sum("effects")).await, all);
    assert_eq!(fixture.number(&sum("misplaced")).await, 0);
    assert_eq!(fixture.events().await, all, "the number of events is wrong");
    let inbox = "SELECT count(*) FROM inbox_message";
    assert_eq!(fixture.number(inbox).await, all);
}

async fn recovery_every_few_milliseconds_beside_fresh_inserts_has_one_effect_each<DB: ShopDb>(
    fixture: Fixture<DB>,
) {
    let mut rng = outbox_test_support::rng();
    let load = Load {
        events: 800,
        ..LOAD
    };
    open_accounts(&fixture.outbox, load.accounts).await;
    shop::create_tables(&fixture.outbox).await;
    let broker = shop::broker();
    let app = shop::start_app_with(&fixture.outbox, broker.clone()).await;
    // The first effect shows that the handlers have subscribed.
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    deposit(&mut uow, &name(0), 1).await.unwrap();
    uow.commit().await.unwrap();
    shop::wait_for_all_effects(&fixture).await;
    // More relays start and stop all the time.
    let outboxes = vec![fixture.outbox.clone(); 3];
    let relays = RestartingRelays::start(outboxes, 1..40, broker, &mut rng);
    load.run(&fixture.outbox, &mut rng).await;
    let stops = relays.finish().await;
    shop::wait_for_all_effects(&fixture).await;
    app.shutdown().await.unwrap();
    shop::assert_exact_effects(&fixture).await;
    println!("{stops} relays were stopped");
}
