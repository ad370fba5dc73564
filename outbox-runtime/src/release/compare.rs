//! Compares the names of this program with those of its earlier release.

use std::collections::BTreeMap;

use super::history::History;
use super::names::{Declared, Event, Handler, Program, Saga};
use super::rows::{Rows, failure, unknown_version, with_new_version};
use super::{CHECKING, Change, consumers};
use crate::handler::{EventRegistration, HandlerRegistration};
use crate::saga::definition::SagaRegistration;
use crate::service::store_read;
use crate::store::{Error, NamedColumn, PIVOT, SAGA_PLACE, Shape};

/// Maximum number of running sagas to check.
const MAX_SAGAS: i64 = 100_000;

/// The changes for which the service has rows.
pub(super) async fn changes(
    history: &History,
    program: &Program,
    rows: &Rows<'_>,
) -> Result<Vec<Change>, Error> {
    let earlier = history.earlier(program);
    let mut found = Comparison {
        program,
        earlier: &earlier,
        rows,
        has_separate_keys: history.has_separate_keys(),
        changes: consumers::renamed(&rows.list, &earlier),
        if_had: Vec::new(),
    };
    for declared in &earlier {
        for (name, versions) in &declared.events {
            for (&version, old) in versions {
                found.event(name, version, old);
            }
        }
        for (old, events) in &declared.aggregates {
            for event in events {
                let new = program.aggregate_instead_of(old, event);
                (found.if_had).extend(new.map(|new| (&**event, Change::aggregate(old, new))));
            }
        }
        for old in &declared.handlers {
            found.handler(old);
        }
        for column in &program.columns {
            if let Some(old) = declared.columns.get(&column.name) {
                found.column(old, column).await?;
            }
        }
        for (path, old) in &declared.numbers {
            found.numbers(path, old);
        }
        for (name, old) in &declared.sagas {
            found.saga(name, old).await?;
        }
    }
    for (event, change) in found.if_had {
        if rows.has_had(event).await? {
            found.changes.push(change);
        }
    }
    Ok(found.changes)
}

struct Comparison<'a> {
    program: &'a Program,
    earlier: &'a [&'a Declared],
    rows: &'a Rows<'a>,
    /// Whether `unique_across_tenants` decides about stored keys.
    has_separate_keys: bool,
    changes: Vec<Change>,
    /// Changes that matter if the service has had this event.
    if_had: Vec<(&'a str, Change)>,
}

impl<'a> Comparison<'a> {
    fn event(&mut self, name: &'a str, version: u32, old: &Event) {
        if !self.program.has_event(name) {
            let is_new = |name| !self.earlier.iter().any(|one| one.has_event(name));
            let successor = self.program.events().find(|(name, new)| {
                is_new(name) && (new.rust_name == old.rust_name || new.payload == old.payload)
            });
            if successor.is_some() || self.rows.waits(name) {
                let change = Change::event(name, successor.map(|(name, _)| name));
                self.if_had.push((name, change));
            }
            return;
        }
        let new = self.program.event(name, version);
        if new == Some(old) {
            return;
        }
        let lost = new.map(|new| old.payload.lost_in(&new.payload));
        let renamed = lost.iter().flatten().filter(|one| one.successor.is_some());
        let count = self.if_had.len();
        (self.if_had).extend(renamed.map(|one| (name, Change::of_name("the event", name, one))));
        if let Some(reason) = self
            .rows
            .undecodable(name)
            .filter(|_| self.if_had.len() == count)
        {
            self.changes.push(Change {
                id: format!("payloads of {name}"),
                text: format!("stored events `{name}` can't be decoded: {reason}"),
            });
        }
        if let Some(new) = new.filter(|_| self.has_separate_keys && !old.key.is_empty())
            && new.is_unique_across_tenants != old.is_unique_across_tenants
        {
            self.if_had.push((name, Change::uniqueness(name)));
        }
        let is_newest = |one: &&Declared| one.event(name, version.saturating_add(1)).is_none();
        let newest = EventRegistration::all().filter(|one| one.name == name);
        if let Some(new) = newest.max_by_key(|one| one.version)
            && self.earlier.iter().all(is_newest)
            && is_other_key(&old.key, new.key, "", new.fields)
        {
            let harm = "a stored event could be raised again, or not be found to cancel it";
            (self.if_had).push((name, Change::key(name, &old.key, new.key, harm)));
        }
    }

