//! What takes long on purpose: running jobs, and the queues of rate limits.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::Serialize;

use super::Status;
use crate::handler::HandlerRegistration;
use crate::store::{
    ConsumerList, Driver, RunningMessage, Session, SqlResult, from_millis, millis_of_time,
};

/// The time after which `parked_summary.sql` counts a due message as overdue.
const OVERDUE_AFTER: Duration = Duration::from_mins(1);

/// An external call whose messages wait for its rate limit, in the [`Status`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct RateQueue {
    /// The name of the call.
    pub call: String,
    /// The time until the last turn.
    pub wait: Duration,
}

impl Status {
    /// Lists the running messages, which have stored names, and leaves those that are on time out of what is late.
    pub(super) fn add_running(&mut self, mut running: Vec<RunningMessage>, list: &ConsumerList) {
        let mut seen = BTreeSet::new();
        running.retain(|one| seen.insert((one.consumer.clone(), one.message_id)));
        for one in &mut running {
            one.consumer = list.names.shown(&one.consumer).to_owned();
        }
        let waits_for_job =
            |age: Option<_>| age.is_some_and(|age| running.iter().any(|one| one.holds_back(age)));
        if self.follows_readers && waits_for_job(self.relay.oldest_age) {
            self.relay.oldest_age = None;
        }
        let own = self.readers.iter().position(|one| self.is_own(one));
        if let Some(reader) = own.and_then(|index| self.readers.get_mut(index)) {
            reader.waits_for_job = waits_for_job(reader.oldest_age);
        }
        // Others see a parked message as due until its handler commits.
        let parked = running
            .iter()
            .filter(|one| one.call.is_none() && one.event_age.is_none());
        for one in parked.filter(|one| one.running_for > OVERDUE_AFTER) {
            if let Some(consumer) = self.consumers.iter_mut().find(|it| it.name == one.consumer) {
                consumer.parked.stalled = consumer.parked.stalled.saturating_sub(1);
            }
        }
        self.running = running;
    }

    pub(super) async fn read_rate_queues(
        &mut self,
        store: &dyn Driver,
        connection: &mut dyn Session,
        list: &ConsumerList,
    ) -> SqlResult<()> {
        let mut parked = self.consumers.iter().filter(|one| one.parked.total > 0);
        if !parked
            .any(|one| HandlerRegistration::may_have_rate_limit(list, list.names.stored(&one.name)))
        {
            return Ok(());
        }
        for (call, last_turn) in store.last_turns(connection).await? {
            let wait =
                from_millis(last_turn.unwrap_or_default() / 1_000 - millis_of_time(self.read_at));
            if !wait.is_zero() {
                self.rate_queues.push(RateQueue { call, wait });
            }
        }
        Ok(())
    }
}
