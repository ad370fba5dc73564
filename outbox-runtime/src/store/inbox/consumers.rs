use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use time::OffsetDateTime;

use crate::store::driver::millis::from_millis;
use crate::store::driver::query::queries;
use crate::store::driver::row::{FromRow, RowReader};
use crate::store::marks::ConsumerMark;
use crate::store::{ConsumerNames, PauseRow, Session, SqlResult, Store, Value};

/// Interval at which instances record that their handlers exist.
pub(crate) const SEEN_INTERVAL: Duration = Duration::from_hours(1);
/// The time after which a handler that no instance has gets no more messages.
pub(crate) const MAX_UNSEEN: Duration = Duration::from_hours(7 * 24);
/// An instance ends the handlers of others only after this time, so that after a long downtime all programs can start.
pub(crate) const MIN_UPTIME: Duration = Duration::from_hours(1);
/// The running instances learn of a new handler with the next renewal of their lease, by default within 5 s. They handle
/// the events until then without it, so those count as older than the handler too.
pub(crate) const UNTIL_KNOWN: Duration = Duration::from_secs(10);
/// Releases up to 0.1.13 read the clock for each handler of a statement.
const SAME_START: Duration = Duration::from_millis(10);

/// Identifies a handler in the list of consumers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HandlerKey {
    /// The consumer's name.
    pub consumer: String,
    /// The event type.
    pub event_type: String,
    /// The oldest and the newest schema version that it accepts.
    pub versions: (u32, u32),
}

/// A handler of any program of the service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RegisteredHandler {
    /// The id in `inbox_consumer`.
    pub id: i64,
    /// The consumer, event type and versions.
    pub key: HandlerKey,
    /// Whether it gets no messages any more.
    pub is_ended: bool,
    /// Whether a running instance has it.
    pub is_running: bool,
    /// The time since an instance last had it. It is up to an hour too long.
    pub unseen_for: Duration,
    /// When a program first registered or announced it.
    pub registered_at: OffsetDateTime,
}

/// The consumers of all programs of the service.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ConsumerList {
    /// The consumer group that uses these tables. `None` if no program has registered its handlers yet.
    pub group: Option<String>,
    /// Grows with each change.
    pub number: i64,
    /// The oldest list that a running instance uses.
    pub oldest_used: Option<i64>,
    /// Their handlers, also those that were ended.
    pub handlers: Vec<RegisteredHandler>,
    /// The names of renamed consumers. The handlers have the stored names.
    pub names: ConsumerNames,
    /// Whether an instance has a lease for consumers. It may have crashed.
    pub has_leases: bool,
    /// The consumers that an operator has paused.
    pub pauses: Vec<PauseRow>,
    /// The consumers that have not caught up with the history.
    pub histories: Vec<String>,
}

impl ConsumerList {
    /// Whether a program of the service handles these events for the consumer. `false` if the handler was ended.
    pub(crate) fn has(&self, consumer: &str, event_type: &str) -> bool {
        self.current()
            .any(|handler| handler.key.consumer == consumer && handler.key.event_type == event_type)
    }

    /// Whether a program has ever registered the consumer with this stored name.
    pub(crate) fn knows(&self, consumer: &str) -> bool {
        self.handlers.iter().any(|one| one.key.consumer == consumer)
    }

    /// When each consumer first had a handler for an event type. The first handlers of the service are left out.
    pub(crate) fn added_later(&self) -> BTreeMap<(&str, &str), OffsetDateTime> {
        let mut starts = BTreeMap::new();
        for one in &self.handlers {
            let key = (one.key.consumer.as_str(), one.key.event_type.as_str());
            let start = starts.entry(key).or_insert(one.registered_at);
            *start = one.registered_at.min(*start);
        }
        let first = starts.values().min().copied();
        starts.retain(|_, start| first.is_some_and(|first| *start - first > SAME_START));
        starts
    }

    /// When a consumer got its last event type, unless it has had all of them since the service's first start.
    pub(crate) fn added_at(&self, consumer: &str) -> Option<OffsetDateTime> {
        let own = self.added_later().into_iter();
        own.filter_map(|(key, at)| (key.0 == consumer).then_some(at))
            .max()
    }

    /// The pause of the consumer with this stored name.
    pub(crate) fn pause_of(&self, consumer: &str) -> Option<&PauseRow> {
        self.pauses.iter().find(|pause| pause.consumer == consumer)
    }

    /// The handlers that were not ended.
    pub(crate) fn current(&self) -> impl Iterator<Item = &RegisteredHandler> {
        self.handlers.iter().filter(|handler| !handler.is_ended)
    }
}

/// The list of consumers.
impl Store {
    queries! {
        /// Ends handlers that no running instance has and that were not seen for this time: those of one consumer, or of all
        /// that are not paused. Returns whether there were any.
        pub fn end_handlers(consumer: Option<&str>, unseen_for: Duration) -> bool = consumers_end.one;
    }

