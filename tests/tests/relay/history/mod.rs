//! The relay on a database that is not the one it was.

mod reused_ids;
mod settings;
#[cfg(feature = "all-tests")]
mod slot;
#[cfg(feature = "all-tests")]
mod standby;

use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::health::HealthHandle;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase};

const POSITION: &str = "SELECT min(position) FROM outbox_shard";

async fn wait_for_health(health: &HealthHandle, text: &str) {
    eventually!(health.get().to_string().contains(text), "{}", health.get());
}

/// The codes of the critical findings of `status`.
async fn critical<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let findings = fixture
        .outbox
        .status()
        .await
        .unwrap()
        .findings(Duration::MAX);
    let critical = findings.into_iter().filter(|one| one.is_critical);
    critical.map(|one| one.code).collect()
}

/// Removes all events that count as published.
async fn clean<DB: TestDatabase>(fixture: &Fixture<DB>) -> Result<u64, Error> {
    let retention = Retention::new().outbox(Keep::for_age(Duration::ZERO));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    Ok(cleaner.clean_once().await?.outbox)
}

fn note() -> Note {
    Note::new("ada", "after the incident").unwrap()
}
