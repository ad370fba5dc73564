//! Whether a message shares its commit. It has no I/O.
//!
//! A handler shares only after it has committed a change that could have been shared. So one with its own SQL, or with
//! effects only outside of the database, always claims its key before it is called.
//!
//! A message shares its commit if all of this holds:
//!
//! - **There is a backlog**: messages of at least three times as many aggregates as `concurrency`.
//! - **The handler is simple.** It loads at most 50 rows by id, changes the own rows of at most eight aggregates, and
//!   raises at most 50 events with 64 KiB in total. It removes nothing, and its tables have no trigger that runs a
//!   statement. A trigger for the version needs `WHEN (NEW.version = OLD.version)`.
//! - **Its earlier messages were simple too.** For each one that was not, has failed or was a duplicate, four more get
//!   their own transaction. For each one that a shared commit had to leave out, 64 do.
//! - **The message needs no other check.** That excludes parked, replayed and republished messages, ticks, sagas,
//!   `after`, `sequence` and `expires_after`.
//! - **The settings allow it**: PostgreSQL at `READ COMMITTED`, no `batch`, several slots for each consumer, a pool of at
//!   least `concurrency` + 3, and no database setting for tenants.

use std::collections::BTreeMap;
use std::ptr;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use tokio::time::Instant;

use crate::domain::Metadata;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::limits::{AllSlots, count_down};
use crate::inbox::prechecks::needs_prechecks;
use crate::lock::lock;
use crate::unit_of_work::Footprint;

/// The connections of reader and committer, and one for all other tasks.
const SPARE_CONNECTIONS: usize = 3;
/// A backlog has this number of lanes for each permit. With fewer, transactions side by side need fewer round trips.
const BACKLOG_LANES: usize = 3;
/// A backlog lasts this much longer, because each shared commit closes many lanes at once.
const BACKLOG_LINGERS: Duration = Duration::from_millis(100);
/// The debt for a message that could not share. So a handler stops if that applies to more than a fifth.
const DEBT_ALONE: usize = 4;
/// The debt for a message that has failed a shared commit, which costs about a dozen transactions.
const DEBT_REFUSED: usize = 64;
const MAX_DEBT: usize = 1_024;

pub(crate) struct Choice {
    /// For each handler that may share, by the address of its registration: the number of shareable changes that it must
    /// first commit alone.
    debts: BTreeMap<usize, AtomicUsize>,
    backlog_lanes: usize,
    backlog_until: Mutex<Instant>,
    has_ended: AtomicBool,
}

impl Choice {
    pub(super) fn new(context: &Context, slots: &AllSlots) -> Option<Self> {
        let (options, concurrency) = (&context.options, context.connections.concurrency);
        let has_setting = context
            .service
            .tenants
            .is_some_and(|all| all.setting_for(None).is_some());
        let is_possible = options.batch.is_none()
            && !options.has_test_broker
            && !has_setting
            && slots.for_each_consumer() > 1
            && concurrency.saturating_add(SPARE_CONNECTIONS)
                <= context.store().max_connections() as usize;
        let handlers = context
            .handlers
            .all()
            .filter(|&one| is_possible && is_ordinary(one));
        let debts = BTreeMap::from_iter(handlers.map(|one| (address(one), AtomicUsize::new(1))));
        (!debts.is_empty()).then(|| Self {
            debts,
            backlog_lanes: concurrency.saturating_mul(BACKLOG_LANES),
            backlog_until: Mutex::new(Instant::now() + options.timers.backlog_margin),
            has_ended: AtomicBool::new(false),
        })
    }

    pub(crate) fn allows(
        &self,
        handler: Handler,
        metadata: &Metadata,
        open_lanes: impl FnOnce() -> usize,
    ) -> bool {
        self.trusts(handler) && !needs_prechecks(metadata) && self.has_backlog(open_lanes())
    }

    pub(super) fn trusts(&self, handler: Handler) -> bool {
        let debt = self.debts.get(&address(handler));
        debt.is_some_and(|debt| debt.load(Ordering::Relaxed) == 0)
            && !self.has_ended.load(Ordering::Relaxed)
    }

    fn has_backlog(&self, open_lanes: usize) -> bool {
        let (mut until, now) = (lock(&self.backlog_until), Instant::now());
        if open_lanes >= self.backlog_lanes {
            *until = (now + BACKLOG_LINGERS).max(*until);
        }
        now < *until
    }

    /// Records a commit in a transaction of its own.
    pub(crate) fn committed(&self, handler: Handler, footprint: Footprint) {
        match (footprint, self.debts.get(&address(handler))) {
            (Footprint::Shareable, Some(debt)) => drop(count_down(debt)),
            (Footprint::Exclusive, _) => self.was_alone(handler),
            _ => {}
        }
    }

    /// Records a message for which sharing is of no use, such as one with a version conflict.
    pub(crate) fn was_alone(&self, handler: Handler) {
        self.add_debt(handler, DEBT_ALONE);
    }

    pub(crate) fn was_refused(&self, handler: Handler) {
        self.add_debt(handler, DEBT_REFUSED);
    }

    fn add_debt(&self, handler: Handler, more: usize) {
        if let Some(debt) = self.debts.get(&address(handler)) {
            let _ = debt.fetch_update(Ordering::Relaxed, Ordering::Relaxed, |debt| {
                Some(MAX_DEBT.min(debt + more))
            });
        }
    }

    /// No handler shares any more.
    pub(super) fn end(&self) {
        self.has_ended.store(true, Ordering::Relaxed);
    }
}

fn is_ordinary(handler: Handler) -> bool {
    let registration = handler.registration;
    #[cfg(feature = "sequences")]
    if registration.check().is_some() {
        return false;
    }
    !handler.shares_statements()
        && registration.after.is_none()
        && registration.saga_key().is_none()
}

fn address(handler: Handler) -> usize {
    ptr::from_ref(handler.registration).addr()
}
