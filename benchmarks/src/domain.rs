use std::ops::Range;

use anyhow::Result;
use outbox_runtime::prelude::*;

typed_id! {
    pub(crate) struct AccountId(i64);
}

#[domain_event(version = 1, name = "bench.deposited")]
pub(crate) struct Deposited {
    pub(crate) account_id: AccountId,
    pub(crate) amount_cents: i64,
    pub(crate) note: String,
}

/// The answer of a handler to [`Deposited`].
#[domain_event(version = 1, name = "bench.booked")]
pub(crate) struct Booked {
    account_id: AccountId,
    amount_cents: i64,
    note: String,
}

/// The aggregate that the benchmarks change.
#[aggregate(table = "accounts", events(Deposited, Booked))]
pub(crate) struct Account {
    pub(crate) id: AccountId,
    pub(crate) balance_cents: i64,
    pub(crate) owner: String,
    pub(crate) root: AggregateRoot,
}

pub(crate) const CREATE_ACCOUNTS: &str = "CREATE TABLE accounts (
    id            bigint PRIMARY KEY,
    balance_cents bigint NOT NULL,
    owner         text   NOT NULL,
    version       bigint NOT NULL
)";

/// Makes the payload of an event about 100 bytes long.
pub(crate) const NOTE: &str = "a deposit at the counter, counted twice, receipt handed over";

impl Account {
    pub(crate) fn new(id: i64, root: AggregateRoot) -> Self {
        Self {
            id: AccountId::from(id),
            balance_cents: 0,
            owner: "somebody".to_owned(),
            root,
        }
    }

    /// Accounts that are stored with version 1.
    pub(crate) fn stored(ids: Range<i64>) -> Vec<Self> {
        ids.map(|id| Self::new(id, AggregateRoot::at_version(1)))
            .collect()
    }

    pub(crate) fn book(&mut self, amount_cents: i64) {
        self.balance_cents += amount_cents;
        self.raise(Booked {
            account_id: self.id.clone(),
            amount_cents,
            note: NOTE.to_owned(),
        });
    }

    /// Adds a cent and raises an event.
    pub(crate) fn deposit(&mut self) {
        self.balance_cents += 1;
        self.raise(Deposited {
            account_id: self.id.clone(),
            amount_cents: 1,
            note: NOTE.to_owned(),
        });
    }
}

/// Commits `events` deposits to an account that is in memory.
pub(crate) async fn commit_deposits<DB: Stores<Account>>(
    outbox: &Outbox<DB>,
    account: &mut Account,
    events: i64,
) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    (0..events).for_each(|_| account.deposit());
    uow.save(account).await?;
    Ok(uow.commit().await?)
}
