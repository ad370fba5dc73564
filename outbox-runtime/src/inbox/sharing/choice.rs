//! Whether a handler can share its commits now. It has no I/O. `inbox/plan.rs` then decides for each message.
//!
//! A handler shares only after it has committed a change that could have been shared. So one with its own SQL, or with
//! effects only outside of the database, always reserves its key before it is called.
//!
//! It can if all of this holds:
//!
//! - **Settings and attribute allow it** ([`obstacle`]), and the database runs at `READ COMMITTED`.
//! - **The instance is busy** ([`Choice::allows`]).
//! - **The handler's work is simple** ([`Footprint`]), and was so for its earlier messages. For each one that was not, has
//!   failed or was a duplicate, four more get their own transaction. For each one that a shared commit had to leave out,
//!   64 do.

use std::collections::{BTreeMap, BTreeSet};
use std::ptr;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use tokio::time::Instant;
use tracing::{info, warn};

use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::limits::{AllSlots, count_down};
use crate::lock::lock;
use crate::telemetry::spans::log_parent;
use crate::unit_of_work::Footprint;

/// The connections of reader and committer, and one for all other tasks.
const SPARE_CONNECTIONS: usize = 3;
/// An instance is busy from this number of open lanes for each permit. With fewer, transactions side by side need fewer
/// round trips.
const BUSY_LANES: usize = 3;
/// An instance stays busy this much longer, because each shared commit closes many lanes at once.
const BUSY_LINGERS: Duration = Duration::from_millis(100);
/// The debt for a message that could not share. So a handler stops if that applies to more than a fifth.
const DEBT_ALONE: usize = 4;
/// The debt for a message that has failed a shared commit, which costs about a dozen transactions.
const DEBT_REFUSED: usize = 64;
const MAX_DEBT: usize = 1_024;

const NOT_SHARED: &str = "handlers share no commits";
const READ_ONLY: &str =
    "it has saved and raised nothing, so its effect may be outside of the database";
const CONFLICT: &str = "another message or request has changed the same aggregate";
const REFUSED: &str = "its writes have met a lock, a newer version or an error";

pub(crate) struct Choice {
    /// For each handler that may share, by the address of its registration: the number of shareable changes that it must
    /// first commit alone.
    debts: BTreeMap<usize, AtomicUsize>,
    /// The handlers and reasons that are in the log.
    logged: Mutex<BTreeSet<(usize, &'static str)>>,
    busy_lanes: usize,
    busy_until: Mutex<Instant>,
    has_ended: AtomicBool,
}

impl Choice {
    /// Decides for each handler, and logs that. Returns `None` if none may share.
    pub(super) fn new(context: &Context, slots: &AllSlots, combines_writes: bool) -> Option<Self> {
        let (mut debts, mut decided) = (BTreeMap::new(), BTreeMap::<_, BTreeSet<_>>::new());
        for handler in context.handlers.all() {
            let obstacle = obstacle(context, slots, combines_writes, handler);
            if obstacle.is_none() {
                debts.insert(address(handler), AtomicUsize::new(1));
            }
            let functions = decided.entry(obstacle).or_default();
            functions.insert(handler.registration.function);
        }
        for (obstacle, functions) in decided {
            let handlers = Vec::from_iter(functions).join(", ");
            match obstacle {
                None => info!(handlers, "handlers share their commits under a backlog"),
                Some((why, true)) => warn!(handlers, "{NOT_SHARED}: {why}"),
                Some((why, false)) => info!(handlers, "{NOT_SHARED}: {why}"),
            }
        }
        (!debts.is_empty()).then(|| Self {
            debts,
            logged: Mutex::default(),
            busy_lanes: BUSY_LANES.saturating_mul(context.connections.concurrency),
            busy_until: Mutex::new(Instant::now() + context.options.timers.backlog_margin),
            has_ended: AtomicBool::new(false),
        })
    }

    pub(crate) fn allows(&self, handler: Handler, open_lanes: impl FnOnce() -> usize) -> bool {
        self.trusts(handler) && self.is_busy(open_lanes())
    }

    pub(super) fn trusts(&self, handler: Handler) -> bool {
        let debt = self.debts.get(&address(handler));
        debt.is_some_and(|debt| debt.load(Ordering::Relaxed) == 0)
            && !self.has_ended.load(Ordering::Relaxed)
    }

    fn is_busy(&self, open_lanes: usize) -> bool {
        let mut until = lock(&self.busy_until);
        let now = Instant::now();
        if open_lanes >= self.busy_lanes {
            *until = (now + BUSY_LINGERS).max(*until);
        }
        now < *until
    }

