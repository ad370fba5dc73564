//! Brokers between us and clients that are not ours: Python's package `cloudevents`, and a plain
//! client of each broker. Their programs are in the folder `interop` of this package.

mod handling;
mod malformed;
mod python;
mod reading;
mod service;

/// Makes a test of each for one broker.
macro_rules! interop {
    ($name:ident, $kit:ident, { $($module:ident::$test:ident),+ $(,)? }) => {
        mod $name {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker and Python"]
            async fn $test() {
                super::$module::$test::<outbox_tests::brokers::$kit>().await;
            })+
        }
    };
    ($name:ident, $kit:ident) => {
        interop!($name, $kit, {
            reading::other_clients_read_whole_events_in_both_modes,
            handling::foreign_events_have_their_effect_once_and_in_order,
            handling::our_extensions_in_foreign_events_are_read,
            malformed::a_malformed_foreign_message_is_kept_with_its_bytes,
            malformed::a_foreign_event_that_no_handler_can_decode_is_kept,
        });
    };
}

#[cfg(feature = "kafka")]
interop!(kafka, Kafka);
#[cfg(feature = "nats")]
interop!(nats, Nats);
#[cfg(feature = "rabbitmq")]
interop!(rabbitmq, RabbitMq);
#[cfg(feature = "redis")]
interop!(redis, Redis);
