//! How long messages wait for their consumers. See `docs/decisions/consumer-delay.md`.

use std::collections::BTreeMap;
use std::time::Duration;

use uuid::Uuid;

use crate::store::driver::millis::{delay_millis, from_millis};
use crate::store::driver::query::queries;
use crate::store::{
    ConsumerList, QueueLimits, RunningMessage, Session, SqlResult, Store, Value, own_lane,
};

/// A longer delay is checked for the limits of rates and queues. So a consumer that keeps up costs no further statements.
const LIMIT_CHECK_MILLIS: i64 = 10_000;

/// Delays. Consumers have their stored names.
impl Store {
    queries! {
        /// The minutes since 1970 from `first` on, each with a consumer and its longest delay in milliseconds.
        pub(crate) fn past_delays(first: i64) -> Vec<(i64, String, i64)> = delay_history.all;

        /// The row of `delay_absent.sql`.
        pub(crate) fn absence(consumer: &str, event_types: &[&str], up_to: i64)
            -> (Option<i64>, Option<i64>, Option<i64>) = delay_absent.one;
    }

    /// Stores the samples of an instance: a consumer, its delay at the broker, and that of its parked messages.
    pub(crate) async fn store_delays(
        &self,
        connection: &mut dyn Session,
        instance: Uuid,
        samples: &BTreeMap<String, (Duration, Duration)>,
    ) -> SqlResult<()> {
        let rows = Value::Rows(vec![
            ("consumer", Value::texts(samples.keys().map(String::as_str))),
            (
                "at_broker",
                Value::integers(samples.values().map(|one| delay_millis(one.0))),
            ),
            (
                "longest",
                Value::integers(samples.values().map(|one| delay_millis(one.0.max(one.1)))),
            ),
        ]);
        let query = self.sql.delay_store.bind(instance).bind(rows);
        query.run(connection).await?;
        self.sql.delay_expire.query().run(connection).await
    }

    /// The current delays at the broker.
    pub(crate) async fn broker_delays(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<BTreeMap<String, Duration>> {
        let rows: Vec<(String, i64)> = self.sql.delay_current.query().all(connection).await?;
        Ok(rows
            .into_iter()
            .map(|(name, millis)| (name, from_millis(millis)))
            .collect())
    }

    /// How long the oldest parked message of a consumer has waited, without intended waits, those for an operator, and jobs
    /// that are on time.
    pub(crate) async fn parked_delay(
        &self,
        connection: &mut dyn Session,
        list: &ConsumerList,
        consumer: &str,
        may_have_rate: bool,
        running: &[RunningMessage],
    ) -> SqlResult<Duration> {
        if list.pause_of(consumer).is_some() {
            return Ok(Duration::ZERO);
        }
        let (name, lane_prefix) = (list.names.shown(consumer), own_lane(""));
        let jobs = running
            .iter()
            .filter(|one| one.is_on_time && one.consumer == consumer);
        let jobs = Vec::from_iter(jobs.map(|one| one.message_id.as_uuid()));
        let query = |has_turns: bool| {
            self.sql
                .delay_parked
                .bind(consumer)
                .bind(name)
                .bind(&lane_prefix)
                .bind(has_turns)
                .bind(jobs.as_slice())
        };
        let none: &[String] = &[];
        let unlimited = query(false).bind(none).bind(false).bind(none);
        let mut millis: Option<i64> = unlimited.one(connection).await?;
        if millis > Some(LIMIT_CHECK_MILLIS) {
            let has_turns = may_have_rate && self.has_turns(connection, consumer).await?;
            // Without a worker, no limit is the cause.
            let has_worker =
                (list.current()).any(|one| one.is_running && one.key.consumer == consumer);
            let limits = match has_worker {
                true => self.queue_limits(connection, consumer).await?,
                false => QueueLimits::default(),
            };
            if has_turns || !limits.is_empty() {
                let others = self.lanes_of_other_keys(connection, consumer, &limits);
                let others = others.await?;
                let limited = query(has_turns).bind(limits.full_keys.as_slice());
                let limited = limited.bind(limits.has_rate).bind(others.as_slice());
                millis = limited.one(connection).await?;
            }
        }
        Ok(from_millis(millis.unwrap_or_default()))
    }
}
