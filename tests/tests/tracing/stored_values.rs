//! Stored values that can't be decoded are never quoted in logs, health and stored causes.

use std::collections::HashMap;
use std::time::Duration;

use crate::recorder::{install, text};
use outbox_runtime::App;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, bank, on_each_database, quick};
use serde::{Deserialize, Serialize};

on_each_database!(
    #[mysql]
    rejected_values_are_not_quoted
);

const MARKER: &str = "MARKER-4711";

typed_id! { pub(crate) struct PersonId(String); }

#[derive(Serialize, Deserialize)]
struct Contact {
    /// By the name of a person.
    phones: HashMap<String, i64>,
}

#[derive(sqlx::Type)]
#[sqlx(type_name = "text", rename_all = "lowercase")]
enum Status {
    Active,
}

#[aggregate(table = "people")]
pub(crate) struct Person {
    id: PersonId,
    #[aggregate(json)]
    contact: Contact,
    status: Status,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
struct Moved {
    person: PersonId,
}

#[idempotent_handler(consumer = "people.move", key = "{message_id}")]
async fn moved<DB: Stores<Person>>(
    event: Envelope<Moved>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), outbox_runtime::Error> {
    let mut person = uow.get::<Person>(&event.person).await?;
    person.status = Status::Active;
    uow.save(&mut person).await
}

async fn rejected_values_are_not_quoted<DB: TestDatabase + Stores<Person>>(fixture: Fixture<DB>) {
    install();
    fixture
        .run_sql(
            "CREATE TABLE people (id text PRIMARY KEY, contact json NOT NULL, \
             status text NOT NULL, version bigint NOT NULL)",
        )
        .await;
    let old_contact = format!(r#"{{"phones":{{"{MARKER}":"+49 {MARKER}"}}}}"#);
    let contact = r#"{"phones":{}}"#;
    for (id, contact, status) in [
        ("contact", old_contact.as_str(), "active"),
        ("status", contact, MARKER),
    ] {
        fixture
            .run_sql(&format!(
                "INSERT INTO people VALUES ('{id}', '{contact}', '{status}', 1)"
            ))
            .await;
    }
    let app = App::new(fixture.outbox.clone())
        .broker(InProcessBroker::new())
        .relay_options(quick())
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::shop::Order>()
        .without_table_check::<crate::shop::Invoice>()
        .select_consumers(|name| name == "people.move")
        .start()
        .await
        .unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for person in ["contact", "status"] {
        let person = PersonId::from(person.to_owned());
        uow.raise(Moved { person }).unwrap();
    }
    uow.commit().await.unwrap();

    let causes = "SELECT DISTINCT cause FROM outbox_parked_attempt ORDER BY cause";
    let mut stored;
    eventually!({
        stored = fixture.texts(causes).await;
        stored.len() == 2
    });
    let in_contact = "column contact can't be decoded: invalid type at `phones[..]`: expected i64";
    let in_status = "column status can't be decoded: invalid value: expected ";
    assert!(stored[0].contains(in_contact), "{stored:?}");
    assert!(stored[1].contains(in_status), "{stored:?}");
    let health = app.health();
    let unhealthy = health.wait_for(|health| health.to_string().contains("can't be decoded"));
    let reported = tokio::time::timeout(Duration::from_secs(60), unhealthy).await;
    reported.expect("the health reports the cause");
    let said = text();
    assert!(said.contains(in_contact), "the log reports the cause");
    for text in [said, app.health().get().to_string(), stored.concat()] {
        assert!(!text.contains(MARKER), "{text}");
    }
    app.shutdown().await.unwrap();
}
