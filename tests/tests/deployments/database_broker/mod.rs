//! Delivery with only the database.

mod history;
mod new_handlers;
#[cfg(feature = "all-tests")]
mod paging;
mod readers;
#[cfg(feature = "all-tests")]
mod reading;
#[cfg(feature = "all-tests")]
mod startup;
#[cfg(feature = "brokers")]
mod suite;

#[cfg(feature = "all-tests")]
#[path = ""]
mod slow {
    mod moves;
}

use std::time::Duration;

use outbox_runtime::inspect::ReaderStatus;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;

async fn readers<DB: Backend>(outbox: &Outbox<DB>) -> Vec<ReaderStatus> {
    outbox.status().await.unwrap().readers
}

/// Waits until the positions of all shards have passed all events.
async fn drained<DB: Backend>(outbox: &Outbox<DB>) {
    eventually!({
        let status = outbox.status().await.unwrap();
        let mut positions = status.shards.windows(2);
        status.relay.pending == 0 && positions.all(|pair| pair[0].position == pair[1].position)
    });
}

/// Removes all events that retention may remove, and returns their number.
async fn remove_events<DB: Backend>(outbox: &Outbox<DB>) -> u64 {
    // An event must be older than the step.
    tokio::time::sleep(Duration::from_millis(5)).await;
    let retention = Retention::new().outbox(Keep::for_age(Duration::ZERO));
    let cleaner = Cleaner::new(outbox.clone(), retention).unwrap();
    cleaner.clean_once().await.unwrap().outbox
}
