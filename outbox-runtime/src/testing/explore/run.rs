//! The state of one run of a scenario. An app that the scenario restarts continues with it.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use super::faults::Fault;
use super::values::with_other_times;
use crate::domain::{Message, MessageId};
use crate::fault::{ConsumerName, Plan};
use crate::lock::lock;
use crate::service::{Service, store_read};
use crate::testing::TestError;

tokio::task_local! {
    static CURRENT: Arc<Run>;
}

#[derive(Default)]
pub(in crate::testing) struct Run {
    fault: Option<Fault>,
    pub(super) plan: Arc<Mutex<Plan>>,
    /// Those that have ended.
    pub(super) phases: Mutex<Vec<Phase>>,
    /// What was published or delivered.
    pub(super) messages: Mutex<BTreeMap<MessageId, Message>>,
    pub(super) observed: Mutex<BTreeMap<String, Vec<String>>>,
    /// Milliseconds by which the test's clock is ahead, so that its coarse times differ from those of other runs.
    clock_shift: i64,
    has_started: AtomicBool,
    has_repeated: AtomicBool,
}

/// A part of a scenario. It ends with `handle_all`, before and after `advance`, or with the scenario.
pub(super) struct Phase {
    pub(super) active: BTreeSet<ConsumerName>,
    /// Whether each consumer must catch up at its end. Otherwise, timeouts would rightly change the result.
    pub(super) is_barrier: bool,
}

impl Run {
    pub(super) fn new(fault: Option<Fault>, clock_shift: i64) -> Self {
        let run = Self {
            fault,
            clock_shift,
            ..Self::default()
        };
        match run.fault {
            Some(Fault::Hold { consumer, .. }) => lock(&run.plan).delayed = Some(consumer),
            Some(Fault::Crash(site)) => lock(&run.plan).crash = Some(site),
            _ => {}
        }
        run.apply_hold();
        run
    }

    pub(super) fn scope<F: Future>(
        self: &Arc<Self>,
        scenario: F,
    ) -> impl Future<Output = F::Output> + use<F> {
        CURRENT.scope(Arc::clone(self), scenario)
    }

    /// Gives a migrated service the plan of the current run, if there is one.
    pub(in crate::testing) async fn join(
        service: &Service,
    ) -> Result<Option<Arc<Self>>, TestError> {
        let run = CURRENT.try_with(Arc::clone).ok();
        service
            .fault_plan
            .set(run.as_ref().map(|run| Arc::clone(&run.plan)));
        if let Some(run) = &run
            && !run.has_started.swap(true, Ordering::SeqCst)
        {
            service.test_time.add(run.clock_shift);
            let list = store_read!(service, "reading the list of consumers", consumer_list());
            if list.map_err(TestError::of)?.current().next().is_some() {
                return Err(TestError::new(
                    "an app has already run on this database; create an empty one inside of the scenario",
                ));
            }
        }
        Ok(run)
    }

    pub(in crate::testing) fn record(&self, messages: &[Message]) {
        let mut all = lock(&self.messages);
        for message in messages {
            all.entry(message.metadata.message_id)
                .or_insert_with(|| message.clone());
        }
    }

    pub(super) fn observe(&self, name: &str, value: String) {
        lock(&self.observed)
            .entry(name.to_owned())
            .or_default()
            .push(value);
    }

    pub(super) fn messages_of(&self, event_type: &str) -> Vec<Message> {
        let all = lock(&self.messages);
        all.values()
            .filter(|one| one.metadata.event_type == event_type)
            .cloned()
            .collect()
    }

    pub(super) fn end_phase(&self, is_barrier: bool) {
        let active = mem::take(&mut lock(&self.plan).active);
        lock(&self.phases).push(Phase { active, is_barrier });
        self.apply_hold();
    }

    /// Holds the consumer back if the current phase belongs to the fault.
    pub(super) fn apply_hold(&self) {
        let is_held = self.held_phases_left().is_some();
        lock(&self.plan).is_held = is_held;
    }

    /// The number of phases after the current one for which the consumer stays held.
    pub(super) fn held_phases_left(&self) -> Option<usize> {
        let Some(Fault::Hold { length, from, .. }) = self.fault else {
            return None;
        };
        length.checked_sub(lock(&self.phases).len().checked_sub(from)?)
    }

    pub(in crate::testing) fn held(&self) -> Option<&'static str> {
        let plan = lock(&self.plan);
        plan.delayed.filter(|_| plan.is_held).map(|name| name.shown)
    }

    /// Whether a crash has happened since the last call.
    pub(super) fn take_crash(&self) -> bool {
        mem::take(&mut lock(&self.plan).needs_retry)
    }

    /// Returns the duplicate of the fault once, after its original has occurred.
    pub(super) fn take_duplicate(&self) -> Option<Message> {
        let Some(Fault::Repeat {
            time,
            nth,
            event_type,
        }) = &self.fault
        else {
            return None;
        };
        let mut message = self.messages_of(event_type).into_iter().nth(nth - 1)?;
        if let Some(field) = time {
            message.payload = with_other_times(&message.payload).remove(field)?;
        }
        (!self.has_repeated.swap(true, Ordering::SeqCst)).then_some(message)
    }

    /// Whether the run has reached its fault.
    pub(super) fn had_fault(&self) -> bool {
        match self.fault {
            Some(Fault::Hold { from, .. }) => from < lock(&self.phases).len(),
            Some(Fault::Repeat { .. }) => self.has_repeated.load(Ordering::SeqCst),
            Some(Fault::Crash(_)) => lock(&self.plan).crash.is_none(),
            None => false,
        }
    }
}
