use std::time::Duration;

use outbox_runtime::dead_letters::{FailedAttempt, ParkedFilter, ParkedState};
use outbox_runtime::operations::Mode;
use outbox_runtime::retention::{Cleaner, Keep, Removed, Retention};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::dead_letters::stock::{PARKED, Parked, count, fill, inbox, note, relay};

on_each_database!(
    #[ci(all)]
    only_discarded_messages_are_removed_by_age_and_floor,
    #[ci(all)]
    removed_messages_can_be_archived,
    #[ci(all)]
    inbox_keys_of_parked_messages_stay,
    #[ci(all)]
    a_discarded_message_loses_its_payload_and_errors_with_its_event,
);

fn at_once() -> Keep {
    Keep::for_age(Duration::ZERO)
}

async fn clean<DB: TestDatabase>(fixture: &Fixture<DB>, retention: Retention) -> Removed {
    // Whatever happened in this very millisecond is not older than nothing yet.
    tokio::time::sleep(Duration::from_millis(5)).await;
    let retention = retention.chunk(7).pause(Duration::ZERO);
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    cleaner.clean_once().await.unwrap()
}

async fn fill_and_discard<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let mut rows = Vec::new();
    for number in 1..=20 {
        rows.push(Parked::relay(number, &format!("a{number}"), "dead"));
        rows.push(Parked::inbox(number, "c", &format!("a{number}"), "dead"));
    }
    fill(fixture, &rows).await;
    let dead_letters = fixture.outbox.dead_letters();
    // Notes about messages that stay parked come first, more than a step checks.
    dead_letters
        .requeue(ParkedFilter::new(), note())
        .finish()
        .await
        .unwrap();
    for id in (1..=10).flat_map(|number| [relay(number), inbox(number)]) {
        let totals = dead_letters.discard(id, note()).finish().await;
        assert_eq!(totals.unwrap().done, 1);
        // Each at a time of its own.
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
}

async fn only_discarded_messages_are_removed_by_age_and_floor<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fill_and_discard(&fixture).await;
    let nothing = Removed::default();
    let other = Retention::new()
        .outbox(at_once())
        .journal(at_once())
        .inbox(at_once());
    assert_eq!(clean(&fixture, other).await, nothing, "only if configured");
    let day = Keep::for_age(Duration::from_secs(24 * 3600));
    assert_eq!(
        clean(&fixture, Retention::new().dead_letters(day)).await,
        nothing
    );
    let many = Retention::new().dead_letters(at_once().at_least(100));
    assert_eq!(clean(&fixture, many).await, nothing);
    let removed = clean(
        &fixture,
        Retention::new().dead_letters(at_once().at_least(6)),
    )
    .await;
    assert_eq!(removed.discarded, 14);
    // Two notes of each message that is gone: that it was requeued, and that it was discarded.
    let left = count(&fixture, "outbox_operator_note").await;
    assert_eq!(removed.notes, 60 - left.unsigned_abs());
    let removed = clean(&fixture, Retention::new().dead_letters(at_once())).await;
    assert_eq!(removed.discarded, 6);
    assert_eq!(fixture.number(PARKED).await, 20);
    assert_eq!(
        count(&fixture, "outbox_operator_note").await,
        20,
        "of messages that are parked"
    );
    let dead_letters = fixture.outbox.dead_letters();
    assert_eq!(dead_letters.show(relay(1)).await.unwrap(), None);
    let kept = dead_letters.show(relay(11)).await.unwrap().unwrap();
    assert_eq!(kept.notes.len(), 1);
    let discarded = ParkedFilter::new().states([ParkedState::Discarded]);
    assert_eq!(dead_letters.count(&discarded).await.unwrap(), 0);
    assert_eq!(
        dead_letters
            .count(&ParkedFilter::new().parked())
            .await
            .unwrap(),
        20
    );
    for archive in ["outbox_discarded_archive", "outbox_operator_note_archive"] {
        assert_eq!(count(&fixture, archive).await, 0);
    }
}

