//! Refuses a second transaction in a handler. It would commit without the inbox row, so each retry would repeat it.

use std::cell::Cell;
use std::pin::pin;

use tokio::task::futures::TaskLocalFuture;

use crate::store::UsageError;

tokio::task_local! {
    static HANDLER: RunningHandler;
    /// Set in `Outbox::independently`.
    static INDEPENDENT: ();
}

struct RunningHandler {
    /// The address of its connection.
    connection: Cell<Option<usize>>,
    is_refused: Cell<bool>,
}

/// Runs a handler. A refused transaction replaces its result, because the handler could ignore or convert that error.
pub(crate) async fn in_handler<T, E: From<UsageError>>(
    connection: Option<usize>,
    code: impl Future<Output = Result<T, E>>,
) -> Result<T, E> {
    let handler = RunningHandler {
        connection: Cell::new(connection),
        is_refused: Cell::new(false),
    };
    let mut scope = pin!(HANDLER.scope(handler, code));
    let result = scope.as_mut().await;
    if scope.take_value().is_some_and(|own| own.is_refused.get()) {
        return Err(UsageError::SecondTransaction.into());
    }
    result
}

/// Runs code that may commit in a handler.
pub(crate) fn independent<F: Future>(code: F) -> TaskLocalFuture<(), F> {
    INDEPENDENT.scope((), code)
}

pub(super) fn is_running() -> bool {
    HANDLER.try_with(|_| ()).is_ok()
}

/// Records the address of a connection that the running handler has got after its start.
pub(crate) fn note_connection(connection: usize) {
    let _ = HANDLER.try_with(|own| own.connection.set(Some(connection)));
}

/// Refuses a write if a handler runs, unless it is for a `joined` connection that is the handler's.
pub(crate) fn check_own_transaction(joined: Option<usize>) -> Result<(), UsageError> {
    let check = |own: &RunningHandler| {
        let is_own = joined.is_some() && joined == own.connection.get();
        if is_own || INDEPENDENT.try_get().is_ok() {
            return Ok(());
        }
        own.is_refused.set(true);
        Err(UsageError::SecondTransaction)
    };
    HANDLER.try_with(check).unwrap_or(Ok(()))
}
