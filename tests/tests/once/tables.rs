//! The retention and the prefix of keys.

use std::time::Duration;

use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_tests::bank::BankDb;
use outbox_tests::{Fixture, on_each_database};

use crate::steps::{create_account, deposit, request, stored};

on_each_database!(
    #[ci(all)]
    retention_removes_old_keys,
    #[slow]
    a_prefix_separates_the_keys,
);

const DAY: Duration = Duration::from_secs(24 * 3_600);

async fn retention_removes_old_keys<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let outbox = &fixture.outbox;
    for text in ["1", "2", "3", "4", "5", "6"] {
        deposit(outbox, &request(text)).await.unwrap();
    }
    // The answer 1 is 10 days old, and the answer 5 is 2 days old.
    let day = match DB::NAME {
        "SQLite" => "86400000",
        _ => "interval '1 day'",
    };
    let days = "(12 - 2 * CAST(answer AS integer))";
    let age = format!("UPDATE outbox_request SET claimed_at = claimed_at - {days} * {day}");
    fixture.run_sql(&age).await;

    let at_least = Retention::new().requests(Keep::for_age(DAY).at_least(4));
    let cleaner = Cleaner::new(outbox.clone(), at_least.archive()).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().requests, 2);
    let retention = Retention::for_age(30 * DAY).requests(Keep::for_age(DAY));
    let retention = retention.chunk(2).pause(Duration::ZERO);
    let estimate = outbox
        .operations()
        .purge(retention.clone(), Mode::DryRun, &mut |_| ())
        .await;
    assert_eq!(estimate.unwrap().requests, 3);
    let cleaner = Cleaner::new(outbox.clone(), retention).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().requests, 3);
    assert_eq!(deposit(outbox, &request("6")).await.unwrap(), 6);
    assert_eq!(deposit(outbox, &request("5")).await.unwrap(), 7);
}

async fn a_prefix_separates_the_keys<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let other = Outbox::builder("other", fixture.pool.clone()).prefix("other_");
    let other = other.build().unwrap();
    other.migrate().await.unwrap();
    for _ in 0..2 {
        assert_eq!(deposit(&fixture.outbox, &request("k")).await.unwrap(), 1);
        assert_eq!(deposit(&other, &request("k")).await.unwrap(), 2);
    }
    assert_eq!(stored(&fixture).await, [2, 1, 1]);
}
