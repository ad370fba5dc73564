//! Checks all that is stored against this program, before it is deployed.
//!
//! `unit_of_work/aggregates/check.rs` checks the aggregates of one type, and `waiting.rs` reads the sagas and events.
//! `outbox contracts check` and the sample at startup share the rules in `payloads.rs`.

pub(crate) mod payloads;
mod waiting;

use std::any::Any;
use std::fmt;

use futures_util::future::BoxFuture;

use self::payloads::Program;
use crate::domain::{Aggregate, Isolation, MessageContext};
use crate::error::error_text;
use crate::release::{self, Starter};
use crate::service::Service;
use crate::store::{AggregateRegistration, Backend, Cause, CustomAggregate, Error, classify};
use crate::unit_of_work::{CheckReport, Outbox, Section};

const CUSTOM: &str = "its persistence is custom, so the check can't list its ids; `get` each of them yourself, and \
    pass its name to `ignore`";
const NEEDS_TENANTS: &str =
    "each tenant has its own schema, so `check_stored` needs their names; pass them to `tenants`";

type Rule<'a> = Box<dyn FnMut(&dyn Any) -> Result<(), &'static str> + Send + 'a>;

/// The options of [`Outbox::check_stored`], which has an example. Await it to run the check.
#[must_use = "await it to run the check"]
pub struct StoredCheck<'a, DB: Backend> {
    outbox: &'a Outbox<DB>,
    rules: Vec<Rule<'a>>,
    ignored: Vec<String>,
    tenants: Vec<String>,
}

impl<DB: Backend> Outbox<DB> {
    /// Checks that this program can use all that is stored. Run it with a new release before you deploy that.
    ///
    /// - It loads each aggregate of each type in the program, with its children. It also reports an id or a unique key
    ///   that its type normalizes, because a search or a save would miss that row.
    /// - It decodes each running saga, with its id, timeouts and compensations.
    /// - It decodes each scheduled, recurring and parked event, with the types of the handlers that will read it.
    ///
    /// A type that can't be checked fails the report: one whose table is missing, or one with `persistence = custom`. An
    /// aggregate with a field that this database can't store is left out.
    ///
    /// It needs no `App`, calls no handler, only reads and takes no row locks, so the old release can keep running. It
    /// keeps at most 8,192 rows of aggregates in memory, or one aggregate if that has more children.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Order { id: i64, cents: i64, root: AggregateRoot }
    /// async fn can_deploy<DB: Backend>(outbox: &Outbox<DB>) -> Result<bool> {
    ///     let rule = |order: &Order| if order.cents < 0 { Err("the total is negative") } else { Ok(()) };
    ///     let report = outbox.check_stored().rule(rule).await?;
    ///     println!("{report}");
    ///     Ok(report.is_ok())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the check would miss the rows of tenants; see [`StoredCheck::tenants`].
    /// [`Error::Context`] for an invalid tenant. [`Error::Database`] if the database fails, or lacks the outbox tables.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub fn check_stored(&self) -> StoredCheck<'_, DB> {
        StoredCheck {
            outbox: self,
            rules: Vec::new(),
            ignored: Vec::new(),
            tenants: Vec::new(),
        }
    }
}

impl<'a, DB: Backend> StoredCheck<'a, DB> {
    /// Adds a rule that each loaded aggregate of a type must pass. The check holds no connection while it runs.
    ///
    /// Its error is a fixed text, so that the report can't contain a stored value.
    pub fn rule<A: Aggregate>(
        mut self,
        mut rule: impl FnMut(&A) -> Result<(), &'static str> + Send + 'a,
    ) -> Self {
        let of_type = move |any: &dyn Any| any.downcast_ref().map_or(Ok(()), &mut rule);
        self.rules.push(Box::new(of_type));
        self
    }

    /// Skips the aggregate, the saga or the event with this name. Use it for those of another database or program.
    pub fn ignore(mut self, name: impl Into<String>) -> Self {
        self.ignored.push(name.into());
        self
    }

