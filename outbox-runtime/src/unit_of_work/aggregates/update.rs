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

/// Adds the case of a missing aggregate to a [`ChangeResult`]. A `Result` stays outside, because the compiler would not
/// warn about an ignored `Option<Result<..>>`.
#[diagnostic::on_unimplemented(
    message = "the closure of `update_if_exists` returns `{Self}`, not `()` or a `Result`"
)]
pub trait OptionalChange: ChangeResult + Sized {
    /// `bool` for `()`, and `Result<Option<T>, E>` for `Result<T, E>`.
    type Output;

    /// `result` is `None` if the aggregate is missing.
    fn output(result: Option<Self>) -> Self::Output;
}

impl OptionalChange for () {
    type Output = bool;

    fn output(result: Option<Self>) -> bool {
        result.is_some()
    }
}

impl<T, E> OptionalChange for Result<T, E> {
    type Output = Result<Option<T>, E>;

    fn output(result: Option<Self>) -> Self::Output {
        result.transpose()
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

    /// Like [`update`](Self::update), but does nothing if the aggregate is missing or archived.
    ///
    /// Use it in a handler whose aggregate can be removed before the event arrives. If the event can arrive before the
    /// aggregate is added, use `update`, whose error makes the runtime retry the event.
    ///
    /// | `change` returns | this method returns | for a missing aggregate |
    /// |---|---|---|
    /// | `()` | `bool` | `false` |
    /// | `Result<T, E>` | `Result<Option<T>, E>` | `Ok(None)` |
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Cart { id: i64, is_stale: bool, root: AggregateRoot }
    /// async fn mark_stale<DB: Stores<Cart>>(uow: &mut UnitOfWork<'_, DB>, id: i64) -> Result<bool> {
    ///     uow.update_if_exists(&id, |cart: &mut Cart| cart.is_stale = true).await
    /// }
    /// ```
    ///
    /// # Errors
    /// The errors of [`find`](Self::find) and [`save`](Self::save).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn update_if_exists<A: Aggregate, R: OptionalChange>(
        &mut self,
        id: &A::Id,
        change: impl FnOnce(&mut A) -> R,
    ) -> Result<R::Output, Error>
    where
        DB: Stores<A>,
    {
        match self.update(id, change).await {
            // Only the load returns it, and the unit of work can continue.
            Err(Error::NotFound { .. }) => Ok(R::output(None)),
            result => result.map(Some).map(R::output),
        }
    }
}
