//! Checks that a program can load all stored aggregates of a type.

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use super::report::AggregateReport;
use crate::domain::{Aggregate, Isolation, MessageContext};
use crate::store::{AggregateKind, Backend, Cause, Error, Scan, Stores, classify};
use crate::unit_of_work::outbox::Outbox;

const CHECKING: &str = "checking stored aggregates";
const UNMIGRATED: &str = "checking stored aggregates, which needs the migrations of their tables";
const PANICS: &str = "a decoder or the rule panics";
const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);

type Rule<'a> = &'a mut (dyn FnMut(&dyn Any) -> Result<(), &'static str> + Send);

impl<DB: Backend> Outbox<DB> {
    /// Loads each stored aggregate of a type, and reports those that can't be loaded or that break `rule`.
    ///
    /// Run it with a new release before you deploy that. It needs no `App` and no outbox tables. It includes archived
    /// aggregates, and the children that a load returns. Without a rule, pass `|_| Ok(())`.
    ///
    /// It only reads, in pages of about 2,000 rows, and takes no row locks. A page is one statement, so a concurrent save
    /// causes no false result. It holds no connection while `rule` runs. It logs its progress every 5 seconds, at the
    /// level INFO.
    ///
    /// `context` has the tenant, as for [`begin`](Self::begin). With row-level security or schemas, the check reads the
    /// rows of that tenant, and the report names it. So call it for each tenant.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Order { id: i64, cents: i64, root: AggregateRoot }
    /// async fn can_deploy<DB: Stores<Order>>(outbox: &Outbox<DB>) -> Result<bool> {
    ///     let rule = |order: &Order| if order.cents < 0 { Err("the total is negative") } else { Ok(()) };
    ///     let report = outbox.check_aggregates(MessageContext::new(), rule).await?;
    ///     println!("{report}");
    ///     Ok(report.is_ok())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] for an aggregate with `persistence = custom` or its own `Persist`, and if row-level
    /// security can hide rows from a check without a tenant. [`Error::Context`] for an invalid context.
    /// [`Error::Database`] if the database fails, or lacks a table or a column.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn check_aggregates<A: Aggregate>(
        &self,
        context: MessageContext,
        mut rule: impl FnMut(&A) -> Result<(), &'static str> + Send,
    ) -> Result<AggregateReport, Error>
    where
        DB: Stores<A>,
    {
        let rule: Rule<'_> = &mut |any| rule(any.downcast_ref().ok_or("unexpected type")?);
        Box::pin(self.check_any(DB::__KIND, context, rule)).await
    }

    async fn check_any(
        &self,
        kind: &'static AggregateKind<DB>,
        context: MessageContext,
        rule: Rule<'_>,
    ) -> Result<AggregateReport, Error> {
        let name = kind.name;
        let table = kind.table().filter(|_| kind.own_load.is_none()).ok_or_else(|| {
            Error::InvalidArgument(format!(
                "`check_aggregates` can't list {name}, because its persistence is custom; select its ids, and `get` each"
            ))
        })?;
        let isolation = self.inner.tenants.and_then(|one| one.isolation.as_ref());
        let (mut scan, mut report) = (Scan::<DB>::new(table), AggregateReport::default());
        let mut next_log = Instant::now();
        while scan.size > 0 {
            let mut uow = self.begin(context.clone()).await?;
            let tenant = isolation.and(uow.tenant());
            report.subject = match (tenant, isolation) {
                (Some(tenant), _) => format!("{name}, as the tenant {tenant:?}"),
                (_, Some(Isolation::Schemas { .. })) => format!("{name}, outside of any tenant"),
                _ => name.to_owned(),
            };
            let needs_all =
                DB::CAPABILITIES.has_settings && tenant.is_none() && report.checked == 0;
            let connection = match needs_all {
                true => uow.access.writer(self).await?,
                false => uow.access.reader(self).await?,
            };
            let read = async {
                if needs_all {
                    // A query then fails instead of hiding rows, also in the tables of children and behind views.
                    DB::set_local(connection, "row_security", Some("off")).await?;
                }
                scan.next(connection).await
            };
            let explain = |error| match needs_all && classify(&error).cause == Cause::NoPrivilege {
                true => Error::InvalidArgument(format!(
                    "can't check each {name}: {}; use a role that can read all rows, or check each tenant",
                    error.as_database_error().map_or("", |it| it.message())
                )),
                false if classify(&error).is_transient => Error::database(CHECKING)(error),
                false => Error::database(UNMIGRATED)(error),
            };
            let read = async { read.await.map_err(explain) };
            let page = self.inner.unless_lost(CHECKING, read).await?;
            uow.rollback().await?;
            for (index, row) in page.roots() {
                let broken = |text| format!("the rule failed: {text}");
                let check = || rule(&*page.inspect(kind, index)?).map_err(broken);
                let checked = catch_unwind(AssertUnwindSafe(check));
                if let Err(cause) = checked.unwrap_or_else(|_| Err(PANICS.to_owned())) {
                    let id = catch_unwind(AssertUnwindSafe(|| (kind.read_id)(row).ok()));
                    report.add(cause, 1, id.unwrap_or(None));
                }
                report.checked += 1;
            }
            if scan.size > 0 && Instant::now() >= next_log {
                next_log = Instant::now() + PROGRESS_INTERVAL;
                tracing::info!(checked = report.checked, "{CHECKING}: {}", report.subject);
            }
        }
        if scan.without_id > 0 {
            report.checked += scan.without_id;
            report.add("the id is NULL".to_owned(), scan.without_id, None);
        }
        Ok(report)
    }
}
