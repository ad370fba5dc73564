//! A handler that finds or creates an aggregate by a unique key.
//!
//! It can lose the race only on PostgreSQL, because SQLite has no other writer while a handler runs.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{DeliveryOutcome, MockSubscriber, RunningConsumer, consumer_options, message};
use tokio::sync::Semaphore;

use crate::playlist::{Contents, Playlist, create, load};
use crate::steps::{add, count};

#[domain_event(version = 1)]
struct RevisionWanted {
    name: String,
    /// Whether the conflict occurs in the handler instead of at its commit.
    is_flushed: bool,
}

struct Race {
    /// The number of attempts that have looked for the name.
    lookups: AtomicI64,
    /// An attempt that has found nothing waits for a permit.
    gate: Semaphore,
}

#[idempotent_handler(consumer = "playlists.revise", key = "{message_id}")]
async fn revise<DB: Stores<Playlist>>(
    event: Envelope<RevisionWanted>,
    uow: &mut UnitOfWork<'_, DB>,
    State(race): State<Arc<Race>>,
) -> Result<()> {
    let found = uow.find_by(Playlist::by_name(&event.name)).await?;
    race.lookups.fetch_add(1, Ordering::SeqCst);
    if let Some(mut playlist) = found {
        playlist.advance();
        return uow.save(&mut playlist).await;
    }
    race.gate.acquire().await.unwrap().forget();
    let mut playlist = Playlist::new(99, &Contents::default());
    playlist.name.clone_from(&event.name);
    playlist.advance();
    uow.add(&mut playlist).await?;
    if event.is_flushed {
        uow.connection().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_handler_that_loses_the_race_for_a_key_is_repeated_and_has_one_effect() {
    let fixture = outbox_tests::postgres().await;
    create(&fixture, &[]).await;
    let race = Arc::new(Race {
        lookups: AtomicI64::new(0),
        gate: Semaphore::new(0),
    });
    let (subscriber, mut states) = (MockSubscriber::new(), States::default());
    states.insert(Arc::clone(&race));
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(consumer_options())
        .select_consumers(|name| name == "playlists.revise");
    let running = RunningConsumer::start(consumer);
    for (id, is_flushed) in [(1, false), (2, true)] {
        let mut winner = Playlist::new(id, &Contents::of_revision(0));
        let name = winner.name.clone();
        let wanted = message(&RevisionWanted { name, is_flushed }, "sender", id);
        let outcome = subscriber.deliver(&wanted);
        eventually!(race.lookups.load(Ordering::SeqCst) == 2 * id - 1);
        add(&fixture, &mut winner).await.unwrap();
        race.gate.add_permits(1);
        assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
        let redelivery = subscriber.deliver(&wanted).await.unwrap();
        assert_eq!(redelivery, DeliveryOutcome::Acknowledged);

        assert_eq!(running.consumer.counts().parked, 0);
        assert_eq!(race.lookups.load(Ordering::SeqCst), 2 * id);
        let playlist = load(&fixture, id).await;
        playlist.assert_whole();
        assert_eq!((playlist.revision, fixture.events().await), (1, id));
    }
    running.stop().await.unwrap();
    assert_eq!(count(&fixture, "playlist").await, 2);
    assert_eq!(count(&fixture, "inbox_message").await, 2);
}
