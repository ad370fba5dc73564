use std::time::{Duration, Instant};

use outbox_runtime::Error;
use outbox_runtime::app::{App, RunningApp};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_tests::Fixture;
use outbox_tests::bank::{AccountId, Deposited};

use crate::proof::relays;
use crate::proof::writers::{Load, ProofDb};

/// A deposit was applied to the mirror.
#[domain_event(version = 1)]
pub(crate) struct Mirrored {
    account_id: AccountId,
}

/// Counts the deposits of an account.
#[aggregate(table = "mirror", events(Mirrored))]
pub(crate) struct Mirror {
    id: AccountId,
    effects: i64,
    last_sequence: i64,
    misplaced: i64,
    root: AggregateRoot,
}

/// Counts the events of a mirror.
#[aggregate(table = "audit")]
pub(crate) struct Audit {
    id: AccountId,
    effects: i64,
    last_sequence: i64,
    misplaced: i64,
    root: AggregateRoot,
}

const SCHEMA: &str = "
    CREATE TABLE mirror (id TEXT PRIMARY KEY, effects BIGINT NOT NULL,
        last_sequence BIGINT NOT NULL, misplaced BIGINT NOT NULL, version BIGINT NOT NULL);
    CREATE TABLE audit (id TEXT PRIMARY KEY, effects BIGINT NOT NULL,
        last_sequence BIGINT NOT NULL, misplaced BIGINT NOT NULL, version BIGINT NOT NULL);";

/// A database that stores the aggregates of all contexts.
pub(crate) trait ShopDb: ProofDb + Stores<Mirror> + Stores<Audit> {}

impl<DB: ProofDb + Stores<Mirror> + Stores<Audit>> ShopDb for DB {}

#[idempotent_handler(consumer = "shop.mirror", key = "{message_id}")]
async fn mirror<DB: ShopDb>(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), Error> {
    let sequence = event.metadata.aggregate.as_ref().unwrap().sequence;
    let found = uow.find::<Mirror>(&event.account_id).await?;
    let is_new = found.is_none();
    let mut mirror = found.unwrap_or_else(|| Mirror {
        id: event.account_id.clone(),
        effects: 0,
        // The first event of an account opened it, and has no handler.
        last_sequence: 1,
        misplaced: 0,
        root: AggregateRoot::new(),
    });
    mirror.effects += event.cents;
    mirror.misplaced += i64::from(sequence != mirror.last_sequence + 1);
    mirror.last_sequence = sequence;
    let account_id = event.account_id.clone();
    mirror.raise(Mirrored { account_id });
    if is_new {
        uow.add(&mut mirror).await
    } else {
        uow.save(&mut mirror).await
    }
}

#[idempotent_handler(consumer = "shop.audit", key = "{message_id}")]
async fn audit<DB: ShopDb>(
    event: Envelope<Mirrored>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), Error> {
    let sequence = event.metadata.aggregate.as_ref().unwrap().sequence;
    let found = uow.find::<Audit>(&event.account_id).await?;
    let is_new = found.is_none();
    let mut audit = found.unwrap_or_else(|| Audit {
        id: event.account_id.clone(),
        effects: 0,
        last_sequence: 0,
        misplaced: 0,
        root: AggregateRoot::new(),
    });
    audit.effects += 1;
    audit.misplaced += i64::from(sequence != audit.last_sequence + 1);
    audit.last_sequence = sequence;
    if is_new {
        uow.add(&mut audit).await
    } else {
        uow.save(&mut audit).await
    }
}

/// Writers that never stop.
pub(crate) const LOAD: Load = Load {
    events: u64::MAX,
    writers: 4,
    accounts: 40,
    wait: 40_000,
    open_for: Duration::from_millis(200),
    pause: Duration::from_millis(300),
    may_fail: false,
};

/// The lease of a killed relay must expire before another one continues.
const LEASE: Duration = Duration::from_millis(500);
/// Shorter than the remaining lease at any time, so that confirmed messages are counted.
const CONFIRM_WITHIN: Duration = Duration::from_millis(200);
/// Maximum time without a new effect.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(60);

pub(crate) async fn create_tables<DB: ShopDb>(outbox: &Outbox<DB>) {
    DB::run_sql(outbox.pool(), SCHEMA).await;
}

/// Starts an app with a relay, a broker and the handlers.
pub(crate) async fn start_app<DB: ShopDb>(outbox: &Outbox<DB>) -> RunningApp {
    start_app_with(outbox, broker()).await
}

pub(crate) fn broker() -> InProcessBroker {
    InProcessBroker::new().confirm_within(CONFIRM_WITHIN)
}

pub(crate) async fn start_app_with<DB: ShopDb>(
    outbox: &Outbox<DB>,
    broker: InProcessBroker,
) -> RunningApp {
    let backoff = Backoff::new(Duration::from_millis(2), Duration::from_millis(200));
    App::new(outbox.clone())
        .broker(broker)
        .relay_options(relays::expiring_options().lease(LEASE))
        .consumer_options(ConsumerOptions::new().backoff(backoff))
        .select_consumers(|name| name.starts_with("shop."))
        .start()
        .await
        .unwrap()
}

/// The number of deposits, and of their effects on the mirror and the audit.
pub(crate) async fn effects<DB: ShopDb>(fixture: &Fixture<DB>) -> (i64, i64, i64) {
    let deposits = "SELECT count(*) FROM outbox_message WHERE event_type = 'account.deposited'";
    let sum = |table| format!("SELECT CAST(coalesce(sum(effects), 0) AS BIGINT) FROM {table}");
    (
        fixture.number(deposits).await,
        fixture.number(&sum("mirror")).await,
        fixture.number(&sum("audit")).await,
    )
}

/// Waits until all deposits have both effects. There is no time limit while the number of effects
/// grows, because it depends on the disk.
pub(crate) async fn wait_for_all_effects<DB: ShopDb>(fixture: &Fixture<DB>) {
    let mut seen = effects(fixture).await;
    let mut last_progress = Instant::now();
    while seen.1 < seen.0 || seen.2 < seen.0 {
        assert!(
            last_progress.elapsed() < PROGRESS_TIMEOUT,
            "no progress for {PROGRESS_TIMEOUT:?}: {seen:?}"
        );
        tokio::time::sleep(Duration::from_millis(50)).await;
        let now = effects(fixture).await;
        if now != seen {
            (seen, last_progress) = (now, Instant::now());
        }
    }
}

/// Checks that each deposit had one effect on the mirror and one on the audit, in order.
pub(crate) async fn assert_exact_effects<DB: ShopDb>(fixture: &Fixture<DB>) {
    let (deposits, mirrored, audited) = effects(fixture).await;
    assert_eq!((mirrored, audited), (deposits, deposits));
    let number = |sql: &'static str| fixture.number(sql);
    let cents = number("SELECT CAST(sum(cents) AS BIGINT) FROM account").await;
    assert_eq!(
        cents, deposits,
        "the changes of accounts and their events differ"
    );
    let versions = number(
        "SELECT CAST((SELECT sum(version) FROM account) + (SELECT sum(version) FROM mirror) AS BIGINT)",
    );
    let events = fixture.events().await;
    assert_eq!(
        versions.await,
        events,
        "the versions and the number of events differ"
    );
    let handled = number("SELECT count(*) FROM inbox_message").await;
    assert_eq!(handled, 2 * deposits, "the number of inbox rows is wrong");
    let misplaced = number(
        "SELECT CAST((SELECT sum(misplaced) FROM mirror) + (SELECT sum(misplaced) FROM audit) AS BIGINT)",
    );
    assert_eq!(misplaced.await, 0, "effects out of order");
}