    /// Checks the aggregates once for each of these tenants, if [`Tenants`](crate::Tenants) has a setting or schemas.
    ///
    /// Default: one pass without a tenant. That fails with schemas, and if row-level security applies to the role.
    pub fn tenants<T: Into<String>>(mut self, tenants: impl IntoIterator<Item = T>) -> Self {
        self.tenants.extend(tenants.into_iter().map(Into::into));
        self
    }

    /// The context of each pass over the aggregates.
    fn contexts(&self) -> Result<Vec<MessageContext>, Error> {
        let tenants = self.outbox.inner.tenants;
        let isolated = tenants.and_then(|tenants| Some((tenants, tenants.isolation.as_ref()?)));
        match (isolated, &self.tenants[..]) {
            (Some((tenants, _)), names @ [_, ..]) => {
                // A blank name would select the default tenant.
                names
                    .iter()
                    .try_for_each(|name| tenants.check_tenant(name))?;
                let context = |name: &String| MessageContext::new().header(&tenants.header, name);
                Ok(names.iter().map(context).collect())
            }
            (Some((_, Isolation::Schemas { .. })), []) => {
                Err(Error::InvalidArgument(NEEDS_TENANTS.to_owned()))
            }
            _ => Ok(vec![MessageContext::new().without_tenant()]),
        }
    }

    async fn run(mut self) -> Result<CheckReport, Error> {
        let (contexts, program) = (self.contexts()?, Program::new(&self.ignored));
        let rule = &mut |any: &dyn Any| self.rules.iter_mut().try_for_each(|rule| rule(any));
        let mut kinds =
            Vec::from_iter(AggregateRegistration::all().filter_map(|one| one.kind::<DB>()));
        kinds.retain(|kind| !program.is_ignored(kind.name));
        kinds.sort_by_key(|kind| kind.name);
        let mut sections = Vec::new();
        for kind in kinds {
            for context in &contexts {
                let checked = self.outbox.check_kind(kind, context.clone(), rule).await;
                let subject = || self.outbox.subject(kind.name, context);
                sections.push(checked.or_else(|error| unreadable(&subject(), error))?);
            }
        }
        for CustomAggregate(name) in inventory::iter::<CustomAggregate> {
            if !program.is_ignored(name) {
                sections.push(Section::unchecked(name, CUSTOM.to_owned()));
            }
        }
        sections.extend(waiting::check(&self.outbox.inner, &program).await?);
        sections.extend(refused_changes(&self.outbox.inner).await?);
        Ok(CheckReport { sections })
    }
}

/// Reports why the first start of this release would be refused.
///
/// It reports nothing if `outbox_release` is missing, because the check also runs before the migration that adds it.
async fn refused_changes(service: &Service) -> Result<Option<Section>, Error> {
    match release::check_only(service, Starter::Migration).await {
        Err(Error::ReleaseRefused { changes }) => {
            let mut section = Section::new("outbox_release", "changed names");
            for change in changes {
                section.checked += 1;
                section.add(change, 1, None);
            }
            Ok(Some(section))
        }
        Err(error) if !error.has_cause(Cause::MissingTable) => Err(error),
        _ => Ok(None),
    }
}

/// Reports a type whose tables can't be read, so that the check continues with the others.
fn unreadable(subject: &str, error: Error) -> Result<Section, Error> {
    match &error {
        Error::Database { source, .. } if !classify(source).is_transient => {
            let reason = format!(
                "{}; migrate its tables, or pass its name to `ignore` if they are in another database",
                error_text::of_error(source)
            );
            Ok(Section::unchecked(subject, reason))
        }
        _ => Err(error),
    }
}

impl<'a, DB: Backend> IntoFuture for StoredCheck<'a, DB> {
    type Output = Result<CheckReport, Error>;
    type IntoFuture = BoxFuture<'a, Self::Output>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(self.run())
    }
}

impl<DB: Backend> fmt::Debug for StoredCheck<'_, DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("StoredCheck")
            .field("ignored", &self.ignored)
            .field("tenants", &self.tenants)
            .finish_non_exhaustive()
    }
}
