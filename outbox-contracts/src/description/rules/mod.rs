//! Which differences between the committed description and the program are dangerous. All others are harmless.

mod aggregates;
mod consumers;
mod events;
mod fields;
mod mappings;
mod required;
mod sagas;
mod service;

use super::file::Service;
use super::stable_hash;
use crate::error::DangerousChange;

struct Comparison<'a> {
    old: &'a Service,
    new: &'a Service,
    found: Vec<DangerousChange>,
}

pub(super) fn compare(old: &Service, new: &Service) -> Vec<DangerousChange> {
    let mut comparison = Comparison {
        old,
        new,
        found: Vec::new(),
    };
    comparison.service();
    comparison.tenants();
    comparison.aggregates();
    comparison.labels();
    comparison.numbers();
    comparison.events();
    comparison.calls();
    comparison.consumers();
    comparison.sagas();
    comparison.schedules();
    comparison.found
}

impl Comparison<'_> {
    fn report(&mut self, change: String, consequence: &str, remedy: impl Into<String>) {
        if self.found.iter().any(|other| other.change == change) {
            return;
        }
        // With the count, a forgotten `accept` does not cover the same change in a later release.
        let id = stable_hash(&format!("{} {change}", self.old.accepted.len()));
        self.found.push(DangerousChange {
            id: format!("{id:08x}"),
            change,
            consequence: consequence.to_owned(),
            remedy: remedy.into(),
        });
    }
}

fn quoted<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    let names = Vec::from_iter(names.into_iter().map(|name| format!("`{name}`")));
    match names.is_empty() {
        true => "none".to_owned(),
        false => names.join(", "),
    }
}
