use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use fastrand::Rng;
use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use tokio::task::JoinSet;

use crate::proof::rng::{pause, per_mille};

/// Options of the writers.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Load {
    /// Number of committed events after which the writers stop.
    pub(crate) events: u64,
    /// Number of tasks that write.
    pub(crate) writers: usize,
    /// Number of accounts that the writers share.
    pub(crate) accounts: usize,
    /// Maximum wait before a commit, in microseconds.
    pub(crate) wait: u64,
    /// How long the slow writer keeps each transaction open.
    pub(crate) open_for: Duration,
    /// How long the slow writer pauses between two transactions.
    pub(crate) pause: Duration,
    /// Whether database errors are expected.
    pub(crate) may_fail: bool,
}

/// Results of the units of work.
#[derive(Debug, Default)]
pub(crate) struct WriteCounts {
    /// Events whose commit was confirmed.
    pub(crate) events: AtomicU64,
    pub(crate) committed: AtomicU64,
    pub(crate) rolled_back: AtomicU64,
    pub(crate) conflicts: AtomicU64,
    /// Units of work with a database error, which may have been committed.
    pub(crate) failed: AtomicU64,
    /// Transactions of the slow writer.
    pub(crate) long: AtomicU64,
}

/// The account of the slow writer.
pub(crate) const SLOW_ACCOUNT: &str = "slow";

/// A database with the differences that matter to the writers.
pub(crate) trait ProofDb: BankDb {
    /// Whether several transactions can write at the same time.
    const WRITERS_OVERLAP: bool;
    /// SQL expression for the message id as text.
    const MESSAGE_ID: &str;
    /// Counts the sessions with an open transaction.
    const LEFT_OPEN: &str;
}

impl ProofDb for sqlx::Postgres {
    const WRITERS_OVERLAP: bool = true;
    const MESSAGE_ID: &str = "CAST(message_id AS TEXT)";
    const LEFT_OPEN: &str = "SELECT count(*) FROM pg_stat_activity \
        WHERE datname = current_database() AND state LIKE 'idle in transaction%'";
}

#[cfg(feature = "mysql")]
impl ProofDb for sqlx::MySql {
    const WRITERS_OVERLAP: bool = true;
    const MESSAGE_ID: &str = "lower(hex(message_id))";
    // The server refreshes `innodb_trx` only if nobody has read it for 100 ms.
    const LEFT_OPEN: &str = "DO sleep(0.2); SELECT count(*) FROM information_schema.innodb_trx \
        JOIN information_schema.processlist ON id = trx_mysql_thread_id WHERE db = database() AND command = 'Sleep'";
}

impl ProofDb for sqlx::Sqlite {
    const WRITERS_OVERLAP: bool = false;
    const MESSAGE_ID: &str = "lower(hex(message_id))";
    // SQLite has no sessions. An open transaction would block the next writer.
    const LEFT_OPEN: &str = "SELECT 0";
}

/// Opens all accounts, each with one event.
pub(crate) async fn open_accounts<DB: BankDb>(outbox: &Outbox<DB>, accounts: usize) {
    DB::run_sql(outbox.pool(), SCHEMA).await;
    let names: Vec<_> = (0..accounts)
        .map(name)
        .chain([SLOW_ACCOUNT.to_owned()])
        .collect();
    for some in names.chunks(100) {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        for name in some {
            uow.add(&mut Account::open(name)).await.unwrap();
        }
        uow.commit().await.unwrap();
    }
}

pub(crate) fn name(account: usize) -> String {
    format!("account-{account:04}")
}

impl Load {
    /// Runs the writers until enough events are committed.
    pub(crate) async fn run<DB: ProofDb>(
        self,
        outbox: &Outbox<DB>,
        rng: &mut Rng,
    ) -> Arc<WriteCounts> {
        let counts = Arc::new(WriteCounts::default());
        let mut tasks = JoinSet::new();
        for _ in 0..self.writers {
            let writer = Writer {
                load: self,
                outbox: outbox.clone(),
                rng: rng.fork(),
                counts: Arc::clone(&counts),
            };
            tasks.spawn(writer.run());
        }
        let slow = Writer {
            load: self,
            outbox: outbox.clone(),
            rng: rng.fork(),
            counts: Arc::clone(&counts),
        };
        tasks.spawn(slow.run_long_transactions());
        while tasks.join_next().await.transpose().unwrap().is_some() {}
        counts
    }
}

/// The result of a unit of work.
enum UnitOutcome {
    Committed(u64),
    RolledBack,
}

struct Writer<DB: ProofDb> {
    load: Load,
    outbox: Outbox<DB>,
    rng: Rng,
    counts: Arc<WriteCounts>,
}

impl<DB: ProofDb> Writer<DB> {
    async fn run(mut self) {
        while !self.is_over() {
            let outcome = match self.rng.u32(0..4) {
                0 | 1 if DB::WRITERS_OVERLAP => self.with_late_commit().await,
                2 => self.with_savepoint().await,
                _ => self.in_one_statement().await,
            };
            self.count(outcome);
        }
    }

    /// Keeps transactions open for a long time, one after another.
    async fn run_long_transactions(mut self) {
        while !self.is_over() {
            let outcome = self.long_transaction().await;
            self.counts.long.fetch_add(1, Ordering::SeqCst);
            self.count(outcome);
            tokio::time::sleep(self.load.pause).await;
        }
    }

