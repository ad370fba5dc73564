//! Signatures with type aliases, and `?` on the errors of sqlx.

use outbox_runtime::__private::{HandlerRegistration, StateRequirement};
use outbox_runtime::prelude::*;
use sqlx::{Postgres, Sqlite};

#[domain_event(version = 1, name = "aliases.paid")]
struct Paid {
    order_id: i64,
}

#[aggregate(table = "receipts")]
struct Receipt {
    id: i64,
    root: AggregateRoot,
}

type PaidEnvelope = Envelope<Paid>;
type Message<E> = Envelope<E>;
type SqliteUow<'a> = UnitOfWork<'a, Sqlite>;
type Uow<'a, DB> = UnitOfWork<'a, DB>;
type BorrowedUow<'a, 'b> = &'a mut UnitOfWork<'b, Postgres>;
type Outcome = Result<()>;
type Fallible<E> = Result<(), E>;
type Called<T> = Result<T, CallError>;
type StoredReceipt = Receipt;

#[idempotent_handler(consumer = "aliases.concrete", key = "{event.order_id}", versions = 1)]
async fn concrete(_: PaidEnvelope, uow: &mut SqliteUow<'_>) -> Outcome {
    sqlx::query("DELETE FROM missing_table")
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

#[idempotent_handler(consumer = "aliases.generic", key = "{message_id}")]
async fn generic<DB: Stores<StoredReceipt>>(
    event: Message<Paid>,
    uow: &mut Uow<'_, DB>,
) -> Fallible<Error> {
    uow.get::<Receipt>(&event.order_id).await.map(drop)
}

#[idempotent_handler(consumer = "aliases.slice", key = "{event.order_id}")]
async fn slice(_: &[PaidEnvelope], _: &mut SqliteUow<'_>) -> Outcome {
    Ok(())
}

#[external_call(name = "aliases.charge", on_unknown = ask(find_charge))]
async fn charge(event: &Paid, _: &Call, _: State<u8>) -> Called<i64> {
    Ok(event.order_id)
}

async fn find_charge(_: &Paid, _: &Call, _: State<u8>) -> Called<Lookup<i64>> {
    Ok(Lookup::NotFound)
}

#[idempotent_handler(consumer = "aliases.borrowed", key = "{message_id}", after = self::charge)]
async fn borrowed(_: PaidEnvelope, _: BorrowedUow<'_, '_>, _: Answer<i64>) -> Outcome {
    Ok(())
}

fn handler(consumer: &str) -> &'static HandlerRegistration {
    HandlerRegistration::all()
        .find(|handler| handler.consumer == consumer)
        .expect(consumer)
}

#[test]
fn aliases_select_the_event_and_the_database() {
    for (consumer, on_sqlite, on_postgres) in [
        ("aliases.concrete", true, false),
        ("aliases.generic", true, true),
        ("aliases.slice", true, false),
        ("aliases.borrowed", false, true),
    ] {
        let handler = handler(consumer);
        assert_eq!(handler.event_type, "aliases.paid");
        assert_eq!(handler.entry::<Sqlite>().is_some(), on_sqlite, "{consumer}");
        assert_eq!(
            handler.entry::<Postgres>().is_some(),
            on_postgres,
            "{consumer}"
        );
    }
    let call = handler("aliases.borrowed").after.unwrap();
    assert_eq!((call.states)(), [StateRequirement::of::<u8>()]);
    assert!((call.check_answer)("7").is_ok() && (call.check_answer)("true").is_err());
}

#[tokio::test]
async fn an_error_of_sqlx_becomes_a_database_error() {
    let fixture = outbox_tests::sqlite().await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let event = Envelope {
        event: Paid { order_id: 1 },
        metadata: crate::handlers::message(1, "").metadata,
    };
    let error = concrete(event, &mut uow).await.unwrap_err();
    assert!(
        matches!(
            error,
            Error::Database {
                source: sqlx::Error::Database(_),
                ..
            }
        ),
        "{error:?}"
    );
    assert_eq!(
        error.to_string(),
        "the database failed while running the application's SQL"
    );
}
