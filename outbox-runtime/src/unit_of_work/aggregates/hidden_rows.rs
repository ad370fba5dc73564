//! Warns about work without a tenant from which row-level security hides all rows.
//!
//! It is not refused, because a policy can allow an insert that it hides afterwards, as for a sign-up.

use std::time::{Duration, Instant};

use crate::domain::Isolation;
use crate::lock::lock;
use crate::store::{Backend, Error};
use crate::unit_of_work::transaction::access::Link;
use crate::unit_of_work::work::UnitOfWork;

/// The pause between two checks for a consumer, so that a busy one does not pay for each message.
const AFTER_CHECK: Duration = Duration::from_secs(1);
const AFTER_WARNING: Duration = Duration::from_secs(600);

impl<DB: Backend> UnitOfWork<'_, DB> {
    /// The tenant's setting, if this unit of work has used a transaction without it.
    pub(in crate::unit_of_work) fn missing_setting(&self) -> Option<&'static str> {
        let Some(Isolation::Setting(setting)) = &self.outbox.inner.tenants?.isolation else {
            return None;
        };
        let is_own = match &self.access.link {
            // Otherwise, it can have the locks of a tenant's message in the same batch.
            Link::Transaction(transaction) => !transaction.has_setting,
            // Without a mark, it only writes one event.
            Link::Joined(_) => self.step.tracker.mark.is_some(),
            Link::Idle | Link::Reading(_) | Link::Group(_) => false,
        };
        (is_own && self.access.is_used && self.tenant().is_none()).then_some(setting)
    }

    pub(in crate::unit_of_work) async fn warn_about_hidden_rows(
        &mut self,
        setting: &str,
    ) -> Result<(), Error> {
        let (consumer, now) = (self.handled.map(|message| message.consumer), Instant::now());
        let next = lock(&self.outbox.inner.policy_checks)
            .get(&consumer)
            .copied();
        if next.is_some_and(|next| now < next) {
            return Ok(());
        }
        self.check_transaction().await?;
        let tables = DB::hidden_tables(self.access.writer(&self.outbox).await?, setting).await;
        let tables = tables.map_err(Error::database("checking row-level security"))?;
        let mut pause = AFTER_CHECK;
        if !tables.is_empty() {
            pause = AFTER_WARNING;
            tracing::warn!(
                tables = tables.join(", "),
                "{} has no tenant, so row-level security hides the rows of all tenants from it, and its new rows belong \
                 to none; start the work for each tenant with `raise_for_tenant`",
                consumer.map_or("a unit of work".to_owned(), |name| format!(
                    "consumer `{name}`"
                ))
            );
        }
        lock(&self.outbox.inner.policy_checks).insert(consumer, now + pause);
        Ok(())
    }
}
