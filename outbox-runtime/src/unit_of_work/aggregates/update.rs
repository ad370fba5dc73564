use crate::domain::Aggregate;
use crate::store::{Backend, Error, Stores};
use crate::unit_of_work::work::UnitOfWork;

/// What the closure of [`UnitOfWork::update`] can return: `()`, or any `Result`.
///
/// ```
/// use outbox_runtime::ChangeResult;
///
/// assert!(().is_accepted());
/// assert!(!Err::<(), _>("the order is closed").is_accepted());
/// ```
#[diagnostic::on_unimplemented(
    message = "the closure of `update` returns `{Self}`",
    label = "neither `()` nor a `Result`",
    note = "end the closure with `;`, or return a `Result`, which decides whether the aggregate is saved"
)]
pub trait ChangeResult {
    /// Whether the aggregate is saved.
    fn is_accepted(&self) -> bool;
}

impl ChangeResult for () {
    fn is_accepted(&self) -> bool {
        true
    }
}

impl<T, E> ChangeResult for Result<T, E> {
    fn is_accepted(&self) -> bool {
        self.is_ok()
    }
}

/// Changing aggregates.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Loads an aggregate, calls `change`, and saves it. Returns the result of `change`.
    ///
    /// If `change` returns `Err`, its changes and events are dropped, and the unit of work can continue.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Order { id: i64, root: AggregateRoot }
    /// # impl Order { fn cancel(&mut self) -> Result<(), std::fmt::Error> { Ok(()) } }
    /// async fn cancel<DB: Stores<Order>>(outbox: &Outbox<DB>, id: i64) -> Result<(), Box<dyn std::error::Error>> {
    ///     let mut uow = outbox.begin(MessageContext::new()).await?;
    ///     // The first `?` is for the database, and the second one for `cancel`.
    ///     uow.update(&id, |order: &mut Order| order.cancel()).await??;
    ///     Ok(uow.commit().await?)
    /// }
    /// ```
    ///
    /// # Errors
    /// The errors of [`get`](Self::get) and [`save`](Self::save).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn update<A: Aggregate, R: ChangeResult>(
        &mut self,
        id: &A::Id,
        change: impl FnOnce(&mut A) -> R,
    ) -> Result<R, Error>
    where
        DB: Stores<A>,
    {
        let mut aggregate = self.get::<A>(id).await?;
        let result = change(&mut aggregate);
        match result.is_accepted() {
            true => self.save(&mut aggregate).await?,
            false => aggregate.root_mut().discard_pending(),
        }
        Ok(result)
    }
}
