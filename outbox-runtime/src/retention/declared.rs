//! The retention of a service: the longest of those that its apps have declared.

use std::time::Duration;

use async_trait::async_trait;
use tokio::time::{Instant, sleep};
use tracing::warn;

use super::options::{Keep, Retention};
use crate::error::error_text;
use crate::service::{Service, store_read};
use crate::store::{Error, MIN_UPTIME, RetentionRow, SEEN_INTERVAL};
use crate::task::{REPORT_TIMEOUT, Task};
use crate::unit_of_work::retry;

const STORING: &str = "storing the retention";
/// The subject in place of `inbox`, if keys without the message id stay. Version 0.1.28 then finds no age for the inbox,
/// and keeps all keys.
const MESSAGE_IDS: &str = "message_ids";
/// The interval of attempts until the retention is stored. It is shorter than the wait for a first pass.
const RETRY: Duration = Duration::from_secs(30);

impl Retention {
    /// Whether `other` removes rows that this retention keeps. [`inbox_of`](Self::inbox_of) is not compared.
    pub fn keeps_longer_than(&self, other: &Self) -> bool {
        let mut pairs = self.subjects().into_iter().zip(other.subjects());
        let removes_all_keys = other.inbox.is_some() && !other.keep_keys_without_message_id;
        (self.keep_keys_without_message_id && removes_all_keys)
            || pairs.any(|((_, own), (_, other))| longer(own, other) != other)
    }

    /// Each with its name in `outbox_retention`.
    const fn subjects(&self) -> [(&'static str, Option<Keep>); 5] {
        let inbox = if self.keep_keys_without_message_id {
            MESSAGE_IDS
        } else {
            "inbox"
        };
        [
            ("outbox", self.outbox),
            ("journal", self.journal),
            (inbox, self.inbox),
            ("requests", self.requests),
            ("dead_letters", self.dead_letters),
        ]
    }

    pub(super) fn rows(&self) -> Vec<RetentionRow> {
        let row = |subject: &str, consumer: &str, keep: Option<Keep>| RetentionRow {
            subject: subject.to_owned(),
            consumer: consumer.to_owned(),
            age: keep.map(|keep| keep.age),
            at_least: keep.map_or(0, |keep| keep.floor),
            archives: self.archive,
        };
        let mut rows = Vec::from(self.subjects().map(|(name, keep)| row(name, "", keep)));
        if let Some((consumers, keep)) = &self.inbox_of {
            rows.extend(consumers.iter().map(|one| row("inbox", one, Some(*keep))));
        }
        rows
    }

    /// Keeps all that one of the rows keeps. `None` without rows.
    pub(super) fn longest<'a>(rows: impl IntoIterator<Item = &'a RetentionRow>) -> Option<Self> {
        let keep = |row: &RetentionRow| Some(Keep::for_age(row.age?).at_least(row.at_least));
        let (tables, consumers): (Vec<_>, Vec<_>) =
            rows.into_iter().partition(|row| row.consumer.is_empty());
        let [outbox, journal, inbox, requests, dead_letters] =
            Self::new().subjects().map(|(name, _)| {
                let is_own =
                    |subject: &str| subject == name || (subject, name) == (MESSAGE_IDS, "inbox");
                let own = tables.iter().copied().filter(|row| is_own(&row.subject));
                own.map(keep).reduce(longer).flatten()
            });
        let archive = tables.iter().any(|row| row.archives);
        // An app without `dead_letters` keeps the rows forever, and one with it needs their payloads.
        let has_age = |row: &&RetentionRow| row.subject == "dead_letters" && row.age.is_some();
        let mut all = Self {
            keeps_contents: dead_letters.is_none() && tables.iter().any(has_age),
            outbox,
            journal,
            inbox,
            requests,
            dead_letters,
            keep_keys_without_message_id: tables.iter().any(|row| row.subject == MESSAGE_IDS),
            archive,
            ..Self::new()
        };
        for row in consumers {
            all = all.inbox_of(
                [&row.consumer],
                keep(row).unwrap_or(Keep::for_age(Duration::MAX)),
            );
        }
        (!tables.is_empty()).then_some(all)
    }
}

/// `None` keeps all rows.
fn longer(first: Option<Keep>, second: Option<Keep>) -> Option<Keep> {
    Some(first?.or(second?))
}

