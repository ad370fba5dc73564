use std::fs;
use std::path::{Path, PathBuf};

use outbox_contracts::{ContractError, Contracts, Mode, Rule, Violation};
use outbox_runtime::DomainEvent;
use schemars::JsonSchema;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use tempfile::TempDir;

use crate::book::{OrderPlaced, Paid};

/// The event `thing` with any payload. It is not registered, so each test can have its own types.
#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Thing<T, const VERSION: u32 = 1>(pub T);

impl<T: Payload, const VERSION: u32> DomainEvent for Thing<T, VERSION> {
    const NAME: &'static str = "thing";
    const VERSION: u32 = VERSION;
}

pub trait Payload: Serialize + DeserializeOwned + Send + Sync + 'static {}

impl<T: Serialize + DeserializeOwned + Send + Sync + 'static> Payload for T {}

pub fn thing<T: Payload>(payload: Value) -> Thing<T> {
    serde_json::from_str(&payload.to_string()).unwrap()
}

pub struct Folder(TempDir);

impl Folder {
    pub fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    pub fn root(&self) -> &Path {
        self.0.path()
    }

    pub fn path(&self, file: &str) -> PathBuf {
        self.root().join(file)
    }

    /// Contracts without the events of the book.
    pub fn of(&self, service: &str) -> Contracts {
        let contracts = Contracts::in_folder(service, self.root());
        contracts.ignores::<OrderPlaced>().ignores::<Paid>()
    }

    pub fn write<T: Payload + JsonSchema>(&self, sample: Value) -> Result<(), ContractError> {
        self.of("shop")
            .publishes(thing::<T>(sample))
            .run(Mode::Write)
    }

    pub fn text(&self, file: &str) -> String {
        fs::read_to_string(self.path(file)).unwrap()
    }

    pub fn json(&self, file: &str) -> Value {
        serde_json::from_str(&self.text(file)).unwrap()
    }

    pub fn put(&self, file: &str, content: impl AsRef<[u8]>) {
        fs::create_dir_all(self.path(file).parent().unwrap()).unwrap();
        fs::write(self.path(file), content).unwrap();
    }
}

pub const THING: &str = "publishes/thing.v1.json";

#[track_caller]
pub fn violations(result: Result<(), ContractError>) -> Vec<Violation> {
    match result {
        Err(ContractError::Broken(violations)) => violations,
        other => panic!("expected violations, got {other:?}"),
    }
}

/// Checks that there is exactly this violation, and that its text has `part`.
#[track_caller]
pub fn assert_violation(result: Result<(), ContractError>, rule: Rule, field: &str, part: &str) {
    let all = violations(result);
    let found: Vec<_> = all
        .iter()
        .map(|one| (one.rule, one.field.as_str()))
        .collect();
    assert_eq!(found, [(rule, field)], "{all:#?}");
    assert!(all[0].to_string().contains(part), "{}", all[0]);
}

#[track_caller]
pub fn assert_error(result: Result<(), ContractError>, part: &str) {
    let text = format!("{:?}", result.unwrap_err());
    assert!(text.contains(part), "no {part:?} in: {text}");
}
