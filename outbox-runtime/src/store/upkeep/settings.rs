//! What a service has decided. `docs/decisions/service-settings.md` has the reasons.

use std::time::Duration;

use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{
    MAX_UNSEEN, SEEN_INTERVAL, Session, SqlResult, Store, from_millis, unless_denied,
};

/// How a relay delivers the events.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BrokerKind {
    Database,
    InProcess,
    /// A publisher with a routing.
    Adapter,
    Debezium,
    /// Any other publisher.
    Custom,
}

impl BrokerKind {
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Database => "database",
            Self::InProcess => "in_process",
            Self::Adapter => "adapter",
            Self::Debezium => "debezium",
            Self::Custom => "custom",
        }
    }

    /// A kind of a newer release counts as an adapter.
    fn parse(text: &str) -> Self {
        let mut others = [
            Self::Database,
            Self::InProcess,
            Self::Debezium,
            Self::Custom,
        ]
        .into_iter();
        others
            .find(|one| one.as_str() == text)
            .unwrap_or(Self::Adapter)
    }

    pub(crate) const fn is_external(self) -> bool {
        !matches!(self, Self::Database | Self::InProcess)
    }

    /// Whether a relay of the `other` kind would lose the events of a service with this one.
    pub(crate) fn excludes(self, other: Self) -> bool {
        // A custom publisher can wrap the in-process broker.
        self.is_external()
            && !other.is_external()
            && (self, other) != (Self::Custom, Self::InProcess)
    }
}

/// A row of `outbox_retention`.
#[derive(Debug)]
pub(crate) struct RetentionRow {
    pub(crate) subject: String,
    pub(crate) consumer: String,
    /// `None`: for ever.
    pub(crate) age: Option<Duration>,
    pub(crate) at_least: u32,
    pub(crate) archives: bool,
}

from_row!(|row| RetentionRow {
    subject,
    consumer,
    age: Some(row.read::<i64>()?)
        .filter(|&age| age < i64::MAX)
        .map(from_millis),
    at_least: row.read::<i64>()?.try_into().unwrap_or(u32::MAX),
    archives
});

impl Store {
    queries! {
        /// Returns the number of running relays, and of those that take shards.
        pub(crate) fn count_relays() -> (i64, i64) = broker_relays.one;

        /// Records that the inbox begins to read the outbox of a service, unless that is known.
        pub(crate) fn add_source(service: &str, last_id: i64) -> () = source_add.run;

        /// The id that [`add_source`](Self::add_source) has stored.
        pub(crate) fn source_added_at(service: &str) -> Option<i64> = source_read.optional;
    }

    /// Returns each row, and whether an instance still renews it.
    pub(crate) async fn declared_retentions(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<(RetentionRow, bool)>> {
        let query = self.sql.retention_declared.bind(2 * SEEN_INTERVAL);
        query.all(connection).await
    }

    /// `None` if no relay has stored it, or if the role can't read it.
    pub(crate) async fn stored_broker(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Option<BrokerKind>> {
        let kind = self.sql.broker_read.query().optional(connection).await;
        let kind: Option<String> = unless_denied(kind)?;
        Ok(kind.as_deref().map(BrokerKind::parse))
    }

    /// Removes an external broker and its routing. The readers that were forgotten after the move return, so that the
    /// relay passes no event before their workers run.
    pub(crate) async fn forget_broker(&self, connection: &mut dyn Session) -> SqlResult<()> {
        let stored = self.stored_broker(connection).await?;
        if stored.is_some_and(BrokerKind::is_external) {
            self.sql.subscription_resume.query().run(connection).await?;
            self.sql.broker_forget.query().run(connection).await?;
        }
        self.sql.routing_forget.query().run(connection).await
    }

    pub(crate) async fn declare_retention(
        &self,
        connection: &mut dyn Session,
        rows: &[RetentionRow],
    ) -> SqlResult<()> {
        for row in rows {
            let age = row.age.and_then(|age| i64::try_from(age.as_millis()).ok());
            let query = self
                .sql
                .retention_declare
                .bind(&row.subject)
                .bind(&row.consumer);
            let query = query.bind(age.unwrap_or(i64::MAX)).bind(row.at_least);
            query.bind(row.archives).run(connection).await?;
        }
        Ok(())
    }

    /// Ends the retentions that no instance has declared for [`MAX_UNSEEN`].
    pub(crate) async fn expire_retentions(&self, connection: &mut dyn Session) -> SqlResult<()> {
        let query = self.sql.retention_expire.bind(MAX_UNSEEN);
        query.run(connection).await
    }

    /// An external broker replaces any other one. Another kind replaces only `seen`, so it can't undo a concurrent move.
    pub(crate) async fn store_broker(
        &self,
        connection: &mut dyn Session,
        kind: BrokerKind,
        seen: Option<BrokerKind>,
    ) -> SqlResult<()> {
        let replaces = (!kind.is_external()).then(|| seen.unwrap_or(kind).as_str());
        let query = self.sql.broker_store.bind(kind.as_str());
        query.bind(replaces).run(connection).await
    }
}
