use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use sqlx::PgConnection;

use crate::effect::{Effects, Work};
use crate::{Database, Done, Seen, System};

/// How long no message may be handled.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(60);
/// How often the tables are queried while messages are handled: too rarely to cost anything.
const QUERY_INTERVAL: Duration = Duration::from_secs(5);
/// How often they are queried after all messages were handled.
const LAST_QUERY_INTERVAL: Duration = Duration::from_millis(2);

/// Returns the rows per second that `system` needs for a backlog.
pub(crate) async fn run(
    system: &dyn System,
    url: &str,
    rows: u64,
    work: Option<Work>,
) -> Result<f64> {
    let database = Database::create(url, system.about().name).await?;
    let rate = measure(system, &database, rows, work).await;
    let dropped = database.drop().await;
    let rate = rate?;
    dropped?;
    Ok(rate)
}

async fn measure(
    system: &dyn System,
    database: &Database,
    rows: u64,
    work: Option<Work>,
) -> Result<f64> {
    let about = system.about();
    system
        .install(database)
        .await
        .context("cannot create its tables")?;
    system
        .fill(database, rows)
        .await
        .context("cannot store the messages")?;
    let effects = match work {
        Some(work) => Some(Effects::create(database, rows, work).await?),
        None => None,
    };
    let mut connection = database.connect().await?;
    // Statistics are up to date, and nothing is left to write. The queries use an index instead of reading a
    // table of dead rows.
    for statement in ["VACUUM (ANALYZE)", "CHECKPOINT", "SET enable_seqscan = off"] {
        sqlx::raw_sql(statement).execute(&mut connection).await?;
    }
    let filled = number(&mut connection, about.filled).await?;
    ensure!(
        filled == Some(i64::try_from(rows)?),
        "{filled:?} of {rows} messages are stored"
    );

    let seen = Arc::new(Seen::new(rows, effects));
    let mut drain = system.drain(database, Arc::clone(&seen)).await?;
    let started = Instant::now();
    drain.start().await?;
    let done = wait_until_done(&mut connection, about.done, &seen, rows).await;
    let seconds = started.elapsed().as_secs_f64();
    let stopped = drain.stop().await;
    done?;
    stopped?;
    seen.check().await?;
    Ok(rows as f64 / seconds)
}

/// Returns when the tables of the system say that everything is done.
async fn wait_until_done(
    connection: &mut PgConnection,
    done: Done,
    seen: &Seen,
    rows: u64,
) -> Result<()> {
    let (mut queried, mut progress, mut handled) = (Instant::now(), Instant::now(), 0);
    loop {
        if seen.handled() > handled {
            (handled, progress) = (seen.handled(), Instant::now());
        }
        let interval = if handled < rows {
            QUERY_INTERVAL
        } else {
            LAST_QUERY_INTERVAL
        };
        if queried.elapsed() >= interval {
            let is_done = match done {
                Done::NothingLeft(sql) => number(connection, sql).await?.is_none(),
                Done::Reached(sql) => number(connection, sql).await? >= Some(i64::try_from(rows)?),
            };
            if is_done {
                return Ok(());
            }
            queried = Instant::now();
        }
        ensure!(
            progress.elapsed() < PROGRESS_TIMEOUT,
            "no progress for {PROGRESS_TIMEOUT:?}; {handled} of {rows} messages were handled"
        );
        tokio::time::sleep(LAST_QUERY_INTERVAL).await;
    }
}

async fn number(connection: &mut PgConnection, sql: &'static str) -> Result<Option<i64>> {
    Ok(sqlx::query_scalar(sql).fetch_optional(connection).await?)
}