    /// Reads the list.
    pub(crate) async fn consumer_list(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<ConsumerList> {
        let rows = self.sql.consumers_read.query().all(connection).await?;
        Ok(into_list(rows))
    }

    /// Adds the handlers of a program to the list, and records that an instance has them. `is_change` must be `true` if
    /// one of them is new or may have been ended. The first call registers the consumer group. Has no effect if the
    /// list belongs to another group.
    pub(crate) async fn register_handlers(
        &self,
        connection: &mut dyn Session,
        group: &str,
        handlers: &[HandlerKey],
        is_change: bool,
    ) -> SqlResult<()> {
        let all = || handlers.iter();
        let handlers = Value::Rows(vec![
            ("consumer", Value::texts(all().map(|one| &*one.consumer))),
            (
                "event_type",
                Value::texts(all().map(|one| &*one.event_type)),
            ),
            (
                "oldest",
                Value::integers(all().map(|one| i64::from(one.versions.0))),
            ),
            (
                "newest",
                Value::integers(all().map(|one| i64::from(one.versions.1))),
            ),
        ]);
        let query = self
            .sql
            .consumers_register
            .bind(handlers)
            .bind(is_change)
            .bind(group);
        query.run(connection).await
    }

    /// Records that the consumer with a stored name is called `name`. Changes the number of the list.
    pub(crate) async fn record_name(
        &self,
        connection: &mut dyn Session,
        stored: &str,
        name: &str,
    ) -> SqlResult<()> {
        let event_type = ConsumerMark::Name(name).to_string();
        let query = self.sql.consumers_rename.bind(stored).bind(&event_type);
        query.run(connection).await
    }

    /// Marks a consumer without handlers as one that reads the history.
    pub(crate) async fn begin_history(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
    ) -> SqlResult<()> {
        let mark = ConsumerMark::History.to_string();
        let query = self.sql.history_begin.bind(consumer);
        query.bind(&mark).run(connection).await
    }

    /// Removes that mark. Returns whether the consumer had it.
    pub(crate) async fn end_history(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
    ) -> SqlResult<bool> {
        self.change_list(connection).await?;
        let mark = ConsumerMark::History.to_string();
        let query = self.sql.history_end.bind(consumer);
        Ok(query.bind(&mark).count_changes(connection).await? > 0)
    }
}

/// A row of `consumers_read.sql`.
struct ListRow {
    /// The list without its handlers and names. It is equal in all rows.
    list: ConsumerList,
    /// `None` in an empty list.
    handler: Option<RegisteredHandler>,
}

impl FromRow for ListRow {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (group, number, oldest_used) = row.read()?;
        let (id, consumer, event_type): (Option<_>, Option<_>, Option<_>) = row.read()?;
        let (oldest, newest): (Option<_>, Option<_>) = row.read()?;
        let (is_ended, is_running, unseen, has_leases) = row.read()?;
        let registered_at = row.read_if_valid().unwrap_or(OffsetDateTime::UNIX_EPOCH);
        let version = |number: i64| u32::try_from(number).unwrap_or(u32::MAX);
        let handler = || {
            Some(RegisteredHandler {
                id: id?,
                key: HandlerKey {
                    consumer: consumer?,
                    event_type: event_type?,
                    versions: (version(oldest?), version(newest?)),
                },
                is_ended,
                is_running,
                unseen_for: from_millis(unseen),
                registered_at,
            })
        };
        Ok(Self {
            list: ConsumerList {
                group: Some(group),
                number,
                oldest_used,
                has_leases,
                ..ConsumerList::default()
            },
            handler: handler(),
        })
    }
}

fn into_list(rows: Vec<ListRow>) -> ConsumerList {
    let mut list = rows.first().map(|row| row.list.clone()).unwrap_or_default();
    let mut names = Vec::new();
    for row in rows {
        let Some(handler) = row.handler else { continue };
        match ConsumerMark::parse(&handler.key) {
            Some(ConsumerMark::Pause { operator, reason }) if handler.is_ended => {
                list.pauses.push(PauseRow {
                    id: handler.id,
                    consumer: handler.key.consumer.clone(),
                    since: handler.registered_at,
                    operator: operator.to_owned(),
                    reason: reason.to_owned(),
                })
            }
            Some(ConsumerMark::History) => list.histories.push(handler.key.consumer),
            Some(ConsumerMark::Name(name)) => {
                names.push((handler.unseen_for, name.to_owned(), handler.key.consumer))
            }
            Some(ConsumerMark::Group(_)) => {}
            Some(ConsumerMark::Pause { .. }) | None => list.handlers.push(handler),
        }
    }
    names.sort_by_key(|(unseen_for, ..)| Reverse(*unseen_for));
    for (_, name, consumer) in &names {
        list.names.rename(consumer, name);
    }
    list
}
