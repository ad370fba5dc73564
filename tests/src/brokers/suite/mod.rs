//! The test suite for broker adapters, which runs on real servers.

mod broker_env;
mod capabilities;
pub mod cloud_events;
pub mod delivering;
mod delivery_env;
pub mod logs;
mod member;
pub mod outages;
pub mod publishing;
pub mod relays;
pub mod secrets;
pub mod topology;

pub use broker_env::BrokerEnv;
pub use capabilities::Capabilities;
pub use delivery_env::{Delivers, DeliveryEnv};
pub use member::{Member, event};

/// Creates all tests of the suite for one [`TestBroker`](super::TestBroker).
///
/// The first argument is the name of the broker in the marks of [`by_tier!`](crate::by_tier).
#[macro_export]
macro_rules! broker_suite {
    ($backend:ident, $broker:ty) => {
        $crate::broker_suite!(@tests $backend, $broker,
            cloud_events::{
                #[ci(nats, redis)]
                a_plain_client_sees_a_cloud_event_in_binary_mode,
                #[ci(nats, redis)]
                a_plain_client_sees_a_cloud_event_in_structured_mode,
                #[ci(nats, redis)]
                a_cloud_event_without_our_extensions_is_delivered,
                #[ci(nats, redis)]
                an_invalid_cloud_event_is_delivered_with_its_bytes,
                #[ci(nats, redis)]
                a_foreign_topic_is_mapped,
                #[ci(nats, redis)]
                a_foreign_topic_that_is_missing_blocks_nothing_and_is_read_once_it_exists,
            },
            delivering::{
                a_message_arrives_unchanged_in_both_modes,
                each_aggregate_arrives_in_its_order,
                each_group_gets_its_event_types,
                unacknowledged_messages_are_redelivered_in_order,
                a_dropped_delivery_is_redelivered_before_later_messages,
                members_of_a_group_share_its_messages_and_take_over,
                a_slow_member_holds_no_more_than_its_prefetch,
            },
            logs::{
                no_payload_is_logged,
            },
            outages::{
                #[ci(nats)]
                a_broker_that_is_down_at_the_start_is_waited_for,
                #[slow]
                nothing_is_lost_when_the_broker_is_killed_midway,
                #[ci(nats)]
                a_call_to_a_paused_broker_times_out,
            },
            publishing::{
                a_duplicate_counts_as_published,
                a_message_that_is_too_large_stops_only_its_aggregate,
                an_invalid_cloud_event_fails_permanently,
                a_call_that_is_dropped_leaves_the_broker_usable,
            },
            relays::{
                #[slow]
                a_thousand_events_of_one_aggregate_through_two_relays_arrive_in_order,
            },
            secrets::{
                #[ci(nats, redis)]
                a_password_is_needed_and_never_logged,
                #[slow]
                a_custom_certificate_is_trusted_if_configured,
                #[slow]
                a_custom_certificate_can_be_renewed,
            },
            topology::{
                a_deleted_topology_is_declared_again,
                a_missing_topic_is_reported_if_declaring_is_off,
                types_can_have_topics_of_their_own,
            },
        );
    };
    (@tests $backend:ident, $broker:ty, $($module:ident::{$($(#$mark:tt)? $name:ident),+ $(,)?}),+ $(,)?) => {
        $(mod $module {
            $crate::by_tier! { $backend: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = "needs a broker"]
                async fn $name() {
                    $crate::brokers::suite::$module::$name::<$broker>().await;
                }
            )+ }
        })+
    };
}
