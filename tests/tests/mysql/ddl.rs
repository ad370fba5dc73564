//! DDL commits the open transaction.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::Consumer;
use outbox_runtime::inbox::States;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, SCHEMA, id};
use outbox_tests::{Fixture, MockSubscriber, RunningConsumer, consumer_options, message, mysql};
use sqlx::{Executor, MySql};

use crate::begin;

const DEAD: &str =
    "SELECT count(*) FROM outbox_parked WHERE state = 'dead' AND last_cause LIKE '%TRUNCATE%'";
const PARKED: &str = "SELECT count(*) FROM outbox_parked";
const EFFECTS: &str = "SELECT step FROM effect ORDER BY id";

#[domain_event(version = 1)]
struct Import {
    /// What the handler does after its DDL. Without DDL, it is empty.
    ending: String,
}

#[idempotent_handler(consumer = "import", key = "{message_id}", timeout = "10s")]
async fn import(
    event: Envelope<Import>,
    uow: &mut UnitOfWork<'_, MySql>,
    State(is_fixed): State<Arc<AtomicBool>>,
) -> Result<()> {
    let connection = uow.connection().await?;
    let step = |name| {
        sqlx::query("INSERT INTO effect (step) VALUES (?)").bind(format!("{name} {}", event.ending))
    };
    connection.execute(step("begin")).await?;
    if !event.ending.is_empty() && !is_fixed.load(Ordering::SeqCst) {
        connection.execute("TRUNCATE staging").await?;
        match &*event.ending {
            "error" => connection.execute("SELECT missing").await.map(drop)?,
            "disconnect" => connection.execute("KILL connection_id()").await.map(drop)?,
            "panic" => panic!("on purpose"),
            "timeout" => std::future::pending().await,
            _ => {}
        }
    }
    connection.execute(step("end")).await?;
    Ok(())
}

async fn start(
    batch: usize,
) -> (
    Fixture<MySql>,
    MockSubscriber,
    RunningConsumer<MySql>,
    Arc<AtomicBool>,
) {
    let fixture = mysql().await;
    let subscriber = MockSubscriber::new();
    let is_fixed = Arc::default();
    fixture
        .run_sql(
            "CREATE TABLE staging (n int); CREATE TABLE effect (id serial PRIMARY KEY, step text)",
        )
        .await;
    let mut states = States::default();
    states.insert(Arc::clone(&is_fixed));
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(consumer_options().batch_all(batch).concurrency(1));
    let running = RunningConsumer::start(consumer.select_consumers(|name| name == "import"));
    (fixture, subscriber, running, is_fixed)
}

fn event(ending: &str) -> Import {
    Import {
        ending: ending.to_owned(),
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn ddl_in_a_retry_keeps_the_message_first_in_its_lane() {
    let (fixture, subscriber, running, is_fixed) = start(1).await;
    for (ending, sequence) in [("success", 1), ("", 2)] {
        subscriber
            .deliver(&message(&event(ending), "a", sequence))
            .await
            .unwrap();
    }
    let places = "SELECT concat_ws(' ', id, sequence, state) FROM outbox_parked ORDER BY id";
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(fixture.texts(places).await, ["1 1 dead", "2 2 waiting"]);
    assert_eq!(fixture.texts(EFFECTS).await, ["begin success"; 2]);

    fixture.run_sql("DELETE FROM effect").await;
    is_fixed.store(true, Ordering::SeqCst);
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    fixture.wait_for(PARKED, 0).await;
    running.stop().await.unwrap();
    assert_eq!(
        fixture.texts(EFFECTS).await,
        ["begin success", "end success", "begin ", "end "]
    );
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn ddl_in_a_batch_neither_repeats_nor_skips_the_other_messages() {
    let (fixture, subscriber, running, _) = start(16).await;
    let deliver = |n: i64| {
        subscriber.deliver(&message(
            &event(if n % 20 == 10 { "success" } else { "" }),
            &n.to_string(),
            1,
        ))
    };
    for outcome in Vec::from_iter((0..100).map(deliver)) {
        outcome.await.unwrap();
    }
    running.wait_for_handled(95).await;
    assert!(running.consumer.counts().batches > 0);
    running.stop().await.unwrap();
    let counts = "SELECT concat(count(*), ' ', step) FROM effect GROUP BY step ORDER BY step";
    assert_eq!(
        fixture.texts(counts).await,
        ["95 begin ", "5 begin success", "95 end "]
    );
    assert_eq!(
        (fixture.number(DEAD).await, fixture.number(PARKED).await),
        (5, 5)
    );
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn ddl_in_a_unit_of_work_commits_no_change_without_its_event() {
    let fixture = mysql().await;
    fixture
        .run_sql(&format!("{SCHEMA}; INSERT INTO account VALUES ('a', 0, 1)"))
        .await;
    let mut uow = begin(&fixture.outbox).await;
    let mut account = uow.get::<Account>(&id("a")).await.unwrap();
    account.deposit(1);
    uow.save(&mut account).await.unwrap();
    uow.connection()
        .await
        .unwrap()
        .execute("CREATE TABLE staging (n int)")
        .await
        .unwrap();
    account.deposit(10);
    uow.save(&mut account).await.unwrap();
    let error = uow.commit().await.unwrap_err();
    assert!(
        format!("{error:?}").contains("DDL") && !error.is_transient(),
        "{error:?}"
    );
    assert_eq!(
        (
            fixture.number("SELECT cents FROM account").await,
            fixture.events().await
        ),
        (1, 1)
    );
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs MySQL"]
    async fn ddl_in_a_handler_makes_a_dead_letter_however_the_handler_ends() {
        let (fixture, subscriber, running, _) = start(1).await;
        let endings = ["success", "error", "disconnect", "panic", "timeout"];
        for ending in endings {
            subscriber
                .deliver(&message(&event(ending), ending, 1))
                .await
                .unwrap();
        }
        running.stop().await.unwrap();
        assert_eq!(fixture.number(DEAD).await, 5);
        assert_eq!(
            fixture.texts(EFFECTS).await,
            endings.map(|ending| format!("begin {ending}"))
        );
        assert_eq!(
            fixture.number("SELECT count(*) FROM inbox_message").await,
            0
        );
    }
}
