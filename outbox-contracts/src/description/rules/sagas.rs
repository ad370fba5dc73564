//! Sagas, whose runs outlive a release.

use super::Comparison;
use super::fields::{Readers, field_changes, new_version};
use crate::description::file::Saga;
use crate::description::key::input;

const UNREADABLE: &str =
    "The state of running sagas can't be decoded, so their messages become dead letters.";

impl Comparison<'_> {
    pub(super) fn sagas(&mut self) {
        for (name, old) in &self.old.sagas {
            let subject = format!("saga `{name}`");
            let Some(new) = self.new.sagas.get(name) else {
                self.report(
                    format!("{subject} is renamed or removed"),
                    "Running sagas are stored under this name. They never continue, time out or compensate.",
                    format!("keep `consumer = {name:?}` until its last run has ended; a saga has no `renamed_from`"),
                );
                continue;
            };
            self.state(&subject, old, new);
            self.timeouts(&subject, old, new);
            self.steps(&subject, old, new);
        }
    }

    fn state(&mut self, subject: &str, old: &Saga, new: &Saga) {
        if let Some(version) = old.versions.first_missing(&[new.versions]) {
            self.report(
                format!("{subject} loses version {version} of its state"),
                UNREADABLE,
                "keep the old struct, and name it in `upcast_from`",
            );
        }
        let newest = (&old.versions.newest, &old.state);
        for (version, before) in old.older_states.iter().chain([newest]) {
            if *version == new.versions.newest {
                for (change, remedy) in field_changes(before, &new.state, Readers::Saga) {
                    let change = format!("the state of {subject}: {change}");
                    self.report(change, UNREADABLE, new_version(remedy, *version));
                }
            } else if let Some(after) = new.older_states.get(version) {
                for (change, _) in field_changes(before, after, Readers::Saga) {
                    self.report(
                        format!("version {version} of the state of {subject}: {change}"),
                        UNREADABLE,
                        "restore the struct in `upcast_from`, and give it its own copy of each nested type that has changed",
                    );
                }
            }
        }
    }

    fn timeouts(&mut self, subject: &str, old: &Saga, new: &Saga) {
        for name in old.timeouts.keys().chain(old.timeouts.values().flatten()) {
            if !new
                .timeouts
                .iter()
                .any(|(current, former)| current == name || former.contains(name))
            {
                self.report(
                    format!("{subject}: timeout `{name}` is renamed or removed"),
                    "Running sagas have stored this name, so their timeout becomes a dead letter.",
                    format!("write `#[timeout(renamed_from = {name:?})]`, or keep the method until no saga has scheduled it"),
                );
            }
        }
    }

    fn steps(&mut self, saga: &str, old: &Saga, new: &Saga) {
        for before in &old.handles {
            let subject = format!("{saga} on `{}`", before.event);
            let successors = self.successors(&subject, before, &old.handles, &new.handles);
            let mut has_lost_method = !new.handles.iter().any(|one| one.event == before.event);
            for after in successors {
                let input = input(&self.old.events, &before.event, before.versions.newest);
                if let Some(difference) = before.key.difference(Some(&after.key), input) {
                    self.report(
                        format!("{subject}: the id {difference}"),
                        "Events miss their running saga, or start a second one.",
                        "restore `correlate`, and the `Display` of the id",
                    );
                }
                has_lost_method |= (before.starts && !after.starts)
                    || (before.continues && !after.continues)
                    || (before.after_end && !after.after_end && !new.ignores_after_end);
                if old.ignores_after_end && after.after_end && !before.after_end {
                    self.report(
                        format!("{subject}: `#[after_end]` is added"),
                        "The old release has `after_end = ignore`, so it drops some of these events.",
                        "remove `after_end = ignore` one release earlier",
                    );
                }
            }
            if has_lost_method {
                self.report(
                    format!("{subject}: a method is removed or has another role"),
                    "Sagas that need this event don't continue, and it can become a dead letter.",
                    "keep the method until these sagas have ended",
                );
            }
        }
    }
}
