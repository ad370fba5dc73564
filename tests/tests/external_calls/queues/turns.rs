//! In which order the jobs of a queue start.

use super::*;

on_each_database!(
    #[ci(all)]
    a_newcomer_gets_the_next_free_slot,
    #[slow(mysql)]
    a_newcomer_passes_ten_thousand_jobs,
    one_aggregate_does_not_keep_its_slot,
    a_newcomer_passes_a_backlog_behind_a_rate_limit,
    #[ci(all)]
    each_key_starts_once_in_a_round,
    #[ci(all)]
    an_urgent_job_starts_first_within_its_key,
    tenants_take_turns_without_an_argument,
    one_broken_customer_opens_no_circuit,
    #[ci(all)]
    a_lane_without_its_key_gets_it_before_its_start,
);

async fn pass_backlog<DB: TestDatabase>(fixture: Fixture<DB>, name: &'static str, backlog: i64) {
    let runs = Runs::new();
    let _worker = worker(&fixture.outbox, name, &runs);
    raise(&fixture.outbox, "large", 0..backlog).await;
    runs.wait_for_starts(2).await;
    raise(&fixture.outbox, "small", 0..1).await;
    fixture.wait_for(PARKED, backlog + 1).await;
    assert_eq!(runs.starts().len(), 2);
    runs.finishes.add_permits(1);
    runs.wait_for_starts(3).await;
    assert_eq!(runs.starts()[2].0, "small");
}

async fn a_newcomer_gets_the_next_free_slot<DB: TestDatabase>(fixture: Fixture<DB>) {
    pass_backlog(fixture, "queue.fair", 150).await;
}

async fn a_newcomer_passes_ten_thousand_jobs<DB: TestDatabase>(fixture: Fixture<DB>) {
    pass_backlog(fixture, "queue.fair", 10_000).await;
}

async fn a_newcomer_passes_a_backlog_behind_a_rate_limit<DB: TestDatabase>(fixture: Fixture<DB>) {
    pass_backlog(fixture, "queue.paced", 150).await;
}

async fn one_aggregate_does_not_keep_its_slot<DB: TestDatabase>(fixture: Fixture<DB>) {
    let runs = Runs::new();
    let _worker = worker(&fixture.outbox, "queue.ranked", &runs);
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for number in 1..=5 {
        uow.raise_for("Row", 1, number, asked("large", number))
            .unwrap();
    }
    uow.commit().await.unwrap();
    runs.wait_for_starts(1).await;
    raise(&fixture.outbox, "small", 0..1).await;
    fixture.wait_for(PARKED, 6).await;
    runs.finish_all();
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(runs.numbers(), [1, 0, 2, 3, 4, 5]);
}

/// Starts one job of the customer `b`, which has the only slot while the others are parked.
async fn order_of<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    events: Vec<Asked>,
) -> Vec<(String, i64)> {
    let runs = Runs::new();
    let _worker = worker(&fixture.outbox, "queue.ranked", &runs);
    raise(&fixture.outbox, "b", 0..1).await;
    runs.wait_for_starts(1).await;
    let count = i64::try_from(events.len()).unwrap();
    raise_as(&fixture.outbox, MessageContext::new(), events).await;
    fixture.wait_for(PARKED, count + 1).await;
    runs.finish_all();
    fixture.wait_for(PARKED, 0).await;
    runs.starts().split_off(1)
}

async fn each_key_starts_once_in_a_round<DB: TestDatabase>(fixture: Fixture<DB>) {
    let events = "aaaabbcdd"
        .chars()
        .map(|customer| asked(&customer.to_string(), 0));
    let starts = order_of(&fixture, events.collect()).await;
    assert_eq!(
        String::from_iter(starts.into_iter().map(|start| start.0)),
        "cdabdabaa"
    );
}

async fn an_urgent_job_starts_first_within_its_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let events = [0, 7, 255, 1].map(|urgency| Asked {
        urgency,
        ..asked("a", urgency.into())
    });
    let starts = order_of(&fixture, events.into()).await;
    assert_eq!(
        Vec::from_iter(starts.iter().map(|start| start.1)),
        [255, 7, 1, 0]
    );
}

async fn tenants_take_turns_without_an_argument<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = with_tenants(&fixture);
    let runs = Runs::new();
    let _worker = worker(&outbox, "queue.plain", &runs);
    raise_as(
        &outbox,
        of_tenant("blue"),
        (0..20).map(|number| asked("blue", number)),
    )
    .await;
    runs.wait_for_starts(1).await;
    raise_as(&outbox, of_tenant("green"), [asked("green", 0)]).await;
    fixture.wait_for(PARKED, 21).await;
    runs.finishes.add_permits(1);
    runs.wait_for_starts(2).await;
    assert_eq!(runs.starts()[1].0, "green");
}

/// No probe follows in these tests, so an open circuit would stop all jobs.
async fn one_broken_customer_opens_no_circuit<DB: TestDatabase>(fixture: Fixture<DB>) {
    let runs = Runs::new();
    runs.finish_all();
    let _worker = worker(&fixture.outbox, "queue.fair", &runs);
    raise(&fixture.outbox, BROKEN, 0..12).await;
    let failed = "SELECT count(*) FROM outbox_parked_lane WHERE attempts = 1";
    fixture.wait_for(failed, 12).await;
    raise(&fixture.outbox, "sound", 0..3).await;
    fixture.wait_for(HANDLED, 3).await;
    assert_eq!(runs.starts().len(), 15);
}

/// The previous release parks lanes without a key, and so does a program without the job.
async fn a_lane_without_its_key_gets_it_before_its_start<DB: TestDatabase>(fixture: Fixture<DB>) {
    let runs = Runs::new();
    let _worker = worker(&fixture.outbox, "queue.single", &runs);
    raise(&fixture.outbox, "a", 0..1).await;
    runs.wait_for_starts(1).await;
    raise(&fixture.outbox, "a", 1..5).await;
    fixture.wait_for(PARKED, 5).await;
    let waiting = "lane IN (SELECT lane FROM outbox_parked_message WHERE call_id IS NULL)";
    let for_program = ", waits_for = 'program', next_attempt_at = NULL, failed_release = ''";
    for change in ["", for_program] {
        let forget =
            format!("UPDATE outbox_parked_lane SET queue_key = '-'{change} WHERE {waiting}");
        fixture.run_sql(&forget).await;
        let with_key =
            "SELECT count(*) FROM outbox_parked_lane WHERE queue_key = 'a' AND waits_for = 'retry'";
        fixture.wait_for(with_key, 5).await;
    }
    assert_eq!(runs.starts().len(), 1);
    runs.finish_all();
    fixture.wait_for(HANDLED, 5).await;
    assert_eq!(runs.seen.lock().unwrap().most_of_one, 1);
}
