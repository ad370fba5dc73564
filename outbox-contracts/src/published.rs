//! The file of a published version, and the rules for changing its type.

use serde::{Deserialize, Serialize};

use crate::error::{Rule, Violation};
use crate::event::EventType;
use crate::files::{Format, stem};
use crate::json::Step;
use crate::samples::{Fault, Sample, add_missing};
use crate::schema::{self, Difference, Mismatch, Revision, compare};

const OLDER: &str = "an older release";
const CURRENT: &str = "this release";

/// A file in `publishes/`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Published {
    format: Format,
    pub(crate) event: String,
    pub(crate) version: u32,
    pub(crate) samples: Vec<Sample>,
    /// Each schema that this version has had. Two compatible changes can add up to a breaking one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    schemas: Vec<Revision>,
}

impl Published {
    pub(crate) fn new(event: &EventType) -> Self {
        Self {
            format: Format::default(),
            event: event.name.to_owned(),
            version: event.version,
            samples: Vec::new(),
            schemas: Vec::new(),
        }
    }

    pub(crate) fn id(&self) -> (&str, u32) {
        (&self.event, self.version)
    }

    /// Checks the stored samples and schemas with each type that decodes this version.
    pub(crate) fn check(&self, events: &[EventType]) -> Vec<Violation> {
        let is_decoder =
            |event: &&EventType| event.name == self.event && event.versions.contains(&self.version);
        let decoders: Vec<_> = events.iter().filter(is_decoder).collect();
        if decoders.is_empty() {
            let remedy = format!(
                "restore the event's name, or keep this version with `upcast_from`; if no outbox or broker has such \
                 a payload any more, delete `publishes/{}.json`",
                stem(self.id())
            );
            return vec![Violation::new(
                Rule::OldData,
                self.id(),
                "no type of the test decodes it",
                remedy,
            )];
        }
        let mut violations = Vec::new();
        for event in decoders {
            if event.version == self.version {
                violations.extend(self.check_schemas(event));
            }
            let remedy = match event.version == self.version {
                true => self.new_version("undo the change"),
                false => format!(
                    "restore the type of v{}, which `upcast_from` names",
                    self.version
                ),
            };
            for sample in &self.samples {
                let faults = sample.check(event, self.version).into_iter();
                violations
                    .extend(faults.map(|fault| self.of_fault(fault, "a stored sample", &remedy)));
            }
        }
        violations
    }

    /// Adds the samples and the schema that the file lacks, and checks that the type agrees with them.
    pub(crate) fn update(&mut self, event: &EventType) -> Vec<Violation> {
        let samples: Vec<_> = event
            .samples
            .iter()
            .map(|payload| Sample::new(event, payload))
            .collect();
        add_missing(&mut self.samples, &samples);
        let mut violations = Vec::new();
        for sample in &samples {
            let remedy = "make the type's `Deserialize` read what its `Serialize` writes";
            let faults = sample.check(event, self.version).into_iter();
            violations
                .extend(faults.map(|fault| self.of_fault(fault, "the test's sample", remedy)));
        }
        let Some(revision) = event.schemas.as_ref().map(|schemas| &schemas.revision) else {
            return violations;
        };
        if !self.schemas.iter().any(|stored| stored.is_same(revision)) {
            self.schemas.push(revision.clone());
        }
        for sample in &samples {
            for Difference { path, mismatch } in
                compare(&schema::of_value(&sample.payload), &revision.encode)
            {
                if mismatch.is_failure() && !matches!(mismatch, Mismatch::Keyword(_)) {
                    let problem = mismatch.describe("the type", "its own schema");
                    let remedy = "describe what serde writes, with `#[schemars(with = \"..\")]`";
                    violations.push(
                        Violation::new(Rule::Complete, self.id(), problem, remedy)
                            .at(path.to_string()),
                    );
                }
            }
        }
        violations
    }

    fn check_schemas(&self, event: &EventType) -> Vec<Violation> {
        let Some(new) = event.schemas.as_ref().map(|schemas| &schemas.revision) else {
            let problem = "its file has a schema, but the test names the type without one";
            let violation = Violation::new(
                Rule::Complete,
                self.id(),
                problem,
                "derive `JsonSchema`, and use `publishes`",
            );
            return Vec::from_iter((!self.schemas.is_empty()).then_some(violation));
        };
        let mut violations = Vec::new();
        for old in self.schemas.iter().rev().filter(|old| !old.is_same(new)) {
            // What the older type does to its own output is not caused by the change.
            let mut known = compare(&old.encode, old.decode());
            known.retain(|one| {
                !matches!(
                    one.mismatch,
                    Mismatch::Keyword(_) | Mismatch::Incomparable(_)
                )
            });
            let differences = |writer, reader| {
                compare(writer, reader)
                    .into_iter()
                    .filter(|one| !known.contains(one))
            };
            let is_dropped = |one: &Difference| one.mismatch == Mismatch::Dropped;
            let backward = differences(&old.encode, new.decode());
            let backward = backward.filter(|one| one.mismatch.harms_reader() || is_dropped(one));
            let unwritten = compare(&old.encode, &new.encode)
                .into_iter()
                .filter(is_dropped);
            violations.extend(backward.chain(unwritten).map(|one| self.of_backward(&one)));
            let forward = differences(&new.encode, old.decode());
            let forward = forward
                .filter(|one| one.mismatch.harms_reader() || one.mismatch == Mismatch::Untyped);
            violations.extend(forward.map(|Difference { path, mismatch }| {
                let (problem, remedy) = (
                    mismatch.describe(CURRENT, OLDER),
                    self.new_version("undo the change"),
                );
                Violation::new(Rule::NoWidening, self.id(), problem, remedy).at(path.to_string())
            }));
        }
        violations
    }

    fn of_backward(&self, Difference { path, mismatch }: &Difference) -> Violation {
        let remedy = match (mismatch, path.0.last()) {
            (Mismatch::Dropped, Some(Step::Field(name))) => {
                format!("keep the field, after a rename with `#[serde(rename = {name:?})]`")
            }
            (Mismatch::Missing, _) => {
                "make it optional, with `Option` or `#[serde(default)]`".to_owned()
            }
            _ => "undo the change".to_owned(),
        };
        let rule = match mismatch.is_failure() {
            true => Rule::OldData,
            false => Rule::NoLoss,
        };
        Violation::new(
            rule,
            self.id(),
            mismatch.describe(OLDER, CURRENT),
            self.new_version(&remedy),
        )
        .at(path.to_string())
    }

    fn of_fault(&self, fault: Fault, sample: &str, remedy: &str) -> Violation {
        let (rule, path, problem) = match fault {
            Fault::Undecodable(reason) => (
                Rule::OldData,
                None,
                format!("{sample} can't be decoded: {reason}"),
            ),
            Fault::Dropped(path) => (
                Rule::NoLoss,
                Some(path),
                format!("{sample} has it, but {CURRENT} drops it"),
            ),
            Fault::Changed(path) => (
                Rule::NoLoss,
                Some(path),
                format!("{CURRENT} changes its value in {sample}"),
            ),
            Fault::MapKeys(path) => (
                Rule::NoWidening,
                Some(path),
                "the type of the map's keys has changed".to_owned(),
            ),
        };
        Violation::new(rule, self.id(), problem, remedy).at(path.unwrap_or_default().to_string())
    }

    fn new_version(&self, first: &str) -> String {
        let next = self.version.saturating_add(1);
        format!("{first}; or make the change in `version = {next}`, with `upcast_from`")
    }
}
