use std::future::Future;
use std::marker::PhantomData;

use super::options::{Removed, Retention};
use super::passes::CleanerPart;
use crate::error::options_error::OptionsError;
use crate::store::{Backend, Error};
use crate::task::run_until;
use crate::unit_of_work::Outbox;

/// Deletes or archives finished rows, as defined by a [`Retention`].
///
/// An `App` runs a cleaner. Create your own if you use a `Relay` without an `App`.
///
/// It applies its own ages, and warns if the service's apps have declared longer ones. Only the keys of their
/// [`inbox_of`](Retention::inbox_of) always stay.
///
/// ```no_run
/// # use outbox_runtime::prelude::*;
/// # use outbox_runtime::Error;
/// use outbox_runtime::retention::{Cleaner, Retention};
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example(outbox: Outbox<sqlx::Sqlite>, retention: Retention) -> Result<(), Box<dyn std::error::Error>> {
/// let removed = Cleaner::new(outbox, retention)?.clean_once().await?;
/// println!("deleted {} events", removed.outbox);
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct Cleaner<DB: Backend> {
    pub(crate) part: CleanerPart,
    database: PhantomData<fn() -> DB>,
}

impl<DB: Backend> Cleaner<DB> {
    /// Creates a cleaner.
    ///
    /// # Errors
    /// [`OptionsError`] if an option is out of range.
    pub fn new(outbox: Outbox<DB>, retention: Retention) -> Result<Self, OptionsError> {
        retention.check()?;
        Ok(Self {
            part: CleanerPart::new(outbox.inner.service.clone(), retention),
            database: PhantomData,
        })
    }

    /// Deletes finished rows at regular intervals, until `shutdown` resolves. If several instances
    /// run, one at a time deletes. If the database fails, the error is logged and the pass
    /// is retried.
    ///
    /// # Cancel safety
    /// Cancel safe: each step is one transaction. After a cancellation, other instances wait until
    /// the lease expires.
    pub async fn run_until(&self, shutdown: impl Future<Output = ()> + Send) {
        run_until(shutdown, |stop| self.part.run(stop)).await;
    }

    /// Deletes finished rows once, even if another instance is doing the same. Use it in a program
    /// that a scheduler such as cron starts.
    ///
    /// # Errors
    /// [`Error::Database`] or [`Error::Busy`]. Earlier steps stay committed. [`Error::DoubtfulPositions`] if the other
    /// tables were cleaned, but the outbox was left out because of an [incident](crate::incidents).
    ///
    /// # Cancel safety
    /// Cancel safe: each step is one transaction.
    pub async fn clean_once(&self) -> Result<Removed, Error> {
        Ok(self
            .part
            .clean(false, &mut |_| ())
            .await?
            .unwrap_or_default())
    }
}