    /// Records a commit in a transaction of its own.
    pub(crate) fn committed(&self, handler: Handler, footprint: Footprint) {
        match (footprint, self.debts.get(&address(handler))) {
            (Footprint::Shareable, Some(debt)) => drop(count_down(debt)),
            (Footprint::ReadOnly, Some(_)) if !self.trusts(handler) => self.log(handler, READ_ONLY),
            (Footprint::Exclusive(reason), Some(_)) => {
                self.log(handler, reason);
                self.was_alone(handler);
            }
            _ => {}
        }
    }

    pub(crate) fn failed(&self, handler: Handler, is_conflict: bool) {
        if is_conflict && self.debts.contains_key(&address(handler)) {
            self.log(handler, CONFLICT);
        }
        self.was_alone(handler);
    }

    /// Records a message for which sharing is of no use, such as a duplicate.
    pub(crate) fn was_alone(&self, handler: Handler) {
        self.add_debt(handler, DEBT_ALONE);
    }

    pub(crate) fn was_refused(&self, handler: Handler) {
        self.log(handler, REFUSED);
        self.add_debt(handler, DEBT_REFUSED);
    }

    /// Logs each reason of a handler once.
    fn log(&self, handler: Handler, reason: &'static str) {
        if lock(&self.logged).insert((address(handler), reason)) {
            let function = handler.registration.function;
            let consumer = handler.name;
            info!(parent: log_parent(), consumer, "{function} can't share the commit of a message: {reason}");
        }
    }

    fn add_debt(&self, handler: Handler, more: usize) {
        if let Some(debt) = self.debts.get(&address(handler)) {
            debt.update(Ordering::Relaxed, Ordering::Relaxed, |debt| {
                MAX_DEBT.min(debt + more)
            });
        }
    }

    /// No handler shares any more.
    pub(super) fn end(&self) {
        if !self.has_ended.swap(true, Ordering::Relaxed) {
            info!("{NOT_SHARED}: the isolation level of the database is above READ COMMITTED");
        }
    }
}

/// Why a handler shares no commits, and whether that is probably an accident. The options come last, so that one is named
/// only if its change can help.
fn obstacle(
    context: &Context,
    slots: &AllSlots,
    combines_writes: bool,
    handler: Handler,
) -> Option<(String, bool)> {
    let registration = handler.registration;
    let tenants = handler.tenants;
    let fixed = match registration.after {
        _ if !combines_writes => "this database needs a statement for each change",
        #[cfg(feature = "testing")]
        _ if context.service.fault_plan.is_set() => {
            "each run of `explore` must reach the same steps"
        }
        Some(call) if call.spacing.is_some() => "each message waits for its call's `rate_limit`",
        _ if registration.is_empty() => "its key is stored with the answer to its external call",
        _ if registration.saga_key().is_some() => "each step locks its saga",
        _ if handler.combines_statements() => "`grouped` and slices have batches instead",
        #[cfg(feature = "sequences")]
        _ if registration.check().is_some() => "`sequence` and `expires_after` need a transaction",
        _ if tenants.is_some_and(|all| all.isolation.is_some()) => {
            "each transaction needs the database setting of its tenant"
        }
        _ if !context.options.shares_commits => "the option `without_shared_commits` is set",
        _ => return obstacle_in_options(context, slots),
    };
    Some((fixed.to_owned(), false))
}

fn obstacle_in_options(context: &Context, slots: &AllSlots) -> Option<(String, bool)> {
    let concurrency = context.connections.concurrency;
    let prefetch = context.options.prefetch;
    let lanes = concurrency.saturating_mul(BUSY_LANES);
    let needed = concurrency.saturating_add(SPARE_CONNECTIONS);
    let pool = context.store().max_connections() as usize;
    let has_slots = slots.for_each_consumer() > 1;
    let why = if !has_slots {
        // A program can rely on each handler seeing what the one before it has saved.
        format!(
            "each consumer handles one message after another, because `concurrency` is {concurrency} and `prefetch` \
             {prefetch}; sharing needs a `concurrency` of 3, a pool of 6 connections and a `prefetch` of 9"
        )
    } else if pool < needed {
        format!(
            "a `concurrency` of {concurrency} needs a pool of {needed} connections, but it has {pool}; raise \
             `max_connections` to {needed}, or lower `concurrency`"
        )
    } else if prefetch < lanes {
        format!(
            "`prefetch` is {prefetch}, but a backlog begins at {BUSY_LANES} times `concurrency`; raise it to at least {lanes}"
        )
    } else {
        return None;
    };
    Some((why, has_slots))
}

fn address(handler: Handler) -> usize {
    ptr::from_ref(handler.registration).addr()
}
