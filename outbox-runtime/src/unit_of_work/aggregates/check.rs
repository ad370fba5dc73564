//! Checks that a program can load and find all stored aggregates of a type.

use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use super::report::{AggregateReport, Section};
use crate::domain::{Aggregate, Isolation, MessageContext};
use crate::store::{AggregateKind, Backend, Cause, Error, KeyComparisons, Scan, Stores, classify};
use crate::unit_of_work::outbox::Outbox;
use crate::unit_of_work::transaction::access::Link;
use crate::unit_of_work::work::UnitOfWork;

const CHECKING: &str = "checking stored aggregates";
const UNMIGRATED: &str = "checking stored aggregates, which needs the migrations of their tables";
const PANICS: &str = "a decoder or the rule panics";
const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);

type Rule<'a> = &'a mut (dyn FnMut(&dyn Any) -> Result<(), &'static str> + Send);

impl<DB: Backend> Outbox<DB> {
    /// Checks the stored aggregates of one type, as [`check_stored`](Self::check_stored) does for all types. Use it to
    /// repeat the check after a repair. It needs no outbox tables. Without a rule, pass `|_| Ok(())`.
    ///
    /// `context` has the tenant, as for [`begin`](Self::begin). With row-level security or schemas, the check reads the
    /// rows of that tenant, and the report names it. So call it for each tenant.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Order { id: i64, cents: i64, root: AggregateRoot }
    /// async fn is_repaired<DB: Stores<Order>>(outbox: &Outbox<DB>) -> Result<bool> {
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
        let sections = vec![Box::pin(self.check_kind(DB::__KIND, context, rule)).await?];
        Ok(AggregateReport { sections })
    }

    pub(crate) async fn check_kind(
        &self,
        kind: &'static AggregateKind<DB>,
        context: MessageContext,
        rule: Rule<'_>,
    ) -> Result<Section, Error> {
        let name = kind.name;
        let context = self.complete(context)?;
        let table = kind.table().filter(|_| kind.own_load.is_none()).ok_or_else(|| {
            Error::InvalidArgument(format!(
                "`check_aggregates` can't list {name}, because its persistence is custom; select its ids, and `get` each"
            ))
        })?;
        let isolation = self.inner.tenants.and_then(|one| one.isolation.as_ref());
        let mut scan = Scan::<DB>::new(table);
        let mut report = Section::new(&self.subject(name, &context), "stored aggregates");
        let columns = self.inner.store.named_columns();
        let mut earlier = None;
        let mut next_log = Instant::now();
        while scan.size > 0 {
            let mut uow = UnitOfWork::new(self.clone(), Link::Idle, context.clone());
            let tenant = isolation.and(uow.tenant());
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
            let is_refused = |cause| matches!(cause, Cause::NoPrivilege | Cause::HiddenRows);
            let explain = |error| match needs_all && is_refused(classify(&error).cause) {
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
            let keys = RefCell::new(KeyComparisons::new(table));
            let mut causes = BTreeMap::new();
            for (index, _) in page.roots() {
                let broken = |text| format!("the rule failed: {text}");
                let check = || rule(&*page.inspect(kind, index, &keys, &columns)?).map_err(broken);
                let checked = catch_unwind(AssertUnwindSafe(check));
                if let Err(cause) = checked.unwrap_or_else(|_| Err(PANICS.to_owned())) {
                    causes.insert(index, cause);
                }
                report.checked += 1;
            }
            let mut keys = keys.into_inner();
            for (index, key) in std::mem::take(&mut keys.unknown) {
                if earlier.is_none() {
                    earlier = Some(self.inner.stored_columns().await?);
                }
                // A first start knows whether the key of an earlier release was renamed or only removed.
                let mut shapes = earlier.iter().flatten();
                if !shapes.any(|(name, shape)| *name == key.column && shape.has(&key.path))
                    && !self.inner.accepted_changes.contains(&key.id)
                {
                    causes.entry(index).or_insert(key.cause);
                }
            }
            for (index, cause) in self.compare_keys(keys, &context).await? {
                causes.entry(index).or_insert(cause);
            }
            for (index, row) in page.roots() {
                if let Some(cause) = causes.remove(&index) {
                    let id = catch_unwind(AssertUnwindSafe(|| (kind.read_id)(row).ok()));
                    report.add(cause, 1, id.unwrap_or(None));
                }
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

    /// The type in a report, with the tenant if a check in `context` can't see all rows.
    pub(crate) fn subject(&self, name: &str, context: &MessageContext) -> String {
        let tenants = self.inner.tenants;
        let tenant = tenants.and_then(|one| one.named_in(&context.headers));
        match (tenant, tenants.and_then(|one| one.isolation.as_ref())) {
            (Some(tenant), Some(_)) => format!("{name}, as the tenant {tenant:?}"),
            (_, Some(Isolation::Schemas { .. })) => format!("{name}, outside of any tenant"),
            _ => name.to_owned(),
        }
    }

    /// The tenant in `context` selects the schema of the tables.
    async fn compare_keys(
        &self,
        keys: KeyComparisons<DB>,
        context: &MessageContext,
    ) -> Result<Vec<(usize, String)>, Error> {
        if keys.is_empty() {
            return Ok(Vec::new());
        }
        let mut uow = UnitOfWork::new(self.clone(), Link::Idle, context.clone());
        let connection = uow.access.reader(self).await?;
        let compare = async {
            keys.run(connection)
                .await
                .map_err(Error::database(CHECKING))
        };
        let changed = self.inner.unless_lost(CHECKING, compare).await?;
        uow.rollback().await?;
        Ok(changed)
    }
}
