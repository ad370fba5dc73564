use std::collections::BTreeMap;

use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{Session, SqlResult, Store, Value};

/// Which row `activity_probes.sql` returns for an id.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Probe {
    /// The last event up to the id.
    EventUpTo,
    /// The first event from the id on.
    EventFrom,
    /// The last entry of the journal up to the id.
    EntryUpTo,
}

/// What the journal says about an interval of time.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct JournalInterval {
    /// The highest event that was published shortly before its end.
    pub(crate) highest_before: Option<i64>,
    /// The lowest event that was published shortly after its end.
    pub(crate) lowest_after: Option<i64>,
    /// The number of published events; `None` if it has more than 100 entries.
    pub(crate) messages: Option<i64>,
    /// The lowest event of its last entry, and the time of that entry in Unix milliseconds.
    pub(crate) last_entry: Option<(i64, i64)>,
}

/// Reads the past from the outbox and the journal, with their primary keys.
impl Store {
    queries! {
        /// The rows of `activity_handled.sql`.
        pub(crate) fn handled_in_intervals(ends: &[i64], length: i64, most: i64) -> Vec<(i64, String, i64, i64)>
            = activity_handled.all;
    }

    /// Returns, for each id that has such a row, the row's id and its time in Unix milliseconds.
    pub(crate) async fn probe(
        &self,
        connection: &mut dyn Session,
        probe: Probe,
        ids: &[i64],
    ) -> SqlResult<BTreeMap<i64, (i64, i64)>> {
        let name = match probe {
            Probe::EventUpTo => "event_up_to",
            Probe::EventFrom => "event_from",
            Probe::EntryUpTo => "entry_up_to",
        };
        let query = self.sql.activity_probes.bind(name).bind(ids);
        let rows: Vec<(i64, (i64, i64))> = query.all(connection).await?;
        Ok(rows.into_iter().collect())
    }

    /// Returns, for each time in Unix milliseconds, the id of the last row up to that time, or 0. `probe` must look
    /// downwards.
    ///
    /// It is a binary search, with one statement for each round of all times. Rows whose times are out of order can
    /// mislead it.
    pub(crate) async fn ids_at(
        &self,
        connection: &mut dyn Session,
        probe: Probe,
        times: &[i64],
    ) -> SqlResult<Vec<i64>> {
        let newest = self.probe(connection, probe, &[i64::MAX]).await?;
        let (high, newest_at) = newest.into_values().next().unwrap_or_default();
        let start = |&time: &i64| match newest_at <= time {
            true => Bisection::finished(high),
            false => Bisection::up_to(high),
        };
        let mut searches: Vec<_> = times.iter().map(start).collect();
        loop {
            let mut ids: Vec<_> = searches.iter().filter_map(Bisection::middle).collect();
            if ids.is_empty() {
                return Ok(searches.iter().map(|search| search.found).collect());
            }
            ids.dedup();
            let rows = self.probe(connection, probe, &ids).await?;
            for (search, &time) in searches.iter_mut().zip(times) {
                let Some(middle) = search.middle() else {
                    continue;
                };
                match rows.get(&middle) {
                    Some(&(id, at)) if at > time => search.high = id.saturating_sub(1),
                    Some(&(id, _)) => (search.low, search.found) = (middle, id),
                    None => search.low = middle,
                }
            }
        }
    }

    /// Describes intervals of the journal. Each is the id before its first entry, and its last id.
    pub(crate) async fn journal_intervals(
        &self,
        connection: &mut dyn Session,
        intervals: &[(i64, i64)],
    ) -> SqlResult<Vec<JournalInterval>> {
        let rows = Value::Rows(vec![
            ("after", Value::integers(intervals.iter().map(|one| one.0))),
            ("up_to", Value::integers(intervals.iter().map(|one| one.1))),
        ]);
        let query = self.sql.activity_journal.bind(rows);
        query.all(connection).await
    }
}

/// The ids above `low` and up to `high` are not searched yet.
struct Bisection {
    low: i64,
    high: i64,
    found: i64,
}

impl Bisection {
    const fn up_to(high: i64) -> Self {
        Self {
            low: 0,
            high,
            found: 0,
        }
    }

    const fn finished(found: i64) -> Self {
        Self {
            low: found,
            high: found,
            found,
        }
    }

    fn middle(&self) -> Option<i64> {
        (self.low < self.high).then(|| self.high - (self.high - self.low) / 2)
    }
}

// A row of `activity_journal.sql`.
from_row!(|row| JournalInterval {
    highest_before,
    lowest_after,
    messages,
    last_entry: Option::zip(row.read()?, row.read()?)
});
