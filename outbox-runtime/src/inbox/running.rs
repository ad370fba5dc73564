//! Stores the long runs of this instance, so that operators and other instances see them.
//!
//! From outside, a job that runs for an hour looks like a message that is stuck, or like one whose process has crashed. A row
//! for each running message would double the commits, so only those that have been running for 5 s are stored.

use std::collections::{BTreeMap, BTreeSet};

use uuid::Uuid;

use super::context::Context;
use crate::domain::MessageId;
use crate::service::{store_read, store_write};
use crate::store::{Error, RunningMessage};

const STORING: &str = "storing the running messages";
/// Maximum number of calls that an instance stores, the oldest first.
const MAX_CALLS: usize = 100;

/// The long runs that this instance knows.
#[derive(Default)]
pub(super) struct Running {
    /// Its own, and the stored ones of the others.
    pub(super) all: Vec<RunningMessage>,
    /// Whether the table may have rows of this instance.
    has_rows: bool,
}

impl Running {
    /// Runs no statement unless a run is long or has ended, or `needs_others`. After an error, it has the own runs.
    pub(super) async fn update(
        &mut self,
        context: &Context,
        instance: Uuid,
        needs_others: bool,
    ) -> Result<(), Error> {
        let (service, mut calls, mut own) = (&context.service, 0, BTreeMap::new());
        for (running_for, run) in service.long_runs.list() {
            calls += usize::from(run.call.is_some());
            let message = RunningMessage {
                consumer: run.consumer.to_owned(),
                message_id: run.message_id,
                event_type: run.event_type.to_owned(),
                call: run.call.map(str::to_owned),
                process: String::new(),
                running_for,
                is_on_time: running_for < run.on_time_for,
                instance,
                event_age: None,
            };
            if run.call.is_none() || calls <= MAX_CALLS {
                own.insert((run.consumer, run.message_id), (message, run.occurred_at));
            }
        }
        let own = Vec::from_iter(own.into_values());
        self.all = own.iter().map(|(message, _)| message.clone()).collect();
        if own.is_empty() && !self.has_rows && !needs_others {
            return Ok(());
        }
        let stored = store_read!(service, STORING, running_messages())?;
        let (stored, others): (Vec<_>, Vec<_>) =
            stored.into_iter().partition(|one| one.instance == instance);
        let has_changed = identities(&stored) != identities(&self.all);
        self.all.extend(others);
        if has_changed {
            self.has_rows = true;
            store_write!(service, STORING, store_running(instance, &own))?;
        }
        self.has_rows = !own.is_empty();
        Ok(())
    }
}

/// Whether an instance with a valid lease has been running one of these messages for some seconds. `false` if that can't be read.
pub(super) async fn is_listed(context: &Context, consumer: &str, ids: &[MessageId]) -> bool {
    let all = store_read!(
        context.service,
        "reading the running messages",
        running_messages()
    );
    let mut all = all.iter().flatten();
    all.any(|run| run.consumer == consumer && ids.contains(&run.message_id))
}

fn identities(all: &[RunningMessage]) -> BTreeSet<(&str, Uuid, bool)> {
    let identities = all
        .iter()
        .map(|one| (&*one.consumer, one.message_id.as_uuid(), one.is_on_time));
    identities.collect()
}
