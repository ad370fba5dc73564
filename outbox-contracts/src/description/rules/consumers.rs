//! Consumers, their handlers and their external calls.

use super::fields::{Readers, field_changes};
use super::{Comparison, quoted};
use crate::description::file::{Consumer, Handler, Service};
use crate::description::key::input;

const REPEATED: &str =
    "The inbox has the old keys, so an event that arrives again takes effect twice.";

impl Comparison<'_> {
    pub(super) fn calls(&mut self) {
        for (name, old) in &self.old.calls {
            let Some(new) = self.new.calls.get(name) else {
                self.report(
                    format!("external call `{name}` is renamed or removed"),
                    "Calls are stored under their name. With a new one, a request that was sent can be sent again.",
                    format!("keep `name = {name:?}`; a call has no `renamed_from`"),
                );
                continue;
            };
            if new.on_unknown == "repeat" && old.on_unknown != new.on_unknown {
                self.report(
                    format!("external call `{name}`: `on_unknown` changes to `repeat`"),
                    "After a timeout or a crash, its request can take effect twice.",
                    format!("keep `{}`", old.on_unknown),
                );
            }
            for (change, remedy) in field_changes(&old.answer, &new.answer, Readers::Own) {
                self.report(
                    format!("the answer of external call `{name}`: {change}"),
                    "A stored answer can't be decoded for its handler.",
                    remedy,
                );
            }
        }
    }

    pub(super) fn consumers(&mut self) {
        let (before, after) = (&self.old.consumers, &self.new.consumers);
        for (name, old) in before {
            let renamed = || after.values().find(|new| new.renamed_from.contains(name));
            match after.get(name).or_else(renamed) {
                Some(new) => self.consumer(name, old, new),
                None => self.report(
                    format!("consumer `{name}` is renamed or removed"),
                    "Its messages wait for 7 days. A new name has an empty inbox, so events take effect twice.",
                    format!(
                        "keep `consumer = {name:?}`, or add `renamed_from = {name:?}` beside a new name. To remove it, run \
                         `outbox consumers forget {name}` after the deployment"
                    ),
                ),
            }
        }
        for (name, new) in after {
            self.origin(name, new);
        }
    }

    /// Checks which stored consumers a consumer continues.
    fn origin(&mut self, name: &String, new: &Consumer) {
        let has_name = |other: &String, one: &Consumer| {
            new.renamed_from
                .iter()
                .chain([name])
                .any(|name| name == other || one.renamed_from.contains(name))
        };
        let [before, after] = [self.old, self.new].map(|service| {
            Vec::from_iter(
                service
                    .consumers
                    .iter()
                    .filter(|(other, one)| has_name(other, one))
                    .map(|(other, _)| other),
            )
        });
        let is_unchanged = self
            .old
            .consumers
            .get(name)
            .is_some_and(|old| old.renamed_from == new.renamed_from);
        if let Some(names) = [&before, &after]
            .into_iter()
            .find(|names| names.len() > 1 && !is_unchanged)
        {
            self.report(
                format!("`renamed_from` merges or splits the consumers {}", quoted(names.iter().copied())),
                "The app does not start.",
                "give all handlers of a consumer the same new name, which no other consumer has had",
            );
        }
        if before.is_empty() && new.gets_history && new.handles.iter().any(|one| one.call.is_some())
        {
            self.report(
                format!("the new consumer `{name}` has `start` and an external call"),
                "It makes the call for each past event.",
                "remove `start`",
            );
        }
    }

    fn consumer(&mut self, name: &str, old: &Consumer, new: &Consumer) {
        for handler in &old.handles {
            let event = &handler.event;
            let subject = format!("consumer `{name}` of `{event}`");
            for successor in self.successors(&subject, handler, &old.handles, &new.handles) {
                self.handler(&subject, handler, successor);
            }
            let has_it = |one: &Consumer| one.handles.iter().any(|other| other.event == *event);
            if has_it(new) {
                continue;
            }
            let mut others = self.new.consumers.iter();
            match others.find(|(other, one)| has_it(one) && !self.old.consumers.get(*other).is_some_and(has_it)) {
                Some((other, _)) => self.report(
                    format!("{subject}: the handler moves to consumer `{other}`"),
                    "Its keys stay behind, so events take effect twice. It can also overtake the handlers that it has left.",
                    "move it back; `renamed_from` can't split a consumer",
                ),
                None => self.report(
                    format!("{subject}: the handler is removed"),
                    "These events wait for 7 days, and later events of their aggregates wait behind them.",
                    format!("keep it, or run `outbox consumers forget {name}` after the deployment"),
                ),
            }
        }
    }

    /// Returns the handlers that take over the versions of `old`, or added ones. Checks what sagas and handlers share.
    pub(super) fn successors<'h>(
        &mut self,
        subject: &str,
        old: &Handler,
        before: &[Handler],
        after: &'h [Handler],
    ) -> Vec<&'h Handler> {
        let mut all = Vec::from_iter(after.iter().filter(|one| one.event == old.event));
        let versions = Vec::from_iter(all.iter().map(|one| one.versions));
        let newest = |service: &Service| {
            service
                .events
                .get(&old.event)?
                .versions
                .keys()
                .max()
                .copied()
        };
        let mut needed = old.versions;
        if newest(self.old) == Some(needed.newest) {
            needed.newest = needed.newest.max(newest(self.new).unwrap_or_default());
        }
        if let Some(version) = needed.first_missing(&versions).filter(|_| !all.is_empty()) {
            self.report(
                format!("{subject}: version {version} is not handled"),
                "Events of this version wait, and later events of their aggregates wait behind them.",
                "take the newest type, give it `upcast_from`, and don't exclude the version with `versions`",
            );
        }
        let is_last = !before
            .iter()
            .any(|one| one.event == old.event && one.versions.newest > old.versions.newest);
        all.retain(|one| {
            one.versions.newest >= old.versions.oldest
                && (is_last || one.versions.oldest <= old.versions.newest)
        });
        for new in &all {
            self.uniqueness(
                subject,
                old.unique_across_tenants,
                new.unique_across_tenants,
            );
            if old.without_tenant && !new.without_tenant && self.new.tenants.is_some() {
                self.report(
                    format!("{subject}: `without_tenant` is removed"),
                    "Events without a tenant become dead letters, or run for the default tenant.",
                    "restore the argument",
                );
            }
        }
        all
    }

    fn handler(&mut self, subject: &str, old: &Handler, new: &Handler) {
        let input = input(&self.old.events, &old.event, old.versions.newest);
        if let Some(difference) = old.key.difference(Some(&new.key), input) {
            self.report(
                format!("{subject}: the key {difference}"),
                REPEATED,
                "restore the template, and the `Display` of its fields",
            );
        } else if new.versions.newest > old.versions.newest
            && new.key.from.contains("{schema_version}")
            && !new.key.from.contains("{message_id}")
        {
            self.report(
                format!(
                    "{subject}: version {} changes `{{schema_version}}` in the key",
                    new.versions.newest
                ),
                REPEATED,
                format!("replace the placeholder with `{}`", old.versions.newest),
            );
        }
        match &old.sequence {
            Some(sequence) => {
                if let Some(difference) = sequence.difference(new.sequence.as_ref(), input) {
                    self.report(
                        format!("{subject}: the sequence {difference}"),
                        "The stored numbers no longer apply, so an old event can overwrite newer data.",
                        "restore `of` and `number`",
                    );
                }
            }
            None if new.waits_for_gaps => self.report(
                format!("{subject}: a sequence with `gap = wait` is added"),
                "The old release stores no numbers, so streams wait for events that it has handled.",
                "leave out `first`, and stop the old consumers before the deployment",
            ),
            None => {}
        }
        let is_reported = old
            .call
            .as_ref()
            .is_some_and(|call| !self.new.calls.contains_key(call));
        if old.call != new.call && !is_reported {
            self.report(
                format!("{subject}: the external call changes from {} to {}", quoted(&old.call), quoted(&new.call)),
                "If both releases send this request, they use different keys, so it can take effect twice.",
                "stop the old consumers before the deployment",
            );
        }
    }
}
