//! Early messages, and operators who move their streams.

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_runtime::sequences::StreamFilter;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, consumer_options, on_each_database};
use time::OffsetDateTime;

use crate::support::*;

on_each_database!(
    #[ci(all)]
    a_dead_early_message_continues_after_its_predecessor,
    #[mysql]
    a_failed_handler_does_not_advance_its_stream,
    #[slow]
    a_long_backlog_follows_its_missing_message,
    #[ci(all)]
    an_operator_passes_a_gap,
    #[ci(all)]
    streams_are_listed_in_pages,
    #[ci(all)]
    a_renamed_consumer_keeps_its_streams,
);

async fn a_dead_early_message_continues_after_its_predecessor<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    // Other dead letters leave their lane with this policy.
    let policy = RetryPolicy::new().max_attempts(1).on_dead(OnDead::Continue);
    let instance = Instance::start(&fixture.outbox, "ledger", consumer_options().retry(policy));
    instance.deliver_numbers(&[3, 2]).await;
    fixture.wait_for(DEAD, 2).await;
    let causes =
        [3, 2].map(|number| format!("number {number} is early, because its stream waits for 1"));
    assert_causes(&fixture, &[&causes[0], &causes[1]]).await;
    assert_eq!(fixture.number(INBOX).await, 0);
    let health = instance.running.consumer.health();
    eventually!(health.get().to_string().contains("is early"));

    instance.deliver_numbers(&[1]).await;
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(applied(&fixture).await, [1, 2, 3]);
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_lane", 0)
        .await;
    assert_eq!(instance.stop().await.dead, 2);
}

async fn a_failed_handler_does_not_advance_its_stream<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    instance.deliver_numbers(&[1, 3]).await;
    // The commit fails on this index.
    fixture
        .run_sql("CREATE UNIQUE INDEX one_effect ON outbox_message (event_type)")
        .await;
    // Those behind the failed one are checked when they leave the lane of their aggregate.
    instance.deliver_numbers(&[2, 5, 4]).await;
    assert_eq!(fixture.number(PARKED).await, 4);
    assert_eq!(fixture.number("SELECT number FROM inbox_sequence").await, 1);

    fixture.drop_index("one_effect", "outbox_message").await;
    fixture.requeue(ParkedFilter::new().parked()).await;
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(applied(&fixture).await, [1, 2, 3, 4, 5]);
    instance.stop().await;
}

async fn a_long_backlog_follows_its_missing_message<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    instance
        .deliver_numbers(&Vec::from_iter((1..=40).rev()))
        .await;
    // These arrive while the others are handled.
    instance.deliver_numbers(&Vec::from_iter(41..=50)).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_lane", 0)
        .await;
    assert_eq!(applied(&fixture).await, Vec::from_iter(1..=50));
    instance.stop().await;
}

async fn an_operator_passes_a_gap<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    instance.deliver_numbers(&[1, 3, 5, 6, 8]).await;
    let operations = fixture.outbox.operations();
    let plan = operations
        .set_sequence("ledger", "a", 4, Mode::DryRun)
        .await
        .unwrap();
    assert_eq!((plan.previous, plan.passed, plan.next), (Some(1), 1, 1));
    assert_eq!(fixture.number("SELECT number FROM inbox_sequence").await, 1);

    assert_eq!(
        operations
            .set_sequence("ledger", "a", 4, Mode::Apply(note()))
            .await
            .unwrap(),
        plan
    );
    fixture.wait_for(PARKED, 2).await;
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(applied(&fixture).await, [1, 5, 6]);
    assert_causes(&fixture, &["number 3 is late", "number 8 is early"]).await;
    let audit = fixture
        .outbox
        .operations()
        .audit(OffsetDateTime::UNIX_EPOCH, None, 10)
        .await
        .unwrap();
    let audit = Vec::from_iter(audit.iter().map(|run| (&*run.action, &*run.reason)));
    assert_eq!(audit, [("set_sequence", "stream a from 1 to 4: ticket 17")]);

    for (consumer, stream) in [("ledger", "b"), ("board", "a")] {
        let result = operations
            .set_sequence(consumer, stream, 1, Mode::Apply(note()))
            .await;
        assert!(
            matches!(result, Err(OperationError::NotFound(_))),
            "{result:?}"
        );
    }
    instance.stop().await;
}

async fn streams_are_listed_in_pages<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    let messages = [("a", 1), ("a b", 17), ("a b", 4), ("ab", 1), ("ab", 3)];
    instance
        .deliver(messages.map(|(stream, number)| changed(stream, number)))
        .await;
    instance.stop().await;
    let operations = fixture.outbox.operations();
    let all = StreamFilter::new;
    let list = async |filter, limit| {
        let streams = operations
            .list_sequences(&filter, limit)
            .await
            .unwrap()
            .into_iter();
        Vec::from_iter(streams.map(|one| (one.stream, one.number, one.waiting, one.first_waiting)))
    };
    let expected = [
        ("a".to_owned(), Some(1), 0, None),
        ("a%20b".to_owned(), None, 2, Some(4)),
        ("ab".to_owned(), Some(1), 1, Some(3)),
    ];
    assert_eq!(list(all(), 10).await, expected);
    assert_eq!(list(all().waiting(), 10).await, expected[1..]);
    assert_eq!(list(all().after("ledger", "a"), 1).await, expected[1..2]);
    assert_eq!(
        list(all().consumer("ledger").stream("ab"), 10).await,
        expected[2..]
    );
    assert_eq!(list(all().consumer("board"), 10).await, []);
    assert!(matches!(
        operations.list_sequences(&all(), 0).await,
        Err(OperationError::Invalid(_))
    ));
}

async fn a_renamed_consumer_keeps_its_streams<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    instance.deliver_numbers(&[1, 3, 5]).await;
    instance.stop().await;

    let instance = Instance::start(&fixture.outbox, "journal", without_retries());
    instance.deliver_numbers(&[1, 2]).await;
    fixture.wait_for(PARKED, 1).await;
    let change = fixture
        .outbox
        .operations()
        .set_sequence("journal", "a", 4, Mode::Apply(note()))
        .await
        .unwrap();
    assert_eq!((&*change.consumer, change.previous), ("journal", Some(3)));
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(applied(&fixture).await, [1, 2, 3, 5]);
    assert_eq!(instance.stop().await.late, 1);
}
