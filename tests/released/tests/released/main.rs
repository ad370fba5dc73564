//! The databases of each release open and drain, and the previous release runs beside this one.

/// Runs tests that are generic over the database, and create their own.
macro_rules! on_each_database {
    ($($name:ident),+ $(,)?) => {
        mod on_sqlite {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn $name() {
                super::$name::<sqlx::Sqlite>().await;
            })+
        }

        mod on_postgres {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs PostgreSQL"]
            async fn $name() {
                super::$name::<sqlx::Postgres>().await;
            })+
        }
    };
}

mod checksums;
mod programs;
mod refusals;
mod upgrade;

#[path = ""]
mod slow {
    mod deployment;
}

use outbox_tests::{Fixture, TestDatabase};

/// The columns, indexes, constraints and triggers of a database, without their order.
async fn schema<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let sql = match DB::NAME {
        "SQLite" => include_str!("schema_sqlite.sql"),
        _ => include_str!("schema_postgres.sql"),
    };
    let mut lines = fixture.texts(sql).await;
    lines.sort();
    lines
}
