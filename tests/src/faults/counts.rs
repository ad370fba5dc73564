use std::collections::BTreeSet;

use sqlx::Pool;

use super::database::FaultDb;
use super::run_result::RunResult;
use crate::Fixture;

/// The events with a handler: deposits by the writers, and the ledger's event for each of them.
const TYPES: &str = "('account.deposited', 'ledger.entered')";

/// How many events are committed and handled.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Progress {
    /// Committed events with a handler.
    pub messages: i64,
    /// Distinct effects of handlers.
    pub effects: i64,
}

/// Leaves out events that a failover or a restore has removed. The broker may still deliver them.
const IS_KEPT: &str = "message_id NOT IN (SELECT message_id FROM lost_commit WHERE kind = 'event')";

/// Reads the current progress.
pub async fn progress<DB: FaultDb>(pool: &Pool<DB>) -> Result<Progress, sqlx::Error> {
    let number = |sql: String| async move { DB::try_number(pool, &sql).await };
    // Effects are counted first, so that none is counted without its event.
    let effects = format!("SELECT DISTINCT consumer, message_id FROM effect WHERE {IS_KEPT}");
    let effects = number(format!("SELECT count(*) FROM ({effects}) e")).await?;
    let messages = number(format!("SELECT count(*) FROM ({}) e", events::<DB>())).await?;
    Ok(Progress { messages, effects })
}

/// Whether the backlog is small enough for more writes; `None` once the writers must stop.
pub async fn may_write<DB: FaultDb>(pool: &Pool<DB>) -> Result<Option<bool>, sqlx::Error> {
    let writing = DB::try_number(pool, "SELECT writing FROM control").await?;
    if writing == 0 {
        return Ok(None);
    }
    let most = DB::try_number(pool, "SELECT most_behind FROM control").await?;
    let Progress { messages, effects } = progress(pool).await?;
    Ok(Some(messages - effects < most))
}

/// Counts lost, duplicated, misordered and torn effects. The queries share no code with the
/// runtime.
pub async fn count_effects<DB: FaultDb>(fixture: &Fixture<DB>) -> RunResult {
    let events = events::<DB>();
    let number = async |sql: &str| fixture.number(sql).await;
    let messages = number(&format!("SELECT count(*) FROM ({events}) e")).await;
    let lost = number(&format!(
        "SELECT count(*) FROM ({events}) e
         WHERE NOT EXISTS (SELECT 1 FROM effect f WHERE f.message_id = e.id)"
    ))
    .await;
    let duplicated = number(
        "SELECT CAST(coalesce(sum(times - 1), 0) AS BIGINT) FROM
            (SELECT count(*) AS times FROM effect GROUP BY consumer, message_id) t",
    )
    .await;
    // An effect that was lost is repeated after those of later events.
    let out_of_order = number(
        "SELECT count(*) FROM
            (SELECT sequence, max(sequence) OVER (PARTITION BY consumer, aggregate_id ORDER BY id
                ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS highest FROM effect
             WHERE message_id NOT IN (SELECT message_id FROM lost_commit)) f
         WHERE sequence < highest",
    )
    .await;
    let without_event = number(&format!(
        "SELECT count(*) FROM effect
         WHERE {IS_KEPT} AND message_id NOT IN (SELECT id FROM ({events}) e)"
    ))
    .await;
    let of = |event_type: &str| {
        format!("(SELECT count(*) FROM ({events}) e WHERE e.event_type = '{event_type}')")
    };
    let sum = |column: &str, table: &str| {
        format!("(SELECT CAST(coalesce(sum({column}), 0) AS BIGINT) FROM {table})")
    };
    let entered =
        "(SELECT count(DISTINCT message_id) FROM effect WHERE consumer = 'faults.ledger')";
    let mut torn = without_event;
    for (one, other) in [
        (sum("cents", "account"), of("account.deposited")),
        // Each ledger entry has one event and one effect.
        (sum("entries", "ledger"), of("ledger.entered")),
        (entered.to_owned(), of("ledger.entered")),
    ] {
        torn += number(&format!("SELECT abs({one} - {other})")).await;
    }
    RunResult {
        messages,
        lost,
        duplicated,
        out_of_order,
        torn,
        ..RunResult::default()
    }
}

/// Describes each dead letter with its last cause.
pub async fn dead_letters<DB: FaultDb>(fixture: &Fixture<DB>) -> Vec<String> {
    let sql = "SELECT 'a message is dead in ' || coalesce(consumer, 'the relay') || ' after '
            || CAST(attempts AS TEXT) || ' attempts: ' || coalesce(last_cause, 'no cause')
        FROM outbox_parked WHERE state = 'dead'";
    fixture.texts(sql).await
}

/// Number of these messages that are not in the outbox.
pub async fn uncommitted<DB: FaultDb>(
    fixture: &Fixture<DB>,
    message_ids: &BTreeSet<String>,
) -> usize {
    let ids = format!("SELECT {} FROM outbox_message", DB::MESSAGE_ID);
    let committed: BTreeSet<_> = fixture.texts(&ids).await.into_iter().collect();
    message_ids.difference(&committed).count()
}

/// Selects the events with a handler, including archived ones. A republished event counts once.
fn events<DB: FaultDb>() -> String {
    let of = |table: &str| {
        format!(
            "SELECT DISTINCT {} AS id, event_type FROM {table} WHERE event_type IN {TYPES}",
            DB::MESSAGE_ID
        )
    };
    format!(
        "{} UNION ALL {}",
        of("outbox_message"),
        of("outbox_message_archive")
    )
}
