use std::collections::BTreeSet;
use std::fmt;
use std::ops::RangeInclusive;
use std::time::Duration;

use crate::error::options_error::{OptionsError, check_range};
use crate::store::RetentionTable;

pub(super) const CHUNK: RangeInclusive<u32> = 1..=10_000;
/// A day in seconds.
const DAY: u64 = 24 * 3_600;
/// Limits ages, so that databases can subtract them from the current time.
const MAX_AGE: Duration = Duration::from_hours(1_000 * 366 * 24);

/// Which rows of a table to keep.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::retention::Keep;
///
/// let week = Keep::for_age(Duration::from_hours(7 * 24)).at_least(10_000);
/// # let _ = week;
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Keep {
    pub(crate) age: Duration,
    pub(super) floor: u32,
}

impl Keep {
    /// Keeps rows that are younger than `age`, by the database's clock.
    pub fn for_age(age: Duration) -> Self {
        Self {
            age: age.min(MAX_AGE),
            floor: 0,
        }
    }

    /// Also keeps the newest `rows` rows, regardless of their age. Default: 0.
    #[must_use]
    pub fn at_least(mut self, rows: u32) -> Self {
        self.floor = rows;
        self
    }

    /// Keeps the rows that one of the two keeps.
    pub(super) fn or(self, other: Self) -> Self {
        Self {
            age: self.age.max(other.age),
            floor: self.floor.max(other.floor),
        }
    }
}

/// Which finished rows to delete or archive. Default: none.
///
/// Unpublished events and parked messages are never deleted, regardless of their age.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::retention::{Keep, Retention};
///
/// let day = Duration::from_hours(24);
/// let retention = Retention::for_age(30 * day)
///     .outbox(Keep::for_age(7 * day))
///     .journal(Keep::for_age(7 * day))
///     .dead_letters(Keep::for_age(90 * day));
/// assert!(retention.check().is_ok());
/// ```
#[derive(Debug, Clone, Default)]
#[must_use]
pub struct Retention {
    pub(super) outbox: Option<Keep>,
    pub(super) journal: Option<Keep>,
    pub(super) inbox: Option<Keep>,
    pub(super) keep_keys_without_message_id: bool,
    /// The consumers whose keys have a longer lifetime.
    pub(super) inbox_of: Option<(BTreeSet<String>, Keep)>,
    pub(super) requests: Option<Keep>,
    pub(super) dead_letters: Option<Keep>,
    /// Discarded messages keep their payloads and errors, although `dead_letters` is not set.
    pub(crate) keeps_contents: bool,
    pub(super) archive: bool,
    pub(super) pass: PassOptions,
}

/// The options of a pass over all tables.
#[derive(Debug, Clone, Copy)]
pub(super) struct PassOptions {
    pub(super) chunk: u32,
    pub(super) pause: Duration,
    pub(super) interval: Duration,
    /// Whether `chunk` and `pause` are the defaults, which give way when much is due.
    pub(super) catches_up: bool,
}

impl Default for PassOptions {
    fn default() -> Self {
        Self {
            chunk: 1_000,
            pause: Duration::from_millis(100),
            interval: Duration::from_secs(60),
            catches_up: true,
        }
    }
}

impl Retention {
    /// Creates a retention that keeps all rows.
    pub fn new() -> Self {
        Self::default()
    }

    /// Deletes published events, journal entries, inbox keys and keys of requests that are older than `age`.
    ///
    /// That includes keys such as `{event.order_id}`, whose handler then runs again for the same order. The default of
    /// an `App` is 30 days with [`keep_keys_without_message_id`](Self::keep_keys_without_message_id).
    pub fn for_age(age: Duration) -> Self {
        let keep = Keep::for_age(age);
        Self::new()
            .outbox(keep)
            .journal(keep)
            .inbox(keep)
            .requests(keep)
    }

    /// Deletes published events, by the time at which they occurred. Default: keep all.
    ///
    /// A discarded message loses its payload and its errors at the same age, unless you set
    /// [`dead_letters`](Self::dead_letters) or [`archive`](Self::archive).
    pub fn outbox(mut self, keep: Keep) -> Self {
        self.outbox = Some(keep);
        self
    }

    /// Deletes journal entries, by the time of publishing. Default: keep all.
    pub fn journal(mut self, keep: Keep) -> Self {
        self.journal = Some(keep);
        self
    }

    /// Deletes the inbox keys of handled messages, by the time of handling, and finished calls and sagas of that age.
    /// Default: keep all.
    pub fn inbox(mut self, keep: Keep) -> Self {
        self.inbox = Some(keep);
        self
    }

