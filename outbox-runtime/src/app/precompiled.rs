//! Compiles the code that is generic only over the database in this crate. Nothing here runs.
//!
//! Without optimization, rustc reuses the instances that a dependency has, so a program does not process them after each
//! edit. Call only what almost every service uses, because each first build pays for it.

#![allow(dead_code, unused_must_use)]

use futures_util::future::LocalBoxFuture;
use sqlx::Pool;

use super::App;
use crate::domain::MessageContext;
use crate::store::{AnyAggregate, Backend, Change, RowLock};
use crate::unit_of_work::Outbox;

type UsualCalls<DB> = fn(Pool<DB>, &mut dyn AnyAggregate<DB>) -> LocalBoxFuture<'_, ()>;

// rustc compiles what a static refers to, even if it is unused.
#[cfg(feature = "sqlx-postgres")]
static ON_POSTGRES: UsualCalls<sqlx::Postgres> = usual_calls;
#[cfg(feature = "sqlx-mysql")]
static ON_MYSQL: UsualCalls<sqlx::MySql> = usual_calls;
// SQLite is a default feature, so it is often unused beside another database.
#[cfg(all(
    feature = "sqlx-sqlite",
    not(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))
))]
static ON_SQLITE: UsualCalls<sqlx::Sqlite> = usual_calls;

fn usual_calls<DB: Backend>(
    pool: Pool<DB>,
    aggregate: &mut dyn AnyAggregate<DB>,
) -> LocalBoxFuture<'_, ()> {
    Box::pin(async move {
        let outbox = Outbox::new("", pool);
        outbox.migrate().await;
        if let Ok(mut unit) = outbox.begin(MessageContext::new()).await {
            unit.get_any(aggregate.kind(), aggregate.id(), RowLock::None)
                .await;
            unit.save_any(aggregate, Change::Update).await;
            unit.commit().await;
        }
        App::new(outbox).run().await;
    })
}
