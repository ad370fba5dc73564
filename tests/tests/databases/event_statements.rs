//! Events as a statement for other database libraries. Here, sqlx runs it.

use std::collections::BTreeMap;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::prelude::*;
use outbox_runtime::{EventLimits, EventStatement};
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, TestDatabase, on_each_database};
use sqlx::AssertSqlSafe;

on_each_database!(
    #[ci(all)]
    a_statement_stores_the_rows_of_a_unit_of_work,
    #[ci(all)]
    concurrent_statements_are_published_in_order_and_rollbacks_are_not,
    #[ci(all)]
    a_statement_with_a_taken_business_key_stores_nothing,
    #[ci(all)]
    a_statement_uses_the_prefix_and_the_schema,
    #[ci(all)]
    a_statement_refuses_what_a_unit_of_work_refuses,
    #[ci(all)]
    sequences_must_increase,
);

#[domain_event(version = 3, name = "statement.noted")]
#[derive(Clone)]
struct Noted {
    text: String,
    ratio: f64,
}

#[domain_event(version = 1, name = "statement.reserved", key = "{seat}")]
struct Reserved {
    seat: i64,
}

fn noted(text: &str) -> Noted {
    let text = text.to_owned();
    Noted { text, ratio: 0.1 }
}

/// What a library does with a statement.
#[async_trait]
trait Driver: TestDatabase {
    async fn execute(
        connection: &mut Self::Connection,
        events: &EventStatement,
    ) -> sqlx::Result<u64>;
}

macro_rules! driver {
    ($database:ty) => {
        #[async_trait]
        impl Driver for $database {
            async fn execute(
                connection: &mut Self::Connection,
                events: &EventStatement,
            ) -> sqlx::Result<u64> {
                let query = sqlx::query(AssertSqlSafe(events.sql())).bind(events.parameter());
                Ok(query.execute(connection).await?.rows_affected())
            }
        }
    };
}

driver!(sqlx::Postgres);
driver!(sqlx::Sqlite);
#[cfg(feature = "mysql")]
driver!(sqlx::MySql);

/// Runs the statement as a transaction of its own.
async fn run<DB: Driver>(fixture: &Fixture<DB>, events: EventStatement) -> sqlx::Result<u64> {
    let mut connection = fixture.pool.acquire().await.unwrap();
    DB::execute(&mut connection, &events).await
}

async fn a_statement_stores_the_rows_of_a_unit_of_work<DB: Driver>(fixture: Fixture<DB>) {
    let texts = ["", "007", "null", "[1]", "'; -- $1 ?1", "\"\\\n\u{1}é😀"];
    let full = MessageContext::new()
        .correlation_id("12")
        .causation_id("{}")
        .traceparent("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
        .tracestate("vendor=1")
        .header("tenant", "\"a\" \\ é");
    for context in [full, MessageContext::new().correlation_id("plain")] {
        let mut uow = fixture.outbox.begin(context.clone()).await.unwrap();
        let mut events = fixture.outbox.statement(context);
        for id in texts {
            let event = noted(&format!("{id}\0"));
            uow.raise_for("Note", id, i64::MAX, event.clone()).unwrap();
            events = events.raise_for("Note", id, i64::MAX, event);
        }
        uow.commit().await.unwrap();
        assert_eq!(run(&fixture, events.build().unwrap()).await.unwrap(), 6);
    }
    let columns = "shard event_type schema_version aggregate_type aggregate_id sequence payload correlation_id \
        causation_id producer traceparent tracestate headers business_key";
    for column in columns.split(' ') {
        let select = format!(
            "SELECT coalesce(CAST({column} AS text), 'is null') FROM outbox_message ORDER BY id"
        );
        for both in fixture.texts(&select).await.chunks(12) {
            assert_eq!(both[..6], both[6..], "{column}");
        }
    }

    let events = fixture.outbox.statement(MessageContext::new());
    let events = events.raise(noted("first")).raise(Reserved { seat: 1 });
    run(&fixture, events.build().unwrap()).await.unwrap();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(26).await;
    relay.stop().await;
    let messages = publisher.taken().into_iter();
    let unordered: BTreeMap<_, _> = messages
        .filter(|message| message.metadata.aggregate.is_none())
        .map(|message| (message.metadata.event_type.clone(), message.metadata))
        .collect();
    let first = unordered["statement.noted"].message_id.to_string();
    assert_eq!(unordered["statement.reserved"].correlation_id, first);
}

async fn concurrent_statements_are_published_in_order_and_rollbacks_are_not<DB: Driver>(
    fixture: Fixture<DB>,
) {
    let table = "CREATE TABLE account (version bigint); INSERT INTO account VALUES (0)";
    fixture.run_sql(table).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let write = async || {
        for commits in [true, false, true] {
            let mut transaction = fixture.pool.begin().await.unwrap();
            let mut events = fixture.outbox.statement(MessageContext::new());
            for _ in 0..11 {
                let update = "UPDATE account SET version = version + 1";
                DB::run(&mut transaction, update.to_owned()).await.unwrap();
                let version = DB::number_in(&mut transaction, "SELECT version FROM account").await;
                events = events.raise_for("Account", 1, version, noted(&commits.to_string()));
            }
            let events = events.build().unwrap();
            DB::execute(&mut transaction, &events).await.unwrap();
            match commits {
                true => transaction.commit().await.unwrap(),
                false => transaction.rollback().await.unwrap(),
            }
            fixture.outbox.wake();
        }
    };
    tokio::join!(write(), write(), write());
    publisher.wait_for(66).await;
    relay.stop().await;
    publisher.assert_complete(1, 66);
    assert_eq!(fixture.events().await, 66);
    assert!(publisher.taken().iter().all(|m| m.payload.contains("true")));
}

async fn a_statement_with_a_taken_business_key_stores_nothing<DB: Driver>(fixture: Fixture<DB>) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(Reserved { seat: 1 }).unwrap();
    let hour = Duration::from_secs(3600);
    uow.raise_after(Reserved { seat: 2 }, hour).unwrap();
    uow.commit().await.unwrap();
    let reserve = async |seat| {
        let events = fixture.outbox.statement(MessageContext::new());
        let events = events.raise(Reserved { seat: 3 }).raise(Reserved { seat });
        let mut transaction = fixture.pool.begin().await.unwrap();
        let result = DB::execute(&mut transaction, &events.build().unwrap()).await;
        transaction.commit().await.unwrap();
        result
    };
    let scheduled = match DB::NAME {
        "MySQL" => "'message_id' cannot be null",
        _ => "outbox-duplicate:2",
    };
    for (seat, reason) in [(1, "business_key"), (2, scheduled), (3, "business_key")] {
        let error = reserve(seat).await.unwrap_err().to_string();
        assert!(error.contains(reason), "{error}");
        assert_eq!(fixture.events().await, 1);
    }
    assert_eq!(reserve(4).await.unwrap(), 2);
}

