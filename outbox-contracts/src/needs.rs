//! What a service needs from the events that it handles, and whether a producer provides it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::error::{Rule, Violation};
use crate::event::EventType;
use crate::files::Format;
use crate::published::Published;
use crate::registered::Registered;
use crate::schema::{self, Difference, Mismatch, compare};

/// `needs.json`, or its copy in `consumers/`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Needs {
    format: Format,
    service: String,
    pub(crate) handles: Vec<Need>,
}

/// A version that the service handles.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Need {
    event: String,
    version: u32,
    /// What the service's type decodes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) schema: Option<Value>,
}

impl Need {
    pub(crate) fn id(&self) -> (&str, u32) {
        (&self.event, self.version)
    }
}

impl Needs {
    pub(crate) fn new(
        service: &str,
        events: &[EventType],
        registered: &Registered,
        stored: Option<&Self>,
    ) -> Self {
        let handled = events
            .iter()
            .filter(|event| event.is_handled || registered.has_handler(event.name));
        let ids =
            handled.flat_map(|event| event.versions.clone().map(|version| (event.name, version)));
        let ids: BTreeSet<_> = ids.filter(|&id| registered.accepts(id)).collect();
        let need = |id: (&'static str, u32)| Need {
            event: id.0.to_owned(),
            version: id.1,
            schema: match events.iter().find(|event| event.id() == id) {
                Some(event) => event
                    .schemas
                    .as_ref()
                    .map(|schemas| schemas.revision.decode().clone()),
                // A consumer upgrades before its producer, which still publishes the older version.
                None => stored.and_then(|stored| stored.find(id)?.schema.clone()),
            },
        };
        Self {
            format: Format::default(),
            service: service.to_owned(),
            handles: ids.into_iter().map(need).collect(),
        }
    }

    fn find(&self, id: (&str, u32)) -> Option<&Need> {
        self.handles.iter().find(|need| need.id() == id)
    }

    pub(crate) fn has(&self, event: &str) -> bool {
        self.handles.iter().any(|need| need.event == event)
    }

    /// Checks that this consumer decodes a version that is published.
    pub(crate) fn check(&self, event: &EventType, file: &Published) -> Vec<Violation> {
        let consumer = format!("the consumer `{}`", self.service);
        let deploy = format!(
            "first deploy a release of `{}` that accepts it, and copy its `needs.json`",
            self.service
        );
        let Some(need) = self.find(event.id()) else {
            let problem = format!("{consumer} does not handle this version");
            let violation = Violation::new(Rule::Consumers, event.id(), problem, deploy);
            return Vec::from_iter(self.has(event.name).then_some(violation));
        };
        let Some(read) = &need.schema else {
            return Vec::new();
        };
        let mut found = Vec::new();
        if let Some(schemas) = &event.schemas {
            let differences = compare(&schemas.revision.encode, read).into_iter();
            let harmful = differences.filter(|one| {
                one.mismatch.harms_reader() || one.mismatch == Mismatch::NeverWritten
            });
            found.extend(harmful.map(|one| ("this release", one)));
        }
        // A sample has no keywords. With a schema, they are compared above.
        let is_verdict = |one: &Difference| match &one.mismatch {
            Mismatch::Keyword(name) => {
                event.schemas.is_none() && name != "format" && name != "pattern"
            }
            mismatch => mismatch.harms_reader(),
        };
        for sample in &file.samples {
            let differences = compare(&schema::of_value(&sample.payload), read).into_iter();
            found.extend(
                differences
                    .filter(is_verdict)
                    .map(|one| ("the release of a stored sample", one)),
            );
        }
        let violation = |(writer, Difference { path, mismatch }): (&str, Difference)| {
            let remedy = match mismatch {
                Mismatch::NeverWritten => {
                    "publish the field; or remove or rename it in the consumer, and copy its `needs.json`".to_owned()
                }
                _ => format!("publish what the consumer reads; or {deploy}"),
            };
            Violation::new(
                Rule::Consumers,
                event.id(),
                mismatch.describe(writer, &consumer),
                remedy,
            )
            .at(path.to_string())
        };
        found.into_iter().map(violation).collect()
    }

    /// The violation for an event that the service does not publish any more.
    pub(crate) fn check_retired(&self, file: &Published) -> Option<Violation> {
        let problem = format!(
            "the consumer `{}` handles it, but the test does not publish it",
            self.service
        );
        let remedy = "pass a sample to `publishes`; or remove the consumer's handler, and copy its `needs.json`";
        self.has(&file.event)
            .then(|| Violation::new(Rule::Consumers, file.id(), problem, remedy))
    }
}
