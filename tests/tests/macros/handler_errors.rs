//! `?` in a handler that returns `HandlerError`.

use std::time::Duration;

use outbox_runtime::inbox::States;
use outbox_runtime::is_version_conflict;
use outbox_runtime::prelude::*;
use sqlx::Sqlite;

use crate::handlers::{CountedV1, call, message};

type BoxError = Box<dyn std::error::Error + Send + Sync>;

#[aggregate(table = "meters")]
struct Meter {
    id: i64,
    count: i64,
    root: AggregateRoot,
}

/// The event selects the error.
#[idempotent_handler(consumer = "macros.converts", key = "{message_id}")]
async fn converts(event: &CountedV1, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<(), HandlerError> {
    match event.by {
        0 => Err(Error::SavepointClosed)?,
        1 => Err(sqlx::Error::PoolTimedOut)?,
        2 => drop("x".parse::<i64>()?),
        3 => Err(CallError::permanent("rejected").retry_after(Duration::from_secs(1)))?,
        4 => Err(BoxError::from(HandlerError::permanent("boxed")))?,
        _ => {
            let mut meter = uow.get::<Meter>(&1).await?;
            let update = sqlx::query("UPDATE meters SET version = version + 1");
            update.execute(uow.connection().await?).await?;
            meter.count += 1;
            uow.save(&mut meter).await?;
            uow.connection().await?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_converted_error_keeps_its_kind_and_its_type() {
    let fixture = outbox_tests::sqlite().await;
    let table = "CREATE TABLE meters (id BIGINT PRIMARY KEY, count BIGINT, version BIGINT)";
    fixture.run_sql(table).await;
    fixture.run_sql("INSERT INTO meters VALUES (1, 0, 1)").await;
    let mut errors = Vec::new();
    for by in 0..6 {
        let (message, states) = (message(1, &format!(r#"{{"by":{by}}}"#)), States::default());
        let result = call(&fixture, "macros.converts", &message, &states).await;
        errors.push(result.unwrap_err());
    }

    let (permanent, transient) = (FailureKind::Permanent, FailureKind::Transient);
    assert_eq!(
        Vec::from_iter(errors.iter().map(Classify::failure_kind)),
        [
            permanent, transient, transient, permanent, permanent, transient
        ]
    );
    // The inbox finds failures of the database by these types, and removes values from their texts.
    assert!(errors[0].get_ref().is::<Error>());
    assert!(errors[1].get_ref().is::<sqlx::Error>());
    assert_eq!(errors[3].to_string(), "rejected");
    assert!(is_version_conflict(errors[5].get_ref()), "{}", errors[5]);
}
