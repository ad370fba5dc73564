//! Parked rows as relays and consumers leave them, made by hand.

use std::fmt::Write;
use std::time::Duration;

use outbox_runtime::__private::shard_of;
use outbox_runtime::MessageId;
use outbox_runtime::dead_letters::{Note, ParkedId};
use outbox_tests::{Fixture, TestDatabase};
use uuid::Uuid;

/// JSON whose bytes any reformatting would change.
pub const PAYLOAD: &str = r#"{"n": 1.50,  "z":"é secret", "a":[1 ,2]}"#;

/// A parked row.
#[derive(Debug, Clone)]
pub struct Parked {
    pub id: ParkedId,
    pub consumer: &'static str,
    pub aggregate: String,
    pub sequence: i64,
    pub state: &'static str,
    pub holds: bool,
    pub attempts: usize,
    pub cause: String,
    pub age: Duration,
    pub event_type: &'static str,
}

impl Parked {
    /// A row of the relay.
    pub fn relay(number: i64, aggregate: &str, state: &'static str) -> Self {
        Self {
            id: relay(number),
            consumer: "",
            aggregate: aggregate.to_owned(),
            sequence: number,
            state,
            holds: true,
            attempts: usize::from(state != "waiting"),
            cause: "refused".to_owned(),
            age: Duration::ZERO,
            event_type: "Happened",
        }
    }

    /// A row of the inbox.
    pub fn inbox(
        number: i64,
        consumer: &'static str,
        aggregate: &str,
        state: &'static str,
    ) -> Self {
        Self {
            id: inbox(number),
            consumer,
            ..Self::relay(number, aggregate, state)
        }
    }

    fn is_relays(&self) -> bool {
        self.id.number() < INBOX
    }

    pub fn message_id(&self) -> MessageId {
        MessageId::from_uuid(Uuid::from_u128(self.id.number().unsigned_abs().into()))
    }
}

/// Parks messages, with the positions of all shards behind them.
///
/// A lane has the state of its first row; the state of those behind it has to be `waiting`.
pub async fn fill<DB: TestDatabase>(fixture: &Fixture<DB>, rows: &[Parked]) {
    let is_sqlite = DB::NAME == "SQLite";
    let mut sql = String::from("UPDATE outbox_shard SET position = 1000000;");
    for row in rows {
        let hex = row.message_id().as_uuid().simple().to_string();
        let message_id = if is_sqlite {
            format!("X'{hex}'")
        } else {
            format!("'{hex}'::uuid")
        };
        let seconds = row.age.as_secs();
        let at = if is_sqlite {
            format!("CAST(unixepoch('subsec') * 1000 AS INTEGER) - {seconds} * 1000")
        } else {
            format!("clock_timestamp() - {seconds} * interval '1 second'")
        };
        let id = row.id.number();
        let (aggregate, sequence) = (&row.aggregate, row.sequence);
        let (event_type, attempts) = (row.event_type, row.attempts);
        let unit = if is_sqlite { "char(31)" } else { "chr(31)" };
        let lane = match row.holds {
            true => format!("'Thing' || {unit} || '{aggregate}'"),
            false => format!("'alone {id}'"),
        };
        let (consumer, shard, log_id, nanos) = if row.is_relays() {
            let nobody = MessageId::from_uuid(Uuid::nil());
            let shard = shard_of(Some(("Thing", aggregate)), nobody).to_string();
            ("@relay", shard, id.to_string(), "NULL")
        } else {
            let null = || "NULL".to_owned();
            (row.consumer, null(), null(), "123456789")
        };
        let (waits_for, next) = match row.state {
            "dead" => ("operator", "NULL"),
            _ => ("retry", &*at),
        };
        let failing_since = if attempts > 0 { &*at } else { "NULL" };
        let overriding = match is_sqlite {
            true => "",
            false => "OVERRIDING SYSTEM VALUE",
        };
        let _ = write!(
            sql,
            "INSERT INTO outbox_parked_lane \
             (consumer, lane, shard, waits_for, next_attempt_at, attempts, failing_since, failed_id) \
             VALUES ('{consumer}', {lane}, {shard}, '{waits_for}', {next}, {attempts}, {failing_since}, {id}) \
             ON CONFLICT DO NOTHING; \
             INSERT INTO outbox_parked_message (id, consumer, lane, log_id, parked_at, message_id, \
             event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, \
             causation_id, producer, occurred_at, occurred_nanos, traceparent, headers, payload) \
             {overriding} VALUES ({id}, '{consumer}', {lane}, {log_id}, {at}, {message_id}, \
             '{event_type}', 1, 'Thing', '{aggregate}', {sequence}, 'c-{aggregate}', 'cause-7', \
             'shop', {at}, {nanos}, '00-trace-01', '{{\"h\":\"1\"}}', '{PAYLOAD}');"
        );
        let cause = row.cause.replace('\'', "''");
        for attempt in 1..=attempts {
            let _ = write!(
                sql,
                "INSERT INTO outbox_parked_attempt (parked_id, attempt, cause) \
                 VALUES ({id}, {attempt}, '{cause}');"
            );
        }
    }
    fixture.run_sql(&sql).await;
}

pub fn note() -> Note {
    Note::new("ada", "the test says so").unwrap()
}

/// The ids of consumers' messages begin here.
const INBOX: i64 = 1_000_000;

pub fn relay(number: i64) -> ParkedId {
    ParkedId::new(number)
}

pub fn inbox(number: i64) -> ParkedId {
    ParkedId::new(INBOX + number)
}

/// Everything that an operator's action may change, as text.
pub async fn snapshot<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let mut rows = Vec::new();
    for sql in [
        "SELECT 'parked ' || id || ' ' || state || ' ' || attempts || ' ' || coalesce(CAST(next_attempt_at AS text), '-') FROM outbox_parked WHERE state <> 'discarded' ORDER BY id",
        "SELECT 'discarded ' || id FROM outbox_parked WHERE state = 'discarded' ORDER BY id",
        "SELECT 'note ' || action || ' ' || parked_id FROM outbox_operator_note ORDER BY id",
        "SELECT 'attempt ' || parked_id || ' ' || attempt FROM outbox_parked_attempt ORDER BY id",
    ] {
        rows.extend(fixture.texts(sql).await);
    }
    rows
}

pub const PARKED: &str = "SELECT count(*) FROM outbox_parked WHERE state <> 'discarded'";
pub const DISCARDED: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'discarded'";

pub async fn count<DB: TestDatabase>(fixture: &Fixture<DB>, table: &str) -> i64 {
    fixture
        .number(&format!("SELECT count(*) FROM {table}"))
        .await
}

/// How many deadlocks the database has found; SQLite has none to find, and MySQL counts only those of the whole server.
pub async fn deadlocks<DB: TestDatabase>(fixture: &Fixture<DB>) -> i64 {
    if DB::NAME != "PostgreSQL" {
        return 0;
    }
    let sql = "SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()";
    fixture.number(sql).await
}