    /// Keeps the inbox keys that don't contain the message id, such as `{event.order_id}`, regardless of their age.
    ///
    /// The ages of [`inbox`](Self::inbox) and [`inbox_of`](Self::inbox_of) then apply only to the other keys, and to calls
    /// and sagas. Default: these ages apply to all keys.
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use outbox_runtime::retention::Retention;
    /// let week = Retention::for_age(Duration::from_hours(7 * 24)).keep_keys_without_message_id();
    /// assert!(week.to_string().ends_with("inbox keys without the message id forever"));
    /// ```
    pub fn keep_keys_without_message_id(mut self) -> Self {
        self.keep_keys_without_message_id = true;
        self
    }

    /// Keeps the inbox keys of these consumers longer than those of [`inbox`](Self::inbox). Default: none.
    ///
    /// There is one such lifetime. After several calls, all their consumers have the longest one. An app does not start
    /// if a name is unknown, or is that of a saga or of a consumer with an external call.
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use outbox_runtime::retention::{Keep, Retention};
    /// let day = Duration::from_hours(24);
    /// let retention = Retention::for_age(7 * day).inbox_of(["ledger", "tax"], Keep::for_age(7 * 366 * day));
    /// assert!(retention.check().is_ok());
    /// ```
    pub fn inbox_of(
        mut self,
        consumers: impl IntoIterator<Item = impl Into<String>>,
        keep: Keep,
    ) -> Self {
        for consumer in consumers {
            let (all, longest) = self.inbox_of.get_or_insert((BTreeSet::new(), keep));
            all.insert(consumer.into());
            *longest = longest.or(keep);
        }
        self
    }

    /// Deletes the keys and answers of [`begin_once`](crate::Outbox::begin_once), by the time at which the request
    /// began. They have no archive. A request is executed again if its key was deleted. Default: keep all.
    pub fn requests(mut self, keep: Keep) -> Self {
        self.requests = Some(keep);
        self
    }

    /// Deletes discarded messages, by the time at which they were discarded, and the operators' notes about messages
    /// that no longer exist. Until then, a message keeps its payload and its errors. Default: keep all messages and notes,
    /// but payloads and errors only for the age of [`outbox`](Self::outbox).
    ///
    /// A discarded message is skipped when it is redelivered, but only while it is stored. So it stays at least for the age
    /// of [`inbox`](Self::inbox), if that is set. Dead messages that were not discarded are always kept.
    pub fn dead_letters(mut self, keep: Keep) -> Self {
        self.dead_letters = Some(keep);
        self
    }

    /// Moves rows to archive tables (`outbox_message_archive`, `outbox_journal_archive`,
    /// `inbox_message_archive`, `outbox_discarded_archive`, `outbox_operator_note_archive`) instead
    /// of deleting them.
    pub fn archive(mut self) -> Self {
        self.archive = true;
        self
    }

    /// Maximum number of rows that one statement checks. Default: 1,000. Range: 1 to 10,000.
    pub fn chunk(mut self, rows: u32) -> Self {
        (self.pass.chunk, self.pass.catches_up) = (rows, false);
        self
    }

    /// Pause between two statements, which limits the load on the database. Default: 100 ms.
    ///
    /// If you set neither this nor [`chunk`](Self::chunk), retention speeds up after ten statements on a table: it
    /// pauses for a quarter of each statement's time, and on PostgreSQL checks 10,000 rows at once.
    pub fn pause(mut self, pause: Duration) -> Self {
        (self.pass.pause, self.pass.catches_up) = (pause, false);
        self
    }

    /// Time between two passes over all tables. Default: 1 minute.
    ///
    /// The first pass begins one interval after the start, but at the latest after one minute.
    pub fn interval(mut self, interval: Duration) -> Self {
        self.pass.interval = interval;
        self
    }

    /// Checks the options.
    ///
    /// # Errors
    /// [`OptionsError`] if [`chunk`](Self::chunk) is out of range, or if [`inbox_of`](Self::inbox_of) is shorter than
    /// [`inbox`](Self::inbox).
    pub fn check(&self) -> Result<(), OptionsError> {
        let long = self.inbox_of.as_ref().map(|long| long.1);
        let too_short = long.filter(|long| self.inbox.is_none_or(|all| long.age < all.age));
        let too_short = too_short.map(|long| {
            format!("`inbox_of` must be at least as long as `inbox`, got {long}; raise its age, and limit the other keys with `inbox`")
        });
        let chunk = check_range("chunk", self.pass.chunk, CHUNK);
        OptionsError::from_checks("retention", [chunk, too_short])
    }

    /// The consumers of [`inbox_of`](Self::inbox_of).
    pub(crate) fn long_consumers(&self) -> impl Iterator<Item = &String> {
        self.inbox_of.iter().flat_map(|long| &long.0)
    }

    /// The lifetime of their keys, if it differs from that of the others.
    pub(super) fn long_lifetime(&self) -> Option<Keep> {
        let long = self.inbox_of.as_ref()?.1.or(self.inbox?);
        Some(long).filter(|&long| Some(long) != self.inbox)
    }

