//! At another broker, the group has one position, so a backlog is parked.

use outbox_tests::{on_each_database, quick};

use super::*;

on_each_database!(others_pass_a_backlog_that_is_parked);

async fn others_pass_a_backlog_that_is_parked<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    shop.paces.millis[0].store(500, SeqCst);
    shop.commit(ROWS, 20).await;
    let app = crate::app(&shop.fixture.outbox, "")
        .select_consumers(|name| ALL.contains(&name))
        .broker(InProcessBroker::new())
        .relay_options(quick())
        .consumer_options(separating_after(200))
        .state(Arc::clone(&shop.paces));
    let app = app.start().await.unwrap();
    shop.wait_for_others().await;
    // Only the first half may finish, and it gives the consumer a rate.
    shop.paces.millis[0].store(0, SeqCst);
    let (outbox, max_age) = (&shop.fixture.outbox, Duration::from_mins(1));
    eventually!(shop.lacking(IMPORTS).await == ROWS as usize / 2);
    eventually!({
        let status = outbox.status().await.unwrap();
        let mut all = status.consumers.iter();
        all.any(|one| one.name == IMPORTS && one.per_second >= 2.0)
    });
    shop.fixture.age_parked(Duration::from_mins(2)).await;
    let findings = outbox.status().await.unwrap().findings(max_age);
    let late = findings
        .iter()
        .find(|one| one.code == "late_consumer")
        .unwrap();
    assert!(late.problem.starts_with(IMPORTS), "{findings:?}");
    assert!(
        findings.iter().all(|one| one.code != "stalled"),
        "{findings:?}"
    );
    shop.finish().await;
    app.shutdown().await.unwrap();
}
