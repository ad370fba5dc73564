use std::sync::Arc;
use std::time::Duration;
use std::{fmt, io};

use futures_util::future::BoxFuture;

use super::point::Point;

/// An injected fault.
#[derive(Clone)]
#[non_exhaustive]
pub enum Action {
    /// Fail, as described for each [`Point`].
    Fail,
    /// Wait, then continue.
    Delay(Duration),
    /// Panic.
    Panic,
    /// Abort the process, like `kill -9`: no destructors run and no connections are closed.
    Kill,
    /// Call a closure and await its future. Create it with [`Action::run`].
    Run(Arc<dyn Fn() -> BoxFuture<'static, ()> + Send + Sync>),
}

/// When an [`Action`] runs. Arrivals at its [`Point`] are counted from 1 after the action was
/// installed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum When {
    /// Only at this arrival. 0 is never.
    Nth(u64),
    /// At every n-th arrival. 1 is at every arrival, 0 is never.
    Every(u64),
}

impl Action {
    /// Calls `action` and awaits its future, for example to block the runtime until a test continues.
    ///
    /// ```
    /// use std::sync::Arc;
    /// use outbox_runtime::fault::{self, Action, Point, When};
    ///
    /// let gate = Arc::new(tokio::sync::Semaphore::new(0));
    /// let waiting = Arc::clone(&gate);
    /// let action = Action::run(move || {
    ///     let gate = Arc::clone(&waiting);
    ///     async move { drop(gate.acquire().await) }
    /// });
    /// let _installed = fault::install(Point::BeforeAck, When::Nth(1), action);
    /// ```
    pub fn run<F: Future<Output = ()> + Send + 'static>(
        action: impl Fn() -> F + Send + Sync + 'static,
    ) -> Self {
        Self::Run(Arc::new(move || Box::pin(action())))
    }

    pub(super) async fn execute(&self, point: Point) -> io::Result<()> {
        match self {
            Self::Fail => {
                let text = format!("injected failure at `{point}`");
                return Err(io::Error::new(io::ErrorKind::ConnectionAborted, text));
            }
            Self::Delay(delay) => tokio::time::sleep(*delay).await,
            #[allow(clippy::panic, reason = "the test requests it")]
            Self::Panic => panic!("injected panic at `{point}`"),
            Self::Kill => std::process::abort(),
            Self::Run(action) => action().await,
        }
        Ok(())
    }
}

impl fmt::Debug for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fail => f.write_str("Fail"),
            Self::Delay(delay) => f.debug_tuple("Delay").field(delay).finish(),
            Self::Panic => f.write_str("Panic"),
            Self::Kill => f.write_str("Kill"),
            Self::Run(_) => f.write_str("Run"),
        }
    }
}

impl When {
    pub(super) const fn includes(self, arrival: u64) -> bool {
        match self {
            Self::Nth(number) => arrival == number,
            Self::Every(number) => arrival.is_multiple_of(number),
        }
    }
}
