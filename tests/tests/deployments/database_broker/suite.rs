//! The tests of deliveries that each broker passes.

use outbox_tests::Fixture;
use outbox_tests::brokers::suite::delivering;

macro_rules! suite {
    ($($(#$mark:tt)? $name:ident)*) => {
        mod on_sqlite {
            outbox_tests::by_tier! { sqlite: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                async fn $name() {
                    super::delivering::$name::<super::Fixture<sqlx::Sqlite>>().await;
                }
            )* }
        }

        mod on_postgres {
            outbox_tests::by_tier! { postgres: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = "needs PostgreSQL"]
                async fn $name() {
                    super::delivering::$name::<super::Fixture<sqlx::Postgres>>().await;
                }
            )* }
        }

        #[cfg(feature = "mysql")]
        mod on_mysql {
            outbox_tests::by_tier! { mysql: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = "needs MySQL"]
                async fn $name() {
                    super::delivering::$name::<super::Fixture<sqlx::MySql>>().await;
                }
            )* }
        }
    };
}

suite! {
    each_aggregate_arrives_in_its_order
    each_group_gets_its_event_types
    unacknowledged_messages_are_redelivered_in_order
    a_dropped_delivery_is_redelivered_before_later_messages
    members_of_a_group_share_its_messages_and_take_over
    a_slow_member_holds_no_more_than_its_prefetch
}
