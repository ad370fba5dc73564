//! What repositories and their fakes need from an aggregate.

use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Punched {}

#[aggregate(events(Punched), stored_copy)]
#[derive(Debug, PartialEq, Eq)]
struct Card {
    id: i64,
    holes: i64,
    root: AggregateRoot,
}

#[tokio::test]
async fn a_copy_equals_its_aggregate_and_is_never_stored_without_the_events() {
    let fixture = outbox_tests::sqlite().await;
    let table = "CREATE TABLE card (id INTEGER PRIMARY KEY, holes INTEGER, version INTEGER);
        INSERT INTO card VALUES (1, 0, 0)";
    fixture.run_sql(table).await;
    let new = Card {
        id: 1,
        holes: 0,
        root: AggregateRoot::new(),
    };
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let mut loaded = uow.get::<Card>(&1).await.unwrap();
    assert_eq!(
        [&new, &loaded, &new.stored_copy()].map(|card| card.root.is_new()),
        [true, false, false]
    );

    loaded.holes += 1;
    loaded.raise(Punched {});
    let mut copy = loaded.stored_copy();
    assert!(copy == loaded && copy != new);
    assert_eq!(
        [&loaded, &copy].map(|card| card.root.pending().count()),
        [1, 0]
    );
    assert!(matches!(
        uow.save(&mut copy).await,
        Err(Error::NotCommitted { .. })
    ));
}
