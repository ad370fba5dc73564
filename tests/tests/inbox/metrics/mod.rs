//! What the metrics count: exactly what happened, under names and labels that the table has.
//!
//! Each test has a recorder of its own, which is its thread's: so all that a test does runs on one.

mod database_broker;
mod inbox;
mod jobs;
mod recording;
mod relay;
mod sampled;
mod status;
mod table;
mod work;

/// Runs each generic test on all databases, all of it on the test's own thread.
macro_rules! in_one_thread {
    (not_on_mysql: $($(#$mark:tt)? $name:ident),+ $(,)?) => {
        mod on_sqlite {
            outbox_tests::by_tier! { sqlite: $(
                ($(#$mark)?)
                #[tokio::test]
                async fn $name() {
                    super::$name(outbox_tests::sqlite().await).await;
                }
            )+ }
        }

        mod on_postgres {
            outbox_tests::by_tier! { postgres: $(
                ($(#$mark)?)
                #[tokio::test]
                #[ignore = "needs PostgreSQL"]
                async fn $name() {
                    super::$name(outbox_tests::postgres().await).await;
                }
            )+ }
        }
    };
    ($($(#$mark:tt)? $name:ident),+ $(,)?) => {
        in_one_thread!(not_on_mysql: $($(#$mark)? $name),+);

        #[cfg(feature = "mysql")]
        mod on_mysql {
            outbox_tests::by_tier! { mysql: $(
                ($(#$mark)?)
                #[tokio::test]
                #[ignore = "needs MySQL"]
                async fn $name() {
                    super::$name(outbox_tests::mysql().await).await;
                }
            )+ }
        }
    };
}
pub(crate) use in_one_thread;
