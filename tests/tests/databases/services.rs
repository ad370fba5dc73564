//! One service has consumers on a set of tables; others may do everything else there.

use outbox_runtime::app::AppError;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::{Consumer, ConsumerError, ConsumerOptions};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::{Relay, RelayOptions};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::notes::{NotesDb, app, create_notes, problems, take_note, wait_for_filed};

on_each_database!(
    a_second_service_with_consumers_is_refused,
    #[slow]
    one_of_two_services_that_start_together_is_refused,
    a_program_that_does_not_start_claims_no_tables,
    others_may_relay_write_and_operate,
    a_renamed_service_keeps_its_consumer_group,
);

fn service<DB: TestDatabase>(fixture: &Fixture<DB>, name: &str) -> Outbox<DB> {
    Outbox::new(name, fixture.pool.clone())
}

fn assert_names_both_and_the_remedy(text: &str) {
    for part in ["`billing`", "`orders`", "`prefix`", "`schema`"] {
        assert!(text.contains(part), "{part}: {text}");
    }
}

async fn a_second_service_with_consumers_is_refused<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    let orders = service(&fixture, "orders");
    let billing = service(&fixture, "billing");
    let first = app(&orders).broker(InProcessBroker::new());
    let running = first.start().await.unwrap();
    // Another instance of the same service.
    let second = app(&orders).broker(InProcessBroker::new());
    second.start().await.unwrap().shutdown().await.unwrap();

    let refused = problems(app(&billing).broker(InProcessBroker::new())).await;
    assert_eq!(refused.len(), 1, "{refused:?}");
    assert_names_both_and_the_remedy(refused[0].message());
    // The registration outlives the process.
    running.shutdown().await.unwrap();
    let refused = problems(app(&billing).broker(InProcessBroker::new())).await;
    assert_names_both_and_the_remedy(refused[0].message());
    let consumer =
        Consumer::new(billing, InProcessBroker::new()).select_consumers(|name| name == "filing");
    let ended = consumer.run_until(std::future::pending()).await;
    let Err(ConsumerError::Startup(refused)) = ended else {
        panic!("{ended:?}");
    };
    assert_names_both_and_the_remedy(refused[0].message());
}

async fn one_of_two_services_that_start_together_is_refused<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    for round in 0..10 {
        let start = |name: &'static str| {
            let outbox = Outbox::builder(name, fixture.pool.clone())
                .prefix(format!("r{round}_"))
                .accept_change("second outbox") // each round has its own tables
                .build()
                .unwrap();
            async move {
                outbox.migrate().await.unwrap();
                app(&outbox).broker(InProcessBroker::new()).start().await
            }
        };
        let (orders, billing) = tokio::join!(
            tokio::spawn(start("orders")),
            tokio::spawn(start("billing"))
        );
        let mut started = 0;
        for end in [orders.unwrap(), billing.unwrap()] {
            match end {
                Ok(running) => {
                    started += 1;
                    running.shutdown().await.unwrap();
                }
                Err(AppError::Startup(problems)) => {
                    assert_names_both_and_the_remedy(problems[0].message());
                }
                Err(error) => panic!("{error:?}"),
            }
        }
        assert_eq!(started, 1);
    }
}

async fn a_program_that_does_not_start_claims_no_tables<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    let without_broker = app(&service(&fixture, "orders"));
    assert!(!problems(without_broker).await.is_empty());
    let billing = app(&service(&fixture, "billing")).broker(InProcessBroker::new());
    billing.start().await.unwrap().shutdown().await.unwrap();
}

async fn others_may_relay_write_and_operate<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    let broker = InProcessBroker::new();
    let orders = app(&service(&fixture, "orders"))
        .broker(broker.clone())
        .without_relay();
    let running = orders.start().await.unwrap();
    running.started().await;

    let relaying = service(&fixture, "relay-of-orders");
    let relay = app(&relaying).publisher(broker.clone()).without_consumers();
    let relay = relay.start().await.unwrap();
    let writer = service(&fixture, "import");
    take_note(&writer, 1).await;
    wait_for_filed(&fixture, 1).await;
    relay.shutdown().await.unwrap();

    let alone = Relay::new(relaying, broker)
        .with_options(RelayOptions::default())
        .unwrap();
    let (stop, stopped) = tokio::sync::oneshot::channel::<()>();
    let stopped = async { drop(stopped.await) };
    let work = async {
        take_note(&writer, 2).await;
        wait_for_filed(&fixture, 2).await;
        drop(stop);
    };
    tokio::join!(alone.run_until(stopped), work);

    let operator = service(&fixture, "operator").dead_letters();
    assert!(
        operator
            .list(&ParkedFilter::default(), None, 10)
            .await
            .is_ok()
    );
    running.shutdown().await.unwrap();
}

/// Both releases run side by side and share the messages, as in a rolling deployment.
async fn a_renamed_service_keeps_its_consumer_group<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    let broker = InProcessBroker::new();
    let old = app(&service(&fixture, "orders")).broker(broker.clone());
    let old = old.start().await.unwrap();
    old.started().await;
    let renamed = service(&fixture, "ordering");
    let new = app(&renamed)
        .broker(broker)
        .consumer_options(ConsumerOptions::new().group("orders"));
    let new = new.start().await.unwrap();
    new.started().await;
    for id in 0..20 {
        take_note(&renamed, id).await;
    }
    wait_for_filed(&fixture, 20).await;
    old.shutdown().await.unwrap();
    take_note(&renamed, 20).await;
    wait_for_filed(&fixture, 21).await;
    new.shutdown().await.unwrap();
}
