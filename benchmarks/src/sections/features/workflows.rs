//! Commands, sagas and schedules.

use std::time::Duration;

use anyhow::{Result, ensure};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::{IdempotencyKey, OnceRequest};

use super::{Database, Figures, app, each, raise, stop, until, worker};
use crate::domain::{Account, AccountId};

const CLIENTS: usize = 8;
const EVENTS: &str = "SELECT count(*) FROM outbox_message";

#[domain_event(version = 1, name = "bench.order-placed")]
struct OrderPlaced {
    order: i64,
}

#[domain_event(version = 1, name = "bench.order-expired")]
struct OrderExpired {
    order: i64,
}

#[domain_event(version = 1, name = "bench.report-due", key = "{customer}")]
struct ReportDue {
    customer: u64,
}

#[saga(id = i64, events(OrderExpired))]
struct Expiry {}

#[saga(consumer = "bench.expiry", correlate = order)]
impl Expiry {
    fn placed(_: &OrderPlaced, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::EXPIRED, Duration::from_millis(1));
        Self {}
    }

    #[timeout]
    fn expired(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(OrderExpired { order: saga.id() });
        Next::Complete
    }
}

/// Stores accounts with this number of events each.
pub(super) async fn add_accounts<DB: Database>(
    outbox: &Outbox<DB>,
    accounts: u64,
    events: u64,
) -> Result<()> {
    for (request, ids) in Vec::from_iter(0..accounts.cast_signed())
        .chunks(20)
        .enumerate()
    {
        let context = MessageContext::new().correlation_id(format!("request-{request}"));
        let mut uow = outbox.begin(context).await?;
        let mut accounts =
            Vec::from_iter(ids.iter().map(|&id| Account::new(id, AggregateRoot::new())));
        for account in &mut accounts {
            (0..events).for_each(|_| account.deposit());
            uow.add(account).await?;
        }
        uow.commit().await?;
    }
    Ok(())
}

pub(super) async fn commands<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    add_accounts(outbox, size, 1).await?;
    let deposit = |account: &mut Account| {
        account.deposit();
        Ok::<_, outbox_runtime::Error>(account.balance_cents)
    };
    let all = async |is_once: bool| {
        let command = async |id: i64| {
            let (context, account) = (MessageContext::new(), AccountId::from(id));
            let balance = if is_once {
                let key = IdempotencyKey::new(id.to_string())?;
                let request = OnceRequest::new("deposit", "somebody", &key, &id)?;
                outbox
                    .execute_once(context, &request, &account, deposit)
                    .await?
            } else {
                outbox.execute(context, &account, deposit).await?
            };
            ensure!(balance == 2 + i64::from(is_once), "a balance of {balance}");
            Ok(())
        };
        let commands = stream::iter(0..size.cast_signed()).map(command);
        commands.buffer_unordered(CLIENTS).try_collect().await
    };
    Ok(vec![
        ("a command", each(size, all(false)).await?),
        ("a command with a key", each(size, all(true)).await?),
    ])
}

pub(super) async fn sagas<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    let app = worker(outbox, "bench.expiry").await?;
    let orders = (0..size.cast_signed()).map(|order| OrderPlaced { order });
    raise(outbox, orders).await?;
    let steps = until(2 * size, async || Ok(app.counts().consumers.handled));
    let time = each(size, steps).await?;
    app.shutdown().await?;
    let expired = "SELECT count(*) FROM outbox_message WHERE event_type = 'bench.order-expired'";
    let expired = DB::count(outbox.pool(), expired).await?;
    ensure!(expired == size, "{expired} of {size} sagas have ended");
    Ok(vec![("a saga with its timeout", time)])
}

pub(super) async fn schedules<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    let store = async {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        for customer in 0..size {
            let yearly = Cron::new("0 8 29 2 *", "Europe/Berlin")?;
            uow.raise_every(ReportDue { customer }, yearly).await?;
        }
        Ok(uow.commit().await?)
    };
    let stored = each(size, store).await?;
    DB::script(outbox.pool(), DB::DUE).await?;
    let app = app(outbox).without_consumers().start().await?;
    let ticks = async || DB::count(outbox.pool(), EVENTS).await;
    let raised = each(size, until(size, ticks)).await?;
    stop(app).await?;
    ensure!(ticks().await? == size, "a schedule has ticked twice");
    Ok(vec![("store a schedule", stored), ("raise a tick", raised)])
}