impl Service {
    /// Returns each row, and whether an instance still renews it.
    pub(super) async fn declared_retentions(&self) -> Result<Vec<(RetentionRow, bool)>, Error> {
        store_read!(
            self,
            "reading the service's retention",
            declared_retentions()
        )
    }

    pub(crate) async fn stored_retention(&self) -> Result<Option<Retention>, Error> {
        let rows = self.declared_retentions().await?;
        Ok(Retention::longest(rows.iter().map(|one| &one.0)))
    }
}

/// Stores the retention of an app, and renews it.
///
/// Only this task ends other retentions, and only after it has stored its own. So the last one stays.
pub(crate) struct Declaration {
    service: Service,
    rows: Vec<RetentionRow>,
    started_at: Instant,
    is_stored: bool,
}

impl Declaration {
    /// Makes the first attempt. A failure is only logged, because the role may lack a privilege on the table.
    pub(crate) async fn make(service: &Service, retention: &Retention) -> Self {
        let mut own = Self {
            service: service.clone(),
            rows: retention.rows(),
            started_at: Instant::now(),
            is_stored: false,
        };
        match retry(|| own.store()).await {
            Ok(()) => own.is_stored = true,
            Err(error) => {
                let reason = error_text::of_error(&error);
                warn!("can't store the retention, so other processes apply their own: {reason}");
            }
        }
        own
    }

    async fn store(&self) -> Result<(), Error> {
        let store = &*self.service.store;
        let failed = || Error::database(STORING);
        let mut transaction = self.service.begin_with_lock_timeout().await?;
        let connection = transaction.connection();
        let declared = store.declare_retention(connection, &self.rows).await;
        declared.map_err(failed())?;
        if self.started_at.elapsed() >= MIN_UPTIME {
            let expired = store.expire_retentions(connection).await;
            expired.map_err(failed())?;
        }
        transaction.commit().await
    }

    const fn interval(&self) -> Duration {
        if self.is_stored { SEEN_INTERVAL } else { RETRY }
    }
}

#[async_trait]
impl Task for Declaration {
    fn name(&self) -> &'static str {
        STORING
    }

    fn timeout(&self) -> Duration {
        REPORT_TIMEOUT
    }

    async fn begin(&mut self) {
        sleep(self.interval()).await;
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        self.is_stored = match self.store().await {
            // The start has logged it.
            Err(error) if !self.is_stored && error.lacks_privilege() => false,
            stored => stored.map(|()| true)?,
        };
        Ok(self.interval())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn random(rng: &mut fastrand::Rng) -> Retention {
        let mut keep = || {
            let keep = Keep::for_age(Duration::from_secs(rng.u64(0..4)));
            (rng.u8(0..5) > 0).then_some(keep.at_least(rng.u32(0..3)))
        };
        Retention {
            outbox: keep(),
            journal: keep(),
            inbox: keep(),
            requests: keep(),
            dead_letters: keep(),
            inbox_of: keep().map(|keep| ([rng.lowercase().to_string()].into(), keep)),
            keep_keys_without_message_id: rng.bool(),
            archive: rng.bool(),
            ..Retention::new()
        }
    }

    #[test]
    fn the_longest_retention_keeps_what_each_one_keeps() {
        let mut rng = fastrand::Rng::with_seed(1);
        for _ in 0..500 {
            let all = [(); 3].map(|()| random(&mut rng));
            let mut rows = Vec::from_iter(all.iter().flat_map(Retention::rows));
            rng.shuffle(&mut rows);
            let longest = Retention::longest(&rows).unwrap();
            for one in &all {
                assert!(!one.keeps_longer_than(&longest), "{one}\n{longest}");
                assert!(longest.archive || !one.archive);
                assert_eq!(
                    longer(one.contents(), longest.contents()),
                    longest.contents()
                );
                if let Some((names, keep)) = &one.inbox_of {
                    let (all_names, kept) = longest.inbox_of.as_ref().unwrap();
                    assert!(names.is_subset(all_names) && kept.or(*keep) == *kept);
                }
                let alone = Retention::longest(&one.rows()).unwrap();
                assert_eq!(format!("{alone:?}"), format!("{one:?}"));
            }
        }
    }
}