async fn a_statement_uses_the_prefix_and_the_schema<DB: Driver>(fixture: Fixture<DB>) {
    let builder = Outbox::builder("house", fixture.pool.clone()).prefix("House_");
    let messaging = DB::schema_name(&fixture.pool, "messaging");
    let (builder, schema) = match DB::NAME {
        "SQLite" => (builder, "main"),
        _ => (builder.schema(&messaging), &*messaging),
    };
    let outbox = builder.build().unwrap();
    outbox.migrate().await.unwrap();
    // The check of scheduled keys must read the table of this outbox.
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let hour = Duration::from_secs(3600);
    uow.raise_after(Reserved { seat: 1 }, hour).unwrap();
    uow.commit().await.unwrap();

    let empty = outbox.statement(MessageContext::new()).build().unwrap();
    let events = outbox.statement(MessageContext::new());
    let events = events.raise(Reserved { seat: 1 }).build().unwrap();
    assert_eq!(empty.sql(), events.sql());
    assert_eq!(run(&fixture, empty).await.unwrap(), 0);
    assert_eq!(run(&fixture, events).await.unwrap(), 1);
    let producers = format!(r#"SELECT producer FROM {schema}."House_outbox_message""#);
    assert_eq!(fixture.texts(&producers).await, ["house"]);
    assert_eq!(fixture.events().await, 0);
}

async fn a_statement_refuses_what_a_unit_of_work_refuses<DB: Driver>(fixture: Fixture<DB>) {
    let limits = EventLimits::new().payload_bytes(40);
    let builder = Outbox::builder("test", fixture.pool.clone());
    let outbox = builder.event_limits(limits).build().unwrap();
    let build = |context, event| {
        let events = outbox
            .statement(context)
            .raise(event)
            .raise(noted("secret"));
        assert!(!format!("{events:?}").contains("secret"));
        events.build()
    };
    let invalid = build(MessageContext::new().correlation_id(""), noted(""));
    assert!(matches!(invalid, Err(Error::Context(_))));
    let large = build(MessageContext::new(), noted(&"x".repeat(40)));
    assert!(matches!(large, Err(Error::EventTooLarge { .. })));
    let mut event = noted("");
    event.ratio = f64::NAN;
    let unstorable = build(MessageContext::new(), event);
    assert!(matches!(unstorable, Err(Error::Unstorable(_))));
    let valid = build(MessageContext::new(), noted("")).unwrap();
    assert_eq!(format!("{valid:?}"), "EventStatement { events: 2, .. }");
}

async fn sequences_must_increase<DB: Driver>(fixture: Fixture<DB>) {
    for (id, sequence, is_valid) in [
        (1, 6, true),
        (2, 1, true),
        (1, 5, false),
        (1, 4, false),
        (2, 0, false),
    ] {
        let events = fixture.outbox.statement(MessageContext::new());
        let events = events.raise_for("Note", 1, 5, noted(""));
        let built = events.raise_for("Note", id, sequence, noted("")).build();
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise_for("Note", 1, 5, noted("")).unwrap();
        let raised = uow.raise_for("Note", id, sequence, noted(""));
        for result in [built.map(drop), raised] {
            match result {
                Ok(()) => assert!(is_valid),
                Err(error) => assert!(!is_valid && matches!(error, Error::InvalidSequence { .. })),
            }
        }
        assert_eq!(uow.commit().await.is_ok(), is_valid);
    }

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let savepoint = uow.savepoint().await.unwrap();
    uow.raise_for("Note", 3, 1, noted("")).unwrap();
    uow.rollback_to(savepoint).await.unwrap();
    uow.raise_for("Note", 3, 1, noted("")).unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.events().await, 5);
}
