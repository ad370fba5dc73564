//! What the metrics count: exactly what happened, under names and labels that the table has.
//!
//! Each test has a recorder of its own, which is its thread's: so all that a test does runs on one.

mod inbox;
mod recording;
mod relay;
mod sampled;
mod status;
mod table;
mod work;

/// Runs each generic test on both databases, all of it on the test's own thread.
macro_rules! in_one_thread {
    ($($name:ident),+ $(,)?) => {
        mod on_sqlite {
            $(#[tokio::test]
            async fn $name() {
                super::$name(outbox_tests::sqlite().await).await;
            })+
        }

        mod on_postgres {
            $(#[tokio::test]
            #[ignore = "needs PostgreSQL"]
            async fn $name() {
                super::$name(outbox_tests::postgres().await).await;
            })+
        }
    };
}
pub(crate) use in_one_thread;
