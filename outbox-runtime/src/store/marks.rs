//! The rows of `outbox_incident` that are not incidents, and the rows of `inbox_consumer` that are not handlers.
//!
//! Other releases read their keys, so these must not change. `tests/released/lists/stored.txt` lists them. Store new
//! kinds of data in a column or a table, not as another mark.

use std::fmt;

use crate::store::{HandlerKey, IncidentRow, Session, SqlResult, Store};

const STREAM: &str = "stream ";
const CHECKED: &str = "checked ";
const READER: &str = "reader ";
const ADDRESS: &str = "address";
const REPLAY: &str = "replay ";

const NAME: &str = "@name:";
const PAUSE: &str = "@pause:";
const HISTORY: &str = "@history";
const GROUP: &str = "@group:";

/// The `kind` of a row in `outbox_incident` that has a value in `last_seen`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum IncidentMark<'a> {
    /// The progress in the stream with this [`stream_key`].
    Stream(&'a str),
    /// How far the acknowledged messages of a leased partition are checked. `None`: the broker assigns partitions.
    Checked(Option<u16>),
    /// The time since which the inbox reads at the broker with this address.
    Reader(&'a str),
    /// The address of the database.
    Address,
    /// The operator's decision about the replay with this id.
    Replay(&'a str),
}

impl<'a> IncidentMark<'a> {
    /// Returns `None` for the kind of an incident.
    pub(crate) fn parse(kind: &'a str) -> Option<Self> {
        let end = kind.find(' ').map_or(kind.len(), |space| space + 1);
        match kind.split_at_checked(end)? {
            (STREAM, key) => Some(Self::Stream(key)),
            (CHECKED, "*") => Some(Self::Checked(None)),
            (CHECKED, partition) => Some(Self::Checked(Some(partition.parse().ok()?))),
            (READER, address) => Some(Self::Reader(address)),
            (ADDRESS, _) => Some(Self::Address),
            (REPLAY, id) => Some(Self::Replay(id)),
            _ => None,
        }
    }
}

impl fmt::Display for IncidentMark<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Stream(key) => write!(f, "{STREAM}{key}"),
            Self::Checked(Some(partition)) => write!(f, "{CHECKED}{partition}"),
            Self::Checked(None) => write!(f, "{CHECKED}*"),
            Self::Reader(address) => write!(f, "{READER}{address}"),
            Self::Address => f.write_str(ADDRESS),
            Self::Replay(id) => write!(f, "{REPLAY}{id}"),
        }
    }
}

/// Identifies a stream of a broker in a leased partition. `name` is `None` if the adapter names no streams.
pub(crate) fn stream_key(name: Option<&str>, partition: Option<u16>) -> String {
    let name = name.unwrap_or("*");
    match partition {
        Some(partition) => format!("{name}/{partition}"),
        None => name.to_owned(),
    }
}

/// The name in a [`stream_key`]. Returns `None` if the key belongs to another partition.
pub(crate) fn stream_name(key: &str, partition: Option<u16>) -> Option<&str> {
    match partition {
        Some(partition) => key.strip_suffix(&format!("/{partition}")),
        None => Some(key),
    }
}

/// The marks in `outbox_incident`, with their values.
pub(crate) struct IncidentMarks(Vec<IncidentRow>);

impl IncidentMarks {
    fn iter(&self) -> impl Iterator<Item = (IncidentMark<'_>, &str)> {
        let rows = self.0.iter();
        rows.filter_map(|row| Some((IncidentMark::parse(&row.kind)?, row.last_seen.as_str())))
    }

    pub(crate) fn get(&self, wanted: IncidentMark<'_>) -> Option<&str> {
        self.iter()
            .find_map(|(mark, value)| (mark == wanted).then_some(value))
    }

    /// The key and the progress of each stream.
    pub(crate) fn streams(&self) -> impl Iterator<Item = (&str, &str)> {
        self.iter().filter_map(|(mark, value)| match mark {
            IncidentMark::Stream(key) => Some((key, value)),
            _ => None,
        })
    }

    /// Whether the inbox has received messages from a broker that stores them.
    pub(crate) fn has_stream(&self) -> bool {
        self.streams().next().is_some()
    }

    pub(crate) fn has_reader(&self) -> bool {
        self.iter()
            .any(|(mark, _)| matches!(mark, IncidentMark::Reader(_)))
    }
}

impl Store {
    pub(crate) async fn read_marks(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<IncidentMarks> {
        self.read_incidents(connection).await.map(IncidentMarks)
    }

    pub(crate) async fn store_mark(
        &self,
        connection: &mut dyn Session,
        mark: IncidentMark<'_>,
        value: &str,
    ) -> SqlResult<()> {
        self.store_last_seen(connection, &mark.to_string(), value)
            .await
    }

    /// Stores several marks with one statement.
    pub(crate) async fn store_marks(
        &self,
        connection: &mut dyn Session,
        marks: Vec<(IncidentMark<'_>, String)>,
    ) -> SqlResult<()> {
        let rows = Vec::from_iter(
            marks
                .into_iter()
                .map(|(mark, value)| (mark.to_string(), value)),
        );
        self.store_all_seen(connection, &rows).await
    }
}

/// A row of `inbox_consumer` that is stored as an ended handler, so that older releases ignore it.
///
/// The text of a group is in the column `consumer`, and that of the others in `event_type`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ConsumerMark<'a> {
    /// A new name of the consumer.
    Name(&'a str),
    /// The consumer is paused. `consumers_end.sql` recognises it.
    Pause { operator: &'a str, reason: &'a str },
    /// The consumer has not caught up with the history.
    History,
    /// This group of another service wants the event type. `subscribers_*.sql` write and read it.
    Group(&'a str),
}

impl<'a> ConsumerMark<'a> {
    /// Returns `None` for the key of a handler.
    pub(super) fn parse(key: &'a HandlerKey) -> Option<Self> {
        if let Some(note) = key.event_type.strip_prefix(PAUSE) {
            let (operator, reason) = note.split_once('\t').unwrap_or((note, ""));
            Some(Self::Pause { operator, reason })
        } else if let Some(name) = key.event_type.strip_prefix(NAME) {
            Some(Self::Name(name))
        } else if key.event_type == HISTORY {
            Some(Self::History)
        } else {
            key.consumer.strip_prefix(GROUP).map(Self::Group)
        }
    }
}

impl fmt::Display for ConsumerMark<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Name(name) => write!(f, "{NAME}{name}"),
            Self::Pause { operator, reason } => write!(f, "{PAUSE}{operator}\t{reason}"),
            Self::History => f.write_str(HISTORY),
            Self::Group(group) => write!(f, "{GROUP}{group}"),
        }
    }
}
