//! The reads of operators stay small on large tables, and report what they left out.

use std::time::Duration;

use outbox_runtime::Outbox;
use outbox_runtime::dead_letters::{OperatorAction, ParkedFilter, ParkedId};
use outbox_runtime::inspect::{EventFilter, PublishState, Services};
use outbox_runtime::operations::Mode;
use outbox_runtime::saga::SagaFilter;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::postgres::PgPoolOptions;
use sqlx::{PgPool, Postgres};

use crate::rows::{ago, numbers, park, parking, uuid};

on_each_database!(
    no_page_skips_a_message_that_was_parked_together_with_another,
    only_the_dry_run_of_a_bounded_filter_ends_early,
);

/// One published event in each second. Five have the same aggregate and correlation id.
fn events<DB: TestDatabase>(number: u32) -> String {
    format!(
        "INSERT INTO outbox_message (shard, event_type, aggregate_type, aggregate_id, correlation_id, occurred_at, payload)
         SELECT n % 64, 'Type' || (n % 2), 'Order', 'order-' || (n / 5), 'request-' || (n / 5), {}, '{{}}' FROM {};
         UPDATE outbox_shard SET position = {number}",
        ago::<DB>(&format!("{number} - n")),
        numbers::<DB>(number),
    )
}

/// The ids of all pages.
async fn paged<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    filter: &ParkedFilter,
    limit: u32,
) -> Vec<i64> {
    let (mut ids, mut after) = (Vec::new(), None);
    loop {
        let dead_letters = fixture.outbox.dead_letters();
        let page = dead_letters.list(filter, after, limit).await.unwrap();
        ids.extend(page.messages.iter().map(|message| message.id.number()));
        after = page.next;
        if after.is_none() {
            return ids;
        }
    }
}

async fn no_page_skips_a_message_that_was_parked_together_with_another<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&events::<DB>(9)).await;
    park(&fixture, "mail", "true").await;
    // The instance with the message 8 has created the lane, and then the one with the message 2 has committed.
    let race = "UPDATE outbox_parked_message SET lane = 'lane-8' WHERE id = 2;
        DELETE FROM outbox_parked_lane WHERE lane = 'lane-2'";
    fixture.run_sql(race).await;
    for filter in [ParkedFilter::new(), ParkedFilter::new().consumer("mail")] {
        for limit in 1..=9 {
            let ids = paged(&fixture, &filter, limit).await;
            assert_eq!(ids, [1, 2, 3, 4, 5, 6, 7, 9], "pages of {limit}");
        }
    }
}

async fn only_the_dry_run_of_a_bounded_filter_ends_early<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(&events::<DB>(1_001)).await;
    park(&fixture, "mail", "true").await;
    let analyze = match DB::NAME {
        "MySQL" => "ANALYZE TABLE outbox_parked_lane, outbox_parked_message",
        _ => "ANALYZE",
    };
    fixture.run_sql(analyze).await;
    let (outbox, filter) = (fixture.outbox.operations(), ParkedFilter::new().bounded());
    let (action, mut ignore) = (OperatorAction::Requeue, |_| {});
    let plan = outbox.change_messages(action, filter.clone().into(), Mode::DryRun, &mut ignore);
    let plan = plan.await.unwrap();
    assert_eq!((plan.done, plan.is_partial), (1_000, true));
    assert_eq!(fixture.requeue(filter).await, 1_001);
}

/// The rows and index entries that the only connection of the pool has read.
async fn rows_read(pool: &PgPool) -> i64 {
    Postgres::run_sql(pool, "SELECT pg_stat_force_next_flush()").await;
    let sum = "SELECT ((SELECT sum(seq_tup_read) FROM pg_stat_user_tables)
        + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes))::bigint";
    Postgres::number(pool, sum).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn no_read_scans_a_table_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    let pool = PgPoolOptions::new().max_connections(1);
    let pool = pool.connect(&fixture.url).await.unwrap();
    let rows = format!(
        "{}; {};
         INSERT INTO outbox_journal (instance, from_position, to_position, messages, published_at)
         SELECT {}, id, id, 1, occurred_at FROM outbox_message;
         INSERT INTO inbox_saga (key, saga, id, status, overdue_at)
         SELECT saga || '/' || id, saga, id, 'running', now() + interval '1 day'
         FROM outbox_message, CAST(CASE id WHEN 1 THEN 'rare' ELSE 'frequent' END AS text) AS saga;
         SET random_page_cost = 1.1; ANALYZE",
        events::<Postgres>(8_000),
        parking("mail", "id % 2 = 0"),
        uuid::<Postgres>("00000000-0000-0000-0000-000000000001"),
    );
    Postgres::run_sql(&pool, &rows).await;
    let outbox = Outbox::new("test", pool.clone()).operations();
    let mut services = Services::new();
    services.add("test", outbox.clone());
    let mut before = rows_read(&pool).await;
    let mut check = async |name: &str| {
        let read = rows_read(&pool).await - before;
        // The smallest table has 4,000 rows.
        assert!((1..2_000).contains(&read), "{name} has read {read} rows");
        before += read;
    };

    let all = EventFilter::new;
    for filter in [
        all(),
        all().state(PublishState::Pending),
        all().state(PublishState::Published),
        all().state(PublishState::Parked),
        all().correlation_id("request-7"),
    ] {
        let deep = "4000".parse().unwrap();
        outbox.list_events(&filter, Some(&deep), 20).await.unwrap();
        check(&format!("{filter:?}")).await;
    }
    assert_eq!(services.trace("request-7").await.steps.len(), 5);
    check("a trace").await;
    let window = Duration::from_secs(7_200);
    assert_eq!(outbox.activity(window, 6).await.unwrap().len(), 6);
    check("the activity").await;
    let dead = ParkedFilter::new;
    for filter in [
        dead(),
        dead().consumer("mail"),
        dead().aggregate_id("order-1500"),
    ] {
        let page = outbox.list_messages(&filter, Some(ParkedId::new(3_000)), 20);
        assert!(!page.await.unwrap().messages.is_empty());
        check(&format!("{filter:?}")).await;
    }
    outbox
        .show_message(ParkedId::new(9))
        .await
        .unwrap()
        .unwrap();
    check("a message").await;
    let rare = SagaFilter::new().saga("rare");
    assert_eq!(outbox.list_sagas(&rare, None, 20).await.unwrap().len(), 1);
    check("a rare saga").await;
}

