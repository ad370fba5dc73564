//! A service that propagates the header `tenant`.

use std::time::Duration;

use outbox_runtime::dead_letters::Note;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, TestDatabase};

pub const HOUR: Duration = Duration::from_secs(3_600);

pub fn propagating<DB: TestDatabase>(fixture: &Fixture<DB>) -> Outbox<DB> {
    let builder = Outbox::builder("test", fixture.pool.clone());
    builder.propagate_headers(["tenant"]).build().unwrap()
}

/// An app with the consumers whose names begin with `prefix`.
pub fn app<DB: Backend>(outbox: Outbox<DB>, prefix: &'static str) -> App<DB> {
    App::new(outbox)
        .without_table_check::<Account>()
        .select_consumers(move |name| name.starts_with(prefix))
}

pub async fn start<DB: Backend>(outbox: Outbox<DB>, prefix: &'static str) -> TestApp<DB> {
    TestApp::start(app(outbox, prefix)).await.unwrap()
}

/// A message with a tenant, and with a header that is not propagated.
pub fn of_tenant<E: DomainEvent>(tenant: &str, event: E) -> Envelope<E> {
    let mut message = envelope(event);
    let headers = [("tenant", tenant), ("token", "secret")];
    let headers = headers.map(|(name, value)| (name.to_owned(), value.to_owned()));
    message.metadata.headers = headers.into();
    message
}

/// The headers of each published event of this type.
pub fn headers<E: DomainEvent, DB: Backend>(app: &TestApp<DB>) -> Vec<String> {
    let describe = |event: Envelope<E>| {
        let headers = event.metadata.headers.iter();
        let headers: Vec<_> = headers
            .filter(|(name, _)| *name != "outboxsourcetime")
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        headers.join(" ")
    };
    app.published().unwrap().into_iter().map(describe).collect()
}

/// The errors of the dead letters, in the order in which they were parked.
pub async fn dead<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let sql = "SELECT last_cause FROM outbox_parked WHERE state = 'dead' ORDER BY id";
    fixture.texts(sql).await
}

pub fn note() -> Note {
    Note::new("ada", "a test").unwrap()
}
