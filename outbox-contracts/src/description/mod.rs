//! The service description.
//!
//! `collect.rs` builds the model of `file.rs` from the registrations. `shape/` finds the fields of a type and a sample,
//! from which `key.rs` computes an example of each key. `rules/` compares two models, and `map.rs` draws several.

mod collect;
mod file;
mod key;
mod map;
mod rules;
mod shape;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Write, stderr};
use std::path::PathBuf;

use outbox_runtime::__private::facts::AppFacts;
use outbox_runtime::EventSet;
use outbox_runtime::prelude::{App, Backend};

use self::file::{Accepted, FILE_NAME, Format, Service};
pub use self::map::ServiceMap;
use crate::contracts::Mode;
use crate::error::{ContractError, DangerousChange};
use crate::files::{self, Update};

/// A test that describes a service in the committed file `service.json`, and fails after a dangerous change.
///
/// The file lists aggregates, events, consumers, keys, external calls, sagas and schedules. The test does not see the
/// bodies of functions, SQL or the broker's options.
///
/// | subject | dangerous |
/// |---|---|
/// | each one below | it is removed, or renamed without `renamed_from` |
/// | consumer | another key or `sequence`; a removed or moved handler; a version without a handler |
/// | external call | an incompatible answer; a change to `on_unknown = repeat`; a call that is added to an existing handler, or has `start` |
/// | saga, timeout | another correlation; a removed method; a stored state that no version can decode |
/// | event | another business key; incompatible fields; a removed version |
/// | aggregate | another table, column, column type, id format, enum label or enum number; a field of a variant or an optional value object that becomes required in an existing column; incompatible JSON in a column; an event that moves to another aggregate |
/// | table | another id, `sequence`, `archive`, `read_only`, `parent`, `references`, `discriminator`, `position` or `order_by` |
/// | schedule | nothing else |
/// | consumer group | another schema or prefix of the outbox; tenants whose header or keys change |
#[derive(Debug)]
#[must_use = "call `check`"]
pub struct Description {
    pub(crate) app: AppFacts,
    pub(crate) folder: PathBuf,
    pub(crate) modules: Vec<String>,
    /// Each declared event, and the consumer that raises it.
    raised: Vec<(&'static str, Option<String>)>,
    /// The reasons, by the id of their change.
    accepted: BTreeMap<String, String>,
}

impl Description {
    /// Describes an app without starting it, so its pool can come from `connect_lazy`. In a test, a relative `folder` is
    /// in the package's root.
    pub fn in_folder<DB: Backend>(app: &App<DB>, folder: impl Into<PathBuf>) -> Self {
        Self {
            app: AppFacts::of(app),
            folder: folder.into(),
            modules: Vec::new(),
            raised: Vec::new(),
            accepted: BTreeMap::new(),
        }
    }

    /// Limits the service to a module or crate, such as `shop::ordering`. It can be repeated. Default: the whole test
    /// program, with the consumers that the app selects.
    pub fn in_module(mut self, path: impl Into<String>) -> Self {
        self.modules.push(path.into());
        self
    }

    /// Declares an event that the service raises without an aggregate and outside of handlers, as an endpoint can.
    pub fn raises<E: EventSet>(mut self) -> Self {
        let events = E::__NAMES.iter().map(|&name| (name, None));
        self.raised.extend(events);
        self
    }

    /// Declares an event that a consumer raises, for the [`ServiceMap`]. It is not compared with the handlers' code.
    pub fn consumer_raises<E: EventSet>(mut self, consumer: impl Into<String>) -> Self {
        let consumer = Some(consumer.into());
        let events = E::__NAMES.iter().map(|&name| (name, consumer.clone()));
        self.raised.extend(events);
        self
    }

    /// Accepts one dangerous change, with the id from its error. Write mode records the change and `reason` in the file.
    /// After that, the call has no effect, and you can remove it.
    pub fn accept(mut self, id: impl Into<String>, reason: impl Into<String>) -> Self {
        self.accepted.insert(id.into(), reason.into());
        self
    }

    /// Compares the service with its file. With the environment variable `OUTBOX_CONTRACTS=write`, it also updates it.
    ///
    /// # Errors
    /// Those of [`run`](Self::run). [`ContractError::Setup`] if the variable has another value, or asks to write while
    /// the variable `CI` is set.
    pub fn check(self) -> Result<(), ContractError> {
        self.run(Mode::from_env()?)
    }

    /// Like [`check`](Self::check), without environment variables.
    ///
    /// # Errors
    /// [`ContractError::Dangerous`] in both modes. [`ContractError::Outdated`] in [`Mode::Check`], if the file is missing
    /// or lacks a harmless change. [`ContractError::File`] for an invalid file. [`ContractError::Setup`] if the test
    /// program contains no service, or an argument or a schedule is invalid.
    pub fn run(self, mode: Mode) -> Result<(), ContractError> {
        mode.apply(Vec::from_iter(self.update(mode)?))
    }

    pub(crate) fn update(&self, mode: Mode) -> Result<Option<Update>, ContractError> {
        let mut new = self.collect(Format::default())?;
        note_unchecked_keys(&new);
        let path = self.folder.join(FILE_NAME);
        if let Some(old) = files::read::<Service>(&path)? {
            let accepted = self.accept_all(rules::compare(&old, &new))?;
            // A file keeps its format until it is written again, so that an upgrade fails no test.
            if old.format != new.format && matches!(mode, Mode::Check) {
                new = self.collect(old.format)?;
            }
            new.accepted = old.accepted.into_iter().chain(accepted).collect();
        }
        Update::of(path, &new)
    }

    fn accept_all(&self, changes: Vec<DangerousChange>) -> Result<Vec<Accepted>, ContractError> {
        let (mut accepted, mut refused) = (Vec::new(), Vec::new());
        for one in changes {
            match self.accepted.get(&one.id) {
                Some(reason) if reason.trim().is_empty() => {
                    return Err(ContractError::Setup(format!(
                        "the reason of `accept({:?}, ..)` is empty; say why the change is safe",
                        one.id
                    )));
                }
                Some(reason) => accepted.push(Accepted {
                    change: one.change,
                    reason: reason.clone(),
                }),
                None => refused.push(one),
            }
        }
        match refused.is_empty() {
            true => Ok(accepted),
            false => Err(ContractError::Dangerous(refused)),
        }
    }
}

/// Unlike `eprintln!`, `cargo test` shows it for a test that passes.
fn note_unchecked_keys(service: &Service) {
    let of_sagas = service.sagas.values().flat_map(|one| &one.handles);
    let handlers = service
        .consumers
        .values()
        .flat_map(|one| &one.handles)
        .chain(of_sagas);
    let keys = handlers
        .filter(|one| one.key.from.contains("event."))
        .map(|one| (&one.event, &one.key));
    let of_events = service
        .events
        .iter()
        .filter_map(|(name, one)| Some((name, one.key.as_ref()?)));
    let unchecked = keys
        .chain(of_events)
        .filter(|(_, key)| key.example.is_none());
    for event in BTreeSet::from_iter(unchecked.map(|(event, _)| event)) {
        let _ = writeln!(
            stderr(),
            "description: a field of `{event}` rejects all samples, so its keys are compared as templates, without their `Display`"
        );
    }
}

/// FNV-1a. The hasher of the standard library can change between releases of Rust.
fn stable_hash(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| {
        (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
    })
}
