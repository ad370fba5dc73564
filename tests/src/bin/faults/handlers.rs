use std::time::Duration;

use outbox_runtime::Metadata;
use outbox_runtime::prelude::*;
use outbox_test_support::next_rng;
use outbox_tests::bank::{AccountId, Deposited};
use outbox_tests::faults::{FAILURE_INJECTED, FaultDb, Plan, Sabotage};

/// A deposit was entered into the ledger.
#[domain_event(version = 1, name = "ledger.entered")]
pub(crate) struct Entered {
    pub(crate) account_id: AccountId,
}

/// The ledger entries of an account.
#[aggregate(table = "ledger", events(Entered))]
pub(crate) struct Ledger {
    id: AccountId,
    entries: i64,
    root: AggregateRoot,
}

/// The effect of a handler without SQL. Its id is random, so that a repeated effect is stored too.
#[aggregate(table = "effect")]
pub(crate) struct Effect {
    #[aggregate(id)]
    token: String,
    consumer: String,
    message_id: String,
    aggregate_id: String,
    sequence: i64,
    root: AggregateRoot,
}

/// A database with the aggregates of the workers.
pub(crate) trait WorkerDb: FaultDb + Stores<Ledger> + Stores<Effect> {}

impl<DB: FaultDb + Stores<Ledger> + Stores<Effect>> WorkerDb for DB {}

/// Delays and failures of the handlers.
#[derive(Clone)]
pub(crate) struct HandlerFaults {
    delay: Duration,
    slow_per_mille: u32,
    failures_per_mille: u32,
    panics_per_mille: u32,
    checks_poison: bool,
    has_slow_consumer: bool,
    sabotage: Option<Sabotage>,
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum HandlerError {
    #[error("random handler failure")]
    Random,
    #[error("the account is poisoned")]
    Poisoned,
    #[error(transparent)]
    Store(#[from] outbox_runtime::Error),
    #[error("the handler's SQL failed")]
    Sql(#[from] sqlx::Error),
}

#[idempotent_handler(consumer = "faults.ledger", key = "{message_id}", grouped)]
async fn enter<DB: WorkerDb>(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, DB>,
    State(faults): State<HandlerFaults>,
) -> Result<(), HandlerError> {
    faults.before(&event.metadata, uow).await?;
    let found = uow.find::<Ledger>(&event.account_id).await?;
    let is_new = found.is_none();
    let mut ledger = found.unwrap_or_else(|| Ledger {
        id: event.account_id.clone(),
        entries: 0,
        root: AggregateRoot::new(),
    });
    ledger.entries += 1;
    ledger.raise(Entered {
        account_id: event.account_id.clone(),
    });
    // Each fourth call leaves its group.
    store_effect(uow, "faults.ledger", &event.metadata, 4).await?;
    if is_new {
        uow.add(&mut ledger).await?;
    } else {
        uow.save(&mut ledger).await?;
    }
    faults.after()
}

#[idempotent_handler(consumer = "faults.audit", key = "{message_id}")]
async fn audit<DB: WorkerDb>(
    event: Envelope<Entered>,
    uow: &mut UnitOfWork<'_, DB>,
    State(faults): State<HandlerFaults>,
) -> Result<(), HandlerError> {
    faults.before(&event.metadata, uow).await?;
    if faults.has_slow_consumer {
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    // Few enough for the others to share their commits.
    store_effect(uow, "faults.audit", &event.metadata, 12).await?;
    // For every message, because a run has only few duplicates. This handler raises no event, so a late duplicate
    // leaves nothing unhandled.
    if faults.sabotage == Some(Sabotage::ForgetsInboxRows) {
        DB::delete_inbox_row(uow.connection().await?, "faults.audit", &event.metadata).await?;
    }
    faults.after()
}

/// Stores an effect as an aggregate, or with SQL if the sequence is a multiple of `with_sql`.
async fn store_effect<DB: WorkerDb>(
    uow: &mut UnitOfWork<'_, DB>,
    consumer: &'static str,
    metadata: &Metadata,
    with_sql: i64,
) -> Result<(), HandlerError> {
    let Some(source) = metadata
        .aggregate
        .as_ref()
        .filter(|of| of.sequence % with_sql != 0)
    else {
        return Ok(DB::insert_effect(uow.connection().await?, consumer, metadata).await?);
    };
    let mut effect = Effect {
        token: uuid::Uuid::new_v4().to_string(),
        consumer: consumer.to_owned(),
        message_id: metadata.message_id.as_uuid().simple().to_string(),
        aggregate_id: source.aggregate_id.clone(),
        sequence: source.sequence,
        root: AggregateRoot::new(),
    };
    Ok(uow.add(&mut effect).await?)
}

impl HandlerFaults {
    pub(crate) fn new(plan: &Plan) -> Self {
        Self {
            delay: plan.handler_delay,
            slow_per_mille: plan.slow_per_mille,
            failures_per_mille: plan.failures_per_mille,
            panics_per_mille: plan.panics_per_mille,
            checks_poison: plan.checks_poison,
            has_slow_consumer: plan.has_slow_consumer,
            sabotage: plan.sabotage,
        }
    }

    async fn before<DB: WorkerDb>(
        &self,
        metadata: &Metadata,
        uow: &mut UnitOfWork<'_, DB>,
    ) -> Result<(), HandlerError> {
        if next_rng().u32(0..1000) < self.slow_per_mille {
            tokio::time::sleep(self.delay).await;
        }
        self.maybe_fail()?;
        let Some(aggregate) = metadata.aggregate.as_ref().filter(|_| self.checks_poison) else {
            return Ok(());
        };
        match DB::is_poisoned(uow.connection().await?, &aggregate.aggregate_id).await? {
            true => Err(HandlerError::Poisoned),
            false => Ok(()),
        }
    }

    fn after(&self) -> Result<(), HandlerError> {
        self.maybe_fail()
    }

    fn maybe_fail(&self) -> Result<(), HandlerError> {
        // This is called twice per attempt.
        if next_rng().u32(0..2000) < self.panics_per_mille {
            panic!("random handler panic");
        }
        if next_rng().u32(0..2000) < self.failures_per_mille {
            // The runtime logs one of them in a minute.
            tracing::warn!("{FAILURE_INJECTED}");
            return Err(HandlerError::Random);
        }
        Ok(())
    }
}
