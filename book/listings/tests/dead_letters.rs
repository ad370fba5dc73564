//! Listings of the chapter on dead letters.

use std::time::Duration;

use book_listings::postgres_database;
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::dead_letters::{
    DeadLetterError, DeadLetters, Note, OperatorAction, ParkedFilter, ParkedId, ParkedState,
    Selection,
};
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Keep, Retention};
use outbox_test_support::eventually;
use sqlx::Postgres;

#[domain_event(version = 1)]
pub struct LampSwitched {
    pub on: bool,
}

/// Takes nothing, ever.
struct Wall;

#[async_trait::async_trait]
impl Publisher for Wall {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let refused = |_| Err(PublishError::permanent("no such topic: lamps"));
        messages.iter().map(refused).collect()
    }
}

type TestResult = Result<(), Box<dyn std::error::Error>>;

/// A house with three dead letters, and no relay that runs any more.
async fn house() -> Result<Outbox<Postgres>, Box<dyn std::error::Error>> {
    let pool = postgres_database().await;
    let outbox = Outbox::builder("house", pool).schema("messaging").build()?;
    outbox.migrate().await?;
    for on in [true, false, true] {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise(LampSwitched { on })?;
        uow.commit().await?;
    }
    let dead_letters = outbox.dead_letters();
    let app = App::new(outbox.clone()).publisher(Wall).without_consumers();
    let running = app.start().await?;
    eventually!(dead_letters.count(&ParkedFilter::new()).await? >= 3);
    running.shutdown().await?;
    Ok(outbox)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn dead_letters_are_listed_and_shown() -> TestResult {
    let dead_letters = house().await?.dead_letters();
    let filter = ParkedFilter::new() // dead messages
        .event_type("LampSwitched")
        .newer_than(Duration::from_secs(24 * 3600))
        .cause("no such topic");

    let mut after = None;
    loop {
        let page = dead_letters.list(&filter, after, 2).await?;
        for message in &page.messages {
            let cause = message.last_cause.as_deref().unwrap_or_default();
            println!(
                "{} {} {cause}, {} behind",
                message.id, message.event_type, message.behind
            );
        }
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    let page = dead_letters.list(&filter, None, 10).await?;
    assert_eq!(page.messages.len(), 3);
    let id: ParkedId = "1".parse()?;
    if let Some(details) = dead_letters.show(id).await? {
        println!("{}", details.content.payload); // byte for byte
        for attempt in &details.failed_attempts {
            println!(
                "{} {}: {}",
                attempt.attempt, attempt.failed_at, attempt.cause
            );
        }
        for note in &details.notes {
            println!(
                "{} by {}: {}",
                note.action.as_str(),
                note.operator,
                note.reason
            );
        }
    }
    let details = dead_letters.show(id).await?.ok_or("no message")?;
    assert_eq!(details.content.payload, r#"{"on":true}"#);
    assert_eq!(details.failed_attempts.len(), 1);
    Ok(())
}

async fn retry_lamps(dead_letters: &DeadLetters<Postgres>) -> Result<u64, DeadLetterError> {
    let lamps = ParkedFilter::new().event_type("LampSwitched");
    let plan = dead_letters.dry_run(OperatorAction::Requeue, lamps.clone());
    let plan = plan.finish().await?;
    println!("dry run: {plan}"); // and why messages would be refused

    let total = dead_letters.count(&lamps).await?;
    let note = Note::new("ada", "the topic exists now, incident 4711")?;
    let mut run = dead_letters.requeue(lamps, note).chunk_size(50);
    while let Some(chunk) = run.next_chunk().await? {
        println!("{} of {total}", chunk.so_far.done + chunk.so_far.refused);
    }
    Ok(total)
}

async fn give_up(dead_letters: &DeadLetters<Postgres>) -> Result<u64, DeadLetterError> {
    let ids = [1, 2, 99].map(ParkedId::new);
    let note = Note::new("ada", "test data, agreed with the lamp team")?;
    let mut run = dead_letters.discard(Selection::from_iter(ids), note);
    while let Some(chunk) = run.next_chunk().await? {
        for outcome in &chunk.outcomes {
            if let Some(refusal) = &outcome.refusal {
                println!("{}: {refusal}", outcome.id); // 99: there is no parked message with this id ...
            }
        }
    }
    dead_letters
        .count(&ParkedFilter::new().states([ParkedState::Discarded]))
        .await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn dead_letters_are_requeued_and_discarded() -> TestResult {
    let dead_letters = house().await?.dead_letters();
    assert_eq!(retry_lamps(&dead_letters).await?, 3);
    assert_eq!(dead_letters.count(&ParkedFilter::new()).await?, 0);
    assert_eq!(give_up(&dead_letters).await?, 2);
    Ok(())
}

/// Takes only the lamps that are switched on.
struct HalfWall;

#[async_trait::async_trait]
impl Publisher for HalfWall {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let result = |one: &Message| match one.payload.contains("true") {
            true => Ok(()),
            false => Err(PublishError::permanent("no such topic: lamps")),
        };
        messages.iter().map(result).collect()
    }
}

/// All three requeues fail, then two of three succeed, and the last message is discarded.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_share_of_successful_requeues_is_counted() -> TestResult {
    let outbox = house().await?;
    let dead_letters = outbox.dead_letters();
    let share = async || {
        let query = sqlx::query_as::<_, (String, f64)>(include_str!("../sql/requeue_success.sql"));
        Ok::<_, sqlx::Error>(query.fetch_optional(outbox.pool()).await?.map(|row| row.1))
    };
    assert_eq!(share().await?, None);
    let app = || App::new(outbox.clone()).without_consumers();
    for (app, dead, expected) in [
        (app().publisher(Wall), 3, 0.0),
        (app().publisher(HalfWall), 1, 2.0 / 6.0),
    ] {
        retry_lamps(&dead_letters).await?;
        let running = app.start().await?;
        eventually!(
            dead_letters.count(&ParkedFilter::new()).await? == dead
                && share().await? == Some(expected)
        );
        running.shutdown().await?;
    }
    assert_eq!(give_up(&dead_letters).await?, 1);
    assert_eq!(share().await?, Some(2.0 / 6.0));
    sqlx::raw_sql(
        "UPDATE messaging.outbox_operator_note SET noted_at = now() - interval '31 days'",
    )
    .execute(outbox.pool())
    .await?;
    assert_eq!(share().await?, None);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_removed_consumer_is_forgotten() -> TestResult {
    let outbox = house().await?;
    let note = Note::new("ada", "removed in release 1.4")?;
    let had_consumer = outbox.forget_consumer("house.count-lamps", note).await?;
    assert!(!had_consumer);
    Ok(())
}

#[test]
fn discarded_messages_are_deleted_by_age() {
    let day = Duration::from_secs(24 * 3600);
    // ANCHOR: retention
    let discarded = Keep::for_age(90 * day).at_least(1_000);
    let retention = Retention::for_age(30 * day).dead_letters(discarded);
    // ANCHOR_END: retention
    assert!(retention.check().is_ok());
}