    /// Events get their ids early and are committed late.
    async fn with_late_commit(&mut self) -> Result<UnitOutcome, Error> {
        let failed = |source| Error::Database {
            operation: "using the test's transaction",
            source,
        };
        let mut transaction = self.outbox.pool().begin().await.map_err(failed)?;
        let mut uow = self
            .outbox
            .join(&mut *transaction, MessageContext::new())
            .await?;
        let events = change(&mut uow, &mut self.rng, self.load.accounts).await?;
        uow.commit().await?;
        self.wait().await;
        if per_mille(&mut self.rng, 100) {
            transaction.rollback().await.map_err(failed)?;
            return Ok(UnitOutcome::RolledBack);
        }
        transaction.commit().await.map_err(failed)?;
        if self.rng.bool() {
            self.outbox.wake();
        }
        Ok(UnitOutcome::Committed(events))
    }

    /// Rolls back to a savepoint.
    async fn with_savepoint(&mut self) -> Result<UnitOutcome, Error> {
        let mut uow = self.outbox.begin(MessageContext::new()).await?;
        let savepoint = uow.savepoint().await?;
        change(&mut uow, &mut self.rng, self.load.accounts).await?;
        uow.rollback_to(savepoint).await?;
        let events = change(&mut uow, &mut self.rng, self.load.accounts).await?;
        if DB::WRITERS_OVERLAP {
            self.wait().await;
        }
        self.finish(uow, events).await
    }

    /// On PostgreSQL, the commit is a single statement.
    async fn in_one_statement(&mut self) -> Result<UnitOutcome, Error> {
        let mut uow = self.outbox.begin(MessageContext::new()).await?;
        let events = change(&mut uow, &mut self.rng, self.load.accounts).await?;
        self.wait().await;
        self.finish(uow, events).await
    }

    async fn finish(&mut self, uow: UnitOfWork<'_, DB>, events: u64) -> Result<UnitOutcome, Error> {
        if per_mille(&mut self.rng, 100) {
            if self.rng.bool() {
                uow.rollback().await?;
            }
            return Ok(UnitOutcome::RolledBack);
        }
        uow.commit().await?;
        Ok(UnitOutcome::Committed(events))
    }

    async fn long_transaction(&mut self) -> Result<UnitOutcome, Error> {
        let open_for = self.load.open_for;
        if !DB::WRITERS_OVERLAP {
            let mut uow = self.outbox.begin(MessageContext::new()).await?;
            uow.connection().await?;
            deposit(&mut uow, SLOW_ACCOUNT, 1).await?;
            tokio::time::sleep(open_for).await;
            return self.finish(uow, 1).await;
        }
        let failed = |source| Error::Database {
            operation: "using the test's transaction",
            source,
        };
        let mut transaction = self.outbox.pool().begin().await.map_err(failed)?;
        let mut uow = self
            .outbox
            .join(&mut *transaction, MessageContext::new())
            .await?;
        deposit(&mut uow, SLOW_ACCOUNT, 1).await?;
        uow.commit().await?;
        tokio::time::sleep(open_for).await;
        transaction.commit().await.map_err(failed)?;
        Ok(UnitOutcome::Committed(1))
    }

    async fn wait(&mut self) {
        pause(&mut self.rng, self.load.wait).await;
    }

    fn is_over(&self) -> bool {
        self.counts.events.load(Ordering::SeqCst) >= self.load.events
    }

    fn count(&self, outcome: Result<UnitOutcome, Error>) {
        let counter = match outcome {
            Ok(UnitOutcome::Committed(events)) => {
                self.counts.events.fetch_add(events, Ordering::SeqCst);
                &self.counts.committed
            }
            Ok(UnitOutcome::RolledBack) => &self.counts.rolled_back,
            Err(error) if error.is_version_conflict() => &self.counts.conflicts,
            Err(Error::Database { .. } | Error::CommitOutcomeUnknown { .. })
                if self.load.may_fail =>
            {
                &self.counts.failed
            }
            Err(error) => panic!("{error}: {error:?}"),
        };
        counter.fetch_add(1, Ordering::SeqCst);
    }
}

/// Changes some accounts and returns the number of events. The accounts are sorted, which prevents
/// deadlocks.
pub(crate) async fn change<DB: BankDb>(
    uow: &mut UnitOfWork<'_, DB>,
    rng: &mut Rng,
    accounts: usize,
) -> Result<u64, Error> {
    let names: BTreeSet<_> = (0..rng.usize(1..=3))
        .map(|_| name(rng.usize(0..accounts)))
        .collect();
    let mut events = 0;
    for name in names {
        let times = rng.u64(1..=4);
        deposit(uow, &name, times).await?;
        events += times;
    }
    Ok(events)
}

pub(crate) async fn deposit<DB: BankDb>(
    uow: &mut UnitOfWork<'_, DB>,
    name: &str,
    times: u64,
) -> Result<(), Error> {
    let mut account = uow.get::<Account>(&id(name)).await?;
    for _ in 0..times {
        account.deposit(1);
    }
    uow.save(&mut account).await
}
