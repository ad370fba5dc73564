use tokio::time::sleep;

use super::context::Context;
use crate::error::error_text;
use crate::lock::lock;
use crate::service::{LONG_RUN, store_read};
use crate::store::{Backlog, Error, ReaderName, from_millis};

/// The health key of the backlog.
const BACKLOG: &str = "the relay's backlog";
/// The health key of a failed query.
const FAILED: &str = "the relay can't query its backlog";

/// Measures the backlog at intervals, beside the relay's loop. It never returns.
///
/// A failed query is not repeated sooner, because one that has timed out can still run in the database.
pub(super) async fn run(context: &Context) {
    loop {
        sleep(context.options.backlog_interval).await;
        match measure(context).await {
            Ok(()) => context.health.recover(FAILED),
            Err(error) => {
                let reason = error_text::of_error(&error);
                context
                    .health
                    .degrade(FAILED, format!("{FAILED}: {reason}"));
            }
        }
    }
}

/// Measures the backlog of all shards for health and metrics, including those that no instance owns.
///
/// Every instance does it, because the health belongs to a process. There is no index by shard. So if one shard is far
/// behind, published rows of the others can use up the limit of the count, but the age of the oldest row shows it.
/// Parked messages are not counted. Otherwise, the ceiling could stay exceeded until an operator decides.
async fn measure(context: &Context) -> Result<(), Error> {
    let ceiling = context.options.backlog_ceiling;
    let query = async {
        store_read!(
            context.service,
            "querying the backlog",
            backlog(ceiling.rows_to_count())
        )
    };
    let mut backlog = context.in_time("querying the backlog", query).await?;
    let waits_for_job = waits_for_job(context, &backlog).await?;
    backlog.oldest.take_if(|_| waits_for_job);
    match ceiling.exceeded(&backlog).filter(|_| !waits_for_job) {
        Some(exceeded) if is_own(context).await? => report(context, &backlog, &exceeded),
        _ => context.health.recover(BACKLOG),
    }
    context.counters.backlog(backlog);
    Ok(())
}

/// Whether the positions only wait for a handler that is on time. The events behind it are handled.
async fn waits_for_job(context: &Context, backlog: &Backlog) -> Result<bool, Error> {
    const READING: &str = "querying the running messages";
    let oldest = backlog
        .oldest
        .filter(|one| one.age > LONG_RUN && context.follows_readers());
    let Some(oldest) = oldest else {
        return Ok(false);
    };
    let query = async { store_read!(context.service, READING, running_messages()) };
    let running = context.in_time(READING, query).await?;
    Ok(running.iter().any(|one| one.holds_back(oldest.age)))
}

/// Whether a backlog above the ceiling is a problem of this service, and not only of other readers of its outbox.
async fn is_own(context: &Context) -> Result<bool, Error> {
    const READING: &str = "querying the readers of the outbox";
    if !context.follows_readers() {
        return Ok(true);
    }
    let (service, ceiling) = (&context.service, context.options.backlog_ceiling);
    let query = async {
        let mut connection = service.connection().await?;
        let list = service.store.consumer_list(&mut *connection).await;
        let group = list.map_err(Error::database(READING))?.group;
        let own = group.map(|group| ReaderName::new(&group, ""));
        let readers = service.store.readers(&mut *connection).await;
        let readers = readers.map_err(Error::database(READING))?;
        let own = readers.iter().find(|one| Some(&one.0) == own.as_ref());
        Ok(own.map_or(readers.is_empty(), |&(_, _, behind, age)| {
            behind > i64::from(ceiling.rows) || age.map(from_millis) > Some(ceiling.age)
        }))
    };
    context.in_time(READING, query).await
}

fn report(context: &Context, backlog: &Backlog, exceeded: &str) {
    let mut text = format!(
        "the relay's backlog is above its ceiling: {exceeded}; the lowest position is {} ids behind the \
         newest row",
        backlog.watermark_lag
    );
    if let Some(id) = *lock(&context.first_gap) {
        text.push_str(&format!(
            "; an open transaction holds back the positions since row {id}, but not publishing"
        ));
    }
    context.health.degrade(BACKLOG, text);
}
