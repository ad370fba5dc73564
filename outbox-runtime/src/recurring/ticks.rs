//! Raises the due ticks of locked schedules.

use std::collections::BTreeMap;

use crate::error::error_text;
use crate::policy::cron::{Cron, CronError, Missed};
use crate::service::Service;
use crate::store::{Advance, Error, RecurringRow, Session, Signal};
use crate::telemetry::metrics::MISSED_TICKS;

pub(super) const RAISING: &str = "raising recurring events";
/// The number of ticks after which a transaction ends.
const MAX_TICKS: usize = 1_000;

/// What a transaction has raised.
#[derive(Default)]
pub(super) struct Raised {
    pub(super) has_ticks: bool,
    /// Whether a schedule has more due ticks.
    pub(super) has_more: bool,
    /// The number of skipped ticks, and one of their schedules.
    skipped: Option<(u64, String)>,
}

/// Raises the ticks up to a Unix second. A row that can't be evaluated is marked, so that it delays no other.
pub(super) async fn raise(
    service: &Service,
    connection: &mut dyn Session,
    rows: &[RecurringRow],
    until: i64,
) -> Result<Raised, Error> {
    let (mut raised, mut advances, mut left) = (Raised::default(), Vec::new(), MAX_TICKS);
    let mut parsed = BTreeMap::new();
    for row in rows {
        let key = (&row.expression, &row.time_zone, row.raises_missed);
        let cron = parsed.entry(key).or_insert_with(|| parse(row)).as_ref();
        let last = row.last_at.map(|last| last.unix_timestamp());
        let due = cron
            .map_err(|error| error_text::of_error(error))
            .and_then(|cron| {
                let due = cron.due(row.next_at.unix_timestamp(), last, until, left.max(1));
                due.ok_or_else(|| "it has no further tick".to_owned())
            });
        let mut advance = Advance::of(row);
        match due {
            Ok(due) => {
                left = left.saturating_sub(due.ticks.len());
                raised.has_ticks |= !due.ticks.is_empty();
                raised.has_more |= due.next <= until;
                if due.skipped > 0 {
                    raised.skipped.get_or_insert((0, row.name.clone())).0 += due.skipped;
                }
                (advance.ticks, advance.next) = (due.ticks, due.next);
            }
            Err(problem) => advance.problem = Some(problem),
        }
        advances.push(advance);
    }
    let ahead = service.test_time.calendar_offset();
    let stored = service.store.raise_ticks(connection, &advances, ahead);
    stored.await.map_err(Error::database(RAISING))?;
    Ok(raised)
}

fn parse(row: &RecurringRow) -> Result<Cron, CronError> {
    let missed = if row.raises_missed {
        Missed::All
    } else {
        Missed::Latest
    };
    Ok(Cron::new(&row.expression, &row.time_zone)?.missed(missed))
}

impl Raised {
    /// Wakes the relays after the commit.
    pub(super) fn report(&self, service: &Service) {
        if self.has_ticks {
            service.signal(Signal::Events);
        }
        if let Some((ticks, schedule)) = &self.skipped {
            service.metrics().add(&MISSED_TICKS, &[], *ticks);
            tracing::info!(
                ticks,
                schedule,
                "skipped missed ticks, because the stored rule is `Missed::Latest`"
            );
        }
    }
}
