use std::fmt::{self, Display};
use std::sync::{Arc, Mutex};

use futures_util::future::{BoxFuture, FutureExt, Shared};

use crate::lock::lock;

/// A connection that all callers share. It is opened at its first use, and replaced after a
/// failure.
pub(crate) struct LazyConnection<C>(Arc<Inner<C>>);

struct Inner<C> {
    connect: Box<dyn Fn() -> Attempt<C> + Send + Sync>,
    is_usable: fn(&C) -> bool,
    current: Mutex<Option<Attempt<C>>>,
}

/// A connection that is being opened, is open, or could not be opened.
type Attempt<C> = Shared<BoxFuture<'static, Result<Arc<C>, String>>>;

impl<C: Send + Sync + 'static> LazyConnection<C> {
    /// `broker` is the broker's name for errors. A connection that is no longer usable is replaced.
    pub(crate) fn new<F, E>(
        broker: &'static str,
        connect: impl Fn() -> F + Send + Sync + 'static,
        is_usable: fn(&C) -> bool,
    ) -> Self
    where
        F: Future<Output = Result<C, E>> + Send + 'static,
        E: Display,
    {
        let connect = move || {
            let connecting = connect();
            // In a task, so that a cancelled caller does not cancel it for the others.
            let connecting = tokio::spawn(async move {
                let connected = connecting.await.map(Arc::new);
                connected.map_err(|error| error.to_string())
            });
            let attempt = connecting.map(move |ended| {
                let connected = ended.unwrap_or_else(|error| Err(error.to_string()));
                connected.map_err(|error| format!("can't connect to {broker}: {error}"))
            });
            attempt.boxed().shared()
        };
        Self(Arc::new(Inner {
            connect: Box::new(connect),
            is_usable,
            current: Mutex::new(None),
        }))
    }

    /// The connection.
    ///
    /// # Errors
    /// The reason if it could not be opened. The next call tries again.
    ///
    /// # Cancel safety
    /// The connection is still opened, and the next call returns it.
    pub(crate) async fn get(&self) -> Result<Arc<C>, String> {
        let inner = &self.0;
        let attempt = {
            let mut current = lock(&inner.current);
            let is_usable = |attempt: &&Attempt<C>| match attempt.peek() {
                None => true,
                Some(result) => result.as_ref().is_ok_and(|it| (inner.is_usable)(it)),
            };
            match current.as_ref().filter(is_usable) {
                Some(attempt) => attempt.clone(),
                None => current.insert((inner.connect)()).clone(),
            }
        };
        attempt.await
    }
}

impl<C> Clone for LazyConnection<C> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

/// Prints no content, because it may contain credentials.
impl<C> fmt::Debug for LazyConnection<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SharedConnection(..)")
    }
}