    fn handler(&mut self, old: &'a Handler) {
        let name = &old.consumer;
        let event = &*old.event;
        let Some(new) = HandlerRegistration::all().find(|own| {
            own.event_type == event
                && own.accepts(old.versions.1)
                && consumers::is_consumer(&self.rows.list, own, name)
        }) else {
            return;
        };
        let types =
            EventRegistration::all().filter(|one| one.name == event && new.accepts(one.version));
        let fields = types.max_by_key(|one| one.version).map(|one| one.fields);
        let fields = fields.unwrap_or_default();
        let stream = new.stream_text().unwrap_or_default();
        if is_other_key(&old.stream, stream, "event.", fields) {
            let harm =
                "the stored numbers don't apply, and an old event could overwrite newer data";
            (self.if_had).push((event, Change::key(name, &old.stream, stream, harm)));
        }
        let has_scope = new.template.is_some() || new.saga_key().is_some() || !stream.is_empty();
        if self.has_separate_keys
            && has_scope
            && new.is_unique_across_tenants != old.is_unique_across_tenants
        {
            self.if_had.push((event, Change::uniqueness(name)));
        }
        if is_other_key(&old.key, new.key_text, "event.", fields) {
            let harm = "the stored keys don't match, and events would take effect twice";
            (self.if_had).push((event, Change::key(name, &old.key, new.key_text, harm)));
        }
        let Some(call) = new.after.filter(|_| !old.call.is_empty()) else {
            return;
        };
        let answer = Shape::of_type(call.trace);
        let mut renamed = old.answer.lost_in(&answer);
        renamed.retain(|one| one.successor.is_some() && call.name == old.call);
        let change = |one| {
            (
                event,
                Change::of_name("the answer of the call", call.name, one),
            )
        };
        self.if_had.extend(renamed.iter().map(change));
        if call.name != old.call {
            let old = &old.call;
            let new = call.name;
            let text = format!(
                "the external call `{old}` of the consumer `{name}` is now `{new}`, so a request could be sent again, \
                 with another key; write `name = {old:?}` in `#[external_call]`"
            );
            let id = format!("call {old}");
            self.if_had.push((event, Change { id, text }));
        }
    }

    fn numbers(&mut self, path: &str, old: &BTreeMap<String, i128>) {
        let new = self
            .program
            .declared()
            .filter_map(|one| one.numbers.get(path));
        for (variant, new) in new.flatten() {
            if let Some(old) = old.get(variant).filter(|&old| old != new) {
                self.changes.push(Change {
                    id: format!("number {old} of {path}::{variant}"),
                    text: format!(
                        "the number of `{path}::{variant}` changes from {old} to {new}, so stored rows would be misread; \
                         keep {old}"
                    ),
                });
            }
        }
    }

    async fn column(&mut self, old: &Shape, column: &NamedColumn) -> Result<(), Error> {
        if *old == column.shape {
            return Ok(());
        }
        let name = &column.name;
        let count = self.changes.len();
        for lost in old.lost_in(&column.shape) {
            // A start does not see the rows of tenants.
            let is_hidden = lost.successor.is_some() && self.rows.service.tenants.is_some();
            let quoted = serde_json::Value::from(lost.name).to_string();
            if is_hidden || !self.rows.values(column, &quoted).await?.is_empty() {
                let attribute = column.decode.map_or("value_object", |_| "serde");
                let change = Change::of_name_in(attribute, "the column", name, &lost);
                self.changes.push(change);
            }
        }
        let Some(decode) = column.decode.filter(|_| self.changes.len() == count) else {
            return Ok(());
        };
        let values = self.rows.values(column, "").await?;
        let mut values = values.iter().flatten();
        if let Some(reason) = values.find_map(|json| failure(|| decode(json))) {
            self.changes.push(Change {
                id: format!("values of {name}"),
                text: format!(
                    "stored values of the column `{name}` can't be loaded: {reason}; keep the type of each key, and give \
                     a new one `#[serde(default)]`"
                ),
            });
        }
        Ok(())
    }