async fn a_discarded_message_loses_its_payload_and_errors_with_its_event<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let day = Duration::from_hours(24);
    let rows = (1..=12).map(|number| Parked {
        age: if number == 1 { day } else { 31 * day },
        attempts: 2,
        ..Parked::inbox(number, "c", &format!("a{number}"), "dead")
    });
    fill(&fixture, &Vec::from_iter(rows)).await;
    let dead_letters = outbox.dead_letters();
    for id in (1..=11).map(inbox) {
        dead_letters.discard(id, note()).finish().await.unwrap();
    }
    let left = async || {
        let payloads = count(
            &fixture,
            "outbox_parked_message WHERE payload LIKE '%secret%'",
        )
        .await;
        let errors = count(&fixture, "outbox_parked_attempt WHERE cause = 'refused'").await;
        (payloads, errors)
    };
    let month = Retention::for_age(30 * day);
    for keeping in [
        Retention::new().inbox(at_once()),
        Retention::for_age(32 * day),
        month.clone().dead_letters(Keep::for_age(90 * day)),
        month.clone().archive(),
    ] {
        clean(&fixture, keeping).await;
    }
    let operations = outbox.operations();
    let purge = operations
        .purge(month.clone(), Mode::Apply(note()), &mut |_| ())
        .await;
    purge.unwrap();
    assert_eq!(left().await, (12, 24));

    // The young message and the dead letter keep theirs.
    assert_eq!(clean(&fixture, month).await, Removed::default());
    assert_eq!(left().await, (2, 4));
    let emptied = dead_letters.show(inbox(2)).await.unwrap().unwrap();
    assert!(emptied.message.is_emptied());
    assert_eq!(emptied.message.attempts, 2);
    assert_eq!(emptied.notes[0].operator, "ada");
    let requeued = dead_letters.requeue(inbox(2), note()).finish().await;
    assert_eq!(requeued.unwrap().done, 0);
}

async fn removed_messages_can_be_archived<DB: TestDatabase>(fixture: Fixture<DB>) {
    fill_and_discard(&fixture).await;
    let payloads = "SELECT id || payload FROM";
    let before = fixture
        .texts(&format!(
            "{payloads} outbox_parked WHERE state = 'discarded' ORDER BY id"
        ))
        .await;
    let removed = clean(&fixture, Retention::new().dead_letters(at_once()).archive()).await;
    assert_eq!((removed.discarded, removed.notes), (20, 40));
    let after = fixture
        .texts(&format!("{payloads} outbox_discarded_archive ORDER BY id"))
        .await;
    assert_eq!(after, before);
    let causes = fixture
        .texts("SELECT CAST(causes AS text) FROM outbox_discarded_archive")
        .await;
    assert_eq!(causes.len(), 20);
    for causes in causes {
        let causes: Vec<FailedAttempt> = serde_json::from_str(&causes).unwrap();
        assert_eq!((causes[0].attempt, &*causes[0].cause), (1, "refused"));
    }
    assert_eq!(count(&fixture, "outbox_operator_note_archive").await, 40);
    assert_eq!(count(&fixture, "outbox_operator_note").await, 20);
    assert_eq!(fixture.number(PARKED).await, 20);
}

async fn inbox_keys_of_parked_messages_stay<DB: TestDatabase>(fixture: Fixture<DB>) {
    let rows = [
        Parked::relay(1, "a", "dead"),
        Parked::inbox(2, "c", "a", "dead"),
        Parked::inbox(3, "", "a", "dead"),
        Parked::inbox(4, "c", "b", "dead"),
    ];
    fill(&fixture, &rows).await;
    fixture
        .run_sql("UPDATE outbox_parked_message SET idempotency_key = 'same key' WHERE id = 1000004")
        .await;
    let nobody = Parked::relay(99, "a", "dead");
    let handled = [
        ("c", "relay's", &rows[0]),
        ("c", "inbox's", &rows[1]),
        ("c", "nobody's before", &rows[2]),
        ("c", "same key", &nobody),
        ("other", "same key", &nobody),
        ("other", "inbox's", &rows[1]),
        ("c", "finished", &nobody),
    ];
    for (consumer, key, row) in handled {
        let id = row.message_id().as_uuid().simple().to_string();
        let id = match DB::NAME {
            "SQLite" | "MySQL" => format!("X'{id}'"),
            _ => format!("'{id}'"),
        };
        let key = key.replace('\'', "''");
        let sql = format!(
            "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type) \
             VALUES ('{consumer}', '{key}', {id}, 'e')"
        );
        fixture.run_sql(&sql).await;
    }
    for retention in [
        Retention::new().inbox(at_once()).archive(),
        Retention::new().inbox(at_once()),
    ] {
        clean(&fixture, retention).await;
        let left = "SELECT consumer || ' ' || idempotency_key FROM inbox_message ORDER BY 1";
        assert_eq!(
            fixture.texts(left).await,
            ["c inbox's", "c nobody's before", "c relay's", "c same key"]
        );
    }
    assert_eq!(count(&fixture, "inbox_message_archive").await, 3);
    fixture.run_sql("DELETE FROM outbox_parked_message").await;
    assert_eq!(
        clean(&fixture, Retention::new().inbox(at_once()))
            .await
            .inbox,
        4
    );
}
