//! Compiles the app, the relay, the consumers, the retention and the migrations in this crate, once for each database.
//!
//! Their code is generic, so each program would compile it again. Their public methods call the functions here, which
//! have no type parameters. These return boxed futures, because the body of an `async fn` is compiled where it is polled.

use futures_util::future::BoxFuture;
use tokio_util::sync::CancellationToken;

use crate::app::{App, AppError, RunningApp};
use crate::inbox::{Consumer, ConsumerError};
use crate::store::Backend;

/// The entry points of one database.
pub trait Compiled: Sized {
    /// The body of [`App::start`].
    fn start_compiled_app(app: App<Self>) -> BoxFuture<'static, Result<RunningApp, AppError>>
    where
        Self: Backend;

    /// The body of [`Consumer::run_until`].
    fn run_compiled_consumer(
        consumer: &Consumer<Self>,
        stop: CancellationToken,
    ) -> BoxFuture<'_, Result<(), ConsumerError>>
    where
        Self: Backend;
}

#[allow(unused_macros, reason = "a build can have no database")]
macro_rules! compile_for {
    ($database:ty) => {
        // An inlined function would be compiled in the caller's crate.
        impl Compiled for $database {
            #[inline(never)]
            fn start_compiled_app(
                app: App<Self>,
            ) -> BoxFuture<'static, Result<RunningApp, AppError>> {
                Box::pin(app.check_and_start())
            }

            #[inline(never)]
            fn run_compiled_consumer(
                consumer: &Consumer<Self>,
                stop: CancellationToken,
            ) -> BoxFuture<'_, Result<(), ConsumerError>> {
                Box::pin(consumer.run(stop))
            }
        }
    };
}

#[cfg(feature = "postgres")]
compile_for!(sqlx::Postgres);
#[cfg(feature = "sqlite")]
compile_for!(sqlx::Sqlite);
