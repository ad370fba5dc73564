//! The comparison, the switch and the way back, on both databases.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

/// Runs each function with a new database of each kind. An optional first argument names a server that all of them need.
macro_rules! on_each_database {
    ($needs:literal: $($(#$mark:tt)? $test:ident),+) => {
        on_each_database!(@each [ignore = $needs] $($(#$mark)? $test),+);
    };
    (@each $sqlite:tt $($(#$mark:tt)? $test:ident),+) => {
        mod on_sqlite {
            outbox_test_support::by_tier! { sqlite: $(
                ($(#$mark)?)
                on_each_database!(@one $sqlite Sqlite $test);
            )+ }
        }
        mod on_postgres {
            outbox_test_support::by_tier! { postgres: $(
                ($(#$mark)?)
                on_each_database!(@one [ignore = "needs PostgreSQL"] Postgres $test);
            )+ }
        }
    };
    (@one [$($attribute:meta)?] $database:ident $test:ident) => {
        #[tokio::test]
        $(#[$attribute])?
        async fn $test() {
            let database = crate::support::TestDatabase::<sqlx::$database>::new().await;
            super::$test(&database).await;
            database.remove().await;
        }
    };
    ($($(#$mark:tt)? $test:ident),+) => {
        on_each_database!(@each [] $($(#$mark)? $test),+);
    };
}

mod report;
mod rules;
mod support;

mod nats {
    mod comparison;
    mod switch;
}