mod slow {
    use outbox_runtime::inspect::FoundBy;

    use super::*;
    use crate::find::{listed, trace};

    on_each_database!(
        a_search_without_an_index_names_the_index_that_completes_it,
        a_bounded_search_of_messages_continues_on_the_next_page,
    );

    async fn a_search_without_an_index_names_the_index_that_completes_it<DB: TestDatabase>(
        fixture: Fixture<DB>,
    ) {
        fixture.run_sql(&events::<DB>(210_000)).await;
        let filter = || EventFilter::new().correlation_id("request-1");
        let page = fixture
            .outbox
            .operations()
            .list_events(&filter(), None, 1)
            .await;
        let millis = page.unwrap().events[0].occurred_at.unix_timestamp() * 1_000;
        let (timed, random) = (format!("{millis:012x}70008{:015}", 0), "4".repeat(32));
        for (id, message_id) in [(9, &timed), (10, &random)] {
            let set = format!("message_id = {}", uuid::<DB>(message_id));
            let update = format!("UPDATE outbox_message SET {set} WHERE id = {id}");
            fixture.run_sql(&update).await;
        }
        assert_eq!(trace(&fixture, &timed).await.correlation_id, "request-1");
        let recent = trace(&fixture, "order-30000").await;
        assert_eq!((recent.steps.len(), recent.search_limits.len()), (5, 1));
        let old = || EventFilter::new().aggregate_id("order-2");
        assert_eq!(listed(&fixture, old(), 3).await, [14, 13, 12, 11, 10]);

        let missed = trace(&fixture, &random).await;
        assert_eq!((missed.found_by, missed.search_limits.len()), (None, 2));
        for limit in missed.search_limits {
            assert!(limit.problem.contains("newest 100,000 events"), "{limit}");
            fixture.run_sql(&limit.create_index.unwrap()).await;
        }
        for (id, found_by) in [
            (&*random, FoundBy::MessageId),
            ("order-2", FoundBy::AggregateId),
        ] {
            let trace = trace(&fixture, id).await;
            assert_eq!(trace.found_by, Some(found_by));
            assert_eq!(trace.correlation_id, "request-2");
            assert_eq!(trace.search_limits, []);
        }
        let page = fixture
            .outbox
            .operations()
            .list_events(&old(), None, 9)
            .await
            .unwrap();
        assert_eq!((page.events.len(), page.next), (5, None));
        assert_eq!(listed(&fixture, old(), 2).await, [14, 13, 12, 11, 10]);

        let frequent = "UPDATE outbox_message SET correlation_id = 'import' WHERE id % 20 = 0";
        fixture.run_sql(frequent).await;
        let import = EventFilter::new().correlation_id("import");
        assert_eq!(listed(&fixture, import, 1_000).await.len(), 10_500);
    }

    async fn a_bounded_search_of_messages_continues_on_the_next_page<DB: TestDatabase>(
        fixture: Fixture<DB>,
    ) {
        fixture.run_sql(&events::<DB>(102_000)).await;
        park(&fixture, "mail", "id % 2 = 0").await;
        if DB::NAME == "MySQL" {
            // It has reserved more ids than it has used.
            fixture
                .run_sql("ALTER TABLE outbox_parked_message AUTO_INCREMENT = 1")
                .await;
        }
        park(&fixture, "bill", "id % 2 = 1").await;
        let dead_letters = fixture.outbox.dead_letters();
        let last = ParkedFilter::new().cause("lane-101999.");
        let page = dead_letters.list(&last.clone().bounded(), None, 9).await;
        let page = page.unwrap();
        assert_eq!((page.messages.len(), page.is_partial), (0, true));
        assert_eq!(page.next, Some(ParkedId::new(100_000)));
        assert_eq!(paged(&fixture, &last.clone().bounded(), 9).await, [102_000]);
        let page = dead_letters.list(&last, None, 9).await.unwrap();
        assert_eq!((page.messages.len(), page.is_partial), (1, false));

        let operations = fixture.outbox.operations();
        let preview = operations.preview_messages(OperatorAction::Requeue, last.bounded().into());
        let preview = preview.await.unwrap();
        assert_eq!((preview.selected, preview.is_partial), (0, true));
    }
}
