//! A run of a unique job finishes the jobs of its key that were parked when it began.

use super::*;

on_each_database!(
    #[ci(all)]
    a_burst_needs_two_runs,
    #[slow(mysql)]
    a_burst_of_several_pages_needs_two_runs,
    #[ci(all)]
    a_cancelled_run_finishes_no_other_job,
    a_failed_run_finishes_no_other_job,
    tenants_do_not_share_a_unique_key,
    #[ci(all)]
    jobs_from_other_lanes_are_merged_too,
);

async fn merge_burst<DB: TestDatabase>(fixture: Fixture<DB>, burst: i64) {
    let runs = Runs::new();
    let _workers = [(); 2].map(|()| worker(&fixture.outbox, "queue.merged", &runs));
    raise(&fixture.outbox, "a", 0..1).await;
    runs.wait_for_starts(1).await;
    raise(&fixture.outbox, "a", 0..burst).await;
    fixture.wait_for(PARKED, burst + 1).await;
    runs.finishes.add_permits(1);
    runs.wait_for_starts(2).await;
    // The second run has begun before this change.
    raise(&fixture.outbox, "a", -1..0).await;
    fixture.wait_for(PARKED, burst + 1).await;
    runs.finish_all();
    fixture.wait_for(HANDLED, burst + 2).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_lane", 0)
        .await;
    let numbers = runs.numbers();
    assert_eq!((numbers.len(), numbers[2]), (3, -1));
    assert_eq!(runs.seen.lock().unwrap().most_of_one, 1);
}

async fn a_burst_needs_two_runs<DB: TestDatabase>(fixture: Fixture<DB>) {
    merge_burst(fixture, 30).await;
}

async fn a_burst_of_several_pages_needs_two_runs<DB: TestDatabase>(fixture: Fixture<DB>) {
    merge_burst(fixture, 2_500).await;
}

async fn a_cancelled_run_finishes_no_other_job<DB: TestDatabase>(fixture: Fixture<DB>) {
    let runs = Runs::new();
    let _worker = renewing_worker(&fixture.outbox, "queue.merged", &runs);
    let jobs = fixture
        .outbox
        .jobs::<merged>(MessageContext::new(), 7)
        .unwrap();
    let mut ids = Vec::new();
    for number in 1..=4 {
        ids.push(jobs.enqueue(asked("a", number)).await.unwrap());
        fixture.wait_for(PARKED, number).await;
        runs.wait_for_starts(1).await;
    }
    runs.finishes.add_permits(1);
    runs.wait_for_starts(2).await;
    assert_eq!(
        jobs.cancel(ids[1]).await.unwrap(),
        Some(CancelOutcome::Stopping)
    );
    runs.wait_for_starts(3).await;
    runs.finish_all();
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(runs.numbers(), [1, 2, 3]);
    let last = jobs.get(ids[3]).await.unwrap().unwrap();
    assert_eq!((last.state, last.result), (JobState::Done, None));
}

async fn a_failed_run_finishes_no_other_job<DB: TestDatabase>(fixture: Fixture<DB>) {
    let runs = Runs::new();
    let _worker = worker(&fixture.outbox, "queue.merged", &runs);
    raise(&fixture.outbox, BROKEN, 0..4).await;
    fixture.wait_for(PARKED, 4).await;
    for attempts in 1..=3 {
        let failed = format!("SELECT count(*) FROM outbox_parked_lane WHERE attempts = {attempts}");
        fixture.wait_for(&failed, 1).await;
        fixture.make_due().await;
    }
    assert_eq!(runs.starts().len(), 3);
    assert_eq!(
        (fixture.number(PARKED).await, fixture.number(HANDLED).await),
        (4, 0)
    );
}

async fn tenants_do_not_share_a_unique_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = with_tenants(&fixture);
    let runs = Runs::new();
    let _worker = worker(&outbox, "queue.merged", &runs);
    for tenant in ["blue", "green"] {
        raise_as(&outbox, of_tenant(tenant), [asked("a", 0)]).await;
    }
    eventually!(runs.running() == 2);
}

/// The previous release parks each job in the lane of its aggregate.
async fn jobs_from_other_lanes_are_merged_too<DB: TestDatabase>(fixture: Fixture<DB>) {
    let runs = Runs::new();
    let _worker = worker(&fixture.outbox, "queue.merged", &runs);
    raise(&fixture.outbox, "a", 0..1).await;
    runs.wait_for_starts(1).await;
    raise(&fixture.outbox, "a", 1..6).await;
    fixture.wait_for(PARKED, 6).await;
    let old = "INSERT INTO outbox_parked_lane (consumer, lane, waits_for) VALUES ('queue.merged', 'old', 'operator');
               UPDATE outbox_parked_message SET lane = 'old' WHERE call_id IS NULL;
               UPDATE outbox_parked_lane SET waits_for = 'program', event_type = 'queue.asked', schema_version = 1,
                   failed_release = '' WHERE lane = 'old'";
    fixture.run_sql(old).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_lane", 1)
        .await;
    assert_eq!((fixture.number(PARKED).await, runs.starts().len()), (6, 1));
    runs.finish_all();
    fixture.wait_for(HANDLED, 6).await;
    assert_eq!(runs.starts().len(), 2);
}
