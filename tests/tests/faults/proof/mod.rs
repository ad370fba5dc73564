//! Tests with exact counts of events and effects under load, crashes and outages.

mod assertions;
mod backlog;
#[cfg(feature = "all-tests")]
mod broker_outage;
#[cfg(feature = "all-tests")]
mod cancelled;
mod exact;
#[cfg(feature = "all-tests")]
mod failing_serializers;
#[cfg(feature = "all-tests")]
mod kills;
#[cfg(feature = "all-tests")]
mod notices;
#[cfg(feature = "all-tests")]
mod once;
mod recorder;
mod relays;
mod rng;
#[cfg(feature = "all-tests")]
mod shop;
#[cfg(feature = "all-tests")]
mod small_pool;
mod table_of_cases;
mod writers;

#[cfg(feature = "all-tests")]
#[path = ""]
mod slow {
    mod database_outage;
    mod isolation;
}
