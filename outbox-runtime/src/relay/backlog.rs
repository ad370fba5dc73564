use tokio::time::Instant;

use super::context::Context;
use crate::log_reader::PeriodicTask;
use crate::store::{Backlog, Error};

/// The health key of the backlog.
const BACKLOG: &str = "the relay's backlog";

/// Measures the backlog of all shards for health and metrics, including those that no instance owns. `first_gap` is the
/// lowest id that an open transaction may still fill.
///
/// Every instance does it, because the health belongs to a process. There is no index by shard. So if one shard is far
/// behind, published rows of the others can use up the limit of the count, but the age of the oldest row shows it.
/// Parked messages are not counted. Otherwise, the ceiling could stay exceeded until an operator decides.
pub(super) async fn measure(task: &mut PeriodicTask, context: &Context, first_gap: Option<i64>) {
    let ceiling = context.options.backlog_ceiling;
    let query = async {
        let mut connection = context.service.connection().await?;
        context
            .service
            .store
            .backlog(&mut *connection, ceiling.rows_to_count())
            .await
            .map_err(Error::database("querying the backlog"))
    };
    match context.in_time("querying the backlog", query).await {
        Ok(backlog) => {
            match ceiling.exceeded(&backlog) {
                Some(exceeded) => report(context, &backlog, &exceeded, first_gap),
                None => context.health.recover(BACKLOG),
            }
            context.counters.backlog(backlog);
            let next = Instant::now() + context.options.backlog_interval;
            task.succeeded(next, context);
        }
        Err(error) => task.failed(&error, context),
    }
}

fn report(context: &Context, backlog: &Backlog, exceeded: &str, first_gap: Option<i64>) {
    let mut text = format!(
        "the relay's backlog is above its ceiling: {exceeded}; the lowest position is {} ids behind the \
         newest row",
        backlog.watermark_lag
    );
    if let Some(id) = first_gap {
        text.push_str(&format!(
            "; an open transaction holds back the positions since row {id}, but not publishing"
        ));
    }
    context.health.degrade(BACKLOG, text);
}
