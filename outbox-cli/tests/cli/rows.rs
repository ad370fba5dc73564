//! SQL for all databases that fills the tables.

use outbox_tests::{Fixture, TestDatabase};

/// A table for `FROM`, with `n` from 1 to `last`.
pub fn numbers<DB: TestDatabase>(last: u32) -> String {
    match DB::NAME {
        // It ends a recursion after 1,000 rows.
        "MySQL" => format!(
            "(SELECT a.slot * 65536 + b.slot * 256 + c.slot + 1 AS n FROM outbox_slot a, outbox_slot b, outbox_slot c
              WHERE a.slot * 65536 < {last} AND b.slot * 256 < {last} ORDER BY n LIMIT {last}) AS numbers"
        ),
        _ => format!(
            "(WITH RECURSIVE counter (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM counter WHERE n < {last})
              SELECT n FROM counter) AS numbers"
        ),
    }
}

/// The time a number of seconds ago.
pub fn ago<DB: TestDatabase>(seconds: &str) -> String {
    match DB::NAME {
        "SQLite" => format!("unixepoch() * 1000 - ({seconds}) * 1000"),
        _ => format!("now() - ({seconds}) * interval '1 second'"),
    }
}

pub fn uuid<DB: TestDatabase>(id: &str) -> String {
    match DB::NAME {
        "SQLite" | "MySQL" => format!("x'{}'", id.replace('-', "")),
        _ => format!("'{id}'::uuid"),
    }
}

/// Makes the events with a condition dead letters of a consumer, each in its own lane.
pub fn parking(consumer: &str, condition: &str) -> String {
    let (shard, log_id) = match consumer {
        "@relay" => ("0", "id"),
        _ => ("NULL", "NULL"),
    };
    let columns = "message_id, event_type, schema_version, aggregate_type, aggregate_id, correlation_id, occurred_at";
    format!(
        "INSERT INTO outbox_parked_lane (consumer, lane, shard, waits_for, attempts, cause_id, failed_id)
         SELECT '{consumer}', 'lane-' || id, {shard}, 'operator', 1, 7,
             (SELECT coalesce(max(id), 0) FROM outbox_parked_message) + row_number() OVER (ORDER BY id)
         FROM outbox_message WHERE {condition};
         INSERT INTO outbox_parked_message (consumer, lane, log_id, payload, {columns})
         SELECT '{consumer}', 'lane-' || id, {log_id}, '{{}}', {columns}
         FROM outbox_message WHERE {condition} ORDER BY id;
         INSERT INTO outbox_parked_attempt (parked_id, attempt, cause)
         SELECT id, 1, 'no stamp for ' || lane || '.' FROM outbox_parked_message WHERE consumer = '{consumer}'"
    )
}

pub async fn park<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &str, condition: &str) {
    fixture.run_sql(&parking(consumer, condition)).await;
}