    async fn saga(&mut self, name: &str, old: &Saga) -> Result<(), Error> {
        let service = self.rows.service;
        let id = format!("saga {name}");
        let new = self.program.declared().find_map(|one| one.sagas.get(name));
        if new == Some(old) {
            return Ok(());
        }
        let mut running = store_read!(service, CHECKING, saga_kinds(MAX_SAGAS))?;
        running.retain(|(saga, ..)| saga == name);
        if running.is_empty() {
            return Ok(());
        }
        let own = SagaRegistration::all().find(|one| one.name == name);
        let Some((new, own)) = new.zip(own) else {
            let text = format!(
                "this release lacks the saga `{name}`, so its running sagas would stop; keep it, with `consumer = {name:?}`"
            );
            self.changes.push(Change { id, text });
            return Ok(());
        };
        let mut timeouts = running
            .iter()
            .flat_map(|(_, _, all, _)| all.split_whitespace());
        let timeout = timeouts.find(|&one| one != PIVOT && own.timeout(one).is_none());
        let timeout = timeout.map(|one| {
            format!("they wait for the timeout `{one}`; keep its method, or add `renamed_from = {one:?}` to `#[timeout]`")
        });
        let samples = store_read!(service, CHECKING, waiting_samples())?;
        let mut states = samples
            .iter()
            .filter(|one| one.place == SAGA_PLACE && one.name == name);
        let decode = own.decode;
        let state = states.find_map(|one| match own.decodes(one.version) {
            true => failure(|| decode(one.version, &one.json)).map(with_new_version),
            false => Some(unknown_version(one.version)),
        });
        let state = state.map(|reason| format!("their state can't be decoded: {reason}"));
        let mut lost = old.state.lost_in(&new.state);
        lost.retain(|one| one.successor.is_some() && old.versions.1 == new.versions.1);
        let renamed = lost
            .iter()
            .map(|one| Change::of_name("the saga", name, one));
        self.changes.extend(renamed);
        if let Some(reason) = timeout.or(state.filter(|_| lost.is_empty())) {
            let text = format!("the running sagas `{name}` can't continue, because {reason}");
            self.changes.push(Change { id, text });
        }
        Ok(())
    }
}

/// Whether two templates give different keys. A placeholder that follows a renamed field does not change them. `prefix`
/// precedes the event's fields, and `fields` are their present names in Rust.
fn is_other_key(old: &str, new: &str, prefix: &str, fields: &[&str]) -> bool {
    /// The first field of a path, and the rest.
    fn field<'a>(part: &'a str, prefix: &str) -> Option<(&'a str, &'a str)> {
        let path = part.strip_prefix(prefix)?;
        Some(path.split_once('.').unwrap_or((path, "")))
    }
    let [before, after] = [old, new].map(|text| Vec::from_iter(text.split(['{', '}'])));
    let is_same = |(index, (old, new)): (usize, (&&str, &&str))| {
        let paths = field(old, prefix).zip(field(new, prefix));
        let is_renamed = paths.is_some_and(|(old, new)| old.1 == new.1 && !fields.contains(&old.0));
        old == new || index % 2 == 1 && is_renamed
    };
    let is_equal =
        before.len() == after.len() && before.iter().zip(&after).enumerate().all(is_same);
    !(is_equal || old.is_empty() || new.is_empty())
}