    /// The lifetime of discarded messages. Like inbox keys, they make a redelivery have no effect.
    fn discarded(&self) -> Option<Keep> {
        let keys = self.inbox.map_or(Duration::ZERO, |keep| keep.age);
        Some(self.dead_letters?.or(Keep::for_age(keys)))
    }

    /// The age of its event at which a discarded message loses its payload and errors. An archived event never expires.
    pub(super) fn contents(&self) -> Option<Keep> {
        let is_kept = self.keeps_contents || self.dead_letters.is_some() || self.archive;
        let events = self.outbox.filter(|_| !is_kept)?;
        Some(Keep::for_age(events.age))
    }

    pub(crate) fn tables(&self) -> impl Iterator<Item = (RetentionTable, Keep)> {
        [
            self.outbox.map(|keep| (RetentionTable::Outbox, keep)),
            self.journal.map(|keep| (RetentionTable::Journal, keep)),
            self.inbox.map(|keep| (RetentionTable::Inbox, keep)),
            self.inbox.map(|keep| (RetentionTable::Calls, keep)),
            self.inbox.map(|keep| (RetentionTable::Sagas, keep)),
            self.requests.map(|keep| (RetentionTable::Requests, keep)),
            self.discarded()
                .map(|keep| (RetentionTable::Discarded, keep)),
            self.dead_letters.map(|keep| (RetentionTable::Notes, keep)),
        ]
        .into_iter()
        .flatten()
    }
}

/// Describes how long rows are kept. An `App` logs it at startup.
impl fmt::Display for Retention {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tables = [
            ("published events", self.outbox),
            ("journal entries", self.journal),
            ("inbox keys", self.inbox),
            ("discarded dead letters", self.discarded()),
            ("keys of requests", self.requests),
        ];
        let texts = tables.map(|(rows, keep)| match keep {
            Some(keep) => format!("{rows} for {keep}"),
            None => format!("{rows} forever"),
        });
        f.write_str(&texts.join(", "))?;
        if let Some(keep) = self.contents() {
            write!(f, ", payloads and errors of discarded messages for {keep}")?;
        }
        if let Some(keep) = self.long_lifetime() {
            let names = Vec::from_iter(self.long_consumers().map(String::as_str));
            write!(f, ", inbox keys of {} for {keep}", names.join(" and "))?;
        }
        if self.keep_keys_without_message_id && self.inbox.is_some() {
            f.write_str(", inbox keys without the message id forever")?;
        }
        Ok(())
    }
}

impl fmt::Display for Keep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.age.as_secs() / DAY, self.age.as_secs() % DAY) {
            (1, 0) => f.write_str("1 day")?,
            (days @ 2.., 0) => write!(f, "{days} days")?,
            _ => write!(f, "{:?}", self.age)?,
        }
        match self.floor {
            0 => Ok(()),
            rows => write!(f, " (at least {rows} rows)"),
        }
    }
}

/// The number of rows that were deleted or archived.
///
/// [`Cleaner`](super::Cleaner) has an example.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct Removed {
    /// Events of the outbox.
    pub outbox: u64,
    /// Entries of the journal.
    pub journal: u64,
    /// Idempotency keys of the inbox.
    pub inbox: u64,
    /// External calls.
    pub calls: u64,
    /// Sagas.
    pub sagas: u64,
    /// Keys of requests, with their answers.
    pub requests: u64,
    /// Discarded messages.
    pub discarded: u64,
    /// Notes of operators.
    pub notes: u64,
}

impl Removed {
    pub(crate) fn add(&mut self, table: RetentionTable, rows: u64) {
        let count = match table {
            RetentionTable::Outbox => &mut self.outbox,
            RetentionTable::Journal => &mut self.journal,
            RetentionTable::Inbox => &mut self.inbox,
            RetentionTable::Calls => &mut self.calls,
            RetentionTable::Sagas => &mut self.sagas,
            RetentionTable::Requests => &mut self.requests,
            RetentionTable::Discarded => &mut self.discarded,
            RetentionTable::Notes => &mut self.notes,
        };
        *count += rows;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn display_describes_how_long_rows_are_kept() {
        let day = Duration::from_secs(DAY);
        assert_eq!(
            Retention::for_age(30 * day).to_string(),
            "published events for 30 days, journal entries for 30 days, inbox keys for 30 days, \
             discarded dead letters forever, keys of requests for 30 days, payloads and errors of \
             discarded messages for 30 days"
        );
        let retention = Retention::new()
            .outbox(Keep::for_age(day).at_least(100))
            .inbox(Keep::for_age(Duration::from_secs(90)));
        assert_eq!(
            retention.to_string(),
            "published events for 1 day (at least 100 rows), journal entries forever, inbox keys for \
             90s, discarded dead letters forever, keys of requests forever, payloads and errors of \
             discarded messages for 1 day"
        );
    }
}
