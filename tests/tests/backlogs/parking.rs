//! At another broker, the group has one position, so a backlog is parked.

use outbox_tests::{postgres, quick};

use super::*;

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn others_pass_a_backlog_that_is_parked() {
        let mut shop = Shop::new(postgres().await);
        // This broker delivers one event of each account at a time, and a backlog needs more than 64 deliveries. The first
        // ones are not parked, because they already wait for a slot.
        shop.accounts = ROWS / 3 + 1;
        shop.paces.millis[0].store(500, SeqCst);
        shop.commit(ROWS, 20).await;
        let app = App::new(shop.fixture.outbox.clone())
            .without_table_check::<outbox_tests::bank::Account>()
            .select_consumers(|name| ALL.contains(&name))
            .broker(InProcessBroker::new())
            .relay_options(quick())
            .consumer_options(separating_after(500))
            .state(Arc::clone(&shop.paces));
        let app = app.start().await.unwrap();
        shop.wait_for_others().await;
        // A handler that waits for a permit would keep its message locked.
        shop.paces.imports.close();
        shop.fixture.age_parked(Duration::from_mins(2)).await;
        let status = shop.fixture.outbox.status().await.unwrap();
        let findings = status.findings(Duration::from_mins(1));
        let late = findings.iter().find(|one| one.code == "late_consumer");
        assert!(
            late.is_some_and(|one| one.problem.starts_with(IMPORTS)),
            "{findings:?}"
        );
        assert!(
            findings.iter().all(|one| one.code != "stalled"),
            "{findings:?}"
        );
        shop.finish().await;
        app.shutdown().await.unwrap();
    }
}
