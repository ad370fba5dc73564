//! Tests with exact counts of events and effects under load, crashes and outages. `tests/README.md`
//! lists the failure that each test covers.

mod assertions;
mod backlog;
mod broker_outage;
mod cancelled;
mod database_outage;
mod exact;
mod failing_serializers;
mod isolation;
mod kills;
mod notices;
mod once;
mod recorder;
mod relays;
mod rng;
mod shop;
mod small_pool;
mod table_of_cases;
mod writers;
